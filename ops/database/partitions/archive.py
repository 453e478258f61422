"""Write and read the archive files of time partitions, as listed in `core.partition_archives`.

An archive is valid once its row in that table is committed. Before the commit, the file is read
back, and its row count for every leaf partition is compared with the count in the database. If a
run is interrupted, `tidy` completes or deletes the file that the run left behind.
"""

import secrets
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from itertools import groupby, islice

import psycopg
from psycopg import sql
from psycopg.rows import class_row
from psycopg.types.json import Jsonb

from ops.database.partitions import archive_files
from ops.shared import maintenance, priority
from ops.shared.errors import OperatorError

_COLUMNS = """
    archive_id, parent::text, lower_bound, upper_bound, file_name, file_digest, file_bytes,
    row_count, leaf_rows, archived_at, dropped_at, restored_at, restored_as::text, keep_until,
    superseded_by, content_digest"""
_TABLES = """
select format('%%I.%%I', n.nspname, c.relname), pg_table_size(c.oid)
from pg_class as c inner join pg_namespace as n on n.oid = c.relnamespace
where c.oid = %(table)s::regclass or c.oid in (select relid from pg_partition_tree(%(table)s))
order by c.relname
"""
_RECORD = """
select core.record_archive(
    %(parent)s::regclass, %(lower)s, %(upper)s, %(name)s, %(digest)s, %(bytes)s, %(leaf_rows)s,
    %(content)s, %(replaced)s
)
"""
_BLOCK_ROWS = 500
_PROGRESS_ROWS = 10_000

Columns = tuple[str, ...]
Row = tuple[Columns, bytes]
"""An archived row: a tuple of column names, and the row's line in COPY format, with its newline."""
Watch = Callable[[int], object]
"""A progress callback. It receives the number of rows processed since its previous call."""


@dataclass(frozen=True)
class Archive:
    """A row of core.partition_archives."""

    archive_id: int
    parent: str
    lower_bound: datetime
    upper_bound: datetime
    file_name: str
    file_digest: str
    file_bytes: int
    row_count: int
    leaf_rows: dict[str, int]
    archived_at: datetime
    dropped_at: datetime | None
    restored_at: datetime | None
    restored_as: str | None
    keep_until: datetime | None
    superseded_by: int | None
    content_digest: Decimal | None


def archives(
    connection: psycopg.Connection, parent: str, lower: datetime | None = None
) -> list[Archive]:
    """Return the archives of the partitioned table `parent`, oldest first.

    Superseded archives are left out. If `lower` is given, return only the archives of the time
    partition that starts then.
    """
    with connection.cursor(row_factory=class_row(Archive)) as cursor:
        return cursor.execute(
            f"select {_COLUMNS} from core.partition_archives"  # noqa: S608
            " where parent = %s::regclass and lower_bound = coalesce(%s, lower_bound)"
            " and superseded_by is null order by lower_bound, archive_id",
            [parent, lower],
        ).fetchall()


def find(connection: psycopg.Connection, archive_id: int) -> Archive:
    """Return the archive with this id."""
    with connection.cursor(row_factory=class_row(Archive)) as cursor:
        query = f"select {_COLUMNS} from core.partition_archives where archive_id = %s"  # noqa: S608
        found = cursor.execute(query, [archive_id]).fetchone()
    assert found is not None
    return found


def size(connection: psycopg.Connection, table: str) -> int:
    """Return the bytes of a table and its partitions, without indexes.

    This serves as an upper bound for the size of the table's archive file.
    """
    return sum(row[1] for row in connection.execute(_TABLES, {"table": table}))


def contents(connection: psycopg.Connection, table: str) -> tuple[dict[str, int], Decimal]:
    """Return the row count of each leaf partition of `table`, and a checksum of all its rows."""
    leaves = connection.execute(
        "select leaf, row_count, digest from core.leaf_contents(%s::regclass)", [table]
    ).fetchall()
    return {row[0]: row[1] for row in leaves}, sum((row[2] for row in leaves), Decimal())


def current(
    connection: psycopg.Connection, parent: str, lower: datetime, table: str
) -> Archive | None:
    """Return the archive of a time partition that has not been dropped yet.

    Return None if there is no archive, if the rows have changed since it was written, or if its
    file is missing or damaged.
    """
    for entry in reversed(archives(connection, parent, lower)):
        if entry.dropped_at is None:
            same = (entry.leaf_rows, entry.content_digest) == contents(connection, table)
            return entry if same and is_sound(entry) else None
    return None


def write(
    connection: psycopg.Connection,
    parent: str,
    lower: datetime,
    upper: datetime,
    table: str,
    watch: Watch = bool,
) -> Archive:
    """Dump a time partition with all its leaf partitions to a file, verify it, and record it.

    `core.record_archive` decides which earlier archives it supersedes, and their files are deleted.
    `connection` must come from `maintenance.exclusive()`.
    """
    values = {"parent": parent, "lower": lower, "upper": upper, "replaced": None}
    return _write(connection, values, table, watch)


def replace(
    connection: psycopg.Connection, archive: Archive, table: str, watch: Watch = bool
) -> Archive:
    """Replace `archive` with a dump of `table`, and return the new archive.

    The old file is deleted. Its row in `core.partition_archives` is kept and marked as superseded.
    """
    values = {
        "parent": archive.parent,
        "lower": archive.lower_bound,
        "upper": archive.upper_bound,
        "replaced": archive.archive_id,
    }
    return _write(connection, values, table, watch)


def tidy(connection: psycopg.Connection) -> None:
    """Clean up after a killed command, and delete the files of superseded archives.

    A file that still has its temporary name is renamed if `core.partition_archives` lists it, and
    is deleted otherwise.
    """
    names = list(archive_files.unfinished())
    recorded = connection.execute(
        "select file_name from core.partition_archives"
        " where file_name = any(%s) and superseded_by is null",
        [names],
    ).fetchall()
    for name in names:
        if (name,) in recorded:
            archive_files.finish(name)
        else:
            archive_files.discard(name)
    standing = [path.name for path in archive_files.folder().iterdir()]
    superseded = connection.execute(
        "select file_name from core.partition_archives"
        " where file_name = any(%s) and superseded_by is not null",
        [standing],
    )
    for (name,) in superseded.fetchall():
        archive_files.discard(name)


def is_sound(archive: Archive) -> bool:
    """Return whether the archive's file exists and matches its digest."""
    path = archive_files.folder() / archive.file_name
    return path.exists() and archive_files.digest(archive.file_name) == archive.file_digest


def verify(archive: Archive) -> None:
    """Raise OperatorError if the archive's file does not match its recorded digest."""
    if archive_files.digest(archive.file_name) != archive.file_digest:
        raise OperatorError(
            f"the archive {archive_files.folder() / archive.file_name} is damaged: its SHA-256 is "
            f"not the recorded {archive.file_digest}; put it back from a backup"
        )


def rows(archive: Archive) -> Iterator[Row]:
    """Verify an archive's digest, then yield its rows."""
    verify(archive)
    for _, columns, line in archive_files.lines(archive.file_name):
        yield columns, line


def watched[Item](source: Iterable[Item], watch: Watch) -> Iterator[Item]:
    """Yield the items of `source`, reporting progress after every _PROGRESS_ROWS items."""
    for number, item in enumerate(source, start=1):
        if number % _PROGRESS_ROWS == 0:
            watch(_PROGRESS_ROWS)
        yield item


def load(connection: psycopg.Connection, archive: Archive, table: str, watch: Watch = bool) -> int:
    """COPY all rows of an archive into a table, and return their number."""
    return copy(connection, rows(archive), table, watch)


def copy(
    connection: psycopg.Connection, source: Iterable[Row], table: str, watch: Watch = bool
) -> int:
    """COPY rows into a table that has their columns, and return their number."""
    total = 0
    for columns, group in groupby(source, key=lambda row: row[0]):
        statement = sql.SQL("copy {} ({}) from stdin").format(
            sql.SQL(_quoted(connection, table)), sql.SQL(", ").join(map(sql.Identifier, columns))
        )
        try:
            with connection.cursor() as cursor, cursor.copy(statement) as stream:
                for block, number in _blocks(line for _, line in group):
                    stream.write(block)
                    watch(number)
                    total += number
        except psycopg.errors.UndefinedColumn as error:
            raise OperatorError(
                f"the archive holds a column that {table} does not have any more: "
                f"{error.diag.message_primary}. Add the column again to load the archive; nothing "
                "was changed"
            ) from error
    return total


def _write(
    connection: psycopg.Connection, values: Mapping[str, object], table: str, watch: Watch
) -> Archive:
    tidy(connection)
    archive_files.require_space(size(connection, table))
    set_name = str(values["parent"]).rpartition(".")[2]
    name = f"{set_name}_{values['lower']:%Y-%m-%d}_{secrets.token_hex(4)}.dump"
    with connection.transaction():
        connection.execute("set transaction isolation level repeatable read")
        # The row counts and the dump use the same snapshot, so that they agree despite concurrent
        # writes.
        (snapshot,) = connection.execute("select pg_export_snapshot()").fetchone()  # type: ignore[misc]
        with maintenance.connect() as reader:
            priority.give_way(reader)
            reader.execute("begin isolation level repeatable read")
            reader.execute(sql.SQL("set transaction snapshot {}").format(snapshot))
            counts, content = contents(reader, table)
        tables = [row[0] for row in connection.execute(_TABLES, {"table": table})]
        digest, file_bytes = archive_files.dump(connection, snapshot, tables, name)
    try:
        _compare(name, counts, watch)
    except BaseException:
        archive_files.discard(name)
        raise
    entry = {
        **values,
        "name": name,
        "digest": digest,
        "bytes": file_bytes,
        "leaf_rows": Jsonb(counts),
        "content": content,
    }
    archive_id = _record(connection, entry)
    tidy(connection)
    return find(connection, archive_id)


def _compare(name: str, counts: dict[str, int], watch: Watch) -> None:
    """Raise OperatorError if the dump file's row count for any table differs from `counts`."""
    found: Counter[str] = Counter()
    for table, _, _ in watched(archive_files.lines(name, is_finished=False), watch):
        found[table] += 1
    for table in sorted({*counts, *found}):
        if found[table] != counts.get(table, 0):
            raise OperatorError(
                f"the new archive of {table} has {found[table]:,} rows, but the table has "
                f"{counts.get(table, 0):,}: run the command again; nothing was changed"
            )


def _record(connection: psycopg.Connection, entry: Mapping[str, object]) -> int:
    [(archive_id,)] = connection.execute(_RECORD, entry)
    return int(archive_id)


def _quoted(connection: psycopg.Connection, table: str) -> str:
    row = connection.execute(
        "select format('%%I.%%I', n.nspname, c.relname) from pg_class as c"
        " inner join pg_namespace as n on n.oid = c.relnamespace where c.oid = %s::regclass",
        [table],
    ).fetchone()
    assert row is not None
    return str(row[0])


def _blocks(source: Iterator[bytes]) -> Iterator[tuple[bytes, int]]:
    """Join rows into blocks, and yield each block with its row count.

    Writing blocks is necessary because one psycopg call per row is too slow.
    """
    while block := list(islice(source, _BLOCK_ROWS)):
        yield b"".join(block), len(block)
