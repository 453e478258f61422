"""Tests that long reads on the analysts' standby and maintenance do not delay API calls."""

import json
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import psycopg
import pytest

from ops.database.schema import sources
from ops.servers.nodes import analysts_standby
from ops.servers.postgres import Server
from tests.support.command import owners_environment, saferoute_here
from tests.support.ports import free_port
from tests.support.postgres import Primary, wait_for_replay
from tests.support.threads import in_background
from tests.support.waiting import eventually as until
from tests.support.waiting import wait_for

DATABASE = "analysed"
MAX_LAG_S = 1.0
"""The maximum replication lag that the API's replica may have while maintenance runs."""
MONTHS = ["2016-01-01", "2016-02-01", "2016-03-01"]
LATER = "2016-05-01"
CRIMES = """
insert into core.crime_data
    (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select 'test', n, %s, 'dqcjp', 'exact', 'theft', 'Theft', st_point(-77.01, 38.87, 4326)
from generate_series(1, 1000) as n
"""
CITY = """
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Test', 'UTC', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326));
insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select 'test', city_id, st_multi(walkable_bounds), 'given',
    '{[2016-01-01 00:00+00, 2016-04-01 00:00+00)}'
from core.cities
"""
BY_MONTH = "select month, sum(crimes)::integer from analytics.crimes_by_cell_month group by 1"
BY_PHONE = "select api.crimes_near(-77.01, 38.87, 100)"


@dataclass
class Phones:
    """Measurements of the API calls on the replica, and of that replica's lag."""

    calls: int = 0
    errors: list[str] = field(default_factory=list)
    max_lag_s: float = 0


@pytest.fixture(scope="module")
def database(primary: Primary, standby: Primary, template) -> Iterator[str]:
    with primary.copy(template, DATABASE):
        with psycopg.connect(primary.conninfo(DATABASE)) as writer:
            writer.execute(CITY)
        wait_for_replay(primary, standby)
        yield DATABASE


@pytest.fixture(scope="module")
def analysts(primary: Primary, database: str, cluster_directory: Path) -> Iterator[Primary]:
    """Start the analysts' standby as `make up` configures it."""
    server = Server(cluster_directory / "servers" / "analysts", free_port())
    sources.set_passwords(primary.conninfo("postgres"), {"analyst": "analyst"})
    analysts_standby(server, database).copy(primary.server, primary.password)
    server.start()
    yield Primary(server, primary.password)
    server.stop("immediate")
    with psycopg.connect(primary.conninfo("postgres"), autocommit=True) as connection:
        connection.execute("select pg_drop_replication_slot('analysts')")


@pytest.mark.parametrize(
    "max_lag_s",
    [
        pytest.param(None, id="calls"),
        pytest.param(MAX_LAG_S, id="lag", marks=pytest.mark.servers),
    ],
)
def test_maintenance_during_an_analysts_query_delays_no_api_call(
    primary: Primary,
    standby: Primary,
    analysts: Primary,
    database: str,
    tmp_path: Path,
    max_lag_s: float | None,
) -> None:
    with psycopg.connect(primary.conninfo(database)) as writer:
        for month in MONTHS:
            add_month(writer, month)
    wait_for_replay(primary, analysts)
    with analyst_at(analysts, database) as analyst:
        before = dict(analyst.execute(BY_MONTH).fetchall())
        assert list(map(str, sorted(before))) == MONTHS
        with phones(primary, standby, database) as seen:
            assert maintain(primary, database, tmp_path) == {"crime_data": 3, "journey_points": 0}
            wait_for_replay(primary, standby)
            assert [has_partition(standby, database, month) for month in MONTHS] == [False] * 3
            wait_for(lambda: seen.calls > 10, "calls of phones")
        assert seen.errors == []
        if max_lag_s is not None:
            assert seen.max_lag_s <= max_lag_s

        # WAL replay on the standby waits for the analyst's query. The primary does not wait,
        # because the standby has already written the WAL to disk.
        end = lsn(primary, "pg_current_wal_flush_lsn()")
        until(lambda: lsn(analysts, "pg_last_wal_receive_lsn()") >= end)
        assert lsn(analysts, "pg_last_wal_replay_lsn()") < end
        assert dict(analyst.execute(BY_MONTH).fetchall()) == before
    wait_for_replay(primary, analysts)
    assert [has_partition(analysts, database, month) for month in MONTHS] == [False] * 3


def test_an_analysts_transaction_on_the_api_replica_would_stall_wal_replay(
    primary: Primary, standby: Primary, database: str
) -> None:
    """A long transaction stalls replay on its standby, which is why analysts get their own."""
    with (
        psycopg.connect(standby.conninfo(database)) as analyst,
        psycopg.connect(standby.conninfo("postgres"), autocommit=True) as watcher,
        psycopg.connect(primary.conninfo(database), autocommit=True) as writer,
    ):
        table = add_month(writer, LATER)
        wait_for_replay(primary, standby)
        analyst.execute(BY_MONTH)
        writer.execute(f"alter table core.crime_data detach partition {table} concurrently")
        writer.execute(f"drop table {table}")
        frozen = (
            "select count(*) from pg_stat_activity"
            " where backend_type = 'startup' and wait_event_type = 'Lock'"
        )
        until(lambda: watcher.execute(frozen).fetchone() == (1,))
        assert has_partition(standby, database, LATER)
    wait_for_replay(primary, standby)


def test_an_analysts_query_does_not_hold_back_vacuum_on_the_primary(
    primary: Primary, analysts: Primary, database: str
) -> None:
    with psycopg.connect(
        analysts.conninfo(database), user="analyst", password="analyst"
    ) as analyst:
        analyst.isolation_level = psycopg.IsolationLevel.REPEATABLE_READ
        analyst.execute(BY_MONTH)
        with psycopg.connect(primary.conninfo(database)) as connection:
            held = connection.execute(
                "select xmin from pg_replication_slots where slot_name = 'analysts'"
            ).fetchone()
    assert held == (None,)


def test_an_hour_without_writes_does_not_count_as_lag(
    primary: Primary, analysts: Primary, database: str
) -> None:
    query = "select as_of = now() from analytics.data_as_of where data = 'this server'"
    with analyst_at(analysts, database) as analyst:
        analyst.autocommit = True
        until(lambda: analyst.execute(query).fetchone() == (True,))
        with psycopg.connect(analysts.conninfo("postgres"), autocommit=True) as dba:
            dba.execute("select pg_wal_replay_pause()")
            with psycopg.connect(primary.conninfo(database)) as writer:
                writer.execute("update core.cities set name = name")
            until(lambda: analyst.execute(query).fetchone() != (True,))
            dba.execute("select pg_wal_replay_resume()")


def add_month(writer: psycopg.Connection, month: str) -> str:
    query = "select core.make_period('core.crime_data', %s, '{dqcj}')::text"
    with writer.transaction():
        writer.execute("set local role saferoute_owner")
        (table,) = writer.execute(query, [month]).fetchone()
        writer.execute(CRIMES, [month])
    return table


def maintain(primary: Primary, database: str, archive: Path) -> dict[str, int]:
    """Run maintenance with a retention of one year for crimes, and return the number of retired
    time partitions for each partitioned table.
    """
    keep = "update partman.part_config set retention = '1 year' where parent_table = %s"
    with psycopg.connect(primary.conninfo(database)) as connection:
        connection.execute(keep, ["core.crime_data"])
        environment = owners_environment(connection)
    done = saferoute_here(
        *("partitions", "maintain", "--json"),
        **{**environment, "SAFEROUTE_ARCHIVE_DIRECTORY": str(archive)},
    )
    assert done.returncode == 0, done.stderr
    return {run["set"]: run["retired"] for run in json.loads(done.stdout)}


def analyst_at(server: Primary, database: str) -> psycopg.Connection:
    connection = psycopg.connect(server.conninfo(database), user="analyst", password="analyst")
    connection.isolation_level = psycopg.IsolationLevel.REPEATABLE_READ
    return connection


@contextmanager
def phones(primary: Primary, standby: Primary, database: str) -> Iterator[Phones]:
    """During the block, one session calls the API function nonstop, and another
    measures the lag.
    """
    seen, stop = Phones(), threading.Event()

    def call() -> None:
        with psycopg.connect(standby.conninfo(database), autocommit=True) as replica:
            while not stop.is_set():
                try:
                    replica.execute(BY_PHONE)
                except psycopg.Error as error:
                    seen.errors.append(str(error))
                seen.calls += 1

    def measure() -> None:
        while not stop.is_set():
            begun = time.monotonic()
            wait_for_replay(primary, standby)
            seen.max_lag_s = max(seen.max_lag_s, time.monotonic() - begun)

    with in_background([call, measure], stop):
        yield seen


def has_partition(server: Primary, database: str, month: str) -> bool:
    table = f"core.crime_data_p{month[:7].replace('-', '_')}"
    with psycopg.connect(server.conninfo(database)) as connection:
        return connection.execute("select to_regclass(%s)", [table]).fetchone() != (None,)


def lsn(server: Primary, function: str) -> int:
    with psycopg.connect(server.conninfo("postgres")) as connection:
        return int(connection.execute(f"select {function} - '0/0'").fetchone()[0])
