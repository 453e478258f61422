"""Detach a time partition without blocking other sessions, and finish interrupted detaches.

DETACH CONCURRENTLY first marks the partition as pending, so that new statements skip it. It then
waits for older transactions, under a lock that does not block inserts or reads. If it times out or
is killed during that wait, the partition stays pending, and FINALIZE completes the detach.
"""

import psycopg
from psycopg import sql

from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.maintenance import PartitionSet

TIMEOUT_S = 60.0
"""Seconds that a detach waits for other transactions that use the partitioned table. The wait does
not block reads or writes.
"""
_BLOCKER = """
select pid, coalesce(nullif(application_name, ''), usename, backend_type), xact_start
from pg_stat_activity
where pid <> pg_backend_pid() and datname = current_database() and xact_start is not null
    and (
        backend_xmin is not null or pid in (
            select l.pid from pg_locks as l
            where l.relation = %(parent)s::regclass
                or l.relation in (select relid from pg_partition_tree(%(period)s::regclass))
        )
    )
order by xact_start limit 1
"""


def detach(
    connection: psycopg.Connection, entry: PartitionSet, table: str, timeout_s: float = TIMEOUT_S
) -> None:
    """Detach the time partition `table` from its parent without blocking readers or writers."""
    if _pending(connection, entry) is None:
        _alter(connection, entry, table, "concurrently", timeout_s)
        return
    # A table can have only one concurrent detach, and that one may wait for a reader of its own
    # period alone. An ordinary detach still works if nobody holds the whole table.
    statement = f"alter table {entry.parent} detach partition {table}"
    what = f"the partition {table} could not be detached"
    maintenance.with_lock_retries(
        connection, what, lambda: connection.execute(statement), attempts=5
    )


def finish(
    connection: psycopg.Connection, entry: PartitionSet, timeout_s: float = TIMEOUT_S
) -> None:
    """Finish an interrupted detach, if there is one, because it prevents further detaches."""
    if table := _pending(connection, entry):
        _alter(connection, entry, table, "finalize", timeout_s)


def _pending(connection: psycopg.Connection, entry: PartitionSet) -> str | None:
    row = connection.execute(
        "select inhrelid::regclass::text from pg_inherits"
        " where inhparent = %s::regclass and inhdetachpending",
        [entry.parent],
    ).fetchone()
    return row[0] if row else None


def free(connection: psycopg.Connection, table: str) -> None:
    """Drop a detached time partition's foreign keys in a separate, short transaction.

    Dropping a foreign key blocks readers of the referenced table until the transaction ends. Those
    readers would wait much longer if the keys were dropped in the transaction that drops or
    attaches the partition.
    """
    statement = "select core.drop_foreign_keys(%s::regclass)"
    maintenance.with_lock_retries(
        connection,
        f"the foreign keys of {table} could not be dropped",
        lambda: connection.execute(statement, [table]),
    )


def _alter(
    connection: psycopg.Connection, entry: PartitionSet, table: str, how: str, timeout_s: float
) -> None:
    """Run DETACH PARTITION with CONCURRENTLY or FINALIZE, under a statement timeout."""
    statement = sql.SQL("alter table {} detach partition {} {}").format(
        sql.SQL(entry.parent), sql.SQL(table), sql.SQL(how)
    )
    connection.execute(f"set statement_timeout = {round(timeout_s * 1000)}")
    try:
        connection.execute(statement)
    except psycopg.errors.QueryCanceled as error:
        raise OperatorError(
            f"the partition {table} could not be detached within {timeout_s:g} s, because it is in "
            "use: run the command again to continue" + _blocker(connection, entry, table)
        ) from error
    finally:
        connection.execute("reset statement_timeout")


def _blocker(connection: psycopg.Connection, entry: PartitionSet, table: str) -> str:
    who = connection.execute(_BLOCKER, {"parent": entry.parent, "period": table}).fetchone()
    if who is None:
        return ""
    return f" (process {who[0]}, {who[1]}, has been in a transaction since {who[2]:%F %T} UTC)"
