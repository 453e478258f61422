"""Read and reset the programs' heartbeats, for `stack up` and for a restore."""

from collections.abc import Collection
from contextlib import suppress

import psycopg

from common.heartbeat import this_host
from common.settings import settings
from ops.shared import maintenance

_FORGET_REMOVED = """
select ops.forget_programs(host, name) from core.programs
where host = %s and manager = 'stack' and name <> all(%s)
"""
_SILENT = "select name from ops.programs where host = %s and state = 'silent'"


def silent_among(wanted: Collection[str]) -> set[str]:
    """Return this host's dead or frozen programs, and forget those that are no longer wanted.

    Return none if the database cannot tell, because the programs must start even then.
    """
    host = this_host(settings())
    with suppress(psycopg.Error), maintenance.connect() as connection:
        connection.execute(_FORGET_REMOVED, [host, list(wanted)])
        return {name for (name,) in connection.execute(_SILENT, [host])}
    return set()


def forget_all(connection: psycopg.Connection) -> None:
    """Forget the programs that a restored database remembers. Those that exist report again."""
    connection.execute("select ops.forget_programs(host, name) from ops.programs")
