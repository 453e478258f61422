"""An HTTP connection with the limits, timeouts and smuggling checks that uvicorn lacks.

The parser, llhttp, rejects most ambiguous framing itself. This module handles four cases that it
misses:

- trailers, which uvicorn would add to the headers of a running request;
- a second Transfer-Encoding;
- HTTP versions other than 1.0 and 1.1;
- the body of an upgrade request, which llhttp would parse as the next request.

uvicorn has no public hook for these, so this module extends its internal classes.
"""

import asyncio
import select
from typing import Any, Literal
from urllib.parse import unquote

import httptools
from uvicorn.protocols.http.flow_control import HIGH_WATER_LIMIT
from uvicorn.protocols.http.httptools_impl import (
    STATUS_LINE,
    HttpToolsProtocol,
    RequestResponseCycle,
)

from api.http.traffic import BODY_S, HEAD_S, KEEP_ALIVE_S, LINGER_S, RATE, WRITE_S, Traffic
from api.shared.errors import RequestError, unavailable

URL_LIMIT = 8 * 1024
"""The maximum length of the URL in the request line, in bytes."""
HEAD_LIMIT = 16 * 1024
"""The maximum total size of header names and values, in bytes."""
HEADER_LIMIT = 64
"""The maximum number of headers."""
_MAX_PIPELINED = 32  # the most pipelined requests that may be queued on one connection
# A request that repeats one of these headers is rejected, because a proxy might use the first value
# while we use the last.
_UNREPEATABLE_HEADERS = frozenset(
    b"authorization content-encoding content-length content-profile content-type accept-profile "
    b"host idempotency-key origin transfer-encoding x-api-key x-consistency-token".split()
)


class _RejectedError(Exception):
    """Raised in a parser callback to reject the request. Its arguments are the error code and,
    if the code's own hint would mislead, another hint.
    """


class _LingeringTransport:
    """A transport wrapper whose `close` gives the client time to read the response."""

    def __init__(self, connection: Connection, transport: Any) -> None:
        self.write = transport.write
        self.is_closing = transport.is_closing
        self.close = connection.end


class Connection(HttpToolsProtocol):
    """A connection on the public port. `Traffic` checks its timeouts once a second."""

    server_state: Traffic
    cycle: RequestResponseCycle | None  # type: ignore[assignment]

    def connection_made(self, transport: Any) -> None:
        """Set up the connection, and reject it if the process already has too many."""
        super().connection_made(transport)
        self.traffic = self.server_state
        self._lingering_transport = _LingeringTransport(self, transport)
        self._state: Literal["open", "deaf", "lingering"] = "open"
        # An error to send once the pending responses have been sent.
        self._refusal: RequestError | None = None
        self._since = self.traffic.now
        self._in_head = False
        self._packet = self._began = self._more = self._received = 0
        self._unsent, self._unsent_since = 0, 0.0
        if len(self.connections) > self.traffic.limit:
            self._send(unavailable("The server has too many connections. Retry later.", "PGRST003"))

    def data_received(self, data: bytes | memoryview) -> None:
        """Feed the parser, and reject a malformed or oversized request."""
        if self._state != "open":
            return
        self._packet = len(data)
        if self._in_head:
            self._more += len(data)
        try:
            self.parser.feed_data(data)
        except httptools.HttpParserUpgrade:
            # We do not support protocol upgrades. Answer this request as plain HTTP, and ignore all
            # further input.
            self._state = "deaf"
        except httptools.HttpParserError as error:
            reason = error.__context__
            code, *hints = reason.args if isinstance(reason, _RejectedError) else ("SR036",)
            refusal = self.traffic.refusal(code)
            if hints:
                refusal.body["hint"] = hints[0]
            self._refuse(refusal)
        else:
            if self._in_head and self._more > URL_LIMIT + HEAD_LIMIT:
                self._refuse(self.traffic.refusal("SR034"))

    def eof_received(self) -> bool:  # type: ignore[override]
        """Handle a client that has closed its sending side. Return true to keep the connection
        open, if the client still waits for a response.
        """
        cycle = self.cycle
        waits = (
            self._state != "lingering"
            and cycle is not None
            and not (cycle.response_complete or cycle.more_body)
        )
        if waits and cycle is not None:
            cycle.keep_alive = False
            self._state = "deaf"
        # TLS has no half-close, so a TLS connection always closes.
        return waits and self.transport.can_write_eof()

    # Parser callbacks, in the order in which they are called.

    def on_message_begin(self) -> None:
        """Start the timeout and the size count for the request head."""
        super().on_message_begin()
        self._in_head, self._began, self._more = True, self._packet, 0
        self._since = self.traffic.now

    def on_url(self, url: bytes) -> None:
        """Collect a chunk of the URL, up to its limit."""
        self.url += url
        if len(self.url) > URL_LIMIT:
            raise _RejectedError("SR037")

    def on_header(self, name: bytes, value: bytes) -> None:
        """Collect a header. Trailers are dropped."""
        if self._in_head:
            self.headers.append((name.lower(), value))

    def on_headers_complete(self) -> None:
        """Validate the request head, then start the request or queue it behind earlier ones."""
        headers, parser, scope = self.headers, self.parser, self.scope
        version = parser.get_http_version()
        names = {name for name, _ in headers}
        if (
            self._began + self._more > URL_LIMIT
            or len(headers) > HEADER_LIMIT
            or len(names) != len(headers)
            or version != "1.1"
            or b"host" not in names
            or b"transfer-encoding" in names
            or parser.should_upgrade()
        ):
            self._check_head(version, names)
        parsed = httptools.parse_url(self.url)
        raw_path = parsed.path
        if raw_path is None:  # The URL has no path, as in `GET http://host`.
            raise _RejectedError("SR036")
        path = raw_path.decode("ascii")
        scope["method"] = parser.get_method().decode("ascii")
        scope["http_version"] = version
        scope["path"] = path if "%" not in path else unquote(path)
        scope["raw_path"] = raw_path
        scope["query_string"] = parsed.query or b""
        self._in_head, self._received = False, 0
        self._since = self.traffic.now
        before = self.cycle
        self.cycle = cycle = RequestResponseCycle(
            scope=scope,
            transport=self._lingering_transport,  # type: ignore[arg-type]
            flow=self.flow,
            logger=self.logger,
            access_logger=self.access_logger,
            access_log=False,
            default_headers=self.traffic.default_headers,
            message_event=asyncio.Event(),
            expect_100_continue=b"expect" in names
            and dict(headers)[b"expect"].lower() == b"100-continue",
            keep_alive=version == "1.1"
            and parser.should_keep_alive()
            and not parser.should_upgrade()
            and not self.traffic.is_draining,
            on_response=self.on_response_complete,
        )
        if before is None or before.response_complete:
            self._start_asgi_task(cycle, self.app)
        else:
            self.flow.pause_reading()
            self.pipeline.appendleft((cycle, self.app))

    def on_body(self, body: bytes) -> None:
        """Pass a chunk of the body to the application, and pause reading if it falls behind."""
        cycle = self.cycle
        if cycle is None or cycle.response_complete:
            return
        self._received += len(body)
        cycle.body += body
        if len(cycle.body) > HIGH_WATER_LIMIT:
            self.flow.pause_reading()
        cycle.message_event.set()

    def on_message_complete(self) -> None:
        """Signal to the application that the body is complete."""
        assert self.cycle is not None
        self.cycle.more_body = False
        self.cycle.message_event.set()

    def on_response_complete(self) -> None:
        """Start the next pipelined request, or send the pending error."""
        self.traffic.total_requests += 1
        self._since, self._unsent = self.traffic.now, 0
        if self._state == "lingering" or self.transport.is_closing():
            return
        self.flow.resume_reading()
        if self.pipeline:
            self._start_asgi_task(*self.pipeline.pop())
        elif self._refusal is not None:
            self._send(self._refusal)

    # Methods that `Traffic` and the responses call.

    def check_timeouts(self) -> None:
        """Enforce the timeouts: reject a slow request, and close an idle or stalled connection."""
        now = self.traffic.now
        unsent = self.transport.get_write_buffer_size()
        if unsent:
            if not self._unsent:
                self._unsent, self._unsent_since = unsent, now
            elif now - self._unsent_since > WRITE_S + self._unsent / RATE:
                self.transport.abort()
            return
        self._unsent = 0
        age, cycle = now - self._since, self.cycle
        if self._state == "lingering":
            if age > LINGER_S:
                self._close()
        elif self._in_head:
            if age > HEAD_S:
                self._refuse(self.traffic.refusal("SR035"))
        elif cycle is None:
            if age > HEAD_S:
                self._close()
        elif not cycle.more_body:
            self.close_if_quiet(KEEP_ALIVE_S)
        elif cycle.response_complete:
            if age > LINGER_S:
                self._linger()
        elif not self.pipeline and age > BODY_S + self._received / RATE:
            self._refuse(self.traffic.refusal("SR035"))

    def close_if_quiet(self, seconds: float) -> None:
        """Close the connection if it has been idle for more than `seconds`."""
        cycle = self.cycle
        is_idle = not self._in_head and (
            cycle is None or (cycle.response_complete and not cycle.more_body)
        )
        quiet = self.traffic.now - self._since
        if is_idle and quiet > seconds and not self._unsent and not self._is_readable():
            self._close()

    def shutdown(self) -> None:
        """Prepare for shutdown: turn off keep-alive for the latest request, so that the connection
        closes after its response.
        """
        if self.cycle is not None and not self.cycle.response_started:
            self.cycle.keep_alive = False

    def abandon(self, error: RequestError) -> None:
        """Send this error instead of the application's response. Abort the connection instead if
        there is no request, if the response has already started, or if pipelined requests are
        queued.
        """
        cycle = self.cycle
        if cycle is None or cycle.response_started or self.pipeline:
            self.transport.abort()
        else:
            self._take_from_application(cycle)
            self._send(error)

    def end(self) -> None:
        """Close the connection after a response. If the client may still be sending, first discard
        its input for a while (see LINGER_S).
        """
        if (self.cycle is not None and self.cycle.more_body) or self.pipeline or self._refusal:
            self._linger()
        else:
            self.transport.close()

    def _check_head(self, version: str, names: set[bytes]) -> None:
        """Reject a request head that is too large, or that a proxy might parse differently."""
        headers = self.headers
        size = sum(len(name) + len(value) for name, value in headers)
        if len(headers) > HEADER_LIMIT or size > HEAD_LIMIT:
            raise _RejectedError("SR034")
        received = [name for name, _ in headers if name in _UNREPEATABLE_HEADERS]
        encoding = dict(headers).get(b"transfer-encoding")
        is_chunked = encoding is not None and encoding.strip().lower() == b"chunked"
        if (
            len(received) != len(set(received))
            or version not in ("1.0", "1.1")
            or (version == "1.1" and b"host" not in names)
            or (encoding is not None and (not is_chunked or version == "1.0"))
            or len(self.pipeline) >= _MAX_PIPELINED
        ):
            raise _RejectedError("SR036")
        if self.parser.should_upgrade() and (encoding or b"content-length" in names):
            hint = "A request with a body cannot ask for an upgrade to HTTP/2. Use HTTP/1.1."
            raise _RejectedError("SR036", hint)

    def _refuse(self, error: RequestError) -> None:
        """Reject the current request with this error, and then close the connection.

        The error is sent only after the responses to all earlier pipelined requests.
        """
        self._state, self._in_head = "deaf", False
        cycle = self.cycle
        if cycle is None or (cycle.response_complete and not cycle.more_body):
            self._send(error)
        elif not cycle.more_body:
            self._refusal = error
        elif self.pipeline:  # The error is in the body of a request that is still queued.
            self.pipeline.popleft()
            self._refusal = error
        elif cycle.response_started:
            self._linger()
        else:
            self._take_from_application(cycle)
            self._send(error)

    def _take_from_application(self, cycle: RequestResponseCycle) -> None:
        """Make the application see the client as disconnected, so that it sends nothing."""
        cycle.disconnected = True
        cycle.message_event.set()

    def _send(self, error: RequestError) -> None:
        """Send an error response and close the connection."""
        status, headers, body = error.answer()
        headers += [(b"content-length", b"%d" % len(body)), (b"connection", b"close")]
        lines = [STATUS_LINE[status]]
        for name, value in (*self.traffic.default_headers, *headers):
            lines += [name, b": ", value, b"\r\n"]
        self.transport.write(b"".join([*lines, b"\r\n", body]))
        self._linger()

    def _linger(self) -> None:
        self._state, self._since = "lingering", self.traffic.now
        self.pipeline.clear()
        self.flow.resume_reading()
        # Half-close the connection to signal the end of the response. TLS cannot do that.
        if not self.transport.is_closing() and self.transport.can_write_eof():
            self.transport.write_eof()

    def _close(self) -> None:
        """Close the connection.

        If it is already closing, abort it instead: that means that a TLS client has not completed
        the closing handshake.
        """
        if self.transport.is_closing():
            self.transport.abort()
        else:
            self.transport.close()

    def _is_readable(self) -> bool:
        """Return whether the socket has unread bytes in the kernel's buffer."""
        poll = select.poll()
        poll.register(self.transport.get_extra_info("socket").fileno(), select.POLLIN)
        return bool(poll.poll(0))
