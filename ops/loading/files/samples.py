"""Sampled columns of a file, with the database's interpretation of their values."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

import psycopg

from ops.loading.files import headings


class Value(NamedTuple):
    """A field's text, and the result of parsing it as a number, a date, a time and a category.

    The parsing is done by the SQL function `core.read_sample`.
    """

    text: str
    number: float | None = None
    day: str | None = None
    """The date in the field, with day and month in the file's order."""
    clock: str | None = None
    """The time of day that follows the date in the field."""
    is_clock: bool = False
    is_shift: bool = False
    category: str | None = None


@dataclass(frozen=True)
class Column:
    """A column's name and its values in the sampled rows."""

    name: str
    values: Sequence[Value]

    @cached_property
    def words(self) -> str:
        """The column's name, split into lower-case words by `headings.words`."""
        return headings.words(self.name)

    @cached_property
    def filled(self) -> list[Value]:
        """The column's values, without blanks and placeholders such as "null" or "n/a"."""
        blank = {"", "-", "null", "na", "n/a", "nan", "none"}
        return [value for value in self.values if value.text.lower() not in blank]

    def share(self, test: Callable[[Value], object]) -> float:
        """Return the share of the filled values that pass the test."""
        return sum(bool(test(value)) for value in self.filled) / max(1, len(self.filled))

    def counts(self, least: int, most: int) -> bool:
        """Return whether over 70 % of the filled values are integers from `least` to `most`."""
        allowed = range(least, most + 1)
        return (
            self.share(
                lambda v: v.number is not None and v.number % 1 == 0 and int(v.number) in allowed
            )
            > 0.7
        )


def describe(
    connection: psycopg.Connection, header: Sequence[str], rows: Sequence[Sequence[str]]
) -> list[Column]:
    """Build a `Column` for each column of the sample that has a name and at least one value.

    If several columns have the same name, only the first is used.
    """
    texts = list({field.strip()[:200] for row in rows for field in row})
    found = connection.execute("select * from core.read_sample(%s)", [texts])
    values = {row[0]: Value(*row) for row in found}
    columns: dict[str, Column] = {}
    for place, name in enumerate(map(str.strip, header)):
        columns.setdefault(name, Column(name, [values[row[place].strip()[:200]] for row in rows]))
    return [column for column in columns.values() if column.name and column.filled]
