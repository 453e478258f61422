"""`saferoute partitions retire`: detach and drop expired time partitions, and expire archives.

If a partition needs an archive, archiving comes first, so that nothing is changed if the disk is
full. pg_partman then drops or detaches the partition, and a concurrent detach stands in if it
cannot. An archived partition is dropped by a transaction that checks that its rows still match the
archive. If a run is killed, the next one resumes from the catalogue and `core.partition_archives`.
"""

from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime
from typing import Annotated

import psycopg
import typer
from psycopg.rows import class_row

from ops.database import risk
from ops.database.partitions import archive, archive_files, detaching, partman_retention
from ops.database.partitions.archive import Archive, Watch
from ops.shared import console, maintenance
from ops.shared.errors import OperatorError
from ops.shared.maintenance import PartitionSet
from ops.shared.progress import bar

_ATTEMPTS = 3
PARTMAN = "pg_partman"

Timeout = Annotated[
    float,
    typer.Option("--patience", help="Seconds to wait for transactions that use the set.", min=0.1),
]
SetName = Annotated[str | None, typer.Argument(help="One partition set. Default: all.")]


@dataclass(frozen=True)
class Period:
    """A time partition, as described by a row of `ops.partition_periods`."""

    lower_bound: datetime
    upper_bound: datetime
    state: str
    period: str | None
    bytes: int | None
    is_due: bool


@dataclass(frozen=True)
class Retired:
    """The result of retiring a time partition, or of a dry run."""

    set: str
    period: str
    state: str
    rows: int
    bytes: int
    archive: str | None
    retired_by: str | None = None
    """PARTMAN, or "Safe Route" with the reason why pg_partman did not remove the period."""


def retire(
    name: SetName = None,
    period: Annotated[
        str | None,
        typer.Argument(help="A period, as 2026-10-01 or 2026-10. Default: all that are due."),
    ] = None,
    early: Annotated[
        bool,
        typer.Option(
            "--early", help="Retire it before its retention ends. The period itself must be over."
        ),
    ] = False,
    yes: console.Yes = False,
    dry_run: console.DryRun = False,
    as_json: console.AsJson = False,
    timeout_s: Timeout = detaching.TIMEOUT_S,
) -> None:
    """Drop the time partitions (periods) whose retention has expired.

    Crimes are archived first. Positions are deleted for good, unless you keep archives of them (see
    `saferoute retention`). If you name a period, only that period is retired. A period that was
    restored with --beside is dropped without being archived again, and its existing archive stays.
    Only a period that is not due yet needs your confirmation.
    """
    if period and not dry_run:
        _confirm_if_early(name, period, early, yes)
    with maintenance.connect() if dry_run else maintenance.exclusive() as connection:
        entries = [maintenance.find_set(connection, name)] if name else None
        entries = entries or maintenance.partition_sets(connection)
        if not dry_run:
            maintenance.refuse_lagging_replica(connection)
        done: list[Retired] = []
        problems: list[str] = []
        for entry in entries:
            if not dry_run:
                with maintenance.noting_failure(problems):
                    detaching.finish(connection, entry, timeout_s)
            chosen = _chosen(connection, entry, period, early)
            if period and chosen[0].state == "archived":
                _print_already_retired(entry, chosen[0])
            elif dry_run:
                done += [_would_retire(connection, entry, each) for each in chosen]
            else:
                done += retire_periods(connection, entry, chosen, timeout_s, problems)
        if done and not dry_run:
            risk.refresh(connection)
    if done or not (period or problems):
        console.show([asdict(each) for each in done], as_json)
    if problems:
        raise OperatorError("; ".join(problems))


def _confirm_if_early(name: str | None, text: str, early: bool, yes: bool) -> None:
    """Ask before the maintenance lock is taken, so that no other command waits for the answer."""
    with maintenance.connect() as connection:
        entry = maintenance.find_set(connection, str(name))
        period = named(connection, entry, text, early=early)
        if period.state != "archived" and period not in due_periods(connection, entry):
            label = maintenance.label(entry, period.lower_bound)
            console.confirm(f"Drop {entry.name} {label} before its retention has passed?", yes)


def retire_periods(
    connection: psycopg.Connection,
    entry: PartitionSet,
    chosen: list[Period],
    timeout_s: float,
    problems: list[str],
) -> list[Retired]:
    """Retire each period that can be retired, and add the errors of the others to `problems`."""
    done = []
    # `detaching.finish` has already reported a period that is still being detached.
    for period in (each for each in chosen if each.state != "detaching"):
        with maintenance.noting_failure(problems, maintenance.label(entry, period.lower_bound)):
            done.append(retire_period(connection, entry, period, timeout_s))
    return done


def retire_period(
    connection: psycopg.Connection,
    entry: PartitionSet,
    period: Period,
    timeout_s: float = detaching.TIMEOUT_S,
) -> Retired:
    """Archive a time partition if it needs that, and drop it. Resume where a killed run stopped."""
    label = maintenance.label(entry, period.lower_bound)
    if period.state == "beside":
        return _drop_beside(connection, entry, period)
    table = period.period
    assert table is not None
    query = "select core.needs_archive(%s::regclass, %s, %s)"
    bounds = [entry.parent, period.lower_bound, period.upper_bound]
    if connection.execute(query, bounds).fetchone() == (False,):
        return _delete(connection, entry, period, timeout_s)
    with bar(f"Archiving {entry.name} {label}") as watch:
        kept = archive.current(connection, entry.parent, period.lower_bound, table)
        kept = kept or _archive(connection, entry, period, watch)
        table, retired_by = _take_out(connection, entry, period, timeout_s)
        assert table is not None
        for _ in range(_ATTEMPTS):
            if _drop(connection, kept, table):
                return Retired(
                    entry.name,
                    label,
                    "archived",
                    kept.row_count,
                    kept.file_bytes,
                    kept.file_name,
                    retired_by,
                )
            kept = _archive(connection, entry, replace(period, period=table), watch)
    raise OperatorError(
        f"the detached partition {table} is still being written to, so it was not dropped: stop "
        "the writer, then run the command again"
    )


def expired_archives(connection: psycopg.Connection) -> list[tuple[datetime, list[str]]]:
    """Return the days whose archives of positions have expired, each with its file names."""
    return connection.execute(
        "select lower_bound, array_agg(file_name) from core.partition_archives"
        " where core.is_past_keeping(parent, lower_bound, upper_bound) group by lower_bound"
        " having not bool_or(restored_as is not null and superseded_by is null) order by 1"
    ).fetchall()


def delete_expired_archives(connection: psycopg.Connection) -> None:
    """Delete the expired archives of positions.

    `connection` must come from `maintenance.exclusive`.
    """
    for _, names in expired_archives(connection):
        # Delete the files first. If we were killed in between, a file without a row would stay for
        # ever, and no erasure would find it.
        for name in names:
            try:
                archive_files.discard(name)
            except OSError as error:
                raise OperatorError(
                    f"the expired archive {name} cannot be deleted: {error.strerror}"
                ) from error
        connection.execute("delete from core.partition_archives where file_name = any(%s)", [names])


def periods(connection: psycopg.Connection, entry: PartitionSet) -> list[Period]:
    """Return all time partitions of a partitioned table, including archived ones, oldest first."""
    with connection.cursor(row_factory=class_row(Period)) as cursor:
        return cursor.execute(
            "select lower_bound, upper_bound, state, period::text, bytes, is_due"
            " from ops.partition_periods where parent = %s::regclass order by lower_bound",
            [entry.parent],
        ).fetchall()


def due_periods(connection: psycopg.Connection, entry: PartitionSet) -> list[Period]:
    """Return the time partitions that should be retired now.

    These are the partitions past their retention, and the copies made by `restore --beside` whose
    `keep_until` has passed.
    """
    held = {
        kept.lower_bound
        for kept in archive.archives(connection, entry.parent)
        if kept.restored_as and (kept.keep_until is None or kept.keep_until > datetime.now(UTC))
    }
    return [
        each
        for each in periods(connection, entry)
        if each.is_due or (each.state == "beside" and each.lower_bound not in held)
    ]


def named(
    connection: psycopg.Connection, entry: PartitionSet, text: str, *, early: bool = False
) -> Period:
    """Return the time partition that `text` names. Raise OperatorError if it cannot be retired."""
    lower = maintenance.period_start(entry, text)
    found = [each for each in periods(connection, entry) if each.lower_bound == lower]
    label = maintenance.label(entry, lower)
    if not found:
        raise OperatorError(
            f"{entry.name} has no partition for {label}: see `saferoute partitions list`"
        )
    if found[0].state == "archived":
        return found[0]
    if found[0].upper_bound > datetime.now(UTC):
        raise OperatorError(
            f"the period {label} of {entry.name} is not over, so its partition cannot be retired "
            "yet: choose an earlier one"
        )
    if not (found[0].is_due or early or found[0].state == "beside"):
        raise OperatorError(
            f"the partition {entry.name} {label} is not due for removal: its retention has not "
            "passed, or it was restored recently. Add --early to retire it anyway"
        )
    return found[0]


def _chosen(
    connection: psycopg.Connection, entry: PartitionSet, text: str | None, early: bool
) -> list[Period]:
    return [named(connection, entry, text, early=early)] if text else due_periods(connection, entry)


def _print_already_retired(entry: PartitionSet, period: Period) -> None:
    typer.echo(
        f"{entry.name} {maintenance.label(entry, period.lower_bound)} has been retired already."
    )


def _archive(
    connection: psycopg.Connection, entry: PartitionSet, period: Period, watch: Watch
) -> Archive:
    assert period.period is not None
    return archive.write(
        connection, entry.parent, period.lower_bound, period.upper_bound, period.period, watch
    )


def _take_out(
    connection: psycopg.Connection, entry: PartitionSet, period: Period, timeout_s: float
) -> tuple[str | None, str]:
    """Remove a period from its partitioned table.

    Return the detached table's name, or None if pg_partman has dropped it, and who did the work.
    """
    assert period.period is not None
    connection.execute("select core.note_periods(%s::regclass)", [entry.parent])
    [(oid,)] = connection.execute("select %s::regclass::oid", [period.period])
    obstacle: str | None = "pg_partman or somebody else had already detached it"
    if period.state == "attached":
        obstacle = partman_retention.retire(connection, entry, period.period, timeout_s)
        if obstacle:
            detaching.detach(connection, entry, period.period, timeout_s)
    # pg_partman may have moved the table to part_config.retention_schema.
    query = "select min(oid::regclass::text) from pg_class where oid = %s"
    [(table,)] = connection.execute(query, [oid])
    if table:
        detaching.free(connection, table)
    return table, f"Safe Route, because {obstacle}" if obstacle else PARTMAN


def _delete(
    connection: psycopg.Connection, entry: PartitionSet, period: Period, timeout_s: float
) -> Retired:
    """Retire a day of positions without an archive."""
    table = period.period
    assert table is not None
    ((rows,),) = connection.execute(f"select count(*) from {table}").fetchall()  # noqa: S608
    table, retired_by = _take_out(connection, entry, period, timeout_s)

    def drop() -> None:
        connection.execute("select core.drop_positions(%s::regclass)", [table])

    def premake() -> None:
        connection.execute("select core.premake(%s::regclass)", [entry.parent])

    if table:
        maintenance.with_lock_retries(connection, f"{table} could not be dropped", drop)
    if not period.is_due:
        # Phones may still upload positions of this day, so it needs an empty partition.
        maintenance.with_lock_retries(connection, f"{table} could not be created again", premake)
    label = maintenance.label(entry, period.lower_bound)
    [(is_kept,)] = connection.execute("select core.keeps_retired_tables(%s)", [entry.parent])
    state = "kept" if is_kept and period.is_due else "deleted"
    return Retired(entry.name, label, state, rows, period.bytes or 0, None, retired_by)


def _drop(connection: psycopg.Connection, kept: Archive, table: str) -> bool:
    def attempt() -> bool:
        statement = "select core.drop_archived(%s, %s::regclass)"
        row = connection.execute(statement, [kept.archive_id, table]).fetchone()
        return row == (True,)

    return maintenance.with_lock_retries(connection, f"{table} could not be dropped", attempt)


def _drop_beside(connection: psycopg.Connection, entry: PartitionSet, period: Period) -> Retired:
    """Drop the tables that `restore --beside` created, after verifying their archive files."""
    of_period = archive.archives(connection, entry.parent, period.lower_bound)
    beside = [kept for kept in of_period if kept.restored_as]
    for kept in beside:
        archive.verify(kept)

    def attempt() -> None:
        with connection.transaction():
            connection.execute(
                "update core.partition_archives"
                " set restored_at = null, restored_as = null, keep_until = null"
                " where archive_id = any(%s)",
                [[kept.archive_id for kept in beside]],
            )
            for table in {kept.restored_as for kept in beside}:
                connection.execute("select core.drop_beside(%s::regclass)", [table])

    maintenance.with_lock_retries(connection, f"{period.period} could not be dropped", attempt)
    return Retired(
        entry.name,
        maintenance.label(entry, period.lower_bound),
        "archived",
        sum(kept.row_count for kept in beside),
        sum(kept.file_bytes for kept in beside),
        ", ".join(kept.file_name for kept in beside),
    )


def _would_retire(connection: psycopg.Connection, entry: PartitionSet, period: Period) -> Retired:
    counts, _ = archive.contents(connection, period.period or "")
    return Retired(
        entry.name,
        maintenance.label(entry, period.lower_bound),
        period.state,
        sum(counts.values()),
        period.bytes or 0,
        None,
    )
