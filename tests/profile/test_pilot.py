"""Run the commands of docs/how-to/run-a-pilot.md on the shared local installation."""

import csv
import json
import os
import re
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

UNDO = (
    ("site", "name", "Safe Route"),
    ("site", "logo", "--remove"),
    ("site", "sign-ups", "open"),
    ("cities", "remove", "Wexbourne", "--yes"),
)


@pytest.fixture
def demo(stack: Stack, tmp_path: Path) -> Iterator[None]:
    """Load the demo city, as `make up` does, and afterwards undo what the page has changed."""
    done = saferoute("demo", "--directory", tmp_path / "demo", **stack.environment)
    assert done.returncode == 0, done.stderr
    yield
    for command in UNDO:
        saferoute(*command, **stack.environment)


def words(text: str) -> str:
    """Return the text without the padding and the rules of its tables."""
    return " ".join(re.sub(r"(?m)^[-+]+$", "", text).split())


def properties(file: Path) -> list[dict[str, object]]:
    return [feature["properties"] for feature in json.loads(file.read_text())["features"]]


@pytest.mark.usefixtures("demo")
def test_the_page_leads_to_a_named_service_with_layers_and_a_report(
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
