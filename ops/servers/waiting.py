"""Poll a condition with a timeout."""

import time
from collections.abc import Callable

from ops.shared.errors import OperatorError


def wait(
    is_done: Callable[[], bool],
    seconds: float,
    why_not: str | Callable[[], str],
    has_failed: Callable[[], bool] = lambda: False,
) -> None:
    """Poll `is_done`. Raise OperatorError(why_not) on timeout, or once `has_failed()` is true."""
    deadline = time.monotonic() + seconds
    while not is_done():
        if has_failed() or time.monotonic() > deadline:
            raise OperatorError(why_not if isinstance(why_not, str) else why_not())
        time.sleep(0.1)
