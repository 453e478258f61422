"""A Server-Sent Events client, for networks that block WebSockets."""

import asyncio
import contextlib
import json
from collections.abc import AsyncGenerator
from typing import Any

import httpx

from saferoute_client.client import Token, authorization, pause
from saferoute_client.cursors import Cursor
from saferoute_client.errors import BUSY, REFUSALS, UNAUTHORIZED, RefusedError
from saferoute_client.messages import READERS, Message

_CONNECT_S = 10.0
_SILENCE_S = 60.0
"""The read timeout, which allows for two missed keep-alives. The server sends one every 25 s."""


async def watch_events(
    url: str, topic: str, *, token: Token, since: int | None = None
) -> AsyncGenerator[Message]:
    """Yield one topic's messages, like `LiveClient.watch`.

    `url` looks like `https://example.org/live/events`. `since` is the last `seq` seen earlier.
    `token` is a string or a function, as for `LiveClient`. Raises RefusedError.
    """
    cursor, failures = Cursor(since), 0
    timeout = httpx.Timeout(_CONNECT_S, read=_SILENCE_S)
    async with httpx.AsyncClient(timeout=timeout) as client:
        while True:
            stream = _frames(client, url, topic, token, cursor.seq)
            async with contextlib.aclosing(stream) as frames:
                async for frame in frames:
                    failures = 0
                    read = READERS.get(frame["type"])
                    if read is not None and cursor.admits(message := read(frame)):
                        yield message
            await asyncio.sleep(pause(failures))
            failures += 1


async def _frames(
    client: httpx.AsyncClient, url: str, topic: str, token: Token, since: int | None
) -> AsyncGenerator[dict[str, Any]]:
    """Yield the frames of one stream. Raise RefusedError if reconnecting cannot help."""
    params = {"topic": topic} if since is None else {"topic": topic, "last_seq": str(since)}
    with contextlib.suppress(httpx.TransportError, OSError):
        headers = await authorization(token)
        async with client.stream("GET", url, params=params, headers=headers) as response:
            if response.status_code in BUSY or response.is_server_error:
                return
            if response.status_code != httpx.codes.OK:
                raise _refusal(response.status_code, await response.aread())
            async for event in _events(response):
                if "type" in event:
                    yield event
                # Any other event closes the stream.
                elif event["code"] == UNAUTHORIZED and not isinstance(token, str):
                    return
                elif event["code"] in REFUSALS:
                    raise RefusedError(event["code"], event["reason"])


def _refusal(status: int, body: bytes) -> RefusedError:
    """Return the API's error, or the status alone if something else has answered."""
    try:
        error = json.loads(body)
        return RefusedError(error["code"], error["message"])
    except ValueError, LookupError, TypeError:
        return RefusedError(status, f"the request was answered {status}")


async def _events(response: httpx.Response) -> AsyncGenerator[dict[str, Any]]:
    """Yield each event's data. Lines are split by hand, because httpx would also split
    at U+2028.
    """
    rest = b""
    async for chunk in response.aiter_bytes():
        *lines, rest = (rest + chunk).split(b"\n")
        for line in lines:
            if line.startswith(b"data: "):
                yield json.loads(line[6:])
