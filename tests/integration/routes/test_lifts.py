"""The words for lifts, escalators and stiles, from the import of an OSM file to the directions."""

import json
from typing import Any

import psycopg
import pytest

from tests.support import scenes
from tests.support.route_engine import by_postgresql
from tests.support.scenes import Scene, spoken

PATH = "highway=footway"
WEST, EAST, THROUGH = [(0, 0), (200, 0)], [(200, 0), (400, 0)], [(0, 0), (200, 0), (400, 0)]
LIFT = ("highway=elevator", [(200, 0)])
BRANCH = (f"{PATH}|level=-1", [(200, 0), (200, 90)])


def midway(tags: str) -> Scene:
    return [(PATH, WEST), (tags, [(200, 0), (230, 0), (260, 0)]), (PATH, [(260, 0), (400, 0)])]


SCENES: dict[str, Scene] = {
    "floors": [(f"{PATH}|level=0", WEST), LIFT, (f"{PATH}|level=3", EAST)],
    "no floors": [(PATH, WEST), LIFT, (PATH, EAST)],
    "within a way": [(PATH, THROUGH), LIFT],
    "past its door": [(PATH, THROUGH), LIFT, BRANCH],
    "same floor": [(f"{PATH}|level=0", WEST), LIFT, (f"{PATH}|level=0", EAST), BRANCH],
    "two lifts": [*midway(PATH), LIFT, ("highway=elevator", [(260, 0)])],
    "inclined lift": [*midway("highway=elevator"), LIFT, ("highway=elevator", [(260, 0)])],
    "escalator": midway("highway=steps|conveying=yes"),
    "moving walkway": midway(f"{PATH}|conveying=yes"),
    "stile": [(PATH, THROUGH), ("barrier=stile", [(200, 0)])],
    "step": [(PATH, THROUGH), ("barrier=step", [(200, 0)])],
    "corner": [
        (PATH, [(0, 0), (200, 200)]),
        ("highway=elevator", [(200, 200)]),
        (f"{PATH}|name=High Walk", [(200, 200), (400, 0)]),
    ],
}


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    scenes.load(shared_database, tmp_path_factory.mktemp("scenes"), SCENES)


def walk(db: psycopg.Connection, scene: str, language: str = "en", is_back: bool = False) -> Any:
    trip = scenes.trip(SCENES, scene, "2026-06-01T12:00Z", is_back)
    answer = by_postgresql(db, trip | {"guidance": json.dumps({"language": language})})
    return answer["features"][-1]["properties"]


@pytest.mark.parametrize(
    ("scene", "words", "step"),
    [
        ("floors", ["Take the lift up"], "Take the lift up, then continue onto the footpath"),
        ("no floors", ["Take the lift"], "Take the lift, then continue onto the footpath"),
        ("within a way", ["Take the lift"], "Take the lift, then continue onto the footpath"),
        ("two lifts", ["Take the lift"] * 2, "Take the lift, then continue onto the footpath"),
        ("inclined lift", ["Take the lift"], "Take the lift"),
        ("escalator", ["Take the escalator"], "Continue onto the escalator"),
        (
            "moving walkway",
            ["Take the moving walkway"],
            "Continue onto the footpath (moving walkway)",
        ),
        ("stile", ["Climb over the stile"], "Continue onto the footpath (stile)"),
        ("step", ["Take the steps"], "Continue onto the footpath (steps)"),
    ],
)
def test_each_passage_is_named_once(
    shared_db: psycopg.Connection, scene: str, words: list[str], step: str
) -> None:
    found = walk(shared_db, scene)
    assert spoken(found) == words
    assert [each["instruction"] for each in found["steps"]].count(step) == len(words)
    assert ("steps" in found["cautions"]) == (scene in ("escalator", "stile", "step"))


@pytest.mark.parametrize("scene", ["past its door", "same floor"])
def test_a_lift_that_she_only_passes_is_not_named(
    shared_db: psycopg.Connection, scene: str
) -> None:
    assert "lift" not in json.dumps(walk(shared_db, scene))


def test_she_rides_before_she_turns(shared_db: psycopg.Connection) -> None:
    assert spoken(walk(shared_db, "corner")) == ["Take the lift, then turn right onto High Walk"]


@pytest.mark.parametrize(
    ("language", "words"),
    [
        ("en", "Take the lift down"),
        ("de", "Mit dem Aufzug nach unten fahren"),
        ("es", "Baja en el ascensor"),
        ("fr", "Descendez par l’ascenseur"),
        ("hi", "लिफ़्ट से नीचे जाएँ"),
        ("pt", "Desça de elevador"),
    ],
)
def test_the_way_back_leads_down(shared_db: psycopg.Connection, language: str, words: str) -> None:
    assert spoken(walk(shared_db, "floors", language, is_back=True)) == [words]
