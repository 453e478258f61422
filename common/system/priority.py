"""CPU priorities of our processes, and of PostgreSQL's if it runs on the same machine.

PostgreSQL has no priorities of its own, but the kernel's apply to its processes.
"""

import os
from pathlib import Path

from tenacity import retry, retry_if_exception_type, stop_after_attempt, wait_fixed

URGENT = -15
"""The niceness of the lane for alarms. It gives 28 times the usual weight."""
GATEWAY = -5
"""The niceness of nginx. With more weight, a flood could starve the workers that send alerts."""


def is_backend_of(pid: int, client: tuple[str, int]) -> bool:
    """Return whether the local process with this id names the client's socket in its title.

    If the server is on another machine or in a container, a backend's id belongs to an unrelated
    process here. Raises OSError if there is no such process.
    """
    title = Path(f"/proc/{pid}/cmdline").read_bytes()
    return title.startswith(b"postgres: ") and f" {client[0]}({client[1]})".encode() in title


# The kernel accepts one change of a group in 100 ms from users other than root.
@retry(
    retry=retry_if_exception_type(BlockingIOError),
    stop=stop_after_attempt(5),
    wait=wait_fixed(0.11),
    reraise=True,
)
def set_niceness(pid: int, niceness: int) -> None:
    """Set the niceness of a process, and of its session if it leads one. Raises OSError.

    If the kernel groups processes by session (see sched(7)), niceness counts only within a group.
    Each PostgreSQL backend is a session.
    """
    os.setpriority(os.PRIO_PROCESS, pid, niceness)
    group = Path(f"/proc/{pid}/autogroup")
    if os.getsid(pid) == pid and group.exists():
        group.write_text(str(niceness))
