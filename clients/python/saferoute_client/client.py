"""The WebSocket client. All topics share one connection, which reconnects and resumes."""

import asyncio
import contextlib
import itertools
import json
import random
from collections.abc import AsyncGenerator, Awaitable, Callable, Iterable, Mapping
from types import TracebackType
from typing import Any, Self

import httpx
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, InvalidHandshake, InvalidStatus

from saferoute_client.errors import (
    BUSY,
    REFUSALS,
    UNAUTHORIZED,
    LiveError,
    RefusedError,
    refusal_of_status,
)
from saferoute_client.messages import READERS, Message
from saferoute_client.watches import Watch

_FIRST_PAUSE_S, _LONGEST_PAUSE_S = 0.5, 30.0
_PING_S = 20.0
"""The ping interval and ping timeout. They detect a dead gateway even if TCP does not."""
_CLOSE_S = 1.0
"""Timeout of the closing handshake, which a hung gateway never completes."""
_CALLS = 16  # The most send_points calls in flight that the gateway allows.
_FRAME_BYTES = 60_000  # The gateway closes the connection after a frame of 64 kB.
_REFUSED = "SR"
"""The prefix of the error codes with which the gateway refuses a topic for good."""

Token = str | Callable[[], Awaitable[str]]


async def authorization(token: Token) -> dict[str, str]:
    """Return the header for a new connection. A function is asked for a fresh token.

    Raises ConnectionError if the function's request may succeed later, so that the caller retries.
    """
    try:
        return {"Authorization": f"Bearer {token if isinstance(token, str) else await token()}"}
    except Exception as error:
        # httpx and requests keep the status in `response`; aiohttp and SafeRouteError in `status`.
        status = getattr(getattr(error, "response", None), "status_code", None)
        status = getattr(error, "status", status)
        if isinstance(status, int) and refusal_of_status(status) is None:
            raise ConnectionError("Could not get a token.") from error
        raise


def _split(points: Iterable[Mapping[str, Any]]) -> list[list[dict[str, Any]]]:
    """Divide points into batches that fit into a frame. Raises RefusedError if one alone cannot."""
    batches: list[list[dict[str, Any]]] = [[]]
    room = _FRAME_BYTES
    for point in map(dict, points):
        if (size := len(json.dumps(point)) + len(", ")) > _FRAME_BYTES:
            raise RefusedError(1009, "a point is too large for a frame")
        if size > room:
            batches.append([])
            room = _FRAME_BYTES
        batches[-1].append(point)
        room -= size
    return batches


class LiveClient:
    """A connection to a live gateway. Use it with `async with`.

    If the connection closes or hangs, the client reconnects with exponential backoff (up to 30 s)
    and full jitter, so that the watchers of a failed gateway do not all return at once. Each topic
    resumes after the last delivered message, so every alert is delivered once and in order.
    """

    def __init__(self, url: str, *, token: Token) -> None:
        """`url` looks like `wss://example.org/live`. `token` is an access token or a share token.

        Access tokens expire. Pass an async function instead of a string to supply a fresh token for
        each connection.
        """
        self._url = url
        self._token = token
        self._watches: dict[str, Watch] = {}
        self._calls: dict[int, tuple[dict[str, Any], asyncio.Future[Any]]] = {}
        self._room = asyncio.Semaphore(_CALLS)
        self._numbers = itertools.count(1)
        self._seen = 0
        self._connection: ClientConnection | None = None
        self._failures = 0  # Consecutive connections that delivered nothing.
        self._requested_pause: float | None = None  # Delay requested by a stopping gateway.
        self._failure: Exception | None = None
        self._runner: asyncio.Task[None] | None = None

    async def __aenter__(self) -> Self:
        """Start connecting in the background. Calls wait until the connection is open."""
        self._runner = asyncio.create_task(self._run())
        return self

    async def __aexit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        """Close the connection. Pending calls raise LiveError."""
        assert self._runner is not None
        self._runner.cancel()
        await asyncio.wait([self._runner])
        self._fail(LiveError("the client is closed"))

    async def watch(
        self, *topics: str, since: Mapping[str, int] | None = None
    ) -> AsyncGenerator[Message]:
        """Yield the messages of `user:<id>` (alerts) and `journey:<id>` (positions, states).

        `since` maps a topic to the last `seq` seen earlier. Without it, a topic starts with
        everything that the gateway has stored. A topic can have only one `watch` at a time. Raises
        RefusedError.
        """
        self._raise_failure()
        topics = tuple(dict.fromkeys(map(str.lower, topics)))  # as the gateway spells them
        if twice := self._watches.keys() & set(topics):
            raise ValueError(f"watched already: {', '.join(sorted(twice))}")
        watch = Watch(topics, {topic.lower(): seq for topic, seq in (since or {}).items()})
        self._watches.update(dict.fromkeys(topics, watch))
        try:
            await self._subscribe(topics)
            while True:
                await watch.wait()
                while (message := watch.read()) is not None:
                    yield message
                await self._subscribe(watch.behind)
        finally:
            for topic in topics:
                del self._watches[topic]
                await self._send({"unsubscribe": topic})

    async def ack(self, seq: int) -> None:
        """Confirm that the user has seen their alerts up to `seq`. The walker can see
        this receipt.
        """
        self._raise_failure()
        self._seen = max(self._seen, seq)
        await self._send({"ack": self._seen})

    async def send_points(self, journey_id: str, points: Iterable[Mapping[str, Any]]) -> Any:
        """Record positions, and return the result of `record_points`.

        If the connection closes before the response, they are sent again after reconnecting. Use
        `asyncio.timeout` to limit the wait. Raises RefusedError, or LiveError if a retry may
        succeed.
        """
        first, *others = _split(points)
        total, sent = await self._send_batch(journey_id, first), len(first)
        for batch in others:
            result = await self._send_batch(journey_id, batch)
            total["accepted"] += result["accepted"]
            total["duplicates"] += result["duplicates"]
            total["quarantined"] += [
                {**each, "index": sent + each["index"]} for each in result["quarantined"]
            ]
            sent += len(batch)
        return total

    async def _send_batch(self, journey_id: str, points: list[dict[str, Any]]) -> Any:
        self._raise_failure()
        number = next(self._numbers)
        frame = {"points": {"journey_id": journey_id, "points": points}, "id": number}
        async with self._room:
            answer = asyncio.get_running_loop().create_future()
            self._calls[number] = frame, answer
            try:
                await self._send(frame)
                return await answer
            finally:
                del self._calls[number]

    async def _run(self) -> None:
        try:
            while True:
                await self._connect_once()
                requested, self._requested_pause = self._requested_pause, None
                await asyncio.sleep(pause(self._failures) if requested is None else requested)
                self._failures += 1
        except Exception as error:
            self._fail(error)

    async def _connect_once(self) -> None:
        """Run one connection until it closes. Raise RefusedError if reconnecting cannot help."""
        try:
            await self._connect()
        except RefusedError as refusal:
            if refusal.code != UNAUTHORIZED or isinstance(self._token, str) or self._failures:
                raise
        except OSError, InvalidHandshake, ConnectionClosed, httpx.TransportError:
            pass  # The gateway, or the API that renews tokens, is down or busy, so reconnect.

    async def _connect(self) -> None:
        headers = await authorization(self._token)
        try:
            async with connect(
                self._url,
                additional_headers=headers,
                compression=None,
                ping_interval=_PING_S,
                ping_timeout=_PING_S,
                close_timeout=_CLOSE_S,
            ) as connection:
                await self._serve(connection)
        except InvalidStatus as error:
            raise refusal_of_status(error.response.status_code) or error from error
        except ConnectionClosed as closed:
            if closed.rcvd is not None and closed.rcvd.code in REFUSALS:
                raise RefusedError(closed.rcvd.code, closed.rcvd.reason) from closed
            raise

    async def _serve(self, connection: ClientConnection) -> None:
        """Resend subscriptions and pending calls, then handle incoming frames."""
        self._connection = connection
        try:
            await self._subscribe(tuple(self._watches))
            if self._seen:
                await self._send({"ack": self._seen})
            for frame, _ in tuple(self._calls.values()):
                await self._send(frame)
            while True:
                self._take(json.loads(await connection.recv()))
        finally:
            self._connection = None

    def _take(self, frame: Mapping[str, Any]) -> None:
        kind, topic = frame["type"], frame.get("topic")
        watch = self._watches.get(topic) if topic else None
        if kind not in ("hello", "error", "bye"):
            self._failures = 0
        if kind == "bye":
            self._requested_pause = frame["reconnect_after_ms"] / 1000
        elif kind == "answer":
            self._answer(frame)
        elif watch is None or topic is None:
            pass
        elif kind == "subscribed":
            watch.begin(topic)
        elif kind == "error":
            if not frame["code"].startswith(_REFUSED):
                # The gateway is overloaded or has no database, so reconnect after a pause.
                raise ConnectionError(frame["message"])
            watch.fail(RefusedError(frame["code"], frame["message"]))
        elif read := READERS.get(kind):
            watch.take(read(frame))

    def _answer(self, frame: Mapping[str, Any]) -> None:
        _, answer = self._calls.get(frame["id"], (None, None))
        if answer is None or answer.done():
            return
        status, body = frame["status"], frame["body"]
        if status < 400:
            answer.set_result(body)
        elif status in BUSY:
            answer.set_exception(LiveError(f"busy, try again later: {body['message']}"))
        else:
            answer.set_exception(RefusedError(body["code"], body["message"]))

    async def _subscribe(self, topics: Iterable[str]) -> None:
        for topic in topics:
            if topic in self._watches:
                await self._send(self._watches[topic].ask(topic))

    async def _send(self, frame: Mapping[str, Any]) -> None:
        """Send the frame, or skip it while disconnected: the next connection resends what is
        pending.
        """
        if self._connection is not None:
            with contextlib.suppress(ConnectionClosed):
                await self._connection.send(json.dumps(frame))

    def _raise_failure(self) -> None:
        if self._failure is not None:
            raise self._failure

    def _fail(self, failure: Exception) -> None:
        if self._failure is None:
            self._failure = failure
        for watch in self._watches.values():
            watch.fail(self._failure)
        for _, answer in self._calls.values():
            if not answer.done():
                answer.set_exception(self._failure)


def pause(failures: int) -> float:
    """Return a random delay in seconds before reconnecting (backoff with full jitter)."""
    longest = min(_LONGEST_PAUSE_S, _FIRST_PAUSE_S * 2 ** min(failures, 10))
    return random.uniform(0, longest)  # noqa: S311
