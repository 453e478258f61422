"""A relay between a browser and a test's server, which plays a bad network."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from urllib.parse import urlsplit


def _response(status: str, header: str, body: str = "", missing: int = 0) -> bytes:
    length = len(body) + missing
    return f"HTTP/1.1 {status}\r\n{header}\r\nContent-Length: {length}\r\n\r\n{body}".encode()


_HTML = "Content-Type: text/html"
FAULTS: dict[str, bytes | None] = {
    "refused": None,
    "proxy's error": _response("502 Bad Gateway", _HTML, "<h1>Bad Gateway</h1>"),
    "captive portal": _response("200 OK", _HTML, "<h1>Free Wi-Fi</h1>"),
    "redirect to a portal": _response("302 Found", "Location: /portal"),
    "slow": _response("200 OK", _HTML, "<!doctype html>", missing=1000),
    "silent": b"",
}
"""What each bad network answers to a request. None closes the connection."""


@dataclass
class Relay:
    """Passes requests on, unless `fault` names one of FAULTS."""

    server_url: str
    url: str = ""
    fault: str | None = None
    _clients: set[asyncio.StreamWriter] = field(default_factory=set)

    def switch(self, fault: str | None) -> None:
        """Change the network. As on a phone, the open connections break."""
        self.fault = fault
        for client in self._clients:
            client.close()

    async def serve(self, requests: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        self._clients.add(client)
        address = urlsplit(self.server_url)
        responses, server = await asyncio.open_connection(address.hostname, address.port)
        answering = asyncio.create_task(_copy(responses, client))
        with suppress(OSError):
            while data := await requests.read(65536):
                if self.fault is None:
                    server.write(data)
                elif (answer := FAULTS[self.fault]) is None:
                    break
                else:
                    client.write(answer)
        answering.cancel()
        server.close()
        client.close()
        self._clients.discard(client)


async def _copy(source: asyncio.StreamReader, target: asyncio.StreamWriter) -> None:
    with suppress(OSError):
        while data := await source.read(65536):
            target.write(data)
    target.close()


@asynccontextmanager
async def relay_to(server_url: str) -> AsyncIterator[Relay]:
    """Yield a relay that listens on a free port of the loopback address."""
    relay = Relay(server_url)
    async with await asyncio.start_server(relay.serve, "127.0.0.1", 0) as listener:
        relay.url = f"http://127.0.0.1:{listener.sockets[0].getsockname()[1]}"
        try:
            yield relay
        finally:
            relay.switch("refused")
