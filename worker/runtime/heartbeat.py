"""The heartbeat of a worker or the scheduler.

A thread sends it, so that the main loop never waits for it. The thread is silent unless that loop
has just shown that it is not stuck.
"""

import math
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

from common.heartbeat import FAREWELL_S, RETRY_S, Program, log_failure
from worker.runtime import database

_STUCK_S = 4.0
"""An idle worker's loop turns every 2 s, and every 3 s while it waits for the broker."""
_RECHECK_S = 0.5

_turned_at = -math.inf
_stopping = threading.Event()


def note_turn() -> None:
    """Note that the main loop is turning."""
    global _turned_at
    _turned_at = time.monotonic()


def note_stop(**_: object) -> None:
    """Have the database told that this program is being stopped."""
    if not _stopping.is_set():  # A second signal must not wait for the lock that the first holds.
        _stopping.set()


@contextmanager
def beating(program: Program) -> Iterator[None]:
    """Send heartbeats until `note_stop` is called, or the process exits."""
    thread = threading.Thread(target=_beat, args=[program], name="heartbeat", daemon=True)
    thread.start()
    try:
        yield
    finally:
        if _stopping.is_set():
            thread.join(FAREWELL_S)


def _beat(program: Program) -> None:
    pause_s = 0.0
    while not _stopping.wait(pause_s):
        is_turning = time.monotonic() - _turned_at < _STUCK_S
        pause_s = _send(program, is_stopped=False) if is_turning else _RECHECK_S
    _send(program, is_stopped=True)


def _send(program: Program, *, is_stopped: bool) -> float:
    try:
        return float(database.call("note_heartbeat", *program.heartbeat(is_stopped)))
    except Exception as error:  # No failure may end the heartbeats.
        log_failure(error)
        return RETRY_S
