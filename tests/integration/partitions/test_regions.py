"""Tests splitting and merging regions, and moving rows out of default subpartitions, while points
are being inserted and the command may be killed.
"""

import contextlib
import json
import os
import random
import subprocess
import time
import uuid

import psycopg
import pytest

from tests.support.command import (
    owners_environment,
    saferoute_here,
    saferoute_killed,
    start_saferoute,
)
from tests.support.maintenance import POINTS, add_points, day, fingerprint
from tests.support.postgres import conninfo
from tests.support.queries import authenticate
from tests.support.regions import ROWS, TODAY, WALKER, Walkers

REGIONS = ("ez3f", "ez3g", "ez3u", "ez3c", "ez39")
LEAVES = f"select lower_cell from core.leaves({TODAY}) where lower_cell is not null order by 1"
REMAINS = """
select relname::text from pg_class where relname ~ '^repartition_[0-9]'
union all select tgname::text from pg_trigger where tgname = '_900_log_change'
union all select conname::text from pg_constraint
    where conname in ('repartition_bounds', 'repartition_guard')
union all select proname::text from pg_proc where proname ~ '^repartition_[0-9]'
"""


@pytest.fixture
def environment(db: psycopg.Connection) -> dict[str, str]:
    found = owners_environment(db)
    db.autocommit = True
    db.execute("set role saferoute_owner")
    return found


def add_regions(db: psycopg.Connection, *prefixes: str, rows: int = 2000) -> None:
    """Create regions, each with a subpartition for today that holds some rows."""
    db.execute("insert into core.regions select unnest(%s::text[]), 'Porto'", [list(prefixes)])
    db.execute(
        "select core.make_period('core.journey_points', now(), %s::text[])", [list(prefixes)]
    )
    for prefix in prefixes:
        db.execute(ROWS, [prefix, rows])


@pytest.fixture(scope="module")
def two_regions(shared_database: str) -> dict[str, str]:
    """Prepare the environment with which the command finds the database."""
    with psycopg.connect(shared_database, autocommit=True) as db:
        found = owners_environment(db)
        db.execute("set role saferoute_owner")
        add_regions(db, "ez3f", "ez3g", rows=1)
    return found


def leaves(db: psycopg.Connection) -> list[str]:
    return [cell for (cell,) in db.execute(LEAVES)]


def cells_with_rows(db: psycopg.Connection) -> list[str]:
    return sorted(cell for (cell,) in db.execute("select distinct cell from core.journey_points"))


def children(*prefixes: str) -> list[str]:
    return sorted(p + c for p in prefixes for c in "0123456789bcdefghjkmnpqrstuvwxyz")


def go_on(environment: dict[str, str], *arguments: str) -> None:
    """Run the command, and retry while the session of a killed run still holds the maintenance
    lock. That session ends within 1 s.
    """
    while True:
        ended = saferoute_here(*arguments, **environment)
        if "another maintenance command" not in ended.stderr:
            break
    assert ended.returncode == 0 or "already" in ended.stderr, ended.stderr


@pytest.mark.servers
def test_splitting_regions_during_inserts_loses_no_rows(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    seed = int(os.environ.get("SEED", random.randrange(10**6)))
    print(f"SEED={seed}")
    moments = random.Random(seed)
    add_regions(db, *REGIONS)
    before = db.execute("select count(*) from core.journey_points").fetchone()[0]
    with Walkers(db, REGIONS) as walkers:
        began = time.monotonic()
        go_on(environment, "partitions", "split", REGIONS[0])
        whole = time.monotonic() - began
        for region in REGIONS[1:4]:
            killed = start_saferoute("partitions", "split", region, **environment)
            with contextlib.suppress(subprocess.TimeoutExpired):
                killed.wait(moments.uniform(0.1, 1) * whole)
            killed.kill()
            killed.wait()
            go_on(environment, "partitions", "split", region)
        go_on(environment, "partitions", "split", REGIONS[4])
    walkers.check()
    print(f"slowest batch {walkers.slowest * 1000:.0f} ms")
    after = db.execute("select count(*) from core.journey_points").fetchone()[0]
    assert after == before + len(walkers.stored)
    assert leaves(db) == children(*REGIONS)
    assert db.execute(REMAINS).fetchall() == []


@pytest.mark.parametrize(
    ("moment", "call"),
    [
        ("database.partitions.repartition._guard", 1),
        ("database.partitions.repartition._swap", 1),
        # Kill the split when its only remaining work is to drop some check constraints.
        ("database.partitions.repartition._drop_checks", 2),
    ],
)
def test_a_killed_split_completes_when_it_is_run_again(
    db: psycopg.Connection, environment: dict[str, str], moment: str, call: int
) -> None:
    add_regions(db, "ez3f", rows=100)
    rows = "select * from core.journey_points order by journey_id"
    before = db.execute(rows).fetchall()
    saferoute_killed(moment, "partitions", "split", "ez3f", call=call, **environment)
    assert db.execute(REMAINS).fetchall() != []
    go_on(environment, "partitions", "split", "ez3f")
    go_on(environment, "partitions", "maintain", "journey_points")
    assert leaves(db) == cells_with_rows(db)
    assert db.execute(rows).fetchall() == before
    assert db.execute(REMAINS).fetchall() == []


def test_a_split_makes_only_the_leaves_that_have_rows_or_will_get_them(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    db.execute("insert into core.regions values ('ez3f', 'Porto')")
    make = "select core.make_period('core.journey_points', %s, '{ez3f}')::text"
    periods = [db.execute(make, [day(age)]).fetchone()[0] for age in (20, 3, 2, 0, -1)]
    add_points(db, day(20), 3)
    db.execute("update core.journey_points set cell = 'ez3f0' where cell = 'ez3fh'")
    add_points(db, day(2), 3)
    before = fingerprint(db, POINTS)
    go_on(environment, "partitions", "split", "ez3f")
    query = "select string_agg(lower_cell, ' ') from core.leaves(%s)"
    made = [db.execute(query, [period]).fetchone()[0] for period in periods]
    assert made == ["ez3f0", None, "ez3fh", "ez3fh", "ez3fh"]
    assert fingerprint(db, POINTS) == before


def test_a_merge_reverses_a_split(db: psycopg.Connection, environment: dict[str, str]) -> None:
    """The merge also works if some child regions have no subpartition of their own, so that their
    rows are in the default subpartition.
    """
    add_regions(db, "ez3f", "ez3g", rows=500)
    rows = "select * from core.journey_points order by journey_id"
    before = db.execute(rows).fetchall()
    assert saferoute_here("partitions", "split", "ez3f", **environment).returncode == 0
    tomorrow = "core.make_period('core.journey_points', now() + interval '1 day', '{ez3f0,ez3fz}')"
    db.execute(f"select {tomorrow}")
    db.execute(
        "insert into core.journey_points select journey_id, recorded_at + interval '1 day',"
        " cell, user_id, geom from core.journey_points"
    )
    assert saferoute_here("partitions", "merge", "ez3f", **environment).returncode == 0
    assert leaves(db) == ["ez3f", "ez3g"]
    assert [cell for (cell,) in db.execute(LEAVES.replace(TODAY, tomorrow))] == ["ez3f"]
    assert [prefix for (prefix,) in db.execute("select prefix from core.regions order by 1")] == [
        "ez3f",
        "ez3g",
    ]
    after = db.execute(rows.replace("order", "where recorded_at <= now() order")).fetchall()
    assert after == before
    where = (
        "select right(tableoid::regclass::text, 5), count(*) from core.journey_points"
        " where recorded_at > now() group by 1 order by 1"
    )
    assert db.execute(where).fetchall() == [("_ez3f", 500), ("fault", 500)]
    assert db.execute(REMAINS).fetchall() == []


def test_regions_fill_moves_rows_out_of_the_default_subpartition_during_inserts(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    places = ("ez3f", "ez3g", "gcpv")
    # Fewer than 1,000 rows do not get a region of their own.
    for place, count in zip(places, (2000, 2000, 900), strict=True):
        db.execute(ROWS, [place, count])
    db.execute("insert into core.regions values ('ez3f', 'Porto'), ('ez3g', 'Porto')")
    with Walkers(db, places[:2]) as walkers:
        assert saferoute_here("partitions", "regions", "fill", **environment).returncode == 0
    walkers.check()
    assert leaves(db) == ["ez3f", "ez3g"]
    default = f"(select leaf from core.leaves({TODAY}) where lower_cell is null)"
    rows = db.execute(
        f"select count(*), count(*) filter (where cell like 'gcpv%%') from core.journey_points"
        f" where tableoid = {default}"
    ).fetchone()
    assert rows == (900, 900)
    again = saferoute_here("partitions", "regions", "fill", **environment)
    assert again.stdout == "There are none.\n"
    assert db.execute(REMAINS).fetchall() == []


def test_maintain_moves_rows_and_rolls_back_a_killed_run(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    db.execute(ROWS, ["ez3f", 100])
    db.execute("insert into core.regions values ('ez3f', 'Porto')")
    db.execute("select core.begin_repartition(period, old_leaves, prefixes) from core.fill_plan()")
    assert len(db.execute(REMAINS).fetchall()) == 6
    ended = saferoute_here("partitions", "maintain", "journey_points", **environment)
    assert ended.returncode == 0, ended.stderr
    assert leaves(db) == ["ez3f"]
    assert db.execute(REMAINS).fetchall() == []
    states = "select array_agg(state order by repartition_id) from core.repartitions"
    assert db.execute(states).fetchone()[0] == ["abandoned", "done"]


def test_a_dry_run_changes_nothing(db: psycopg.Connection, environment: dict[str, str]) -> None:
    add_regions(db, "ez3f", rows=10)
    ended = saferoute_here("partitions", "split", "ez3f", "--dry-run", "--json", **environment)
    (row,) = json.loads(ended.stdout)
    assert (row["set"], row["new leaves"]) == ("journey_points", len(cells_with_rows(db)))
    assert leaves(db) == ["ez3f"]
    assert db.execute("select prefix from core.regions").fetchall() == [("ez3f",)]
    assert db.execute("select from core.repartitions").fetchall() == []


@pytest.mark.parametrize(
    ("arguments", "reason"),
    [
        (("split", "ez3a"), "ez3a is not a geohash prefix"),
        (("split", "EZ3F"), "EZ3F is not a geohash prefix"),
        (("split", "ez3fb"), "Give a shorter prefix"),
        (("split", "gcpv"), "gcpv is not a region"),
        (("split", "ez3"), "ez3 has been split already"),
        (("merge", "ez3f"), "ez3f is one region already"),
        (("merge", "ez3fb"), "Give a shorter prefix"),
        (("merge", "gcp"), "No region begins with the geohash prefix gcp"),
    ],
    ids=lambda value: " ".join(value) if isinstance(value, tuple) else "",
)
def test_invalid_requests_are_refused(
    two_regions: dict[str, str],
    shared_db: psycopg.Connection,
    arguments: tuple[str, str],
    reason: str,
) -> None:
    ended = saferoute_here("partitions", *arguments, **two_regions)
    assert ended.returncode == 2
    assert reason in ended.stderr
    assert ended.stderr.count("\n") == 1
    assert leaves(shared_db) == ["ez3f", "ez3g"]
    assert shared_db.execute("select prefix from core.regions order by 1").fetchall() == [
        ("ez3f",),
        ("ez3g",),
    ]


def test_a_split_is_refused_while_another_maintenance_command_runs(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    add_regions(db, "ez3f", rows=1)
    db.execute("select pg_advisory_lock(hashtextextended('saferoute upkeep', 0))")
    ended = saferoute_here("partitions", "split", "ez3f", **environment)
    assert ended.returncode == 2
    assert "another maintenance command is running" in ended.stderr
    assert leaves(db) == ["ez3f"]


def test_new_partitions_and_reads_use_the_new_regions_after_a_split(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    """After a split, new time partitions are created with the new regions' subpartitions.

    Reading a journey touches only the subpartitions that hold it, and only its walker may read it.
    """
    add_regions(db, "ez3f")
    with Walkers(db, ("ez3f",), sessions=1) as walkers:
        assert saferoute_here("partitions", "split", "ez3f", **environment).returncode == 0
    walkers.check()
    db.execute(
        "update partman.part_config set premake = premake + 1"
        " where parent_table = 'core.journey_points'"
    )
    db.execute("select core.ensure_partitions()")
    newest = db.execute(
        "select array_agg(l.lower_cell order by l.lower_cell) from core.leaves(("
        " select period from core.periods('core.journey_points') order by lower_bound desc limit 1"
        ")) as l where l.lower_cell is not null"
    ).fetchone()[0]
    assert newest
    assert set(newest) <= set(children("ez3f"))

    journey = next(iter(walkers.stored))[0]
    cells = db.execute(
        "select array_agg(distinct cell) from core.journey_points where journey_id = %s", [journey]
    ).fetchone()[0]
    for person, count in ((WALKER, 1), (str(uuid.uuid4()), 0)):
        with psycopg.connect(conninfo(db)) as session:
            authenticate(session, person)
            if count == 0:
                with pytest.raises(psycopg.Error, match="journey"):
                    session.execute("select api.journey_track(%s)", [journey])
                continue
            session.execute("select api.journey_track(%s)", [journey])
            opened = session.execute(
                "select count(*) from pg_locks as l inner join pg_class as c on c.oid = l.relation"
                " where l.pid = pg_backend_pid() and c.relkind = 'r' and c.relispartition"
            ).fetchone()[0]
            assert opened == len(cells) < 32


def test_suggest_proposes_splits_and_merges(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    add_regions(db, "ez3f", rows=3000)
    db.execute("analyze core.journey_points")
    suggest = ("partitions", "regions", "suggest", "--json", "--rows")
    (row,) = json.loads(saferoute_here(*suggest, "2000", **environment).stdout)
    assert (row["action"], row["prefix"], row["row_estimate"]) == ("split", "ez3f", 3000)
    assert saferoute_here("partitions", "split", "ez3f", **environment).returncode == 0
    (row,) = json.loads(saferoute_here(*suggest, "40000", **environment).stdout)
    assert (row["action"], row["prefix"], row["row_estimate"]) == ("merge", "ez3f", 3000)
    listed = json.loads(
        saferoute_here("partitions", "regions", "list", "--json", **environment).stdout
    )
    assert [row["prefix"] for row in listed] == children("ez3f")
    assert {row["leaves"] for row in listed} == {1}
    assert sum(row["row_estimate"] for row in listed) == 3000
