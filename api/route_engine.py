"""Walks by the route engine of this host: SQL says what to search and describes what is found.

If there is no engine, or it does not know the streets, PostgreSQL searches itself, and finds the
same.
"""

import asyncio
import contextlib
import logging
from collections import deque
from pathlib import Path
from typing import cast

import asyncpg
from prometheus_client import Counter, Gauge

from api.database.consistency import Position
from api.database.servers import Servers

_STATEMENTS = {
    name: (
        f"select routing.plan_{part}($1)::text /*action='{name}'*/",
        f"select routing.tell_{part}($1, $2)::text /*action='{name}'*/",
    )
    for name, part in (("safe_routes", "walks"), ("safest_departure", "departures"))
}
"""For each function whose walks the engine finds: what asks for them, and what tells of them."""
_PATIENCE = 1.0
"""Seconds to wait for walks. The first ones of an hour take 0.1: the engine makes new costs."""
_TRY_EVERY = 0.5
_UNKNOWN = b"null"
_ANYBODY = b""
"""An engine answers an empty line at once, and does not count it as a trip."""

SEARCHES = Counter(
    "saferoute_route_searches",
    "Calls for walks, by who searched: the route engine, or PostgreSQL, which takes longer.",
    ["by"],
)
UP = Gauge("saferoute_route_engine_up", "1 while the route engine of this host answers.")
_BY_ENGINE, _BY_POSTGRESQL = SEARCHES.labels("engine"), SEARCHES.labels("postgresql")

logger = logging.getLogger("saferoute.api")


class RouteEngine:
    """The engine as one process of the API sees it."""

    def __init__(self, servers: Servers, path: Path) -> None:
        """Nothing is connected yet. The engine listens on the socket at `path`."""
        self.functions = _STATEMENTS.keys()
        """Those whose walks it finds."""
        self._servers = servers
        self._path = path
        self._line: _Line | None = None
        self._keeping: asyncio.Task[None] | None = None
        UP.set_function(lambda: self.is_up)

    @property
    def is_up(self) -> bool:
        """Whether it answers."""
        return self._line is not None and not self._line.is_lost.is_set()

    def open(self) -> None:
        """Connect, and again whenever the engine has gone."""
        self._keeping = asyncio.create_task(self._keep())

    async def close(self) -> None:
        """Disconnect."""
        if self._keeping is not None:
            self._keeping.cancel()
            with contextlib.suppress(asyncio.CancelledError):
                await self._keeping

    async def answer(
        self, function: str, arguments: str, timeout: float, after: Position | None
    ) -> str | None:
        """What the function answers to these arguments, as JSON text; none where PostgreSQL has to
        search, or to say what is wrong with them.

        Raises RequestError (503) where no server can be used.
        """
        answer = None
        if self.is_up:
            answer = await self._answer(*_STATEMENTS[function], arguments, timeout, after)
        (_BY_POSTGRESQL if answer is None else _BY_ENGINE).inc()
        return answer

    async def _answer(
        self, plan: str, tell: str, arguments: str, timeout: float, after: Position | None
    ) -> str | None:
        try:
            [[question]] = await self._servers.read(plan, [arguments], timeout, after=after)
            line = self._line
            found = await line.ask(question.encode()) if question and line else _UNKNOWN
            if found == _UNKNOWN:
                return None
            told = [question, found.decode()]
            [[answer]] = await self._servers.read(tell, told, timeout, after=after)
        except asyncpg.PostgresError:
            return None
        return str(answer) if answer is not None else None

    async def _keep(self) -> None:
        loop = asyncio.get_running_loop()
        while True:
            line = None
            try:
                _, line = await loop.create_unix_connection(_Line, str(self._path))
                await line.ask(_ANYBODY)
                if not line.is_lost.is_set():
                    self._line = line
                    logger.info("the route engine answers")
                    await line.is_lost.wait()
                    logger.warning("the route engine has gone: PostgreSQL searches")
            except OSError:
                pass
            finally:
                self._line = None
                if line is not None:
                    line.cut()
            await asyncio.sleep(_TRY_EVERY)


class _Line(asyncio.Protocol):
    """A connection: questions go out as lines, and answers come back in the same order."""

    def __init__(self) -> None:
        self.is_lost = asyncio.Event()
        self._loop = asyncio.get_running_loop()
        self._waiting: deque[asyncio.Future[bytes]] = deque()
        self._begun = bytearray()

    async def ask(self, question: bytes) -> bytes:
        """The answer; UNKNOWN if the engine goes away meanwhile, or takes too long."""
        if self.is_lost.is_set():
            return _UNKNOWN
        self._transport.write(question + b"\n")  # first: the rest is done while it searches
        answer: asyncio.Future[bytes] = self._loop.create_future()
        self._waiting.append(answer)
        timeout = self._loop.call_later(_PATIENCE, self.cut)
        try:
            return await answer
        finally:
            timeout.cancel()

    def cut(self) -> None:
        """Until the engine answers again, nobody waits for it."""
        self.is_lost.set()
        self._transport.abort()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)  # uvloop's is none by its class

    def data_received(self, data: bytes) -> None:
        self._begun += data
        *answers, rest = self._begun.split(b"\n")
        self._begun = bytearray(rest)
        for answer in answers:
            self._end(self._waiting.popleft(), bytes(answer))

    def connection_lost(self, exc: Exception | None) -> None:
        self.is_lost.set()
        while self._waiting:
            self._end(self._waiting.popleft(), _UNKNOWN)

    @staticmethod
    def _end(answer: "asyncio.Future[bytes]", value: bytes) -> None:
        if not answer.done():  # its caller may have given up
            answer.set_result(value)
