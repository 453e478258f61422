"""Lets idempotent writes wait while there is no primary."""

import asyncio
import time

from api.database.lanes import LONGEST

MAX_WAIT = 8.0
"""How many seconds a write waits for a primary. This covers recovery from a crash (2 to 5 s) and a
switchover (3 s). Failover from a dead host takes 20 s, so in that case the client must retry.
"""
LATEST = 9.5
"""A retried write must end within this many seconds of its first attempt, because nginx, in front
of the API, times out an SOS request after 10 s.
"""


class Outages:
    """Two bounded queues ("lanes") of writes that wait for a primary: one for priority writes and
    one for ordinary writes.
    """

    def __init__(self, connections: int) -> None:
        """`connections` is the pool size.

        Each lane gets the same maximum length as the pool's queue (see `api.database.lanes`),
        because all waiting writes move to that queue when a primary returns.
        """
        self._most = connections * LONGEST
        self._waiting: dict[bool, dict[asyncio.Future[None], float]] = {True: {}, False: {}}

    def __len__(self) -> int:
        """Return the number of waiting writes."""
        return sum(map(len, self._waiting.values()))

    async def end(self, since: float, until: float, *, is_priority: bool) -> bool:
        """Wait until a primary responds to a poll after the time `since`, and return True.

        Return False if no primary has responded by the time `until`, or if too many writes are
        waiting already. Both times are on the monotonic clock.
        """
        lane = self._waiting[is_priority]
        if len(lane) >= self._most:
            return False
        woken: asyncio.Future[None] = asyncio.get_running_loop().create_future()
        lane[woken] = since
        try:
            async with asyncio.timeout(until - time.monotonic()):
                await woken
        except TimeoutError:
            return False
        finally:
            lane.pop(woken, None)
        return True

    def wake(self, seen_at: float) -> None:
        """Report that a primary responded at the time `seen_at`, and wake the writes that have been
        waiting since before then.
        """
        for lane in self._waiting.values():
            for woken, since in lane.items():
                if since < seen_at and not woken.done():
                    woken.set_result(None)
