"""Lets a request or job that cannot do without Redis, such as a sign-in, outwait a short stall.

On a busy machine, Redis sometimes misses its timeout of 50 ms. Most requests then go on without it.
The others wait instead of retrying, because a retry could count one attempt twice.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar

_EXTENSION_S = 1.0
_extra_s = ContextVar("redis_extra_s", default=0.0)


@contextmanager
def extended_timeout() -> Iterator[None]:
    """Give each command in the block a second more, and let it wait for a node that seems hung."""
    token = _extra_s.set(_EXTENSION_S)
    try:
        yield
    finally:
        _extra_s.reset(token)


def extra_s() -> float:
    """Return the seconds that the current task adds to the timeout of a command."""
    return _extra_s.get()
