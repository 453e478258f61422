"""Watches a migration's session from a second one, and names the sessions that hold it up.

The session cannot ask this itself: while it waits it is busy, and afterwards nothing blocks it.
"""

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

import psycopg

from common.settings import sessions

MIGRATION_LOCK = "hashtextextended('saferoute migrate', 0)"
"""The key of the advisory lock that allows one migration at a time, as SQL."""
_POLL_S = 0.02
"""An attempt waits for only 0.1 s by default."""
_QUIET_S = 3
_REPEAT_S = 30
_IS_WAITING = "select from pg_stat_get_activity(%s) where wait_event_type = 'Lock'"
"""Planning the full question fifty times a second would take a fifth of a migration's CPU."""
_BLOCKING = "select unnest(pg_blocking_pids(%(pid)s))"
_MIGRATING = f"""
select pid from pg_locks
where locktype = 'advisory' and granted and pid <> %(pid)s and objsubid = 1
    and database = (select oid from pg_database where datname = current_database())
    and (classid::bigint << 32 | objid::bigint) = {MIGRATION_LOCK}
"""  # noqa: S608
# The statement is left out, because it may contain personal data.
_DESCRIBED = """
select b.pid, case b.pid when 0 then 'a prepared transaction (see pg_prepared_xacts)' else format(
    'process %%s (%%s)', b.pid, concat_ws(
        ', ', coalesce('user ' || a.usename, a.backend_type), nullif(a.application_name, ''),
        extract(epoch from now() - coalesce(a.xact_start, a.backend_start))::bigint || ' s old'
    )
) end
from ({}) as b (pid) left join pg_stat_activity as a using (pid)
"""


class Blockers:
    """The sessions that the session `pid` has waited for."""

    def __init__(self, pid: int, on_wait: Callable[[str], None]) -> None:
        """`on_wait` gets a sentence about each session that is in the way for several seconds."""
        self._pid, self._on_wait = pid, on_wait
        self._report_at: dict[int, float] = {}
        self.is_queued = False
        """Whether the session is polling for the lock that another migration holds."""
        self.last = ""
        """The sessions that it has last waited for, in words."""

    @contextmanager
    def watched(self, conninfo: str) -> Iterator[None]:
        """Watch the session during the block."""
        has_ended = threading.Event()
        thread = threading.Thread(target=self._watch, args=(conninfo, has_ended), daemon=True)
        thread.start()
        try:
            yield
        finally:
            has_ended.set()
            thread.join()

    def _watch(self, conninfo: str, has_ended: threading.Event) -> None:
        # The migration must go on even if the server has no connection to spare.
        with (
            suppress(psycopg.Error),
            psycopg.connect(
                conninfo,
                autocommit=True,
                prepare_threshold=None,
                application_name="saferoute blockers",
                options=sessions.options(),
            ) as connection,
        ):
            while not has_ended.wait(_POLL_S):
                if not self.is_queued and not connection.execute(_IS_WAITING, [self._pid]).rowcount:
                    continue
                query = _DESCRIBED.format(_MIGRATING if self.is_queued else _BLOCKING)
                self._note(dict(connection.execute(query.encode(), {"pid": self._pid}).fetchall()))

    def _note(self, found: dict[int, str]) -> None:
        now = time.monotonic()
        self.last = " and ".join(found.values()) or self.last
        for pid, described in found.items():
            if self._report_at.setdefault(pid, now + _QUIET_S) <= now:
                self._report_at[pid] = now + _REPEAT_S
                self._on_wait(f"The migration is waiting for {described}.")
