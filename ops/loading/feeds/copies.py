"""Keep a copy of a feed's last good download, and find what has changed since.

The copy has a compressed file for each month, with a JSON array for each row. Months that cannot
have changed are not downloaded again. If this host has no copy, all months are downloaded.
"""

import gzip
import hashlib
import json
import shutil
import zlib
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

import orjson

from ops.loading.feeds import months
from ops.loading.feeds.datasets import ChangedError, Dataset, Part, Row, fields, spelling
from ops.loading.feeds.web import COPY_PREFIX, downloads
from ops.shared.progress import bar

_INDEX = "index.json"
_DAMAGED = (OSError, EOFError, UnicodeError, zlib.error)


@dataclass(frozen=True)
class Changes:
    """The difference between two downloads. A corrected row is withdrawn, and added again."""

    withdrawn: int
    added: int
    rows: Callable[[], Iterator[list[str]]]
    """Yields the withdrawn rows, then the added ones, and then the other rows of their months."""
    digest: str
    """Identifies the new download."""
    whole_digest: str
    """The SHA-256 of the last file from which all rows were imported."""


class Copy:
    """The parts of a download, which are kept for the next one if their import succeeds."""

    def __init__(self, last_digest: str | None, folder: Path, tables: list[Dataset]) -> None:
        """Collect the parts in `folder`, and reuse those of the download with `last_digest`."""
        self._old = downloads() / f"{COPY_PREFIX}{last_digest}"
        self._new = folder / "months"
        self._new.mkdir(exist_ok=True)
        self._tables = tables
        self._layout = json.dumps([months.period(tables), [table.columns for table in tables]])
        self._names: list[list[str]] = [[] for _ in tables]
        """The files that hold each table, or none if it is not divided."""
        self._fetched: set[str] = set()
        self.has_reused = False

    def tables(self) -> list[Dataset]:
        """Return the tables with the same rows, of which the unchanged months are not fetched."""
        return [
            replace(table, rows=partial(self._rows, table, names))
            for table, names in zip(self._tables, self._names, strict=True)
        ]

    def changes(self) -> Changes | None:
        """Download the months that may have changed. Return None if they cannot be compared."""
        try:
            layout, whole_digest, old_names = json.loads((self._old / _INDEX).read_text())
        except OSError, ValueError:
            return None
        if layout != self._layout or not all(old_names) or not self._fetch():
            return None
        reused = {name for names in self._names for name in names} - self._fetched
        old = [self._old / name for names in old_names for name in names if name not in reused]
        new = [self._new / name for name in sorted(self._fetched)]
        try:
            growth = Counter(map(hash, _lines(new)))
            growth.subtract(map(hash, _lines(old)))
        except _DAMAGED:
            return None
        withdrawn, added = -growth, +growth

        def rows() -> Iterator[list[str]]:
            yield from _chosen(old, withdrawn)
            yield from _chosen(new, added)
            yield from _chosen(new, added, inverts=True)

        digest = hashlib.sha256(self._old.name.encode())
        for path in new:
            digest.update(path.read_bytes())
        return Changes(withdrawn.total(), added.total(), rows, digest.hexdigest(), whole_digest)

    def keep(self, digest: str, whole_digest: str) -> None:
        """Replace the copy of the last download by this one."""
        target = self._old.with_name(f"{COPY_PREFIX}{digest}")
        for outdated in (self._old, target):
            shutil.rmtree(outdated, ignore_errors=True)
        if any(self._names):
            (self._new / _INDEX).write_text(json.dumps([self._layout, whole_digest, self._names]))
            self._new.rename(target)

    def _fetch(self) -> bool:
        """Collect all parts. Return False if a table has none, or changes meanwhile."""
        for table, names in zip(self._tables, self._names, strict=True):
            parts = table.parts()
            names[:] = map(self._name, parts)
            try:
                with bar("Reading months", len(parts)) as advance:
                    for part in parts:
                        if not self._reuse(part):
                            self._download(table, part)
                            self._fetched.add(self._name(part))
                        advance(1)
            except ChangedError:
                return False
            if not parts or (table.count and table.count() != sum(p.count or 0 for p in parts)):
                return False
        return True

    def _rows(self, table: Dataset, names: list[str]) -> Iterator[Row]:
        parts, columns = table.parts(), spelling(table, self._tables[0].columns)
        names[:] = map(self._name, parts)
        if not parts:
            yield from table.rows()
        for part, name in zip(parts, names, strict=True):
            if name not in self._fetched and not self._reuse(part):
                self._download(table, part)
            self._fetched.discard(name)  # A second reading means that the table has changed.
            for line in _lines([self._new / name]):
                yield dict(zip(columns, orjson.loads(line), strict=True))

    def _name(self, part: Part) -> str:
        return hashlib.sha256(f"{part.name} {part.count} {self._layout}".encode()).hexdigest()

    def _reuse(self, part: Part) -> bool:
        """Take the part from the last download if possible, and return whether it was."""
        old = self._old / self._name(part)
        if part.is_recent or not _has_rows(old):
            return False
        shutil.copyfile(old, self._new / old.name)
        self.has_reused = True
        return True

    def _download(self, table: Dataset, part: Part) -> None:
        columns = spelling(table, self._tables[0].columns)
        count, unfinished = 0, self._new.with_name("unfinished")
        encode = json.JSONEncoder(ensure_ascii=False).encode
        with gzip.open(unfinished, "wt", 1, encoding="utf-8", errors="replace") as file:
            for count, row in enumerate(part.rows(), 1):
                file.write(encode(fields(row, columns)) + "\n")
                if part.count is not None and count > part.count:
                    break
        if part.count not in (None, count):
            raise ChangedError
        unfinished.replace(self._new / self._name(part))


def _lines(paths: Iterable[Path]) -> Iterator[str]:
    for path in paths:
        with gzip.open(path, "rt", encoding="utf-8") as file:
            yield from file


def _chosen(
    paths: list[Path], hashes: Counter[int], *, inverts: bool = False
) -> Iterator[list[str]]:
    """Yield each row as often as `hashes` counts its line, or all other rows if `inverts`."""
    left = dict(hashes)
    for line in _lines(paths):
        if is_counted := left.get(hash(line), 0) > 0:
            left[hash(line)] -= 1
        if is_counted != inverts:
            yield orjson.loads(line)


def _has_rows(path: Path) -> bool:
    """Return whether a copied part exists, has rows, and matches its checksum."""
    try:
        with gzip.open(path) as file:
            return sum(map(len, iter(partial(file.read, 1 << 20), b""))) > 0
    except _DAMAGED:
        return False
