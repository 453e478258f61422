"""`saferoute check` names damage to the installed schema, and `status` names stalled work."""

import json
from pathlib import Path

import psycopg

from ops.database.schema import drift
from tests.migration.dump import dump, psql
from tests.support.command import owners_environment, saferoute_here
from tests.support.ports import free_port

DAMAGE = {
    "function core.saved_place_summary is missing": "drop function core.saved_place_summary",
    "table core.saved_places is missing": "drop table core.saved_places cascade",
    "column core.self_test.running_id is missing": "alter table core.self_test drop running_id",
    "column core.migrations.name is altered": "alter table core.migrations alter name type name",
    "not null on core.cities.name is missing": "alter table core.cities alter name drop not null",
    "default of core.self_test.failures is altered": (
        "alter table core.self_test alter failures set default 1"
    ),
    "constraint self_test_pkey on core.self_test is missing": (
        "alter table core.self_test drop constraint self_test_pkey"
    ),
    "index journeys_user is missing": "drop index core.journeys_user",
    "function api.raise_sos is altered": "alter function api.raise_sos security invoker",
    "view ops.self_test is altered": "alter view ops.self_test rename problem to trouble",
    "policy own_rows on core.alerts is altered": (
        "alter policy own_rows on core.alerts using (true)"
    ),
    "row security of core.alerts is missing": "alter table core.alerts disable row level security",
}


def test_an_installation_records_every_object(db: psycopg.Connection) -> None:
    """The first record misses an object whose name is not spelt out in a file of sql/."""
    assert sorted(drift._present(db).keys() ^ drift._recorded(db).keys()) == []


def test_each_kind_of_damage_is_named_once(db: psycopg.Connection) -> None:
    ((trigger, table),) = db.execute(
        "select tgname, tgrelid::regclass::text from pg_trigger"
        " where not tgisinternal and tgparentid = 0 order by oid limit 1"
    )
    db.execute(f"alter table {table} disable trigger {trigger}; {'; '.join(DAMAGE.values())}")
    assert set(drift.differences(db)) == {*DAMAGE, f"trigger {trigger} on {table} is disabled"}


def test_additions_partitions_and_session_settings_are_no_damage(db: psycopg.Connection) -> None:
    for (table,) in db.execute("select name from core.installed_objects where name ^@ 'table '"):
        db.execute(f"alter {table} add mine integer")
    ((period,),) = db.execute(
        "select max(inhrelid::regclass::text) from pg_inherits"
        " where inhparent = 'core.journey_points'::regclass"
    )
    db.execute(
        f"drop table {period}; create index on core.contacts (name); create table core.mine ();"
        "create function core.self_test_user(integer) returns integer return 1;"
        "set local search_path = core; set local timezone = 'Asia/Tokyo';"
        "set local intervalstyle = iso_8601; set local quote_all_identifiers = on"
    )
    assert drift.differences(db) == []


def test_a_dump_and_restore_is_no_damage(own_db: psycopg.Connection, tmp_path: Path) -> None:
    info, file = own_db.info, tmp_path / "dump.sql"
    file.write_text(dump(own_db))
    own_db.autocommit = True
    own_db.execute("create database restored_dump")
    try:
        with psycopg.connect(info.dsn, password=info.password, dbname="restored_dump") as copy:
            psql(copy, file).check_returncode()
            assert drift.differences(copy) == []
    finally:
        own_db.execute("drop database restored_dump with (force)")


def test_check_names_a_dropped_table_and_the_remedy(own_db: psycopg.Connection) -> None:
    environment = owners_environment(own_db) | {"SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{free_port()}"}

    def after(statement: str) -> str:
        own_db.execute(statement)
        own_db.commit()
        printed = json.loads(saferoute_here("check", "--json", **environment).stdout)
        (found,) = (each for each in printed if each["subject"] == "schema")
        return f"{found['level']}: {found['text']}"

    assert after("select").startswith("ok")
    said = after("drop table core.contacts cascade")
    assert said.startswith("problem: table core.contacts is missing")
    assert "docs/how-to/back-up-and-restore.md" in said
    assert after("drop table core.installed_objects").startswith("problem: table core.installed_")


def test_status_fails_for_stalled_workers_and_standbys(own_db: psycopg.Connection) -> None:
    own_db.execute("update core.self_test set started_at = now()")
    environment = owners_environment(own_db)
    assert saferoute_here("status", **environment).returncode == 0
    own_db.execute("select pg_create_physical_replication_slot('stalled', true)")
    own_db.execute("select core.enqueue_task('alarm', 'deliver', '[]')")
    own_db.execute("update pgmq.q_alarm set vt = vt - interval '1 minute'")
    own_db.commit()
    try:
        answer = saferoute_here("status", **environment)
    finally:
        own_db.execute("select pg_drop_replication_slot('stalled')")
    assert answer.returncode == 1
    assert "Nobody takes tasks from the queue alarm" in answer.stdout
    assert "stalled: It does not stream" in answer.stdout
