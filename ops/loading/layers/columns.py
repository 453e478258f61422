"""Find the columns that hold the names, times, levels and hours of a layer's features."""

import re
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from enum import StrEnum

from ops.loading.files import headings
from ops.loading.files.errors import FileError
from ops.loading.layers.reading import named_column


class Kind(StrEnum):
    """The kinds of core.local_layers."""

    CLOSURES = "closures"
    LAMPS = "lamps"
    HELP = "help"


class DateOrder(StrEnum):
    """How to read a date such as 03/04/2027."""

    DAY_FIRST = "day-first"
    MONTH_FIRST = "month-first"


_KEYS = {
    Kind.CLOSURES: ("name", "starts_at", "ends_at", "level"),
    Kind.LAMPS: ("name", "level"),
    Kind.HELP: ("name", "opening_hours"),
}
_OF = "(date|valid|closed|closure|works?|proposed|planned)"
_TIME = "(at|on|date|time|datetime|dt)"
# Each key's headings without spaces, the likeliest first. A shapefile cuts them to ten letters.
_HEADINGS = {
    "name": ("name", "title|label", "(site|place|facility)name", "descri(ption|ptio)?"),
    "starts_at": (f"{_OF}?(starts?|begins?){_TIME}?|{_OF}from|fromdate|datestart",),
    "ends_at": (f"{_OF}?(ends?|finish){_TIME}?|{_OF}?until|{_OF}to|todate|dateend",),
    "level": ("level",),
    "opening_hours": ("openingho(urs)?", "(open)?hours", "open(ing)?times?"),
}
_YEAR_LAST = re.compile(r"\s*(\d\d?)[-./](\d\d?)[-./](\d{4})\b(.*)")
_YEAR_FIRST = re.compile(r"\s*\d{4}[-/]\d\d?[-/]\d")
_ALWAYS = re.compile(r"(?i)(open )?(24 ?(h|hrs?|hours)( a day)?|24 ?x ?7|always)( open)?")
_TIME_OPTIONS = {"starts_at": "--starts", "ends_at": "--ends"}
_MILLISECONDS = re.compile(r"\d{12,13}")
_LEVEL = re.compile(r"\s*([-+]?\d)?\s*")


def choose(
    columns: dict[str, list[str]], kind: Kind, given: Mapping[str, str | None]
) -> dict[str, str]:
    """Return the heading for each key of ops.replace_layer that the file has.

    `given` has the headings that the operator has named. An empty one means "none".
    """
    joined = {name: headings.words(name).replace(" ", "") for name in columns}
    chosen = {}
    for key in _KEYS[kind]:
        if heading := given[key]:
            chosen[key] = named_column(columns, heading)
        elif heading is None:
            fitting = (n for p in _HEADINGS[key] for n in columns if re.fullmatch(p, joined[n]))
            if (first := next(fitting, None)) is not None:
                chosen[key] = first
    if kind is Kind.CLOSURES:
        _check_unused_dates(columns, chosen, given)
    return chosen


def _check_unused_dates(
    columns: dict[str, list[str]], chosen: Mapping[str, str], given: Mapping[str, str | None]
) -> None:
    """Refuse to close ways for ever, or too early, if another column may have their times."""
    unused = [
        name
        for name, texts in columns.items()
        if name not in chosen.values()
        and any(_YEAR_FIRST.match(text) or _YEAR_LAST.match(text) for text in texts)
    ]
    options = [o for key, o in _TIME_OPTIONS.items() if key not in chosen and given[key] is None]
    if unused and options:
        raise FileError(
            f"has dates in {', '.join(unused)[:200]}: name the closures' times with "
            f"{' and '.join(options)}, or none with {options[-1]} ''"
        )


def values(
    columns: dict[str, list[str]], chosen: Mapping[str, str], order: DateOrder | None
) -> dict[str, list[str]]:
    """Return the texts of each key, in the forms that ops.replace_layer reads."""
    found = {key: columns[heading] for key, heading in chosen.items()}
    for level in found.get("level", ()):
        if not _LEVEL.fullmatch(level):
            raise FileError(
                f"has the level {level[:40]} in {chosen['level']}, which is not -1, 0 or 1: name "
                "another column with --level, or none with --level ''"
            )
    if hours := found.get("opening_hours"):
        found["opening_hours"] = ["24/7" if _ALWAYS.fullmatch(h.strip()) else h for h in hours]
    times = [key for key in _TIME_OPTIONS if key in found]
    order = order or _date_order([time for key in times for time in found[key]])
    return found | {key: [_year_first(time, order) for time in found[key]] for key in times}


def _date_order(times: Sequence[str]) -> DateOrder | None:
    """Return the order that a day after the 12th proves, or None if no date ends in its year."""
    dates = [date for time in times if (date := _YEAR_LAST.match(time))]
    if not dates:
        return None
    is_day_first = any(int(date[1]) > 12 for date in dates)
    if is_day_first == any(int(date[2]) > 12 for date in dates):
        raise FileError(
            f"has dates such as {dates[0][0][:40]}, whose order is not clear: add "
            "--dates day-first or --dates month-first"
        )
    return DateOrder.DAY_FIRST if is_day_first else DateOrder.MONTH_FIRST


def _year_first(time: str, order: DateOrder | None) -> str:
    if _MILLISECONDS.fullmatch(time):  # ArcGIS counts them since 1970.
        return datetime.fromtimestamp(int(time) / 1000, UTC).isoformat()
    if date := _YEAR_LAST.match(time):
        return date.expand(r"\3-\2-\1\4" if order is DateOrder.DAY_FIRST else r"\3-\1-\2\4")
    return time
