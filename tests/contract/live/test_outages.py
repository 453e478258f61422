"""No alert is lost when Redis, gateways or APIs die or hang, or when tokens expire."""

import asyncio
import json
import time
import uuid
from collections.abc import Callable, Iterator
from contextlib import aclosing
from urllib.parse import urlsplit

import httpx
import pytest
from websockets.exceptions import InvalidStatus

from api.rpc.publications import channel
from saferoute_client import Alert, LiveClient, client, events, watch_events
from tests.contract.live.conftest import (
    Client,
    Town,
    befriend,
    call_for_help,
    following,
    recent,
    settled,
    token,
)
from tests.contract.live.streams import stream
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.serving import bearer
from tests.support.waiting import eventually

pytestmark = pytest.mark.servers
Join = Callable[..., Client]


@pytest.fixture(scope="module")
def town(primary: Primary, template, redis_cluster: TestCluster) -> Iterator[Town]:
    """The test platform (`Town`), with the production timeouts for Redis."""
    with settled("outages", primary, template, redis_cluster) as town:
        yield town


@pytest.fixture(autouse=True)
def soon(monkeypatch: pytest.MonkeyPatch) -> None:
    """Shorten the reconnect delay."""
    for module in (client, events):
        monkeypatch.setattr(module, "pause", lambda _failures: 0.05)


def test_no_alert_is_lost_if_a_redis_master_dies(
    town: Town, join: Join, person: str, redis_cluster: TestCluster
) -> None:
    topic = f"user:{person}"
    client = join(person)
    client.next()
    client.watch(topic)
    town.notify(person, "before")
    on = channel(topic)
    master = redis_cluster.master_of(on)
    with redis_cluster.killed(master):
        for number in range(5):
            town.notify(person, f"during {number}")
        assert [event for _, event in client.events(6)] == [
            "before",
            *(f"during {number}" for number in range(5)),
        ]
        redis_cluster.wait_for_promotion(on, instead_of=master)
        town.notify(person, "after")
        assert client.events(1) == [(7, "after")]


def test_no_alert_is_lost_if_a_redis_master_hangs(
    town: Town, join: Join, person: str, redis_cluster: TestCluster
) -> None:
    topic = f"user:{person}"
    client = join(person)
    client.next()
    client.watch(topic)
    with redis_cluster.stopped(redis_cluster.master_of(channel(topic))):
        for number in range(5):
            town.notify(person, f"during {number}")
        assert client.events(5) == [(number + 1, f"during {number}") for number in range(5)]
    town.notify(person, "after")
    assert client.events(1) == [(6, "after")]


def test_positions_are_delivered_again_after_a_redis_failover(
    town: Town, join: Join, redis_cluster: TestCluster
) -> None:
    walk = town.walk()
    watcher = join(walk.person)
    watcher.next()
    watcher.watch(f"journey:{walk.journey_id}")
    on = channel(f"journey:{walk.journey_id}")
    master = redis_cluster.master_of(on)
    with redis_cluster.killed(master):
        redis_cluster.wait_for_promotion(on, instead_of=master)
        ages = iter(range(3000, 0, -1))

        def is_told() -> bool:
            town.post(walk, recent(seconds=next(ages)))
            try:
                return watcher.next(0.2)["type"] == "position"
            except TimeoutError:
                return False

        eventually(is_told)


def alert_for(town: Town, person: str) -> str:
    """Raise an SOS as a new walker, because a second SOS from the same walker would be merged into
    their open alert.
    """
    walker = str(uuid.uuid4())
    befriend(town, walker, person)
    return call_for_help(town, walker)


async def test_every_alert_arrives_once_and_in_order_while_gateways_die(town: Town, person: str):
    gateway = town.run()
    where = {"SAFEROUTE_API_PORT": str(urlsplit(gateway.url).port)}
    raised = [alert_for(town, person)]
    async with (
        LiveClient(f"{gateway.url}/live", token=token(person)) as live,
        aclosing(live.watch(f"user:{person}")) as watched,
    ):
        shown = await following(watched, 1)
        gateway.process.kill()
        gateway.process.wait()
        raised.append(alert_for(town, person))
        gateway = await asyncio.to_thread(town.run, **where)
        raised.append(alert_for(town, person))
        shown += await following(watched, 2)
        gateway.process.terminate()
        raised.append(alert_for(town, person))
        gateway.process.wait()
        await asyncio.to_thread(town.run, **where)
        raised.append(alert_for(town, person))
        shown += await following(watched, 2)
    alerts = [message for message in shown if isinstance(message, Alert)]
    assert [(alert.alert_id, alert.seq) for alert in alerts] == [
        (alert_id, number) for number, alert_id in enumerate(raised, 1)
    ]
    assert {alert.event for alert in alerts} == {"raised"}


async def test_every_alert_arrives_once_while_an_api_dies(town: Town, person: str):
    api = await asyncio.to_thread(town.run, "api")
    where = {"SAFEROUTE_API_PORT": str(urlsplit(api.url).port)}
    raised = [alert_for(town, person)]
    stream = watch_events(f"{api.url}/live/events", f"user:{person}", token=token(person))
    async with aclosing(stream) as watched:
        shown = await following(watched, 1)
        api.process.kill()
        api.process.wait()
        raised.append(alert_for(town, person))
        api = await asyncio.to_thread(lambda: town.run("api", **where))
        raised.append(alert_for(town, person))
        shown += await following(watched, 2)
    api.process.terminate()
    alerts = [message for message in shown if isinstance(message, Alert)]
    assert [(alert.alert_id, alert.seq) for alert in alerts] == [
        (alert_id, number) for number, alert_id in enumerate(raised, 1)
    ]


def test_a_stopping_gateway_asks_clients_to_reconnect(town: Town, join: Join, person: str) -> None:
    gateway = town.run(SAFEROUTE_DRAIN_S="0.5")
    watchers = [join(person, gateway=gateway) for _ in range(2)]
    for watcher in watchers:
        watcher.next()
    ready = f"{gateway.admin}/ready"
    assert httpx.get(ready).json()["ready"]
    gateway.process.terminate()
    eventually(lambda: httpx.get(ready).status_code == 503)
    with pytest.raises(InvalidStatus):
        join(person, gateway=gateway)
    bye = watchers[0].next()
    assert bye["type"] == "bye"
    assert 0 <= bye["reconnect_after_ms"] <= 10_000
    assert [watcher.code() for watcher in watchers] == [1012, 1012]
    assert gateway.process.wait(10) == 0


def test_an_event_stream_ends_when_its_token_expires_or_the_api_stops(
    town: Town, person: str
) -> None:
    topic = f"user:{person}"
    soon = bearer(sub=person, exp=int(time.time()) - 28)
    with stream(town.api, topic, soon) as events:
        events.next()
        assert json.loads(events.next()["data"])["code"] == 4401
    api = town.run("api")
    with stream(api, topic, bearer(sub=person)) as events:
        events.next()
        api.process.terminate()
        assert json.loads(events.next()["data"])["code"] == 1012
    # Allow only 8 s, because the shutdown would take 10 s if the open stream delayed it.
    api.process.wait(8)


def test_an_expired_token_closes_the_connection(join: Join, person: str) -> None:
    # The API allows 30 s of clock skew, so this token is valid for two more seconds.
    client = join(headers=bearer(sub=person, exp=int(time.time()) - 28))
    client.next()
    client.watch(f"user:{person}")
    assert client.code() == 4401
