"""The daily maintenance of one partitioned table."""

from collections.abc import Callable
from dataclasses import dataclass

import psycopg

from ops.database import quarantine
from ops.database.partitions import adoption, detaching, regions, retention
from ops.shared import upkeep
from ops.shared.errors import OperatorError
from ops.shared.upkeep import PartitionSet


@dataclass
class Run:
    """The result of maintaining a partitioned table: counts of the work done, and any error."""

    set: str
    premade: int = 0
    replayed: int = 0
    retired: int = 0
    problem: str | None = None


def maintain_set(
    connection: psycopg.Connection, entry: PartitionSet, patience: float = detaching.PATIENCE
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

    def attempt(step: Callable[[], None]) -> bool:
        try:
            step()
        except (OperatorError, psycopg.Error) as error:
            problems.append(str(error).splitlines()[0])
            return False
        return True

    def premake() -> None:
        run.premade = _premake(connection, entry)

    def adopt() -> None:
        adoption.adopt(connection, entry)

    def replay() -> None:
        # Store the positions that were quarantined because their time partition did not exist yet.
        # Only `journey_points` has such rows.
        if entry.name == "journey_points":
            for number in quarantine.replay_points(connection, "period"):
                run.replayed += number

    def retire_due() -> None:
        detaching.finish(connection, entry, patience)
        due = retention.due_periods(connection, entry)
        if due:
            upkeep.refuse_lagging_replica(connection)
        for each in due:
            retention.retire_period(connection, entry, each, patience)
            run.retired += 1

    def bookkeep() -> None:
        try:
            connection.execute("select core.partman_bookkeeping(%s::regclass)", [entry.parent])
        finally:
            # Reset search_path, because pg_partman changes it for the whole session.
            connection.execute("reset search_path")

    def fill() -> None:
        regions.fill_leaves(connection, entry.parent)

    for step in (premake, adopt, replay):
        attempt(step)
    # Run pg_partman's bookkeeping only if all expired time partitions were dropped.
    # pg_partman would otherwise detach the remaining ones itself, and block all inserts while doing
    # so.
    if attempt(retire_due):
        attempt(bookkeep)
    attempt(fill)
    run.problem = "; ".join(problems) or None
    connection.execute(
        "update core.maintenance_runs set ended_at = clock_timestamp(), premade = %s,"
        " retired = %s, replayed = %s, problem = %s where run_id = %s",
        [run.premade, run.retired, run.replayed, run.problem, row[0]],
    )
    return run


def _premake(connection: psycopg.Connection, entry: PartitionSet) -> int:
    def attempt() -> int:
        row = connection.execute("select core.premake(%s::regclass)", [entry.parent]).fetchone()
        assert row is not None
        return int(row[0])

    return upkeep.patiently(
        connection, f"the next partitions of {entry.name} could not be created", attempt
    )


def preview(connection: psycopg.Connection, entry: PartitionSet) -> Run:
    """Return what `maintain_set` would do, without changing anything."""
    with connection.transaction(force_rollback=True):
        premade = _premake(connection, entry)
    return Run(entry.name, premade=premade, retired=len(retention.due_periods(connection, entry)))
