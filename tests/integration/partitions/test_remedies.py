"""Each concern about partitions ends with its remedy, and routine work causes none."""

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest

from ops.database.partitions import repartition
from tests.support.command import saferoute_here, saferoute_killed
from tests.support.maintenance import POINTS, add_points, day, make_day
from tests.support.postgres import conninfo
from tests.support.remedies import commands, concerns, run
from tests.support.waiting import wait_for

REGIONS = "insert into core.regions values ('dqcj', 'Washington'), ('ez3f', 'Porto')"
WAITS = "select 1 from pg_locks where not granted and pid = %s"


def without_days(*days_ago: int) -> str:
    return "; ".join(f"select tests.remove_period({ago})" for ago in days_ago)


def period_at(db: psycopg.Connection, ago: int) -> str:
    query = "select period::text from core.periods(%s) where lower_bound = %s"
    return db.execute(query, [POINTS, day(ago)]).fetchone()[0]


def detach(db: psycopg.Connection) -> None:
    db.execute("select core.note_periods(%s)", [POINTS])
    db.execute(f"alter table {POINTS} detach partition {period_at(db, 3)}")


def interrupt_detach(db: psycopg.Connection) -> None:
    expired = make_day(db, day(31), 3)
    with psycopg.connect(conninfo(db)) as reader, ThreadPoolExecutor(1) as thread:
        reader.execute(f"select count(*) from {POINTS}")
        pid = db.info.backend_pid
        detaching = thread.submit(
            db.execute, f"alter table {POINTS} detach partition {expired} concurrently"
        )
        wait_for(lambda: reader.execute(WAITS, [pid]).fetchone(), "a detach that waits")
        reader.execute("select pg_cancel_backend(%s)", [pid])
        assert detaching.exception()


def add_plain_period(db: psycopg.Connection) -> None:
    name = period_at(db, -2)
    db.execute(f"{without_days(-2)}; set role saferoute_owner")
    bounds = f"from ('{day(-2)}') to ('{day(-3)}')"
    db.execute(f"create table {name} partition of {POINTS} for values {bounds}; reset role")


def fail_maintenance(db: psycopg.Connection) -> None:
    db.execute(f"create view in_the_way as table {make_day(db, day(31), 3)}")
    assert saferoute_here("partitions", "maintain").returncode == 2
    db.execute("drop view in_the_way")


def upload_without_period(db: psycopg.Connection) -> None:
    [(walker, walk)] = db.execute(
        "insert into core.journeys (journey_id, user_id, cell, started_at, origin)"
        " select gen_random_uuid(), gen_random_uuid(), 'dqcjr', now(), st_point(-77, 38.9, 4326)"
        " returning user_id, journey_id"
    )
    db.execute(without_days(0))
    point = "json_build_object('recorded_at', now(), 'lon', -77, 'lat', 38.9)"
    db.execute(f"select core.record_points(%s, %s, json_build_array({point}))", [walker, walk])


def kill_split(db: psycopg.Connection) -> None:
    make_day(db, day(2), 30)
    saferoute_killed("database.partitions.repartition._swap", "partitions", "split", "dqcj")


def kill_merge(db: psycopg.Connection) -> None:
    make_day(db, day(2), 30)
    saferoute_killed("database.partitions.repartition._swap", "partitions", "merge", "dq")


CAUSES: list[tuple[str, str | Callable[[psycopg.Connection], object]]] = [
    ("Only 3 of 7", without_days(-4, -5, -6, -7)),
    ("maintenance is late", without_days(-6, -7)),
    ("between now and the last", without_days(-5)),
    ("for late rows", without_days(3)),
    ("is unfinished", interrupt_detach),
    ("failed: ", fail_maintenance),
    (
        "The last maintenance",
        lambda _: saferoute_killed("database.partitions.adoption.adopt", "partitions", "maintain"),
    ),
    (
        "journey_points: There has been no",
        "update core.migrations set began_at = now() - interval '3 days'",
    ),
    ("in default leaves", lambda db: add_points(db, day(1), 3000)),
    ("of no region", kill_split),
    ("of no region", kill_merge),
    ("of no region", lambda db: db.execute("select core.add_leaf(%s, 'zz')", [period_at(db, 2)])),
    ("by itself", add_plain_period),
    ("is not owned", lambda db: db.execute(f"alter table {period_at(db, 1)} owner to postgres")),
    ("stand beside", detach),
    ("wait for their period", upload_without_period),
    ("past their retention", lambda db: make_day(db, day(40), 3)),
]


@pytest.mark.parametrize(("words", "cause"), CAUSES, ids=[words for words, _ in CAUSES])
def test_the_named_remedy_ends_the_concern(db, environment, words: str, cause) -> None:
    db.execute(REGIONS)
    assert concerns(db, "partitions") == {}
    db.execute(cause) if isinstance(cause, str) else cause(db)
    wait_for(lambda: concerns(db, "partitions"), "a concern, once the command's session has ended")
    run(db, commands(db, "partitions", words)[0])
    assert concerns(db, "partitions") == {}


def test_a_full_quarantine_is_listed_and_discarded(db, environment) -> None:
    db.execute("""insert into core.point_quarantine (journey_id, user_id, reason, point, digest)
        select gen_random_uuid(), gen_random_uuid(), 'position', '{}', gen_random_uuid()
        from generate_series(1, 1000)""")
    look, discard = commands(db, "partitions", "Much was quarantined")
    run(db, look)
    run(db, f"{discard} --yes")
    assert concerns(db, "partitions") == {}


def test_a_threshold_is_a_row(db) -> None:
    db.execute(without_days(-7))
    assert concerns(db, "partitions") == {}
    db.execute("update ops.thresholds set amount = 1 where name = 'periods_ahead_yellow_missing'")
    assert commands(db, "partitions", "6 of 7")


def test_a_split_that_is_under_way_is_no_concern(db, environment, monkeypatch) -> None:
    db.execute(REGIONS)
    make_day(db, day(2), 30)
    seen, swap = [], repartition._swap

    def look_and_swap(*arguments) -> None:
        seen.append(concerns(db, "partitions"))
        swap(*arguments)

    monkeypatch.setattr(repartition, "_swap", look_and_swap)
    run(db, "saferoute partitions split dqcj")
    assert seen == [{}]


def test_only_the_owner_can_silence_a_concern_with_its_lock(db, primary) -> None:
    db.execute("select core.add_leaf(%s, 'zz')", [period_at(db, 2)])
    primary.let_in("operator")
    with psycopg.connect(primary.conninfo(db.info.dbname), user="operator") as other:
        other.execute("select pg_advisory_lock(hashtextextended('saferoute upkeep', 0))")
        assert commands(db, "partitions", "of no region")


def test_a_leaf_that_is_dropped_during_a_look_causes_no_error(db, environment) -> None:
    db.execute(REGIONS)
    old = make_day(db, day(31), 3)
    with psycopg.connect(conninfo(db), autocommit=True) as reader, ThreadPoolExecutor(1) as thread:
        with db.transaction():
            # The look has listed the leaves, and waits for an earlier one than that which goes.
            db.execute(f"lock table {period_at(db, 20)}_default")
            look = thread.submit(reader.execute, "select ops.rows_in_default_leaves(%s)", [POINTS])
            pid = reader.info.backend_pid
            wait_for(lambda: db.execute(WAITS, [pid]).fetchone(), "a look that waits")
            db.execute(f"drop table {old}")
        assert look.result().fetchone() == (0,)
    assert db.execute("select core.densest_prefix(4000000000::oid, 1)").fetchone() == (None,)
