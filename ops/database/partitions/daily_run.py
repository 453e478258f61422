"""The daily maintenance of one partitioned table."""

from dataclasses import dataclass, field

import psycopg

from ops.database import quarantine
from ops.database.partitions import adoption, detaching, regions, restore, retention
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.maintenance import PartitionSet


@dataclass
class Run:
    """The result of maintaining a partitioned table: counts of the work done, and any error."""

    set: str
    premade: int = 0
    replayed: int = 0
    retired: int = 0
    problem: str | None = None
    retired_by: dict[str, str] = field(default_factory=dict)
    """Maps each retired period to `Retired.retired_by`."""


def maintain_set(
    connection: psycopg.Connection, entry: PartitionSet, timeout_s: float = detaching.TIMEOUT_S
) -> Run:
    """Run all maintenance steps for a partitioned table, and log them in `core.maintenance_runs`.

    A failed step is recorded in the result's `problem`, and maintenance continues.
    """
    run = Run(entry.name)
    row = connection.execute(
        "insert into core.maintenance_runs (parent) values (%s::regclass) returning run_id",
        [entry.parent],
    ).fetchone()
    assert row is not None
    problems: list[str] = []

    def premake() -> None:
        run.premade = _premake(connection, entry)

    def guard() -> None:
        connection.execute("select core.guard_part_config()")

    def adopt() -> None:
        adoption.adopt(connection, entry)
        restore.reattach_held(connection, entry)

    def replay() -> None:
        # Store the positions that were quarantined because their time partition did not exist yet.
        # Only `journey_points` has such rows.
        if entry.name == "journey_points":
            for number in quarantine.replay_points(connection, "period"):
                run.replayed += number

    def finish_detach() -> None:
        detaching.finish(connection, entry, timeout_s)

    def retire_due() -> None:
        [(mistake,)] = connection.execute("select core.retention_mistake(%s)", [entry.parent])
        if mistake:
            raise OperatorError(mistake)
        due = retention.due_periods(connection, entry)
        if due:
            maintenance.refuse_lagging_replica(connection)
        done = retention.retire_periods(connection, entry, due, timeout_s, problems)
        run.retired = len(done)
        run.retired_by = {each.period: each.retired_by for each in done if each.retired_by}

    def fill() -> None:
        regions.fill_leaves(connection, entry.parent)

    def count() -> None:
        if entry.name == "crime_data":
            connection.execute("select core.note_lost_crimes()")
            connection.execute("select core.publish_crimes(p_times => '{}')")

    for step in (premake, guard, adopt, replay, finish_detach, retire_due, fill, count):
        with maintenance.noting_failure(problems):
            step()
    run.problem = "; ".join(problems) or None
    connection.execute(
        "update core.maintenance_runs set ended_at = clock_timestamp(), premade = %s,"
        " retired = %s, replayed = %s, problem = %s where run_id = %s",
        [run.premade, run.retired, run.replayed, run.problem, row[0]],
    )
    return run


def record_problems(connection: psycopg.Connection, problems: list[str]) -> None:
    """Add the failures of later steps to the newest run, where the health checks find them."""
    connection.execute(
        "update core.maintenance_runs set problem = concat_ws('; ', problem, %s::text)"
        " where run_id = (select max(run_id) from core.maintenance_runs)",
        ["; ".join(problems)],
    )


def _premake(connection: psycopg.Connection, entry: PartitionSet) -> int:
    def attempt() -> int:
        row = connection.execute("select core.premake(%s::regclass)", [entry.parent]).fetchone()
        assert row is not None
        return int(row[0])

    return maintenance.with_lock_retries(
        connection, f"the next partitions of {entry.name} could not be created", attempt
    )


def preview(connection: psycopg.Connection, entry: PartitionSet) -> Run:
    """Return what `maintain_set` would do, without changing anything."""
    with connection.transaction(force_rollback=True):
        premade = _premake(connection, entry)
    return Run(entry.name, premade=premade, retired=len(retention.due_periods(connection, entry)))
