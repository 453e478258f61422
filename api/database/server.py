"""One PostgreSQL server: this process's connection pool for it, and its last known state."""

import asyncio
import contextlib
import logging
import time
from collections.abc import Callable, Sequence
from typing import Any, Literal

import asyncpg

from api.database import logins
from api.database.consistency import Position
from api.database.lanes import Lanes
from api.database.monitor import CONNECT_TIMEOUT, PRIMARY_TIMEOUT, UNREACHABLE, Monitor
from api.database.states import (
    NotOnStandbysError,
    ReadCancelledError,
    Report,
    ServerUnavailableError,
    State,
)
from api.shared.errors import unavailable
from api.shared.timeouts import timeout_without_lag
from common.security import tls
from common.settings import Settings

_LOST = (  # These errors mean that the connection was lost during the statement.
    OSError,
    asyncpg.InterfaceError,
    asyncpg.PostgresConnectionError,
    asyncpg.AdminShutdownError,
    asyncpg.CrashShutdownError,
    asyncpg.DatabaseDroppedError,
    AttributeError,  # asyncpg raises this if the connection is terminated in mid-statement.
)
# On a standby, these errors mean that the statement conflicted with WAL replay.
_CONFLICT = (
    asyncpg.SerializationError,
    asyncpg.DeadlockDetectedError,
    asyncpg.SnapshotTooOldError,
)
_SYNC_WAIT = "SyncRepWaitForLSN"
"""The PostgreSQL C function that warns if a commit stopped waiting for the standbys."""
_SETTLE_TIMEOUT = 1.0  # seconds for a cancelled statement to end
# A connection older than this many seconds is replaced, but only while it is idle.
_LIFETIME = 1800.0
# Seconds between refused logins. Ten a second from each process starved a cluster's first start.
_AFTER_REFUSAL = 2.0

logger = logging.getLogger("saferoute.api")


class Server:
    """One PostgreSQL server."""

    def __init__(
        self,
        address: tuple[str, int],
        settings: Settings,
        moved: Callable[[], None],
        changed: Callable[[], None],
    ) -> None:
        """Set up the pool without connecting.

        `moved` is called when the server's `State` has changed. `changed` is called when the SQL
        functions in its database may have changed.
        """
        self._host, self._port = address
        where = logins.direct(settings, address)
        self._is_pooled = settings.pooler_port is not None
        self._where = [
            logins.for_calls(settings, address, is_priority=first) for first in (False, True)
        ]
        self._size = settings.connections_per_process
        self._processes = settings.api_processes
        self._moved = moved
        self._changed = changed
        self.lanes = Lanes(self._size)
        self.uploads = Lanes(self._size, self._size // 2)
        self.help_searches = Lanes(self._size, self._size // 2)
        # Behind a pooler, priority calls have their own pool, and so the second of these stacks.
        self._idle: tuple[list[asyncpg.Connection], ...] = ([], [])
        self._opened: dict[asyncpg.Connection, float] = {}
        self._settling: set[asyncio.Task[None]] = set()
        # Connections whose last commit did not wait for the standbys.
        self._not_on_standbys: set[asyncpg.Connection] = set()
        self.monitor = Monitor(where, settings.places, self._mark_unavailable, changed)
        self._poll_requested = asyncio.Event()
        self._refusal: str | None = None
        self.busy = 0
        """The number of calls that hold a connection or wait for one."""
        self.state: State = "gone"
        self.position = Position(0, 0)
        """The last known WAL position: flushed on a primary, replayed on a standby."""
        self.seen_at = 0.0
        self.lag_s = 0.0
        self.reads = False
        """Whether this server is a standby whose lag is small enough for it to serve reads."""

    def __str__(self) -> str:
        """Return the server's address."""
        return f"{self._host}:{self._port}"

    def report(self) -> Report:
        """Return the server's state for operators."""
        position = str(self.position) if self.state in ("primary", "standby") else None
        waiting = self.lanes.waiting
        return Report(
            server=str(self),
            state=self.state,
            position=position,
            lag_s=round(self.lag_s, 3),
            reads=self.reads,
            place=self.monitor.place,
            size=self._size,
            open=len(self._opened),
            busy=self.busy - waiting,
            waiting=waiting + self.uploads.waiting + self.help_searches.waiting,
        )

    async def poll(self) -> None:
        """Poll the server, and update its state and position."""
        before = self.state
        try:
            seen = await self.monitor.poll()
        except UNREACHABLE as error:
            self.monitor.cut()
            self._mark_unavailable()
            # Abort the running calls, which a frozen or cut-off server would never answer.
            if isinstance(error, TimeoutError):
                for connection in self._opened:
                    connection.terminate()
            self._log_if_refused(error)
            return
        self.position, self.seen_at = seen.position, time.monotonic()
        if self.monitor.place is None:
            if before != "full":
                self._mark_unavailable("full")
            # Other API processes use up the server's connection budget, so this one may not use it.
            # Disconnect until the next poll.
            self.monitor.cut()
            self._log_refusal(
                f"{self._processes} other API processes and live gateways already share its "
                "connections. Stop one, or raise SAFEROUTE_API_PROCESSES"
            )
            return
        self._refusal = None
        self.state = "standby" if seen.is_standby else "primary"
        if before != self.state:
            self._changed()
        await self._tend()

    def _log_if_refused(self, error: BaseException) -> None:
        """Log the error if retrying will not fix it, as with a wrong password or certificate."""
        refusal = tls.refusal(error)
        if refusal is None and isinstance(error, asyncpg.InvalidAuthorizationSpecificationError):
            refusal = f"{error}. Check SAFEROUTE_AUTHENTICATOR_PASSWORD and pg_hba.conf"
        if refusal is not None:
            self._log_refusal(refusal)

    def _log_refusal(self, refusal: str) -> None:
        """Log why the server cannot be used, unless that reason was the last one logged."""
        if refusal != self._refusal:
            logger.error("[database.unusable] Cannot use PostgreSQL at %s: %s", self, refusal)
            self._refusal = refusal

    async def idle(self, seconds: float) -> None:
        """Sleep for `seconds`, or until `wake` requests an earlier poll."""
        if self._refusal is not None and self.state == "gone":
            seconds = _AFTER_REFUSAL
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._poll_requested.wait()
        self._poll_requested.clear()

    def wake(self) -> None:
        """Request a poll at once."""
        self._poll_requested.set()

    def close(self) -> None:
        """Close all connections."""
        self.monitor.cut()
        self._mark_unavailable()
        for connection in list(self._opened):
            self._drop(connection)

    async def committed(self) -> Position:
        """Return a WAL position that covers all commits so far.

        If the server cannot be reached, raise one of the exceptions in `UNREACHABLE`.
        """
        return await self.monitor.position()

    async def reaches(self, position: Position) -> bool:
        """Return whether the standby has replayed up to this position, waiting briefly for it."""
        if self.position.covers(position):
            return True
        if self.position.timeline < position.timeline or not await self.monitor.reaches(position):
            return False
        if self.state == "standby" and position.lsn > self.position.lsn:
            self.position = Position(self.position.timeline, position.lsn)
        return True

    async def run(
        self,
        statement: str,
        arguments: Sequence[Any],
        timeout: float,
        is_priority: bool,
        is_read: bool = False,
    ) -> list[asyncpg.Record]:
        """Run a statement and return its rows. Each connection prepares it on first use.

        Raises ServerUnavailableError if the server is unusable, and RequestError if it is too busy.
        """
        self.busy += 1
        try:
            if not self.lanes.enter(is_priority):
                await self.lanes.wait(is_priority, is_read)
            connection = self._take_idle(is_priority) or await self._connect(is_priority)
            return await self._fetch(connection, statement, arguments, timeout, is_priority)
        finally:
            self.busy -= 1

    def _take_idle(self, is_priority: bool) -> asyncpg.Connection | None:
        """Take an idle connection from the pool, or return None.

        We do not use asyncpg's pool, because it creates a task, a timer and a proxy for each call.
        """
        idle = self._idle[is_priority and self._is_pooled]
        while idle:
            connection = idle.pop()
            if self._is_usable(connection):
                return connection
            self._drop(connection)
        return None

    def _is_usable(self, connection: asyncpg.Connection) -> bool:
        is_current = self._opened.get(connection, 0) >= self.monitor.watched_since
        return is_current and not connection.is_closed()

    async def _open(self, is_priority: bool) -> asyncpg.Connection:
        connection = await logins.connect(self._where[is_priority])
        # A pooler leads to only one server, and this check could wait long in its queue.
        if not self._is_pooled:
            await self.monitor.confirm(connection)
        return connection

    async def _connect(self, is_priority: bool) -> asyncpg.Connection:
        timeout = PRIMARY_TIMEOUT if self.state == "primary" else CONNECT_TIMEOUT
        try:
            async with timeout_without_lag(timeout):
                return self._adopt(await self._open(is_priority))
        except UNREACHABLE as error:
            self.lanes.leave(is_priority)
            self._poll_requested.set()
            if isinstance(error, OSError):
                self._mark_unavailable()
            raise ServerUnavailableError from error
        except asyncio.CancelledError:
            self.lanes.leave(is_priority)
            raise

    def _adopt(self, connection: asyncpg.Connection) -> asyncpg.Connection:
        connection.add_log_listener(self._on_warning)
        self._opened[connection] = time.monotonic()
        return connection

    async def _fetch(
        self,
        connection: asyncpg.Connection,
        statement: str,
        arguments: Sequence[Any],
        timeout: float,
        is_priority: bool,
    ) -> list[asyncpg.Record]:
        has_ended = True
        try:
            rows: list[asyncpg.Record] = await connection.fetch(
                statement, *arguments, timeout=timeout
            )
        except TimeoutError:
            has_ended = False
            raise unavailable("The call timed out in the database. Retry later.", "57014") from None
        except asyncio.CancelledError:
            has_ended = False
            raise
        # asyncpg raises this if the server has ended the session, but the TLS socket is still open.
        except asyncpg.InternalClientError as error:
            connection.terminate()
            self._poll_requested.set()
            raise ServerUnavailableError from error
        except _LOST as error:
            if (
                isinstance(error, asyncpg.PostgresError | AttributeError)
                and not connection.is_closed()
            ):
                raise  # The connection is intact, so this is an error of the statement itself.
            self._poll_requested.set()
            raise ServerUnavailableError from error
        except _CONFLICT as error:
            if self.state == "standby":
                raise ReadCancelledError from error
            raise
        else:
            # Check whether PostgreSQL warned that the commit did not wait for the standbys. This is
            # the right moment: asyncpg has already delivered the warning, and the `finally` block
            # below may drop the connection and the warning with it.
            if self._not_on_standbys and connection in self._not_on_standbys:
                self._not_on_standbys.remove(connection)
                self._poll_requested.set()
                raise NotOnStandbysError
        finally:
            if has_ended:
                self._give_back(connection, is_priority)
            else:
                self._settle(connection, is_priority)
        # Detect that this standby was promoted, without waiting for the next poll. PostgreSQL sends
        # the new value of `in_hot_standby` with its next response. A pooler does not forward that
        # parameter.
        if (
            self.state == "standby"
            and not self._is_pooled
            # The connection may have been closed since the rows arrived.
            and not connection.is_closed()
            and connection.get_settings().in_hot_standby == "off"
        ):
            self._mark_promoted()
        return rows

    def _give_back(self, connection: asyncpg.Connection, is_priority: bool) -> None:
        if connection.is_closed() or self.state in ("gone", "full"):
            self._drop(connection)
        else:
            self._idle[is_priority and self._is_pooled].append(connection)
        self.lanes.leave(is_priority)

    def _settle(self, connection: asyncpg.Connection, is_priority: bool) -> None:
        """Return the connection to the pool once its cancelled statement has ended, or drop it."""

        async def settle() -> None:
            try:
                await connection.fetchval("select 1", timeout=_SETTLE_TIMEOUT)
            except (*UNREACHABLE, *_LOST):
                connection.terminate()
            finally:
                self._not_on_standbys.discard(connection)
                self._give_back(connection, is_priority)

        task = asyncio.create_task(settle())
        self._settling.add(task)
        task.add_done_callback(self._settling.discard)

    def _on_warning(self, connection: Any, warning: asyncpg.PostgresLogMessage) -> None:
        if warning.server_source_function == _SYNC_WAIT:
            self._not_on_standbys.add(connection)

    def _drop(self, connection: asyncpg.Connection) -> None:
        self._opened.pop(connection, None)
        self._not_on_standbys.discard(connection)
        connection.terminate()

    async def _tend(self) -> None:
        """Close the connection that has been idle for longest, if it is older than `_LIFETIME`.

        A PostgreSQL backend's caches of partitions and plans only grow, so replacing the connection
        frees memory on the server.
        """
        for idle in self._idle:
            if idle and time.monotonic() - self._opened[idle[0]] > _LIFETIME:
                connection = idle.pop(0)
                with contextlib.suppress(*UNREACHABLE):
                    await connection.close(timeout=_SETTLE_TIMEOUT)
                self._drop(connection)

    def _mark_unavailable(self, state: Literal["gone", "full"] = "gone") -> None:
        """Stop using the server. Idle connections close now, and busy ones after their call."""
        if self.state != state:
            self.state, self.lag_s = state, 0.0
            self._poll_requested.set()
            for queue in (self.lanes, self.uploads, self.help_searches):
                queue.turn_away(ServerUnavailableError())
            for idle in self._idle:
                while idle:
                    self._drop(idle.pop())
            self._moved()

    def _mark_promoted(self) -> None:
        """Treat a promoted standby as the primary at once. Its replay position no longer advances,
        so it cannot serve as a standby.
        """
        self.state = "primary"
        self._poll_requested.set()
        self._moved()

    def is_no_primary(self) -> None:
        """Stop using this server, which has rejected a write. The next poll finds its role."""
        self._mark_unavailable()
