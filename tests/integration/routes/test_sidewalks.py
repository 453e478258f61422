"""Walks keep to separately mapped sidewalks, and say where to change sides."""

import re
from typing import Any

import psycopg
import pytest

from tests.support import scenes
from tests.support.route_engine import by_postgresql
from tests.support.scenes import Scene
from tests.support.sketch import metres

XS = (-100, 0, 90, 400, 500)


def road(tags: str, has_sidewalks: bool = True) -> Scene:
    """Draw a road that passes north of the start and south of the end, with lights at x = 90."""

    def at(x: float, aside: float = 0) -> tuple[float, float]:
        return x, 60 - 0.3 * x + aside

    sidewalks = [
        (
            "highway=footway|footway=sidewalk",
            [at(x, side * (12 if x in XS else 18)) for x in sorted((*XS, 45, 250))],
        )
        for side in (-1, 1)
    ]
    return [
        (f"name=Main Road|{tags}", [at(x) for x in XS]),
        ("highway=residential|name=South Street", [(0, 0), at(0, -12), at(0)]),
        ("highway=residential|name=North Street", [at(400), at(400, 12), (400, 0)]),
        ("highway=footway|footway=crossing", [at(90, -12), at(90), at(90, 12)]),
        ("highway=crossing|crossing=traffic_signals", [at(90)]),
        *(sidewalks if has_sidewalks else []),
    ]


def junction(crossing: str) -> Scene:
    """Draw a sidewalk that crosses a second main road, by a way whose nodes have no tags."""
    sidewalk = "highway=footway|footway=sidewalk"
    return [
        ("highway=secondary|name=Main Road", [(0, 0), (200, 0), (400, 0)]),
        ("highway=secondary|name=Side Road", [(200, 0), (200, 10), (200, 90)]),
        *(("highway=traffic_signals", [(x, 0)]) for x in (0, 400)),
        (sidewalk, [(0, 0), (10, 10), (190, 10)]),
        (f"highway=footway|footway=crossing|{crossing}", [(190, 10), (200, 10), (210, 10)]),
        (sidewalk, [(210, 10), (390, 10), (400, 0)]),
    ]


SEPARATE = [
    "highway=primary|sidewalk=separate",
    "highway=secondary|sidewalk:both=separate",
    "highway=tertiary|sidewalk:left=separate|sidewalk:right=separate",
    "highway=residential|sidewalk=separate",
    "highway=primary",
]
SCENES: dict[str, Scene] = {
    **{tags: road(tags) for tags in SEPARATE},
    "marked": junction("crossing=marked"),
    "unmarked": junction("crossing=unmarked"),
    "centre line": road("highway=primary|sidewalk=both", has_sidewalks=False),
    "sidewalks not drawn": road("highway=primary|sidewalk=separate", has_sidewalks=False),
    "same side": [
        ("highway=primary|name=Main Road", [(x, 60) for x in XS]),
        *(("highway=residential", [(x, 0), (x, 60)]) for x in (0, 400)),
    ],
    "side street": [
        ("highway=tertiary|name=Main Road", [(0, 10), (200, 10), (400, 10)]),
        ("highway=footway|footway=sidewalk", [(0, 0), (200, 0), (400, 0)]),
        ("highway=residential|name=Side Street", [(200, 10), (200, 0), (200, -90)]),
    ],
}


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    scenes.load(shared_database, tmp_path_factory.mktemp("scenes"), SCENES)


def walks(db: psycopg.Connection, scene: str, at: str = "12:00", is_back: bool = False) -> Any:
    trip = scenes.trip(SCENES, scene, f"2026-01-15T{at}Z", is_back) | {"guidance": "true"}
    return [each["properties"] for each in by_postgresql(db, trip)["features"]]


def crossings(walk: dict[str, Any]) -> list[tuple[str, int]]:
    """Return the road of each announced crossing, and how many metres east it lies."""
    maneuvers = [step["maneuver"] for step in walk["guidance"]["legs"][0]["steps"]]
    return [
        (name, round(metres(each["location"])[0]))
        for each in maneuvers
        for name in re.findall(r"[Cc]ross ([^,]+)", each["instruction"])
    ]


@pytest.mark.parametrize("at", ["12:00", "23:30"])
@pytest.mark.parametrize("scene", SEPARATE)
def test_the_cautious_walk_takes_the_sidewalks_and_crosses_at_the_lights(
    shared_db: psycopg.Connection, scene: str, at: str
) -> None:
    walk = walks(shared_db, scene, at)[-1]
    line = map(metres, walk["guidance"]["geometry"]["coordinates"])
    assert [round(x) for x, y in line if round(y - 60 + 0.3 * x) % 1000 == 0] == [90]
    assert crossings(walk) == [("Main Road", 90)]
    assert walk["advantages"] == ["less_traffic"]


@pytest.mark.parametrize("is_back", [False, True])
@pytest.mark.parametrize("scene", ["centre line", "sidewalks not drawn", SEPARATE[0]])
def test_a_walk_along_the_centre_line_is_told_to_cross_at_the_lights(
    shared_db: psycopg.Connection, scene: str, is_back: bool
) -> None:
    walk = walks(shared_db, scene, is_back=is_back)[0]
    assert crossings(walk) == [("Main Road", 90)]
    assert not any(step["unmarked_crossings"] for step in walk["guidance"]["legs"][0]["steps"])


@pytest.mark.parametrize("scene", ["same side", "side street"])
def test_a_walk_that_keeps_its_side_is_not_told_to_cross(
    shared_db: psycopg.Connection, scene: str
) -> None:
    assert crossings(walks(shared_db, scene)[-1]) == []


@pytest.mark.parametrize(("scene", "unmarked"), [("marked", 0), ("unmarked", 1)])
def test_a_sidewalk_crosses_a_main_road_as_its_crosswalk_is_tagged(
    shared_db: psycopg.Connection, scene: str, unmarked: int
) -> None:
    walk = walks(shared_db, scene, "23:30")[-1]
    assert crossings(walk) == [("Side Road", 200)]
    assert walk["unmarked_crossings"] == unmarked
