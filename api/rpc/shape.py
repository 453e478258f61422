"""The requested shape of a result: its rows, columns, order and format."""

import re
from collections.abc import Iterable
from dataclasses import dataclass

from api.rpc.media import AS_JSON, Media, media
from api.rpc.preferences import NO_PREFERENCES, Preferences, preferences
from api.shared.errors import RequestError

_RANGE = re.compile(rb"(\d{1,18})-(\d{0,18})")
_LOGIC = ("and", "or", "not.and", "not.or")
_WORDS = frozenset(("select", "order", "limit", "offset", "columns", "on_conflict", *_LOGIC))
_UNSATISFIABLE = "Requested range not satisfiable"


@dataclass(frozen=True, slots=True)
class Shape:
    """The options that a request applies to the function's result."""

    media: Media = AS_JSON
    preferences: Preferences = NO_PREFERENCES
    select: str = "*"
    order: str = ""
    conditions: tuple[tuple[str, str], ...] = ()
    """The request's filters, as unparsed (name, value) pairs from the query string. The name is a
    column, or `and` or `or` if the value combines several filters.
    """
    offset: int = 0
    limit: int | None = None
    is_whole: bool = True
    """Whether the function's result is returned unchanged, as JSON."""


WHOLE = Shape()


def is_of_shape(name: str) -> bool:
    """Return whether this query parameter is a result option rather than an argument."""
    return name in _WORDS or "." in name


def shape(method: str, received: dict[bytes, bytes], choices: Iterable[tuple[str, str]]) -> Shape:
    """Parse the result options from the headers and from `choices`, the query parameters.

    Raises PGRST100 to PGRST122 for invalid options. Ignoring them would give the caller a different
    result than they expect.
    """
    prefer, rows = received.get(b"prefer"), received.get(b"range")
    wanted = media(received.get(b"accept"))
    if prefer is None and rows is None and wanted is AS_JSON and not choices:
        return WHOLE
    preferred = NO_PREFERENCES if prefer is None else preferences(prefer)
    last: dict[str, str] = {}
    conditions = []
    for name, text in choices:
        if name in _LOGIC or name not in _WORDS:
            _check_path(name)
            conditions.append((name, text))
        else:
            last.setdefault(name, text)
    offset, limit = _page(last, rows if method == "GET" else None)
    select, order = last.get("select", "*"), last.get("order", "")
    return Shape(
        wanted,
        preferred,
        select,
        order,
        tuple(conditions),
        offset,
        limit,
        is_whole=select == "*"
        and not (order or conditions or offset or preferred.counts or wanted.without_nulls)
        and limit is None
        and wanted.kind in ("json", "one"),
    )


def _check_path(name: str) -> None:
    """Raise PGRST108 for a filter on an embedded resource, since embedding is not supported."""
    if "." in name and name not in _LOGIC:
        other = name.partition(".")[0]
        raise RequestError(
            400,
            "PGRST108",
            f"'{other}' is not an embedded resource in this request",
            hint=f"Verify that '{other}' is included in the 'select' query parameter.",
        )


def _page(choices: dict[str, str], rows: bytes | None) -> tuple[int, int | None]:
    """Return the offset and limit that satisfy both the query string and the `Range` header."""
    offset, limit = _number(choices.get("offset")) or 0, _number(choices.get("limit"))
    if limit is not None and limit < 0:
        details = "Limit should be greater than or equal to zero."
        raise RequestError(416, "PGRST103", _UNSATISFIABLE, details)
    offset = max(offset, 0)
    matched = _RANGE.fullmatch(rows) if rows else None
    if matched is None:  # Ignore a Range that we cannot parse, as HTTP requires.
        return offset, limit
    first, last = int(matched[1]), int(matched[2]) if matched[2] else None
    if last is not None and last < first:
        details = (
            "The lower boundary must be lower than or equal to the upper boundary in the Range "
            "header."
        )
        raise RequestError(416, "PGRST103", _UNSATISFIABLE, details)
    end = None if limit is None else offset + limit
    if last is not None:
        end = last + 1 if end is None else min(end, last + 1)
    offset = max(offset, first)
    return offset, None if end is None else max(end - offset, 0)


def _number(text: str | None) -> int | None:
    """Parse an integer of at most 18 digits. Return None for other text, which is then ignored."""
    if text is None or not re.fullmatch(r"-?\d{1,18}", text):
        return None
    return int(text)
