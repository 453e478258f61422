"""The engine's Unix socket server.

Each request and each response is one line of JSON. Responses are sent in the order of the requests.
"""

import asyncio
import logging
import os
from pathlib import Path
from time import perf_counter
from typing import cast

from prometheus_client import Counter, Histogram

from routing.engine import UNKNOWN, Engine

LONGEST = 2**23
"""The size limit of a request in bytes. A request may list tens of thousands of edges to avoid."""
ANSWERS = Counter(
    "saferoute_routing_answers",
    "Trips that were asked for: found, or left to the search of PostgreSQL.",
    ["outcome"],
)
SECONDS = Histogram(
    "saferoute_routing_seconds",
    "Time to find all walks of a trip. The first ones of an hour take longer: costs change.",
    buckets=(0.0001, 0.0002, 0.0005, 0.001, 0.002, 0.005, 0.02, 0.1, 0.5, 2),
)
_FOUND, _LEFT, _FAILED = (ANSWERS.labels(outcome) for outcome in ("found", "left", "failed"))

logger = logging.getLogger("saferoute.routing")


async def listen(engine: Engine, path: Path) -> asyncio.Server:
    """Listen on the socket at `path`, replacing any socket that an earlier engine left behind."""
    draft = path.with_name(f"{path.name}.{os.getpid()}")
    draft.unlink(missing_ok=True)
    server = await asyncio.get_running_loop().create_unix_server(
        lambda: _Connection(engine), str(draft)
    )
    draft.chmod(0o600)
    draft.replace(path)
    return server


class _Connection(asyncio.Protocol):
    """The connection of one API process."""

    def __init__(self, engine: Engine) -> None:
        self._engine = engine
        self._buffer = bytearray()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # Use a cast instead of an isinstance check, because uvloop's transport is not a subclass of
        # `asyncio.Transport`.
        self._transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        self._buffer += data
        *questions, rest = bytes(self._buffer).split(b"\n")
        if len(rest) > LONGEST:
            self._transport.abort()
            return
        self._buffer = bytearray(rest)
        for question in questions:
            self._answer(question)

    def _answer(self, question: bytes) -> None:
        if not question:  # an empty line is a health check
            self._transport.write(b"\n")
            return
        begun = perf_counter()
        try:
            answer = self._engine.answer(question)
            outcome = _LEFT if answer == UNKNOWN else _FOUND
        except Exception as error:  # Keep serving. The caller falls back to searching in SQL.
            logger.error(
                "[routing.search_failed] A route search failed (%s), so PostgreSQL finds this "
                "route instead. If this recurs, report it as a bug.",
                type(error).__name__,
            )
            answer, outcome = UNKNOWN, _FAILED
        seconds = perf_counter() - begun
        self._transport.write(answer + b"\n")
        # Record metrics after the write, so that the caller does not wait.
        SECONDS.observe(seconds)
        outcome.inc()
