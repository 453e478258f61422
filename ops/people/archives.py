"""Find a person's rows in archived partitions, to export them or to remove them from the files."""

from collections.abc import Callable, Collection, Iterator
from uuid import UUID

import psycopg
from psycopg import sql

from ops.database.partitions import archive
from ops.database.partitions.archive import Archive, Columns, Row, Watch
from ops.shared import maintenance
from ops.shared.errors import OperatorError

_OPEN = """
select a.key, a.value from core.erasures as e, jsonb_each(e.archives) as a
where e.erasure_id = %s and a.value ->> 'result' in ('pending', 'rewriting') order by a.key
"""
_OF_JOURNEYS = """
select a.file_name from core.partition_archives as a
where a.parent = 'core.journey_points'::regclass and a.superseded_by is null and exists (
    select from core.removed_journeys as r
    where r.journey_id = any(%s) and r.walked && tstzrange(a.lower_bound, a.upper_bound)
)
"""


def candidates(connection: psycopg.Connection, user_id: UUID) -> list[Archive]:
    """Return the archives that may hold rows of this person, oldest first."""
    names = connection.execute("select file_name from core.user_archives(%s)", [user_id])
    found = {name for (name,) in names.fetchall()}
    return [entry for entry in _current_archives(connection).values() if entry.file_name in found]


def rows(
    connection: psycopg.Connection, entry: Archive, user_id: UUID, watch: Watch = bool
) -> Iterator[Row]:
    """Verify an archive file's checksum, and yield the person's rows from that file."""
    is_theirs = _person_filter(connection, entry, user_id)
    return (row for row in archive.watched(archive.rows(entry), watch) if is_theirs(row))


def settle(
    connection: psycopg.Connection, erasure_id: UUID, user_id: UUID, watch: Watch = bool
) -> list[str]:
    """Remove this person's rows from each archive that the erasure has not processed yet.

    Return an error message for each missing or damaged archive. Such an archive is left unchanged.
    If an intact copy of it is restored later, `core.remove_erased` removes the person's rows then.
    """
    _drop_drafts(connection)
    standing = _current_archives(connection)
    problems = []
    for file_name, note in connection.execute(_OPEN, [erasure_id]).fetchall():
        entry = standing.get(file_name)
        if entry is None:
            # This archive is no longer current: either an earlier run rewrote it and was killed
            # before recording that, or maintenance has replaced it.
            result = "rewritten" if note["result"] == "rewriting" else "superseded"
            _record_result(connection, erasure_id, file_name, result, note.get("removed"))
            continue
        try:
            archive.verify(entry)
        except OperatorError as error:
            problems.append(str(error))
            _record_result(connection, erasure_id, file_name, "out of reach", None)
            continue
        _remove(connection, erasure_id, entry, user_id, watch)
    return problems


def remove_journeys(
    connection: psycopg.Connection, journey_ids: Collection[UUID], watch: Watch = bool
) -> None:
    """Remove the positions of these deleted journeys from the archives that hold them.

    Raise OperatorError if an archive cannot be read.
    """
    _drop_drafts(connection)
    is_removed = _has_value("journey_id", {str(one).encode() for one in journey_ids})
    standing = _current_archives(connection)
    for (file_name,) in connection.execute(_OF_JOURNEYS, [list(journey_ids)]).fetchall():
        if entry := standing.get(file_name):
            removed = sum(map(is_removed, archive.watched(archive.rows(entry), watch)))
            if removed:
                _rewrite(connection, entry, is_removed, removed)


def _remove(
    connection: psycopg.Connection, erasure_id: UUID, entry: Archive, user_id: UUID, watch: Watch
) -> None:
    removed = sum(1 for _ in rows(connection, entry, user_id, watch))
    if removed == 0:
        _record_result(connection, erasure_id, entry.file_name, "not in it", None)
        return
    # Record the number of rows to be removed before rewriting the archive. Otherwise the number
    # would be lost if we were killed right after the rewrite, because the next run could no longer
    # count them.
    _record_result(connection, erasure_id, entry.file_name, "rewriting", removed)
    rewritten = _rewrite(connection, entry, _person_filter(connection, entry, user_id), removed)
    _record_result(connection, erasure_id, entry.file_name, "rewritten", removed)
    _record_result(connection, erasure_id, rewritten.file_name, "not in it", None)


def _rewrite(
    connection: psycopg.Connection, entry: Archive, is_theirs: Callable[[Row], bool], removed: int
) -> Archive:
    """Rewrite an archive without the rows that match `is_theirs`, and delete the old file."""
    parent = sql.Identifier(*entry.parent.split("."))
    draft = _draft(entry.parent)
    # Do not make this staging table UNLOGGED. That keyword would appear in the dump, and a DBA who
    # restores the dump by hand would get a table that is not crash-safe.
    connection.execute(
        sql.SQL(
            "create table {} (like {} including all excluding indexes excluding identity)"
        ).format(draft, parent)
    )
    try:
        connection.execute("select core.skip_position_statistics(%s)", [draft.as_string()])
        others = (row for row in archive.rows(entry) if not is_theirs(row))
        kept = archive.copy(connection, others, draft.as_string(connection))
        if kept + removed != entry.row_count:
            raise OperatorError(
                f"the archive {entry.file_name} has {kept + removed:,} rows instead of "
                f"{entry.row_count:,}, so the person was not erased from it: put the file back "
                "from a backup, then run the command again"
            )
        return archive.replace(connection, entry, draft.as_string(connection))
    finally:
        if not connection.closed:
            _drop_drafts(connection)


def _drop_drafts(connection: psycopg.Connection) -> None:
    """Drop the staging tables for rewritten archives, including those of a killed run."""
    for each in maintenance.partition_sets(connection):
        connection.execute(sql.SQL("drop table if exists {}").format(_draft(each.parent)))


def _draft(parent: str) -> sql.Identifier:
    schema, name = parent.split(".")
    return sql.Identifier(schema, f"{name}_kept")


def _current_archives(connection: psycopg.Connection) -> dict[str, Archive]:
    return {
        entry.file_name: entry
        for each in maintenance.partition_sets(connection)
        for entry in archive.archives(connection, each.parent)
    }


def _person_filter(
    connection: psycopg.Connection, entry: Archive, user_id: UUID
) -> Callable[[Row], bool]:
    """Return a function that tests whether an archived row belongs to this person.

    For speed, the function splits a line into columns only if the line contains the person's id.
    """
    query = "select user_column from core.user_data where relation = %s::regclass"
    found = connection.execute(query, [entry.parent]).fetchone()
    assert found is not None
    needle = str(user_id).encode()
    is_theirs = _has_value(found[0], {needle})
    return lambda row: needle in row[1] and is_theirs(row)


def _has_value(column: str, values: set[bytes]) -> Callable[[Row], bool]:
    """Return a function that tests whether an archived row has one of `values` in `column`."""
    places: dict[Columns, int] = {}

    def has_value(row: Row) -> bool:
        columns, line = row
        place = places.setdefault(columns, columns.index(column))
        return line.rstrip(b"\n").split(b"\t")[place] in values

    return has_value


def _record_result(
    connection: psycopg.Connection,
    erasure_id: UUID,
    file_name: str,
    result: str,
    removed: int | None,
) -> None:
    connection.execute(
        "select core.note_archive(%s, %s, %s, %s)", [erasure_id, file_name, result, removed]
    )
