"""A DBA's own tables are erased, and `check` names what is unsafe, with a remedy that works."""

import re
import zipfile
from pathlib import Path

import psycopg
import pytest

from tests.sql import test_pgtap
from tests.support.maintenance import unguarded
from tests.support.people import ANNA, BERT

WITH_A_STATEMENT = [
    "create function api.old() returns int return 1; grant all on function api.old to public",
    "create function public.peek() returns int security definer return 1",
    "grant execute on function public._postgis_stats to public",
    'create table public."My members" (user_id uuid references core.users on delete cascade)',
    unguarded("update partman.part_config set retention_keep_table = false where premake = 2"),
    "create function public.half(real) returns real immutable return $1 / 2;"
    " revoke all on function public.half from public;"
    " create index on core.alerts (public.half(accuracy_m))",
]
WITH_ADVICE = {
    "create view a as select geom from core.journey_points; create view b as table a;"
    " grant select on b to analyst": "people's rows in public.b.",
    "create role anna in role analyst, pg_read_all_data": "the analyst anna",
    "create table mine (user_id text)": "of type uuid",
    "create table mine (user_id uuid); select ops.register_user_data('mine', '');"
    " alter table mine rename user_id to person": "nobody can be erased",
    "create publication p for table core.alerts;"
    " alter table core.alerts replica identity nothing": "calls that change core.alerts fail",
    unguarded("update partman.part_config set retention = '30 dyas' where premake = 7"): "Write it",
    "update partman.part_config set retention_schema = 'public' where premake = 2": "Grant usage",
    "create materialized view mine as select user_id from core.users": "refresh or clear",
    "create table mine (walk uuid references core.journeys)": "on delete cascade",
    "alter table core.alerts add ticket text not null": "core.alerts.ticket",
    "alter event trigger saferoute_require_grant disable": "without a token",
    "alter role worker set session_replication_role = replica": "triggers",
    "alter table partman.template_core_crime_data set unlogged": "unlogged",
    "update partman.part_config set partition_interval = '1 day'": "always one month",
}


def test_check_names_each_unsafe_change_and_its_statement_corrects_it(db, findings):
    assert findings() == []
    for change in WITH_A_STATEMENT:
        db.execute(change)
        [finding] = findings()
        db.execute(re.search("`(.*?)`", finding)[1])
        assert findings() == []
    for change, words in WITH_ADVICE.items():
        with db.transaction(force_rollback=True):
            db.execute(change)
            [finding] = findings()
        assert words in finding


def test_an_own_table_is_named_until_it_is_registered_and_is_then_erased(town, tmp_path):
    town.db.execute("""
        create schema mine;
        create table mine.users (user_id uuid, hall text, pin text) partition by list (hall);
        create table mine.north partition of mine.users for values in ('North');
        create table mine.others partition of mine.users default;
        create table mine.dropped (user_id uuid);
        select ops.register_user_data('mine.dropped', 'Nothing.');
        alter table core.journey_points add kmh real generated always as (speed_mps * 3.6) stored
    """)
    rows = "insert into mine.users values (%s, 'North', 'hush'), (%s, 'South', 'hush')"
    town.db.execute(rows, [ANNA, BERT])
    done = town.run("erase", ANNA, "--yes")
    assert "rows may remain in mine.users." in done.stdout
    assert "ops.register_user_data('mine.users'" in done.stderr
    town.restore(45)  # The erasure has rewritten this archive.

    town.db.execute("select ops.register_user_data('mine.users', 'Halls.', secrets => '{pin}')")
    town.db.execute("drop table mine.dropped")
    assert town.run("export", ANNA, tmp_path / "anna.zip").returncode == 0
    with zipfile.ZipFile(tmp_path / "anna.zip") as export:
        assert re.findall(b"North|South|hush", export.read("mine.users.json")) == [b"North"]
    assert town.erase()["removed"]["mine.users"] == 1
    assert town.db.execute("select user_id from mine.users").fetchall() == [(BERT,)]


def test_a_registered_foreign_key_does_not_keep_a_person_from_deleting_her_account(shared_db):
    shared_db.execute("""
        select tests.sign_up_zoe();
        create publication warehouse for all tables;
        create table members (user_id uuid references core.users);
        select ops.register_user_data('members', 'Your membership.')""")
    [[zoe]] = shared_db.execute("insert into members select user_id from core.users returning *")
    shared_db.execute("select ops.close_account(%s)", [zoe])
    assert shared_db.execute("select from members union select from core.users").rowcount == 0


@pytest.mark.parametrize(
    ("table", "reason"),
    [("core.users", "Safe Route"), ("by_text", "type uuid"), ("hidden", "row-level security")],
)
def test_a_table_that_could_not_be_erased_is_not_registered(shared_db, table, reason):
    shared_db.execute("create table by_text (user_id text); create table hidden (user_id uuid)")
    shared_db.execute("alter table hidden enable row level security")
    with pytest.raises(psycopg.errors.InvalidParameterValue, match=reason):
        shared_db.execute("select ops.register_user_data(%s, 'Mine.')", [table])


def test_every_function_still_compiles_if_every_table_has_further_columns(db):
    db.execute("load 'plpgsql_check'")
    db.execute(Path(__file__).with_name("columns.sql").read_bytes())
    in_sql = """select pg_get_functiondef(p.oid) from pg_proc as p
        inner join pg_language as l on l.oid = prolang and lanname = 'sql'
        where pronamespace = any(tests.our_schemas())"""
    for [definition] in db.execute(in_sql).fetchall():
        db.execute(definition.encode())
    test_pgtap.test_pgtap(test_pgtap.HERE / "plpgsql_check.sql", db)


@pytest.mark.parametrize("part", ["alerts where (not is_drill)", "journey_points (cell)"])
def test_a_publication_that_would_stop_updates_is_refused(shared_db, part):
    shared_db.execute(
        f"create publication a for table core.{part}"
        " with (publish = 'insert', publish_via_partition_root)"
    )
    with pytest.raises(psycopg.errors.InvalidObjectDefinition, match="replica identity"):
        shared_db.execute("alter publication a set (publish = 'insert, update')")
