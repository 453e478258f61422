"""The lane for alarms: an API process to which nginx sends only calls about alerts.

It differs from the others in having warm connections of its own and a higher CPU priority.
"""

import asyncio
import logging
import os
from contextlib import suppress

import asyncpg

from common.settings import Settings
from common.settings.processes import LANE_POOL
from common.system import priority

_MOST_LANES = 1000
_OUR_SOCKET = "select host(inet_client_addr()), inet_client_port()"

logger = logging.getLogger("saferoute.api")


class LaneSettings(Settings):
    """The settings of a lane, which other processes cannot deprive of its connections."""

    @property
    def places(self) -> list[int]:
        """The advisory locks that only lanes take."""
        return list(range(-1, -_MOST_LANES, -1))

    @property
    def connections_per_process(self) -> int:
        """The size of the lane's pool."""
        return LANE_POOL


def raise_own_priority() -> None:
    """Let this process run before others, or log why it cannot."""
    # Leave the supervisor's session, whose programs share one priority. The leader of a process
    # group must first leave that. In a terminal, a new session would no longer get Ctrl-C.
    if not os.isatty(2):
        with suppress(OSError):
            os.setpgid(0, os.getpgid(os.getppid()))
            os.setsid()
    try:
        priority.set_niceness(os.getpid(), priority.URGENT)
    except OSError:
        logger.warning(
            "[lane.usual_priority] The lane for alarms may not raise its CPU priority, so it is "
            "slower on a busy machine. See docs/reference/gateway.md."
        )


async def raise_backend_priority(connection: asyncpg.Connection) -> None:
    """Give the connection's backend the lane's priority, if it is local and we are allowed to."""
    pid = connection.get_server_pid()
    try:
        host, port = await connection.fetchrow(_OUR_SOCKET)
    except BaseException:
        connection.terminate()
        raise

    def raise_it() -> None:
        with suppress(OSError):
            if priority.is_backend_of(pid, (host, port)):
                priority.set_niceness(pid, priority.URGENT)

    # The call does not wait for this, which the kernel can delay by half a second.
    asyncio.get_running_loop().run_in_executor(None, raise_it)
