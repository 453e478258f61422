"""Polling helpers, for conditions that send no notification."""

import time
from collections.abc import Callable
from functools import partial

MAX_WAIT_S = 60.0
"""The default timeout. It is generous, so that a busy machine does not fail a test."""


def wait_for[T](
    find: Callable[[], T | None],
    what: str | Callable[[], str],
    seconds: float = MAX_WAIT_S,
    pause_s: float = 0.1,
) -> T:
    """Poll `find` until it returns a truthy value, and return that value."""
    deadline = time.monotonic() + seconds
    while not (found := find()):
        if time.monotonic() > deadline:
            description = what if isinstance(what, str) else what()
            raise AssertionError(f"after {seconds:g} s there is still not: {description}")
        time.sleep(pause_s)
    return found


def ask_until(is_so: Callable[[], bool], *, seconds: float, pause_s: float) -> float:
    """Poll until `is_so` is true, and return how many seconds that took."""
    begun = time.monotonic()
    wait_for(is_so, "what was waited for", seconds, pause_s)
    return time.monotonic() - begun


eventually = partial(ask_until, seconds=MAX_WAIT_S, pause_s=0.005)
"""Poll every 5 ms until a condition is true, for changes that take only a moment."""
