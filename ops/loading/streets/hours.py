"""Compute the hours of the week at which tags close a way or a gate to walkers.

Source: the OSM wiki, "Conditional restrictions" and "Key:opening_hours". A conditional value, as in
`access:conditional=no @ (20:00-06:00)`, overrides the plain tag during its hours.

Unlike for places, a rule without times is open: a gate with `Su off` is open on the other days.
"""

import re
from collections.abc import Callable, Iterator
from datetime import date, timedelta
from functools import lru_cache
from itertools import pairwise

import numpy as np
from numpy.typing import NDArray

from ops.loading.schedule import DAY, Calendar, Clock
from ops.loading.streets.walkable import CONDITIONAL, TIMED, clauses
from ops.loading.tag_rules import Rules, Tags

MOST_CLAUSES = 12
Flags = NDArray[np.bool_]
Test = Callable[[Tags, Rules], bool]
Ranges = list[tuple[int, int]]

_MOST_YEARS = 6
_MONTHS = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")
_MONTH = "|".join(_MONTHS)
_YEAR = re.compile(r"\b20\d\d\b")
_DATE = re.compile(rf"{_YEAR.pattern}|\b(?:{_MONTH}) ?\d\d?\b(?![:.]\d)", re.I)


def has_dates(tags: Tags) -> bool:
    """Return whether the hours name a year, or a day of a month."""
    return any(_DATE.search(tags.get(key) or "") for key in (*TIMED, "seasonal"))


class Hours:
    """Computes the hours at which tags close a way or a gate, for one city.

    `left_out` collects the conditions that were ignored because they could not be parsed as times.
    """

    def __init__(self, clock: Clock, rules: Rules) -> None:
        self.left_out: set[str] = set()
        self._clock, self._rules = clock, rules
        self._periods: dict[int, _Period] = {}

    def closed(self, tags: Tags, is_closed: Test) -> dict[int, Ranges]:
        """Return, for each month, the ranges of minutes at which these tags close a way or gate.

        The ranges are those of core.road_closures. `is_closed` is called with the tags that apply
        at a given minute.
        """
        years = 1
        if is_dated := has_dates(tags):
            # Look a whole year beyond the last date, or works would seem to return every year.
            named = [int(year) for key in TIMED for year in _YEAR.findall(tags.get(key) or "")]
            years = min(_MOST_YEARS, 2 + max(0, max(named, default=0) - self._clock.since.year))
        if years not in self._periods:
            self._periods[years] = _Period(self._clock, self._rules, years, self.left_out)
        period = self._periods[years]
        closed = period.closed(tags, is_closed)
        if not closed.any():
            return {}
        return period.by_date(closed) if is_dated else dict(period.by_month(closed))


class _Period:
    """Evaluates tags for each minute of some years, from the month of the import on."""

    def __init__(self, clock: Clock, rules: Rules, years: int, left_out: set[str]) -> None:
        self._rules, self._left_out = rules, left_out
        self._shift = 6 if clock.lat < 0 else 0
        until = clock.since.replace(year=clock.since.year + years)
        self._days = [clock.since + timedelta(days) for days in range((until - clock.since).days)]
        self._calendar = Calendar(clock, clock.since, len(self._days), is_strict=False)
        self._month = np.array([day.month for day in self._days])
        self._weekday = np.array([day.weekday() for day in self._days])
        # Keep the cache small, because each entry has a flag for every minute of the year (0.5 MB).
        self._minutes = lru_cache(maxsize=16 if years == 1 else 0)(self._open_minutes)

    def closed(self, tags: Tags, is_closed: Test) -> Flags:
        """Return whether each minute is closed, with one row for each day."""
        timed = [
            (key, value, minutes)
            for key in CONDITIONAL
            for value, condition in clauses(tags, self._rules, key)
            if (minutes := self._all_hold(condition)) is not None
        ][:MOST_CLAUSES]
        # For each minute, record which conditional clauses apply as a bit mask. Only a few
        # different masks occur, so `is_closed` is called once per mask rather than once per minute.
        holding = np.zeros(len(self._days) * DAY, np.uint16)
        for bit, (_, _, minutes) in enumerate(timed):
            holding |= minutes.astype(np.uint16) << np.uint16(bit)
        closes = np.zeros(1 << len(timed), bool)
        for case in {int(holding[0]), *holding[1:][holding[1:] != holding[:-1]].tolist()}:
            values = {key: value for bit, (key, value, _) in enumerate(timed) if case >> bit & 1}
            closes[case] = is_closed(_At(tags, values), self._rules)
        closed = closes[holding]
        for opening in filter(None, map(tags.get, ("opening_hours", "seasonal"))):
            open_minutes = self._minutes(opening)
            if open_minutes is not None:
                closed |= ~open_minutes
        return closed.reshape(-1, DAY)

    def by_date(self, closed: Flags) -> dict[int, Ranges]:
        """Return the minutes that are closed in every week of a month, and the others by date."""
        weeks = np.ones((13, 7, DAY), bool)
        for day, minutes in zip(self._days, closed, strict=True):
            weeks[day.month, day.weekday()] &= minutes
        found = {month: _ranges(weeks[month]) for month in range(1, 13)}
        firsts = [number for number, day in enumerate(self._days) if day.day == 1]
        for begin, end in pairwise([*firsts, len(self._days)]):
            # Include the next month's first day, because a walk may last beyond midnight.
            first, days = self._days[begin], slice(begin, end + 1)
            rest = closed[days] & ~weeks[first.month, self._weekday[days]]
            found[first.month] += _ranges(rest, (first - date(1970, 1, 1)).days * DAY)
        return {month: ranges for month, ranges in found.items() if ranges}

    def by_month(self, closed: Flags) -> Iterator[tuple[int, Ranges]]:
        """Yield the minutes of the week that are closed in at least two weeks of each month.

        A gate that closes at sunset is thus closed from the second-earliest sunset on that weekday.
        """
        for month in range(1, 13):
            week = np.concatenate(
                [
                    closed[(self._month == month) & (self._weekday == weekday)].sum(axis=0) >= 2
                    for weekday in range(7)
                ]
            )
            if ranges := _ranges(week):
                yield month, ranges

    def _all_hold(self, condition: str) -> Flags | None:
        """Return, for each minute, whether `condition` is true at that minute.

        The condition may have several parts joined by AND. Return None if any part cannot be parsed
        as a time.
        """
        parts = [self._minutes(part) for part in re.split(r"\s+AND\s+", condition, flags=re.I)]
        known = [part for part in parts if part is not None]
        return np.logical_and.reduce(known) if len(known) == len(parts) else None

    def _in_months(self, text: str) -> str:
        """Replace each season by its months, such as "Dec-Feb"."""
        for season, ends in self._rules.seasons.items():
            months = "-".join(_MONTHS[(month - 1 + self._shift) % 12] for month in ends)
            text = re.sub(rf"\b{season}\b", months, text, flags=re.I)
        return text

    def _open_minutes(self, text: str) -> Flags | None:
        found = np.zeros(len(self._days) * DAY, bool)
        # The rules after "||" are fallbacks, which add their hours to those of the others.
        for part in text.split("||"):
            if (rules := self._calendar.rules(_tidy_dates(self._in_months(part)))) is None:
                self._left_out.add(text)
                return None
            days = b"".join(
                day.open.to_bytes(DAY // 8, "little") for day in self._calendar.days(rules)
            )
            found |= np.unpackbits(np.frombuffer(days, np.uint8), bitorder="little").astype(bool)
        return found


def _ranges(minutes: Flags, first: int = 0) -> Ranges:
    edges = (first + np.flatnonzero(np.diff(minutes.ravel(), prepend=False, append=False))).tolist()
    return list(zip(edges[::2], edges[1::2], strict=True))


def _tidy_dates(text: str) -> str:
    """Rewrite dates such as "2027-03-09", "09.03.2027" and "9 March 2027" as "2027 Mar 09"."""
    text = re.sub(r"\b(\d\d?)\.(\d\d?)\.(20\d\d)\b", r"\3-\2-\1", text)
    text = re.sub(rf"\b(\d\d?) ({_MONTH})[a-z]* (20\d\d)\b", r"\3 \2 \1", text)
    text = re.sub(
        r"\b(20\d\d)-(0?[1-9]|1[0-2])-(\d\d?)\b",
        lambda found: f"{found[1]} {_MONTHS[int(found[2]) - 1]} {found[3]}",
        text,
    )
    # The syntax has no range from a time on one day to a time on another, so take the whole days.
    moment = rf"(20\d\d (?:{_MONTH}) \d\d?) \d\d?:\d\d"
    return re.sub(rf"{moment} ?- ?{moment}", r"\1-\2", text)


class _At:
    """The tags as they apply at a given minute: `values` from conditional clauses
    override `tags`.
    """

    def __init__(self, tags: Tags, values: dict[str, str]) -> None:
        self._tags, self._values = tags, values

    def get(self, key: str, /) -> str | None:
        return self._values.get(key) or self._tags.get(key)
