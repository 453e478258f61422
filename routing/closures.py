"""The ways and gates of a city that are closed during a walk."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from hashlib import sha256

import numpy as np
import orjson

from common.graphs.hierarchy import Numbers

_MOST_CACHED = 32


@dataclass(frozen=True)
class Schedule:
    """The ways and gates that are closed at the same times of one month."""

    month: int
    minutes: Sequence[tuple[int, int]]
    """Ranges of minutes since Monday 00:00, or since 1970 for certain dates, as (begin, end)."""
    links: Numbers
    gates: Numbers


@dataclass(frozen=True)
class Closed:
    """The links and the nodes that a walk must not pass."""

    links: frozenset[int] = frozenset()
    gates: frozenset[int] = frozenset()

    @cached_property
    def digest(self) -> str:
        """A short name for these links and gates, or "" if there are none."""
        if not (self.links or self.gates):
            return ""
        return sha256(orjson.dumps([sorted(self.links), sorted(self.gates)])).hexdigest()


NOTHING = Closed()


class Closures:
    """A city's closures. A lookup reads only their schedules, which many ways share."""

    def __init__(self, schedules: Sequence[Schedule]) -> None:
        """Index the schedules by month."""
        self._schedules = schedules
        rows = [(each.month, n, *span) for n, each in enumerate(schedules) for span in each.minutes]
        table = np.array(rows, np.int64).reshape(-1, 4)
        self._ranges = {month: table[table[:, 0] == month, 1:].T.copy() for month in range(1, 13)}
        self._cached: dict[bytes, Closed] = {}

    def during(self, month: int, minutes: Sequence[tuple[int, int]]) -> Closed:
        """Return what is closed in `month` at any time within the ranges in `minutes`."""
        if not minutes:  # The search request has no time ranges if the city has no closures.
            return NOTHING
        numbers, begins, ends = self._ranges[month]
        applies = np.zeros(len(self._schedules), bool)
        for begin, end in minutes:
            applies[numbers[(begins < end) & (ends > begin)]] = True
        if (key := applies.tobytes()) not in self._cached:
            if len(self._cached) >= _MOST_CACHED:
                self._cached.clear()
            found = [self._schedules[number] for number in np.flatnonzero(applies).tolist()]
            self._cached[key] = Closed(
                frozenset(link for each in found for link in each.links.tolist()),
                frozenset(gate for each in found for gate in each.gates.tolist()),
            )
        return self._cached[key]
