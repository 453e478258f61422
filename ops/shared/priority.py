"""Makes a command's long work give way to calls and alarms, in CPU time and in memory.

A risk refresh is one statement that keeps a core busy for minutes, so it cannot pause between
steps. PostgreSQL has no priorities of its own, but the kernel's apply to its processes.
"""

import os
import socket
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path

import psycopg
from tenacity import retry, retry_if_exception_type, stop_after_attempt, wait_fixed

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
            os.setpriority(
                os.PRIO_PROCESS, pid, max(NICENESS, os.getpriority(os.PRIO_PROCESS, pid))
            )
            # Parallel workers would run at the normal priority.
            connection.execute("set max_parallel_workers_per_gather = 0")
            _lower_autogroup(pid)


def is_local(connection: psycopg.Connection) -> bool:
    """Return whether the local process with the backend's id names our socket in its title.

    If the server is on another machine or in a container, that id belongs to an unrelated process.
    """
    with socket.socket(fileno=os.dup(connection.fileno())) as ours:
        if ours.family == socket.AF_UNIX:
            return False
        host, port = ours.getsockname()[:2]
    title = Path(f"/proc/{connection.info.backend_pid}/cmdline").read_bytes()
    return title.startswith(b"postgres: ") and f" {host}({port})".encode() in title


# The kernel accepts one such change in 100 ms from users other than root.
@retry(
    retry=retry_if_exception_type(BlockingIOError),
    stop=stop_after_attempt(5),
    wait=wait_fixed(0.11),
    reraise=True,
)
def _lower_autogroup(pid: int) -> None:
    """Lower the backend's scheduling group, of which it is the only member.

    If the kernel groups processes by session (see sched(7)), niceness counts only within a group.
    """
    Path(f"/proc/{pid}/autogroup").write_text(str(NICENESS))
