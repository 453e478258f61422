"""Take a migration's locks in a way that neither starves it nor breaks the calls that wait.

A migration locks one table after another. On a busy platform, some call soon holds a later table
while it waits for an earlier one, and the migration times out on that later table, in every
attempt. If all locks are taken at once, new calls queue before they hold any of them.
"""

import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress

import psycopg

from ops.database.schema import sources
from ops.database.schema.sources import Source

_POLL_S = 0.02
_CALL = "core.call(text, boolean, text, text, text, text, text, text, json)"
_GATE = "set local role saferoute_owner; lock table core.endpoints in access exclusive mode;"
"""Every call of the API begins with a shared lock on this table, in core.call."""
# LOCK TABLE on a view would also lock the tables behind it. Giving a view to its own owner changes
# nothing, and locks only the view. The locks that were waited for come last.
_STATEMENTS = """
select
    format('set local role %%s; ', x.owner) || case c.relkind
        when 'v' then format('alter view %%s owner to %%s;', x.name, x.owner)
        else format('lock table %%s in %%s mode;', x.name, m.words)
    end,
    l.granted
from pg_locks as l
inner join (
    values
    ('AccessExclusiveLock', 'access exclusive'),
    ('ShareRowExclusiveLock', 'share row exclusive'),
    ('ShareLock', 'share')
) as m (mode, words) on l.mode = m.mode
inner join pg_class as c on c.oid = coalesce(pg_partition_root(l.relation), l.relation)
cross join lateral (
    values (format('%%s.%%I', c.relnamespace::regnamespace, c.relname), c.relowner::regrole::text)
) as x (name, owner)
where l.pid = %s and c.relkind in ('r', 'p', 'v') and x.owner like 'saferoute%%'
order by l.granted desc
"""


class NeededLocks:
    """The locks that earlier attempts of one transaction held or waited for."""

    def __init__(self, connection: psycopg.Connection, outdated: Sequence[Source]) -> None:
        """`outdated` are the files of `sql/` that the transaction runs after changing tables."""
        self._connection = connection
        self._gate: list[str] = []
        self._statements: list[str] = []
        if outdated:
            self._hold_calls(outdated)

    def _hold_calls(self, outdated: Sequence[Source]) -> None:
        """Make calls of the API wait at their start while the transaction runs.

        An earlier release's core.call does not wait, so its new version is installed beforehand.
        """
        connection = self._connection
        exists = "select from pg_proc where oid = to_regprocedure(%s)"
        if not connection.execute(exists, [_CALL]).rowcount:
            return
        self._gate = [_GATE]
        for source in outdated:
            if "function core.call" in source.makes:
                with suppress(psycopg.errors.InvalidFunctionDefinition), connection.transaction():
                    sources.prepare(connection)
                    connection.execute(f"set local role {source.role}; {source.text}".encode())

    def take(self) -> None:
        """Take the known locks in one round trip. The caller must have opened a transaction."""
        if statements := [*self._gate, *self._statements]:
            self._connection.execute(f"{' '.join(statements)} reset role".encode())

    @contextmanager
    def watched(self) -> Iterator[None]:
        """Record the transaction's locks whenever it waits for one.

        This needs a second connection, because a timeout releases the locks and names no table.
        """
        info, done = self._connection.info, threading.Event()
        arguments = (info.dsn, info.password, info.backend_pid, done)
        thread = threading.Thread(target=self._watch, args=arguments, daemon=True)
        thread.start()
        try:
            yield
        finally:
            done.set()
            thread.join()

    def _watch(self, dsn: str, password: str, pid: int, done: threading.Event) -> None:
        waits = "select from pg_stat_get_activity(%s) where wait_event_type = 'Lock'"
        # If the second connection fails, the attempts go on without its help.
        with (
            suppress(psycopg.OperationalError),
            psycopg.connect(dsn, password=password or None, autocommit=True) as watcher,
        ):
            while not done.wait(_POLL_S):
                if watcher.execute(waits, [pid]).rowcount:
                    self._record(watcher.execute(_STATEMENTS, [pid]).fetchall())

    def _record(self, found: list[tuple[str, bool]]) -> None:
        """Add locks to the list. One that was waited for moves to the front, to be taken first."""
        for statement, is_granted in found:
            others = [each for each in self._statements if each != statement]
            if not is_granted:
                self._statements = [statement, *others]
            elif len(others) == len(self._statements):
                self._statements = [*others, statement]
