"""Holds overlapping uploads for a moment, so that they are processed as a group.

A group shares its round trips to Redis for the rate limits, and its SQL statement and commit.
These cost far more than the work for one more upload. The delay is negligible, because a phone
sends positions seconds apart.
"""

import asyncio
import time

_LINGER = 0.05  # Seconds to wait for more uploads. The wait is repeated while they keep coming.
_LONGEST = 0.2
# This many uploads go on at once if they arrive within these seconds. Such a burst usually comes
# from clients that each wait for their response, so no more uploads would follow.
_BURSTS = {8: 0.004, 32: 0.025}
_ENOUGH = 48  # A group of this size goes on at once, and the next gathers while it is stored.


class Gate:
    """Lets single uploads pass at once, and overlapping ones in groups."""

    def __init__(self) -> None:
        self.is_busy = False
        """Whether uploads overlap, so that waiting pays off. It is reset if one waits alone."""
        self.expected = 0
        """The number of released uploads that have not yet reached their batch."""
        self._held: list[asyncio.Future[None]] = []
        self._first_at = self._last_at = 0.0
        self._is_steady = False
        self._timer: asyncio.Handle | None = None

    async def wait(self) -> None:
        """Wait until the upload's group is complete."""
        if not self.is_busy:
            return
        loop = asyncio.get_running_loop()
        released = loop.create_future()
        self._held.append(released)
        self._last_at = time.monotonic()
        if self._timer is None:
            self._first_at = self._last_at
            self._timer = loop.call_later(_LINGER, self._end_linger)
        elif len(self._held) == _ENOUGH or self._is_burst():
            # Include the other uploads that arrive in this iteration of the event loop.
            self._timer.cancel()
            self._timer = loop.call_soon(self._release)
        await released

    def _is_burst(self) -> bool:
        # A steady stream also bunches up, whenever the process has been busy for a moment.
        within = _BURSTS.get(len(self._held), 0)
        return not self._is_steady and self._last_at - self._first_at < within

    def _end_linger(self) -> None:
        now = time.monotonic()
        if now - self._last_at > _LINGER / 2 or now - self._first_at > _LONGEST - _LINGER / 2:
            self._release()
        else:
            self._timer = asyncio.get_running_loop().call_later(_LINGER, self._end_linger)

    def _release(self) -> None:
        held = [released for released in self._held if not released.cancelled()]
        self._held, self._timer = [], None
        self.is_busy, self.expected = len(held) > 1, len(held)
        self._is_steady = self._last_at - self._first_at > _LINGER
        for released in held:
            released.set_result(None)
