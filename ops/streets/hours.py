"""Compute the hours of the week at which tags close a way or a gate to walkers.

Source: the OSM wiki, "Conditional restrictions" and "Key:opening_hours". A conditional value, as in
`access:conditional=no @ (20:00-06:00)`, overrides the plain tag during its hours.
"""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import lru_cache
from zoneinfo import ZoneInfo

import numpy as np
from numpy.typing import NDArray

from ops.streets.walkable import CONDITIONAL, Tags, clauses

DAY, WEEK = 1440, 10080  # minutes
MOST_CLAUSES = 12
Flags = NDArray[np.bool_]
Ranges = list[tuple[int, int]]


@dataclass(frozen=True)
class Clock:
    """The place and the twelve months for which opening hours are evaluated.

    The place is needed because rules can refer to sunrise and sunset.
    """

    time_zone: str
    lon: float
    lat: float
    since: date
    """The first day of the twelve months that are evaluated."""

    @property
    def days(self) -> list[date]:
        """Every day of the twelve months."""
        until = self.since.replace(year=self.since.year + 1)
        return [self.since + timedelta(days) for days in range((until - self.since).days)]


class Hours:
    """Computes the hours at which tags close a way or a gate, for one city.

    `left_out` collects the conditions that were ignored because they could not be parsed as times.
    """

    def __init__(self, clock: Clock) -> None:
        self.left_out: set[str] = set()
        self._clock = clock
        self._days = clock.days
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
        # Imported late, so that other `saferoute` commands start faster.
        from opening_hours import OpeningHours, State, validate

        clock, begin = self._clock, datetime.combine(self._days[0], time())
        found = np.zeros(len(self._days) * DAY, bool)
        # Evaluate each part between "||" (the separator of fallback rules) on its own, because
        # opening-hours-py 2.1 applies the rules after "||" only on the first day.
        rules = [tidy(part) for part in text.split("||")]
        if not all(validate(rule) for rule in rules):
            self.left_out.add(text)
            return None
        for rule in rules:
            hours = OpeningHours(
                rule,
                timezone=ZoneInfo(clock.time_zone),
                coords=(clock.lat, clock.lon),
                # Ignore public holidays, because a weekly schedule cannot express them.
                auto_country=False,
            )
            for start, end, state, _ in hours.intervals(begin, begin + timedelta(len(self._days))):
                if state == State.OPEN:
                    found[_minute(start, begin) : _minute(end, begin)] = True
        return found


class _At:
    """The tags as they apply at a given minute: `values` from conditional clauses
    override `tags`.
    """

    def __init__(self, tags: Tags, values: dict[str, str]) -> None:
        self._tags, self._values = tags, values

    def get(self, key: str, /) -> str | None:
        return self._values.get(key) or self._tags.get(key)


def _minute(at: datetime, begin: datetime) -> int:
    """Return the wall-clock minutes since `begin`."""
    return int((at.replace(tzinfo=None) - begin).total_seconds()) // 60


def tidy(text: str) -> str:
    """Normalize common informal spellings of opening hours to the specification's syntax."""
    text = re.sub(r"\s*(?:[–—−]|\bto\b|\btill?\b|\buntil\b)\s*", "-", text, flags=re.I)
    text = re.sub(r"\b(\d{1,2})(?:[:.](\d\d))?\s*([ap])\.?m\b\.?", _of_24_hours, text, flags=re.I)
    text = re.sub(r"\b(\d{1,2})[.h](\d\d)\b", r"\1:\2", text)
    text = re.sub(
        r"\b(mon|tue|wed|thu|fri|sat|sun)(s|r|rs|nes|ur)?(day)?\b", _weekday, text, flags=re.I
    )
    text = re.sub(
        r"(^|; *|\b(?:Mo|Tu|We|Th|Fr|Sa|Su) )(\d{1,2})-(\d{1,2})(?=\s*($|[;,]))",
        r"\1\2:00-\3:00",
        text.strip(" ;"),
    )
    # Put "unknown" before a rule that is only a quoted comment, such as "by appointment". Otherwise
    # the parser would read the rule as "open".
    text = re.sub(r'(^|;)\s*(?=")', r"\1 unknown ", text).strip()
    # If all rules only say when the place is closed, such as "Sa-Su off", put "24/7" before them.
    # The mapper means that it is open at all other times, but the parser would read it as always
    # closed.
    is_exception = all(re.search(r"\s(off|closed)$", rule.strip()) for rule in text.split(";"))
    return f"24/7; {text}" if is_exception else text


def _weekday(found: re.Match[str]) -> str:
    return found[1][:2].capitalize()


def _of_24_hours(found: re.Match[str]) -> str:
    hour = int(found[1]) % 12 + (12 if found[3].lower() == "p" else 0)
    return f"{hour:02}:{found[2] or '00'}"
