"""Tests retiring and restoring monthly partitions of crimes.

The risk of streets must be updated both times, and a restore must not undo later corrections.
"""

from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import numpy as np
import psycopg
import pytest

from ops.database import risk
from ops.database.analysts import counts
from ops.database.partitions import daily_run, restore, retention
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from tests.support.locks import locked_against_readers
from tests.support.maintenance import fingerprint, maintenance_of
from tests.support.small_city import SOUTH, STEP, WEST, Row, build, commit_crimes

CRIMES = "core.crime_data"
WEEK = timedelta(days=7)
MAY = "2016-05"


@pytest.fixture
def city(db: psycopg.Connection) -> int:
    """Insert three months of crimes. Those of May are in the west."""
    db.autocommit = True
    db.execute("set timezone = 'UTC'")
    city_id = build(db)
    for month, lon in ((4, WEST + 5 * STEP), (5, WEST), (6, WEST + 6 * STEP)):
        at = datetime(2016, month, 3, 21, tzinfo=UTC)
        rows: list[Row] = [
            (f"{month}-{n}", at + n * timedelta(hours=5), "exact", "small assault", lon, SOUTH)
            for n in range(20)
        ]
        with db.transaction():
            db.execute("set local role saferoute_owner")
            commit_crimes(db, rows)
    db.execute(
        "insert into core.crime_key (source, source_id, occurred_at, cell, published_at)"
        " select source, source_id, occurred_at, cell, occurred_at from core.crime_data"
    )
    db.execute("select core.refresh_risk()")
    return city_id


@pytest.fixture
def owner(db: psycopg.Connection, city: int, tmp_path: Path) -> Iterator[psycopg.Connection]:
    with maintenance_of(db, tmp_path / "archive"), maintenance.exclusive() as connection:
        yield connection


@pytest.fixture
def crimes(owner: psycopg.Connection) -> maintenance.PartitionSet:
    return maintenance.find_set(owner, "crime_data")


def retire(owner: psycopg.Connection, crimes: maintenance.PartitionSet, month: str = MAY) -> None:
    period = retention.named(owner, crimes, month, early=True)
    retention.retire_period(owner, crimes, period)
    risk.refresh(owner)


def bring_back(owner: psycopg.Connection, crimes: maintenance.PartitionSet) -> restore.Restored:
    lower = maintenance.period_start(crimes, MAY)
    (done,) = restore.restore_period(owner, crimes, lower, WEEK)
    return done


def densities(db: psycopg.Connection) -> np.ndarray:
    rows = db.execute("select all_density from core.edge_risk order by edge_id").fetchall()
    return np.array(rows, dtype=float)[:, 0]


def test_risk_is_updated_when_a_month_is_retired_and_when_it_is_restored(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    before = densities(db)
    retire(owner, crimes)
    without = densities(db)
    assert without.max() > 0
    assert np.count_nonzero(without) < np.count_nonzero(before), "nothing happened in the west now"
    bring_back(owner, crimes)
    np.testing.assert_allclose(densities(db), before)

    refreshed = "select refreshed_at from core.city_risk"
    (at,) = db.execute(refreshed).fetchone()
    run = daily_run.maintain_set(owner, crimes)
    assert run.problem is None
    db.execute("select core.make_period('core.crime_data', now() + interval '5 months')")
    risk.refresh(owner)
    assert db.execute(refreshed).fetchone() == (at,), "nothing was made anew"


def test_the_analysts_copy_loses_a_retired_month_and_regains_a_restored_one(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    query = "select count(*), (select count(*) from core.published_crimes) from analytics.crimes"
    retire(owner, crimes)
    assert db.execute(query).fetchone() == (40, 40)
    bring_back(owner, crimes)
    assert db.execute(query).fetchone() == (60, 60)

    db.execute(
        "update partman.part_config set retention = '1 year' where parent_table = %s", [CRIMES]
    )
    db.execute("select partman.run_maintenance(%s)", [CRIMES])
    assert db.execute("select count(*) from analytics.crimes").fetchone() == (0,)
    assert daily_run.maintain_set(owner, crimes).problem is None
    assert db.execute(query).fetchone() == (20, 20), "the restored month is kept for a week"


def test_the_nightly_refresh_finds_a_change_to_a_single_partition(
    db: psycopg.Connection, city: int, tmp_path: Path
) -> None:
    [(may,)] = db.execute("select core.period_name(%s, '2016-05-01')", [CRIMES])
    db.execute(f"delete from core.{may} where source_id = '5-1'")
    with maintenance_of(db, tmp_path / "archive"):
        counts.refresh_analytics()
    assert db.execute("select count(*) from analytics.crimes").fetchone() == (59,)


def test_a_month_that_is_detached_by_hand_is_noticed_by_maintenance(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    before = np.count_nonzero(densities(db))
    (may,) = db.execute(
        "select period::text from core.periods('core.crime_data') where lower_bound = '2016-05-01'"
    ).fetchone()
    db.execute(f"alter table core.crime_data detach partition {may}")
    db.execute("select core.refresh_risk()")
    assert np.count_nonzero(densities(db)) < before


def test_a_restore_skips_crimes_that_were_corrected_or_withdrawn_after_archiving(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    retire(owner, crimes)
    db.execute("delete from core.crime_key where source_id = '5-1'")
    db.execute("update core.crime_key set occurred_at = '2016-06-09' where source_id = '5-2'")
    done = bring_back(owner, crimes)
    assert (done.rows, done.superseded) == (18, 2)
    assert fingerprint(db, CRIMES)[0] == 58

    db.execute("update core.partition_archives set keep_until = now()")
    retire(owner, crimes)
    assert bring_back(owner, crimes).superseded == 0


@pytest.mark.parametrize("is_held", [False, True])
def test_a_crime_that_was_withdrawn_while_its_month_was_detached_stays_away(
    db: psycopg.Connection,
    owner: psycopg.Connection,
    crimes: maintenance.PartitionSet,
    is_held: bool,
) -> None:
    if is_held:
        retire(owner, crimes)
        bring_back(owner, crimes)
    db.execute(
        "update partman.part_config set retention = '1 year' where parent_table = %s", [CRIMES]
    )
    db.execute("select partman.run_maintenance(%s)", [CRIMES])
    db.execute("delete from core.crime_key where source_id = '5-1'")
    if is_held:
        assert daily_run.maintain_set(owner, crimes).problem is None
    else:
        done = bring_back(owner, crimes)
        assert (done.rows, done.superseded) == (19, 1)
    assert db.execute("select count(*) from analytics.crimes").fetchone() == (19,)


def test_a_restored_month_returns_from_the_retention_schema_when_the_retention_is_undone(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    configure = """update partman.part_config set retention = %s, retention_schema = 'attic'
        where parent_table = 'core.crime_data'"""
    retire(owner, crimes)
    bring_back(owner, crimes)
    db.execute("create schema attic authorization saferoute_owner")
    db.execute(configure, ["1 year"])
    db.execute("select partman.run_maintenance()")
    db.execute(configure, [None])
    assert daily_run.maintain_set(owner, crimes).problem is None
    # The name of the month depends on pg_partman's version.
    rows_by_schema = """select c.relnamespace::regnamespace::text, count(*)
        from core.crime_data as d, pg_partition_ancestors(d.tableoid) as a, pg_class as c
        where c.oid = a.relid and c.relispartition and c.relkind = 'p' group by c.oid"""
    assert db.execute(rows_by_schema).fetchall() == [("core", 20)]
    db.execute("select partman.run_maintenance()")


def test_trafficking_in_an_old_archive_comes_back_protected(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    db.execute(
        "update core.crime_data set category = 'other', published_category = 'HUMAN TRAFFICKING'"
        " where source_id = '5-1'"
    )
    retire(owner, crimes)
    bring_back(owner, crimes)
    query = "select category, time_precision from analytics.crimes where category !~ '^small'"
    assert db.execute(query).fetchall() == [("human trafficking", "day")]


def test_the_names_in_an_old_archive_are_judged(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    rename = "update core.crime_data set published_category = %s where source_id = %s"
    db.execute(rename, ["Street assault", "5-1"])
    db.execute(rename, ["Domestic assault", "5-2"])
    retire(owner, crimes)
    # Earlier releases judged no names.
    db.execute("delete from core.public_crime_names where published_category = 'Street assault'")
    bring_back(owner, crimes)
    query = "select time_precision, count(*) from analytics.crimes group by 1"
    assert dict(db.execute(query).fetchall()) == {"exact": 59, "day": 1}


def test_a_restore_merges_archived_crimes_into_a_recreated_month(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    """A newer version of a crime at the same time and place wins, and risk counts each
    crime once.
    """
    before = densities(db)
    retire(owner, crimes)
    with db.transaction():
        db.execute("set local role saferoute_owner")
        at = datetime(2016, 5, 3, 21, tzinfo=UTC)
        commit_crimes(db, [("5-0", at, "exact", "small assault", WEST, SOUTH)])
    risk.refresh(owner)
    done = bring_back(owner, crimes)
    assert (done.rows, done.already_there) == (19, 1)
    assert fingerprint(db, CRIMES)[0] == 60
    np.testing.assert_allclose(densities(db), before)


def test_a_restore_as_a_detached_table_includes_crimes_withdrawn_after_archiving(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    retire(owner, crimes)
    db.execute("delete from core.crime_key where source_id = '5-1'")
    lower = maintenance.period_start(crimes, MAY)
    (done,) = restore.restore_period(owner, crimes, lower, WEEK, beside=True)
    assert (done.rows, done.superseded) == (20, 0)
    assert fingerprint(db, CRIMES)[0] == 40


def test_restoring_a_month_does_not_block_readers(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    retire(owner, crimes)
    with locked_against_readers(db) as locked:
        bring_back(owner, crimes)
    assert locked == set()


def test_a_restore_is_refused_if_a_category_of_its_crimes_was_deleted(
    db: psycopg.Connection, owner: psycopg.Connection, crimes: maintenance.PartitionSet
) -> None:
    retire(owner, crimes)
    db.execute("update core.crime_data set category = 'other'")
    db.execute("delete from core.crime_categories where category = 'small assault'")
    before = db.execute("select count(*) from pg_class").fetchone()
    with pytest.raises(OperatorError, match=r"do not fit .* \(category\)=\(small assault\)"):
        bring_back(owner, crimes)
    assert fingerprint(db, CRIMES)[0] == 40
    assert db.execute("select count(*) from pg_class").fetchone() == before
