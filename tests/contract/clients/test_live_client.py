"""The Python WebSocket client after a network gap, and during an SOS."""

import asyncio
from contextlib import aclosing

import httpx

from saferoute_client import LiveClient, SafeRouteError
from tests.contract.clients.cast import HERE, Cast
from tests.contract.story import minutes_ago
from tests.support.waiting import MAX_WAIT_S


async def test_it_outlives_failed_renewals_splits_a_backlog_and_shows_an_sos(cast: Cast) -> None:
    busy = httpx.HTTPStatusError(
        "", request=httpx.Request("POST", "/"), response=httpx.Response(503)
    )
    failures = [busy, SafeRouteError(0, "", "No connection")]

    async def token() -> str:
        if failures:
            raise failures.pop()
        return cast.her["Authorization"].removeprefix("Bearer ")

    points = [{**HERE, "recorded_at": minutes_ago(n / 600)} for n in range(2000)]
    url, walk = cast.town.api.url.replace("http", "ws") + "/live", cast.walk["journey_id"]
    async with asyncio.timeout(MAX_WAIT_S), LiveClient(url, token=token) as live:
        result = await live.send_points(walk, [*points, HERE])
        assert result == {
            "accepted": 2000,
            "duplicates": 0,
            "quarantined": [{"index": 2000, "reason": "time"}],
        }
        cast.press()
        async with aclosing(live.watch(f"journey:{walk}")) as messages:
            assert (await anext(messages)).alert == "sos"
