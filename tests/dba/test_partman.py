"""pg_partman retires periods as its settings say, whether we call it or a DBA does."""

import json
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest

from tests.support.command import saferoute_here
from tests.support.maintenance import POINTS, day, fingerprint, make_day, state, unguarded
from tests.support.postgres import conninfo, wait_for_replay
from tests.support.waiting import wait_for

BY_HAND = "select partman.run_maintenance('core.journey_points', p_analyze := false)"
CONFIGURE = "update partman.part_config set {} where parent_table = 'core.journey_points'"
AGES = (42, 41, 40)


@pytest.fixture
def days(db, environment):
    """The tables of three expired days of 30 positions each, which need no archive."""
    db.execute("select core.choose_retention(0)")
    return [make_day(db, day(age), 30) for age in AGES]


def maintain(*options, **environment):
    words = ("partitions", "maintain", "journey_points", "--json", *options)
    [run] = json.loads(saferoute_here(*words, **environment).stdout)
    return run["problem"], list(run["retired_by"].values())


def existing(db, tables):
    return [each for each in tables if db.execute("select to_regclass(%s)", [each]).fetchone()[0]]


def test_pg_partman_drops_the_expired_days_and_maintain_names_them(db, days):
    db.execute("""
        create function only_partman() returns event_trigger language plpgsql as $$
        declare callers text;
        begin
            get diagnostics callers = pg_context;
            assert callers like '%drop_partition_time%';
        end $$;
        create event trigger only_partman on sql_drop when tag in ('DROP TABLE')
        execute function only_partman()""")
    printed = saferoute_here("partitions", "maintain").stdout
    assert f"{day(42):%F}, {day(41):%F}, {day(40):%F}: retired by pg_partman." in printed
    assert existing(db, days) == []
    assert state(db, day(29)) == "attached"


@pytest.mark.parametrize("retention", ["30", "30 dyas"])
def test_a_mistyped_retention_drops_nothing_and_stops_no_new_day(db, days, retention):
    db.execute(unguarded(CONFIGURE.format(f"retention = '{retention}', premake = 8")))
    assert "Write it like '30 days'" in maintain()[0]
    db.execute(CONFIGURE.format("retention = null"))
    assert [state(db, day(age)) for age in (2, -8)] == ["attached"] * 2


def test_a_view_keeps_only_its_own_day_and_is_named(db, days):
    db.execute(f"create view busy_evening as select count(*) from {days[0]}")
    problem, who = maintain()
    assert "view busy_evening depends on" in problem
    assert (who, existing(db, days)) == (["pg_partman"] * 2, days[:1])
    db.execute("drop view busy_evening")
    assert (maintain()[0], existing(db, days)) == (None, [])


def test_a_reader_of_one_day_keeps_only_that_day(db, days):
    with psycopg.connect(conninfo(db)) as reader:
        reader.execute(f"lock table {days[0]} in access share mode")  # as pg_dump does
        assert "it is in use" in maintain("--patience", "0.5")[0]
    assert existing(db, days) == days[:1]


def test_a_writer_passes_while_pg_partman_waits_for_a_reader(db, days):
    waits = "select from pg_locks where not granted and relation = 'core.journey_points'::regclass"
    with ThreadPoolExecutor(1) as thread, psycopg.connect(conninfo(db)) as reader:
        reader.execute("select from core.journey_points")
        running = thread.submit(maintain)
        wait_for(lambda: db.execute(waits).rowcount, "a wait for the lock", pause_s=0.005)
        db.execute("set lock_timeout = '5s'; delete from core.journey_points where false")
    assert running.result() == (None, ["pg_partman"] * 3)


def test_a_long_reader_on_the_apis_standby_gets_the_concurrent_detach(db, days, primary, standby):
    wait_for_replay(primary, standby)
    hosts = f"127.0.0.1:{primary.port},127.0.0.1:{standby.port}"
    words = ("partitions", "retire", POINTS, f"{day(42):%F}", "--json", "--patience", "2")
    with psycopg.connect(standby.conninfo(db.info.dbname)) as reader:
        reader.execute("select count(*), pg_sleep(0.2) from only core.journey_points")
        [done] = json.loads(saferoute_here(*words, SAFEROUTE_DATABASE_HOSTS=hosts).stdout)
        assert "a reader outlasted" in done["retired_by"]
        wait_for_replay(primary, standby)
        reader.execute("select")  # The replay has not ended this session.


def test_a_period_is_archived_even_if_pg_partman_is_told_to_drop_it(db, days):
    db.execute("select core.choose_retention(365)")
    db.execute(unguarded(CONFIGURE.format("retention_keep_table = false")))
    assert maintain() == (None, ["pg_partman"] * 3)
    assert [state(db, day(age)) for age in AGES] == ["archived"] * 3


def test_a_restored_period_outlasts_later_ones_and_a_run_by_hand(db, days):
    db.execute("select core.choose_retention(365)")
    for command in ("retire", "restore"):
        assert saferoute_here("partitions", command, POINTS, f"{day(42):%F}").returncode == 0
    assert maintain()[0] is None
    db.execute(CONFIGURE.format("premake = 10"))
    db.execute(BY_HAND)
    assert maintain() == (None, [])
    assert [state(db, day(age)) for age in AGES] == ["attached", "archived", "archived"]
    assert db.execute("select distinct state from ops.partition_health").fetchall() == [("green",)]


@pytest.mark.parametrize(
    ("setting", "archive_days", "schema"),
    [
        ("retention_keep_table = true", 0, "core"),
        ("retention_schema = 'attic'", 0, "attic"),
        ("retention_schema = 'attic'", 365, "attic"),
    ],
)
def test_tables_stay_if_part_config_says_so(db, days, findings, setting, archive_days, schema):
    db.execute("create schema attic authorization saferoute_owner")
    db.execute("select core.choose_retention(%s)", [archive_days])
    db.execute(CONFIGURE.format(setting))
    assert [maintain(), maintain()] == [(None, ["pg_partman"] * 3), (None, [])]
    assert fingerprint(db, POINTS)[0] == 0
    assert fingerprint(db, f"{days[0].replace('core', schema)}_dqcj")[0] == 10
    [finding] = findings()
    assert "expired positions stay" in finding


def test_a_run_by_hand_does_not_make_calls_wait_for_a_reader(db, days):
    db.execute("set statement_timeout = '30s'")
    with psycopg.connect(conninfo(db)) as reader:
        reader.execute("select from core.journey_points")
        with pytest.raises(psycopg.Error, match="lock timeout"):
            db.execute("select partman.drop_partition_time('core.journey_points')")


@pytest.mark.parametrize("age", ["10 years", "1 month"])
def test_health_reports_a_dropped_month_until_its_crimes_are_back(db, environment, age):
    def store():
        with db.transaction():
            db.execute("set local role saferoute_owner")
            [[month]] = db.execute("select core.make_period('core.crime_data', %s)::text", [at])
            db.execute(
                "insert into core.crime_data select source, source_id, occurred_at, cell, 'exact',"
                " 'robbery', '', st_point(0, 0, 4326) from core.crime_key"
            )
        return month

    def is_reported():
        done = saferoute_here("partitions", "health")
        return done.returncode == 1 and f"without an archive (1, of {at:%Y-%m})" in done.stdout

    key = "insert into core.crime_key values ('a', '1', now() - %s::interval, 's0000', now())"
    [[at]] = db.execute(f"{key} returning occurred_at", [age])
    db.execute(f"drop table {store()}")
    assert is_reported()
    db.execute("select core.ensure_partitions()")
    assert is_reported()
    assert saferoute_here("partitions", "maintain").returncode == 0
    assert is_reported()
    store()
    assert saferoute_here("partitions", "health").returncode == 0


def test_a_month_without_retention_has_no_retirement_after_it_is_attached_again(db, environment):
    with db.transaction():
        db.execute("set local role saferoute_owner")
        [[month]] = db.execute("select core.make_period('core.crime_data', '2020-03-09')::text")
    db.execute(f"alter table core.crime_data detach partition {month}")
    words = ("partitions", "restore", "crime_data", "2020-03", "--keep-days", "0")
    assert saferoute_here(*words).returncode == 0
    query = "select next_retirement_at from ops.partition_health where parent = %s::regclass"
    assert db.execute(query, ["core.crime_data"]).fetchone() == (None,)
