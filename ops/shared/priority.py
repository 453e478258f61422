"""Makes a command's long work give way to calls and alarms, in CPU time and in memory.

A risk refresh is one statement that keeps a core busy for minutes, so it cannot pause between
steps.
"""

import os
import socket
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import psycopg

from common.system.priority import is_backend_of, set_niceness

NICENESS = 10
"""This gives a tenth of the usual weight. With less, the process would hold PostgreSQL's internal
locks for too long on a busy machine.
"""
_IS_SERVING = """
select exists (
    select from pg_stat_activity where usename = 'authenticator' and datname = current_database()
)
"""


@contextmanager
def killed_first() -> Iterator[None]:
    """Have the kernel kill this process before any other if memory runs out during the block.

    It would otherwise choose the largest process. If that is one of PostgreSQL's, the whole server
    restarts. The setting is restored afterwards, because servers that we start would inherit it.
    Only the main thread changes it, as the blocks of several threads need not end in order.
    """
    score = Path("/proc/self/oom_score_adj")
    with ExitStack() as restoring:
        if threading.current_thread() is threading.main_thread():
            with suppress(OSError):
                before = score.read_text()
                score.write_text("1000")
                restoring.callback(score.write_text, before)
        yield


def give_way(connection: psycopg.Connection) -> None:
    """Let calls go first for the rest of this session, which must take no lock that they need.

    Nothing changes if no API uses the database, if PostgreSQL runs on another machine, or if we are
    neither root nor its user.
    """
    pid = connection.info.backend_pid
    with suppress(OSError):
        if is_local(connection) and connection.execute(_IS_SERVING).fetchone() == (True,):
            set_niceness(pid, max(NICENESS, os.getpriority(os.PRIO_PROCESS, pid)))
            # Parallel workers would run at the normal priority.
            connection.execute("set max_parallel_workers_per_gather = 0")


def is_local(connection: psycopg.Connection) -> bool:
    """Return whether the backend runs on this machine. Raises OSError if its id is unused here."""
    with socket.socket(fileno=os.dup(connection.fileno())) as ours:
        if ours.family == socket.AF_UNIX:
            return False
        host, port = ours.getsockname()[:2]
    return is_backend_of(connection.info.backend_pid, (host, port))
