"""Tests the Python client `saferoute_client` against running live gateways."""

import asyncio
import time
from contextlib import aclosing

import pytest

from saferoute_client import (
    LiveClient,
    Position,
    RefusedError,
    Snapshot,
    client,
    watch_events,
)
from tests.contract.live.conftest import Town, following, recent, token
from tests.support.serving import Api


@pytest.fixture(autouse=True)
def soon(monkeypatch: pytest.MonkeyPatch) -> None:
    """Shorten the reconnect delay."""
    monkeypatch.setattr(client, "pause", lambda _failures: 0.05)


def at(gateway: Api) -> str:
    return f"{gateway.url}/live"


async def test_the_client_sends_positions_and_a_watcher_receives_them(town: Town):
    walk = town.walk()
    topic = f"journey:{walk.journey_id}"
    await asyncio.to_thread(town.post, walk, recent(minutes=3))
    share = await asyncio.to_thread(town.share, walk)
    by_link = share["link"].partition("#")[2]
    async with (
        LiveClient(at(town.gateways[0]), token=token(walk.person)) as walker,
        LiveClient(at(town.gateways[1]), token=token(walk.person)) as watcher,
        aclosing(watcher.watch(topic)) as watched,
    ):
        [snapshot] = await following(watched, 1)
        assert isinstance(snapshot, Snapshot)
        assert len(snapshot.path) == 1
        answer = await walker.send_points(walk.journey_id, [recent(minutes=2)])
        assert answer["accepted"] == 1
        [position] = await following(watched, 1)
        assert isinstance(position, Position)
        assert position.recorded_at.timestamp() == position.seq / 1_000_000
        assert position.seq > snapshot.seq
        async with (
            LiveClient(at(town.gateways[0]), token=by_link) as guest,
            aclosing(guest.watch(topic)) as seen,
        ):
            [stands] = await following(seen, 1)
            assert isinstance(stands, Snapshot)


async def test_a_topic_may_have_its_id_in_capitals(town: Town, join):
    walk = town.walk()
    topic, capitals = f"journey:{walk.journey_id}", f"journey:{str(walk.journey_id).upper()}"
    events = f"{town.api.url}/live/events"
    async with LiveClient(at(town.gateways[0]), token=token(walk.person)) as live:
        for stream in (
            live.watch(capitals),
            watch_events(events, capitals, token=token(walk.person)),
        ):
            async with aclosing(stream):
                assert (await following(stream, 1))[0].topic == topic
    watcher = join(walk.person)
    watcher.next()
    for leaving in (topic, capitals):
        watcher.send(subscribe=capitals)
        assert [watcher.next()["type"] for _ in range(2)] == ["subscribed", "snapshot"]
        watcher.send(unsubscribe=leaving)
        await asyncio.to_thread(town.post, walk, recent(minutes=1))
        watcher.send(ping=1)
        assert watcher.next()["type"] == "pong"


async def test_rejections_raise_an_error(town: Town, person: str):
    walk = town.walk()
    url = at(town.gateways[0])
    async with LiveClient(url, token=token(person)) as live:
        with pytest.raises(RefusedError, match="SR002"):
            await following(live.watch(f"journey:{walk.journey_id}"), 1)
        with pytest.raises(RefusedError, match="SR002"):
            await live.send_points(walk.journey_id, [recent(minutes=1)])
    for wrong, code in (
        (token(person, exp=int(time.time()) - 60), 4401),
        (token(person, role="web_anon"), 4403),
        ("no-such-share", 4404),
    ):
        async with LiveClient(url, token=wrong) as live:
            with pytest.raises(RefusedError) as refused:
                await following(live.watch(f"user:{person}"), 1)
            assert refused.value.code == code
