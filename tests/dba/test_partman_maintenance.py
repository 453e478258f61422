"""pg_partman's usual maintenance retires the periods of both tables, and cannot lose data."""

import re
import shutil
from contextlib import suppress
from uuid import uuid4

import psycopg
import pytest

from common.system.paths import REPOSITORY
from tests.support.command import saferoute_here
from tests.support.maintenance import (
    POINTS,
    day,
    fingerprint,
    maintenance_of,
    make_day,
    state,
    unguarded,
)
from tests.support.postgres import OPTIONS, TEMPLATE, installed_server
from tests.support.waiting import wait_for

CRIMES = "core.crime_data"
USUAL = "select partman.run_maintenance()"
NO_EVENT_TRIGGER = "drop event trigger saferoute_guard_retention"
NO_WHOLE_DAYS = (
    *("30", "3600", "90s", "3m", "60M", "1y 6m", "PT3M", "00:03:00", "1 day 30"),
    *("0", "0 days", "3h", "36h", "30:00", "0.3 days", "1.5 days", "1 day -24h"),
)
OLD_CRIME = """
set role saferoute_owner;
select core.ensure_partitions(), core.make_period('core.crime_data', '2020-03-09');
insert into core.crime_data
values ('a', '1', '2020-03-09', 's0000', 'exact', 'robbery', '', st_point(0, 0, 4326));
reset role
"""


def configure(table, setting):
    return f"update partman.part_config set {setting} where parent_table = '{table}'"


def fill(db):
    """Store an expired crime and two expired days. An open alert needs the second day's rows."""
    db.execute("select core.choose_retention(0)")
    db.execute(OLD_CRIME)
    db.execute(configure(CRIMES, "retention = '1 year'"))
    make_day(db, day(42), 30)
    walk = uuid4()
    with db.transaction():
        db.execute("select tests.authenticate_as(gen_random_uuid())")
        db.execute("select api.start_journey(%s, -77.03, 38.91)", [walk])
        db.execute("select api.raise_sos(gen_random_uuid(), %s)", [walk])
    db.execute(f"update {make_day(db, day(41), 30)} set journey_id = %s", [walk])
    db.execute("update core.journeys set points_from = %s, points_until = now()", [day(41)])


@pytest.fixture
def expired(db, environment):
    fill(db)


def rows(db):
    return [fingerprint(db, table)[0] for table in (POINTS, CRIMES, "core.alert_positions")]


def problems(db):
    return db.execute("select unnest(problems) from ops.partition_health").fetchall()


def assert_maintain_finishes(db):
    done = saferoute_here("partitions", "maintain")
    assert done.returncode == 0, done.stderr
    archived = "select row_count from core.partition_archives where dropped_at is not null"
    assert (rows(db), db.execute(archived).fetchall(), problems(db)) == ([0, 0, 30], [(1,)], [])


def attempt(db, statement):
    """Run pg_partman's maintenance, which from version 5.5 on skips a table instead of failing."""
    with suppress(psycopg.errors.RaiseException):
        db.execute(statement)


@pytest.mark.parametrize("call", [USUAL, "call partman.run_maintenance_proc()"])
def test_the_usual_calls_retire_both_tables(db, expired, call):
    db.execute(call)
    assert (rows(db), state(db, day(41))) == ([0, 0, 30], None)
    assert_maintain_finishes(db)


def test_a_routine_run_leaves_the_health_green(db, environment):
    db.execute(configure(POINTS, "retention = '28 days', premake = 8"))
    db.execute(USUAL)
    assert (state(db, day(29)), state(db, day(-8)), problems(db)) == ("detached", "attached", [])


def test_without_the_event_trigger_an_open_alerts_day_is_left_to_maintain(db, expired):
    db.execute(NO_EVENT_TRIGGER)
    with pytest.raises(psycopg.Error, match="an open alert needs its positions"):
        db.execute("select partman.drop_partition_time(%s)", [POINTS])
    attempt(db, USUAL)
    assert state(db, day(41)) == "attached"
    assert_maintain_finishes(db)
    make_day(db, day(50), 3)
    db.execute(USUAL)
    assert state(db, day(50)) is None


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (f"'{CRIMES}', '1 year', p_keep_table => false", "needs an archive"),
        (f"'{CRIMES}', '1 year'", "retire core.crime_data 2020-03 --early"),
        (f"'{POINTS}', '10 days'", "still keeps it"),
    ],
)
def test_arguments_that_would_lose_data_are_refused(db, expired, arguments, reason):
    db.execute("update partman.part_config set retention = null")
    with pytest.raises(psycopg.Error, match=reason):
        db.execute(f"select partman.drop_partition_time({arguments})")
    assert rows(db) == [60, 1, 0]


def test_no_argument_retires_a_period_that_part_config_keeps(db, environment):
    db.execute("select core.choose_retention(0)")
    make_day(db, day(5), 3)
    for retention, arguments in (
        ("'30 days'", "p_retention => '3m'"),
        ("'30 days'", "p_retention => '3 days', p_keep_table => true"),
        ("'30 days'", "p_reference_timestamp => now() + interval '28 days'"),
        ("null", "p_retention => '3 days'"),
    ):
        db.execute(configure(POINTS, f"retention = {retention}"))
        with pytest.raises(psycopg.Error, match="part_config still keeps it") as refusal:
            db.execute(f"select partman.drop_partition_time('{POINTS}', {arguments})")
        assert rows(db)[0] == 3
    command = re.search("`saferoute ([^`]* --early)`", str(refusal.value))[1]
    assert "add --yes" in saferoute_here(*command.split()).stderr
    assert rows(db)[0] == 3
    assert saferoute_here(*command.split(), "--yes").returncode == 0
    db.execute(configure(POINTS, "retention = '3 days'"))
    db.execute(f"select partman.drop_partition_time('{POINTS}', p_retention => '4 days')")
    assert rows(db)[0] == 0


def test_settings_that_would_lose_data_are_refused(db, environment):
    for table in (POINTS, CRIMES):
        with pytest.raises(psycopg.errors.CheckViolation, match="without an archive"):
            db.execute(configure(table, "retention_keep_table = false"))
        for retention in ("30 dyas", "30 days ago", *NO_WHOLE_DAYS):
            with pytest.raises(psycopg.errors.CheckViolation, match="like '30 days' or '3 months'"):
                db.execute(configure(table, f"retention = '{retention}'"))


def test_whole_days_are_accepted_in_any_unit(db):
    same = "select retention = %s::interval from ops.part_config() where parent = %s::regclass"
    for retention in ("1 day", "720 hours", "48:00:00", "2 weeks", "3 mons", "P3M", "1 decade"):
        db.execute(configure(POINTS, f"retention = '{retention}'"))
        assert db.execute(same, [retention, POINTS]).fetchone() == (True,)


def test_the_other_retentions_need_whole_days_and_an_existing_slip_is_named(db, findings):
    change = "update core.retentions set kept_for = '{}' where name = '{}'".format
    for name in ("alerts", "counts"):
        for retention in NO_WHOLE_DAYS:
            with pytest.raises(psycopg.errors.CheckViolation, match="'3 months'"):
                db.execute(change(retention, name))
        db.execute(change("3 months", name))
    db.execute(unguarded(change("36h", "counts")))
    assert "the retention '36:00:00' of counts in core.retentions" in " ".join(findings())
    db.execute("set role operator")
    applied = db.execute("select kept_for from ops.retentions where name = 'counts'").fetchone()
    db.execute("reset role")
    assert applied == (None,)


@pytest.mark.parametrize("slip", ["3m", "3h"])
def test_an_existing_slip_stays_drops_nothing_and_is_named(db, expired, findings, slip):
    db.execute(unguarded(configure(POINTS, f"retention = '{slip}'")))
    db.execute(configure(POINTS, "premake = premake + 1"))
    attempt(db, f"select partman.run_maintenance('{POINTS}')")
    saferoute_here("partitions", "maintain", "journey_points")
    assert rows(db)[0] == 60
    assert f"the retention '{slip}' of core.journey_points" in " ".join(findings())


def test_bad_settings_in_a_restored_dump_lose_nothing(db, expired):
    db.execute(unguarded(configure(CRIMES, "retention_keep_table = false")))
    db.execute(unguarded(configure(POINTS, "retention = '30'")))
    db.execute("drop trigger saferoute_retired on partman.part_config")
    for table in (POINTS, CRIMES):
        attempt(db, f"select partman.run_maintenance('{table}')")
    assert rows(db) == [60, 1, 0]


def test_maintain_restores_the_triggers(db, findings):
    db.execute("drop trigger saferoute_changed on partman.part_config")
    assert len(findings()) == 1
    saferoute_here("partitions", "maintain", "crime_data")
    assert findings() == []


def test_a_dbas_own_table_is_not_guarded(db, environment):
    [(kind,)] = db.execute("select distinct partition_type from partman.part_config")
    db.execute(OLD_CRIME)
    [(month,)] = db.execute("select min(period::text) from core.periods(%s)", [CRIMES])
    db.execute(f"""
        drop table {month};
        create table public.log (id int not null) partition by range (id);
        select partman.create_parent('public.log', 'id', p_type => '{kind}', p_interval => '10');
        insert into public.log values (1), (45)""")
    db.execute(configure("public.log", "retention = '20', retention_keep_table = false"))
    db.execute(USUAL)
    assert db.execute("table public.log").fetchall() == [(45,)]


@pytest.fixture
def with_worker(primary, tmp_path):
    """A connection to a server of its own, whose background worker has no database yet."""
    own, _ = installed_server(primary.server.data.with_name("with_worker"))
    own.server.configure(OPTIONS | {"shared_preload_libraries": "postgis-3,pg_partman_bgw"})
    own.server.start()
    try:
        with (
            psycopg.connect(own.conninfo(TEMPLATE), autocommit=True) as db,
            maintenance_of(db, tmp_path / "archive"),
        ):
            yield db
    finally:
        own.server.stop("immediate")
        shutil.rmtree(own.server.data)


def test_the_background_worker_retires_both_tables_and_needs_a_lock_timeout(with_worker):
    def warnings():
        return db.execute("select says from ops.own_changes() where says ~ 'worker'").fetchall()

    db = with_worker
    fill(db)
    assert warnings() == []
    page = (REPOSITORY / "docs/how-to/keep-partitions-healthy.md").read_text()
    db.execute(re.search("create role partman_worker[^`]*", page)[0])
    for name, value in {"role": "partman_worker", "dbname": f"postgres, {TEMPLATE}"}.items():
        db.execute(f"alter system set pg_partman_bgw.{name} = '{value}'")
    # Each reload starts a run, and so repeats one that has timed out.
    wait_for(
        lambda: rows(db) == [0, 0, 30] or not db.execute("select pg_reload_conf()"),
        "the worker's run",
        pause_s=1,
    )
    assert warnings() == []
    db.execute("alter role partman_worker reset lock_timeout")
    [(warning,)] = warnings()
    db.execute(re.search("`(.*?)`", warning)[1])
    assert warnings() == []
    assert_maintain_finishes(db)
