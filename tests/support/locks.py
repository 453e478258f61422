"""Finds out afterwards which tables were locked in ACCESS EXCLUSIVE mode.

It reads the WAL, in which PostgreSQL records these locks so that standbys can take them too.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager

import psycopg

from tests.support.postgres import conninfo

_TABLES = "select oid::bigint, oid::regclass::text from pg_class where relkind in ('r', 'p')"
_LOCKS = """
select description from pg_get_wal_records_info(%s, pg_current_wal_flush_lsn())
where resource_manager = 'Standby' and record_type = 'LOCK'
"""


@contextmanager
def locked_against_readers(db: psycopg.Connection) -> Iterator[set[str]]:
    """Yield a set that receives the names of the tables locked in ACCESS EXCLUSIVE mode during the
    `with` block.

    The set is filled when the block ends. Tables created inside the block are ignored.
    """
    with psycopg.connect(conninfo(db), autocommit=True) as session:
        session.execute("create extension if not exists pg_walinspect")
        # Disable autovacuum, because its brief lock to truncate a table would show up in the
        # result.
        session.execute("alter system set autovacuum = off")
        session.execute("select pg_reload_conf()")
        tables = dict(session.execute(_TABLES).fetchall())
        (database,) = session.execute(
            "select oid::bigint from pg_database where datname = current_database()"
        ).fetchone()
        (since,) = session.execute("select pg_current_wal_flush_lsn()").fetchone()
        found: set[str] = set()
        try:
            yield found
        finally:
            session.execute("alter system reset autovacuum")
            session.execute("select pg_reload_conf()")
        # Flush the WAL, because only flushed records can be read.
        session.execute("select pg_switch_wal()")
        for (lock,) in session.execute(_LOCKS, [since]):
            for place, table in re.findall(r"db (\d+) rel (\d+)", lock):
                if int(place) == database and int(table) in tables:
                    found.add(tables[int(table)])
