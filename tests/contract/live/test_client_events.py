"""Tests `saferoute_client.watch_events` against the Server-Sent Events of a running API."""

import asyncio
from contextlib import aclosing

import httpx
import pytest

from saferoute_client import Position, RefusedError, Snapshot, events, watch_events
from tests.contract.live.conftest import Town, following, recent, token
from tests.support.serving import Api


@pytest.fixture(autouse=True)
def soon(monkeypatch: pytest.MonkeyPatch) -> None:
    """Shorten the reconnect delay."""
    monkeypatch.setattr(events, "pause", lambda _failures: 0.05)


def at(api: Api) -> str:
    return f"{api.url}/live/events"


async def test_watching_a_walk_yields_a_snapshot_and_then_positions(town: Town):
    walk = town.walk()
    topic = f"journey:{walk.journey_id}"
    async with aclosing(watch_events(at(town.api), topic, token=token(walk.person))) as watched:
        [snapshot] = await following(watched, 1)
        await asyncio.to_thread(town.post, walk, recent(minutes=2))
        [position] = await following(watched, 1)
    assert isinstance(snapshot, Snapshot)
    assert isinstance(position, Position)


async def test_rejections_raise_an_error(town: Town, person: str):
    for wrong, code in ((token(person), "SR002"), ("no-such-share", "SR096")):
        stream = watch_events(
            at(town.api), "user:7d0e8a0c-0000-4000-8000-00000000000f", token=wrong
        )
        with pytest.raises(RefusedError) as refused:
            await following(stream, 1)
        assert refused.value.code == code


async def test_unicode_line_separators_do_not_split_an_event():
    text = 'data: {"type": "alert", "message": "a\u2028b\u0085c"}\n\n'.encode()

    async def chunks():
        for at in range(0, len(text), 7):
            yield text[at : at + 7]

    response = httpx.Response(200, content=chunks())
    assert [found["message"] async for found in events._events(response)] == ["a\u2028b\u0085c"]
