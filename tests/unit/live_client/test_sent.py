"""The client sends points and acknowledgements, and resends them after a reconnect."""

import asyncio

import pytest
from websockets.asyncio.server import ServerConnection

from saferoute_client import LiveClient, LiveError, RefusedError
from tests.support.waiting import MAX_WAIT_S
from tests.unit.live_client.gateway import answer, gateway, heard, say


async def test_send_points_returns_the_gateways_result_or_raises_its_error():
    async def script(connection: ServerConnection) -> None:
        frame = await heard(connection)
        assert frame["points"] == {"journey_id": "j", "points": [{"lon": 1}]}
        await say(connection, answer(frame, 200, {"accepted": 1}))
        frame = await heard(connection)
        await say(connection, answer(frame, 404, {"code": "SR021", "message": "no"}))
        frame = await heard(connection)
        await say(connection, answer(frame, 503, {"code": "PGRST001", "message": "full"}))
        await connection.wait_closed()

    async with gateway(script) as url, LiveClient(url, token="t") as live:
        assert await live.send_points("j", [{"lon": 1}]) == {"accepted": 1}
        with pytest.raises(RefusedError, match="SR021: no"):
            await live.send_points("j", [])
        with pytest.raises(LiveError, match="try again later: full"):
            await live.send_points("j", [])


async def test_points_without_an_answer_are_sent_again():
    sent = []

    async def first(connection: ServerConnection) -> None:
        sent.append(await heard(connection))

    async def second(connection: ServerConnection) -> None:
        sent.append(await heard(connection))
        await say(connection, answer(sent[-1], 200, {}))
        await connection.wait_closed()

    async with gateway(first, second) as url, LiveClient(url, token="t") as live:
        async with asyncio.timeout(MAX_WAIT_S):
            await live.send_points("j", [{"lon": 1}])
    assert sent[0] == sent[1]


async def test_an_ack_is_resent_after_a_reconnect():
    acks = []

    async def first(connection: ServerConnection) -> None:
        acks.append(await heard(connection))

    async def second(connection: ServerConnection) -> None:
        acks.append(await heard(connection))
        asked = await heard(connection)
        await say(connection, answer(asked, 200, {}))
        await connection.wait_closed()

    async with gateway(first, second) as url, LiveClient(url, token="t") as live:
        await live.ack(7)
        async with asyncio.timeout(MAX_WAIT_S):
            await live.send_points("j", [])
    assert acks == [{"ack": 7}, {"ack": 7}]


async def test_closing_the_client_fails_pending_calls():
    async def script(connection: ServerConnection) -> None:
        await connection.wait_closed()

    async with gateway(script) as url:
        async with LiveClient(url, token="t") as live:
            waiting = asyncio.create_task(live.send_points("j", []))
            await asyncio.sleep(0)
        with pytest.raises(LiveError, match="closed"):
            await waiting
