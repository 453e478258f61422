"""Compute the hours of the week at which tags close a way or a gate to walkers.

Source: the OSM wiki, "Conditional restrictions" and "Key:opening_hours". A conditional value, as in
`access:conditional=no @ (20:00-06:00)`, overrides the plain tag during its hours.
"""

import re
from collections.abc import Callable, Iterator
from datetime import timedelta
from functools import lru_cache

import numpy as np
from numpy.typing import NDArray

from ops.loading.schedule import DAY, Calendar, Clock
from ops.loading.streets.walkable import CONDITIONAL, Tags, clauses

MOST_CLAUSES = 12
Flags = NDArray[np.bool_]
Ranges = list[tuple[int, int]]


class Hours:
    """Computes the hours at which tags close a way or a gate, for one city.

    `left_out` collects the conditions that were ignored because they could not be parsed as times.
    """

    def __init__(self, clock: Clock) -> None:
        self.left_out: set[str] = set()
        until = clock.since.replace(year=clock.since.year + 1)
        self._days = [clock.since + timedelta(days) for days in range((until - clock.since).days)]
        self._calendar = Calendar(clock, clock.since, len(self._days), is_strict=False)
        self._month = np.array([day.month for day in self._days])
        self._weekday = np.array([day.weekday() for day in self._days])
        # Keep the cache small, because each entry has a flag for every minute of the year (0.5 MB).
        self._minutes = lru_cache(maxsize=16)(self._open_minutes)

    def closed(self, tags: Tags, is_closed: Callable[[Tags], bool]) -> dict[int, Ranges]:
        """Return, for each month, the ranges of the week at which these tags close a way or gate.

        The ranges are in minutes since Monday 00:00. `is_closed` is called with the tags that apply
        at a given minute.

        A minute of the week is reported as closed if it is closed in at least two weeks of the
        month, so that a single holiday has no effect. A gate that closes at sunset is thus reported
        as closed from the month's second-earliest sunset on that weekday.
        """
        timed = [
            (key, value, minutes)
            for key in CONDITIONAL
            for value, condition in clauses(tags, key)
            if (minutes := self._all_hold(condition)) is not None
        ][:MOST_CLAUSES]
        # For each minute, record which conditional clauses apply as a bit mask. Only a few
        # different masks occur, so `is_closed` is called once per mask rather than once per minute.
        holding = np.zeros(len(self._days) * DAY, np.int64)
        for bit, (_, _, minutes) in enumerate(timed):
            holding |= minutes.astype(np.int64) << bit
        closes = np.zeros(1 << len(timed), bool)
        for case in np.flatnonzero(np.bincount(holding)).tolist():
            values = {key: value for bit, (key, value, _) in enumerate(timed) if case >> bit & 1}
            closes[case] = is_closed(_At(tags, values))
        closed = closes[holding]
        if opening := tags.get("opening_hours"):
            open_minutes = self._minutes(opening)
            if open_minutes is not None:
                closed |= ~open_minutes
        return dict(self._by_month(closed.reshape(-1, DAY)))

    def _by_month(self, closed: Flags) -> Iterator[tuple[int, Ranges]]:
        if not closed.any():
            return
        for month in range(1, 13):
            week = np.concatenate(
                [
                    closed[(self._month == month) & (self._weekday == weekday)].sum(axis=0) >= 2
                    for weekday in range(7)
                ]
            )
            edges = np.flatnonzero(np.diff(week, prepend=False, append=False)).tolist()
            if edges:
                yield month, list(zip(edges[::2], edges[1::2], strict=True))

    def _all_hold(self, condition: str) -> Flags | None:
        """Return, for each minute of the year, whether `condition` is true at that minute.

        The condition may have several parts joined by AND. Return None if any part cannot be parsed
        as a time.
        """
        parts = [self._minutes(part) for part in re.split(r"\s+AND\s+", condition, flags=re.I)]
        known = [part for part in parts if part is not None]
        return np.logical_and.reduce(known) if len(known) == len(parts) else None

    def _open_minutes(self, text: str) -> Flags | None:
        found = np.zeros(len(self._days) * DAY, bool)
        # The rules after "||" are fallbacks, which add their hours to those of the others.
        for part in text.split("||"):
            if (rules := self._calendar.rules(part)) is None:
                self.left_out.add(text)
                return None
            days = b"".join(
                day.open.to_bytes(DAY // 8, "little") for day in self._calendar.days(rules)
            )
            found |= np.unpackbits(np.frombuffer(days, np.uint8), bitorder="little").astype(bool)
        return found


class _At:
    """The tags as they apply at a given minute: `values` from conditional clauses
    override `tags`.
    """

    def __init__(self, tags: Tags, values: dict[str, str]) -> None:
        self._tags, self._values = tags, values

    def get(self, key: str, /) -> str | None:
        return self._values.get(key) or self._tags.get(key)
