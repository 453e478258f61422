"""The route engine's connection for heartbeats.

The keeper's connection would not do: it prefers a standby, and is busy while a city loads.
"""

import psycopg

from common.heartbeat import this_program
from common.settings import Settings

_NOTE = "select tasks.note_heartbeat(%s, %s, %s, %s, %s, %s)"


class Reporter:
    """Sends heartbeats to the primary, and finds the new one after a failover."""

    def __init__(self, known: Settings) -> None:
        """Store the settings. The connection is opened on first use."""
        self._program = this_program(known, "routing", known.admin_port)
        self._conninfo = known.watchful_conninfo("authenticator", known.authenticator_password)
        self._connection: psycopg.AsyncConnection[tuple[float]] | None = None

    async def send(self, is_stopped: bool) -> float:
        """Send a heartbeat, and return the seconds until the next. Raises psycopg.Error."""
        if self._connection is None or self._connection.closed:
            self._connection = await psycopg.AsyncConnection[tuple[float]].connect(
                self._conninfo, autocommit=True, application_name="saferoute-routing heartbeat"
            )
        try:
            cursor = await self._connection.execute(_NOTE, self._program.heartbeat(is_stopped))
        except psycopg.errors.ReadOnlySqlTransaction:
            await self.close()
            raise
        [(pause_s,)] = await cursor.fetchall()
        return pause_s

    async def close(self) -> None:
        """Disconnect."""
        if self._connection is not None:
            await self._connection.close()
