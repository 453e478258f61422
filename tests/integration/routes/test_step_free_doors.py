"""Step-free walks reach a door that she can enter, and avoid soft paths and steps on squares."""

from typing import Any

import psycopg
import pytest

from routing.engine import Engine
from tests.support import scenes
from tests.support.route_engine import by_engine, by_postgresql, known
from tests.support.scenes import Scene
from tests.support.sketch import Point, degrees, metres

Json = dict[str, Any]
NOON = "2030-06-03T12:00Z"
STREET, PATH = "highway=residential|surface=asphalt", "highway=footway|surface=asphalt"
STEPS, BAR = "highway=steps", "amenity=bar|opening_hours=24/7"
ROUND = (STREET, [(0, 0), (0, 200), (200, 200), (400, 200), (400, 0)])
DIRECT = [(0, 0), (200, 0), (400, 0)]
FRONT, BACK, INSIDE = (200, 20), (200, 180), (200, 100)


def box(tags: str, west: int, south: int, east: int, north: int) -> tuple[str, list[Point]]:
    return tags, [(west, south), (east, south), (east, north), (west, north), (west, south)]


def hospital(front: str, back: str, *approaches: str, tags: str = "") -> Scene:
    outline = [(150, 20), FRONT, (250, 20), (250, 180), BACK, (150, 180), (150, 20)]
    return [
        *(ROUND, (STREET, DIRECT), (f"building=yes|{tags}", outline), (PATH, [(200, 200), BACK])),
        *((way, [(200, 0), (200 + 5 * n, 10), FRONT]) for n, way in enumerate(approaches)),
        *((f"entrance=main|{front}", [FRONT]), (f"entrance=yes|{back}", [BACK])),
    ]


def square(*things: tuple[str, list[Point]]) -> Scene:
    outline = [(100, 0), (100, -60), (300, -60), (300, 0), (300, 67), (100, 67), (100, 0)]
    return [
        *(ROUND, (STREET, [(0, 0), (100, 0)]), (STREET, [(300, 0), (400, 0)])),
        *(("highway=pedestrian|area=yes|surface=paving_stones", outline), *things),
    ]


DOORS = {
    "steps at the main door": (hospital("", "", STEPS), BACK, None),
    "main door unfit": (hospital("wheelchair=no", "", PATH), BACK, None),
    "main door with a step": (hospital("step_count=2", ""), BACK, None),
    "a step on the entrance": (hospital("entrance:step_count=3", ""), BACK, None),
    "main door limited": (hospital("wheelchair=limited", "wheelchair=yes"), BACK, None),
    "only the side door known": (hospital("", "wheelchair=designated"), BACK, None),
    "both doors fit": (hospital("wheelchair=yes", "wheelchair=yes"), FRONT, None),
    "nothing known": (hospital("", ""), FRONT, None),
    "a ramp beside the steps": (hospital("", "", STEPS, PATH), FRONT, None),
    "fit door for the staff": (hospital("", "wheelchair=yes|access=private"), FRONT, None),
    "no door fit": (hospital("wheelchair=no", "wheelchair=no"), BACK, "steps"),
    "limited at best": (hospital("wheelchair=no", "wheelchair=limited"), BACK, "partly_accessible"),
    "building unfit": (hospital("", "", tags="wheelchair=no"), FRONT, "inaccessible"),
}
AVOIDED = {
    "grass": [ROUND, ("highway=path|surface=grass", DIRECT)],
    "steep": [ROUND, (f"{PATH}|incline=-25 %", DIRECT)],
    "steep street": [ROUND, (f"{STREET}|incline=25%", DIRECT)],
    "cobbled street": [ROUND, ("highway=residential|surface=cobblestone", DIRECT)],
    "unfit sidewalks": [ROUND, (f"{STREET}|sidewalk:both:wheelchair=no", DIRECT)],
    "step area from side to side": square(box("area:highway=steps", 195, -60, 205, 67)),
    "wall from side to side": square(("barrier=retaining_wall", [(200, -60), (200, 67)])),
    "wide steps": square((f"{STEPS}|width=140", [(195, 0), (205, 0)])),
}
PASSED = {
    "flight": square((STEPS, [(195, 0), (205, 0)])),
    "step area": square(box(f"{STEPS}|area=yes", 195, -10, 205, 10)),
    "one long step": square(("barrier=step", [(200, -10), (200, 10)])),
}
SCENES = {
    **{name: scene for name, (scene, *_) in DOORS.items()},
    **AVOIDED,
    **PASSED,
    "steps below": square((f"{STEPS}|tunnel=yes", [(195, 0), (205, 0)])),
    "metro": [(STREET, DIRECT), ("railway=subway_entrance|entrance=yes|wheelchair=no", [FRONT])],
    "one rough sidewalk": [ROUND, (f"{STREET}|sidewalk:left:surface=gravel", DIRECT)],
    "some gravel": [
        *(ROUND, (PATH, [(0, 0), (195, 0)]), (PATH, [(205, 0), (400, 0)])),
        ("highway=path|surface=gravel", [(195, 0), (205, 0)]),
    ],
    "only grass": [("highway=path|surface=grass", DIRECT)],
}


def bars(*tags: str) -> Scene:
    row = [(f"{BAR}|name=Bar {n}|{each}", [(30 + 20 * n, 8)]) for n, each in enumerate(tags)]
    return [(STREET, DIRECT), *row]


def cellars(count: int) -> Scene:
    """Return bars without tags for wheelchairs, to whose doors steps lead, and a level one."""
    xs = [30 + 40 * n for n in range(count)]
    return [
        (STREET, [(0, 0), *((x, 0) for x in xs), (400, 0)]),
        *((STEPS, [(x, 0), (x, 10)]) for x in xs),
        *((f"{BAR}|name=Bar {n}", [(x, 10)]) for n, x in enumerate(xs)),
        (f"{BAR}|name=Bar {count}", [(390, 8)]),
    ]


NO, YES = "wheelchair=no", "wheelchair=yes"
# The first place, and the obstacle and access of the last one.
HELP = {
    "one of twelve": (bars(*[NO] * 11, YES), "Bar 11", ("inaccessible", "no")),
    "unknown before unfit": (bars(*["step_count=3"] * 11, ""), "Bar 11", ("inaccessible", "no")),
    "fit beyond the unknown": (bars(*[""] * 11, YES), "Bar 0", (None, "yes")),
    "limited": (bars(*["wheelchair=limited"] * 7, YES), "Bar 7", ("partly_accessible", "limited")),
    "none fit": (bars(*[NO] * 7), "Bar 0", ("inaccessible", "no")),
    "cellars": (cellars(7), "Bar 7", ("steps", "unknown")),
    "unfit building": (
        [*bars(*[""] * 8), box(f"building=yes|{NO}", 20, 5, 160, 20)],
        "Bar 7",
        ("inaccessible", "no"),
    ),
}
for name, (scene, *_) in HELP.items():
    SCENES |= {name: scene, f"{name}, gap": [], f"{name}, second gap": []}


@pytest.fixture(scope="module", autouse=True)
def engine(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> Engine:
    scenes.load(shared_database, tmp_path_factory.mktemp("doors"), SCENES)
    with psycopg.connect(shared_database, autocommit=True) as connection:
        return known(connection)


def at(scene: str, point: Point) -> Point:
    return degrees((point[0], point[1] + 1000 * list(SCENES).index(scene)))


@pytest.fixture
def walk(shared_db: psycopg.Connection, engine: Engine) -> Any:
    """A function that returns the fields of an answer and its first walk, if the searches agree."""

    def find(scene: str, start: Point = (0, 0), end: Point = (400, 0), **more: Any) -> Json:
        names = "from_lon", "from_lat", "to_lon", "to_lat"
        asked = dict(zip(names, (*at(scene, start), *at(scene, end)), strict=True))
        asked |= {"depart_at": NOON, "step_free": True} | more
        answer = by_postgresql(shared_db, asked)
        assert by_engine(shared_db, engine, asked) == answer
        line = answer["features"][0]["geometry"]["coordinates"]
        north = metres(at(scene, (0, 0)))[1]
        points = [(x, y - north) for x, y in map(metres, line)]
        return answer | answer["features"][0]["properties"] | {"points": points}

    return find


@pytest.mark.parametrize("scene", DOORS)
def test_she_is_led_to_the_best_door_and_told_if_it_is_unfit(walk: Any, scene: str) -> None:
    _, door, obstacle = DOORS[scene]
    found = walk(scene, end=INSIDE)
    assert found["points"][-1][1] == pytest.approx(door[1], abs=21)
    assert found["end_obstacle"] == obstacle
    assert ("The map s" in found["notice"]) == bool(obstacle)


def test_she_leaves_by_the_level_door_and_others_take_the_main_one(walk: Any) -> None:
    assert walk("steps at the main door", INSIDE)["points"][0] == pytest.approx(BACK, abs=2)
    found = walk("main door unfit", end=INSIDE, step_free=False)
    assert (found["points"][-1], found["end_obstacle"]) == (pytest.approx(FRONT, abs=2), None)


@pytest.mark.parametrize("scene", AVOIDED)
def test_she_takes_the_level_street(walk: Any, scene: str) -> None:
    found = walk(scene)
    assert (found["length_m"], found["step_free_unknown_m"]) == (pytest.approx(800, abs=5), 0)
    assert walk(scene, step_free=False)["length_m"] < 530


@pytest.mark.parametrize("scene", PASSED)
def test_she_goes_round_the_steps_of_a_square_and_is_warned(walk: Any, scene: str) -> None:
    found = walk(scene)
    assert found["length_m"] < 470
    assert max(abs(y) for _, y in found["points"]) > 10
    assert found["step_free_unknown_m"] > 190
    assert walk(scene, step_free=False)["length_m"] == pytest.approx(400, abs=3)


def test_steps_below_a_square_are_not_in_her_way(walk: Any) -> None:
    found = walk("steps below")
    assert (found["length_m"], found["step_free_unknown_m"]) == (pytest.approx(400, abs=3), 0)


def test_a_door_without_a_building_is_marked_too(walk: Any) -> None:
    assert walk("metro", end=FRONT)["end_obstacle"] == "inaccessible"


def test_a_street_with_one_rough_sidewalk_stays_open_with_a_warning(walk: Any) -> None:
    found = walk("one rough sidewalk", aversions=[0])
    assert found["step_free_unknown_m"] == pytest.approx(400, abs=3)
    assert "It may be rough or steep" in found["warning"]


def test_grass_alone_never_leaves_her_without_a_walk(walk: Any) -> None:
    assert walk("only grass")["step_free_unknown_m"] == pytest.approx(400, abs=3)


@pytest.mark.parametrize("scene", ["grass", "steep street"])
def test_she_reaches_her_own_door_and_her_neighbour_on_a_difficult_way(
    walk: Any, scene: str
) -> None:
    for start, length_m in (((0, 0), 150), ((230, 0), 80)):
        found = walk(scene, start, (150, 0))
        assert found["length_m"] == pytest.approx(length_m, abs=3)
        assert (found["start_obstacle"], found["end_obstacle"]) == (None, None)
        assert "rough or steep" in found["warning"]


def test_she_takes_a_difficult_way_if_the_other_is_barred_or_far_longer(walk: Any) -> None:
    circle = dict(zip(("lon", "lat"), at("grass", (200, 200)), strict=True), radius_m=30)
    assert walk("grass", keep_away=[circle])["length_m"] == pytest.approx(400, abs=3)
    assert walk("some gravel")["length_m"] == pytest.approx(400, abs=3)


@pytest.mark.parametrize("scene", HELP)
def test_help_prefers_places_that_she_can_enter_and_marks_the_others(
    shared_db: psycopg.Connection, engine: Engine, scene: str
) -> None:
    lon, lat = at(scene, (0, 0))
    asked = {"lon": lon, "lat": lat, "at": NOON, "step_free": True}
    answer = by_postgresql(shared_db, asked, "help_nearby")
    assert by_engine(shared_db, engine, asked, "help") == answer
    first, *_, last = places = answer["places"]
    assert len(places) == 6
    assert (first["name"], (last["end_obstacle"], last["wheelchair"])) == HELP[scene][1:]
    for_others = by_postgresql(shared_db, asked | {"step_free": False}, "help_nearby")["places"]
    assert [(p["name"], p["end_obstacle"]) for p in for_others] == [
        (f"Bar {n}", None) for n in range(6)
    ]
