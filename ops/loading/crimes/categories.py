"""Find the column of a crime file that names the kind of crime."""

import re
from collections.abc import Collection, Sequence

from ops.loading.crimes import headings
from ops.loading.crimes.samples import Column

WEAPONS = "possession of weapons"
_PRIORITY = re.compile(
    r"(p|prio|priority|level|grade|code) ?\d\b.*|(very )?(high|medium|low|urgent|routine|immediate"
    r"|(non.?)?emergency|normal|standard|critical|alta|media|baja)( priority)?",
    re.IGNORECASE,
)


def recognised(column: Column, among: Collection[str] | None = None) -> float:
    """Return the share of rows that name a known crime, or one of the categories `among`."""
    found = [value.category for value in column.values if value.category is not None]
    return sum(among is None or category in among for category in found) / len(column.values)


def by_name(column: Column) -> int:
    """Rank a column by how much its name suggests kinds of crime. Below zero, it rules them out."""
    if headings.NOT_A_CATEGORY.search(column.words):
        return -1
    points = ((headings.CRIME, 4), (headings.KIND, 3), (headings.DESCRIPTION, 1))
    score = sum(point for pattern, point in points if pattern.search(column.words))
    return score - 2 * bool(headings.DETAIL.search(column.words))


def may_be_kinds(column: Column) -> bool:
    """Return false for a column of priorities or weapons, or one whose name rules it out."""
    if by_name(column) < 0 or column.share(lambda value: _PRIORITY.fullmatch(value.text)) > 0.6:
        return False
    is_of_weapons = recognised(column, [WEAPONS]) > 0.7 * recognised(column)
    return not is_of_weapons or bool(headings.CRIME.search(column.words))


def rivals(chosen: Column, columns: Sequence[Column], violent: Collection[str]) -> list[Column]:
    """Return the columns that show far more violence than `chosen`.

    `chosen` is then probably a broad group, which would hide the crimes that matter most.
    """
    least = max(0.02, 3 * recognised(chosen, violent))
    return [column for column in columns if recognised(column, violent) > least]
