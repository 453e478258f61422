"""A cheap timeout for Redis calls, where microseconds of overhead matter."""

import asyncio
from types import TracebackType

# The last part of a timeout, in seconds, which `Deadline` runs on a separate timer.
_GRACE_S = 0.01


class Deadline:
    """A context manager that raises TimeoutError if its block takes too long.

    It costs 2 microseconds, against 3 for `asyncio.timeout`. It also avoids mistaking a busy event
    loop for a slow Redis, in two ways. First, if the timer fires late, the loop was busy, so the
    timeout restarts (only once). Second, the last 10 ms run on a separate timer. That gives the
    loop a chance to read replies that have already arrived, before the block is cancelled.
    """

    __slots__ = ("_due", "_is_extended", "_is_over", "_loop", "_seconds", "_task", "_timer")

    def __init__(self, seconds: float) -> None:
        self._seconds = seconds

    def __enter__(self) -> None:
        self._is_over = self._is_extended = False
        self._loop = asyncio.get_running_loop()
        self._task = asyncio.current_task(self._loop)
        self._begin()

    def _begin(self) -> None:
        self._due = self._loop.time() + self._seconds - _GRACE_S
        self._timer = self._loop.call_at(self._due, self._almost_over)

    def _almost_over(self) -> None:
        if not self._is_extended and self._loop.time() > self._due + _GRACE_S:
            self._is_extended = True
            self._begin()
        else:
            self._timer = self._loop.call_later(_GRACE_S, self._over)

    def _over(self) -> None:
        self._is_over = True
        assert self._task is not None
        self._task.cancel()

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        traceback: TracebackType | None,
    ) -> None:
        """Raise TimeoutError if the timer cancelled the block."""
        self._timer.cancel()
        if self._is_over:
            assert self._task is not None
            if self._task.uncancel() <= 0 and kind is asyncio.CancelledError:
                raise TimeoutError from error
