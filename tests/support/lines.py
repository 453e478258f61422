"""Sends many POST requests at the same moment, over connections that are opened beforehand."""

import asyncio
from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager
from urllib.parse import urlsplit

import httpx


class Line:
    """A raw connection to the API, for one request at a time.

    It does not use httpx, because httpx needs 2 ms per request, so the requests would not reach the
    API at the same moment.
    """

    def __init__(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._reader = reader
        self._writer = writer

    def send(self, name: str, body: bytes, headers: dict[str, str]) -> None:
        """Send a POST to /rpc/`name` without waiting for the response."""
        lines = [f"POST /rpc/{name} HTTP/1.1", "Host: api", f"Content-Length: {len(body)}"]
        lines += [f"{key}: {value}" for key, value in headers.items()]
        self._writer.write("\r\n".join([*lines, "\r\n"]).encode() + body)

    async def receive(self) -> httpx.Response:
        """Read the response."""
        try:
            head = await self._reader.readuntil(b"\r\n\r\n")
            status, *lines = head.decode("latin-1").split("\r\n")[:-2]
            headers = httpx.Headers([tuple(line.split(": ", 1)) for line in lines])
            content = await self._reader.readexactly(int(headers.get("content-length", 0)))
        except (asyncio.IncompleteReadError, ConnectionError) as error:
            raise httpx.ReadError("the connection was lost") from error
        return httpx.Response(int(status.split()[1]), headers=headers, content=content)

    async def post(self, name: str, body: bytes, headers: dict[str, str]) -> httpx.Response:
        """Send a POST and return its response."""
        self.send(name, body, headers)
        return await self.receive()


@asynccontextmanager
async def lines(url: str, count: int) -> AsyncIterator[list[Line]]:
    """Open `count` connections to the API for the duration of the block."""
    where = urlsplit(url)
    async with AsyncExitStack() as stack:
        opened = []
        for _ in range(count):
            reader, writer = await asyncio.open_connection(where.hostname, where.port)
            stack.callback(writer.close)
            opened.append(Line(reader, writer))
        yield opened


async def at_once(
    url: str, name: str, posts: Sequence[tuple[bytes, dict[str, str]]]
) -> list[httpx.Response]:
    """Send all requests before reading any response, and return the responses.

    A request that gets a 503 is retried, as real apps do. This is needed because on a busy machine
    the API rejects requests that have queued for 2 s.
    """
    async with lines(url, len(posts)) as opened:
        for line, (body, headers) in zip(opened, posts, strict=True):
            line.send(name, body, headers)
        answers = [await line.receive() for line in opened]
        for number, (line, (body, headers)) in enumerate(zip(opened, posts, strict=True)):
            while answers[number].status_code == 503:
                answers[number] = await line.post(name, body, headers)
        return answers
