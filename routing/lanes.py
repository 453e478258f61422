"""The server's queues, one for each searcher.

A searcher gets one request at a time. The others wait here, so that they can still be dropped, or
moved to newer searchers that have their costs.
"""

import asyncio
import logging
import os
import signal
import time
from collections import deque
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import cast

from routing.searchers import CANCEL, OVER_BUDGET

REPLACED = b"replaced"
"""The answer to a request that was still waiting when newer searchers took over."""
_BEHIND_S = 2.5
"""Once a request has waited this long, the newest go first. Otherwise, under lasting overload, each
search would begin just before its caller gives up, and none would finish.
"""
_CHECK_INTERVAL_S = 1.0
_RUNAWAY_CPU_S = 10
"""A searcher that spends this much CPU time on a cancelled search is taken to be in a loop."""

logger = logging.getLogger("saferoute.routing")


@dataclass(slots=True, eq=False)
class _Search:
    request: bytes
    requested_at: float
    answer: asyncio.Future[bytes]
    wasted_cpu_s: float = 0

    def resolve(self, answer: bytes) -> None:
        if not self.answer.cancelled():
            self.answer.set_result(answer)


class Lane(asyncio.Protocol):
    """The connection to one searcher, and the requests that wait for it."""

    def __init__(self, pid: int) -> None:
        """`pid` is the searcher's process, which is killed if it hangs or is no longer needed."""
        self._pid = pid
        self._loop = asyncio.get_running_loop()
        self._watchdog: asyncio.TimerHandle | None = None
        self._is_retired = False
        self._running: _Search | None = None
        self._waiting: deque[_Search] = deque()
        self._buffer = b""

    async def ask(self, request: bytes) -> bytes:
        """Return the searcher's answer, `REPLACED`, or `OVER_BUDGET` if the searcher is dead.

        Cancelling the call cancels the search.
        """
        if self._transport.is_closing():
            return OVER_BUDGET
        search = _Search(request, time.monotonic(), self._loop.create_future())
        self._waiting.append(search)
        self._advance()
        try:
            return await search.answer
        except asyncio.CancelledError:
            if search in self._waiting:
                self._waiting.remove(search)
            elif search is self._running and not self._transport.is_closing():
                self._transport.write(CANCEL)
            raise

    def retire(self) -> None:
        """Hand back the waiting requests, and end the searcher after its current search."""
        self._is_retired = True
        self._release_waiting(REPLACED)
        self._advance()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Keep the transport. It needs a cast, because uvloop's is no `asyncio.Transport`."""
        self._transport = cast(asyncio.Transport, transport)

    def data_received(self, data: bytes) -> None:
        """Deliver the answer once it is complete, and begin the next search."""
        self._buffer += data
        if self._buffer.endswith(b"\n"):
            self._finish(self._buffer[:-1])
            self._advance()

    def connection_lost(self, exc: Exception | None) -> None:
        """Send all requests on to the next lane."""
        self._finish(OVER_BUDGET)
        self._release_waiting(OVER_BUDGET)

    def _advance(self) -> None:
        if self._running is not None or self._transport.is_closing():
            return
        if self._is_retired:
            self.kill()
        elif self._waiting:
            is_behind = time.monotonic() - self._waiting[0].requested_at > _BEHIND_S
            self._running = self._waiting.pop() if is_behind else self._waiting.popleft()
            self._transport.write(self._running.request)
            self._watch(self._running, None)

    def _finish(self, answer: bytes) -> None:
        if self._watchdog is not None:
            self._watchdog.cancel()
        if self._running is not None:
            self._running.resolve(answer)
        self._running, self._buffer = None, b""

    def _release_waiting(self, answer: bytes) -> None:
        while self._waiting:
            self._waiting.popleft().resolve(answer)

    def _watch(self, search: _Search, cpu_s: float | None) -> None:
        self._watchdog = self._loop.call_later(_CHECK_INTERVAL_S, self._check, search, cpu_s)

    def _check(self, search: _Search, earlier_cpu_s: float | None) -> None:
        """Kill the searcher if it hangs. Elapsed time cannot show that on a busy machine."""
        is_runnable, cpu_s = _activity(self._pid)
        if search.answer.cancelled() and earlier_cpu_s is not None:
            search.wasted_cpu_s += cpu_s - earlier_cpu_s
        if (is_runnable or cpu_s != earlier_cpu_s) and search.wasted_cpu_s < _RUNAWAY_CPU_S:
            self._watch(search, cpu_s)
            return
        logger.warning(
            "[routing.searcher_hung] A search process of the route engine hangs, and is replaced. "
            "If this recurs, check whether the machine is swapping."
        )
        self.kill()

    def kill(self) -> None:
        """End the searcher at once, unless it has already ended."""
        if self._transport.is_closing():
            return
        with suppress(ProcessLookupError):
            os.kill(self._pid, signal.SIGKILL)
        self._transport.abort()


def _activity(pid: int) -> tuple[bool, float]:
    """Return whether a process runs or waits for a core, and its CPU seconds. See proc(5)."""
    try:
        fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    except OSError:
        return False, 0
    return fields[0] == "R", (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
