"""An app that sets no storage: plain_app.py URL PLAN [sync]. See also plain_app.mjs.

PLAN is a JSON list of steps. The program then ends abruptly, as a phone ends an app.
"""

import asyncio
import inspect
import json
import os
import sys
import time
from typing import Any

import httpx

from saferoute_client import SafeRoute, SafeRouteError, SyncSafeRoute


class Network(httpx.AsyncHTTPTransport):
    is_up = True

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        if not self.is_up:
            raise httpx.ConnectError("no network")
        return await super().handle_async_request(request)


class App:
    def __init__(self, url: str, is_sync: bool) -> None:
        self.url, self.is_sync, self.network = url, is_sync, Network()
        self.present, self.delay_s, self.hangs = None, 0.0, 0

    def token(self) -> str | None:
        """Block, as the functions of many identity providers do."""
        self.hangs -= 1
        time.sleep(600 if self.hangs >= 0 else self.delay_s)
        return self.present

    def provide(self, token: str, delay_s: float = 0, hangs: int = 0) -> None:
        self.present, self.delay_s, self.hangs = token, delay_s, hangs

    async def open(self, has_function: bool = True) -> None:
        options = {"token": self.token if has_function else None, "transport": self.network}
        if self.is_sync:
            self.api: Any = SyncSafeRoute(self.url, **options)
        else:
            self.api = await SafeRoute(self.url, **options).__aenter__()

    def offline(self) -> None:
        self.network.is_up = False

    def sign_in(self, form: dict[str, str]) -> Any:
        return self.api.auth.sign_in(**form)

    def sign_out(self) -> Any:
        return self.api.auth.sign_out()

    def user_id(self) -> Any:
        return self.api.auth.user_id()

    def call(self, name: str) -> Any:
        return self.api.call(name)

    async def sos(self) -> None:
        pressing = self.api.sos(message="Help", **({"timeout_s": 30} if self.is_sync else {}))
        self.alert = pressing if self.is_sync else await pressing

    def cancel(self) -> Any:
        return self.alert.cancel()

    def received(self) -> Any:
        return self.alert.received()

    def state(self) -> str:
        return self.alert.state

    def flush(self) -> Any:
        return self.api.outbox.flush()

    async def pause(self) -> None:
        await asyncio.to_thread(sys.stdin.readline)


async def main() -> None:
    app = App(sys.argv[1], is_sync=len(sys.argv) > 3)
    for name, *given in json.loads(sys.argv[2]):
        try:
            result = getattr(app, name)(*given)
            result = await result if inspect.isawaitable(result) else result
        except SafeRouteError as error:
            result = {"error": error.code or error.status}
        print(json.dumps(result), flush=True)
    os._exit(0)


if __name__ == "__main__":
    asyncio.run(main())
