"""This process's subscriptions, and the fan-out that encodes each message once for all watchers.

Nothing here blocks. Messages come from Redis or from the database, and a watcher gets each one at
most once, in the order of its sequence number (`seq`).

A user topic carries that user's inbox entries, such as alerts and warnings about a walk. Their
numbers have no gaps, so a missed entry is noticed. A journey topic carries a walk's positions and
states, which are ordered by time.
"""

import math
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any, Protocol
from uuid import UUID

import orjson
from asyncpg.pgproto import pgproto

from api.rpc.publications import channel
from api.streams.metrics import MESSAGES, TOPICS

NOT_YET = 2**63 - 1
"""The placeholder `seq` of a subscription that is still waiting for its snapshot. It is larger than
any real sequence number, so the subscription receives no messages yet.
"""
GRIDS = {"exact": 0.0, "street": 100 / 111320, "area": 1000 / 111320}
"""For each precision that a share link can have, the size of the grid that positions are rounded
to, in degrees of latitude.

Must match `core.coarse_position`.
"""
# Stop sending missed messages to a watcher while it has more than this many bytes buffered. A later
# read from the database sends the rest.
_CATCH_UP_LIMIT = 16 * 1024
_CHANGED = orjson.dumps({"type": "changed"})
_ALERTS, _POSITIONS, _STATES = (MESSAGES.labels(kind) for kind in ("alert", "position", "state"))


class Watcher(Protocol):
    """A connection that receives live messages."""

    def send(self, seq: int, message: bytes) -> None:
        """Send the message without blocking, or close the connection if the client is too slow.

        `seq` is the sequence number from which the client should resume after a reconnection. It is
        0 if this message does not change that number.
        """

    def waiting(self) -> int:
        """Return the number of bytes buffered for the client."""

    def revoked(self, share_id: str) -> None:
        """Handle a share that has been revoked or has expired."""

    def denied(self, name: str) -> None:
        """Handle the loss of access to a topic."""

    def close(self, code: int, reason: str | None = None) -> None:
        """Close the connection with a code from `api.streams.codes`."""


@dataclass(slots=True, eq=False)
class Subscription:
    """A watcher's subscription to a topic, with the last sequence numbers sent."""

    watcher: Watcher
    topic: Topic
    seq: int
    state_seq: int = 0
    grid: float = 0.0
    alert: str | None = None
    """The cause of the walk's open alert, as the watcher last had it."""
    wants_changes: bool = False
    """Whether the watcher gets the frame `changed` instead of the entries of an inbox."""


@dataclass(slots=True, eq=False)
class Topic:
    """A topic named `user:<id>` or `journey:<id>`, with its subscriptions."""

    name: str
    is_journey: bool
    id: UUID
    subscriptions: dict[Watcher, Subscription] = field(default_factory=dict)
    last: tuple[int, bytes] = (0, b"")
    """The seq and payload of the latest position sent."""

    @property
    def since(self) -> int:
        """The lowest sequence number that any of the topic's watchers has reached.

        For a user topic it refers to inbox entries, and for a journey topic to the walk's state
        changes.
        """
        # The loop is several times faster than min().
        lowest = NOT_YET
        for subscription in self.subscriptions.values():
            seq = subscription.state_seq if self.is_journey else subscription.seq
            lowest = seq if seq < lowest else lowest
        return lowest


class Hub:
    """The topics that have watchers in this process."""

    def __init__(self) -> None:
        self._topics: dict[bytes, Topic] = {}
        self._by_suffix: dict[str, set[Topic]] = {}
        self.listen: Callable[[bytes], None] = lambda _: None
        """Called with a topic's channel when the topic gets its first watcher."""
        self.leave: Callable[[Topic], None] = lambda _: None
        """Called when a topic loses its last watcher."""
        self.ask: Callable[[Topic], None] = lambda _: None
        """Called when the database may have messages that a topic's watchers have missed."""
        self.expect: Callable[[Topic, float], None] = lambda _topic, _seconds: None
        """Called when the database will have an alert for a topic in so many seconds."""
        TOPICS.set_function(lambda: len(self._topics))

    @property
    def is_empty(self) -> bool:
        """Whether nobody watches any topic."""
        return not self._topics

    def changed(self, suffixes: Iterable[str] | None) -> list[Topic]:
        """Return the topics whose ids have these suffixes, or all topics for None."""
        if suffixes is None:
            return list(self._topics.values())
        return [topic for suffix in suffixes for topic in self._by_suffix.get(suffix, ())]

    def topic(self, name: bytes) -> Topic | None:
        """Return the topic of this Redis channel, or None if nobody watches it."""
        return self._topics.get(name)

    def subscribe(
        self, watcher: Watcher, name: str, topic_id: UUID, seq: int, grid: float = 0.0
    ) -> Subscription:
        """Subscribe the watcher to messages after `seq`."""
        on = channel(name).encode()
        topic = self._topics.get(on)
        if topic is None:
            topic = self._topics[on] = Topic(name, name.startswith("journey:"), topic_id)
            self._by_suffix.setdefault(id_suffix(topic_id), set()).add(topic)
            self.listen(on)
        state_seq = NOT_YET if topic.is_journey else 0
        subscription = Subscription(watcher, topic, seq, state_seq, grid)
        topic.subscriptions[watcher] = subscription
        return subscription

    def unsubscribe(self, subscription: Subscription) -> None:
        topic = subscription.topic
        if topic.subscriptions.get(subscription.watcher) is subscription:
            del topic.subscriptions[subscription.watcher]
            if not topic.subscriptions:
                on = channel(topic.name).encode()
                del self._topics[on]
                suffix = id_suffix(topic.id)
                self._by_suffix[suffix].remove(topic)
                if not self._by_suffix[suffix]:
                    del self._by_suffix[suffix]
                self.leave(topic)

    def published(self, on: bytes, payload: bytes) -> None:
        """Handle a message from Redis."""
        topic = self._topics.get(on)
        if topic is None:
            return
        message = orjson.loads(payload)
        if not topic.is_journey:  # A user topic carries inbox entries of any type.
            self._send_inbox_entry(topic, message["seq"], payload)
            self.report_change(topic)
            return
        match message["type"]:
            case "position":
                self.moved(topic, message, payload)
            case "state":
                # Do not forward this state change. Read the changes from the database instead,
                # because an earlier one may never have reached Redis, and watchers would miss it.
                self.ask(topic)
            case "alert_due":
                self.expect(topic, max(0.0, message["in_s"] or 0.0))
            case "revoked":
                for watcher in topic.subscriptions:
                    watcher.revoked(message["share_id"])

    def report_change(self, topic: Topic) -> None:
        """Tell a person's devices that something which they show may have changed."""
        if not topic.is_journey:
            for subscription in topic.subscriptions.values():
                if subscription.wants_changes:
                    subscription.watcher.send(0, _CHANGED)

    def moved(self, topic: Topic, message: dict[str, Any], payload: bytes) -> None:
        """Send a position to each watcher that has not seen it or a newer one."""
        seq = message["seq"]
        if seq <= topic.last[0]:
            return
        topic.last = seq, payload
        sent = 0
        coarse: dict[float, bytes] = {}
        for subscription in topic.subscriptions.values():
            if subscription.seq < seq:
                subscription.seq = seq
                text, grid = payload, subscription.grid
                if grid:
                    text = coarse.get(grid) or coarse.setdefault(grid, _coarse(message, grid))
                subscription.watcher.send(seq, text)
                sent += 1
        _POSITIONS.inc(sent)

    def start_after_snapshot(self, subscription: Subscription, seq: int, state_seq: int) -> None:
        """Start live delivery to a watcher that has received its snapshot.

        The snapshot includes everything up to the sequence numbers `seq` and, for state changes,
        `state_seq`.

        Messages that arrived while the snapshot was being read are sent now.
        """
        topic = subscription.topic
        subscription.seq, subscription.state_seq = seq, state_seq
        newest, payload = topic.last
        if newest > seq:
            subscription.seq = newest
            if subscription.grid:
                payload = _coarse(orjson.loads(payload), subscription.grid)
            subscription.watcher.send(newest, payload)
        self.ask(topic)

    def read(self, topic: Topic, since: int, rows: Iterable[tuple[int, bytes]]) -> bool:
        """Send watchers the messages in `rows` that they have not seen, and return whether any were
        sent. `rows` holds the database's messages after the sequence number `since`.

        A watcher that has not yet reached `since` is skipped, because it would miss the messages in
        between.
        """
        found = list(rows)
        sent = 0
        for subscription in topic.subscriptions.values():
            watcher = subscription.watcher
            at = subscription.state_seq if topic.is_journey else subscription.seq
            if at < since or not found:
                continue
            for seq, message in found:
                if watcher.waiting() > _CATCH_UP_LIMIT:
                    break
                if at < seq:
                    at = seq
                    watcher.send(0 if topic.is_journey else seq, message)
                    sent += 1
            if topic.is_journey:
                subscription.state_seq = at
            else:
                subscription.seq = at
        (_STATES if topic.is_journey else _ALERTS).inc(sent)
        return sent > 0

    def alerted(self, topic: Topic, alert: str | None) -> None:
        """Send the cause of a walk's open alert, or None, to the watchers to whom it is news."""
        for subscription in topic.subscriptions.values():
            if subscription.state_seq != NOT_YET and subscription.alert != alert:
                subscription.alert = alert
                frame = {"type": "journey_alert", "topic": topic.name, "alert": alert}
                subscription.watcher.send(0, orjson.dumps({**frame, "seq": subscription.seq}))

    def _send_inbox_entry(self, topic: Topic, seq: int, payload: bytes) -> None:
        sent, is_behind = 0, False
        for subscription in topic.subscriptions.values():
            if subscription.seq == seq - 1:
                subscription.seq = seq
                subscription.watcher.send(seq, payload)
                sent += 1
            elif subscription.seq < seq:
                is_behind = True
        _ALERTS.inc(sent)
        if is_behind:
            self.ask(topic)


def _coarse(message: dict[str, Any], grid: float) -> bytes:
    """Snap the position to a share's grid, as `core.coarse_position` does."""
    # This rounds half to even, like PostgreSQL, so both give the same position.
    lat = round(message["lat"] / grid) * grid
    step = grid / max(math.cos(math.radians(lat)), 0.01)
    lon = round(message["lon"] / step) * step
    return orjson.dumps({**message, "lon": round(lon, 6), "lat": round(lat, 6)})


def id_suffix(whole: UUID) -> str:
    """Return the part of an id that `core.live_changes` holds."""
    return str(whole)[-8:]


def topic_id(name: object) -> tuple[str, UUID]:
    """Parse a topic name into its kind and id. Raise ValueError if it is invalid."""
    if not isinstance(name, str):
        raise ValueError
    kind, _, text = name.partition(":")
    if kind not in ("user", "journey") or str(UUID(text)) != text.lower():
        raise ValueError
    # asyncpg's subclass is hashed and encoded in C, which matters when all topics are read.
    return kind, pgproto.UUID(text)
