"""Group commit: collect small writes and run them as one statement with one commit.

While writes arrive one at a time, each is sent at once. When they overlap, their requests gather
at a `Gate`. Writes also collect while earlier statements run, so batches grow with the load.
"""

import asyncio
import time
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass

from api.database.gate import Gate
from api.database.outages import MAX_WAIT
from api.shared.errors import RequestError, unavailable
from api.shared.metrics import GROUP_SECONDS, GROUP_SIZES

BODY_LIMIT = 2048
"""The largest write that is batched, in bytes. A larger write runs in a separate transaction."""
_AT_ONCE = 512  # the maximum number of writes in one statement
# Seconds to wait for the rest of a group that has passed the gate. A request that is refused on
# the way never arrives.
_LINGER = 0.01
# The maximum number of concurrent statements. With two, one can run while the other commits. A
# third did not improve throughput.
_IN_FLIGHT = 2
_MOST_WAITING = 4096  # the maximum number of queued writes; further writes get 503


@dataclass(slots=True)
class _Write[Item, Answer]:
    item: Item
    since: float
    answer: asyncio.Future[Answer]


class Batches[Item, Answer]:
    """Collects writes and passes them to `store` in batches."""

    def __init__(self, store: Callable[[list[Item]], Awaitable[Sequence[Answer]]]) -> None:
        """`store` writes a batch of items to the database, and returns one result for each item.

        If it raises, every write in the batch fails.
        """
        self._store = store
        self._waiting: deque[_Write[Item, Answer]] = deque()
        self._storing: set[asyncio.Task[None]] = set()
        self._clock: asyncio.TimerHandle | None = None
        self._linger: asyncio.TimerHandle | None = None
        self._is_starting = False
        self.gate = Gate()
        """A request should wait here before its rate limit is checked."""

    async def add(self, item: Item) -> Answer:
        """Store an item with the next batch and return its result.

        Raises RequestError (503) if too many writes are queued, or if this one waits too long.
        """
        if len(self._waiting) >= _MOST_WAITING:
            raise _too_busy()
        loop = asyncio.get_running_loop()
        write: _Write[Item, Answer] = _Write(item, time.monotonic(), loop.create_future())
        self.gate.is_busy |= bool(self._storing)
        self.gate.expected = max(self.gate.expected - 1, 0)
        self._waiting.append(write)
        self._send()
        if self._waiting and self._clock is None:
            self._clock = loop.call_later(MAX_WAIT, self._refuse_late)
        return await write.answer

    async def close(self) -> None:
        """Wait until all collected writes are stored."""
        self.gate.expected = 0
        self._send()
        while self._storing:
            await asyncio.wait(self._storing)
        for timer in (self._clock, self._linger):
            if timer is not None:
                timer.cancel()

    def _send(self) -> None:
        """Start a statement for the queued writes, or set a timer if they should wait for more
        writes to arrive.
        """
        if not self._waiting or self._is_starting or len(self._storing) >= _IN_FLIGHT:
            return
        loop = asyncio.get_running_loop()
        left = self._waiting[0].since + _LINGER - time.monotonic()
        if self.gate.expected and left > 0:
            self._linger = self._linger or loop.call_later(left, self._end_linger)
            return
        self._is_starting = True
        task = loop.create_task(self._store_batch())
        self._storing.add(task)
        task.add_done_callback(self._on_stored)

    def _end_linger(self) -> None:
        self._linger = None
        self._send()

    def _on_stored(self, task: asyncio.Task[None]) -> None:
        self._storing.discard(task)
        self._send()

    async def _store_batch(self) -> None:
        # Take the writes from the queue here rather than in `_send`, so that the batch includes all
        # writes that arrived in the same iteration of the event loop.
        writes = [self._waiting.popleft() for _ in range(min(len(self._waiting), _AT_ONCE))]
        self._is_starting, self.gate.expected = False, 0
        if not writes:  # The queued writes timed out before this task started.
            return
        self._send()
        GROUP_SIZES.observe(len(writes))
        try:
            with GROUP_SECONDS.time():
                answers = await self._store([write.item for write in writes])
        except Exception as error:
            for write in writes:
                if not write.answer.done():
                    write.answer.set_exception(error)
        else:
            for write, answer in zip(writes, answers, strict=True):
                if not write.answer.done():  # Skip a request that has been cancelled.
                    write.answer.set_result(answer)

    def _refuse_late(self) -> None:
        """Fail the writes that have been queued for too long with 503. If writes remain, set a
        timer for the deadline of the oldest.
        """
        self._clock = None
        while self._waiting:
            left = self._waiting[0].since + MAX_WAIT - time.monotonic()
            if left > 0:
                self._clock = asyncio.get_running_loop().call_later(left, self._refuse_late)
                break
            late = self._waiting.popleft()
            if not late.answer.done():
                late.answer.set_exception(_too_busy())


def _too_busy() -> RequestError:
    return unavailable("Too many positions are waiting to be stored. Retry shortly.", "PGRST003")
