"""A dedicated primary and standby that tests can stop, promote and pause."""

import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import httpx
import psycopg

from ops.database.schema import sources
from ops.servers.postgres import Server
from tests.support.ports import free_port
from tests.support.postgres import OPTIONS, TEMPLATE, Primary, installed_server, wait_for_replay
from tests.support.serving import FUNCTIONS, Api, raise_limits, serve
from tests.support.waiting import eventually


@dataclass(frozen=True)
class Pair:
    primary: Server
    standby: Server
    password: str
    client: httpx.Client
    api: Api

    def reads_on_standby(self) -> bool:
        is_standby: bool = (
            self.client.get("/rpc/where_read").raise_for_status().json()["is_standby"]
        )
        return is_standby

    def assert_reads(self) -> None:
        """Assert that 30 consecutive read requests succeed. Tests call this right after stopping a
        database server.
        """
        for _ in range(30):
            assert self.client.get("/rpc/where_read").status_code == 200

    def ready(self) -> int:
        return httpx.get(f"{self.api.admin}/ready").status_code

    def write(self) -> httpx.Response:
        return self.client.post("/rpc/where_written")

    def ask(self, server: Server, statement: str) -> object:
        """Run a query on a server as the superuser."""
        where = Primary(server, self.password).conninfo("postgres")
        with psycopg.connect(where, autocommit=True) as connection:
            cursor = connection.execute(statement.encode())
            return cursor.fetchone()[0] if cursor.description else None

    @contextmanager
    def paused(self, standby: Server) -> Iterator[None]:
        """Pause the standby's replay until the block ends."""
        state = "select pg_get_wal_replay_pause_state()"
        self.ask(standby, "select pg_wal_replay_pause()")
        try:
            eventually(lambda: self.ask(standby, state) == "paused")
            yield
        finally:
            self.ask(standby, "select pg_wal_replay_resume()")

    def replayed(self) -> None:
        """Wait until the standby has replayed all writes."""
        wait_for_replay(Primary(self.primary, self.password), Primary(self.standby, self.password))


@contextmanager
def serve_pair(cluster_directory: Path, **settings: str) -> Iterator[Pair]:
    """Start a primary, a standby and an API process that uses both.

    Keyword arguments are environment variables for the API.
    """
    folder = cluster_directory / f"pair-{secrets.token_hex(4)}"
    first, _ = installed_server(folder / "primary")
    primary, password = first.server, first.password
    standby = Server(folder / "standby", free_port())
    primary.start()
    try:
        with psycopg.connect(first.conninfo("template1"), autocommit=True) as connection:
            connection.execute("drop database postgres")
            connection.execute(f"alter database {TEMPLATE} rename to postgres".encode())
        sources.set_passwords(
            first.conninfo("postgres"), dict.fromkeys(("authenticator", "replicator"), password)
        )
        with psycopg.connect(first.conninfo("postgres")) as connection:
            connection.execute(FUNCTIONS.read_bytes())
            raise_limits(connection)
        standby.create_standby(primary, password, "standby", OPTIONS)
        standby.start()
        wait_for_replay(first, Primary(standby, password))
        with (
            serve([primary.port, standby.port], "postgres", password, **settings) as api,
            httpx.Client(base_url=api.url, timeout=20) as client,
        ):
            yield Pair(primary, standby, password, client, api)
    finally:
        for server in (primary, standby):
            if (server.data / "postmaster.pid").exists():
                server.stop("immediate")


def waiting_for(connection: psycopg.Connection, event: str) -> list[int]:
    """Return the process ids of the API's database sessions that are waiting on this wait event."""
    rows = connection.execute(
        "select pid from pg_stat_activity where wait_event = %s and usename = 'authenticator'",
        [event],
    )
    return [pid for (pid,) in rows]


def set_standbys(database: psycopg.Connection, names: str) -> None:
    database.execute(f"alter system set synchronous_standby_names = '{names}'".encode())
    database.execute("select pg_reload_conf()")
    shown = "select setting from pg_settings where name = 'synchronous_standby_names'"
    eventually(lambda: database.execute(shown).fetchone() == (names,))
    # Wait for a checkpoint, to be sure that the checkpointer has applied the new setting. Until it
    # has, commits do not wait for standbys.
    database.execute("checkpoint")
