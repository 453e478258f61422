"""The pool of the lane for alarms, whose backends are kept warm and get a higher CPU priority."""

import asyncio
from typing import Any

import asyncpg

from api.database.monitor import CONNECT_TIMEOUT, UNREACHABLE
from api.database.server import Server
from api.shared.alarm_lane import raise_backend_priority
from api.shared.timeouts import timeout_without_lag
from common.system.rehearsals import PAUSE_S, RECONNECT_S, TIMEOUT_S, Rehearsals

_REHEARSE = "select core.rehearse_sos()"


class LaneServer(Server):
    """While this server is the primary, all connections stay open and rehearse, one at a time."""

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self._rehearsals = Rehearsals()
        self._warming: asyncio.Task[None] | None = None

    def close(self) -> None:
        """Stop rehearsing, and close all connections."""
        if self._warming is not None:
            self._warming.cancel()
        super().close()

    async def _open(self, is_priority: bool) -> asyncpg.Connection:
        connection = await super()._open(is_priority)
        if not self._is_pooled:
            await raise_backend_priority(connection)
        return connection

    async def _tend(self) -> None:
        # An old connection is closed only once the successor of the last one is warm.
        if self._warming is None or self._warming.done():
            await super()._tend()
            self._warming = asyncio.create_task(self._warm())

    async def _warm(self) -> None:
        """Rehearse until no connection is due, or a call is running."""
        while self.state == "primary" and not self.busy and self.lanes.enter(True):
            pause_s = PAUSE_S
            try:
                if (connection := await self._take_due()) is None:
                    return
                await self._rehearse(connection)
            except UNREACHABLE:  # Only polls and real calls decide that a server is gone.
                pause_s = RECONNECT_S
            finally:
                self.lanes.leave(True)
            await asyncio.sleep(pause_s)

    async def _take_due(self) -> asyncpg.Connection | None:
        """Take an idle connection that is due, or open one that the pool lacks."""
        idle = self._idle[self._is_pooled]
        for connection in idle[::-1]:
            if not self._is_usable(connection):
                idle.remove(connection)
                self._drop(connection)
            elif self._rehearsals.is_due(connection):
                idle.remove(connection)
                return connection
        if len(self._opened) >= self._size:
            return None
        async with timeout_without_lag(CONNECT_TIMEOUT):
            return self._adopt(await self._open(True))

    async def _rehearse(self, connection: asyncpg.Connection) -> None:
        try:
            async with timeout_without_lag(TIMEOUT_S):
                outcome = await connection.fetchval(_REHEARSE)
        except asyncpg.PostgresError as error:
            outcome = f"SQLSTATE {error.sqlstate}"
        # After a timeout the statement may still be running, and no call must wait behind it.
        # asyncpg raises AttributeError if the connection is terminated in mid-statement.
        except (*UNREACHABLE, AttributeError):
            self._drop(connection)
            return
        if connection.is_closed() or self.state != "primary":
            self._drop(connection)
            return
        self._rehearsals.note(connection, outcome)
        idle = self._idle[self._is_pooled]
        idle.append(connection)
        idle.sort(key=self._rehearsals.warmth)  # A call takes the last one.
