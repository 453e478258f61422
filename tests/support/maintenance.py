"""Helpers that fill daily partitions with journey points, and run partition maintenance in the
test's own process.
"""

import resource
import signal
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

import psycopg
import pytest

from common.settings import settings
from ops.database.partitions import partman_retention
from tests.support.command import owners_environment
from tests.support.postgres import conninfo
from tests.support.waiting import wait_for

PLACES = [("dqcjr", -77.03, 38.91), ("ez3fh", -8.62, 41.16), ("s0000", 0.0, 0.0)]
"""The geohash cell, longitude and latitude of three places: Washington, Porto, and a point in the
sea that belongs to no region.
"""
POINTS = "core.journey_points"
INTERRUPT = """
select pg_cancel_backend(pid) from pg_stat_activity
where datname = current_database() and query ~* '^alter table .* detach partition'
    and wait_event = 'virtualxid'
"""


@contextmanager
def maintenance_of(db: psycopg.Connection, archive: Path) -> Iterator[dict[str, str]]:
    """Point `maintenance.connect()` at this database and archive folder until the block ends.

    Yield the environment variables that do the same for a `saferoute` child process. The database
    keeps archives of positions, because most of these tests are about them.
    """
    keep_archives(db)
    environment = {**owners_environment(db), "SAFEROUTE_ARCHIVE_DIRECTORY": str(archive)}
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("SAFEROUTE_ENV_FILE", "/dev/null")
        for key, value in environment.items():
            patch.setenv(key, value)
        settings.cache_clear()
        yield environment
    settings.cache_clear()


def keep_archives(db: psycopg.Connection) -> None:
    """Choose archives of positions that outlast every test."""
    with psycopg.connect(conninfo(db)) as session:
        session.execute("select core.choose_retention(36500)")


def unguarded(statement: str) -> str:
    """Return SQL that runs a statement without triggers, as on a freshly restored part_config."""
    return f"set session_replication_role = replica; {statement}; reset session_replication_role"


def day(ago: int) -> datetime:
    """Return midnight UTC of the day `ago` days ago."""
    today = datetime.now(UTC).replace(hour=0, minute=0, second=0, microsecond=0)
    return today - timedelta(days=ago)


def make_day(db: psycopg.Connection, start: datetime, points: int) -> str:
    """Create the daily partition that begins at `start`, fill it with points, and return its name.

    The partition has subpartitions for the Washington and Porto regions.
    """
    with db.transaction():
        db.execute("set local role saferoute_owner")
        (period,) = db.execute(
            "select core.make_period('core.journey_points', %s, '{dqcj,ez3f}')::text", [start]
        ).fetchone()
    add_points(db, start, points)
    return period


def add_points(db: psycopg.Connection, start: datetime, points: int) -> None:
    """Insert journey points one second apart, cycling through the locations in `PLACES`."""
    for number, (cell, lon, lat) in enumerate(PLACES):
        db.execute(
            """
            insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
            select gen_random_uuid(), %s::timestamptz + n * interval '1 second', %s,
                gen_random_uuid(), st_point(%s, %s, 4326)
            from generate_series(%s, %s - 1, 3) as n""",
            [start, cell, lon, lat, number, points],
        )


def fingerprint(db: psycopg.Connection, table: str) -> tuple[int, str]:
    """Return a table's row count and a digest of its rows."""
    return db.execute(
        "select count(*), md5(coalesce(string_agg(t::text, chr(10) order by t::text), ''))"
        f" from {table} as t"
    ).fetchone()


def state(db: psycopg.Connection, start: datetime) -> str | None:
    """Return the state of the partition that begins at `start`, or None if there is none."""
    row = db.execute(
        "select state from ops.partition_periods where parent = %s::regclass and lower_bound = %s",
        [POINTS, start],
    ).fetchone()
    return row and row[0]


@contextmanager
def interrupted_detach(db: psycopg.Connection) -> Iterator[None]:
    """Simulate a timeout of DETACH PARTITION by cancelling it as soon as it waits for other
    sessions.

    A real timeout could fire too early on a slow machine. This cancellation always comes after the
    partition is marked as pending detach.
    """

    def interrupt() -> None:
        with psycopg.connect(conninfo(db), autocommit=True) as session:
            wait_for(lambda: session.execute(INTERRUPT).fetchone(), "a detach that waits")

    with ThreadPoolExecutor(1) as thread, pytest.MonkeyPatch.context() as patch:
        patch.setattr(partman_retention, "ATTEMPTS", 2)
        interruption = thread.submit(interrupt)
        yield
        interruption.result()


@contextmanager
def full_disk() -> Iterator[None]:
    """Limit the size of files, so that a write fails halfway, as it would on a full disk."""
    handler = signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    limits = resource.getrlimit(resource.RLIMIT_FSIZE)
    resource.setrlimit(resource.RLIMIT_FSIZE, (50_000, limits[1]))
    try:
        yield
    finally:
        resource.setrlimit(resource.RLIMIT_FSIZE, limits)
        signal.signal(signal.SIGXFSZ, handler)
