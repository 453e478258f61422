"""Request and trace ids, which identify a request in our logs, PostgreSQL and other services."""

import re
from collections.abc import Mapping
from random import getrandbits
from typing import NamedTuple

REQUEST_ID = b"x-request-id"
_SAFE_REQUEST_ID = re.compile(rb"(?=[0-9_-]{0,63}[A-Za-z])[A-Za-z0-9_-]{1,64}")
"""The request ids that we accept from clients. They need no quoting in logs or headers, and must
contain a letter so that a phone number is never logged as an id.
"""
_TRACEPARENT = re.compile(
    rb"(?!ff)[0-9a-f]{2}-(?!0{32})([0-9a-f]{32})-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}"
)


class Trace(NamedTuple):
    """The ids of one request."""

    request_id: str
    """The client's `X-Request-Id` if it is safe to use, otherwise the trace id."""
    trace_id: str
    """The W3C Trace Context id: 32 hexadecimal digits."""
    traceparent: str
    """The `traceparent` header, which is passed unchanged to the services that we call."""

    @classmethod
    def of(cls, received: Mapping[bytes, bytes]) -> Trace:
        """Take the ids from the request headers, or generate them (which costs 1 µs)."""
        parent = received.get(b"traceparent")
        known = _TRACEPARENT.fullmatch(parent) if parent else None
        if known is not None and parent is not None:
            trace_id, traceparent = known[1].decode(), parent.decode()
        else:
            trace_id = f"{getrandbits(128):032x}"
            traceparent = f"00-{trace_id}-{getrandbits(64):016x}-00"
        request_id = received.get(REQUEST_ID)
        if request_id is not None and _SAFE_REQUEST_ID.fullmatch(request_id):
            return cls(request_id.decode(), trace_id, traceparent)
        return cls(trace_id, trace_id, traceparent)
