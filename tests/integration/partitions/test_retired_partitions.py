"""No row is lost at any step of retiring (archiving and dropping) a time partition."""

import json
from pathlib import Path

import psycopg
import pytest

from ops.database.partitions import archive, partman_retention, restore
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from tests.support.command import saferoute_here, saferoute_killed
from tests.support.maintenance import (
    POINTS,
    day,
    fingerprint,
    full_disk,
    interrupted_detach,
    make_day,
    state,
)
from tests.support.postgres import conninfo
from tests.support.retention import PERIOD, START, WEEK, retire


def test_partitions_past_their_retention_are_archived_and_dropped(
    db: psycopg.Connection, environment: dict[str, str], tmp_path: Path
) -> None:
    make_day(db, START, 300)
    make_day(db, day(35), 30)
    make_day(db, day(3), 3)
    planned = json.loads(saferoute_here("partitions", "retire", "--dry-run", "--json").stdout)
    assert [(each["period"], each["rows"]) for each in planned] == [
        (PERIOD, 300),
        (f"{day(35):%Y-%m-%d}", 30),
    ]
    assert state(db, START) == "attached"

    done = saferoute_here("partitions", "retire", "--json")
    assert done.returncode == 0, done.stderr
    assert [each["rows"] for each in json.loads(done.stdout)] == [300, 30]
    assert state(db, START) == "archived"
    assert fingerprint(db, POINTS)[0] == 3
    assert len(list((tmp_path / "archive").iterdir())) == 2
    again = saferoute_here("partitions", "retire")
    assert (again.returncode, again.stdout) == (0, "There are none.\n")
    again = saferoute_here("partitions", "retire", "journey_points", PERIOD)
    assert again.returncode == 0
    assert again.stdout == f"journey_points {PERIOD} has been retired already.\n"


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (
            ["journeys"],
            "journeys is not a partitioned table: choose one of crime_data, journey_points",
        ),
        (["journey_points", "1999-01-01"], "journey_points has no partition for 1999-01-01"),
        (["journey_points", "yesterday"], "yesterday is not a period of journey_points"),
        (["journey_points", 0, "--early"], "is not over, so its partition cannot be retired"),
        (["journey_points", 3], "is not due"),
    ],
)
def test_a_wrong_period_gives_a_one_line_error(
    db: psycopg.Connection, environment: dict[str, str], arguments: list[str | int], message: str
) -> None:
    """A number in `arguments` stands for the date that many days ago."""
    words = [f"{day(each):%Y-%m-%d}" if isinstance(each, int) else each for each in arguments]
    refused = saferoute_here("partitions", "retire", *words)
    assert refused.returncode == 2
    assert message in refused.stderr
    assert refused.stderr.count("\n") == 1
    assert fingerprint(db, "core.partition_archives")[0] == 0


def test_a_failure_to_retire_one_partition_set_does_not_stop_the_others(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    make_day(db, START, 300)
    db.execute("update partman.part_config set retention = '1 day' where control = 'occurred_at'")
    with psycopg.connect(conninfo(db)) as reader:
        reader.execute("select count(*) from core.crime_data")
        with interrupted_detach(db):
            done = saferoute_here("partitions", "retire", "--json")
    assert done.returncode == 2
    assert "crime_data" in done.stderr
    assert [each["period"] for each in json.loads(done.stdout)] == [PERIOD]


def test_a_maintenance_command_is_refused_while_another_one_runs(
    db: psycopg.Connection, owner: psycopg.Connection, environment: dict[str, str]
) -> None:
    make_day(db, START, 3)
    for command in (["retire"], ["restore", "journey_points", PERIOD]):
        refused = saferoute_here("partitions", *command)
        assert refused.returncode == 2
        assert f"another maintenance command is running (process {owner.info.backend_pid}" in (
            refused.stderr
        )
        assert refused.stderr.count("\n") == 1
    assert state(db, START) == "attached"


def test_maintenance_finishes_an_interrupted_detach(
    db: psycopg.Connection, environment: dict[str, str]
) -> None:
    make_day(db, START, 300)
    before = fingerprint(db, POINTS)
    with psycopg.connect(conninfo(db), application_name="a long report") as reader:
        reader.execute("select count(*) from core.journey_points")
        with interrupted_detach(db):
            stuck = saferoute_here("partitions", "retire")
        assert stuck.returncode == 2
        blocker = (
            f"(process {reader.info.backend_pid}, a long report, has been in a transaction since"
        )
        assert blocker in stuck.stderr
        assert state(db, START) == "detaching"
        stuck = saferoute_here("partitions", "maintain", "--patience", "0.3")
        assert stuck.returncode == 2
        assert "could not be detached within 0.3 s" in stuck.stderr
        assert blocker in stuck.stderr
    assert saferoute_here("partitions", "maintain").returncode == 0
    assert state(db, START) == "archived"
    assert saferoute_here("partitions", "restore", POINTS, PERIOD).returncode == 0
    assert fingerprint(db, POINTS) == before


@pytest.mark.parametrize(
    "moment", ["database.partitions.retention._take_out", "database.partitions.retention._drop"]
)
def test_maintenance_finishes_a_retirement_that_was_killed(
    db: psycopg.Connection, environment: dict[str, str], moment: str
) -> None:
    make_day(db, START, 300)
    before = fingerprint(db, POINTS)
    saferoute_killed(moment, "partitions", "maintain")
    assert state(db, START) == (
        "attached" if moment == "database.partitions.retention._take_out" else "detached"
    )
    assert saferoute_here("partitions", "maintain").returncode == 0
    assert state(db, START) == "archived"
    assert saferoute_here("partitions", "restore", POINTS, PERIOD).returncode == 0
    assert fingerprint(db, POINTS) == before


def test_a_manually_detached_partition_is_archived_before_it_is_dropped(
    db: psycopg.Connection, owner: psycopg.Connection, points: maintenance.PartitionSet
) -> None:
    period = make_day(db, START, 300)
    db.execute(f"alter table core.journey_points detach partition {period}")
    assert retire(owner, points).rows == 300
    (kept,) = archive.archives(owner, POINTS)
    assert len(list(archive.rows(kept))) == 300
    assert state(db, START) == "archived"


@pytest.mark.parametrize(
    "change",
    [
        "insert into {0} select gen_random_uuid(), recorded_at, cell, user_id, geom"
        " from {0} limit 1",
        "update {0} set geom = st_point(1, 2, 4326) where cell = 's0000'",
        "delete from {0} where cell = 's0000'",
    ],
)
def test_rows_that_change_after_the_archive_are_archived_again(
    db: psycopg.Connection,
    owner: psycopg.Connection,
    points: maintenance.PartitionSet,
    monkeypatch: pytest.MonkeyPatch,
    change: str,
) -> None:
    period = make_day(db, START, 300)
    detach = partman_retention.retire

    def change_and_detach(*arguments: object) -> str | None:
        db.execute(change.format(period))
        return detach(*arguments)

    monkeypatch.setattr(partman_retention, "retire", change_and_detach)
    retire(owner, points)
    (kept,) = archive.archives(owner, POINTS)
    restore.restore_period(owner, points, START, WEEK)
    assert fingerprint(db, period)[0] == kept.row_count
    assert fingerprint(db, "core.partition_archives")[0] == 2, "the first was superseded"
    rows = db.execute(f"select count(*) from {period} where st_x(geom) = 1").fetchone()
    assert rows == (100 if change.startswith("update") else 0,)


def test_a_partition_is_not_dropped_if_its_rows_differ_from_the_archive(
    db: psycopg.Connection, owner: psycopg.Connection
) -> None:
    period = make_day(db, START, 300)
    kept = archive.write(owner, POINTS, START, day(39), period)
    drop = "select core.drop_archived(%s, %s::regclass)"
    with pytest.raises(psycopg.errors.ObjectNotInPrerequisiteState):
        owner.execute(drop, [kept.archive_id, period])
    db.execute(f"alter table core.journey_points detach partition {period}")
    db.execute(f"update {period} set battery_pct = 7 where cell = 's0000'")
    assert owner.execute(drop, [kept.archive_id, period]).fetchone() == (False,)
    db.execute(f"delete from {period} where cell = 's0000'")
    assert owner.execute(drop, [kept.archive_id, period]).fetchone() == (False,)
    assert fingerprint(db, period)[0] == 200


def test_a_full_disk_changes_nothing(
    db: psycopg.Connection, owner: psycopg.Connection, points: maintenance.PartitionSet
) -> None:
    make_day(db, START, 30_000)
    with full_disk(), pytest.raises(OperatorError, match="cannot be written: File too large"):
        retire(owner, points)
    assert state(db, START) == "attached"
    assert fingerprint(db, POINTS)[0] == 30_000
    assert fingerprint(db, "core.partition_archives")[0] == 0
