"""Turn an `opening_hours` tag into the open minutes of a week."""

import re
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from ops.streets.hours import WEEK, Clock, tidy

_SEASONAL = re.compile(
    r"jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec|sunrise|sunset|dawn|dusk", re.I
)
_HAS_TIMES = re.compile(r"\d|sunrise|sunset|dawn|dusk")
"""Matches a tag that contains a digit or a solar event such as sunset.

A tag that does not match, such as "Mo-Fr" or "PH off", is treated as having unknown hours, because
the parser would read it as open around the clock.
"""
_NOT_WEEKLY = re.compile(r"\[|\+|\bweek\b")
"""Matches rules that a weekly schedule cannot express, such as "Sa[1]" (the first Saturday of a
month) or "18:00+" (no closing time). Their hours are treated as unknown.
"""


def open_minutes(tag: str, clock: Clock) -> list[str] | None:
    """Return PostgreSQL multiranges of the open minutes since Monday 00:00, local time.

    The list has a single multirange for the whole year or, if the hours depend on the season,
    twelve multiranges from January to December. Public holidays and single dates are not taken into
    account. A tag that is just "off" or "closed" gives an empty multirange.

    Return None if the tag names no times, is invalid, or cannot be expressed as a weekly schedule.
    Also return None if any interval of a sampled week is marked as unknown, or is open but has a
    comment such as "by appointment".
    """
    # Imported late, so that other `saferoute` commands start faster.
    from opening_hours import OpeningHours, State, validate

    # Drop the fallback rules after "||". Also drop the "+" of an open end such as "18:00-02:00+",
    # so that the place counts as open only until the stated time.
    rule = re.sub(r"(-\d\d:\d\d)\+", r"\1", tidy(tag.partition("||")[0]))
    if tag.strip() in ("off", "closed"):
        return ["{}"]
    if not _HAS_TIMES.search(tag) or _NOT_WEEKLY.search(rule) or not validate(rule):
        return None
    zone = ZoneInfo(clock.time_zone)
    hours = OpeningHours(rule, timezone=zone, coords=(clock.lat, clock.lon), auto_country=False)
    weeks = []
    for month in range(1, 13) if _SEASONAL.search(tag) else [clock.since.month]:
        # Evaluate the week that contains the 12th of the month, because that week never includes
        # Christmas or New Year.
        middle = datetime(clock.since.year + (month < clock.since.month), month, 12)
        monday = middle - timedelta(middle.weekday())
        ranges = []
        for start, end, state, comment in hours.intervals(monday, monday + timedelta(7)):
            # Treat the hours as unknown if an open interval has a comment, because the comment
            # usually says "by appointment".
            if state == State.UNKNOWN or (state == State.OPEN and comment):
                return None
            if state == State.OPEN:
                ranges.append(f"[{_minute(start, monday)},{_minute(end, monday)})")
        weeks.append(f"{{{','.join(ranges)}}}")
    return weeks


def _minute(at: datetime | None, monday: datetime) -> int:
    return WEEK if at is None else (at.replace(tzinfo=None) - monday) // timedelta(minutes=1)
