"""Without options, both clients keep an SOS across a restart, and send it for the right person."""

import asyncio
import json
import os
import sys
from asyncio.subprocess import PIPE, Process
from collections.abc import AsyncIterator
from pathlib import Path
from typing import Any

import pytest

from tests.contract.clients.cast import Cast
from tests.contract.clients.phone import NewPhone
from tests.support.node import built_client
from tests.support.served_town import Town
from tests.support.waiting import eventually

FOLDER = Path(__file__).parent
COMMANDS = {
    "typescript": ("node", FOLDER / "plain_app.mjs"),
    "python": (sys.executable, FOLDER / "plain_app.py"),
}
LIMIT_S = 60


class Machine:
    """A system user, whose programs share a home and a temporary folder."""

    def __init__(self, language: str, url: str, folder: Path) -> None:
        self.language, self.url = language, url
        self.home, self.temporary = folder / "home", folder / "tmp"
        self.temporary.mkdir()
        self.programs: list[Process] = []

    async def start(self, *steps: list[Any], url: str = "", is_sync: bool = False) -> Process:
        variables = os.environ | {"HOME": str(self.home), "TMPDIR": str(self.temporary)}
        del variables["XDG_STATE_HOME"]
        words = (url or self.url, json.dumps(steps), *(["sync"] if is_sync else []))
        program = await asyncio.create_subprocess_exec(
            *COMMANDS[self.language], *words, env=variables, stdin=PIPE, stdout=PIPE
        )
        self.programs.append(program)
        return program

    async def run(self, *steps: list[Any], **options: Any) -> Any:
        """Return the result of the last step."""
        return await result_of(await self.start(*steps, **options))

    async def press_offline(self, person: Cast, *more: list[Any]) -> None:
        await self.run(["provide", person.token], ["open"], ["offline"], ["sos"], *more)

    async def restart(self, person: Cast, **options: Any) -> None:
        assert await self.run(["provide", person.token], ["open"], ["flush"], ["flush"], **options)

    def files(self) -> list[Path]:
        return [each for each in self.home.parent.rglob("saferoute-client*/*") if each.is_file()]


async def result_of(program: Process) -> Any:
    output, _ = await asyncio.wait_for(program.communicate(b"\n"), LIMIT_S)
    assert program.returncode == 0
    return json.loads(output.splitlines()[-1])


def states(person: Cast) -> list[str]:
    return [alert["state"] for alert in person.call("my_alerts")]


async def has_states(person: Cast, *expected: str) -> None:
    await asyncio.to_thread(eventually, lambda: states(person) == list(expected))


def takes_over(ida: Cast, jo: Cast, delay_s: float = 0, hangs: int = 0) -> list[list[Any]]:
    """Return the steps in which Jo presses SOS in an app that has last seen Ida."""
    seen = [["provide", ida.token], ["open"], ["call", "my_contacts"]]
    return [*seen, ["provide", jo.token, delay_s, hangs], ["sos"]]


@pytest.fixture(params=COMMANDS)
async def machine(
    town: Town, tmp_path: Path, request: pytest.FixtureRequest
) -> AsyncIterator[Machine]:
    built_client()
    yield (made := Machine(request.param, town.api.url, tmp_path))
    for program in made.programs:
        if program.returncode is None:
            program.kill()
            await program.communicate()


async def test_an_sos_waits_in_a_private_file_for_its_person_and_its_server(
    machine: Machine, town: Town
) -> None:
    ida, jo, eve = Cast(town), Cast(town), Cast(town)
    await asyncio.gather(machine.press_offline(ida), machine.press_offline(jo))
    for file in machine.files():
        assert (file.stat().st_mode & 0o777, file.parent.stat().st_mode & 0o777) == (0o600, 0o700)
        assert ida.token not in file.read_text()
    await machine.restart(eve)
    await machine.restart(ida, url=machine.url.replace("127.0.0.1", "localhost"))
    assert (states(ida), states(jo), states(eve)) == ([], [], [])
    await machine.restart(jo)
    assert (states(ida), states(jo)) == ([], ["active"])
    # The app makes no call of its own. In Python, this is the synchronous client.
    program = await machine.start(["provide", ida.token, 1], ["open"], ["pause"], is_sync=True)
    await has_states(ida, "active")
    await asyncio.to_thread(eventually, lambda: not machine.files())
    await result_of(program)


async def test_the_session_is_not_inherited_and_her_sign_in_sends_the_sos(
    machine: Machine, new_phone: NewPhone
) -> None:
    async with new_phone("python") as phone:
        signs_in = (["open", False], ["sign_in", phone.login])
    await machine.run(*signs_in, ["offline"], ["sos"])
    assert await machine.run(["open", False], ["user_id"]) is None
    await machine.run(*signs_in, ["flush"])
    assert phone.alerts() == ["active"]


async def test_her_cancellation_survives_with_the_sos(machine: Machine, cast: Cast) -> None:
    await machine.press_offline(cast, ["cancel"])
    await machine.restart(cast)
    assert states(cast) == ["cancelled"]


async def test_an_sos_is_kept_without_a_writable_home(machine: Machine, cast: Cast) -> None:
    machine.home.touch()  # Unlike a mode, a file in the folder's place also stops root.
    await machine.press_offline(cast)
    await machine.restart(cast)
    assert states(cast) == ["active"]


async def test_a_folder_that_others_can_use_is_avoided(machine: Machine, cast: Cast) -> None:
    machine.home.touch()
    await machine.press_offline(cast)
    [file] = machine.files()
    file.parent.chmod(0o777)
    await machine.restart(cast)
    assert states(cast) == []
    await machine.run(["provide", cast.token], ["open"], ["sos"], ["received"])
    assert (states(cast), machine.files()) == (["active"], [file])


async def test_a_forged_token_leaves_no_sos_for_the_person_whom_it_names(
    machine: Machine, cast: Cast
) -> None:
    forged = f"{cast.token.rpartition('.')[0]}.{'A' * 43}"
    await machine.run(["provide", forged], ["open"], ["sos"], ["flush"])
    await machine.restart(cast)
    assert states(cast) == []


async def test_an_sos_is_stored_while_the_token_function_runs(machine: Machine, cast: Cast) -> None:
    await machine.run(*takes_over(cast, cast, hangs=100))
    assert (len(machine.files()), states(cast)) == (1, [])


async def test_an_sos_reaches_its_person_however_slow_the_token_function_is(
    machine: Machine, town: Town
) -> None:
    """The cases run side by side, because each waits for a real timeout."""

    async def slow(**options: Any) -> None:
        ida, jo = Cast(town), Cast(town)
        steps = (*takes_over(ida, jo, 4), ["pause"], ["received"], ["state"])
        program = await machine.start(*steps, **options)
        await has_states(jo, "active")
        assert (await result_of(program), states(ida)) == ("active", [])

    async def too_late(*, has_own_alert: bool) -> None:
        ida, jo = Cast(town), Cast(town)
        if has_own_alert:
            ida.press()
        steps = (*takes_over(ida, jo, 13), ["pause"], ["provide", jo.token], ["received"])
        program = await machine.start(*steps, ["cancel"], ["received"])
        await has_states(jo, "active")
        if not has_own_alert:
            await has_states(ida, "cancelled")
        await result_of(program)
        assert states(jo) == ["cancelled"], "the object that she holds has become hers"
        assert states(ida) == ["active" if has_own_alert else "cancelled"]

    async def hanging_once() -> None:
        ida, jo = Cast(town), Cast(town)
        await machine.run(*takes_over(ida, jo, hangs=1), ["received"])
        assert (states(ida), states(jo)) == ([], ["active"])

    async def hanging(**options: Any) -> None:
        ida = Cast(town)
        await machine.run(*takes_over(ida, ida, hangs=100), ["received"], **options)
        assert states(ida) == ["active"]

    async def hanging_from_the_start() -> None:
        steps = (["provide", Cast(town).token, 0, 100], ["open"], ["sos"])
        assert await machine.run(*steps) == {"error": 0}

    async def signing_out() -> None:
        ida, jo = Cast(town), Cast(town)
        await machine.run(*takes_over(ida, jo, 6), ["sign_out"], ["call", "my_contacts"])
        assert (states(ida), states(jo)) == (["active"], [])

    cases = [slow(), too_late(has_own_alert=False), too_late(has_own_alert=True), hanging_once()]
    cases += [hanging(), hanging_from_the_start(), signing_out()]
    if machine.language == "python":
        cases += [slow(is_sync=True), hanging(is_sync=True)]
    await asyncio.gather(*cases)
