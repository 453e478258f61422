"""Index the finished days of positions by walker, so that erasures and exports do not scan them."""

import time

import psycopg

from ops.shared.errors import OperatorError

_SECONDS = 600
"""After this time no further index is begun, and the next run builds the rest."""
_MISSING = """
select m.definition, m.invalid::text[]
from core.periods('core.journey_points') as p, core.missing_walker_indexes(p.period) as m
where p.upper_bound <= now() order by p.lower_bound desc
"""
_OLD_TRANSACTIONS = """
select string_agg(pid::text, ', ' order by xact_start) from pg_stat_activity
where datname = current_database() and xact_start < now() - make_interval(secs => %s)
"""


def build(connection: psycopg.Connection, timeout_s: float) -> None:
    """Build the missing indexes concurrently, because late positions may still arrive.

    `connection` must come from `maintenance.exclusive()`. Raises OperatorError if a build has
    waited for an older transaction for `timeout_s` seconds.
    """
    deadline = time.monotonic() + _SECONDS
    connection.execute(f"set lock_timeout = {round(timeout_s * 1000)}")
    try:
        for definition, invalid in connection.execute(_MISSING).fetchall():
            if time.monotonic() > deadline:
                break
            for index in invalid:
                connection.execute(f"drop index concurrently {index}")
            connection.execute(f"create index concurrently {definition}")
    except psycopg.errors.LockNotAvailable as error:
        [[pids]] = connection.execute(_OLD_TRANSACTIONS, [timeout_s])
        raise OperatorError(
            f"a finished day of positions was not indexed, because a transaction lasted over "
            f"{timeout_s:g} s (process {pids or 'unknown'}). The next run tries again"
        ) from error
    finally:
        connection.execute("reset lock_timeout")
