"""Tests how an API process handles a PostgreSQL session that ends during a statement."""

from collections.abc import AsyncIterator
from typing import Any

import psycopg
import pytest

from api.database.server import Server
from api.database.states import ServerUnavailableError
from common.settings import Settings
from tests.support.postgres import Primary

# An identifier longer than 63 characters makes the server send a notice while it parses the
# statement.
LONG = "a" * 64


class Cut(Server):
    """A `Server` that closes a session when PostgreSQL sends a notice on it, and after each call to
    a standby.

    This imitates how the API closes all sessions of a server that has not responded for too long.
    """

    def _on_warning(self, connection: Any, warning: Any) -> None:
        connection.terminate()

    def _give_back(self, connection: Any, is_priority: bool) -> None:
        if self.state == "standby":
            connection.terminate()
        super()._give_back(connection, is_priority)


@pytest.fixture
async def server(db: psycopg.Connection, primary: Primary) -> AsyncIterator[Server]:
    primary.let_in("authenticator")
    settings = Settings(database=db.info.dbname, authenticator_password=primary.password)
    server = Cut((db.info.host, db.info.port), settings, lambda: None, lambda: None)
    await server.poll()
    yield server
    server.close()


async def test_a_session_closed_while_a_statement_is_parsed_raises_server_gone_error(
    server: Server,
) -> None:
    await server.run("set client_min_messages = notice", (), 5, False)
    with pytest.raises(ServerUnavailableError):
        await server.run(f'select 1 as "{LONG}"', (), 5, False)


async def test_a_standbys_result_counts_even_if_its_session_then_ends(server: Server) -> None:
    server.state = "standby"
    assert (await server.run("select 7", (), 5, False))[0][0] == 7
