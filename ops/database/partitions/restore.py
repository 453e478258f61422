"""`saferoute partitions restore`: load an archived time partition back into the database.

The rows are loaded into a new table with the partitioned table's current structure. The new table
is then attached in one short transaction or, with --beside, kept as a separate table. If a run is
killed before that, the next run drops the new table.
"""

from dataclasses import asdict, dataclass
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Annotated

import psycopg
import typer

from ops.database import risk
from ops.database.partitions import archive, detaching, retention
from ops.database.partitions.archive import Archive, Watch
from ops.shared import console, maintenance
from ops.shared.errors import OperatorError
from ops.shared.maintenance import PartitionSet
from ops.shared.progress import bar

KEEP_DAYS = 7
_SUFFIX = "_restoring"
_DETACHED_EARLY = """
select p.lower_bound, p.period::text
from ops.partition_periods as p inner join core.partition_archives as a on a.file_name = p.archive
where p.parent = %s::regclass and p.state = 'detached' and a.keep_until > now()
"""


@dataclass(frozen=True)
class Restored:
    """The result of a restore, or of a dry run."""

    set: str
    period: str
    table: str | None
    rows: int
    already_there: int
    erased: int
    superseded: int
    keep_until: datetime | None


def restore(
    name: Annotated[str, typer.Argument(help="The set.")],
    period: Annotated[str, typer.Argument(help="The period, as 2026-10-01 or 2026-10.")],
    beside: Annotated[
        bool, typer.Option("--beside", help="Restore it as a separate table, outside the set.")
    ] = False,
    keep_days: Annotated[
        int, typer.Option(min=0, help="Days before it may be retired again.")
    ] = KEEP_DAYS,
    dry_run: console.DryRun = False,
    as_json: console.AsJson = False,
) -> None:
    """Restore a retired time partition (period) from its archive.

    The rows go back into the partitioned table. Two kinds of rows are left out: those of people who
    were erased after the archive was written, and crimes that their publisher has corrected since
    then. With --beside, crimes are restored unchanged. The archive is kept until the period is
    retired again.
    """
    with maintenance.connect() if dry_run else maintenance.exclusive() as connection:
        entry = maintenance.find_set(connection, name)
        lower = maintenance.period_start(entry, period)
        restored = restore_period(
            connection, entry, lower, timedelta(days=keep_days), beside=beside, dry_run=dry_run
        )
    if not restored:
        where = "as a separate table" if beside else "in the database"
        typer.echo(f"{entry.name} {maintenance.label(entry, lower)} already exists {where}.")
        return
    console.show([asdict(each) for each in restored], as_json)


def restore_period(
    connection: psycopg.Connection,
    entry: PartitionSet,
    lower: datetime,
    keep: timedelta,
    *,
    beside: bool = False,
    dry_run: bool = False,
) -> list[Restored]:
    """Restore each archive of a time partition that is not restored yet, and return the results.

    A time partition has several archives if it was retired, recreated and retired again.
    """
    label = maintenance.label(entry, lower)
    standing = next(
        (p for p in retention.periods(connection, entry) if p.lower_bound == lower), None
    )
    if standing is None:
        raise OperatorError(
            f"there is no partition or archive for {entry.name} {label}: see "
            "`saferoute partitions list`"
        )
    if standing.state in ("detaching", "detached"):
        return [_attach(connection, entry, standing, keep, beside=beside, dry_run=dry_run)]
    missing = [
        kept
        for kept in archive.archives(connection, entry.parent, lower)
        if kept.dropped_at and not _is_restored(kept, standing.state, beside=beside)
    ]
    if dry_run:
        return [_would_restore(entry, kept) for kept in missing]
    maintenance.refuse_lagging_replica(connection)
    done = [_restore_archive(connection, entry, kept, keep, beside=beside) for kept in missing]
    if done and not beside:
        risk.refresh(connection)
    return done


def reattach_held(connection: psycopg.Connection, entry: PartitionSet) -> None:
    """Attach the restored periods that pg_partman's own maintenance has detached too early."""
    for lower, table in connection.execute(_DETACHED_EARLY, [entry.parent]).fetchall():
        detaching.free(connection, table)
        attach = partial(_reattach, connection, entry, lower, table)
        maintenance.with_lock_retries(connection, f"{table} could not be attached again", attach)


def _reattach(
    connection: psycopg.Connection, entry: PartitionSet, lower: datetime, table: str
) -> int:
    """Attach a detached period, and return how many of its crimes were superseded meanwhile."""
    with connection.transaction():
        # The analysts' copy must lose the period first, or it would keep the old rows.
        connection.execute("select core.publish_crimes(p_times => '{}')")
        [(superseded,)] = connection.execute(
            "select core.catch_up_period(%s::regclass, %s::regclass)", [entry.parent, table]
        )
        connection.execute(
            "select core.attach_period(%s::regclass, %s, %s::regclass)",
            [entry.parent, lower, table],
        )
    return int(superseded)


def _is_restored(kept: Archive, state: str, *, beside: bool) -> bool:
    if beside:
        return kept.restored_at is not None
    return kept.restored_at is not None and kept.restored_as is None and state == "attached"


def _restore_archive(
    connection: psycopg.Connection,
    entry: PartitionSet,
    kept: Archive,
    keep: timedelta,
    *,
    beside: bool,
) -> Restored:
    """Load an archive into a new table, and attach it to its parent unless `beside` is true."""
    label = maintenance.label(entry, kept.lower_bound)
    with bar(f"Restoring {entry.name} {label}", 2 * kept.row_count) as watch:
        table = _load(connection, kept, watch)

    def attempt() -> tuple[int, int, int, int, str]:
        row = connection.execute(
            "select erased, superseded, already_there, brought_back, stands_as::text"
            " from core.bring_back(%s, %s::regclass, %s, %s)",
            [kept.archive_id, table, keep, beside],
        ).fetchone()
        assert row is not None
        return row

    try:
        erased, superseded, already_there, brought_back, stands_as = maintenance.with_lock_retries(
            connection, f"{entry.name} {label} could not be restored", attempt
        )
    except psycopg.errors.IntegrityError as error:
        connection.execute(f"drop table {table}")
        raise _schema_mismatch(kept, error) from error
    return Restored(
        entry.name,
        label,
        stands_as,
        brought_back,
        already_there,
        erased,
        superseded,
        archive.find(connection, kept.archive_id).keep_until,
    )


def _load(connection: psycopg.Connection, kept: Archive, watch: Watch) -> str:
    """Load an archive into a new table with its parent's current structure, and return its name."""
    row = connection.execute(
        "select core.period_name(%s::regclass, %s)", [kept.parent, kept.lower_bound]
    ).fetchone()
    assert row is not None
    name = row[0] + _SUFFIX
    connection.execute(f"drop table if exists core.{name}")
    row = connection.execute(
        "select core.build_period(%s::regclass, %s, %s, core.regions_of(%s))::text",
        [kept.parent, kept.lower_bound, name, sorted(_cells(kept, watch))],
    ).fetchone()
    assert row is not None
    table: str = row[0]
    try:
        loaded = archive.load(connection, kept, table, watch)
        if loaded != kept.row_count:
            raise OperatorError(
                f"the archive {kept.file_name} has {loaded:,} rows instead of {kept.row_count:,}: "
                "put the file back from a backup; nothing was restored"
            )
    except (psycopg.errors.IntegrityError, psycopg.errors.DataError) as error:
        connection.execute(f"drop table {table}")
        raise _schema_mismatch(kept, error) from error
    except BaseException:
        connection.execute(f"drop table {table}")
        raise
    connection.execute(f"analyze {table}")
    return table


def _schema_mismatch(kept: Archive, error: psycopg.Error) -> OperatorError:
    reason = error.diag.message_detail or error.diag.message_primary
    return OperatorError(
        f"rows of the archive {kept.file_name} do not fit the table's current definition, so they "
        f"were not restored: {reason}"
    )


def _cells(kept: Archive, watch: Watch) -> set[str]:
    """Return the geohash cells of an archive's rows, to decide which partitions to create."""
    found: set[bytes] = set()
    position, of_columns = 0, None
    for columns, line in archive.watched(archive.rows(kept), watch):
        if columns is not of_columns:
            position, of_columns = columns.index("cell"), columns
        found.add(line.split(b"\t", position + 1)[position])
    return {cell.rstrip(b"\n").decode() for cell in found}


def _attach(
    connection: psycopg.Connection,
    entry: PartitionSet,
    standing: retention.Period,
    keep: timedelta,
    *,
    beside: bool,
    dry_run: bool,
) -> Restored:
    """Reattach a time partition that an operator or a killed run detached but did not drop."""
    label = maintenance.label(entry, standing.lower_bound)
    table = standing.period
    assert table is not None
    if beside:
        raise OperatorError(
            f"{entry.name} {label} already exists as the separate table {table}: query it there, "
            "or leave out --beside to attach it"
        )
    if dry_run:
        counts, _ = archive.contents(connection, table)
        return Restored(entry.name, label, table, sum(counts.values()), 0, 0, 0, None)
    maintenance.refuse_lagging_replica(connection)
    detaching.finish(connection, entry)
    detaching.free(connection, table)
    with bar(f"Archiving {entry.name} {label}") as watch:
        # Make sure that the partition has an archive, because `keep_until` is stored in the
        # archive's row. Without `keep_until`, the next `maintain` would archive and drop the
        # partition again.
        kept = archive.current(connection, entry.parent, standing.lower_bound, table)
        kept = kept or archive.write(
            connection, entry.parent, standing.lower_bound, standing.upper_bound, table, watch
        )
    until = datetime.now(UTC) + keep

    def attempt() -> int:
        with connection.transaction():
            connection.execute(
                "update core.partition_archives set restored_at = now(), keep_until = %s"
                " where archive_id = %s",
                [until, kept.archive_id],
            )
            return _reattach(connection, entry, standing.lower_bound, table)

    superseded = maintenance.with_lock_retries(
        connection, f"{table} could not be attached", attempt
    )
    risk.refresh(connection)
    return Restored(entry.name, label, table, kept.row_count - superseded, 0, 0, superseded, until)


def _would_restore(entry: PartitionSet, kept: Archive) -> Restored:
    archive.verify(kept)
    label = maintenance.label(entry, kept.lower_bound)
    return Restored(entry.name, label, None, kept.row_count, 0, 0, 0, None)
