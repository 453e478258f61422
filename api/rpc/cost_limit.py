"""Limits on the work that the filters and the `select` of one request may cause in PostgreSQL.

A URL of a few dozen characters could otherwise keep a connection busy for seconds.
"""

import re
from dataclasses import dataclass

MOST_COPIES = 100
"""How often a request may read a whole value: by a JSON path, a pattern or a repeated column."""
LONGEST_PATTERN = 256
ALL_PATTERNS = 1024
"""The maximum size of one pattern, and of all patterns of a request, in characters."""
_MOST_OPTIONAL = 24
_MOST_ANCHORS = 8
"""PostgreSQL's time to compile a regular expression grows with the cube of its optional parts, and
exponentially with its anchors.
"""
_TOKEN = re.compile(
    r"""
    (?P<open>\((?:\?:|(?!\?)))
    | (?P<close>\))
    | (?P<choice>\|)
    | (?P<repeat>(?:[*+?]|\{(?P<least>[0-9]{1,3})(?:,(?P<most>[0-9]{0,3}))?\})\??)
    | (?P<anchor>[$^]|\\[AZmMyY])
    | (?P<atom>
        \[\^?+\]?+(?:\[:[a-z]+:\]|\[(?![:.=])|\\[^0-9c]|[^][\\])*+\]
        | \\[^0-9c]
        | \{(?![0-9])
        | [^[({\\]
    )
    """,
    re.VERBOSE | re.DOTALL,
)


class TooCostlyError(Exception):
    """The options of a request could take too long. The message names the cause."""


class CostLimit:
    """Counts the work of one request, and raises TooCostlyError if it passes a limit."""

    def __init__(self) -> None:
        self.has_pattern = False
        self._copies = 0
        self._pattern_size = 0
        self._selected: set[str] = set()

    def count_copy(self) -> None:
        """Count one more pass over a whole value, which may have hundreds of kilobytes."""
        self._copies += 1
        if self._copies > MOST_COPIES:
            raise TooCostlyError(
                f"The URL has over {MOST_COPIES} JSON paths, patterns and repeated columns."
            )

    def count_selected(self, column: str) -> None:
        """Count an item of `select`. The first mention of each column is free."""
        if column in self._selected:
            self.count_copy()
        self._selected.add(column)

    def count_pattern(self, pattern: str, *, is_regular: bool = False) -> None:
        """Count a LIKE pattern, a text search, or a regular expression (`is_regular`)."""
        self.has_pattern = True
        self.count_copy()
        size = max(len(pattern), _checked_size(pattern) if is_regular else 0)
        self._pattern_size += size
        if size > LONGEST_PATTERN:
            raise TooCostlyError(
                f"A pattern has over {LONGEST_PATTERN} characters, with its repeats written out."
            )
        if self._pattern_size > ALL_PATTERNS:
            raise TooCostlyError(f"The patterns have over {ALL_PATTERNS:,} characters together.")


@dataclass(frozen=True, slots=True)
class _Size:
    """The size of a part of a regular expression, with its counted repeats written out."""

    atoms: int = 0
    optional: int = 0
    anchors: int = 0

    def __add__(self, other: _Size) -> _Size:
        return _Size(
            self.atoms + other.atoms, self.optional + other.optional, self.anchors + other.anchors
        )

    def __mul__(self, times: int) -> _Size:
        return _Size(self.atoms * times, self.optional * times, self.anchors * times)


def _checked_size(pattern: str) -> int:
    """Return the atoms of a regular expression. Raises TooCostlyError for a slow construct."""
    size = _measure(pattern.removeprefix("(?i)"))
    if size.optional > _MOST_OPTIONAL:
        raise TooCostlyError(
            f"A regular expression has over {_MOST_OPTIONAL} optional or repeated parts."
        )
    if size.anchors > _MOST_ANCHORS:
        raise TooCostlyError(
            f"A regular expression has over {_MOST_ANCHORS} anchors and word boundaries."
        )
    return size.atoms


def _measure(pattern: str) -> _Size:
    """Measure a regular expression. PostgreSQL reports its errors of syntax."""
    groups: list[list[_Size]] = [[]]
    at = 0
    while at < len(pattern):
        token = _TOKEN.match(pattern, at)
        if token is None:
            raise TooCostlyError(
                f"The regular expression cannot be used from character {at + 1} on. It must have "
                "no back reference, lookahead, lookbehind or unclosed bracket."
            )
        at, parts = token.end(), groups[-1]
        if token["open"]:
            groups.append([])
        elif token["close"] and len(groups) > 1:
            groups.pop()
            groups[-1].append(sum(parts, _Size()))
        elif token["repeat"] and parts:
            if parts[-1].anchors:
                # `((.*(\y){8,})+)*` takes over three seconds to compile.
                raise TooCostlyError(
                    "A regular expression has an anchor or a word boundary in a repeated part."
                )
            times = max(int(token["least"] or 1), int(token["most"] or 1))
            parts[-1] = parts[-1] * times + _Size(optional=1)
        else:
            parts.append(_Size(anchors=1) if token["anchor"] else _Size(atoms=1))
    return sum((part for parts in groups for part in parts), _Size())
