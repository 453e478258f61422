"""Download only the months of a data set that may have changed.

The other months come from a copy of the last good download. The import still gets all rows, so it
judges placeholders, offsets and coverage as it would after a whole download. If this host has no
copy of the last good download, all months are downloaded.
"""

import gzip
import hashlib
import json
import shutil
import zlib
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from itertools import pairwise
from pathlib import Path

import httpx

from ops.loading.feeds.datasets import YEARS, ChangedError, Dataset, Part, Row
from ops.loading.feeds.web import COPY_PREFIX, FeedError, downloads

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


class Copy:
    """The parts of a download, which are kept for the next one if their import succeeds."""

    def __init__(self, last_digest: str | None, folder: Path) -> None:
        """Collect the parts in `folder`, and reuse those of the download with `last_digest`."""
        self._old = downloads() / f"{COPY_PREFIX}{last_digest}"
        self._new = folder / "months"
        self._new.mkdir(exist_ok=True)
        self.has_reused = False

    def reading(self, dataset: Dataset) -> Dataset:
        """Return the data set with the same rows, of which the unchanged months are not fetched."""

        def rows() -> Iterator[Row]:
            parts = dataset.parts()
            if not parts:
                yield from dataset.rows()
            for part in parts:
                yield from self._rows(dataset, part)

        return replace(dataset, rows=rows)

    def keep(self, digest: str) -> None:
        """Replace the copy of the last download by this one."""
        target = self._old.with_name(f"{COPY_PREFIX}{digest}")
        for outdated in (self._old, target):
            shutil.rmtree(outdated, ignore_errors=True)
        if any(self._new.iterdir()):
            self._new.rename(target)

    def _rows(self, dataset: Dataset, part: Part) -> Iterator[Row]:
        key = json.dumps([part.name, part.count, dataset.columns, period([dataset])])
        name = hashlib.sha256(key.encode()).hexdigest()
        old, new = self._old / name, self._new / name
        if not part.is_recent and _has_rows(old):
            self.has_reused = True
            with gzip.open(shutil.copyfile(old, new), "rt") as file:
                yield from map(json.loads, file)
            return
        count, unfinished = 0, self._new.with_name("unfinished")
        with gzip.open(unfinished, "wt", compresslevel=1) as file:
            for row in part.rows():
                count += 1
                file.write(json.dumps(row) + "\n")
                yield row
        if part.count not in (None, count):
            raise ChangedError
        unfinished.replace(new)


def _has_rows(path: Path) -> bool:
    """Return whether a copied part exists, has rows, and matches its checksum."""
    try:
        with gzip.open(path) as file:
            return sum(1 for _ in file) > 0
    except (OSError, EOFError, zlib.error):
        return False
