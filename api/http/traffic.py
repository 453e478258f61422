"""State shared by all connections of a process: the clock, the limits and the draining flag."""

import time
from collections.abc import Callable

from uvicorn.server import ServerState

from api.shared.errors import RequestError

HEAD_S = 10
"""The timeout for receiving a request's line and headers, in seconds. For a connection's first
request, it starts when the client connects.
"""
BODY_S = WRITE_S = 30
"""Base timeouts for receiving a body and sending a response, in seconds. `RATE` extends them."""
RATE = 4096
"""The slowest supported transfer rate, in bytes per second. The timeouts for a request body and a
response grow by one second for every `RATE` bytes.
"""
KEEP_ALIVE_S = 75
"""Idle timeout between requests, in seconds. It exceeds the proxy's (60 in nginx), so that the
proxy closes first and never sends a request on a connection that we are closing.
"""
LINGER_S = 2
"""How many seconds to read and discard input after rejecting a request. Closing with unread input
would make the kernel reset the connection, and the client would never see the error.
"""
QUIET_S = 1
"""Idle timeout during shutdown, in seconds."""


class Traffic(ServerState):
    """The state shared by all connections of the process. Their timeouts are checked together, once
    a second.

    One loop over all connections is cheaper than timers: it costs 0.4 µs per connection, while a
    timer per request would cost 5 % of the request's CPU.
    """

    def __init__(
        self, refusal: Callable[[str], RequestError], limit: int, end_streams: Callable[[], None]
    ) -> None:
        """`refusal` looks up one of our errors by code, `limit` is the maximum number of
        connections, and `end_streams` closes the streaming responses.
        """
        super().__init__()
        self.refusal = refusal
        self.limit = limit
        self._end_streams = end_streams
        self.is_draining = False
        self.now = time.monotonic()

    def check_timeouts(self) -> None:
        """Update the clock and enforce every connection's timeouts."""
        self.now = time.monotonic()
        for connection in tuple(self.connections):
            connection.check_timeouts()  # type: ignore[union-attr]

    def drain(self) -> None:
        """Start draining: close each connection after its next response, and end all streams."""
        self.is_draining = True
        for connection in self.connections:
            connection.shutdown()
        self._end_streams()

    def close_quiet(self) -> None:
        """Close the idle connections."""
        self.now = time.monotonic()
        for connection in tuple(self.connections):
            connection.close_if_quiet(QUIET_S)  # type: ignore[union-attr]

    def abandon(self, error: RequestError) -> None:
        """Fail all running requests with this error."""
        for connection in tuple(self.connections):
            connection.abandon(error)  # type: ignore[union-attr]
