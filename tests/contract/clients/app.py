"""An app that does what the lines of its input say: app.py URL FILE TIMEOUT. See also app.mjs."""

import asyncio
import inspect
import json
import sys
import threading
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from saferoute_client import FileStorage, SafeRoute, SafeRouteError


class BreakableStorage:
    def __init__(self, file: str) -> None:
        self.real, self.fault, self.mended = FileStorage(file), None, threading.Event()

    def __getattr__(self, name: str) -> Callable[..., Any]:
        return partial(self.use, name, getattr(self.real, name))

    def use(self, name: str, method: Callable[..., Any], *given: object) -> Any:
        if self.fault == "closed" or (self.fault == "full" and name in ("put", "write")):
            raise OSError(self.fault)
        if self.fault == "damaged" and name in ("read", "all"):
            return [None, {"name": 1}]
        if self.fault == "hanging":
            self.mended.wait()
        return method(*given)


class App:
    def __init__(self, url: str, file: str, timeout: str) -> None:
        self.file, self.storage, self.ended = file, BreakableStorage(file), []
        provider = Path(f"{file}.token")  # If this file exists, it stands for an identity provider.
        token = (lambda: asyncio.sleep(0.12, provider.read_text())) if provider.exists() else None
        self.connect = partial(
            SafeRoute, url, storage=self.storage, token=token, timeout_s=float(timeout)
        )
        self.api = self.connect()
        self.api.auth.on_ended(self.ended.append)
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

    async def sos_and_sign_out(self) -> None:
        await self.api.sos()
        await self.api.auth.sign_out()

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

    def break_storage(self, how: str | None) -> None:
        mended, self.storage.mended = self.storage.mended, threading.Event()
        self.storage.fault = how
        mended.set()

    async def press(self, **given: Any) -> None:
        await self.api.sos(**given)

    async def continue_walk(self, journey_id: str) -> None:
        self.walk = await self.api.continue_walk(journey_id)

    def ended_sessions(self) -> list[str]:
        return self.ended

    async def in_background(self, name: str, given: dict[str, Any]) -> None:
        async with self.connect(storage=FileStorage(self.file)) as second:
            await second.outbox.add(name, given)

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
