"""Every alert arrives over the WebSocket once and in order."""

import uuid
from collections.abc import Callable
from typing import Any

import httpx

from tests.contract.live.conftest import Client, Town, befriend
from tests.support.serving import NO_REDIS, bearer
from tests.support.waiting import eventually

Join = Callable[..., Client]


def test_both_gateways_deliver_to_every_watcher(town: Town, join: Join, person: str) -> None:
    topic = f"user:{person}"
    clients = [join(person, gateway=number) for number in (0, 1, 1)]
    for client in clients:
        assert client.next() == {
            "type": "hello",
            "user_id": person,
            "journey_id": None,
            "expires_at": None,
        }
        assert client.watch(topic) == {"type": "subscribed", "topic": topic, "seq": 0}
    for event in ("raised", "acknowledged"):
        town.notify(person, event)
    for client in clients:
        assert client.events(2) == [(1, "raised"), (2, "acknowledged")]


def test_missed_alerts_arrive_before_new_ones(town: Town, join: Join, person: str) -> None:
    for number in range(1, 251):  # The gateway needs several queries to read 250 entries.
        town.notify_silently(person, str(number))
    client = join(person)
    client.next()
    client.watch(f"user:{person}", last_seq=3)
    town.notify(person, "251")
    assert client.events(248) == [(number, str(number)) for number in range(4, 252)]


def test_alerts_not_published_to_redis_arrive_by_polling(
    town: Town, join: Join, person: str
) -> None:
    client = join(person)
    client.next()
    client.watch(f"user:{person}")
    town.notify_silently(person, "raised")
    town.notify_silently(person, "escalated")
    assert client.events(2) == [(1, "raised"), (2, "escalated")]


def test_a_gap_in_sequence_numbers_is_filled_before_the_next_alert(
    town: Town, join: Join, person: str
) -> None:
    client = join(person)
    client.next()
    client.watch(f"user:{person}")
    for event in ("a", "b", "c"):
        town.notify_silently(person, event)
        town.notify(person, event * 2)
    assert client.events(6) == list(enumerate(("a", "aa", "b", "bb", "c", "cc"), 1))


def test_unsubscribing_stops_the_alerts(town: Town, join: Join, person: str) -> None:
    client = join(person)
    client.next()
    client.watch(f"user:{person}")
    client.send(unsubscribe=f"user:{person}")
    client.send(ping=1)
    assert client.next() == {"type": "pong", "ping": 1}
    town.notify(person, "unheard")
    client.send(subscribe=f"user:{person}", last_seq=1)
    assert client.next()["type"] == "subscribed"
    town.notify(person, "heard")
    assert client.events(1) == [(2, "heard")]


def test_a_call_for_help_is_delivered_and_acknowledged(town: Town, join: Join, person: str) -> None:
    walker, alert_id = str(uuid.uuid4()), str(uuid.uuid4())
    befriend(town, walker, person)
    client = join(person)
    client.next()
    client.watch(f"user:{person}")

    def call(name: str, **arguments: object) -> dict[str, Any]:
        headers = bearer(sub=walker)
        answer = httpx.post(town.api.rpc(name), json=arguments, headers=headers)
        return answer.raise_for_status().json()

    def live_state() -> str:
        [recipient] = call("alert_status", alert_id=alert_id)["recipients"]
        [state] = [d["state"] for d in recipient["deliveries"] if d["channel"] == "live"]
        return str(state)

    call("raise_sos", alert_id=alert_id, lon=1.5, lat=2.5, message="help")
    alert = client.next()
    assert (alert["type"], alert["event"], alert["seq"]) == ("alert", "raised", 1)
    assert (alert["alert_id"], alert["lon"], alert["message"]) == (alert_id, 1.5, "help")
    assert live_state() == "sent"
    client.send(ack=1)
    eventually(lambda: live_state() == "read")


def test_every_alert_arrives_without_redis(town: Town, join: Join, person: str) -> None:
    gateway = town.run(SAFEROUTE_REDIS_HOSTS=NO_REDIS)
    client = join(person, gateway=gateway)
    client.next()
    client.watch(f"user:{person}")
    for event in ("raised", "resolved"):
        town.notify(person, event)
    assert client.events(2) == [(1, "raised"), (2, "resolved")]
