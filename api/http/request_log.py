"""Metrics for every request, and log lines for failed, unauthorized and slow ones."""

import logging
import re
from dataclasses import dataclass, field
from time import monotonic, perf_counter
from typing import Any

import orjson
from prometheus_client import Histogram
from starlette.types import Scope

from api.http.trace import Trace
from api.shared.metrics import DURATIONS, ERRORS, IN_FLIGHT, SOS_DATABASE_ERRORS

UNKNOWN = "unknown"
"""The metrics label for requests to functions that do not exist. Using the requested name instead
would let clients create any number of time series.
"""
_SLOW = 1.0  # Requests that take longer than this many seconds are logged.
_REFUSED = (401, 403)
_MAX_LINES = 100  # the maximum log lines per second; more would slow down the responses

_OUR_ERROR_CODE = re.compile(r"SR[0-9]{3}|PGRST[0-9]{3}")
_SQLSTATE = re.compile(r"[0-9A-Z]{5}")

logger = logging.getLogger("saferoute.requests")


@dataclass(slots=True)
class Call:
    """A request in progress."""

    headers: dict[bytes, bytes]
    trace: Trace
    began: float = field(default_factory=perf_counter)
    function: str = ""
    """The label in metrics and logs, such as an SQL function. The default is the route's path."""
    mistake: str | None = None
    """The type and location of an unexpected exception in our own code."""
    is_shed: bool = False
    """Whether load shedding refused the request. Such a request is counted but not logged, because
    logging would take CPU time from the remaining requests.
    """


class RequestLog:
    """Counts, times and logs requests. This costs 3 µs of CPU per request."""

    def __init__(self) -> None:
        self._in_flight = 0
        self._durations: dict[tuple[str, int], Histogram] = {}
        self._second = 0.0
        self._lines = self._dropped = 0
        IN_FLIGHT.set_function(lambda: self._in_flight)

    def began(self, scope: Scope) -> Call:
        """Start timing a request. Call `ended` afterwards."""
        self._in_flight += 1
        headers = dict(scope["headers"])
        return Call(headers, Trace.of(headers))

    def ended(self, call: Call, status: int, body: bytes) -> None:
        """Record a finished request. `body` is read only if the status is an error."""
        self._in_flight -= 1
        call.function = call.function or UNKNOWN
        seconds = perf_counter() - call.began
        kind = status // 100
        durations = self._durations.get((call.function, kind))
        if durations is None:
            durations = DURATIONS.labels(call.function, f"{kind}xx")
            self._durations[call.function, kind] = durations
        durations.observe(seconds)
        error = {} if kind < 4 else _error(body)
        if error:
            code = _error_label(error.get("code"))
            ERRORS.labels(call.function, code).inc()
            # Count unexpected database errors of `raise_sos` in a separate metric. An error such as
            # a missing table or a violated constraint gives a 4xx status, so an alarm on 5xx
            # responses would miss it.
            if call.function == "raise_sos" and code.endswith("xxx") and status not in _REFUSED:
                SOS_DATABASE_ERRORS.inc()
        if not call.is_shed and (kind == 5 or seconds > _SLOW or status in _REFUSED):
            self._log(call, status, error, seconds)

    def _log(self, call: Call, status: int, error: dict[str, Any], seconds: float) -> None:
        if monotonic() - self._second > 1:
            self._second, self._lines = monotonic(), 0
        self._lines += 1
        if self._lines > _MAX_LINES:
            self._dropped += 1
            return
        fields: dict[str, object] = {
            "request_id": call.trace.request_id,
            "trace_id": call.trace.trace_id,
            "function": call.function,
            "status": status,
            "duration_ms": round(seconds * 1000, 1),
        }
        if error:
            fields["code"] = error.get("code")
            # Messages of 4xx errors may quote the request, so they are not logged.
            if status >= 500:
                fields["error"] = error.get("message")
        if call.mistake:
            fields["mistake"] = call.mistake
        if self._dropped:
            fields["lines_dropped"], self._dropped = self._dropped, 0
        if status >= 500:
            logger.error("[request.failed] A request failed with a server error.", extra=fields)
        elif status in _REFUSED:
            logger.warning("[request.refused] Refused an unauthorized request.", extra=fields)
        else:
            logger.warning(
                "[request.slow] A request took more than a second. If this recurs, "
                "check the load on PostgreSQL.",
                extra=fields,
            )


def _error(body: bytes) -> dict[str, Any]:
    """Parse an error response. Return an empty dict if the body is not a JSON object."""
    try:
        error = orjson.loads(body)
    except ValueError:
        return {}
    return error if isinstance(error, dict) else {}


def _error_label(code: object) -> str:
    """Return the metrics label for an error code. Our own codes are used unchanged. Any other
    SQLSTATE is reduced to its class, such as `23xxx`, to limit the number of time series.
    """
    if not isinstance(code, str):
        return "none"
    if _OUR_ERROR_CODE.fullmatch(code):
        return code
    return f"{code[:2]}xxx" if _SQLSTATE.fullmatch(code) else "none"


def error_location(error: BaseException) -> str:
    """Return an exception's type and location. Its message is omitted: it may quote the request."""
    trace = error.__traceback__
    while trace is not None and trace.tb_next is not None:
        trace = trace.tb_next
    if trace is None:
        return type(error).__name__
    code = trace.tb_frame.f_code
    return f"{type(error).__name__} in {code.co_qualname}, line {trace.tb_lineno}"
