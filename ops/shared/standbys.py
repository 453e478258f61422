"""Waits for the standbys to replay a change that must not stay visible on them."""

import time

import psycopg

from ops.shared.errors import OperatorError
from ops.shared.progress import bar

_STREAMING = """
select application_name, coalesce(replay_lsn::text, ''), coalesce(replay_lsn >= %s::pg_lsn, false)
from pg_stat_replication
-- Skip backup clients, which never replay WAL. Erased data leave backups when those expire.
where state <> 'backup' and application_name <> 'pg_receivewal'
order by application_name, pid
"""
_PAUSE = 0.05
_PATIENCE_S = 30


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


def await_crimes(connection: psycopg.Connection) -> None:
    """Wait until the standbys show crimes as the primary does, or raise OperatorError."""
    [(lsn,)] = connection.execute("select pg_current_wal_flush_lsn()::text")
    with bar("Waiting for the standbys"):
        found = replayed(connection, lsn, time.monotonic() + _PATIENCE_S)
    if behind := [name for name, _, is_there in found if not is_there]:
        raise OperatorError(
            "the change is stored, but these standbys still show the crimes as before: "
            f"{', '.join(behind)}. End the long transactions there, as "
            "docs/how-to/connect-with-psql.md#long-reads describes, and watch "
            "`saferoute replicas status`"
        )
