"""The client reconnects if its connection breaks, hangs or is closed by the gateway."""

import asyncio

import pytest
from websockets.asyncio.server import ServerConnection, serve

from saferoute_client import LiveClient, client
from tests.unit.live_client.gateway import (
    USER,
    alert,
    gateway,
    heard,
    say,
    send_one_alert,
    subscription,
    take,
)


async def test_the_token_is_sent_in_the_handshakes_authorization_header():
    seen = []

    async def script(connection: ServerConnection) -> None:
        seen.append(connection.request.headers["Authorization"])
        await send_one_alert(connection)

    async with gateway(script) as url, LiveClient(url, token="secret") as live:
        await take(live, 1, USER)
    assert seen == ["Bearer secret"]


@pytest.mark.parametrize("code", [1011, 1012, 1013])
async def test_alerts_are_delivered_once_and_in_order_across_a_reconnect(code):
    asked = []

    async def first(connection: ServerConnection) -> None:
        asked.append((await subscription(connection))["last_seq"])
        await say(connection, alert(1), alert(2), alert(3))
        await connection.close(code)

    async def second(connection: ServerConnection) -> None:
        asked.append((await subscription(connection))["last_seq"])
        await say(connection, alert(2), alert(3), alert(4), alert(4), alert(5))
        await connection.wait_closed()

    async with gateway(first, second) as url, LiveClient(url, token="t") as live:
        shown = await take(live, 5, USER)
    assert [message.seq for message in shown] == [1, 2, 3, 4, 5]
    assert asked == [None, 3]


async def test_the_client_reconnects_after_a_reset():
    async def cut(connection: ServerConnection) -> None:
        await heard(connection)
        connection.transport.abort()

    async with gateway(cut, cut, send_one_alert) as url, LiveClient(url, token="t") as live:
        assert len(await take(live, 1, USER)) == 1


async def test_the_client_reconnects_if_the_gateway_hangs(monkeypatch):
    monkeypatch.setattr(client, "_PING_S", 0.05)
    monkeypatch.setattr(client, "_CLOSE_S", 0.05)
    is_left = asyncio.Event()

    async def hang(connection: ServerConnection) -> None:
        await heard(connection)
        connection.transport.pause_reading()
        await asyncio.wait_for(is_left.wait(), 5)
        connection.transport.abort()

    async def script(connection: ServerConnection) -> None:
        is_left.set()
        await send_one_alert(connection)

    async with gateway(hang, script) as url, LiveClient(url, token="t") as live:
        assert len(await take(live, 1, USER)) == 1


async def test_the_reconnect_delay_in_a_bye_frame_overrides_the_backoff(monkeypatch):
    monkeypatch.setattr(client, "pause", lambda _failures: 60)

    async def stop(connection: ServerConnection) -> None:
        await subscription(connection)
        await say(connection, {"type": "bye", "reconnect_after_ms": 1})
        await connection.close(1012)

    async with gateway(stop, send_one_alert) as url, LiveClient(url, token="t") as live:
        assert len(await take(live, 1, USER)) == 1


async def test_the_handshake_is_retried_after_429_and_503():
    statuses = [429, 503]

    async def answer(connection: ServerConnection, _request) -> object:
        return connection.respond(statuses.pop(0), "later\n") if statuses else None

    async with serve(send_one_alert, "127.0.0.1", 0, process_request=answer) as server:
        port = next(iter(server.sockets)).getsockname()[1]
        async with LiveClient(f"ws://127.0.0.1:{port}/live", token="t") as live:
            assert len(await take(live, 1, USER)) == 1
    assert statuses == []


def test_backoff_is_random_and_grows_to_30_seconds(monkeypatch):
    monkeypatch.undo()
    longest = [max(client.pause(failures) for _ in range(300)) for failures in (0, 3, 100)]
    assert longest[0] <= 0.5 < longest[1] <= 4 < longest[2] <= 30
    assert min(client.pause(100) for _ in range(300)) < 5
