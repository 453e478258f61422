"""The demo city is identical on every machine, and has the quirks of real data."""

import csv
import hashlib
import os
import subprocess
import sys
from collections import Counter
from datetime import datetime
from pathlib import Path

import pytest

from common.settings import Settings
from ops.cli.demo.mail import Mail
from ops.loading.demo import command as demo
from ops.loading.demo.city import draw
from ops.loading.streets.network import Streets, Ways, cut, read
from ops.loading.streets.walkable import NOT_FOR_WALKERS
from ops.loading.tag_rules import Rules
from ops.shared.errors import OperatorError
from tests.fixtures import vonage

# Digests of the files for seed 1. They change if the generator changes, but must not depend on the
# machine, the Python version or the hash seed.
DIGESTS = {
    "wexbourne.osm.pbf": "492b5868ba8bc38066a9591a380487bed8bb9245e4983f9975833648b610c704",
    "wexshire-street.csv": "ae1c3c53a1724d58f70f993352cd6f5a3bbf7f9770f160c82e590506c98cfb60",
    "incidents.csv": "41b5890656051556e6fc1dafa8d7b798320dce4dbc22f5af30f535100ff8b790",
}


@pytest.fixture(scope="module")
def directory(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("demo")
    demo.write(path, 1)
    return path


@pytest.fixture(scope="module")
def ways(rules: Rules, directory: Path) -> Ways:
    return read(directory / demo.STREETS, rules)


@pytest.fixture(scope="module")
def streets(rules: Rules, ways: Ways) -> Streets:
    return cut(ways, rules)


def digests(directory: Path) -> dict[str, str]:
    paths = directory.iterdir()
    return {path.name: hashlib.sha256(path.read_bytes()).hexdigest() for path in paths}


def test_the_same_bytes_are_written_every_time(directory: Path, tmp_path: Path) -> None:
    """The files must not depend on the hash seed or the time zone, so the test generates them again
    in a process in which both differ.
    """
    assert digests(directory) == DIGESTS
    command = Path(sys.executable).with_name("saferoute")
    others = {"PYTHONHASHSEED": "4711", "TZ": "Etc/GMT-4", "SAFEROUTE_ENV_FILE": os.devnull}
    arguments = ("demo", "--write-only", "--directory", tmp_path)
    subprocess.run([command, *arguments], env={**os.environ, **others}, check=True)
    assert digests(tmp_path) == DIGESTS


def test_a_different_seed_generates_a_different_city(tmp_path: Path, directory: Path) -> None:
    demo.write(tmp_path, 2)
    other, one = digests(tmp_path), digests(directory)
    assert other.keys() == one.keys()
    assert all(other[name] != one[name] for name in one)


def test_the_city_has_a_realistic_size_and_mix_of_streets(streets: Streets) -> None:
    kinds = Counter(streets.ways[way].highway for way in streets.way)
    assert 4_000 < len(streets.first) < 8_000
    assert {"primary", "residential", "footway", "path", "steps", "cycleway", "service"} <= set(
        kinds
    )
    assert {way.is_lit for way in streets.ways} == {True, False, None}
    assert {way.direction for way in streets.ways} == {0, 1, -1}
    assert len({way.name for way in streets.ways}) > 100
    width, height = streets.vertices.max(axis=0) - streets.vertices.min(axis=0)
    assert 4_000 < width * 69_880 < 6_500
    assert 3_500 < height * 111_260 < 5_000


def test_the_motorway_is_not_walkable_and_some_ways_are_private(streets: Streets) -> None:
    assert streets.rejected[NOT_FOR_WALKERS] >= 3
    assert sum(way.is_private for way in streets.ways) >= 50


def test_the_island_is_not_connected(streets: Streets) -> None:
    island = {streets.ways[way].name for way in streets.way[~streets.is_connected]}
    assert "Lake Island Path" in island
    assert 0.97 < streets.is_connected.mean() < 1


def test_few_bridges_cross_the_river(streets: Streets) -> None:
    bridges = [tags for _, tags in draw(1).ways if "bridge" in tags]
    assert 3 <= len(bridges) <= 6


def test_the_street_crimes_have_the_flaws_of_real_data(directory: Path) -> None:
    with (directory / demo.STREET_CRIMES).open(newline="") as stream:
        rows = list(csv.DictReader(stream))
    repeats = Counter(tuple(row.values()) for row in rows)
    places = Counter((row["Longitude"], row["Latitude"]) for row in rows)
    assert 0.34 < sum(not row["Crime ID"] for row in rows) / len(rows) < 0.42
    assert 0.07 < 1 - len(repeats) / len(rows) < 0.13
    assert 0.01 < places["", ""] / len(rows) < 0.04
    assert len(places) < len(rows) / 3
    assert sum(row["LSOA name"].startswith("Farbury") for row in rows) > 3
    assert len({row["Month"] for row in rows}) == 36


def test_violent_incidents_are_more_frequent_on_saturday_night_than_on_tuesday_morning(
    directory: Path,
) -> None:
    with (directory / demo.INCIDENTS).open(newline="") as stream:
        rows = list(csv.DictReader(stream))
    times = {row["id"]: datetime.fromisoformat(row["time"]) for row in rows}
    assert len(times) == len(rows) == 7_000
    violence = [times[row["id"]] for row in rows if row["category"].startswith("Violence")]
    saturday_night = [time for time in violence if time.weekday() == 5 and time.hour >= 20]
    tuesday_morning = [time for time in violence if time.weekday() == 1 and 5 <= time.hour < 9]
    assert len(saturday_night) > 10 * len(tuesday_morning)
    assert (min(times.values()).year, max(times.values()).year) == (2023, 2025)


def test_the_demo_refuses_to_send_real_sms(tmp_path: Path) -> None:
    (file := tmp_path / "providers.toml").write_text(vonage.entry("http://127.0.0.1:1"))
    with pytest.raises(OperatorError, match="made-up numbers through vonage"):
        Mail.of(Settings(outbox_directory=tmp_path, providers_file=file))
