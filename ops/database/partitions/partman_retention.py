"""Have pg_partman retire an expired period, without keeping writers waiting.

pg_partman locks the whole partitioned table, and every other statement queues behind that request.
It therefore runs under a short lock timeout, and is tried again while somebody reads the table.
"""

from contextlib import suppress
from functools import partial

import psycopg

from common.settings import settings
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.maintenance import PartitionSet

ATTEMPTS = 50
"""These take about ten seconds, which is as long as a signed-in person's call may last."""
_ATTEMPTS_A_SECOND = 5
_STANDBY_READERS = """
select from pg_locks as l inner join pg_stat_activity as a using (pid)
where pg_is_in_recovery() and l.relation = %s::regclass and a.datname = current_database()
    and a.xact_start < clock_timestamp() - interval '200 ms'
"""


def retire(
    connection: psycopg.Connection, entry: PartitionSet, table: str, timeout_s: float
) -> str | None:
    """Have pg_partman drop or detach the period `table`, within about `timeout_s` seconds.

    Return None if it did, and otherwise the reason. The period is then unchanged.
    """
    if connection.execute("select core.partman_can_retire(%s)", [table]).fetchone() != (True,):
        return "pg_partman retires only the oldest period, and only once it has expired"
    attempts = min(ATTEMPTS, 1 + int(timeout_s * _ATTEMPTS_A_SECOND))
    try:
        if maintenance.with_lock_retries(
            connection, table, partial(_try, connection, entry, table), attempts
        ):
            return None
        return "pg_partman left it in place"
    except OperatorError:
        return "a reader outlasted the retries of pg_partman"
    except psycopg.errors.RaiseException as error:
        return f"pg_partman failed: {maintenance.explain(error)}"
    finally:
        connection.execute("reset search_path")


def _try(connection: psycopg.Connection, entry: PartitionSet, table: str) -> bool:
    # A standby replays the lock without a timeout, so the API's reads would queue behind it there.
    for address in set(settings().hosts) - {(connection.info.host, connection.info.port)}:
        if _has_long_reader(address, entry):
            raise psycopg.errors.LockNotAvailable
    return connection.execute("select core.retire_with_partman(%s)", [table]).fetchone() == (True,)


def _has_long_reader(standby: tuple[str, int], entry: PartitionSet) -> bool:
    """Return whether a transaction on this standby holds the table. One that is down has none."""
    with suppress(psycopg.OperationalError), maintenance.connect(standby) as connection:
        return bool(connection.execute(_STANDBY_READERS, [entry.parent]).rowcount)
    return False
