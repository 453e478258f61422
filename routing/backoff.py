"""Exponential backoff for each city."""

import time
from dataclasses import dataclass, field
from typing import NamedTuple

_FORGET_AFTER_S = 1800
"""A failure this long after the last retry was due is a new fault, and gets the shortest delay."""


class _Retry(NamedTuple):
    delay_s: int
    due_at: float


@dataclass
class Backoff:
    """Delays a city by `factor` seconds, and multiplies the delay by that at each new failure."""

    factor: int = 2
    longest_s: int = 300
    retries: dict[int, _Retry] = field(default_factory=dict)

    def is_due(self, city_id: int) -> bool:
        """Return whether the city may be tried now."""
        return city_id not in self.retries or self.retries[city_id].due_at <= time.monotonic()

    def postpone(self, city_id: int) -> int:
        """Record a failure, and return the seconds until the next attempt."""
        now, last = time.monotonic(), self.retries.get(city_id)
        previous_s = last.delay_s if last and now - last.due_at < _FORGET_AFTER_S else 1
        delay_s = min(previous_s * self.factor, self.longest_s)
        self.retries[city_id] = _Retry(delay_s, now + delay_s)
        return delay_s
