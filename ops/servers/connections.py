"""Make a running PostgreSQL server admit the connections that the processes need."""

import psycopg
from psycopg import sql

from common.settings import settings


def running_limit() -> int:
    """Return the primary's `max_connections`. A changed value applies only after a restart."""
    with psycopg.connect(settings().admin_conninfo, dbname="postgres") as db:
        [(most,)] = db.execute("show max_connections")
    return int(most)


def admit_workers(connections: int) -> None:
    """Raise the connection limit of the role `worker` if it is lower than `connections`."""
    with psycopg.connect(settings().admin_conninfo) as db:
        is_lower = "select rolconnlimit between 0 and %s from pg_roles where rolname = 'worker'"
        if db.execute(is_lower, [connections - 1]).fetchone() == (True,):
            db.execute(sql.SQL("alter role worker connection limit {}").format(connections))
