"""Heartbeats, which tell a client that its stream has missed nothing, so that it need not poll.

A keep-alive only proves that the connection is open. A heartbeat follows a successful poll of the
database, so it stops when this process can no longer learn of changes.
"""

import asyncio
import time
from collections.abc import Callable
from itertools import batched

import orjson

from api.rpc.publications import channel
from api.streams.hub import Subscription

_FRAME = orjson.dumps({"type": "heartbeat"})
_AT_ONCE = 50
"""Heartbeats between two turns of the event loop. Thousands at once would hold up an SOS."""
_EARLY_S = 0.5
"""A heartbeat that is almost due does not wait for the next poll."""


class Heartbeats:
    """The subscriptions that have asked for heartbeats."""

    def __init__(self, hears: Callable[[bytes], bool]) -> None:
        """`hears` returns whether the messages of a Redis channel reach this process."""
        self._hears = hears
        self._intervals: dict[Subscription, int] = {}
        self._due_at: dict[Subscription, float] = {}

    def add(self, subscription: Subscription, interval_s: int) -> None:
        self._intervals[subscription] = interval_s
        self._due_at[subscription] = 0.0

    def discard(self, subscription: Subscription) -> None:
        self._intervals.pop(subscription, None)
        self._due_at.pop(subscription, None)

    async def send_due(self) -> None:
        """Send the heartbeats that are due."""
        now = time.monotonic()
        due = [subscription for subscription, at in self._due_at.items() if at <= now]
        for some in batched(due, _AT_ONCE, strict=False):
            for subscription in some:
                if subscription in self._due_at and self._is_complete(subscription):
                    self._due_at[subscription] = now + self._intervals[subscription] - _EARLY_S
                    subscription.watcher.send(0, _FRAME)
            await asyncio.sleep(0)

    def _is_complete(self, subscription: Subscription) -> bool:
        """Return whether all messages arrive. A walk's positions come only through Redis."""
        topic = subscription.topic
        return not topic.is_journey or self._hears(channel(topic.name).encode())
