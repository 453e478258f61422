"""A load generator that uses little CPU: it sends raw HTTP/1.1 over keep-alive connections."""

import asyncio
import itertools
import sys
import time
import uuid
from collections.abc import Callable, Coroutine, Sequence
from dataclasses import dataclass, field
from typing import Any, cast

import psycopg


@dataclass
class Load:
    """A fixed number of requests to send. `request(i)` returns the bytes of request number i."""

    request: Callable[[int], bytes]
    count: int
    numbers: itertools.count[int] = field(default_factory=itertools.count)
    answered: int = 0
    latencies: list[float] = field(default_factory=list)
    finished: asyncio.Future[None] = field(
        default_factory=lambda: asyncio.get_running_loop().create_future()
    )

    def next(self) -> bytes | None:
        """Return the next request, or None once all are sent."""
        number = next(self.numbers)
        return self.request(number) if number < self.count else None

    def answer(self, answer: bytes) -> None:
        """Count a response. If it is an error, stop the load by failing `finished`."""
        if self.finished.done():
            return
        # Check the body too, because GraphQL reports errors with status 200.
        if not answer.startswith(b"HTTP/1.1 2") or b'"errors":' in answer:
            self.finished.set_exception(RuntimeError(answer.decode("latin-1")))
            return
        self.answered += 1
        if self.answered == self.count:
            self.finished.set_result(None)


class _Connection(asyncio.Protocol):
    def __init__(self, load: Load) -> None:
        self._load = load
        self._buffer = b""
        self._sent_at = 0.0
        self._is_accepted = False
        self._transport: asyncio.Transport

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # Cast instead of checking the type: uvloop's transport is not an asyncio.Transport
        # subclass.
        self._transport = cast("asyncio.Transport", transport)
        self._send()

    def data_received(self, data: bytes) -> None:
        self._buffer += data
        head, separator, body = self._buffer.partition(b"\r\n\r\n")
        if not separator:
            return
        length = int(head.lower().partition(b"content-length:")[2].partition(b"\r\n")[0] or 0)
        if len(body) >= length:
            self._buffer = b""
            if self._is_accepted:
                self._load.latencies.append(time.perf_counter() - self._sent_at)
            self._is_accepted = True
            self._load.answer(head + b"\n" + body)
            self._send()

    def _send(self) -> None:
        request = self._load.next()
        if request is not None:
            self._sent_at = time.perf_counter()
            self._transport.write(request)

    def connection_lost(self, _error: Exception | None) -> None:
        if not self._load.finished.done():
            self._load.finished.set_exception(RuntimeError("the server closed a connection"))


async def drive(
    ports: Sequence[int], request: Callable[[int], bytes], count: int, connections: int
) -> tuple[float, list[float]]:
    """Send `count` requests, one at a time on each of `connections` connections to each port.

    Return the seconds taken, and the latency of each request. A connection's first latency is left
    out, because it includes the wait for the server to accept the connection.
    """
    loop = asyncio.get_running_loop()
    load = Load(request, count)
    began = time.perf_counter()
    transports = [
        (await loop.create_connection(lambda: _Connection(load), "127.0.0.1", port))[0]
        for _ in range(connections)
        for port in ports
    ]
    await load.finished
    elapsed = time.perf_counter() - began
    for transport in transports:
        transport.close()
    return elapsed, load.latencies


async def until_input_ends(rate: float, call: Callable[[float], Coroutine[Any, Any, None]]) -> None:
    """Start `rate` calls a second until standard input ends, then wait for those in flight.

    No call waits for an earlier one. Each is given the `time.perf_counter` at which it was due.
    """
    ended = asyncio.create_task(asyncio.to_thread(sys.stdin.readline))
    async with asyncio.TaskGroup() as calls:
        due = time.perf_counter()
        while not ended.done():
            calls.create_task(call(due))
            due += 1 / rate
            await asyncio.sleep(max(0, due - time.perf_counter()))


def start_walks(
    db: psycopg.Connection, count: int, lon: float, lat: float
) -> list[tuple[str, str]]:
    """Create `count` users with one journey each, and return the (user, journey) pairs."""
    found = [(str(uuid.uuid4()), str(uuid.uuid4())) for _ in range(count)]
    db.cursor().executemany(
        "insert into core.journeys (user_id, journey_id, cell, started_at, origin)"
        " select %s, %s, st_geohash(p, 5), now(), p from st_point(%s, %s, 4326) as p",
        [(*walk, lon, lat) for walk in found],
    )
    return found
