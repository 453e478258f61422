"""Tests that the archive of a time partition contains the rows of all its regional subpartitions,
and that standard tools can read it.
"""

import stat
import subprocess
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from ops.database.partitions import archive, archive_files
from ops.servers.postgres import bin_directory
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from tests.support.command import saferoute_killed
from tests.support.maintenance import (
    POINTS,
    add_points,
    day,
    fingerprint,
    full_disk,
    maintenance_of,
    make_day,
)

START, END = day(40), day(39)
FOLDER_IS_PRIVATE, FILE_IS_PRIVATE = 0o700, 0o600


@pytest.fixture
def folder(db: psycopg.Connection, tmp_path: Path) -> Iterator[Path]:
    db.autocommit = True
    with maintenance_of(db, tmp_path / "archive"):
        yield tmp_path / "archive"


@pytest.fixture
def owner(folder: Path) -> Iterator[psycopg.Connection]:
    with maintenance.exclusive() as connection:
        yield connection


def entries(db: psycopg.Connection) -> list[tuple[int, int | None]]:
    return db.execute(
        "select row_count, superseded_by from core.partition_archives order by archive_id"
    ).fetchall()


def test_every_subpartition_is_archived_and_can_be_loaded_again(
    db: psycopg.Connection, owner: psycopg.Connection, folder: Path
) -> None:
    period = make_day(db, START, 3000)
    before = fingerprint(db, period)
    written = archive.write(owner, POINTS, START, END, period)
    name = period.removeprefix("core.")
    assert written.leaf_rows == {f"{name}_{leaf}": 1000 for leaf in ("dqcj", "ez3f", "default")}
    assert archive.archives(owner, POINTS) == [written]
    assert (written.row_count, written.dropped_at) == (3000, None)

    db.execute("create table public.copy_of_day (like core.journey_points)")
    db.execute("alter table public.copy_of_day owner to saferoute_owner")
    assert archive.load(owner, written, "public.copy_of_day") == 3000
    assert fingerprint(db, "public.copy_of_day") == before
    assert stat.S_IMODE(folder.stat().st_mode) == FOLDER_IS_PRIVATE
    file = folder / written.file_name
    assert stat.S_IMODE(file.stat().st_mode) == FILE_IS_PRIVATE
    assert [path.name for path in folder.iterdir()] == [written.file_name]


def test_pg_restore_alone_can_restore_an_archive(
    db: psycopg.Connection, owner: psycopg.Connection, folder: Path
) -> None:
    """A database administrator can restore an archive without Safe Route, given an empty database
    with PostGIS and the target schema.
    """
    period = make_day(db, START, 300)
    written = archive.write(owner, POINTS, START, END, period)
    info = db.info
    db.execute("create database elsewhere")
    login = f"host={info.host} port={info.port} user={info.user} password={info.password}"
    try:
        with psycopg.connect(f"{login} dbname=elsewhere", autocommit=True) as elsewhere:
            elsewhere.execute("create extension postgis")
            elsewhere.execute("create schema core")
            program = [bin_directory() / "pg_restore", "-d", f"{login} dbname=elsewhere"]
            done = subprocess.run(
                [*program, folder / written.file_name], capture_output=True, text=True, check=False
            )
            assert fingerprint(elsewhere, period) == fingerprint(db, period)
            # Only attaching the table to its parent fails. pg_restore reports that and continues.
            refused = [line for line in done.stderr.splitlines() if "Command was:" in line]
            assert all("ATTACH PARTITION" in line for line in refused)
    finally:
        db.execute("drop database elsewhere")


def test_an_archive_file_with_missing_rows_is_not_recorded(
    db: psycopg.Connection,
    owner: psycopg.Connection,
    folder: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    period = make_day(db, START, 300)
    dump = archive_files.dump

    def dump_without_a_leaf(connection, snapshot, tables, name):
        return dump(connection, snapshot, [t for t in tables if not t.endswith("_default")], name)

    monkeypatch.setattr(archive_files, "dump", dump_without_a_leaf)
    with pytest.raises(OperatorError, match="_default has 0 rows, but the table has 100"):
        archive.write(owner, POINTS, START, END, period)
    assert entries(db) == []
    assert list(folder.iterdir()) == []


def test_a_damaged_file_is_not_read(
    db: psycopg.Connection, owner: psycopg.Connection, folder: Path
) -> None:
    written = archive.write(owner, POINTS, START, END, make_day(db, START, 300))
    file = folder / written.file_name
    content = bytearray(file.read_bytes())
    content[len(content) // 2] ^= 1
    file.write_bytes(content)
    with pytest.raises(OperatorError, match="is damaged"):
        next(archive.rows(written))
    file.unlink()
    with pytest.raises(OperatorError, match="No such file"):
        next(archive.rows(written))


def test_a_full_disk_gives_a_one_line_error(
    db: psycopg.Connection, owner: psycopg.Connection, folder: Path
) -> None:
    period = make_day(db, START, 30_000)
    with full_disk(), pytest.raises(OperatorError, match="cannot be written: File too large"):
        archive.write(owner, POINTS, START, END, period)
    assert entries(db) == []
    assert list(folder.iterdir()) == []


def test_too_little_space_is_reported_before_anything_is_written(folder: Path) -> None:
    with pytest.raises(OperatorError, match=r"MB free, and up to 1,000,000,000\.0 MB are needed"):
        archive_files.require_space(10**15)


def test_a_new_archive_of_the_same_table_supersedes_the_earlier_one(
    db: psycopg.Connection, owner: psycopg.Connection, folder: Path
) -> None:
    period = make_day(db, START, 300)
    first = archive.write(owner, POINTS, START, END, period)
    add_points(db, START, 30)
    second = archive.write(owner, POINTS, START, END, period)
    assert entries(db) == [(300, second.archive_id), (330, None)]
    assert [path.name for path in folder.iterdir()] == [second.file_name]

    db.execute("update core.partition_archives set dropped_at = now()")
    third = archive.write(owner, POINTS, START, END, period)
    assert archive.archives(owner, POINTS, START) == [
        archive.archives(owner, POINTS)[0],
        third,
    ], "rows of a table that was dropped are only in its own archive"
    assert first.file_name not in {path.name for path in folder.iterdir()}


def test_replacing_an_archive_keeps_the_time_at_which_its_partition_was_dropped(
    db: psycopg.Connection, owner: psycopg.Connection, folder: Path
) -> None:
    written = archive.write(owner, POINTS, START, END, make_day(db, START, 300))
    db.execute("update core.partition_archives set dropped_at = now()")
    (written,) = archive.archives(owner, POINTS)
    owner.execute("create temporary table smaller (like core.journey_points)")
    archive.load(owner, written, "smaller")
    owner.execute("delete from smaller where cell = 's0000'")
    owner.execute("create table core.smaller as select * from smaller")
    replaced = archive.replace(owner, written, "core.smaller")
    assert (replaced.row_count, replaced.dropped_at) == (200, written.dropped_at)
    assert archive.archives(owner, POINTS) == [replaced]
    assert [path.name for path in folder.iterdir()] == [replaced.file_name]


@pytest.mark.parametrize(
    "moment", ["database.partitions.archive_files.finish", "database.partitions.archive._record"]
)
def test_files_left_by_a_killed_archive_run_are_cleaned_up(
    db: psycopg.Connection, folder: Path, moment: str
) -> None:
    make_day(db, START, 300)
    saferoute_killed(moment, "partitions", "retire", "journey_points")
    assert [path.suffix for path in folder.iterdir()] == [archive_files.UNFINISHED]

    recorded = moment == "database.partitions.archive_files.finish"
    assert len(entries(db)) == recorded
    with maintenance.connect() as connection:
        archive.tidy(connection)
        assert len(list(folder.iterdir())) == recorded
        for entry in archive.archives(connection, POINTS):
            assert len(list(archive.rows(entry))) == 300
