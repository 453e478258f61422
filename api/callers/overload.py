"""Load shedding: while a process cannot keep up, it refuses its least important calls at once.

Overload is measured by how long calls wait before any work on them begins, either in this process's
event loop or in the queue for a database connection. Those queues absorb a short burst, so shedding
starts only if the delay persists. Each endpoint class then tolerates a different delay: searches
and tiles are refused first, then other reads, and uploads of positions last.

Classes that are not in `_TOLERATED_S` are never refused. They cover calls for help, sign-in, and
the writes that start a walk, check in or end a walk. Losing one of those writes would cause a false
alarm.
"""

import asyncio
import logging
import time
from collections.abc import Callable

from prometheus_client import Counter

from api.shared.errors import OverloadedError

_TOLERATED_S = {
    **dict.fromkeys(("routes", "tiles", "analyses", "documents"), 0.01),
    "reads": 0.025,
    **dict.fromkeys(("ingest", "trackers"), 0.05),
}
"""For each endpoint class, the longest queueing delay that it tolerates, in seconds.

While load shedding is active, a request is refused if the current delay exceeds the value for its
class.
"""
_POSITIONS = frozenset({"ingest", "trackers"})
NEVER_SHED = frozenset({"help_nearby"})
"""Functions that are never refused, whatever their endpoint class, because somebody in danger needs
them.
"""
_TOO_LONG_S = 0.1
_LASTING_S = 1.0
"""Shedding starts when the measured delay has exceeded `_TOO_LONG_S` for this many seconds.

We measure time instead of counting samples, because a lagging event loop samples less often.
"""
_CALM_S = 5.0
"""Shedding ends when no request has been refused for this many seconds."""
_SAMPLE_S = {False: 0.1, True: 0.02}
"""Seconds between two samples of the event loop's lag, keyed by whether load shedding is active."""
_WEIGHT = 0.3  # weight of a new sample in the moving average
_LONGEST_SAMPLE_S = 0.5  # Cap each sample, so that one long stall does not count as overload.

SHED = Counter(
    "saferoute_shed_calls", "Calls that were refused with 503 because of overload.", ["class"]
)

logger = logging.getLogger("saferoute.api")


class Overload:
    """Measures the delay of this process, and decides which calls to refuse."""

    def __init__(self, queue_delay: Callable[[], float]) -> None:
        """`queue_delay` returns the seconds that a read now waits for a database connection."""
        self._queue_delay = queue_delay
        self._lag_s = 0.0
        self._is_shedding = False
        self._slow_since: float | None = None
        self._refused_at = 0.0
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
        if not self._is_shedding or endpoint_class not in _TOLERATED_S or function in NEVER_SHED:
            return
        # For uploads of positions, consider only the event loop's lag and ignore the queue for
        # database connections. Positions are stored in batches, so refusing some would hardly
        # relieve the database.
        delay = self._lag_s if endpoint_class in _POSITIONS else self._delay_s()
        if delay > _TOLERATED_S[endpoint_class]:
            self._refused_at = time.monotonic()
            SHED.labels(endpoint_class).inc()
            raise OverloadedError

    def observe(self, lag_s: float, now: float) -> None:
        """Take a sample of the event loop's lag, and start or end the shedding."""
        self._lag_s += _WEIGHT * (min(lag_s, _LONGEST_SAMPLE_S) - self._lag_s)
        if self._delay_s() <= _TOO_LONG_S:
            self._slow_since = None
            if self._is_shedding and now - self._refused_at > _CALM_S:
                self._is_shedding = False
                logger.info("[overload.ended] This API process is no longer overloaded.")
        elif self._slow_since is None:
            self._slow_since = now
        elif not self._is_shedding and now - self._slow_since >= _LASTING_S:
            self._is_shedding, self._refused_at = True, now
            logger.warning(
                "[overload.began] This API process is overloaded, and refuses the least important "
                "calls with 503. If this recurs, add CPUs or API processes."
            )

    def _delay_s(self) -> float:
        return max(self._lag_s, self._queue_delay())

    def _schedule(self) -> None:
        pause = _SAMPLE_S[self._is_shedding]
        due = time.monotonic() + pause
        self._timer = asyncio.get_running_loop().call_later(pause, self._sample, due)

    def _sample(self, due: float) -> None:
        now = time.monotonic()
        self.observe(max(0.0, now - due), now)
        self._schedule()
