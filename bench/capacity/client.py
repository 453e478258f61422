"""A minimal HTTPS client, and the statistics of its calls.

The client must use little CPU, because it runs on the same machine as the server being measured.
"""

import asyncio
import ssl
import time
from collections import Counter, defaultdict
from dataclasses import dataclass, field
from typing import NamedTuple, cast

import httptools

_POST = (
    b"POST %b HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
    b"Accept-Encoding: gzip\r\n%bContent-Length: %d\r\n\r\n%b"
)
_REQUESTS_A_CONNECTION = 900
"""Replace a connection after this many requests, before nginx closes it at 1,000."""
LOST = 0
"""The status of a call whose connection ended without a response."""
TLS = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
"""The client does not verify the certificate, because that is the phone's work."""
TLS.check_hostname, TLS.verify_mode = False, ssl.CERT_NONE
# Phones use X25519, which not every Python can select. P-256 costs slightly more. A system may
# prefer P-384, which costs twenty times as much.
TLS.set_ecdh_curve("prime256v1")


def post(name: str, headers: bytes, body: bytes) -> bytes:
    """Return the request for an API function, or for the path `name` if it begins with "/"."""
    path = name if name.startswith("/") else f"/rpc/{name}"
    return _POST % (path.encode(), headers, len(body), body)


class Response(NamedTuple):
    """The parts of an HTTP response that the load generator uses."""

    status: int
    body: bytes = b""
    has_retry_after: bool = False


@dataclass
class Record:
    """Statistics of the calls that ended during one measurement, by kind of call."""

    seconds: defaultdict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    """The latencies of successful calls, measured from each call's scheduled start."""
    refused: defaultdict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    """The latencies of calls that got 503 with Retry-After."""
    failures: Counter[str] = field(default_factory=Counter)
    """The number of unsuccessful calls, including those in `refused`, by kind and reason."""
    messages: int = 0
    """The number of position messages that watchers received."""
    overdue_s: list[float] = field(default_factory=list)
    """Samples of how long the oldest check of a walk, or step of an alert, had been due."""

    def add(self, kind: str, due: float, response: Response, ended: float | None = None) -> None:
        """Record a call that was scheduled at `due` on the monotonic clock, and has `ended`.

        By default it has ended just now.
        """
        seconds = (ended or time.monotonic()) - due
        if 200 <= response.status < 300:
            self.seconds[kind].append(seconds)
            return
        if response.status == 503 and response.has_retry_after:
            self.refused[kind].append(seconds)
        self.failures[f"{kind}: {response.status} {response.body[:110].decode('latin-1')}"] += 1


class _Connection(asyncio.Protocol):
    count = 0
    """The number of open connections."""

    def __init__(self) -> None:
        self._parser = httptools.HttpResponseParser(self)
        self._response: asyncio.Future[Response] | None = None
        self._body = b""
        self._has_retry_after = False
        self.requests = 0

    def send(self, request: bytes) -> asyncio.Future[Response]:
        self.requests += 1
        self._body, self._has_retry_after = b"", False
        self._response = asyncio.get_running_loop().create_future()
        self.transport.write(request)
        return self._response

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        _Connection.count += 1
        self.transport = cast("asyncio.Transport", transport)

    def data_received(self, data: bytes) -> None:
        self._parser.feed_data(data)

    def on_header(self, name: bytes, _value: bytes) -> None:
        if len(name) == 11 and name.lower() == b"retry-after":
            self._has_retry_after = True

    def on_body(self, body: bytes) -> None:
        self._body += body

    def on_message_complete(self) -> None:
        self._end(Response(self._parser.get_status_code(), self._body, self._has_retry_after))

    def connection_lost(self, _error: Exception | None) -> None:
        _Connection.count -= 1
        self._end(Response(LOST))

    def _end(self, response: Response) -> None:
        if self._response is not None and not self._response.done():
            self._response.set_result(response)


class Client:
    """One phone's keep-alive connections to the gateway, with one for each call in flight."""

    _opening = 0

    def __init__(self, port: int, address: str) -> None:
        """Create a client that connects on demand, from the loopback address `address`."""
        self.port, self.address = port, address
        self._idle: list[tuple[float, _Connection]] = []

    async def connect(self) -> None:
        """Open a connection for later calls. If that fails, the next call tries again."""
        if connection := await self._new_connection():
            self._idle.append((time.monotonic(), connection))

    async def send(self, request: bytes, most_open: int | None = None) -> Response:
        """Send a raw HTTP request and return its response.

        If no connection is idle, open a new one instead of waiting, unless all clients together
        already have `most_open`.
        """
        connection = self._idle_connection()
        if connection is None and most_open and _Connection.count + Client._opening >= most_open:
            return Response(LOST, b"not sent: `ulimit -Hn` is too low")
        connection = connection or await self._new_connection()
        if connection is None:
            return Response(LOST)
        try:
            response = await connection.send(request)
        except asyncio.CancelledError:
            connection.transport.close()
            raise
        if connection.requests < _REQUESTS_A_CONNECTION:
            self._idle.append((time.monotonic(), connection))
        else:
            connection.transport.close()
        return response

    def close(self) -> None:
        """Close the idle connections."""
        while self._idle:
            self._idle.pop()[1].transport.close()

    async def _new_connection(self) -> _Connection | None:
        Client._opening += 1
        try:
            _, connection = await asyncio.get_running_loop().create_connection(
                _Connection, "127.0.0.1", self.port, ssl=TLS, local_addr=(self.address, 0)
            )
        except OSError:
            return None
        finally:
            Client._opening -= 1
        return connection

    def _idle_connection(self) -> _Connection | None:
        while self._idle:
            since, connection = self._idle.pop()
            # Do not reuse a connection that has been idle for 60 s. nginx closes it after 75 s, and
            # a request sent at that moment would fail.
            if time.monotonic() - since < 60 and not connection.transport.is_closing():
                return connection
            connection.transport.close()
        return None
