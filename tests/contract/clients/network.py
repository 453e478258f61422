"""A proxy between one phone and the platform, which loses, delays and duplicates requests."""

import asyncio
import contextlib
import json
import time
from collections import Counter
from collections.abc import AsyncIterator, Callable
from email.utils import formatdate
from functools import partial
from pathlib import Path
from random import Random

import aiohttp
from aiohttp import web

from tests.support.ports import free_port
from tests.support.sessions import expired

FAULTS = {
    "none": 50,
    "lost request": 8,
    "lost response": 14,
    "delay": 10,
    "duplicate": 10,
    "busy": 3,
    "portal": 3,
    "hang": 2,
}
"""The weight of each fault on a bad network."""
_SENT = ("Authorization", "Content-Type", "Idempotency-Key", "X-Consistency-Token")
_RETURNED = ("Content-Type", "Retry-After", "X-Consistency-Token")


class Network:
    """`fault` chooses what happens to each request, by the last part of its path."""

    def __init__(
        self, upstream: aiohttp.ClientSession, keys: Path, age: Callable[[str], None]
    ) -> None:
        self.port = free_port()
        self.fault: Callable[[str], str] = lambda _: "none"
        self.tokens_last_s = 900
        self.clock_ahead_s = 0
        self.bytes_per_s = float("inf")
        self.log: list[tuple[str, str]] = []
        """The name and the fault of each request."""
        self.headers: dict[str, dict[str, str]] = {}
        """The last request headers, by name."""
        self._upstream, self._keys, self._age = upstream, keys, age
        self._held: list[partial] = []
        self._issued: list[dict[str, str]] = []
        self._expired: dict[str, dict[str, str]] = {}
        self._open: list[web.BaseRequest] = []
        self._in_order = asyncio.Lock()

    def set(self, default: str = "none", **faults: str) -> None:
        self.fault = lambda name: faults.get(name, default)

    def spoil(self, seed: str) -> None:
        """Choose faults at random. The nth request of a name gets the same one in every run."""
        counts: Counter[str] = Counter()

        def choose(name: str) -> str:
            counts[name] += 1
            return Random(f"{seed} {name} {counts[name]}").choices([*FAULTS], FAULTS.values())[0]

        self.fault = choose

    def expire_tokens(self, hours: float = 1) -> None:
        """From now on, replace each access token issued so far by one that has really expired."""
        for tokens in self._issued:
            self._expired[f"Bearer {tokens['access_token']}"] = expired(tokens, self._keys, hours)

    def cut_connections(self) -> None:
        """Cut the live streams and the requests that hang."""
        while self._open:
            _cut(self._open.pop())

    async def release(self) -> None:
        """Deliver the delayed requests and the duplicates, the newest first."""
        while self._held:
            await self._held.pop()()

    @contextlib.asynccontextmanager
    async def running(self) -> AsyncIterator[None]:
        runner = web.ServerRunner(web.Server(self._handle, handler_cancellation=True))
        await runner.setup()
        await web.TCPSite(runner, "127.0.0.1", self.port).start()
        try:
            yield
        finally:
            await runner.cleanup()
            async with self._in_order:
                pass  # A request of a killed app may still be running.

    async def _handle(self, request: web.BaseRequest) -> web.StreamResponse:
        name = request.path.rpartition("/")[2]
        headers = {key: request.headers[key] for key in _SENT if key in request.headers}
        headers |= self._expired.get(headers.get("Authorization", ""), {})
        forward = partial(self._forward, request.path, headers, await request.read())
        await asyncio.sleep((request.content_length or 0) / self.bytes_per_s)
        fault = self.fault(name)
        self.log.append((name, fault))
        self.headers[name] = headers
        # A refresh that arrives after the next one looks like theft, and rightly ends the session.
        if fault in ("delay", "duplicate") and name != "refresh":
            self._held.append(forward)
        elif fault in ("delay", "duplicate", "lost response"):
            await asyncio.shield(forward())
        match fault:
            case "none" if name == "events":
                return await self._stream(request, headers)
            case "none" | "duplicate":
                return await asyncio.shield(forward())
            case "busy" | "portal" | "forbidden":
                status = {"busy": 503, "portal": 200, "forbidden": 403}[fault]
                return web.Response(status=status, text="<html>")
            case "limited":
                return web.Response(status=429, headers={"Retry-After": "1800"})
            case "hang":
                self._open.append(request)
                await asyncio.Event().wait()
        _cut(request)
        return web.Response()

    async def _forward(self, path: str, headers: dict[str, str], body: bytes) -> web.Response:
        async with self._in_order, self._upstream.post(path, headers=headers, data=body) as answer:
            body = await answer.read()
        if path.startswith("/auth/") and answer.status in (200, 201):
            self._issued.append(tokens := json.loads(body))
            self._age(tokens["user_id"])
            body = json.dumps(tokens | {"expires_in": self.tokens_last_s}).encode()
        returned = {key: answer.headers[key] for key in _RETURNED if key in answer.headers}
        returned["Date"] = formatdate(time.time() - self.clock_ahead_s, usegmt=True)
        return web.Response(status=answer.status, body=body, headers=returned)

    async def _stream(
        self, request: web.BaseRequest, headers: dict[str, str]
    ) -> web.StreamResponse:
        self._open.append(request)
        async with self._upstream.get(request.path_qs, headers=headers) as answer:
            response = web.StreamResponse(status=answer.status)
            await response.prepare(request)
            async for chunk in answer.content.iter_any():
                await response.write(chunk)
        return response


def _cut(request: web.BaseRequest) -> None:
    if request.transport:
        request.transport.abort()
