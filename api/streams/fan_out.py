"""Delivery of live messages, used by both the WebSocket gateway and the API's event stream."""

import asyncio
import contextlib
from collections import defaultdict
from typing import Any
from uuid import UUID

import orjson

from api.callers.tokens import Tokens
from api.catalogue.cache import Catalogue
from api.database.servers import Servers
from api.rpc.publications import channel
from api.shared.errors import RequestError
from api.streams import codes
from api.streams.access import Access, Guest
from api.streams.heartbeats import Heartbeats
from api.streams.hub import NOT_YET, Hub, Subscription, Topic, Watcher, topic_id
from api.streams.leases import Leases
from api.streams.ledger import Ledger
from api.streams.subscriber import Subscriber
from common.redis.client import Redis, RedisUnavailableError
from common.redis.keys import last_key

MAX_PER_USER = 10
"""The maximum number of connections of one user to this process. At this limit, a new connection
closes the user's oldest connection.
"""
MAX_PER_SHARE = 100
"""Maximum connections to this process with one share link."""
_TIMEOUT = 5.0
_READ = "select tasks.note_inbox_read($1, $2)"
_SHARES = "select live.share_leases($1, $2)"
_WALKS = "select live.watcher_leases($1, $2)"
_SNAPSHOT = "select live.journey_snapshot($1, $2, $3, $4)::text"


class FanOut:
    """Feeds messages from Redis and from the database into the `Hub`, and limits the number of
    connections per user and per share link.
    """

    def __init__(
        self, servers: Servers, catalogue: Catalogue, redis: Redis, tokens: Tokens
    ) -> None:
        self._servers = servers
        self._catalogue = catalogue
        self._redis = redis
        self.hub = Hub()
        self.access = Access(servers, tokens, redis)
        self._shares = Leases(servers, "shares", _SHARES, self._closed)
        self._walks = Leases(servers, "walks", _WALKS, self._ended)
        self.ledger = Ledger(servers, self.hub, [self._shares, self._walks])
        self.hub.ask, self.hub.expect = self.ledger.ask, self.ledger.expect
        self._subscriber = Subscriber(redis, self.hub.published, self._on_subscribed)
        self.heartbeats = Heartbeats(self._subscriber.hears)
        self.ledger.on_current = self.heartbeats.send_due
        self._by_subject: defaultdict[str, list[Watcher]] = defaultdict(list)
        self._guests: dict[Watcher, Guest] = {}
        self._unread: dict[Topic, None] = {}
        self._reading: asyncio.Task[None] | None = None

    def open(self) -> None:
        """Start listening to Redis and polling the database."""
        self.hub.listen, self.hub.leave = self._subscriber.listen, self._leave
        self._subscriber.open()
        self.ledger.open()

    async def close(self) -> None:
        if self._reading is not None:
            self._reading.cancel()
            await asyncio.wait([self._reading])
        await self.ledger.close()
        await self._subscriber.close()

    def register(self, watcher: Watcher, guest: Guest) -> bool:
        """Register a connection. Return False if it uses a share link that already has
        `MAX_PER_SHARE` connections.

        A signed-in user is never refused. If they have too many connections, their oldest
        connection is closed instead.
        """
        same = self._by_subject[guest.subject]
        if guest.share is not None and len(same) >= MAX_PER_SHARE:
            return False
        if guest.share is None and len(same) >= MAX_PER_USER:
            same.pop(0).close(codes.REPLACED)
        same.append(watcher)
        self._guests[watcher] = guest
        if guest.share is not None:
            self._shares.add(UUID(guest.share.share_id), UUID(guest.share.journey_id))
        return True

    def unregister(self, watcher: Watcher) -> None:
        """Unregister a connection."""
        guest = self._guests.pop(watcher, None)
        if guest is not None:
            same = self._by_subject[guest.subject]
            if watcher in same:
                same.remove(watcher)
            if not same:
                del self._by_subject[guest.subject]
                if guest.share is not None:
                    self._shares.remove(UUID(guest.share.share_id), UUID(guest.share.journey_id))

    def error(self, code: str, details: str | None = None) -> RequestError:
        """Return the error that core.error_codes defines for this code."""
        return self._catalogue.contents.error(code, details)

    async def subscribe(
        self, watcher: Watcher, guest: Guest, name: object, last_seq: object
    ) -> Subscription:
        """Subscribe the watcher to messages after `last_seq`. Raises RequestError."""
        kind, found, since, grid = await self._allowed(guest, name, last_seq)
        name = f"{kind}:{found}"
        start = orjson.dumps({"type": "subscribed", "topic": name, "seq": since})
        if kind == "user":
            watcher.send(since, start)
            subscription = self.hub.subscribe(watcher, name, found, since)
            self.hub.ask(subscription.topic)
            return subscription
        # Subscribe before reading the snapshot, or messages in between would be lost.
        subscription = self.hub.subscribe(watcher, name, found, NOT_YET, grid)
        try:
            snapshot = await self._snapshot(found, since, guest)
        except BaseException:
            self.hub.unsubscribe(subscription)
            raise
        parsed = orjson.loads(snapshot)
        position = parsed["position"]
        newest = max(since, position["seq"] if position else 0)
        watcher.send(since, start)
        watcher.send(newest, snapshot.encode())
        subscription.alert = parsed["alert"]
        self.hub.start_after_snapshot(subscription, newest, parsed["state_seq"])
        if guest.user_id is not None:
            self._walks.add(UUID(guest.user_id), found)
        return subscription

    async def subscribe_to_changes(
        self, watcher: Watcher, guest: Guest, name: object
    ) -> Subscription:
        """Subscribe the watcher to the frame `changed` of a user's topic. Raises RequestError."""
        kind, found, _, _ = await self._allowed(guest, name, None)
        if kind != "user":
            raise self.error("SR018", "Only a user:<id> topic reports changes.")
        name = f"{kind}:{found}"
        watcher.send(0, orjson.dumps({"type": "subscribed", "topic": name, "seq": 0}))
        subscription = self.hub.subscribe(watcher, name, found, NOT_YET)
        subscription.wants_changes = True
        return subscription

    async def fetch_snapshot(self, guest: Guest, name: object, last_seq: object) -> bytes:
        """Return a snapshot of a walk: its current state, and the part of its path that was
        recorded after `last_seq`.

        Raises RequestError.
        """
        kind, found, since, _ = await self._allowed(guest, name, last_seq)
        if kind != "journey":
            raise self.error("SR018", "Only a journey:<id> topic can be fetched without a stream.")
        return (await self._snapshot(found, since, guest)).encode()

    async def note_received(self, guest: Guest, seq: int) -> None:
        """Record that the user has seen their inbox up to `seq`."""
        if guest.user_id is not None and 0 < seq < NOT_YET:
            await self._servers.write(_READ, (UUID(guest.user_id), seq), _TIMEOUT, is_priority=True)

    async def _allowed(
        self, guest: Guest, name: object, last_seq: object
    ) -> tuple[str, UUID, int, float]:
        """Check that the guest may watch the topic, and raise RequestError if not.

        Return the topic's kind and id, the sequence number after which messages are to be sent, and
        the size of the grid that positions are rounded to.
        """
        kind, found, since = self._parse_request(name, last_seq)
        allowed = await self.access.check(guest, kind, found)
        if allowed is None:
            raise self.error("SR002", str(name))
        return kind, found, max(since, allowed[0]), allowed[1]

    def _parse_request(self, name: object, last_seq: object) -> tuple[str, UUID, int]:
        try:
            kind, found = topic_id(name)
        except ValueError:
            raise self.error("SR018", "The topic must be user:<id> or journey:<id>.") from None
        if last_seq is None:
            last_seq = 0
        if type(last_seq) is not int or not 0 <= last_seq < NOT_YET:
            raise self.error("SR018", "last_seq must be the seq of the last message you received.")
        return kind, found, last_seq

    async def _snapshot(self, journey_id: UUID, since: int, guest: Guest) -> str:
        precision = guest.share.precision if guest.share else "exact"
        show_route = guest.share is not None and guest.share.show_route
        arguments = (journey_id, since, precision, show_route)
        found = await self._servers.find(_SNAPSHOT, arguments, _TIMEOUT)
        if found is None:
            raise self.error("SR002", f"journey:{journey_id}")
        snapshot: str = found
        return snapshot

    def _on_subscribed(self, on: bytes) -> None:
        """Catch up after Redis has confirmed a subscription: fetch the messages that were published
        on the channel before the subscription took effect.
        """
        topic = self.hub.topic(on)
        if topic is None:
            return
        self.ledger.ask(topic)
        if topic.is_journey:
            self._unread[topic] = None
            if self._reading is None or self._reading.done():
                self._reading = asyncio.create_task(self._read_positions())

    async def _read_positions(self) -> None:
        """Read the latest position of each journey in `_unread` from Redis, and send it to that
        journey's watchers.

        The journeys are read one at a time to avoid a burst of commands, because after a Redis
        failover very many of them are waiting.
        """
        while self._unread:
            topic = next(iter(self._unread))
            del self._unread[topic]
            with contextlib.suppress(RedisUnavailableError):
                last: Any = await self._redis.get(last_key(topic.name))
                if last is not None:
                    self.hub.moved(topic, orjson.loads(last), last)

    def _leave(self, topic: Topic) -> None:
        self._subscriber.leave(channel(topic.name).encode())
        if topic.is_journey:
            self._walks.remove_walk(topic.id)

    def _closed(self, share_id: UUID, _walk_id: UUID) -> None:
        for watcher in tuple(self._by_subject.get(str(share_id), ())):
            watcher.revoked(str(share_id))

    def _ended(self, user_id: UUID, walk_id: UUID) -> None:
        name = f"journey:{walk_id}"
        topic = self.hub.topic(channel(name).encode())
        for watcher in tuple(topic.subscriptions) if topic is not None else ():
            guest = self._guests.get(watcher)
            if guest is not None and guest.user_id == str(user_id):
                watcher.denied(name)
