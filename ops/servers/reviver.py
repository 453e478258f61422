"""`python -m ops.servers.reviver FOLDER`: start the programs that supervisord has given up.

supervisord alone cannot retry for ever at a steady pace. With `startretries`, its pause grows by a
second at each attempt, so a program returns late after a long fault. With `startsecs=0`, it does
not pause at all. So it keeps its three retries, and this program then begins another round.
"""

import sys
import time
from contextlib import suppress
from http.client import HTTPException
from pathlib import Path
from typing import NoReturn
from xmlrpc.client import Fault

from ops.servers.supervision import Supervisor

_PAUSE_S = 1.5


def keep_reviving(supervisor: Supervisor) -> NoReturn:
    """Start each program that was given up, after a pause in which a waiting command sees that."""
    given_up: list[str] = []
    while True:
        with suppress(OSError, HTTPException, Fault):
            for name in given_up:
                supervisor.revive(name)
            given_up = [each.name for each in supervisor.processes() if each.is_given_up]
        time.sleep(_PAUSE_S)


if __name__ == "__main__":
    keep_reviving(Supervisor(Path(sys.argv[1])))
