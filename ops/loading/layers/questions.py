"""Ask about the unused columns that may change what a layer's rows mean.

Most rows of a council's register leave the pavement open, and only the operator knows which. The
patterns decide only what is asked, and are model-labelled.
"""

import re
import shlex
from collections.abc import Collection, Iterator, Mapping, Sequence

from ops.loading.files import headings
from ops.loading.files.errors import FileError
from ops.loading.files.samples import Column, Value
from ops.loading.layers.columns import Origin, has_clocks, has_weekdays
from ops.loading.layers.options import Kind, Options
from ops.loading.layers.register import Register, usual_values

_OF_STATUS = (
    r"statu[st]|\b(state|stage|etat)\b|estado|situac|zustand|active|cancel|remov|retired"
    r"|operational|working|functional|in ?service|life ?cycle"
)
_NOT_IN_FORCE = (
    r"cancel|reject|revok|withdraw|denied|refus|pending|proposed|planned|draft|expired|complete"
    r"|remov|decommis|abandon|retired|inactive|out of (service|order)|not in|annul|storniert"
)
_HEADINGS = {
    Kind.CLOSURES: rf"{_OF_STATUS}|foot(way|path)|sidewalk|pedestrian|impact|extent|management"
    r"|clos(ure|ed?) (type|kind|stage)|(road|street|full)s? closed?|weekend|perturb",
    Kind.LAMPS: rf"{_OF_STATUS}|switch|regime|burn|schedule",
    Kind.HELP: _OF_STATUS,
}
_VALUES = {
    Kind.CLOSURES: rf"{_NOT_IN_FORCE}|detour|diversion|sidewalk|footway|parking|carriageway"
    r"|(travel|bike|bus|cycle|one|single) lane|lanes? (clos|open|reduc)|partial",
    Kind.LAMPS: rf"{_NOT_IN_FORCE}|(part|half|mid).?night|\boff\b|faulty|broken|defect",
    Kind.HELP: rf"{_NOT_IN_FORCE}|closed|faulty|broken|defect",
}
_OF_AN_END = re.compile(r"expir|finish|duration|\b(until|bis|fin|hasta|ende)\b|end ?(da|dt|time)")
_MILLISECONDS = re.compile(r"[1-4]\d{12}")
_NO = {"no", "n", "false", "0"}
_MOST_STATES = 40
"""A column with more different values than this is no status."""


def check(
    register: Register,
    unused: Sequence[Column],
    chosen: Mapping[str, Origin],
    given: Options,
) -> None:
    """Raise FileError with all questions at once, if there are any."""
    kind = Kind(str(given.kind))
    open_options = [o for o in ("starts", "ends", "hours") if o not in {*chosen, *given.stored()}]
    dates = [column for column in unused if _has_dates(column)]
    clocks = [column for column in unused if column not in dates and has_clocks(column)]
    others = [column for column in unused if column not in dates and column not in clocks]
    states = [
        column for column in others if _is_status(register.columns[column.name], column, kind)
    ]
    if kind is Kind.LAMPS:  # Lamps count as on all night, so those with hours must be left out.
        states, clocks = states + clocks, []
    asked = [
        *(_about_dates(dates, open_options) if kind is Kind.CLOSURES else ()),
        *(_about_missing_ends(register, dates, chosen["ends"]) if "ends" in chosen else ()),
        *(_about_hours(clocks, kind) if "hours" in open_options else ()),
        *_about_states(register, states, kind),
    ]
    if asked:
        raise FileError(
            "has columns that may change what its rows mean, so nothing was changed:\n"
            + "".join(f"- {question}\n" for question in asked)
            + "If a column does not matter, add --ignore COLUMN. The layer remembers your options"
        )


def check_new_states(failing: Mapping[str, list[str]], given: Options) -> dict[str, list[str]]:
    """Return the values of each status that --where has left out, now or earlier.

    Raise FileError if a remembered condition leaves out a value that the operator has not seen. A
    permit may go from "Issued" to "In progress" just when its works begin.
    """
    known = dict(given.passed_over or {})
    for heading, texts in failing.items():
        if not re.search(_OF_STATUS, headings.words(heading)):
            continue
        seen = set(known.get(heading, ()))
        unseen = [text for text in texts if text.strip().casefold() not in seen]
        doubtful = [text for text in unseen if not re.search(_NOT_IN_FORCE, text, re.IGNORECASE)]
        if doubtful and "where" in given.remembered:
            raise FileError(
                f"has new values in {heading}, so nothing was changed: {usual_values(doubtful)}. "
                "Give --where again, to take them or to leave them out"
            )
        known[heading] = sorted(seen | {text.strip().casefold() for text in unseen})
    return known


def _has_dates(column: Column) -> bool:
    """Return whether a column may hold a start or an end."""

    def is_date(value: Value) -> bool:
        if value.number is not None:  # Many an id would pass for a date.
            return bool(value.day and headings.DATE.search(column.words))
        return bool(value.day and not value.is_clock)

    if column.share(lambda value: is_date(value) or _MILLISECONDS.fullmatch(value.text)) > 0.3:
        return True
    return bool(_OF_AN_END.search(column.words)) and not has_clocks(column)


def _is_status(texts: Sequence[str], column: Column, kind: Kind) -> bool:
    """Return whether a column's heading or values suggest that some rows are not meant."""
    states = {text.strip().casefold() for text in texts}
    if re.search(_HEADINGS[kind], column.words) and (len(states) > 1 or states <= _NO):
        return True
    return len(states) <= _MOST_STATES and any(
        len(state) <= 40 and re.search(rf"\b({_VALUES[kind]})", state) for state in states
    )


def _examples(columns: Sequence[Column]) -> str:
    return ", ".join(f"{column.name} ({column.filled[0].text[:40]})" for column in columns[:12])


def _about_dates(columns: Sequence[Column], open_options: Collection[str]) -> Iterator[str]:
    options = [f"--{option}" for option in ("starts", "ends") if option in open_options]
    if columns and options:
        yield (
            f"It has dates in {_examples(columns)}. Name the closures' times with "
            f"{' and '.join(f'{option} COLUMN' for option in options)}, or none with "
            f"{options[-1]} ''."
        )


def _about_missing_ends(register: Register, dates: Sequence[Column], ends: Origin) -> Iterator[str]:
    texts = register.columns[ends.headings[0]] if ends.headings else []
    endless = [row for row, text in enumerate(texts) if not text.strip()]
    for column in dates:
        others = register.columns[column.name]
        if _OF_AN_END.search(column.words) and any(others[row].strip() for row in endless):
            yield (
                f"Some rows have no end in {ends.headings[0]}, but one in {column.name}. Name it, "
                "as in --ends DATE or --ends DATE+TIME, or they stay closed for ever."
            )


def _about_hours(columns: Sequence[Column], kind: Kind) -> Iterator[str]:
    if not columns:
        return
    days_first = sorted(columns[:3], key=lambda column: not has_weekdays(column))
    option = "--hours " + shlex.quote("+".join(column.name for column in days_first))
    advice = {
        Kind.CLOSURES: f"If the ways are closed only in these hours of each day, add {option}. If "
        "a closure begins and ends at these times, add --starts DATE+TIME --ends DATE+TIME.",
        Kind.HELP: f"If these are the opening hours, add {option}.",
    }
    yield f"It has times of day or weekdays in {_examples(columns)}. {advice[kind]}"


def _about_states(register: Register, columns: Sequence[Column], kind: Kind) -> Iterator[str]:
    meant = {
        Kind.CLOSURES: "close a way to walkers",
        Kind.LAMPS: "are lamps that shine all night",
        Kind.HELP: "are in service",
    }
    for column in columns:
        yield (
            f"{column.name} has {usual_values(register.columns[column.name])}. Choose the rows "
            f"that {meant[kind]}, with --where {shlex.quote(f'{column.name}=VALUE,VALUE')}."
        )
