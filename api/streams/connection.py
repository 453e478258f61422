"""A watcher's WebSocket connection."""

import asyncio
import logging
import socket
from collections import deque
from typing import Any, cast

import asyncpg
import orjson
from picows import WSFrame, WSListener, WSMsgType, WSTransport

from api.http.request_log import error_location
from api.shared.errors import RequestError, mistake, unavailable
from api.streams import codes
from api.streams.access import Guest
from api.streams.codes import ClosedError
from api.streams.fan_out import FanOut
from api.streams.frames import parsed_frame
from api.streams.hub import Subscription
from api.streams.metrics import CLOSED
from api.streams.points import Points

FRAME_LIMIT = 64 * 1024
"""Maximum size of an incoming frame, in bytes."""
SLOW_LIMIT = 64 * 1024
"""Maximum bytes buffered for a client before it is disconnected as too slow."""
PING_S = 25
"""Seconds between pings. A client that sends nothing between two pings is disconnected."""
AUTHENTICATION_S = 5
"""Seconds allowed for authentication."""
_CLOSE_S = 2  # Seconds for the client to complete the closing handshake.
# The rate limit for incoming frames: the sustained number per second, and the largest burst.
_RATE, _BURST = 20.0, 200.0
_WAITING = 64  # The maximum number of incoming frames that may wait while another is handled.
_TOPICS = 20
_POINTS = 16  # Maximum record_points calls in flight.
_PING_LENGTH = 100
_TEXT = WSMsgType.TEXT

logger = logging.getLogger("saferoute.live")


class Connection(WSListener):
    """One WebSocket connection. The gateway calls its `check_timeouts` once a second."""

    __slots__ = (
        *("_live", "_recorder", "_connections"),
        *("_authorization", "guest", "_transport", "_buffered", "_limit", "_fragments"),
        *("_frames", "_unread", "_worker", "_points", "_subscriptions", "_tokens", "_filled_at"),
        *("_since", "_ping_at", "_is_heard", "_closing_at"),
    )

    def __init__(
        self,
        live: FanOut,
        recorder: Points,
        connections: set[Connection],
        authorization: bytes,
        now: float,
    ) -> None:
        """`connections` is the gateway's set of open connections. This connection adds itself to
        that set when it opens, and removes itself when it closes. `authorization` is the client's
        Authorization header.
        """
        self._live, self._recorder, self._connections = live, recorder, connections
        self._authorization = authorization
        self.guest: Guest | None = None
        self._limit = SLOW_LIMIT
        self._fragments: bytearray | None = None
        self._frames: deque[dict[str, Any]] | None = None
        self._unread = 0
        self._worker: asyncio.Task[None] | None = None
        self._points: set[asyncio.Task[None]] | None = None
        self._subscriptions: dict[str, Subscription] = {}
        self._tokens = _BURST
        self._filled_at = self._since = now
        self._ping_at = now + PING_S
        self._is_heard = True
        self._closing_at = 0.0
        self._transport: WSTransport

    # Callbacks from picows.

    def on_ws_connected(self, transport: WSTransport) -> None:
        self._transport = transport
        inner = transport.underlying_transport
        # Limit the kernel's send buffer. By default it grows to 4 MB for a client that does not
        # read, which would be 40 GB for 10,000 such clients.
        inner.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, SLOW_LIMIT)
        self._buffered = inner.get_write_buffer_size
        self._connections.add(self)
        self._worker = asyncio.create_task(self._authenticate())

    def on_ws_disconnected(self, transport: WSTransport) -> None:
        for subscription in self._subscriptions.values():
            self._live.hub.unsubscribe(subscription)
        self._subscriptions.clear()
        if self._worker is not None:
            self._worker.cancel()
        self._connections.discard(self)
        self._live.unregister(self)

    def on_ws_frame(self, transport: WSTransport, frame: WSFrame) -> None:
        self._is_heard = True
        kind = frame.msg_type
        if self._closing_at and kind != WSMsgType.CLOSE:
            return
        if kind == WSMsgType.CLOSE:
            if not self._closing_at:
                transport.send_close(frame.get_close_code(), None)
            transport.disconnect()
        elif not self._may_send(frame.payload_size):
            self.close(codes.TOO_MANY)
        elif kind == WSMsgType.PING:
            transport.send_pong(frame.get_payload_as_bytes())
        elif kind == WSMsgType.BINARY:
            self.close(codes.UNSUPPORTED)
        elif kind == _TEXT and frame.fin:
            self._take(frame.get_payload_as_bytes())
        elif kind in (_TEXT, WSMsgType.CONTINUATION):
            self._take_part(frame)

    def pause_writing(self) -> None:
        """Do nothing: `send` detects a slow client when it next sends a message."""

    def resume_writing(self) -> None:
        """Do nothing, because `pause_writing` pauses nothing."""

    # Methods that the hub calls (the hub.Watcher protocol).

    def send(self, _seq: int, message: bytes) -> None:
        """Send the message, or disconnect the client if too much is already buffered."""
        if self._buffered() > self._limit:
            self.cut(codes.TOO_SLOW)
        else:
            self._transport.send(_TEXT, message)

    def waiting(self) -> int:
        """Return the number of bytes in the write buffer."""
        size: int = self._buffered()
        return size

    def revoked(self, share_id: str) -> None:
        """Close the connection if it was authenticated with this share link, which has been revoked
        or has expired.
        """
        guest = self.guest
        if guest is not None and guest.share is not None and guest.share.share_id == share_id:
            self.close(codes.NO_SHARE)

    def denied(self, name: str) -> None:
        """Unsubscribe from a topic that the user may no longer watch, and send an error."""
        self._leave(name)
        self._refuse({"subscribe": name}, self._live.error("SR002", name))

    # Methods that the gateway calls.

    def check_timeouts(self, now: float, clock: float) -> None:
        """Send pings and enforce timeouts. `now` is monotonic time; `clock` is Unix time."""
        if self._closing_at:
            if now - self._closing_at > _CLOSE_S:
                self._transport.disconnect(False)
            return
        guest = self.guest
        if guest is None:
            if now - self._since > AUTHENTICATION_S:
                self.close(codes.BAD_TOKEN, "No token arrived in time. Send it on connecting.")
        elif clock > guest.valid_until and self._worker is None:
            self._worker = asyncio.create_task(self._reauthenticate())
        if now >= self._ping_at:
            if not self._is_heard:
                self.cut(codes.NO_PONG)
                return
            self._is_heard = False
            self._ping_at = now + PING_S
            self._transport.send_ping()
        if self._limit > SLOW_LIMIT and not self._buffered():
            self._limit = SLOW_LIMIT

    def close(self, code: int, reason: str | None = None) -> None:
        """Send a close frame, and give the client time to read it."""
        if not self._closing_at:
            CLOSED.labels(code).inc()
            self._closing_at = asyncio.get_running_loop().time()
            # The cast is safe: picows' enum lacks our close codes, but it accepts any number.
            self._transport.send_close(cast(Any, code), reason or codes.REASONS[code])

    def cut(self, code: int) -> None:
        """Disconnect a client that is not reading, without waiting for the closing handshake."""
        if not self._closing_at:
            if code == codes.NO_PONG:
                CLOSED.labels(code).inc()
                self._closing_at = asyncio.get_running_loop().time()
            else:
                self.close(code)
            self._transport.disconnect(False)

    def abort(self) -> None:
        """Disconnect without sending a close frame."""
        self._transport.disconnect(False)

    def send_json(self, frame: dict[str, Any]) -> None:
        """Encode and send a frame meant only for this client."""
        self.send(0, orjson.dumps(frame))

    async def finish(self) -> None:
        """Wait until all record_points calls in flight have been answered."""
        if self._points:
            await asyncio.wait(self._points)

    # Handling of incoming frames.

    def _may_send(self, size: int) -> bool:
        """Count an incoming frame, and return whether the client is within its rate limit. Before
        authentication, the total number of bytes received is limited too.
        """
        now = asyncio.get_running_loop().time()
        self._tokens = min(self._tokens + (now - self._filled_at) * _RATE, _BURST) - 1
        self._filled_at = now
        if self.guest is None:
            self._unread += size
        return self._tokens >= 0 and self._unread <= FRAME_LIMIT

    def _take_part(self, frame: WSFrame) -> None:
        if self._fragments is None:
            self._fragments = bytearray()
        self._fragments += frame.get_payload_as_bytes()
        if len(self._fragments) > FRAME_LIMIT:
            self.close(codes.TOO_BIG)
        elif frame.fin:
            message, self._fragments = bytes(self._fragments), None
            self._take(message)

    def _take(self, text: bytes) -> None:
        try:
            frame, is_too_deep = parsed_frame(text)
        except ClosedError as refusal:
            self.close(refusal.code)
            return
        if is_too_deep:
            self._refuse_too_deep(frame)
        elif self.guest is not None and "points" in frame:
            self._record(frame)
        elif self.guest is not None and "ping" in frame:
            self._pong(frame["ping"])
        elif self._frames is not None and len(self._frames) >= _WAITING:
            self.close(codes.TOO_MANY)
        else:
            if self._frames is None:
                self._frames = deque()
            self._frames.append(frame)
            if self._worker is None:
                self._worker = asyncio.create_task(self._answer_all())

    async def _authenticate(self) -> None:
        """Authenticate the client, send `hello`, and handle the frames that arrived meanwhile."""
        try:
            guest = await self._live.access.guest(self._authorization)
        except ClosedError as refusal:
            self.close(refusal.code, refusal.reason)
            return
        except RequestError, asyncpg.PostgresError, OSError:
            self.close(codes.TOO_SLOW, "Could not check the token. Reconnect after a pause.")
            return
        if self._closing_at:
            return
        if not self._live.register(self, guest):
            self.close(codes.TOO_SLOW, "This link has too many watchers. Retry later.")
            return
        self.guest, self._unread = guest, 0
        share = guest.share
        self.send_json(
            {
                "type": "hello",
                "user_id": guest.user_id,
                "journey_id": share and share.journey_id,
                "expires_at": share and share.expires_at,
            }
        )
        await self._answer_all()

    async def _reauthenticate(self) -> None:
        """Check the token again, because it may have expired or its key may be revoked."""
        try:
            self.guest = await self._live.access.guest(self._authorization)
        except ClosedError as refusal:
            self.close(refusal.code, refusal.reason)
        except RequestError, asyncpg.PostgresError, OSError:
            pass  # The token cannot be verified now. Retry in a second.
        await self._answer_all()

    async def _answer_all(self) -> None:
        """Handle the queued frames in order."""
        while self._frames and not self._closing_at:
            frame = self._frames.popleft()
            try:
                await self._answer(frame)
            except RequestError as error:
                self._refuse(frame, error)
            except (asyncpg.PostgresError, OSError) as error:
                logger.warning(
                    "[live.query_failed] A watcher's request failed in PostgreSQL (%s). The client "
                    "may retry. If this lasts, run `saferoute status`.",
                    type(error).__name__,
                )
                self._refuse(frame, unavailable("The database is unavailable. Retry shortly."))
            except ClosedError as refusal:
                self.close(refusal.code, refusal.reason)
            except Exception as error:
                logger.error(
                    "[live.internal_error] Could not handle a watcher's request. Report this bug.",
                    extra={"mistake": error_location(error)},
                )
                self._refuse(frame, mistake())
        self._frames = self._worker = None

    async def _answer(self, frame: dict[str, Any]) -> None:
        assert self.guest is not None
        match frame:
            case {"subscribe": str(name)}:
                self._leave(name)
                if len(self._subscriptions) >= _TOPICS:
                    raise self._live.error("SR097", f"Subscribe to at most {_TOPICS} topics.")
                # Lift the limit on buffered output for now, because the snapshot (the topic's
                # current state, which is sent first) may exceed it.
                self._limit = 2**62
                try:
                    subscription = await self._live.subscribe(
                        self, self.guest, name, frame.get("last_seq")
                    )
                finally:
                    self._limit = SLOW_LIMIT + self._buffered()
                self._subscriptions[subscription.topic.name] = subscription
            case {"unsubscribe": str(name)}:
                self._leave(name)
            case {"ack": int(seq)}:
                await self._live.note_received(self.guest, seq)
            case {"points": _}:
                self._record(frame)
            case {"ping": value}:
                self._pong(value)
            case _:
                raise ClosedError(codes.BAD_FRAME)

    def _leave(self, name: str) -> None:
        subscription = self._subscriptions.pop(name.lower(), None)
        if subscription is not None:
            self._live.hub.unsubscribe(subscription)

    def _refuse(self, frame: dict[str, Any], error: RequestError) -> None:
        topic = frame.get("subscribe")
        self.send_json({"type": "error", **error.body, "topic": topic})

    def _refuse_too_deep(self, frame: dict[str, Any]) -> None:
        error, number = self._live.error("SR033"), frame.get("id")
        if "points" in frame and isinstance(number, int | str | None):
            self._send_answer(number, error.status, orjson.dumps(error.body))
        else:
            self._refuse({}, error)

    def _pong(self, value: object) -> None:
        if len(orjson.dumps(value)) > _PING_LENGTH:
            self.close(codes.BAD_FRAME)
        else:
            self.send_json({"type": "pong", "ping": value})

    def _record(self, frame: dict[str, Any]) -> None:
        arguments, number = frame["points"], frame.get("id")
        if not isinstance(arguments, dict) or not isinstance(number, int | str | None):
            self.close(codes.BAD_FRAME)
            return
        if self._points is None:
            self._points = set()
        if len(self._points) >= _POINTS:
            self.close(codes.TOO_MANY)
            return
        task = asyncio.create_task(self._recorded(arguments, number))
        self._points.add(task)
        task.add_done_callback(self._points.discard)

    async def _recorded(self, arguments: dict[str, Any], number: object) -> None:
        self._send_answer(number, *await self._recorder.record(self._authorization, arguments))

    def _send_answer(self, number: object, status: int, body: bytes) -> None:
        head = orjson.dumps({"type": "answer", "id": number, "status": status})
        self.send(0, b'%b,"body":%b}' % (head[:-1], body))
