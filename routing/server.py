"""The engine's Unix socket server, which passes requests on to the searchers.

Each request and each response is one line of JSON. Responses are sent in the order of the requests,
so a client needs a connection for each request that must not wait for another. A search has no
time limit here. The client cancels it by disconnecting.
"""

import asyncio
import os
import socket
import time
from contextlib import closing, suppress
from functools import partial
from pathlib import Path

import orjson
from prometheus_client import Counter, Gauge, Histogram

from common.graphs.limits import LONGEST_REQUEST
from routing.engine import UNKNOWN
from routing.lanes import REPLACED, Lane
from routing.searchers import FAILED, LANES, OVER_BUDGET

ANSWERS = Counter(
    "saferoute_routing_answers",
    "Trips that were asked for: found, left to PostgreSQL, failed, or abandoned by the caller.",
    ["outcome"],
)
SECONDS = Histogram(
    "saferoute_routing_seconds",
    "Time to find all walks of a trip. It is longer if their costs are not prepared.",
    buckets=(0.0001, 0.0002, 0.0005, 0.001, 0.002, 0.005, 0.02, 0.1, 0.5, 2),
)
_FOUND, _LEFT, _FAILED, _ABANDONED = map(ANSWERS.labels, ("found", "left", "failed", "abandoned"))
_GAUGES = {
    "networks": Gauge("saferoute_routing_networks", "Cities that can be searched."),
    "failed_networks": Gauge("saferoute_routing_failed_networks", "Cities whose last load failed."),
    "cost_sets": Gauge(
        "saferoute_routing_cost_sets",
        "Costs in memory: one set for each city, hour, aversion and what is closed.",
    ),
    "cost_bytes": Gauge("saferoute_routing_cost_bytes", "Memory that they take."),
    "cost_bytes_limit": Gauge("saferoute_routing_cost_bytes_limit", "Memory that they may take."),
}


class Server:
    """Keeps the clients' connections open while searchers come and go."""

    def __init__(self) -> None:
        """Start without searchers, so that every request is left to PostgreSQL."""
        self._lanes: list[Lane] = []

    async def listen(self, path: Path) -> asyncio.Server:
        """Listen on the socket at `path`, replacing any socket that an earlier engine left."""
        draft = path.with_name(f"{path.name}.{os.getpid()}")
        draft.unlink(missing_ok=True)
        server = await asyncio.start_unix_server(
            self._serve, str(draft), limit=LONGEST_REQUEST, backlog=socket.SOMAXCONN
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
                        partial(Lane, pid), sock=socket.socket(fileno=line)
                    )
                    lanes.append(lane)
                for lane in self._lanes:
                    lane.retire()
                self._lanes = lanes
                for name, value in figures.items():
                    _GAUGES[name].set(value)
                keeper.send(b".")

    def close(self) -> None:
        """End the searchers, and leave their requests to PostgreSQL."""
        for lane in self._lanes:
            lane.kill()

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Keep reading during a search, to notice when the client disconnects."""
        requests: asyncio.Queue[bytes] = asyncio.Queue()
        responding = asyncio.create_task(self._respond(requests, writer))
        ends = ConnectionError, EOFError, asyncio.LimitOverrunError
        with closing(writer), suppress(*ends):
            try:
                while True:
                    requests.put_nowait(await reader.readuntil())
            finally:
                responding.cancel()

    async def _respond(self, requests: asyncio.Queue[bytes], writer: asyncio.StreamWriter) -> None:
        while True:
            request = await requests.get()
            # An empty line is a health check.
            answer = b"" if request == b"\n" else await self._answer(request)
            if writer.is_closing():
                return
            writer.write(answer + b"\n")

    async def _answer(self, request: bytes) -> bytes:
        begun = time.monotonic()
        try:
            answer = await self._search(request)
        except asyncio.CancelledError:
            _ABANDONED.inc()
            raise
        finally:
            SECONDS.observe(time.monotonic() - begun)
        is_found = answer.startswith(b"[")
        (_FOUND if is_found else _FAILED if answer == FAILED else _LEFT).inc()
        return answer if is_found else UNKNOWN

    async def _search(self, request: bytes) -> bytes:
        """Try the lanes in order. Start again with new searchers, which may have the costs."""
        number = 0
        while number < len(lanes := self._lanes):
            if (answer := await lanes[number].ask(request)) not in (OVER_BUDGET, REPLACED):
                return answer
            number = number + 1 if lanes is self._lanes else 0
        return UNKNOWN
