"""No row is lost at any step of restoring a time partition from its archive."""

import json
from pathlib import Path

import psycopg
import pytest

from ops.database.partitions import archive, daily_run, restore
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from tests.support.command import saferoute_here, saferoute_killed
from tests.support.maintenance import (
    POINTS,
    fingerprint,
    make_day,
    state,
)
from tests.support.retention import PERIOD, START, WEEK, retire


def release(db: psycopg.Connection) -> None:
    """Expire the hold that protects restored partitions from being retired again."""
    db.execute("update core.partition_archives set keep_until = now() where keep_until is not null")


def test_a_period_that_never_existed_cannot_be_restored(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    refused = saferoute_here("partitions", "restore", "journey_points", "1999-01-01")
    assert refused.returncode == 2
    assert refused.stderr == (
        "saferoute: there is no partition or archive for journey_points 1999-01-01: "
        "see `saferoute partitions list`\n"
    )


@pytest.mark.parametrize(
    "moment", ["database.partitions.archive.load", "database.partitions.archive.find"]
)
def test_a_killed_restore_completes_when_it_is_run_again(
    db: psycopg.Connection, environment: dict[str, str], moment: str
) -> None:
    """The restore is killed either before it loads the rows, or after loading them but before it
    records that the restore is complete.
    """
    make_day(db, START, 300)
    before = fingerprint(db, POINTS)
    assert saferoute_here("partitions", "retire").returncode == 0
    saferoute_killed(moment, "partitions", "restore", POINTS, PERIOD)
    assert state(db, START) == (
        "archived" if moment == "database.partitions.archive.load" else "attached"
    )
    assert saferoute_here("partitions", "restore", POINTS, PERIOD).returncode == 0
    assert fingerprint(db, POINTS) == before


def test_a_restored_partition_is_not_retired_again_until_its_hold_expires(
    db: psycopg.Connection, environment: dict[str, str], tmp_path: Path
) -> None:
    make_day(db, START, 300)
    before = fingerprint(db, POINTS)
    assert saferoute_here("partitions", "retire").returncode == 0
    (first,) = (tmp_path / "archive").iterdir()

    done = saferoute_here("partitions", "restore", "journey_points", PERIOD, "--json")
    assert done.returncode == 0, done.stderr
    (report,) = json.loads(done.stdout)
    assert (report["rows"], report["already_there"], report["erased"]) == (300, 0, 0)
    assert fingerprint(db, POINTS) == before
    name = report["table"]
    leaves = db.execute(
        "select leaf::text, lower_cell from core.leaves(%s::regclass)", [name]
    ).fetchall()
    assert leaves == [(f"{name}_default", None)], "the regions of today, which are none"

    again = saferoute_here("partitions", "restore", "journey_points", PERIOD)
    assert (again.returncode, "already exists in the database" in again.stdout) == (0, True)
    assert saferoute_here("partitions", "retire").stdout == "There are none.\n"
    refused = saferoute_here("partitions", "retire", "journey_points", PERIOD)
    assert "or it was restored recently" in refused.stderr
    release(db)
    assert saferoute_here("partitions", "maintain").returncode == 0
    assert state(db, START) == "archived"
    (second,) = (tmp_path / "archive").iterdir()
    assert second != first, "the first archive is superseded, and its file gone"


def test_a_restored_partition_is_subpartitioned_by_the_current_regions(
    db: psycopg.Connection, owner: psycopg.Connection, points: maintenance.PartitionSet
) -> None:
    make_day(db, START, 300)
    retire(owner, points)
    db.execute("insert into core.regions (prefix, label) values ('dqcj', 'a'), ('u33d', 'b')")
    (done,) = restore.restore_period(owner, points, START, WEEK)
    leaves = db.execute("select lower_cell from core.leaves(%s::regclass)", [done.table]).fetchall()
    assert leaves == [("dqcj",), (None,)]


def test_a_partition_can_be_restored_as_a_detached_table_and_attached_later(
    db: psycopg.Connection, owner: psycopg.Connection, points: maintenance.PartitionSet
) -> None:
    make_day(db, START, 300)
    before = fingerprint(db, POINTS)
    retire(owner, points)
    (beside,) = restore.restore_period(owner, points, START, WEEK, beside=True)
    assert beside.table is not None
    assert fingerprint(db, beside.table) == before
    assert fingerprint(db, POINTS)[0] == 0
    assert state(db, START) == "beside"
    assert restore.restore_period(owner, points, START, WEEK, beside=True) == []

    restore.restore_period(owner, points, START, WEEK)
    assert fingerprint(db, POINTS) == before
    assert db.execute("select to_regclass(%s)", [beside.table]).fetchone() == (None,)


def test_a_restored_detached_table_is_dropped_only_if_its_archive_is_intact(
    db: psycopg.Connection,
    owner: psycopg.Connection,
    points: maintenance.PartitionSet,
    tmp_path: Path,
) -> None:
    make_day(db, START, 300)
    retire(owner, points)
    (beside,) = restore.restore_period(owner, points, START, WEEK, beside=True)
    assert daily_run.maintain_set(owner, points).retired == 0, "it is held"
    release(db)
    (file,) = (tmp_path / "archive").iterdir()
    content = file.read_bytes()
    file.write_bytes(content[:-1])
    assert "is damaged" in (daily_run.maintain_set(owner, points).problem or "")
    assert fingerprint(db, beside.table)[0] == 300
    file.write_bytes(content)
    run = daily_run.maintain_set(owner, points)
    assert (run.retired, run.problem) == (1, None)
    assert state(db, START) == "archived"
    assert db.execute("select to_regclass(%s)", [beside.table]).fetchone() == (None,)


def test_a_restore_merges_its_rows_into_a_recreated_partition(
    db: psycopg.Connection, owner: psycopg.Connection, points: maintenance.PartitionSet
) -> None:
    """A partition whose rows were archived in two separate retirements is restored completely. A
    row that is in both archives is restored once.
    """
    period = make_day(db, START, 300)
    db.execute(f"create table public.first_part as select * from {period}")
    retire(owner, points)
    make_day(db, START, 30)
    db.execute(f"insert into {period} select * from public.first_part limit 5")
    before = db.execute(
        f"create table public.whole as select * from public.first_part union select * from {period}"
    ).rowcount
    assert before == 330
    retire(owner, points)
    assert len(archive.archives(owner, POINTS)) == 2
    done = restore.restore_period(owner, points, START, WEEK)
    assert [(each.rows, each.already_there) for each in done] == [(300, 0), (30, 5)]
    assert fingerprint(db, POINTS) == fingerprint(db, "public.whole")
    retire(owner, points)
    (kept,) = archive.archives(owner, POINTS)
    assert kept.row_count == 330


def test_a_restore_reattaches_a_detached_partition(
    db: psycopg.Connection, owner: psycopg.Connection, points: maintenance.PartitionSet
) -> None:
    period = make_day(db, START, 300)
    before = fingerprint(db, POINTS)
    db.execute(f"alter table core.journey_points detach partition {period}")
    restore.restore_period(owner, points, START, WEEK)
    assert fingerprint(db, POINTS) == before
    assert daily_run.maintain_set(owner, points).retired == 0, "it is held"


def test_restored_rows_get_the_default_of_a_column_added_after_archiving(
    db: psycopg.Connection, owner: psycopg.Connection, points: maintenance.PartitionSet
) -> None:
    make_day(db, START, 300)
    retire(owner, points)
    db.execute("alter table core.journey_points add altitude_m real not null default 7")
    db.execute("create index on core.journey_points (altitude_m)")
    (done,) = restore.restore_period(owner, points, START, WEEK)
    rows = db.execute("select count(*) from core.journey_points where altitude_m = 7").fetchone()
    assert rows == (300,)
    retire(owner, points)
    db.execute("alter table core.journey_points drop altitude_m")
    with pytest.raises(OperatorError, match=r'column "altitude_m" of relation .* does not exist'):
        restore.restore_period(owner, points, START, WEEK)
    assert state(db, START) == "archived"
    standing = db.execute("select count(*) from pg_class where relname like '%%restoring%%'")
    assert standing.fetchone() == (0,)
    assert done.rows == 300


def test_an_erased_person_is_not_restored(
    db: psycopg.Connection, owner: psycopg.Connection, points: maintenance.PartitionSet
) -> None:
    period = make_day(db, START, 300)
    db.execute(
        "insert into core.erasures (user_digest, removed)"
        f" select core.user_digest(user_id), '{{}}' from {period} limit 2"
    )
    retire(owner, points)
    (done,) = restore.restore_period(owner, points, START, WEEK)
    assert (done.rows, done.erased) == (298, 2)
    assert fingerprint(db, POINTS)[0] == 298
