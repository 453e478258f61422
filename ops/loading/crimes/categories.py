"""Find the column of a crime file that names the kind of crime."""

import re
from collections.abc import Collection, Sequence

import psycopg

from ops.loading.files import headings
from ops.loading.files.samples import Column

WEAPONS = "possession of weapons"
_PRIORITY = re.compile(
    r"(p|prio|priority|level|grade|code) ?\d\b.*|(very )?(high|medium|low|urgent|routine|immediate"
    r"|(non.?)?emergency|normal|standard|critical|alta|media|baja)( priority)?",
    re.IGNORECASE,
)
_SET = r"[1-9](\.0+)?|x|y|yes|t|true"
FLAG = re.compile(rf"{_SET}|0(\.0+)?|n|no|f|false|-|na|null|", re.IGNORECASE)
"""Matches the values of a column that says whether a row is of one kind of crime."""
is_set = re.compile(_SET, re.IGNORECASE).fullmatch
_BY_SEVERITY = """
select n.name from unnest(%(names)s::text[], %(words)s::text[]) as n (name, words)
inner join core.crime_categories_of(%(words)s) as k on k.published_category = n.words
inner join core.crime_categories as c using (category)
order by c.severity desc, n.name
"""


def named_as_kinds(connection: psycopg.Connection, names: Collection[str]) -> list[str]:
    """Return the headings that name a kind of crime, the most severe first."""
    values = {"names": list(names), "words": list(map(headings.words, names))}
    return [name for (name,) in connection.execute(_BY_SEVERITY, values)]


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
