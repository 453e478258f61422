"""The hub delivers each message once and in order, whether from Redis or from the database."""

import json
from uuid import UUID

from api.rpc.publications import channel
from api.streams.hub import NOT_YET, Hub, Subscription, Topic

ID = UUID("00000000-0000-4000-8000-000000000001")
PERSON, WALK = f"user:{ID}", f"journey:{ID}"


class Watcher:
    def __init__(self) -> None:
        self.told: list[dict[str, object]] = []
        self.unread = 0

    def send(self, seq: int, message: bytes) -> None:
        self.told.append(json.loads(message))

    def waiting(self) -> int:
        return self.unread

    def revoked(self, share_id: str) -> None: ...

    def denied(self, name: str) -> None: ...

    def close(self, code: int, reason: str | None = None) -> None: ...

    @property
    def seqs(self) -> list[object]:
        return [message["seq"] for message in self.told]


def entry(seq: int, kind: str = "alert") -> bytes:
    return json.dumps({"type": kind, "seq": seq, "lon": -77.03, "lat": 38.9}).encode()


def watching(name: str, seq: int = 0) -> tuple[Hub, Watcher, Subscription, list[Topic]]:
    hub, watcher, asked = Hub(), Watcher(), []
    hub.ask = asked.append
    return hub, watcher, hub.subscribe(watcher, name, ID, seq), asked


def publish(hub: Hub, name: str, payload: bytes) -> None:
    hub.published(channel(name).encode(), payload)


def test_the_next_message_is_delivered_immediately_and_once() -> None:
    hub, watcher, _, asked = watching(PERSON, 4)
    for seq, kind in ((5, "alert"), (5, "alert"), (6, "watch"), (3, "alert")):
        publish(hub, PERSON, entry(seq, kind))
    assert watcher.seqs == [5, 6]
    assert not asked


def test_an_alert_that_is_due_is_read_from_the_database_and_not_forwarded() -> None:
    hub, watcher, subscription, _ = watching(WALK)
    expected: list[tuple[Topic, float]] = []
    hub.expect = lambda topic, seconds: expected.append((topic, seconds))
    publish(hub, WALK, json.dumps({"type": "alert_due", "in_s": 5}).encode())
    assert expected == [(subscription.topic, 5)]
    assert not watcher.told


def test_a_gap_is_filled_from_the_database_before_later_messages() -> None:
    hub, watcher, subscription, asked = watching(PERSON)
    publish(hub, PERSON, entry(3))
    assert not watcher.told
    assert asked == [subscription.topic]
    hub.read(subscription.topic, 0, [(seq, entry(seq)) for seq in (1, 2, 3)])
    publish(hub, PERSON, entry(3))
    assert watcher.seqs == [1, 2, 3]


def test_a_database_read_that_would_skip_messages_is_not_delivered_to_a_lagging_watcher() -> None:
    hub, watcher, subscription, _ = watching(PERSON)
    ahead = Watcher()
    hub.subscribe(ahead, PERSON, ID, 7)
    hub.read(subscription.topic, 7, [(8, entry(8))])
    assert (ahead.seqs, watcher.seqs) == ([8], [])
    assert subscription.topic.since == 0


def test_a_watcher_with_a_full_buffer_gets_the_rest_later() -> None:
    hub, watcher, subscription, _ = watching(PERSON)
    watcher.unread = 20_000
    assert not hub.read(subscription.topic, 0, [(1, entry(1))])
    watcher.unread = 0
    assert hub.read(subscription.topic, 0, [(1, entry(1)), (2, entry(2))])
    assert watcher.seqs == [1, 2]


def test_positions_are_held_back_until_the_watcher_has_its_snapshot() -> None:
    hub, watcher, subscription, _ = watching(WALK, NOT_YET)
    publish(hub, WALK, entry(30, "position"))
    assert not watcher.told
    hub.start_after_snapshot(subscription, 20, 0)
    publish(hub, WALK, entry(25, "position"))
    publish(hub, WALK, entry(40, "position"))
    assert watcher.seqs == [30, 40]


def test_the_hub_unsubscribes_from_a_topic_when_its_last_watcher_leaves() -> None:
    hub, watcher, subscription, _ = watching(PERSON)
    left: list[bytes] = []
    hub.leave = lambda topic: left.append(channel(topic.name).encode())
    again = hub.subscribe(watcher, PERSON, ID, 0)
    # This has no effect, because the second subscription has replaced the first.
    hub.unsubscribe(subscription)
    assert not left
    hub.unsubscribe(again)
    assert left == [channel(PERSON).encode()]
