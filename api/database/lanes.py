"""Queues ("lanes") of requests that wait for a connection to one database server. Calls about
alerts and sessions go first, then other writes, so that a check-in never waits behind reads.
"""

import asyncio
import time
from collections import deque
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from api.shared.errors import RequestError, unavailable
from api.shared.metrics import POOL_WAITS

RESERVED = 8
"""One in this many connections, and at least one, is reserved for priority calls."""
MAX_WAIT = 5.0
"""Seconds an ordinary call waits for a connection before it is refused."""
PRIORITY_MAX_WAIT = 8.0
"""Seconds a priority call waits. It is longer, because a refused SOS loses its place in the queue.

It stays below the 10 s after which the gateway sends an SOS to another process.
"""
LONGEST = 64
"""The maximum length of a lane, as a multiple of the pool size.

Further calls are refused at once, because they would time out before they got a connection.
"""
_PRIORITY, _WRITES, _READS = range(3)


class Lanes:
    """Hands out connections. Priority calls go first; each lane (queue) is first come, first
    served.
    """

    def __init__(self, size: int, ordinary: int | None = None) -> None:
        """Manage a pool of at least two connections. Ordinary calls may take `ordinary` of them,
        by default all that are not RESERVED.
        """
        self._free = size
        # The number of connections that ordinary calls may still take.
        self._ordinary = ordinary or size - max(1, size // RESERVED)
        self._longest = size * LONGEST
        self._waiting: list[deque[asyncio.Future[None]]] = [deque(), deque(), deque()]
        self._began: dict[asyncio.Future[None], float] = {}

    @property
    def waiting(self) -> int:
        """The number of calls that are waiting."""
        return sum(map(len, self._waiting))

    @property
    def delay_s(self) -> float:
        """How long the first read in its lane has been waiting, or 0."""
        lane = self._waiting[_READS]
        return time.monotonic() - self._began[lane[0]] if lane else 0.0

    def enter(self, is_priority: bool) -> bool:
        """Claim a connection if one is free, and return whether that succeeded. After a success,
        the caller must call `leave`.
        """
        if self._free == 0 or not (is_priority or self._ordinary):
            return False
        self._free -= 1
        if not is_priority:
            self._ordinary -= 1
        return True

    async def wait(self, is_priority: bool, is_read: bool = False) -> None:
        """Wait for a connection after `enter` has failed. Raises 503 if that takes too long.

        This is separate from `enter` so that only waiting calls need a timer, which costs 5 % of a
        call's CPU.
        """
        lane = self._waiting[_PRIORITY if is_priority else _READS if is_read else _WRITES]
        if len(lane) >= self._longest:
            raise unavailable(
                "Too many calls are waiting for the database. Retry later.", "PGRST003"
            )
        loop = asyncio.get_running_loop()
        place = loop.create_future()
        self._began[place] = time.monotonic()
        lane.append(place)
        timeout = PRIORITY_MAX_WAIT if is_priority else MAX_WAIT
        timer = loop.call_later(timeout, self._expire, place, lane)
        try:
            await place
        except asyncio.CancelledError:
            if place in lane:
                lane.remove(place)
            elif not place.cancelled() and place.exception() is None:
                # The call was cancelled just after it was granted a connection, so pass that
                # connection to the next call.
                self.leave(is_priority)
            raise
        finally:
            timer.cancel()
            POOL_WAITS.observe(time.monotonic() - self._began.pop(place))

    def leave(self, is_priority: bool) -> None:
        """Return a connection, and pass it to the next waiting call."""
        self._free += 1
        if not is_priority:
            self._ordinary += 1
        for rank, lane in enumerate(self._waiting):
            while lane and lane[0].done():  # Skip calls that have just been cancelled.
                lane.popleft()
            if lane and self.enter(rank == _PRIORITY):
                lane.popleft().set_result(None)
                return

    @asynccontextmanager
    async def turn(self) -> AsyncIterator[None]:
        """Hold an ordinary call's place for the duration of the block."""
        if not self.enter(False):
            await self.wait(False)
        try:
            yield
        finally:
            self.leave(False)

    def turn_away(self, error: Exception) -> None:
        """Fail all waiting calls with this error."""
        for lane in self._waiting:
            while lane:
                self._refuse(lane.popleft(), error)

    def _expire(self, place: asyncio.Future[None], lane: deque[asyncio.Future[None]]) -> None:
        if place in lane:
            lane.remove(place)
            self._refuse(place, _busy())

    @staticmethod
    def _refuse(place: asyncio.Future[None], error: Exception) -> None:
        if not place.done():
            place.set_exception(error)


def _busy() -> RequestError:
    return unavailable("Timed out waiting for a database connection. Retry shortly.", "PGRST003")
