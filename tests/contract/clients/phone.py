"""A phone that runs app.mjs or app.py as a process, behind its own network."""

import asyncio
import json
import sys
from asyncio.subprocess import PIPE
from collections.abc import Callable
from contextlib import AbstractAsyncContextManager
from pathlib import Path
from typing import Any

from tests.contract.clients.cast import Cast
from tests.contract.clients.network import Network
from tests.contract.story import new_id
from tests.support.served_town import PASSWORD, Town
from tests.support.waiting import MAX_WAIT_S

APPS = {
    "typescript": ("node", Path(__file__).with_name("app.mjs")),
    "python": (sys.executable, Path(__file__).with_name("app.py")),
}
_CODE = "select parameters ->> 'code' from core.outbound_messages where address = %s"


class Phone:
    def __init__(self, language: str, town: Town, network: Network, file: Path) -> None:
        self.town, self.network, self.file = town, network, file
        self._command = (*APPS[language], f"http://127.0.0.1:{network.port}")
        self.language = language
        self._timeout_s = 600

    async def start(self) -> None:
        self._app = await asyncio.create_subprocess_exec(
            *self._command, self.file, str(self._timeout_s), stdin=PIPE, stdout=PIPE
        )

    async def kill(self) -> None:
        if self._app.returncode is None:
            self._app.kill()
        self._app.stdin.close()
        await self._app.communicate()

    async def restart(self) -> None:
        await self.kill()
        await self.start()

    async def set_timeout(self, seconds: int) -> None:
        self._timeout_s = seconds
        await self.do("set_timeout", seconds=seconds)

    async def attempt(self, action: str, /, **given: object) -> Any:
        """Return the result of one of the app's actions, or `{"error": code}`."""
        self._app.stdin.write(json.dumps([action, given]).encode() + b"\n")
        return json.loads(await asyncio.wait_for(self._app.stdout.readline(), MAX_WAIT_S))

    async def do(self, action: str, /, **given: object) -> Any:
        result = await self.attempt(action, **given)
        assert not (isinstance(result, dict) and "error" in result), (action, result)
        return result

    async def sign_up(self) -> None:
        """Create an account. `elsewhere` is then another device of the same person."""
        email = f"{new_id()}@mail.example"
        self.login = {"email": email, "password": PASSWORD}
        await self.do("request_code", email=email, purpose="sign_up")
        user_id = await self.do("sign_up", **self.login, code=self.town.one(_CODE, email))
        self.elsewhere = Cast(self.town, user_id)

    def provide_token(self, person: Cast | None) -> None:
        """Sign a person in at the identity provider, which the app uses from its next start."""
        self.file.with_suffix(".next").write_text(person.token if person else "")
        self.file.with_suffix(".next").replace(self.file.with_suffix(".token"))

    async def has_tried(self, name: str, fault: str) -> None:
        """Wait until a request has met this fault."""
        async with asyncio.timeout(MAX_WAIT_S):
            while (name, fault) not in self.network.log:
                await asyncio.sleep(0.005)

    async def recover(self) -> None:
        """Repair the network, and send the queue without waiting for its next retry."""
        self.network.set()
        async with asyncio.timeout(MAX_WAIT_S):
            while not await self.do("flush"):
                await asyncio.sleep(0.01)

    def alerts(self) -> list[str]:
        """Return the states of her alerts on the server, oldest first."""
        query = "select array(select state from core.alerts where user_id = %s order by raised_at)"
        return self.town.one(query, self.elsewhere.user_id)


NewPhone = Callable[[str], AbstractAsyncContextManager[Phone]]
