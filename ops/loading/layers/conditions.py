"""Choose the rows of a layer's file by `--where COLUMN=VALUE` and `--where COLUMN!=VALUE`."""

import difflib
import re
from collections import defaultdict
from collections.abc import Callable
from fnmatch import fnmatchcase
from functools import partial
from itertools import compress

from ops.loading.files.errors import FileError
from ops.loading.layers.options import Kind, Options
from ops.loading.layers.register import Register, named_column, usual_values
from ops.shared.errors import OperatorError

_CONDITION = re.compile(r"([^=]+?)\s*(!=|<>|==?)(.*)", re.DOTALL)


def choose(register: Register, options: Options) -> tuple[list[bool], dict[str, list[str]]]:
    """Return which rows meet all conditions, and the values that fail one, by its column."""
    listed = defaultdict(list)
    for condition in filter(None, options.where or ()):
        if not (parts := _CONDITION.fullmatch(condition)):
            raise OperatorError(f"--where {condition} must be COLUMN=VALUE or COLUMN!=VALUE")
        if register.labels:  # GeoJSON without features has no columns.
            heading = named_column(register.columns, parts[1])
            listed[heading, parts[2].startswith("=")].append(parts[3])
    is_kept = [True] * len(register.labels)
    failing: dict[str, list[str]] = defaultdict(list)
    is_new = "where" not in options.remembered
    for (heading, is_wanted), values in listed.items():
        texts = register.columns[heading]
        matched = _matched(heading, texts, values, is_new=is_new)
        fails = [(_plain(text) in matched) != is_wanted for text in texts]
        failing[heading] += compress(texts, fails)
        is_kept = [kept and not fail for kept, fail in zip(is_kept, fails, strict=True)]
    if listed and not any(is_kept) and (is_new or options.kind != Kind.CLOSURES):
        found = "; ".join(f"{name} has {usual_values(register.columns[name])}" for name in failing)
        raise FileError(f"has no row that fits --where: {found}")
    return is_kept, dict(failing)


def _plain(text: str) -> str:
    return " ".join(text.split()).casefold() or "empty"


def _fits(pattern: str) -> Callable[[str], bool]:
    """Return a test for a value in which only the asterisk is special."""
    return partial(fnmatchcase, pat=re.sub(r"[\[?]", r"[\g<0>]", pattern))


def _matched(heading: str, texts: list[str], values: list[str], *, is_new: bool) -> set[str]:
    """Return the column's values that the conditions name. Raises FileError for a misspelt one."""
    present = set(map(_plain, texts))
    patterns = [
        pattern
        for value in map(_plain, values)
        for pattern in ([value] if value in present else map(_plain, value.split(",")))
    ]
    matches = {pattern: set(filter(_fits(pattern), present)) for pattern in patterns}
    matched: set[str] = set().union(*matches.values())
    # A value may be absent this week. But STATUS!=CANCELED would keep all cancelled permits.
    for pattern in (each for each in patterns if is_new and not matches[each]):
        if alike := difflib.get_close_matches(pattern, present - matched, n=1, cutoff=0.85):
            raise FileError(f"has no {pattern} in {heading}. Did you mean {alike[0]}?")
    return matched
