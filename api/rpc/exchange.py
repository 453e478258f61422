"""What the stages of one request to `/rpc` share."""

from dataclasses import dataclass

from starlette.requests import Request
from starlette.types import Receive

from api.http.request_log import Call as Running
from api.shared.errors import Headers

PREFIX = "/rpc/"
SUPABASE_PREFIX = "/rest/v1"
"""Supabase's clients put this before every path."""
KEY_HEADER = b"idempotency-key"


@dataclass(slots=True)
class Exchange:
    """A request, and the response headers that its stages have collected."""

    method: str
    path: str
    query: bytes
    received: dict[bytes, bytes]
    """The request's headers."""
    receive: Receive
    client: str
    """The caller's IP address."""
    running: Running
    """The request's entry in the log and the metrics."""
    headers: Headers
    least_timeout: float = 0
    """Seconds that the call may take, even if the caller's role has a shorter timeout."""

    @classmethod
    def of(cls, request: Request) -> Exchange:
        """Take the parts of a request that the stages need."""
        scope, running = request.scope, request.state.call
        return cls(
            scope["method"],
            scope["path"].removeprefix(SUPABASE_PREFIX),
            scope["query_string"],
            running.headers,
            request.receive,
            scope["client"][0] if scope["client"] else "",
            running,
            [],
        )
