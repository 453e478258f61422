"""Record which SQL functions the playground's people call, and which server answers them."""

import time
from typing import TypedDict

import httpx


class Call(TypedDict):
    """The calls of one function. The server and the duration are those of the newest."""

    function: str
    server: str
    ms: int
    count: int


class RecordingTransport(httpx.AsyncHTTPTransport):
    """A transport that notes every successful RPC."""

    def __init__(self) -> None:
        super().__init__()
        self.calls: dict[str, Call] = {}

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        began = time.perf_counter()
        response = await super().handle_async_request(request)
        if server := response.headers.get("server-timing", "").partition("db;desc=")[2]:
            name = request.url.path.removeprefix("/rpc/")
            self.calls[name] = Call(
                function=f"api.{name}",
                server=server,
                ms=round(1000 * (time.perf_counter() - began)),
                count=1 + (self.calls[name]["count"] if name in self.calls else 0),
            )
        return response
