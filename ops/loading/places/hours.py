"""Turn an `opening_hours` tag into the weekly schedules that core.places stores.

With `Sa 16:00-04:00; Su 14:00-22:00`, the status after Saturday's midnight is unknown, because by
OSM's specification the later rule replaces all of Sunday.
"""

import re
from collections.abc import Iterable
from datetime import date, timedelta
from typing import NamedTuple

from ops.loading.schedule import DAY, Calendar, Clock

_WEEKS = 366
"""Hours that depend on the date are stored for seven years, beginning with the year before the
import. Outside these years they are unknown.
"""
_WEEKLY = re.compile(r"(Mo|Tu|We|Th|Fr|Sa|Su|[-,])* [-+,:\d]*")
"""Matches the days and times of a rule that is the same in every week."""
_BARE_HOURS = re.compile(
    r"(?<![\d:.])(1[0-2]|0?\d)(?::\d\d)? ?- ?([1-9])(?::\d\d)?(?![\d:.]| ?[ap])"
)
"""Matches times such as "9-5" or "10:00-6:30", whose end probably means the afternoon."""


class Schedule(NamedTuple):
    """The columns of core.places that hold opening hours. All are None if the hours are unknown.

    Arrays are in PostgreSQL's text form. Many places share a schedule, and psycopg would convert
    a list again for each of them.
    """

    open_minutes: str | None = None
    unknown_minutes: str | None = None
    first_week: date | None = None
    week_schedules: str | None = None


class PlaceHours:
    """Reads the opening hours of one city's places."""

    def __init__(self, clock: Clock) -> None:
        new_year = date(clock.since.year - 1, 1, 1)
        self._monday = new_year - timedelta(new_year.weekday())
        self._week = Calendar(clock, self._monday, 7, is_strict=True)
        self._years = Calendar(clock, self._monday, 7 * _WEEKS, is_strict=True)

    def schedule(self, tag: str) -> Schedule:
        """Return when a place with this tag is open, and when the tag leaves that unknown."""
        # Drop the fallback rules after "||", which usually say "by appointment".
        rules = self._week.rules(tag.partition("||")[0])
        if (
            rules is None
            # The dates of school holidays are not known.
            or any("SH" in rule.days for rule in rules)
            or any(int(end) <= int(start) for start, end in _BARE_HOURS.findall(tag))
        ):
            return Schedule()
        is_weekly = all(_WEEKLY.fullmatch(f"{rule.days} {rule.times}") for rule in rules)
        days = (self._week if is_weekly else self._years).days(rules)
        weeks = [tuple(days[monday : monday + 7]) for monday in range(0, len(days), 7)]
        numbers = {week: number for number, week in enumerate(dict.fromkeys(weeks), start=1)}
        return Schedule(
            _array(_multirange(day.open for day in week) for week in numbers),
            _array(_multirange(day.unknown for day in week) for week in numbers),
            None if is_weekly else self._monday,
            None if is_weekly else _array(numbers[week] for week in weeks),
        )


def _array(items: Iterable[int | str]) -> str:
    """Return a PostgreSQL array of items that contain no quote or backslash."""
    return "{" + ",".join(f'"{item}"' for item in items) + "}"


def _multirange(days: Iterable[int]) -> str:
    """Return the minutes of a week's days as a PostgreSQL multirange that counts from Monday."""
    week = sum(minutes << DAY * day for day, minutes in enumerate(days))
    changes, bounds = week ^ week << 1, []
    while changes:
        bounds.append(changes.bit_length() - 1)
        changes ^= 1 << bounds[-1]
    bounds.reverse()
    return "{" + ",".join(map("[{},{})".format, bounds[::2], bounds[1::2], strict=False)) + "}"
