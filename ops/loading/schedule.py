"""Evaluate OSM's syntax of opening hours day by day, for places, ways and gates alike.

opening-hours-py parses a tag, and says which dates a rule selects and when the sun rises. The rules
are combined here, because the library lets a day's rule cut off the night before, and reads a rule
without times as open around the clock.

A set of minutes is an integer in which bit n stands for the nth minute after midnight.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import cache, lru_cache
from typing import Literal, NamedTuple
from zoneinfo import ZoneInfo

DAY = 1440  # minutes
_WHOLE_DAY = (1 << DAY) - 1
_OPEN_END = 600
"""Hours without an end, such as "18:00+", last this many minutes, and at least until midnight."""

_WEEKDAY = "Mo|Tu|We|Th|Fr|Sa|Su"
_MONTH = "Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec"
_SUN = "sunrise|sunset|dawn|dusk"
_RULE = re.compile(
    rf"(?P<days>.*?) ?(?P<times>(?:\d\d:\d\d|\(?(?:{_SUN}))\S*)?"
    r' ?(?P<state>closed|unknown)? ?(?P<comment>"")?'
)
"""Matches one rule as the library prints it, after its comment has been emptied."""
_SPAN = re.compile(r"(\d\d):(\d\d)(?:-(\d\d):(\d\d))?\+?")

State = Literal["open", "closed", "unknown"]


@dataclass(frozen=True)
class Clock:
    """The place and the month from which opening hours are evaluated.

    The place is needed because rules can refer to sunrise, sunset and public holidays.
    """

    time_zone: str
    lon: float
    lat: float
    since: date
    """The first day of the month of the import."""


class Day(NamedTuple):
    """The minutes of one calendar day. A minute that is in neither set is closed."""

    open: int
    unknown: int
    """The minutes of which the tag says nothing certain.

    They are also in `open` if they continue the evening before, but a later rule replaces this
    day's hours. For "Sa 16:00-04:00; Su off", the mapper means that Sunday 01:00 is open, while the
    specification says that it is closed.
    """


class Rule(NamedTuple):
    """One rule of a tag. `days` and `times` are in the tag's syntax, and empty if it has none."""

    days: str
    times: str
    state: State
    replaces: bool
    """Whether the rule discards what earlier rules say about its days."""


Matches = tuple[int | None, ...]
"""For each rule, its minutes on one day, or None if it does not apply on that day."""


class Calendar:
    """Evaluates tags for `count` days from `first`, in local wall-clock time.

    A strict calendar is for places: it knows public holidays, and a rule that has no times, no
    closing time or a comment is unknown. Otherwise such a rule is open, which suits gates.
    """

    def __init__(self, clock: Clock, first: date, count: int, *, is_strict: bool) -> None:
        self._clock, self._is_strict = clock, is_strict
        # Begin one day early, because that day's night reaches into the first day.
        self._begin, self._count = datetime.combine(first - timedelta(1), time()), count + 1
        self._selected = lru_cache(maxsize=1024)(self._selected_days)
        self._solar = lru_cache(maxsize=64)(self._solar_minutes)

    def rules(self, text: str) -> list[Rule] | None:
        """Parse opening hours that have no fallback rule. Return None if they are unreadable."""
        # Imported late, so that other `saferoute` commands start faster.
        from opening_hours import OpeningHours, validate

        # Spell out a whole day, because the library would print it as a rule without times.
        text = re.sub(r"24/7|\b0?0:00 ?- ?24:00", "00:00-12:00,12:00-24:00", _tidy(text))
        if not validate(text):
            return None
        parts = re.split(r"([;,]) ", re.sub(r'"[^"]*"', '""', str(OpeningHours(text))))
        rules = []
        for separator, part in zip([";", *parts[1::2]], parts[::2], strict=True):
            found = _RULE.fullmatch(part.removeprefix("24/7"))
            if found is None or "/" in (times := found["times"] or ""):
                return None
            is_vague = not times or found["comment"] or re.search(r"(^|,)[^-,]*\+(,|$)", times)
            state: State = "unknown" if is_vague and self._is_strict else "open"
            if found["state"]:
                state = "closed" if found["state"] == "closed" else "unknown"
            replaces = not times if state == "closed" else separator == ";"
            rules.append(Rule(found["days"], times, state, replaces))
        # A tag such as "Sa-Su off" says nothing about the other days.
        if all(rule.state == "closed" for rule in rules):
            rules.insert(0, Rule("", "", "unknown" if self._is_strict else "open", True))
        return rules

    def days(self, rules: Sequence[Rule]) -> list[Day]:
        """Return the minutes of each day of the calendar."""

        @cache
        def day(yesterday: Matches, today: Matches) -> Day:
            return _combine(rules, yesterday, today)

        matches = list(zip(*map(self._matches, rules), strict=True))
        return list(map(day, matches, matches[1:], strict=False))

    def _matches(self, rule: Rule) -> list[int | None]:
        if re.search(_SUN, rule.times):
            minutes = self._solar(rule.times)
        else:
            minutes = [_fixed_minutes(rule.times)] * self._count
        selected = self._selected(rule.days)
        return [each if is_on else None for each, is_on in zip(minutes, selected, strict=True)]

    def _selected_days(self, days: str) -> list[bool]:
        selected = [False] * self._count
        for start, _ in self._intervals(f"{days} 12:00-13:00".strip()):
            selected[start // DAY] = True
        return selected

    def _solar_minutes(self, times: str) -> list[int]:
        minutes = [0] * self._count
        for start, end in self._intervals(times):
            # Under the midnight sun, one interval lasts for many days.
            while end - start // DAY * DAY > 2 * DAY:
                minutes[start // DAY] |= _between(start % DAY, DAY)
                start += DAY - start % DAY
            minutes[start // DAY] |= _between(start % DAY, start % DAY + end - start)
        return minutes

    def _intervals(self, text: str) -> Iterator[tuple[int, int]]:
        """Yield the open intervals of a single rule, in minutes since the calendar's beginning."""
        from opening_hours import OpeningHours, State

        hours = OpeningHours(
            text,
            timezone=ZoneInfo(self._clock.time_zone),
            coords=(self._clock.lat, self._clock.lon),
            auto_country=self._is_strict and "PH" in text,
        )
        begin, minute = self._begin, timedelta(minutes=1)
        for start, end, state, _ in hours.intervals(begin, begin + timedelta(self._count)):
            if state == State.OPEN:
                first, last = ((at.replace(tzinfo=None) - begin) // minute for at in (start, end))
                yield first, last


def _combine(rules: Sequence[Rule], yesterday: Matches, today: Matches) -> Day:
    """Join a day's own hours with those of the evening before that run past midnight."""
    own = _in_force(rules, today)
    sets = {"open": 0, "closed": 0, "unknown": 0}
    disputed = 0
    for number, minutes in _in_force(rules, yesterday).items():
        night, state = minutes >> DAY, rules[number].state
        if state == "closed":
            own = {n: each & ~night if n < number else each for n, each in own.items()}
        for rule, later in zip(rules[number + 1 :], today[number + 1 :], strict=True):
            if later is not None and rule.replaces:
                disputed |= night if state == "open" else 0
            elif later is not None and rule.state != "open":
                night &= ~later
        sets[state] |= night
    disputed &= sets["open"]
    for number, minutes in own.items():
        sets[rules[number].state] |= minutes & _WHOLE_DAY
        if rules[number].state == "open":
            disputed &= ~minutes
    return Day(sets["open"], sets["unknown"] & ~sets["open"] | disputed)


def _in_force(rules: Sequence[Rule], matches: Matches) -> dict[int, int]:
    """Map the number of each rule that applies on a day to the minutes that later rules leave."""
    left: dict[int, int] = {}
    for number, minutes in enumerate(matches):
        if minutes is not None:
            left = {} if rules[number].replaces else {n: m & ~minutes for n, m in left.items()}
            left[number] = minutes
    return left


def _fixed_minutes(times: str) -> int:
    """Return the minutes of times such as "08:00-12:00,18:00-02:00". They can pass midnight."""
    minutes = 0 if times else _WHOLE_DAY
    for hour, minute, end_hour, end_minute in _SPAN.findall(times):
        start = int(hour) * 60 + int(minute)
        end = int(end_hour) * 60 + int(end_minute) if end_hour else max(DAY, start + _OPEN_END)
        minutes |= _between(start, end if end > start else end + DAY)
    return minutes


def _between(start: int, end: int) -> int:
    return (1 << end) - (1 << start)


def _tidy(text: str) -> str:
    """Normalize common informal spellings of opening hours to the specification's syntax."""
    text = re.sub(r"\s*(?:[–—−]|\bto\b|\btill?\b|\buntil\b)\s*", "-", text, flags=re.I)
    text = re.sub(r"\b(\d{1,2})(?:[:.](\d\d))?\s*([ap])\.?m\b\.?", _of_24_hours, text, flags=re.I)
    text = re.sub(r"\b(\d{1,2})[.h](\d\d)\b", r"\1:\2", text)
    text = re.sub(
        r"\b(mon|tue|wed|thu|fri|sat|sun)(s|r|rs|nes|ur)?(day)?\b", _weekday, text, flags=re.I
    )
    text = re.sub(
        rf"(^|; *|\b(?:{_WEEKDAY}) )(\d\d?)-(\d\d?)(?=\s*($|[;,]))",
        r"\1\2:00-\3:00",
        text.strip(" ;"),
    )
    # Remove the space in lists such as "Sa, Su 09:00-16:00". It would make "Sa" a rule of its own.
    text = re.sub(rf"(\b(?:{_WEEKDAY}|[PS]H|(?:{_MONTH})(?: \d\d?)?)|\]) *, +", r"\1,", text)
    # Put "unknown" before a rule that is only a quoted comment, such as "by appointment". Otherwise
    # the parser would read the rule as "open".
    return re.sub(r'(^|;)\s*(?=")', r"\1 unknown ", text).strip()


def _weekday(found: re.Match[str]) -> str:
    return found[1][:2].capitalize()


def _of_24_hours(found: re.Match[str]) -> str:
    hour = int(found[1]) % 12 + (12 if found[3].lower() == "p" else 0)
    return f"{hour:02}:{found[2] or '00'}"
