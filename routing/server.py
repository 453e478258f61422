"""The engine's Unix socket server, which passes requests on to the searchers.

Each request and each response is one line of JSON. Responses are sent in the order of the requests,
so a client needs a connection for each request that must not wait for another.
"""

import asyncio
import logging
import os
import signal
import socket
import time
from collections import deque
from contextlib import closing, suppress
from functools import partial
from pathlib import Path
from typing import cast

import orjson
from prometheus_client import Counter, Gauge, Histogram

from routing.engine import UNKNOWN
from routing.searchers import FAILED, LANES, OVER_BUDGET

_DEADLINE_S = 2.5
"""A search is given up after this time, because after 3 s the API takes the engine for dead."""
_HUNG_S = 10
"""A searcher that owes an answer or its exit for this long is killed. The keeper replaces it."""
LONGEST = 2**23
"""The size limit of a request in bytes. A request may list tens of thousands of edges to avoid."""
ANSWERS = Counter(
    "saferoute_routing_answers",
    "Trips that were asked for: found, or left to the search of PostgreSQL.",
    ["outcome"],
)
SECONDS = Histogram(
    "saferoute_routing_seconds",
    "Time to find all walks of a trip. It is longer if their costs are not prepared.",
    buckets=(0.0001, 0.0002, 0.0005, 0.001, 0.002, 0.005, 0.02, 0.1, 0.5, 2),
)
_FOUND, _LEFT, _FAILED = (ANSWERS.labels(outcome) for outcome in ("found", "left", "failed"))
_GAUGES = {
    "networks": Gauge("saferoute_routing_networks", "Cities that can be searched."),
    "cost_sets": Gauge(
        "saferoute_routing_cost_sets",
        "Costs in memory: one set for each city, hour, aversion and what is closed.",
    ),
    "cost_bytes": Gauge("saferoute_routing_cost_bytes", "Memory that they take."),
    "cost_bytes_limit": Gauge("saferoute_routing_cost_bytes_limit", "Memory that they may take."),
}

logger = logging.getLogger("saferoute.routing")


class Server:
    """Keeps the clients' connections open while searchers come and go."""

    def __init__(self) -> None:
        """Start without searchers, so that every request is left to PostgreSQL."""
        self._lanes: list[_Lane] = []

    async def listen(self, path: Path) -> asyncio.Server:
        """Listen on the socket at `path`, replacing any socket that an earlier engine left."""
        draft = path.with_name(f"{path.name}.{os.getpid()}")
        draft.unlink(missing_ok=True)
        server = await asyncio.start_unix_server(
            self._serve, str(draft), limit=LONGEST, backlog=socket.SOMAXCONN
        )
        draft.chmod(0o600)
        draft.replace(path)
        return server

    async def follow(self, keeper: socket.socket) -> None:
        """Switch to each set of searchers that the keeper sends. Return when the keeper ends."""
        loop = asyncio.get_running_loop()
        with suppress(ConnectionError):
            while True:
                message, lines, *_ = await asyncio.to_thread(
                    socket.recv_fds, keeper, 4096, len(LANES)
                )
                if not message:
                    return
                pids, figures = orjson.loads(message)
                lanes = []
                for pid, line in zip(pids, lines, strict=True):
                    _, lane = await loop.create_unix_connection(
                        partial(_Lane, pid), sock=socket.socket(fileno=line)
                    )
                    lanes.append(lane)
                for lane in self._lanes:
                    lane.retire()
                self._lanes = lanes
                for name, value in figures.items():
                    _GAUGES[name].set(value)
                keeper.send(b".")

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        # Python 3.11 logs an error for a handler that is cancelled when the engine stops.
        ends = ConnectionError, EOFError, asyncio.LimitOverrunError, asyncio.CancelledError
        with closing(writer), suppress(*ends):
            while True:
                question = await reader.readuntil()
                # An empty line is a health check.
                answer = b"" if question == b"\n" else await self._answer(question)
                if writer.is_closing():
                    return
                writer.write(answer + b"\n")

    async def _answer(self, question: bytes) -> bytes:
        begun, answer = time.monotonic(), UNKNOWN
        request = b"%f %b" % (begun + _DEADLINE_S, question)
        with suppress(TimeoutError):
            async with asyncio.timeout(_DEADLINE_S):
                # Index the current list, because the searchers may be replaced while we wait.
                for number in range(len(self._lanes)):
                    if (answer := await self._lanes[number].ask(request)) != OVER_BUDGET:
                        break
        SECONDS.observe(time.monotonic() - begun)
        is_found = answer.startswith(b"[")
        (_FOUND if is_found else _FAILED if answer == FAILED else _LEFT).inc()
        return answer if is_found else UNKNOWN


class _Lane(asyncio.Protocol):
    """The connection to one searcher. If that is dead or stuck, requests go to the next lane."""

    def __init__(self, pid: int) -> None:
        self._pid = pid
        self._watchdog: asyncio.TimerHandle | None = None
        self._is_retired = False
        self._waiting: deque[asyncio.Future[bytes]] = deque()
        self._buffer = b""

    async def ask(self, request: bytes) -> bytes:
        is_stuck = bool(self._waiting) and self._waiting[0].cancelled()
        if is_stuck or self._transport.is_closing():
            return OVER_BUDGET
        self._transport.write(request)
        self._start_watchdog()
        self._waiting.append(asyncio.get_running_loop().create_future())
        return await self._waiting[-1]

    def retire(self) -> None:
        """Let the searcher answer the requests that it has, and then exit."""
        if not self._transport.is_closing():
            self._transport.write_eof()
            self._is_retired = True
            self._start_watchdog()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # Use a cast instead of an isinstance check, because uvloop's transport is not a subclass of
        # `asyncio.Transport`.
        self._transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        *answers, self._buffer = (self._buffer + data).split(b"\n")
        for answer in answers:
            self._resolve(answer)
        self._stop_watchdog()
        if self._waiting or self._is_retired:
            self._start_watchdog()

    def connection_lost(self, exc: Exception | None) -> None:
        self._stop_watchdog()
        while self._waiting:
            self._resolve(OVER_BUDGET)

    def _start_watchdog(self) -> None:
        if self._watchdog is None:
            self._watchdog = asyncio.get_running_loop().call_later(_HUNG_S, self._kill)

    def _stop_watchdog(self) -> None:
        if self._watchdog is not None:
            self._watchdog.cancel()
            self._watchdog = None

    def _kill(self) -> None:
        logger.warning(
            "[routing.searcher_hung] A search process of the route engine has not responded for "
            "%s s, and is killed. If this recurs, check the machine's load.",
            _HUNG_S,
        )
        with suppress(ProcessLookupError):
            os.kill(self._pid, signal.SIGKILL)

    def _resolve(self, answer: bytes) -> None:
        if not (waiting := self._waiting.popleft()).done():  # It may have timed out.
            waiting.set_result(answer)
