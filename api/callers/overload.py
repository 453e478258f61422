"""Load shedding: while a process cannot keep up, it refuses its least important calls at once.

Overload is measured by how long calls wait at present, either in this process's event loop or in
the queue for a database connection. Each endpoint class tolerates a different delay: searches and
tiles are refused first, then other reads, and uploads of positions last.

Classes that are not in `_TOLERATED_S` are never refused. They cover calls for help, sign-in, and
the writes that start a walk, check in or end a walk. Losing one of those writes would cause a false
alarm.
"""

import asyncio
import logging
import math
import statistics
import time
from collections import deque
from collections.abc import Callable

from prometheus_client import Counter

from api.shared.errors import OverloadedError

_TOLERATED_S = {
    **dict.fromkeys(("routes", "tiles", "analyses", "documents"), (0.1, 2.5)),
    "reads": (0.15, 3.5),
    **dict.fromkeys(("ingest", "trackers"), (0.2, math.inf)),
}
"""The event loop's lag and the wait for a connection that each endpoint class tolerates.

A call pays the lag at each of its many steps. The waits outlast a database stall of 2 s. Positions
are stored in batches, so refusing some would hardly relieve the database.
"""
NEVER_SHED = frozenset({"help_nearby"})
"""Functions that are never refused, whatever their endpoint class, because somebody in danger needs
them.
"""
_SAMPLE_S, _SAMPLES = 0.1, 21
"""A lag counts only if most of these samples show it, so that catching up after a stall is free."""
_CALM_S = 5.0
"""The log reports the end of an overload when no call has been refused for this many seconds."""

SHED = Counter(
    "saferoute_shed_calls", "Calls that were refused with 503 because of overload.", ["class"]
)

logger = logging.getLogger("saferoute.api")


class Overload:
    """Measures the delay of this process, and decides which calls to refuse."""

    def __init__(self, queue_delay: Callable[[], float]) -> None:
        """`queue_delay` returns the seconds that a read now waits for a database connection."""
        self._queue_delay = queue_delay
        self._lags = deque([0.0] * _SAMPLES, _SAMPLES)
        self._lag_s = 0.0
        self._refused_at: float | None = None
        self._timer: asyncio.TimerHandle | None = None

    def open(self) -> None:
        """Start sampling the event loop's lag."""
        self._schedule()

    def close(self) -> None:
        """Stop sampling."""
        if self._timer is not None:
            self._timer.cancel()

    def check(self, endpoint_class: str, function: str = "") -> None:
        """Raise 503 with Retry-After if a call of this class must be refused now."""
        if endpoint_class not in _TOLERATED_S or function in NEVER_SHED:
            return
        lag_s, wait_s = _TOLERATED_S[endpoint_class]
        if self._lag_s <= lag_s and self._queue_delay() <= wait_s:
            return
        if self._refused_at is None:
            logger.warning(
                "[overload.began] This API process is overloaded, and refuses the least important "
                "calls with 503. If this recurs, add CPUs or API processes."
            )
        self._refused_at = time.monotonic()
        SHED.labels(endpoint_class).inc()
        raise OverloadedError

    def observe(self, lag_s: float, now: float) -> None:
        """Take a sample of the event loop's lag."""
        self._lags.append(lag_s)
        self._lag_s = min(lag_s, statistics.median(self._lags))
        if self._refused_at is not None and now - self._refused_at > _CALM_S:
            self._refused_at = None
            logger.info("[overload.ended] This API process is no longer overloaded.")

    def _schedule(self) -> None:
        due = time.monotonic() + _SAMPLE_S
        self._timer = asyncio.get_running_loop().call_later(_SAMPLE_S, self._sample, due)

    def _sample(self, due: float) -> None:
        now = time.monotonic()
        self.observe(now - due, now)
        self._schedule()
