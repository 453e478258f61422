"""Classification and descriptions of Redis's errors."""

import math
import random
import re

from redis import exceptions

from common.security import tls

_DISCONNECTS = (OSError, exceptions.ConnectionError, RuntimeError)
"""The errors that mean that a connection is closed.

RuntimeError is included because uvloop raises it on a write to a closed connection.
"""
_FAULTS = (*_DISCONNECTS, TimeoutError, exceptions.TimeoutError)
CHECK_ERRORS = (*_FAULTS, exceptions.RedisError, exceptions.RedisClusterException)
FAILURES = (*_FAULTS, exceptions.ResponseError, exceptions.SlotNotCoveredError)
_REFUSALS = (
    exceptions.ClusterError,
    exceptions.TryAgainError,
    exceptions.OutOfMemoryError,
    exceptions.ReadOnlyError,
)
_OUTAGES = ("MISCONF", "NOREPLICAS", "BUSY ")
_FORBIDDEN = re.compile(
    r"ACL failure|user executing the script|not allowed|not supported"
    r"|(unknown|unsupported) (\w+ )?command|command.* disabled",
    re.IGNORECASE,
)
"""The wordings of a forbidden command. Redis gives these errors no code of their own."""


def is_stale(error: BaseException) -> bool:
    """Return whether the error calls for new connections to the node.

    After a hosted Redis fails over, the old connections lead to a read-only replica.
    """
    is_broken = isinstance(error, (*_DISCONNECTS, exceptions.ReadOnlyError))
    return is_broken and not isinstance(error, TimeoutError)


def is_forbidden(error: BaseException) -> bool:
    """Return whether an ACL or the provider forbids the command, or one that its script calls."""
    if not isinstance(error, exceptions.ResponseError) or _is_outage(error):
        return False  # A full server also says that a command is "not allowed".
    return isinstance(error, exceptions.NoPermissionError) or bool(_FORBIDDEN.search(str(error)))


def is_unavailable(error: exceptions.ResponseError) -> bool:
    """Return whether the error means that the node is unavailable, not that the command is bad."""
    return _is_outage(error) or is_forbidden(error)


def _is_outage(error: exceptions.ResponseError) -> bool:
    return isinstance(error, _REFUSALS) or str(error).startswith(_OUTAGES)


def describe(error: BaseException) -> str:
    """Describe a Redis failure for an operator."""
    if (untrusted := tls.refusal(error)) is not None:
        return untrusted
    if is_forbidden(error):  # Redis's own message can quote keys and arguments.
        return "the server refuses a command that Safe Route needs (run `saferoute check`)"
    match error:
        case exceptions.AuthenticationError():
            return "the password was rejected (check SAFEROUTE_REDIS_PASSWORD or the Redis URL)"
        case exceptions.BusyLoadingError():
            return "the server is still loading its data"
        case TimeoutError() | exceptions.TimeoutError():
            return "the server did not respond in time"
        case OSError() | exceptions.ConnectionError() | RuntimeError():
            return "the connection was refused or closed"
        case exceptions.OutOfMemoryError():
            return "the server is full (raise its maxmemory)"
    return str(error)


class Backoff:
    """The pauses between checks of nodes with TLS, which grow while the trouble lasts.

    Each check that times out costs new handshakes. Those of all processes together can keep a slow
    node slow.
    """

    LONGEST_S = 2.0
    CALM_S = 10.0
    """Trouble is new after this long without any, so that a flapping node keeps its long pauses."""

    def __init__(self) -> None:
        self._first = self._last = -math.inf

    def pause_s(self, now: float) -> float:
        """Note a failed check, and return up to a tenth of the time since the trouble began."""
        if now - self._last > self.CALM_S:
            self._first = now
        self._last = now
        longest_s = min(self.LONGEST_S, (now - self._first) / 10)
        return random.uniform(longest_s / 2, longest_s)  # noqa: S311
