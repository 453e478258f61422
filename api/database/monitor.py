"""The monitoring connection to a database server. It runs no API calls.

It reads the server's WAL position, and is notified when a SQL function's definition changes. It
also sends the heartbeats, which thus neither take a call's connection nor queue in an overload.

It also holds an advisory lock, called this process's "place". Each server has only
SAFEROUTE_API_PROCESSES such locks, and a process may use the server only while it holds one of
them. This limits the number of API processes, and so the total number of connections.
"""

import asyncio
import logging
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from typing import Any

import asyncpg

from api.database.consistency import Position
from api.database.logins import connect
from api.shared.timeouts import timeout_without_lag
from common.heartbeat import Program

CHANNEL = "saferoute_catalogue"
"""The LISTEN/NOTIFY channel on which the database announces changes to what the API caches, such as
function definitions, rate limits and API keys.
"""
UNREACHABLE = (
    OSError,
    asyncpg.InterfaceError,
    asyncpg.InternalClientError,
    asyncpg.PostgresError,
)
"""The errors that mean that a server is down or not ready. OSError includes TimeoutError.

asyncpg raises InternalClientError if the server has ended the session but TLS has not closed it
yet.
"""
CONNECT_TIMEOUT = 2.0
"""Seconds for opening a connection to a server that is not known to be the primary."""
STANDBY_TIMEOUT, PRIMARY_TIMEOUT = 1.0, 4.0
"""Seconds of silence after which a server counts as gone.

The primary gets longer, because reads can move to another server, but writes cannot. A newly
promoted server is used at once, even if the old primary has not yet timed out.
"""
_READ_TIMEOUT = 0.5
_REPLAY_WAIT = 0.05  # seconds that a read waits for a standby to replay up to a position
_REPLAY_POLL_S = 0.003  # seconds between two polls during that wait
# The first of the two integers that identify each advisory lock. The second is the number of the
# place.
_PLACES = 0x5AFE0001
_TAKE_PLACE = """
select n from unnest($2::integer[]) as n where pg_try_advisory_lock($1, n) limit 1
"""
_IDENTITY = "select pg_postmaster_start_time()"
"""The query that identifies a server.

It uses the server's start time, because several servers may share one network address.
"""
_NOTE_HEARTBEAT = "select tasks.note_heartbeat($1, $2, $3, $4, $5, $6)"
_READ_POSITION = "select is_standby, timeline, lsn from ops.wal_position()"
# This query omits the timeline, which is slower to read and changes only with a promotion.
_READ_LSN = """
select
    pg_is_in_recovery() as is_standby,
    case
        when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_flush_lsn()
    end as lsn
"""

logger = logging.getLogger("saferoute.api")


class OtherServerError(asyncpg.InterfaceError):  # type: ignore[misc]
    """A new connection has reached another server than the one that the monitor watches."""


@dataclass(frozen=True, slots=True)
class Seen:
    """The role and position that a server has reported."""

    is_standby: bool
    position: Position


class Monitor:
    """The monitoring connection. It is reopened whenever it has been lost."""

    def __init__(
        self,
        where: dict[str, Any],
        places: list[int],
        lost: Callable[[], None],
        changed: Callable[[], None],
    ) -> None:
        """`where` holds the arguments of `asyncpg.connect`.

        `places` are the advisory locks that this process may take, in the order of preference.

        `lost` is called when the connection ends. `changed` is called when SQL functions have
        changed.
        """
        self._where = where
        self._places = places
        self._lost = lost
        self._changed = changed
        self._connection: asyncpg.Connection | None = None
        self._seen: Seen | None = None
        self._turn = asyncio.Lock()
        self._waiting: list[asyncio.Future[Position]] = []
        self._is_asking = False
        self._listens = False
        self._tasks: set[asyncio.Task[None]] = set()
        self._replaying: list[tuple[Position, float, asyncio.Future[bool]]] = []
        self.place: int | None = None
        """The number of the advisory lock that this process holds. It is None while the monitor is
        disconnected, or while other processes hold all the locks.
        """
        self._identity: datetime | None = None
        self._has_warned = False
        self.watched_since = 0.0
        """The monotonic time at which the monitor first connected to the server that it is
        watching.

        Pool connections that were opened earlier are dropped, because the same address may then
        have led to a different server.
        """

    async def poll(self) -> Seen:
        """Read the server's role and position, connecting first if necessary.

        Raises one of UNREACHABLE.
        """
        timeout = CONNECT_TIMEOUT
        if self._seen is not None:
            timeout = STANDBY_TIMEOUT if self._seen.is_standby else PRIMARY_TIMEOUT
        async with timeout_without_lag(timeout), self._turn:
            connection = self._connection
            if connection is None or connection.is_closed():
                self.place, self._listens = None, False
                connection = self._connection = await connect(self._where)
                connection.add_termination_listener(self._ended)
                if (identity := await connection.fetchval(_IDENTITY)) != self._identity:
                    self._identity, self.watched_since = identity, time.monotonic()
            if self.place is None:
                self.place = await connection.fetchval(_TAKE_PLACE, _PLACES, self._places)
            seen = await self._read_with_timeline(connection)
            if not seen.is_standby and not self._listens:  # A standby cannot LISTEN.
                await connection.add_listener(CHANNEL, self._notified)
                self._listens = True
            return seen

    async def confirm(self, connection: asyncpg.Connection) -> None:
        """Check that a new connection leads to the monitored server.

        If it does not, close it and raise an error that is listed in `UNREACHABLE`.

        The check is needed because one address, such as a cloud provider's reader endpoint, may
        spread connections over several standbys. We know only how far the monitored standby has
        replayed, so a read on another standby could miss a write that the same client has just
        made.
        """
        try:
            if await connection.fetchval(_IDENTITY) == self._identity:
                return
            if not self._has_warned:
                self._has_warned = True
                logger.warning(
                    "[database.ambiguous_address] %(host)s:%(port)s leads to several servers, but "
                    "only one is used. List each by its own address in SAFEROUTE_DATABASE_HOSTS.",
                    {key: self._where[key] for key in ("host", "port")},
                )
            raise OtherServerError("The address now leads to a different PostgreSQL server.")
        except BaseException:
            connection.terminate()
            raise

    async def send_heartbeat(self, program: Program, is_stopped: bool) -> float:
        """Send a heartbeat, and return the seconds until the next. Raises one of UNREACHABLE."""
        async with timeout_without_lag(PRIMARY_TIMEOUT), self._turn:
            if self._connection is None:
                raise asyncpg.InterfaceError("The monitoring connection to PostgreSQL is closed.")
            arguments = program.heartbeat(is_stopped)
            return float(await self._connection.fetchval(_NOTE_HEARTBEAT, *arguments))

    def cut(self) -> None:
        """Close the connection, which releases this process's advisory lock (its place)."""
        connection, self._connection = self._connection, None
        self._seen = self.place = None
        if connection is not None:
            connection.terminate()

    async def position(self) -> Position:
        """Query the server's current WAL position. Raises one of UNREACHABLE.

        Concurrent callers share a query, but never one that is already running, because its result
        could predate their commit. Callers that arrive during a query share the next one.
        """
        shared: asyncio.Future[Position] = asyncio.get_running_loop().create_future()
        self._waiting.append(shared)
        if not self._is_asking:
            self._is_asking = True
            # Use a separate task, so that all callers that arrive before it starts share one query.
            self._start(self._read_for_waiters())
        return await shared

    async def _read_for_waiters(self) -> None:
        while self._waiting:
            waiting, self._waiting = self._waiting, []
            try:
                async with self._turn:
                    position = await self._read()
            except UNREACHABLE as error:
                for shared in _not_cancelled(waiting):
                    shared.set_exception(error)
            else:
                for shared in _not_cancelled(waiting):
                    shared.set_result(position)
        self._is_asking = False

    async def reaches(self, position: Position) -> bool:
        """Wait briefly for the standby to replay up to this position. Return whether it did."""
        loop = asyncio.get_running_loop()
        reached: asyncio.Future[bool] = loop.create_future()
        self._replaying.append((position, loop.time() + _REPLAY_WAIT, reached))
        if len(self._replaying) == 1:
            self._start(self._follow_replay())
        return await reached

    async def _follow_replay(self) -> None:
        """Poll the standby's position while any read waits for it. All waiting reads share each
        poll.
        """
        loop = asyncio.get_running_loop()
        while self._replaying:
            try:
                replayed = await self.position()
            except UNREACHABLE:
                replayed = Position(0, 0)
            waiting, self._replaying = self._replaying, []
            for entry in waiting:
                position, deadline, reached = entry
                is_reached = replayed.covers(position)
                if not is_reached and replayed.timeline and loop.time() < deadline:
                    self._replaying.append(entry)
                elif not reached.done():
                    reached.set_result(is_reached)
            if self._replaying:
                await asyncio.sleep(_REPLAY_POLL_S)

    async def _read(self) -> Position:
        connection, before = self._connection, self._seen
        if connection is None or before is None or connection.is_closed():
            raise asyncpg.InterfaceError("The monitoring connection to PostgreSQL is closed.")
        row = await connection.fetchrow(_READ_LSN, timeout=_READ_TIMEOUT)
        if row["is_standby"] != before.is_standby:  # After a promotion, reread the timeline too.
            async with asyncio.timeout(_READ_TIMEOUT):
                return (await self._read_with_timeline(connection)).position
        return Position(before.position.timeline, row["lsn"])

    async def _read_with_timeline(self, connection: asyncpg.Connection) -> Seen:
        row = await connection.fetchrow(_READ_POSITION)
        self._seen = Seen(row["is_standby"], Position(row["timeline"], row["lsn"]))
        return self._seen

    def _start(self, work: Any) -> None:
        task = asyncio.create_task(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    def _ended(self, connection: asyncpg.Connection) -> None:
        if connection is self._connection:
            self.cut()
            self._lost()

    def _notified(self, *_notification: object) -> None:
        self._changed()


def _not_cancelled(waiting: list[asyncio.Future[Position]]) -> list[asyncio.Future[Position]]:
    return [shared for shared in waiting if not shared.done()]
