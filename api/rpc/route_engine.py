"""The client of this host's route engine.

One SQL function builds the engine's request, and another turns the engine's result into the
response. If the engine is down or has not loaded the city, PostgreSQL runs the search and finds the
same routes. An engine that is only busy keeps its searches, because PostgreSQL would need far more
CPU for them.
"""

import asyncio
import contextlib
import logging
from collections import deque
from collections.abc import AsyncIterator
from functools import partial
from pathlib import Path
from typing import cast

import asyncpg
from prometheus_client import Counter, Gauge

from api.callers.overload import NEVER_SHED, SHED
from api.database.consistency import Position
from api.database.servers import Servers
from api.shared.errors import OverloadedError
from api.shared.timeouts import timeout_without_lag
from common.graphs.limits import LONGEST_REQUEST

_STATEMENTS = {
    name: (
        f"select routing.plan_{part}($1)::text /*action='{name}'*/",
        f"select routing.format_{part}($1, $2)::text /*action='{name}'*/",
    )
    for name, part in (
        ("safe_routes", "walks"),
        ("safest_departure", "departures"),
        ("help_nearby", "help"),
    )
}
"""Two SQL statements for each API function that uses the engine. The first builds the engine's
request, and the second turns the engine's result into the response.
"""
OSRM_PATH = "/route/v1"
_TELL_BRIEFLY = "select routing.format_walks($1, $2, p_is_brief => true) /*action='safe_routes'*/"
"""The second statement for a call at OSRM_PATH. It skips what OSRM's format does not show."""
_PING_INTERVAL, _PING_TIMEOUT = 0.5, 3.0
"""The engine counts as frozen if it does not answer a health check within these seconds."""
_LEAST_WAIT = 4.0
"""A search waits at least this many seconds, which suffice to tell a frozen engine from a busy one.
"""
_HELP_WAIT = 2.5
"""A search for help is never refused. After this many seconds, PostgreSQL runs it."""
_MOST_IDLE = 16
_RECONNECT_INTERVAL = 0.5
_UNKNOWN = b"null"
_PING = b""
"""A health check: the engine echoes an empty line at once and does not count it as a search."""

SEARCHES = Counter(
    "saferoute_route_searches",
    "Route searches, by who ran them: the route engine, or PostgreSQL, which is slower.",
    ["by"],
)
UP = Gauge("saferoute_route_engine_up", "1 while the route engine of this host answers.")
_BY_ENGINE, _BY_POSTGRESQL = SEARCHES.labels("engine"), SEARCHES.labels("postgresql")

logger = logging.getLogger("saferoute.api")


class RouteEngine:
    """One API process's connections to the route engine.

    One connection only shows that the engine is up. Each running search has another, so that it
    never waits behind a slow one.
    """

    def __init__(self, servers: Servers, path: Path, connections: int) -> None:
        """`path` is the engine's Unix socket, and `connections` is the size of this process's
        database pool. Call `open` to connect.
        """
        self.functions = _STATEMENTS.keys()
        """The names of the API functions that use the engine."""
        self._servers = servers
        self._path = path
        self._sql_searches = asyncio.Semaphore(max(1, connections // 3))
        self._connection: _Connection | None = None
        self._idle: list[_Connection] = []
        self._busy: set[_Connection] = set()
        self._connect_task: asyncio.Task[None] | None = None
        UP.set_function(lambda: self.is_up)

    @property
    def is_up(self) -> bool:
        """Whether the engine is connected."""
        return self._connection is not None and not self._connection.is_lost.is_set()

    def open(self) -> None:
        """Connect in the background, and reconnect whenever the connection is lost."""
        self._connect_task = asyncio.create_task(self._stay_connected())

    async def close(self) -> None:
        """Disconnect."""
        if self._connect_task is not None:
            self._connect_task.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._connect_task

    @contextlib.asynccontextmanager
    async def answer(
        self, function: str, path: str, arguments: str, timeout: float, after: Position | None
    ) -> AsyncIterator[str | None]:
        """Run the function's search in the route engine, and yield the response as JSON text.

        Yield None if the engine is unavailable or cannot handle the request. The block must then
        run the SQL function, which searches in PostgreSQL or reports the invalid argument. Such
        blocks take turns, so that the slow searches leave most connections to other calls. A
        search for help never waits behind them.

        Raises RequestError (503) if no database server is available, or if `timeout` passes while
        the call waits for a busy engine or for a turn.
        """
        search = (function, path, arguments, timeout, after)
        answer = await self._answer(*search)
        with contextlib.ExitStack() as turn:
            if answer is None and function not in NEVER_SHED:
                must_wait = self._sql_searches.locked()
                await self._take_turn(timeout)
                turn.callback(self._sql_searches.release)
                if must_wait:  # The engine may have loaded the city in the meantime.
                    answer = await self._answer(*search)
            (_BY_POSTGRESQL if answer is None else _BY_ENGINE).inc()
            yield answer

    async def _take_turn(self, timeout: float) -> None:
        try:
            async with asyncio.timeout(timeout):
                await self._sql_searches.acquire()
        except TimeoutError:
            SHED.labels("routes").inc()
            raise OverloadedError from None

    async def _answer(
        self, function: str, path: str, arguments: str, timeout: float, after: Position | None
    ) -> str | None:
        if not self.is_up:
            return None
        plan, tell = _STATEMENTS[function]
        if path == OSRM_PATH:
            tell = _TELL_BRIEFLY
        is_for_help = function in NEVER_SHED
        read = partial(self._servers.read, timeout=timeout, after=after, is_for_help=is_for_help)
        try:
            [[request]] = await read(plan, [arguments])
            found = await self._search(request, timeout, is_for_help) if request else _UNKNOWN
            if found == _UNKNOWN:
                return None
            [[answer]] = await read(tell, [request, found.decode()])
        except asyncpg.PostgresError:
            return None
        return str(answer) if answer is not None else None

    async def _search(self, request: str, timeout: float, is_for_help: bool) -> bytes:
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(_HELP_WAIT if is_for_help else max(timeout, _LEAST_WAIT)):
                return await self._ask(request.encode())
        if is_for_help:
            return _UNKNOWN
        SHED.labels("routes").inc()
        raise OverloadedError

    async def _ask(self, request: bytes) -> bytes:
        # The engine would hang up on a longer request, which ends everybody else's searches too.
        if (watched := self._connection) is None or len(request) >= LONGEST_REQUEST:
            return _UNKNOWN
        try:
            line = self._idle.pop() if self._idle else await self._connect()
        except OSError:
            return _UNKNOWN
        if watched.is_lost.is_set():
            line.abort()
        self._busy.add(line)
        try:
            found = await line.ask(request)
        except asyncio.CancelledError:
            line.abort()  # This makes the engine drop the search.
            raise
        finally:
            self._busy.remove(line)
        if line.is_lost.is_set():
            watched.abort()
        elif watched.is_lost.is_set() or len(self._idle) >= _MOST_IDLE:
            line.abort()
        else:
            self._idle.append(line)
        return found

    async def _connect(self) -> _Connection:
        loop = asyncio.get_running_loop()
        return (await loop.create_unix_connection(_Connection, str(self._path)))[1]

    async def _stay_connected(self) -> None:
        while True:
            line = None
            try:
                line = await self._connect()
                if await line.ping():
                    self._connection = line
                    logger.info("[engine.connected] Connected to the route engine.")
                    await line.ping_until_lost()
                    logger.warning(
                        "[engine.disconnected] Lost the connection to the route engine. Will "
                        "reconnect. Until then, PostgreSQL finds routes, more slowly."
                    )
            except OSError:
                pass
            finally:
                self._connection = None
                for other in (*self._idle, *self._busy):
                    other.abort()
                self._idle.clear()
                if line is not None:
                    line.abort()
            await asyncio.sleep(_RECONNECT_INTERVAL)


class _Connection(asyncio.Protocol):
    """A connection on which each request and each response is one line."""

    def __init__(self) -> None:
        self.is_lost = asyncio.Event()
        self._loop = asyncio.get_running_loop()
        self._waiting: deque[asyncio.Future[bytes]] = deque()
        self._buffer = bytearray()

    async def ask(self, request: bytes) -> bytes:
        """Send a request and return the response, or `_UNKNOWN` if the connection is lost."""
        if self.is_lost.is_set():
            return _UNKNOWN
        # Send before creating the future, so that the engine can start meanwhile.
        self._transport.write(request + b"\n")
        answer: asyncio.Future[bytes] = self._loop.create_future()
        self._waiting.append(answer)
        return await answer

    async def ping(self) -> bool:
        """Return whether the engine answers a health check. If not, abort the connection."""
        with contextlib.suppress(TimeoutError):
            async with timeout_without_lag(_PING_TIMEOUT):
                return await self.ask(_PING) == _PING
        self.abort()
        return False

    async def ping_until_lost(self) -> None:
        """Return when the engine has disconnected or is frozen."""
        while await self.ping():
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(_PING_INTERVAL):
                    await self.is_lost.wait()

    def abort(self) -> None:
        """Abort the connection. A pending search then falls back to PostgreSQL."""
        self.is_lost.set()
        self._transport.abort()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # Use a cast rather than an isinstance check, because uvloop's transport is not a subclass
        # of asyncio's.
        self._transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        self._buffer += data
        *answers, rest = self._buffer.split(b"\n")
        self._buffer = bytearray(rest)
        for answer in answers:
            self._resolve(self._waiting.popleft(), bytes(answer))

    def connection_lost(self, exc: Exception | None) -> None:
        self.is_lost.set()
        while self._waiting:
            self._resolve(self._waiting.popleft(), _UNKNOWN)

    @staticmethod
    def _resolve(answer: asyncio.Future[bytes], value: bytes) -> None:
        if not answer.done():  # the request may have been cancelled
            answer.set_result(value)
