"""Run the commands that the manual shows for the demo city, which is loaded once for all."""

import csv
import json
import os
import re
import shlex
import sys
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest

from common.system.paths import REPOSITORY
from tests.support.command import saferoute
from tests.support.stack import Stack
from tests.support.tutorials import assert_shows, blocks, run
from tests.support.waiting import eventually

README = (REPOSITORY / "README.md").read_text()
UNDO = (
    ("site", "name", "Safe Route"),
    ("site", "logo", "--remove"),
    ("site", "sign-ups", "open"),
    ("cities", "remove", "Wexbourne", "--yes"),
)
"""These undo the pilot's changes and the demo city."""


def output_of(stack: Stack, command: str) -> str:
    """Run a `saferoute` command line that must succeed."""
    done = saferoute(*shlex.split(command)[1:], **stack.environment)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def readme(stack: Stack, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """The README with the installation's own port. Meanwhile the demo city is loaded."""
    output_of(stack, f"saferoute demo --directory {tmp_path_factory.mktemp('demo')}")
    stack.wait_for_standbys()
    yield README.replace(":18000", f":{stack.ports[3]}")
    for command in UNDO:
        output_of(stack, shlex.join(["saferoute", *command]))


def test_the_app_prints_what_its_comments_say(stack: Stack, readme: str, tmp_path: Path) -> None:
    [get_token] = re.findall(r"^export TOKEN=.+", readme, re.M)
    [program] = re.findall(r"```python\n([^`]+)", readme)
    (tmp_path / "walk.py").write_text(program)
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    printed = run(f"{get_token}\npython walk.py", tmp_path, PATH=path, **stack.environment)
    assert printed.splitlines() == re.findall(r"^print\(.+  # (.+)", program, re.M)


def test_the_dba_and_the_analyst_see_the_sample_output(stack: Stack, readme: str) -> None:
    examples = re.findall(r"^\$ (.+)\n([^$`]+)", readme, re.M)
    assert len(examples) == 2
    for command, sample in examples:
        assert_shows(" ".join(output_of(stack, command).split()), [" ".join(sample.split())])


@pytest.mark.usefixtures("readme")
def test_the_commands_in_the_scaling_table_work(stack: Stack) -> None:
    decisions = (REPOSITORY / "docs/decisions.md").read_text()
    commands = re.findall(r"\| `(saferoute .+)` \|$", decisions, re.M)
    assert len(commands) == 9
    # test_up.py plays the demo walk, which takes a while.
    for command in sorted(set(commands) - {"saferoute demo walk"}):
        assert output_of(stack, command), command


def words(text: str) -> str:
    """Return the text without the padding and the rules of its tables."""
    return " ".join(re.sub(r"(?m)^[-+]+$", "", text).split())


def properties(file: Path) -> list[dict[str, object]]:
    return [feature["properties"] for feature in json.loads(file.read_text())["features"]]


@pytest.mark.usefixtures("readme")  # This test changes the city, so it comes last.
def test_the_pilot_leads_to_a_named_service_with_layers_and_a_report(
    stack: Stack, tmp_path: Path
) -> None:
    start, *steps = blocks("run-a-pilot", "sh", "how-to")
    assert start == "make up\n. .venv/bin/activate\n", "the fixtures stand in for this step"
    (tmp_path / "web").symlink_to(REPOSITORY / "web")
    path = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    output = ""
    for step in steps:
        stack.wait_for_standbys()
        output += run(step, tmp_path, PATH=path, **stack.environment)
    assert_shows(words(output), [words(text) for text in blocks("run-a-pilot", "text", "how-to")])

    eventually(lambda: "Night Walks" in httpx.get(f"http://127.0.0.1:{stack.ports[3]}/walk").text)
    with (tmp_path / "alerts.csv").open(newline="") as file:
        endings = {row["ending"] for row in csv.DictReader(file) if row["alerts"]}
    assert endings == {"all", "answered", "cancelled after contacts were told", "never answered"}
    streets = properties(tmp_path / "streets.geojson")
    assert {one["isolation"] for one in streets if one["street"] == "Thorn Drive"} == {0}
    features = properties(tmp_path / "layers.geojson")
    assert [one["is_matched"] for one in features] == [True] * 8
