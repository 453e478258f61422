"""Tests the replication status that an operator without superuser rights sees on both servers."""

from collections.abc import Iterator
from contextlib import nullcontext
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psycopg
import pytest
from psycopg.rows import dict_row

from ops.database.schema import sources
from ops.servers.postgres import Server
from tests.support.ports import free_port
from tests.support.postgres import OPTIONS, TEMPLATE, installed_server
from tests.support.waiting import eventually as until

ONE_SIDE, OTHER_SIDE = "replication_health", "replay_health"
# Make the servers report their state every second instead of every ten.
FREQUENT_REPORTS = {"wal_receiver_status_interval": "1s", "max_standby_streaming_delay": "0"}


@dataclass(frozen=True)
class Pair:
    primary: Server
    standby: Server
    password: str

    def connect(self, server: Server, user: str = "postgres") -> psycopg.Connection[Any]:
        return psycopg.connect(
            host="127.0.0.1",
            port=server.port,
            user=user,
            password=self.password,
            dbname=TEMPLATE,
            autocommit=True,
        )

    def run_on(self, server: Server, statement: str) -> None:
        with self.connect(server) as connection:
            connection.execute(statement.encode())

    def health(self, server: Server, view: str, max_lag_s: float = 0) -> dict[str, Any]:
        """Return the single row that an operator sees in a view."""
        with (
            self.connect(server, "operator") as connection,
            connection.cursor(row_factory=dict_row) as cursor,
            connection.transaction(force_rollback=True) if max_lag_s else nullcontext(),
        ):
            if max_lag_s:
                change = "update ops.thresholds set amount = %s where name = 'replica_lag_red_s'"
                cursor.execute(change, [max_lag_s])
            # Wait for a single row, because a connection that has just ended, such as the base
            # backup's, is still listed for a moment.
            until(lambda: cursor.execute(f"select * from ops.{view}".encode()).rowcount == 1)
            (row,) = cursor.fetchall()
            return row


@pytest.fixture(scope="module")
def pair(cluster_directory: Path) -> Iterator[Pair]:
    folder = cluster_directory / "replication"
    primary, _ = installed_server(folder / "primary")
    pair = Pair(primary.server, Server(folder / "standby", free_port()), primary.password)
    pair.primary.start()
    try:
        passwords = dict.fromkeys(("operator", "replicator"), pair.password)
        sources.set_passwords(primary.conninfo(TEMPLATE), passwords)
        pair.standby.create_standby(
            pair.primary, pair.password, "second", OPTIONS | FREQUENT_REPORTS
        )
        pair.standby.start()
        yield pair
    finally:
        for server in (pair.standby, pair.primary):
            if (server.data / "postmaster.pid").exists():
                server.stop("immediate")


@pytest.fixture(autouse=True)
def well(pair: Pair) -> None:
    """Wait until the standby has caught up, before each test."""
    until(lambda: sides(pair) == ("green", "green"))


def sides(pair: Pair) -> tuple[str, str]:
    return (
        pair.health(pair.primary, ONE_SIDE)["state"],
        pair.health(pair.standby, OTHER_SIDE)["state"],
    )


def test_both_servers_report_the_same_standby(pair: Pair) -> None:
    there = pair.health(pair.primary, ONE_SIDE)
    here = pair.health(pair.standby, OTHER_SIDE)
    assert (there["name"], there["slot"], here["name"]) == ("second", "second", "second")
    assert (there["link"], there["sync_state"], there["wal_status"]) == (
        *("streaming", "async", "reserved"),
    )
    assert str(there["address"]) == "127.0.0.1"
    assert (here["link"], here["upstream"]) == ("streaming", f"127.0.0.1:{pair.primary.port}")
    assert (here["timeline"], here["replay"]) == (1, "not paused")
    assert not there["is_lag_tolerant"]
    assert not here["is_lag_tolerant"]
    for view, server in ((ONE_SIDE, pair.standby), (OTHER_SIDE, pair.primary)):
        with pair.connect(server, "operator") as connection:
            assert connection.execute(f"select * from ops.{view}".encode()).fetchall() == []


def test_commits_that_wait_for_a_standby_are_reported(pair: Pair) -> None:
    pair.run_on(pair.primary, "alter system set synchronous_standby_names = 'any 1 (second)'")
    pair.run_on(pair.primary, "select pg_reload_conf()")
    until(lambda: pair.health(pair.primary, ONE_SIDE)["sync_state"] == "quorum")
    pair.run_on(pair.primary, "alter system reset synchronous_standby_names")
    pair.run_on(pair.primary, "select pg_reload_conf()")
    until(lambda: pair.health(pair.primary, ONE_SIDE)["sync_state"] == "async")


@pytest.mark.servers
def test_a_paused_replay_is_reported_as_red(pair: Pair) -> None:
    pair.run_on(pair.primary, "create table first (n integer)")
    with pair.connect(pair.standby) as reader:
        until(lambda: reader.execute("select to_regclass('first')").fetchone() != (None,))
    pair.run_on(pair.standby, "select pg_wal_replay_pause()")
    try:
        until(lambda: pair.health(pair.standby, OTHER_SIDE)["replay"] == "paused")
        pair.run_on(pair.primary, "create table written (n integer)")
        here = pair.health(pair.standby, OTHER_SIDE)
        assert here["state"] == "red"
        assert "pg_wal_replay_resume()" in here["problems"][0]
        until(lambda: pair.health(pair.standby, OTHER_SIDE)["replay_lag_s"] > 0.3)
        assert pair.health(pair.standby, OTHER_SIDE)["unreplayed_bytes"] > 0
        until(lambda: pair.health(pair.primary, ONE_SIDE, 0.2)["state"] == "red")
        there = pair.health(pair.primary, ONE_SIDE)
        assert there["state"] == "green"
        assert there["unreplayed_bytes"] > there["unflushed_bytes"] == 0
    finally:
        pair.run_on(pair.standby, "select pg_wal_replay_resume()")
    until(lambda: pair.health(pair.standby, OTHER_SIDE)["replay_lag_s"] == 0)


def test_a_read_cancelled_by_a_lock_conflict_is_counted_under_that_cause(pair: Pair) -> None:
    pair.run_on(pair.primary, "create table if not exists read (n integer)")
    with pair.connect(pair.standby) as reader:
        until(lambda: reader.execute("select to_regclass('read')").fetchone() != (None,))
        before = pair.health(pair.standby, OTHER_SIDE)["cancelled_by_lock"]
        reader.execute("begin")
        reader.execute("lock table read in access share mode")
        pair.run_on(pair.primary, "drop table read")
        with pytest.raises(psycopg.OperationalError):
            until(lambda: reader.execute("select 1").fetchone() is None)
    until(lambda: pair.health(pair.standby, OTHER_SIDE)["cancelled_by_lock"] == before + 1)
    assert pair.health(pair.standby, OTHER_SIDE)["cancelled_by_snapshot"] == 0


@pytest.mark.servers
def test_a_missing_standby_and_its_retained_wal_are_reported(pair: Pair) -> None:
    pair.standby.stop()
    until(lambda: pair.health(pair.primary, ONE_SIDE)["link"] == "absent")
    before = pair.health(pair.primary, ONE_SIDE)
    assert (before["name"], before["state"], before["sync_state"]) == ("second", "red", None)
    pair.run_on(pair.primary, "select pg_logical_emit_message(false, 'x', repeat('x', 1000000))")
    after = pair.health(pair.primary, ONE_SIDE)
    assert after["retained_bytes"] > before["retained_bytes"] + 900_000
    pair.standby.start()


@pytest.mark.servers
def test_a_standby_reports_red_health_if_its_primary_is_down(pair: Pair) -> None:
    pair.primary.stop()
    until(lambda: pair.health(pair.standby, OTHER_SIDE)["link"] == "absent")
    here = pair.health(pair.standby, OTHER_SIDE)
    assert (here["state"], here["upstream"], here["replay_lag_s"]) == ("red", None, None)
    assert "receives nothing" in here["problems"][0]
    pair.primary.start()
