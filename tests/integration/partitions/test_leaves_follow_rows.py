"""Small regions are merged and grown ones split, as `suggest`, `check` and the planner advise."""

import json

import psycopg
import pytest

from tests.support.command import owners_environment, saferoute_here
from tests.support.postgres import OPTIONS, TEMPLATE, installed_server
from tests.support.regions import ROWS, TODAY, Walkers

ROWS_BY_LEAF = f"""
select coalesce(l.lower_cell, 'default'), count(p.cell) from core.leaves({TODAY}) as l
left join core.journey_points as p on p.tableoid = l.leaf group by 1
"""


@pytest.fixture
def partitions(db):
    """Run `saferoute partitions` with these words, and return its rows."""
    environment = owners_environment(db)
    db.autocommit = True
    db.execute("set role saferoute_owner")

    def run(*words):
        ended = saferoute_here("partitions", *words, "--json", **environment)
        assert ended.returncode == 0, ended.stderr
        return json.loads(ended.stdout)

    return run


def fill(db, regions, rows):
    db.execute("insert into core.regions select unnest(%s::text[]), 'Porto'", [regions])
    db.execute("select core.make_period('core.journey_points', now(), %s::text[])", [regions])
    for place, count in rows.items():
        db.execute(ROWS, [place, count])
    db.execute("analyze core.journey_points")


def follow_suggestion(partitions, rows):
    (suggestion,) = partitions("regions", "suggest", "--rows", rows)
    partitions(*suggestion["command"].split()[2:])
    return suggestion["command"]


def findings(db):
    return db.execute("select level, says from ops.leaf_findings()").fetchall()


def test_small_neighbours_of_any_size_are_merged_during_uploads(db, partitions):
    rows = {"ez3f": 100, "ez3g0": 100, "ezj": 100, "ey": 100, "u33d": 100}
    fill(db, list(rows), rows)
    assert "run `saferoute partitions merge e`" in findings(db)[-1][1]
    with Walkers(db, ("ez3f", "ez3g")) as walkers:
        assert follow_suggestion(partitions, 1_000_000) == "saferoute partitions merge e"
    walkers.check()
    by_leaf = dict(db.execute(ROWS_BY_LEAF).fetchall())
    assert by_leaf.pop("e") >= 400
    assert by_leaf == {"u33d": 100, "default": 0}
    assert [level for level, _ in findings(db)] == ["ok"]


def test_a_merge_leaves_out_a_large_neighbour(db, partitions):
    rows = {"ez3f": 10, "ez3g": 10, "ezjm": 500}
    fill(db, list(rows), rows)
    assert follow_suggestion(partitions, 1000) == "saferoute partitions merge ez3"


def test_one_split_divides_a_city_that_fills_its_region(db, partitions):
    fill(db, ["e"], {"ez3f": 3000, "eyck": 200})
    assert follow_suggestion(partitions, 1000) == "saferoute partitions split ez3f"
    by_leaf = dict(db.execute(ROWS_BY_LEAF).fetchall())
    assert (by_leaf.pop("ey"), by_leaf.pop("default")) == (200, 0)
    assert sum(by_leaf.values()) == 3000
    assert max(by_leaf.values()) < 1000
    assert partitions("regions", "suggest", "--rows", 1000) == []
    partitions("merge", "e")
    assert dict(db.execute(ROWS_BY_LEAF).fetchall()) == {"e": 3200, "default": 0}


@pytest.mark.parametrize(
    ("regions", "action", "prefix"), [(["e"], "split", "ez3"), (["ez3f", "ey"], "merge", "e")]
)
def test_check_and_health_name_the_command_that_was_interrupted(
    db, partitions, regions, action, prefix
):
    fill(db, regions, {"ez3f": 10})
    db.execute(f"select core.{action}_region(%s)", [prefix])
    command = f"saferoute partitions {action} {prefix}"
    concern = "select says::text from ops.concerns() where concern = 'partitions'"
    assert f"Run `{command}`." in db.execute(concern).fetchone()[0]
    partitions(action, prefix)
    assert command not in db.execute(concern).fetchone()[0]


def test_check_names_a_leaf_that_has_grown(db, partitions):
    fill(db, ["e"], {"ez3f": 100})
    db.execute("reset role")
    db.execute("update pg_class set reltuples = 2e6 where relname ~ '^journey_points_p.*_e$'")
    level, says = findings(db)[-1]
    assert level == "warning"
    assert says.startswith("a region has grown large. Run `saferoute partitions split e")


def test_check_and_the_planner_count_the_real_leaves(db, partitions):
    db.execute("""select core.add_leaf(p.period, prefix)
        from core.partition_sets as s, core.periods(s.parent) as p,
            unnest('{d,e,u}'::text[]) as prefix""")
    query = "select count(*) from pg_partition_tree(%s) where isleaf"
    positions, crimes = (
        db.execute(query, [table]).fetchone()[0]
        for table in ("core.journey_points", "core.crime_data")
    )
    assert findings(db) == [("ok", f"positions have {positions} leaves, and crimes {crimes}")]
    planned = db.execute("select value from ops.plan('1M') where quantity = 'partitions'")
    assert planned.fetchone() == (positions + crimes,)


def test_check_says_when_the_lock_table_is_too_small(cluster_directory):
    primary, _ = installed_server(cluster_directory / "few_locks")
    primary.server.configure(OPTIONS | {"max_locks_per_transaction": "64", "max_connections": "10"})
    primary.server.start()
    try:
        with psycopg.connect(primary.conninfo(TEMPLATE), autocommit=True) as db:
            assert [level for level, _ in findings(db)] == ["ok"]
            db.execute("select core.add_leaf(period, 'e') from core.periods('core.journey_points')")
            level, says = findings(db)[-1]
    finally:
        primary.server.stop()
    assert level == "warning"
    assert says.startswith("max_locks_per_transaction = 64 is too small")
    assert "set it to 128" in says
