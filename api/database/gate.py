"""Holds overlapping uploads for a moment, so that they are processed as a group.

A group shares its round trips to Redis for the rate limits, and its SQL statement and commit.
These cost far more than the work for one more upload. The delay is negligible, because a phone
sends positions seconds apart.
"""

import asyncio
import time

_LINGER = 0.05  # Seconds to wait for more uploads. If `_MANY` have come by then, wait once more.
_MANY = 8
# If `_MANY` uploads arrive within these seconds, they go on at once. Such a burst usually comes
# from clients that each wait for their response, so no more uploads would follow.
_BURST_S = 0.004
_ENOUGH = 32  # This must stay well below nginx's limit on concurrent uploads.


class Gate:
    """Lets single uploads pass at once, and overlapping ones in groups."""

    def __init__(self) -> None:
        self.is_busy = False
        """Whether uploads overlap, so that waiting pays off. It is reset if one waits alone."""
        self.expected = 0
        """The number of released uploads that have not yet reached their batch."""
        self._held: list[asyncio.Future[None]] = []
        self._since = 0.0
        self._timer: asyncio.Handle | None = None

    async def wait(self) -> None:
        """Wait until the upload's group is complete."""
        if not self.is_busy:
            return
        loop = asyncio.get_running_loop()
        released = loop.create_future()
        self._held.append(released)
        count = len(self._held)
        if self._timer is None:
            self._since = time.monotonic()
            self._timer = loop.call_later(_LINGER, self._end_linger)
        elif count == _ENOUGH or (count == _MANY and time.monotonic() - self._since < _BURST_S):
            # Include the other uploads that arrive in this iteration of the event loop.
            self._timer.cancel()
            self._timer = loop.call_soon(self._release)
        await released

    def _end_linger(self) -> None:
        if len(self._held) < _MANY:
            self._release()
        else:
            self._timer = asyncio.get_running_loop().call_later(_LINGER, self._release)

    def _release(self) -> None:
        held = [released for released in self._held if not released.cancelled()]
        self._held, self._timer = [], None
        self.is_busy, self.expected = len(held) > 1, len(held)
        for released in held:
            released.set_result(None)
