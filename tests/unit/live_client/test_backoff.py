"""The Python client's queue backs off while the server refuses it."""

import asyncio
from collections import Counter
from uuid import uuid4

import httpx
import jwt
import pytest

from saferoute_client import SafeRoute, outbox


async def test_positions_back_off_but_an_sos_does_not(monkeypatch: pytest.MonkeyPatch) -> None:
    paths: Counter[str] = Counter()
    retries: asyncio.Queue[None] = asyncio.Queue()
    sleep = asyncio.sleep

    def refuse(request: httpx.Request) -> httpx.Response:
        paths[request.url.path] += 1
        return httpx.Response(503)

    async def play(api: SafeRoute) -> None:
        for _ in range(30):
            await api.outbox.add("record_points", {"journey_id": "walk", "points": [{}]})
            retries.put_nowait(None)
            for _ in range(100):
                await sleep(0)

    monkeypatch.setattr(outbox.random, "random", lambda: 0.99)
    monkeypatch.setattr(asyncio, "sleep", lambda s: retries.get() if 2 < s < 3 else sleep(s))
    token = jwt.encode({"sub": str(uuid4())}, jwt.Key.load("s" * 32, "HS256"))
    api = SafeRoute("http://127.0.0.1", token=token, transport=httpx.MockTransport(refuse))
    await play(api)
    assert 6 <= paths["/rpc/record_points"] <= 16
    await api.outbox.add("raise_sos", {})
    await play(api)
    assert paths["/rpc/raise_sos"] >= 30
    await api.outbox.close()
