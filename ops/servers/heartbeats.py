"""Tell the database which programs should run, and ask it which of them are silent."""

from collections.abc import Collection
from contextlib import suppress

import psycopg

from common.heartbeat import supervisors_manager, this_host
from common.settings import settings
from ops.shared import maintenance

_LIST = "select core.list_programs(%s, %s, %s)"
_SILENT = "select name from ops.programs where host = %s and state = 'silent'"


def expect(programs: Collection[str], host: str | None = None) -> None:
    """Tell the database which programs a host should have, by default this one.

    Ignore a failure, because the programs must start even without the database.
    """
    known = settings()
    with suppress(psycopg.Error), maintenance.connect() as connection:
        connection.execute("set lock_timeout = '2s'")
        arguments = [host or this_host(known), supervisors_manager(known), list(programs)]
        connection.execute(_LIST, arguments)


def forget(program: str) -> None:
    """Tell the database that this host no longer has a program. If that fails, `expect` does it."""
    with suppress(psycopg.Error), maintenance.connect() as connection:
        connection.execute("set lock_timeout = '2s'")
        connection.execute("select ops.forget_programs(%s, %s)", [this_host(settings()), program])


def silent() -> set[str]:
    """Return this host's dead or frozen programs, or none if the database cannot tell."""
    with suppress(psycopg.Error), maintenance.connect() as connection:
        return {name for (name,) in connection.execute(_SILENT, [this_host(settings())])}
    return set()


def forget_all(connection: psycopg.Connection) -> None:
    """Forget the programs that a restored database remembers. Those that exist report again."""
    connection.execute("select ops.forget_programs(host, name) from ops.programs")
