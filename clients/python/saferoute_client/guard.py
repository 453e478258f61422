"""Keep a storage that fails or hangs from stopping the client."""

import contextlib
import logging
import sqlite3
import threading
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future, wait
from typing import Any

from saferoute_client.errors import SafeRouteError

WAIT_S = 1
"""This is the longest that a hanging storage delays an SOS."""
FIRST_READ_S = 10
"""A read may take this long if there is no copy in memory to fall back on."""

logger = logging.getLogger("saferoute.client")


class Guard:
    """Runs the work of a storage in order, in a thread that the client need not wait for."""

    def __init__(self, *, is_inline: bool) -> None:
        """With `is_inline`, use the caller's thread. That suits a storage that cannot hang."""
        self._is_inline = is_inline
        self._jobs: deque[tuple[Callable[[], Any], Future[Any]]] = deque()
        self._lock = threading.Lock()
        self._has_failed = False

    @property
    def is_stuck(self) -> bool:
        """Whether work is left that has not finished in time."""
        return bool(self._jobs)

    def read(self, work: Callable[[], Any], limit_s: float = WAIT_S) -> Any:
        """Return the result of `work`. Raises SafeRouteError if it fails or takes too long."""
        if not self.is_stuck and (done := self._run(work, limit_s)):
            return done.result()
        raise SafeRouteError(0, "", "The storage of this device cannot be read.")

    def write(self, work: Callable[[], Any]) -> bool:
        """Return whether `work` has succeeded in time. Late work still runs to its end."""
        return self._run(work, 0 if self.is_stuck else WAIT_S) is not None

    def await_late_work(self) -> None:
        """Give a slow storage a little more time. Call this from another thread."""
        with contextlib.suppress(IndexError):
            wait([self._jobs[-1][1]], WAIT_S)

    def _run(self, work: Callable[[], Any], limit_s: float) -> Future[Any] | None:
        future: Future[Any] = Future()
        with self._lock:
            self._jobs.append((work, future))
            is_first = len(self._jobs) == 1
        if is_first and self._is_inline:
            self._work()
        elif is_first:
            # An executor's thread would keep the program from ending while the storage hangs.
            threading.Thread(target=self._work, daemon=True).start()
        try:
            future.result(limit_s)
        except Exception as error:
            if isinstance(error, sqlite3.ProgrammingError) and "same thread" in str(error):
                was_inline, self._is_inline = self._is_inline, True
                if not was_inline:
                    return self._run(work, limit_s)
            if not self._has_failed:
                logger.error(
                    "[client.storage_failed] The storage has failed (%s). The client goes on in "
                    "memory, which a restart loses. Check its path, its free space and its file.",
                    type(error).__name__,
                )
            self._has_failed = True
            return None
        return future

    def _work(self) -> None:
        has_more = True
        while has_more:
            work, future = self._jobs[0]
            settle: Callable[[Any], None]
            try:
                settle, result = future.set_result, work()
            except Exception as error:
                settle, result = future.set_exception, error
            with self._lock:
                self._jobs.popleft()
                has_more = bool(self._jobs)
            settle(result)
