"""Waits for the standbys to replay a change that must not stay visible on them."""

import time

import psycopg

from ops.shared.errors import OperatorError
from ops.shared.progress import bar

_STREAMING = """
select application_name, replay_lsn::text, replay_lsn >= %s::pg_lsn
from pg_stat_replication inner join ops.standbys() using (pid)
where replay_lsn is not null  -- Its connection may have ended between the two readings.
order by application_name, pid
"""
_SUBSCRIBERS = """
select slot_name::text from pg_replication_slots
where slot_type = 'logical' and database = current_database() order by 1
"""
_PAUSE = 0.05
_MAX_WAIT_S = 30


def replayed(
    connection: psycopg.Connection, lsn: str, deadline: float
) -> list[tuple[str, str, bool]]:
    """Wait until all streaming standbys have replayed `lsn`, or until the deadline.

    Return each standby's name, the LSN that it has replayed, and whether it has reached `lsn`.
    """
    while True:
        found = connection.execute(_STREAMING, [lsn]).fetchall()
        if all(is_there for _, _, is_there in found) or time.monotonic() > deadline:
            return found
        time.sleep(_PAUSE)


def subscribers(connection: psycopg.Connection) -> list[str]:
    """Return the logical slots, whose readers may keep copies of rows that we cannot check."""
    return [name for (name,) in connection.execute(_SUBSCRIBERS)]


def await_crimes(connection: psycopg.Connection) -> None:
    """Wait until the standbys show crimes as the primary does, or raise OperatorError."""
    [(lsn,)] = connection.execute("select pg_current_wal_flush_lsn()::text")
    with bar("Waiting for the standbys"):
        found = replayed(connection, lsn, time.monotonic() + _MAX_WAIT_S)
    if behind := [name for name, _, is_there in found if not is_there]:
        raise OperatorError(
            "the change is stored, but these standbys still show the crimes as before: "
            f"{', '.join(behind)}. End the long transactions there, as "
            "docs/how-to/connect-with-psql.md#long-reads describes, and watch "
            "`saferoute replicas status`"
        )
