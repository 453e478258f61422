"""Divide a portal's table into months, so that a refresh can download only some of them.

A refresh downloads this month, the last one, and each month whose number of rows has changed. Once
a week it downloads all rows.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import date
from functools import partial
from itertools import pairwise

import httpx

from ops.loading.feeds.datasets import YEARS, Dataset, Part, Row
from ops.loading.feeds.web import FeedError

RECENT = 2
"""How many of the newest months are always downloaded, because most corrections are in them."""
FEW_ROWS = 2000
"""A data set up to this size is read whole, which takes fewer requests than counting its months."""


@dataclass(frozen=True)
class Table:
    """A portal's table whose rows can be read and counted by a condition."""

    url: str
    where: str | None
    rows: Callable[[str | None], Iterator[Row]]
    count: Callable[[str | None], int]

    def dataset(
        self, columns: list[str], version: str | None, dates: list[str], literal: str = "'{}'"
    ) -> Dataset:
        """Return the table, divided by the first column in `dates`. `literal` formats a day."""
        rows, count = partial(self.rows, self.where), partial(self.count, self.where)
        parts = partial(self._months, dates[0], literal) if dates else list
        return Dataset(columns, rows, count, version, parts)

    def _months(self, column: str, literal: str) -> list[Part]:
        """Return parts that hold every row once, or none if the portal cannot divide the table."""
        if (total := self.count(self.where)) <= FEW_ROWS:
            return []
        today = date.today()
        months = range((today.year - YEARS + 1) * 12, today.year * 12 + today.month - RECENT + 1)
        days = [literal.format(date(month // 12, month % 12 + 1, 1)) for month in months]
        conditions = [
            f"{column} is null",
            f"{column} < {days[0]}",
            *(f"{column} >= {first} and {column} < {end}" for first, end in pairwise(days)),
            f"{column} >= {days[-1]}",
        ]
        parts = []
        try:
            for condition in conditions:
                where = f"({self.where}) and {condition}" if self.where else condition
                if count := self.count(where):
                    rows, is_recent = partial(self.rows, where), condition == conditions[-1]
                    parts.append(Part(f"{self.url} {where}", rows, count, is_recent))
        except FeedError as error:
            if error.status in (None, httpx.codes.TOO_MANY_REQUESTS):
                raise
            return []  # Some ArcGIS layers, for example, refuse this way of writing a date.
        return parts if sum(part.count or 0 for part in parts) == total else []


def period(datasets: list[Dataset]) -> int:
    """Return the number of the current period. A copy is not used beyond its period."""
    return date.today().toordinal() // min((each.whole_every_days for each in datasets), default=1)
