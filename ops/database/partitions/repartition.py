"""Move a time partition's rows into new leaf partitions, while reads and writes continue.

This is used to split regions, to merge them, and to move rows out of a default partition. SQL
functions in the schema `core` start a change log, copy the rows, replay the logged changes, compare
the old and new leaf partitions, and swap them. If the command is killed, either the swap has
happened or the old partitions are still in use, and the next command cleans up.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any

import psycopg
from psycopg.rows import class_row

from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import progress

FEW = 1000
"""The new leaf partitions count as caught up once a batch replays fewer logged changes than this.

The final swap, which blocks writers, can replay that many in 30 ms.
"""
BATCH = 10_000
"""The number of logged changes replayed per transaction."""
ROUNDS = 20
"""Limits the batches that are replayed without blocking writers.

The limit is this number plus twice the batches that the initial backlog needs. After that, each
batch blocks the writers.
"""
BATCH_ALONE = 4_000
"""The number of logged changes per batch while writers are blocked. Such a batch takes 120 ms."""
ROUNDS_ALONE = 200
"""The maximum number of batches to replay with writers blocked. After that, the command fails."""


@dataclass(frozen=True)
class Step:
    """A planned replacement of leaf partitions in one time partition.

    The table names are schema-qualified.
    """

    parent: str
    period: str
    lower_bound: datetime
    old_leaves: list[str]
    prefixes: list[str]
    row_estimate: int
    bytes: int

    def row(self) -> dict[str, Any]:
        """Return the step as a row for the command's output."""
        return {
            "set": self.parent.rpartition(".")[2],
            "period": self.lower_bound,
            "leaves": len(self.old_leaves),
            "new leaves": len(self.prefixes),
            "rows": self.row_estimate,
            "bytes": self.bytes,
        }


def plan(connection: psycopg.Connection, source: str, *arguments: str) -> list[Step]:
    """Return the steps that the SQL function `source` plans.

    `source` is `split_plan`, `merge_plan` or `fill_plan`, all in the schema `core`.
    """
    placeholders = ", ".join(["%s"] * len(arguments))
    with connection.cursor(row_factory=class_row(Step)) as cursor:
        return cursor.execute(
            "select p.parent::text, p.period::text, p.lower_bound, p.old_leaves::text[],"  # noqa: S608
            " p.prefixes, s.row_estimate, s.bytes"
            f" from core.{source}({placeholders}) as p cross join lateral ("
            " select sum(case when c.reltuples < 0 then pg_stat_get_live_tuples(c.oid)"
            " else c.reltuples::bigint end)::bigint"
            " as row_estimate, sum(pg_total_relation_size(c.oid))::bigint as bytes"
            " from pg_class as c where c.oid = any(p.old_leaves)) as s",
            arguments,
        ).fetchall()


def abandon_unfinished(connection: psycopg.Connection) -> int:
    """Undo the repartitions that a killed command left, and return their number."""
    rows = connection.execute(
        "select repartition_id from core.repartitions where state = 'copying'"
    ).fetchall()
    for (repartition,) in rows:
        _abandon(connection, repartition)
    _drop_checks(connection)
    return len(rows)


def carry_out(connection: psycopg.Connection, steps: Sequence[Step]) -> int:
    """Run the steps in order, committing each separately, and return the number of rows copied.

    A failed step does not stop the others. The failures are raised together as an OperatorError.
    """
    copied, problems = 0, list[str]()
    with progress() as bars:
        periods = bars.add_task("Periods", total=len(steps))
        for step in steps:
            bars.update(periods, description=step.period.rpartition(".")[2])
            with maintenance.noting_failure(problems):
                copied += repartition(connection, step)
            bars.advance(periods)
    _drop_checks(connection)
    if problems:
        raise OperatorError("; ".join(problems))
    return copied


def repartition(connection: psycopg.Connection, step: Step) -> int:
    """Run a step and return the number of rows copied.

    If the step fails, the old leaf partitions stay in use.
    """
    number = maintenance.with_lock_retries(
        connection, step.period, lambda: _begin(connection, step)
    )
    try:
        copied = _copy(connection, number)
        _guard(connection, number)
        _compare(connection, number)
        maintenance.with_lock_retries(
            connection, step.period, lambda: _swap(connection, number, step)
        )
    except (OperatorError, psycopg.Error, KeyboardInterrupt) as error:
        if not connection.closed:
            _abandon(connection, number)
        if isinstance(error, psycopg.Error) and not connection.closed:
            reason = maintenance.explain(error)
            raise OperatorError(
                f"could not repartition {step.period}: {reason}. Its partitions are unchanged, "
                "so you can run the command again"
            ) from error
        raise
    return copied


def _begin(connection: psycopg.Connection, step: Step) -> int:
    with connection.transaction():
        connection.execute("select core.hold_off_vacuum(%s::regclass[])", [step.old_leaves])
        return int(
            _value(
                connection,
                "select core.begin_repartition(%s::regclass, %s::regclass[], %s)",
                step.period,
                step.old_leaves,
                step.prefixes,
            )
        )


def _copy(connection: psycopg.Connection, number: int) -> int:
    leaves = connection.execute(
        f"select leaf::text from core.leaves('core.repartition_{number}')"  # noqa: S608
    ).fetchall()
    query = "select core.copy_into_leaf(%s, %s::regclass)"
    copied = sum(int(_value(connection, query, number, leaf)) for (leaf,) in leaves)
    connection.execute(f"analyze core.repartition_{number}")
    return copied


def _guard(connection: psycopg.Connection, number: int) -> None:
    """Add and validate a constraint that excludes the new regions from the default partition.

    Without the constraint, ATTACH PARTITION would scan the default partition for such rows while
    locking it.
    """
    query = "select core.guard_default_leaf(%s)::text"
    default = maintenance.with_lock_retries(
        connection,
        "the default partition could not be prepared",
        lambda: _value(connection, query, number),
    )
    if default is not None:
        connection.execute(f"alter table {default} validate constraint repartition_guard")


def _compare(connection: psycopg.Connection, number: int) -> None:
    _catch_up(connection, number)
    differences = _value(connection, "select core.repartition_differences(%s)", number)
    if differences:
        raise OperatorError(
            f"{differences:,} rows differ after copying to the new partitions, so the old "
            "partitions were kept: run the command again"
        )


def _catch_up(connection: psycopg.Connection, number: int) -> None:
    """Replay the logged changes on the new leaf partitions until few changes remain.

    If writers add changes at more than half the replay speed, block the writers during each batch.
    """
    log = f"core.repartition_{number}_log"
    waiting = _value(connection, f"select count(*) from {log}")  # noqa: S608
    for _ in range(2 * waiting // BATCH + ROUNDS):
        if _value(connection, "select core.catch_up(%s, %s)", number, BATCH) < FEW:
            return
    query = "select core.catch_up(%s, %s, true)"
    alone = partial(_value, connection, query, number, BATCH_ALONE)
    for _ in range(ROUNDS_ALONE):
        if maintenance.with_lock_retries(connection, log, alone) < BATCH_ALONE:
            return
    raise OperatorError(
        "could not repartition, because rows change faster than they are copied: try again at a "
        "quieter time"
    )


def _swap(connection: psycopg.Connection, number: int, step: Step) -> None:
    _catch_up(connection, number)
    with connection.transaction():
        connection.execute(
            "select core.hold_off_vacuum(array("
            "select leaf from core.leaves(%s::regclass)"
            " where leaf = any(%s::regclass[]) or lower_cell is null))",
            [step.period, step.old_leaves],
        )
        connection.execute("select core.swap_leaves(%s)", [number])


def _drop_checks(connection: psycopg.Connection) -> None:
    """Drop the check constraints that let ATTACH PARTITION skip scanning the new leaf partitions.

    This is done after the swap, because within the swap it would hold the locks 10 ms longer.
    """
    rows = connection.execute("select leaf::text from core.checked_leaves() as leaf").fetchall()
    for (leaf,) in rows:
        statement = f"alter table {leaf} drop constraint repartition_bounds"
        maintenance.with_lock_retries(connection, leaf, partial(connection.execute, statement))


def _abandon(connection: psycopg.Connection, number: int) -> None:
    maintenance.with_lock_retries(
        connection,
        f"the unfinished repartitioning {number} could not be undone",
        lambda: connection.execute("select core.abandon_repartition(%s)", [number]),
    )


def _value(connection: psycopg.Connection, query: str, *arguments: Any) -> Any:
    row = connection.execute(query, arguments).fetchone()
    return row[0] if row else None
