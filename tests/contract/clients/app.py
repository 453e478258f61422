"""An app that does what the lines of its input say: app.py URL FILE TIMEOUT. See also app.mjs."""

import asyncio
import inspect
import json
import sys
from collections.abc import Callable
from functools import partial
from typing import Any

from saferoute_client import FileStorage, SafeRoute, SafeRouteError


class App:
    def __init__(self, url: str, file: str, timeout: str) -> None:
        self.storage = FileStorage(file)
        self.connect = partial(SafeRoute, url, storage=self.storage, timeout_s=float(timeout))
        self.api = self.connect()
        self.walk, self.alert = self.api.current_walk(), self.api.current_alert()
        self.messages = self.api.live()

    def action(self, name: str) -> Callable[..., Any]:
        owners = (self, self.api.auth, self.api.outbox, self.walk)
        return next(getattr(owner, name) for owner in owners if hasattr(owner, name))

    async def call(self, name: str, **given: Any) -> Any:
        return await self.api.call(name, given)

    def begin_call(self, name: str) -> None:
        self.pending = asyncio.create_task(self.call(name))

    async def end_call(self) -> Any:
        [result] = await asyncio.gather(self.pending, return_exceptions=True)
        return getattr(result, "status", result)

    async def start(self, **trip: float) -> str:
        self.walk = await self.api.start_walk(trip, expected_at=self.api.time(3600))
        return self.walk.id

    async def extend(self, at: str) -> None:
        await self.walk.extend(at)

    async def sos(self, **given: Any) -> None:
        self.alert = await self.api.sos(**given)

    async def open(self, alert_id: str) -> None:
        self.alert = await self.api.alert(alert_id)

    async def answer(self, how: str, **code: str) -> Any:
        known = self.alert and self.alert.status
        if self.alert:
            await getattr(self.alert, how)(**code)
        return known

    async def record_for_alert(self, **fix: float) -> None:
        await self.alert.record(**fix)

    def is_silent(self) -> bool:
        return self.alert.is_silent

    def time(self) -> str:
        return self.api.time()

    def waiting(self) -> list[str]:
        return [call["name"] for call in self.api.outbox.waiting()]

    async def received(self, what: str) -> None:
        if subject := getattr(self, what):
            await subject.received()

    def show(self) -> dict[str, Any]:
        both = {"walk": self.walk, "alert": self.alert}
        return {name: each and [each.state, each.delivery] for name, each in both.items()}

    def discarded(self) -> list[tuple[float, str]]:
        return [(each["point"]["lon"], each["reason"]) for each in self.walk.discarded]

    async def next_event(self) -> str:
        return (await anext(self.messages)).event

    def set_timeout(self, seconds: int) -> None:
        self.api._http._timeout_s = seconds

    def fill_storage(self) -> None:
        self.storage._database.execute("pragma query_only = on")

    async def use_token_once(self, token: str) -> None:
        tokens: asyncio.Queue[str] = asyncio.Queue()
        tokens.put_nowait(token)
        await self.api.close()
        self.api = self.connect(token=tokens.get)


async def main() -> None:
    app = App(*sys.argv[1:])
    async with app.api:
        while line := await asyncio.to_thread(sys.stdin.readline):
            action, given = json.loads(line)
            try:
                result = app.action(action)(**given)
                result = await result if inspect.isawaitable(result) else result
            except SafeRouteError as error:
                result = {"error": error.code or error.status}
            print(json.dumps(result), flush=True)


if __name__ == "__main__":
    asyncio.run(main())
