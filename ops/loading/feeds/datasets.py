"""The data set type that every portal reader returns, and its conversion to a CSV file."""

import csv
import json
import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ops.loading.feeds.web import FeedError, Web
from ops.shared.progress import bar

Row = Mapping[str, Any]
Box = Sequence[float]
"""West, south, east and north, in degrees."""
YEARS = 3
"""How many calendar years are read from a publisher that has a data set for each year."""
_READINGS = 3


class ChangedError(Exception):
    """The rows of a data set changed between two of its pages."""


@dataclass(frozen=True)
class Ask:
    """The arguments of a reader."""

    web: Web
    parts: Mapping[str, str]
    """The named groups of the pattern that recognised the address."""
    where: str | None
    """A condition on the rows, in the portal's query language."""
    box: Box


@dataclass(frozen=True)
class Part:
    """Some rows of a data set, usually those of a month."""

    name: str
    rows: Callable[[], Iterator[Row]]
    count: int | None
    is_recent: bool


@dataclass(frozen=True)
class Dataset:
    """A table of a portal.

    `columns` omits the portal's row numbers, which change whenever the publisher reloads the table.
    """

    columns: Sequence[str]
    rows: Callable[[], Iterator[Row]]
    count: Callable[[], int] | None
    version: str | None = None
    """A value that changes whenever the rows do, if the portal has one."""
    parts: Callable[[], list[Part]] = list
    """Returns the same rows in parts, or nothing if the portal cannot divide them."""
    whole_every_days: int = 7
    """How often all parts are downloaded, to find the corrections that change no count."""


def by_offset(page: Callable[[int], Sequence[Row]]) -> Iterator[Row]:
    """Yield the rows of `page(offset)` until none is left, whatever size the portal gives a page.

    Pages overlap by one row. If that row differs, others were added or deleted before it, and some
    would be skipped or repeated: ChangedError is raised.
    """
    rows, seen = page(0), 0
    while rows:
        yield from rows
        seen, last = seen + len(rows), rows[-1]
        rows = page(seen - 1)
        if not rows or rows[0] != last:
            raise ChangedError
        rows = rows[1:]


def by_key(page: Callable[[int], Sequence[Row]], key: str) -> Iterator[Row]:
    """Yield the rows of `page(after)`, which returns the next rows by the numeric column `key`."""
    after = -1
    while rows := page(after):
        if int(rows[-1][key]) <= after:
            raise FeedError(
                "the portal sends the same page again and again: download the data as a file, and "
                "use `saferoute import crime`"
            )
        yield from rows
        after = int(rows[-1][key])


def newest[T](named: Sequence[tuple[str, T]], what: str) -> list[T]:
    """Choose among a publisher's tables: the only one, or those of the last years, newest first."""
    if len(named) == 1:
        return [named[0][1]]
    crimes = [each for each in named if re.search("crime", each[0], re.IGNORECASE)]
    dated = [
        (found[1], table)
        for name, table in crimes or named
        if (found := re.search(r"(?<!\d)(20\d\d)(?!\d)", name))
    ]
    chosen = sorted(dated, key=lambda each: each[0], reverse=True)[:YEARS]
    if not chosen or len(dict(dated)) < len(dated):
        names = "; ".join(name for name, _ in named)[:400] or "none"
        raise FeedError(
            f"cannot tell which {what} has the crimes. Give the address of one of: {names}"
        )
    return [table for _, table in chosen]


def write(datasets: Sequence[Dataset], target: Path) -> int:
    """Write the data sets to one CSV file with the columns of the first, and count the rows.

    A data set is read again if its rows do not add up to the portal's count from before and after.
    """
    columns, total = datasets[0].columns, 0
    with target.open("w", encoding="utf-8", errors="replace", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(columns)
        for dataset in datasets:
            start = file.tell()
            for _ in range(_READINGS):
                file.seek(start)
                file.truncate()
                count, problem = _copy(dataset, columns, writer.writerow)
                if problem is None:
                    break
            else:
                raise FeedError(
                    f"the download failed {_READINGS} times in a row, because {problem}: try "
                    "again later"
                )
            total += count
    return total


def _copy(
    dataset: Dataset, columns: Sequence[str], write_row: Callable[[list[str]], object]
) -> tuple[int, str | None]:
    """Write the rows of a data set. Return their number, and why they are incomplete if so."""
    names = spelling(dataset, columns)
    due, count = dataset.count() if dataset.count else None, 0
    try:
        with bar("Reading rows", due) as advance:
            for count, row in enumerate(dataset.rows(), 1):
                write_row(fields(row, names))
                if count % 1000 == 0:
                    advance(1000)
                if due is not None and count > due:
                    raise ChangedError
    except ChangedError:
        return count, "the rows changed while they were read"
    if dataset.count and not count == due == dataset.count():
        return count, f"the portal sent {count:,} rows, which is not the number that it counts"
    return count, None


def spelling(dataset: Dataset, columns: Sequence[str]) -> list[str]:
    """Return the data set's names for these columns, with "" for each one that it lacks."""
    spelt = {name.lower(): name for name in dataset.columns}
    return [name if name in dataset.columns else spelt.get(name.lower(), "") for name in columns]


def fields(row: Row, names: Sequence[str]) -> list[str]:
    """Return the named values of a row as text."""
    return [_text(row.get(name)) for name in names]


def _text(value: object) -> str:
    if isinstance(value, dict | list):
        return json.dumps(value)
    return "" if value is None else str(value).replace("\0", "")
