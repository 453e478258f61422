"""Run the manual's apps. Those of build-an-app.md get packages that were built for them."""

import shutil
import sys
from pathlib import Path
from typing import Any

import httpx
import pytest

from common.system.paths import REPOSITORY
from tests.contract.clients.cast import TRIP, Cast
from tests.contract.people.person import Person
from tests.support.node import install_client
from tests.support.served_town import Town
from tests.support.tutorials import blocks, run

TUTORIAL = "build-an-app"


def run_typescript(program: str, folder: Path) -> str:
    install_client(folder)
    (folder / "node_modules/@types").unlink()  # The tutorial does not install them.
    (folder / "app.mts").write_text(program)
    return run(blocks(TUTORIAL, "sh")[1], folder)


def run_python(program: str, folder: Path) -> str:
    shutil.copytree(REPOSITORY / "clients/python", folder / "source")
    (folder / "app.py").write_text(program)
    install = "-m pip install --quiet --no-index --no-deps --no-build-isolation --target . ./source"
    return run(f"{sys.executable} {install} >&2; {sys.executable} -W error app.py", folder)


@pytest.mark.parametrize("language", ["ts", "python"])
def test_the_app_has_thirty_lines_and_prints_what_the_page_shows(
    town: Town, language: str, tmp_path: Path
) -> None:
    [program] = blocks(TUTORIAL, language)
    assert len(program.splitlines()) <= 30
    assert max(map(len, program.splitlines())) <= 100
    with httpx.Client(base_url=town.api.url) as client:
        robin = Person(client, town.database)
        cast = Cast(town, robin.sign_up()["user_id"])
    assert cast.invitation
    ours = {
        "http://127.0.0.1:18000": town.api.url,
        "+442079460018": robin.phone,
        **dict(zip(("-1.991", "51.213", "-1.972", "51.226"), TRIP.values(), strict=True)),
        ", 3000)": ", 0)",
        "sleep(3)": "sleep(0)",
    }
    for old, new in ours.items():
        program = program.replace(old, str(new))
    printed = (run_typescript if language == "ts" else run_python)(program, tmp_path)
    assert [printed] == blocks(TUTORIAL, "text")
    told = cast.post("alerts_since", {}, cast.him).json()["alerts"]
    assert told[0]["message"] == "Somebody is following me"


def test_the_app_of_the_reference_watches_a_walk_and_raises_an_sos(
    town: Town, capsys: pytest.CaptureFixture[str]
) -> None:
    [program] = blocks("http", "python", "reference")
    ours = {
        "http://127.0.0.1:18000": town.api.url,
        **dict(zip(("-1.991", "51.213", "-1.972", "51.226"), TRIP.values(), strict=True)),
    }
    for old, new in ours.items():
        program = program.replace(old, str(new))

    def answer(prompt: str) -> str:
        """Do what the reader does at the prompt."""
        sent = "select parameters from core.outbound_messages where address = %s"
        if "accepted" in prompt:
            token = town.one(sent, app["SAM"])["link"].partition("#")[2]
            httpx.post(town.api.rpc("accept_contact"), json={"token": token}).raise_for_status()
        return town.one(sent, app["ROBIN"])["code"] if "Code" in prompt else ""

    app: dict[str, Any] = {"input": answer}
    exec(program, app)
    with app["api"]:
        assert capsys.readouterr().out == "Contacts alerted: 1\n"
        assert [alert["state"] for alert in app["call"]("my_alerts")] == ["cancelled"]
        assert app["call"]("my_watch", journey_id=app["journey_id"])["state"] == "ended"
