"""A walker's pace, step-free walks and places to keep away from, in both searches."""

from typing import Any

import psycopg
import pytest
from shapely import Point
from shapely.geometry import shape

from ops.loading.streets import command as osm
from routing.engine import Engine
from tests.support.osm_text import node, way, write_text
from tests.support.postgres import owners_conninfo
from tests.support.route_engine import by_engine, by_postgresql, known

At = tuple[int, int]
Json = dict[str, Any]
STREET, PATH, STEPS = "highway=residential|surface=asphalt", "highway=footway", "highway=steps"
ACROSS = [(0, 0), (150, 0), (300, 0)]
ROUND = (STREET, [(0, 0), (0, 300), (300, 300), (300, 0)])
BEYOND = (STREET, [(300, 0), (400, 0)])
SHOP = "amenity=pharmacy|name=Beyond|opening_hours=24/7"
NOON = "2030-06-03T12:00Z"

# A scene lists ways and tagged nodes, in metres. Most have a short cut of 300 m, and 900 m round.
BARRIERS = {
    "steps": [ROUND, (STEPS, ACROSS), (SHOP, [(305, 10)])],
    "escalator": [ROUND, (f"{STEPS}|conveying=yes", ACROSS)],
    "unfit": [ROUND, (f"{PATH}|wheelchair=no", ACROSS)],
    "stile": [ROUND, (PATH, ACROSS), ("barrier=stile", [(150, 0)])],
    "one step": [ROUND, (PATH, ACROSS), ("barrier=step", [(150, 0)])],
    "kerb": [ROUND, (PATH, ACROSS), ("barrier=kerb|kerb=raised", [(150, 0)])],
}
SCENES = {
    **BARRIERS,
    "plain": [ROUND, (PATH, ACROSS), (SHOP, [(305, 10)])],
    "closes": [ROUND, (f"{PATH}|opening_hours=09:00-12:10", ACROSS)],
    "dead end": [(PATH, ACROSS), BEYOND, (SHOP, [(-100, 10)])],
    "two doors": [
        ROUND,
        ("building=yes", [(5, 100), (295, 100), (295, 200), (5, 200), (5, 100)]),
        ("entrance=main", [(5, 100)]),
        ("entrance=yes", [(295, 200)]),
    ],
    "only steps": [(STEPS, ACROSS), BEYOND],
    "steps or private": [(STEPS, ACROSS), (f"{STREET}|access=private", ROUND[1]), BEYOND],
    "terrace": [(STREET, ACROSS), (STEPS, [(150, 0), (150, 10)]), (PATH, [(150, 10), (150, 200)])],
    "crescents": [
        (PATH, [(0, 0), (150, 100), (300, 0)]),
        (PATH, [(0, 0), (150, -120), (300, 0)]),
        BEYOND,
    ],
    "blocked sidewalk": [
        ("highway=primary|lanes=4|maxspeed=50|sidewalk=separate", ACROSS),
        (f"{PATH}|footway=sidewalk", [(0, 0), (5, 8), (150, 8), (295, 8), (300, 0)]),
        ("barrier=kerb|kerb=raised", [(150, 8)]),
        BEYOND,
    ],
}


def position(scene: str, at: At) -> tuple[float, float]:
    north = at[1] + 1000 * list(SCENES).index(scene)
    return round(5.5 + at[0] / 68_580, 7), round(52 + north / 111_270, 7)


@pytest.fixture(scope="module", autouse=True)
def engine(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> Engine:
    numbers: dict[tuple[float, float], int] = {}
    tagged, ways = {}, []
    for name, scene in SCENES.items():
        for text, points in [*scene, (STREET, [(0, 0), (-400, 0), (-400, 1000)])]:
            tags = dict(tag.split("=") for tag in text.split("|"))
            ids = [numbers.setdefault(position(name, at), len(numbers) + 1) for at in points]
            if len(ids) > 1:
                ways.append(way(len(ways) + 1, ids, tags))
            else:
                tagged[ids[0]] = tags
    nodes = (node(number, *at, tagged.get(number)) for at, number in numbers.items())
    path = write_text(tmp_path_factory.mktemp("needs") / "scenes.osm", *nodes, *ways)
    with psycopg.connect(shared_database, autocommit=True) as connection:
        osm.load(owners_conninfo(connection), path, "Scenes", "UTC")
        return known(connection)


def trip(scene: str, start: At = (-10, 0), end: At = (300, 10)) -> Json:
    ends = *position(scene, start), *position(scene, end)
    names = "from_lon", "from_lat", "to_lon", "to_lat"
    return {**dict(zip(names, ends, strict=True)), "depart_at": NOON}


def spot(scene: str, at: At) -> Json:
    return dict(zip(("lon", "lat"), position(scene, at), strict=True))


def away(scene: str, at: At = (150, 20), radius_m: int = 50) -> Json:
    return {"keep_away": [spot(scene, at) | {"radius_m": radius_m}]}


def about(metres: float) -> Any:
    return pytest.approx(metres, abs=6)


@pytest.fixture
def walk(shared_db: psycopg.Connection, engine: Engine) -> Any:
    """A function that returns the fields of an answer and its first walk, if the searches agree."""

    def find(asked: Json, **more: Any) -> Json:
        answer = by_postgresql(shared_db, asked | more)
        assert by_engine(shared_db, engine, asked | more) == answer
        return answer | answer["features"][0]["properties"]

    return find


def test_the_pace_sets_every_duration(walk: Any) -> None:
    found = walk(trip("plain"), walking_speed_mps=0.5, guidance={"annotations": True})
    [leg] = found["guidance"]["legs"]
    steps, segments = [step["duration"] for step in leg["steps"]], leg["annotation"]["duration"]
    totals = found["duration_s"], found["guidance"]["duration"], leg["duration"]
    assert [*totals, sum(steps), sum(segments)] == [about(640)] * 5
    assert found["walking_speed_mps"] == 0.5


@pytest.mark.parametrize(
    ("minute", "speed", "metres"), [(0, 1.33, 320), (0, 0.5, 900), (6, 1.33, 900), (6, 2.5, 320)]
)
def test_the_pace_decides_what_is_open(walk: Any, minute: int, speed: float, metres: int) -> None:
    found = walk(trip("closes"), walking_speed_mps=speed, depart_at=f"2030-06-03T12:0{minute}Z")
    assert found["length_m"] == about(metres)


@pytest.mark.parametrize("speed", [0.3, 1.33])
def test_a_slow_walk_lasts_until_dark(walk: Any, shared_db: Any, speed: float) -> None:
    at = "2030-06-03T19:39Z"
    found = walk(trip("plain"), walking_speed_mps=speed, depart_at=at)
    asked = {"route": found["features"][0]["geometry"], "at": at, "walking_speed_mps": speed}
    rated = by_postgresql(shared_db, asked, "route_safety")
    assert found["is_dark"] == rated["is_dark"] == (speed < 1)


@pytest.mark.parametrize("scene", BARRIERS)
def test_a_step_free_walk_goes_round(walk: Any, scene: str) -> None:
    assert walk(trip(scene), step_free=True)["length_m"] == about(900)
    assert walk(trip(scene))["length_m"] == about(320)
    without_steps = walk(trip(scene), avoid=["the steps"])
    assert without_steps["length_m"] == about(320 if scene in ("unfit", "kerb") else 900)


def test_a_step_free_walk_says_what_the_map_does_not_know(walk: Any) -> None:
    found = walk(trip("plain"), step_free=True)
    assert found["step_free_unknown_m"] == about(300)
    assert "step_free_unknown" in found["cautions"]
    assert "the way is not known to be step-free" in found["notice"]
    assert walk(trip("steps"), step_free=True)["step_free_unknown_m"] == 0
    assert walk(trip("plain"), step_free=True, aversions=[3.0])["step_free_unknown_m"] == about(300)
    assert walk(trip("plain"))["step_free_unknown_m"] is None


@pytest.mark.parametrize("north", [7, 30])
def test_an_end_on_or_behind_steps_is_moved_and_says_so(walk: Any, north: int) -> None:
    there = walk(trip("terrace", end=(150, north)), step_free=True)
    back = walk(trip("terrace", (150, north), (-10, 0)), step_free=True)
    assert there["length_m"] == back["length_m"] == about(160)
    assert there["end_obstacle"] == back["start_obstacle"] == "steps"
    assert there["end_distance_m"] == about(north)
    via = [position("terrace", (150, north))]
    assert "from stop 1" in walk(trip("terrace"), step_free=True, via=via)["notice"]


@pytest.mark.parametrize("ends", [((-10, 0), (300, 10)), ((300, 10), (-10, 0))])
def test_a_new_engine_adds_no_turn_at_a_dead_end(shared_db: psycopg.Connection, ends: Any) -> None:
    asked = trip("terrace", *ends)
    assert by_engine(shared_db, known(shared_db), asked) == by_postgresql(shared_db, asked)


def test_a_walk_may_stay_behind_steps(walk: Any) -> None:
    found = walk(trip("terrace", (150, 30), (150, 130)), step_free=True)
    assert (found["length_m"], found["start_obstacle"]) == (about(100), None)


def test_an_old_map_avoids_steps_and_asks_for_an_import(shared_db: psycopg.Connection) -> None:
    needs, here = {"step_free": True}, spot("steps", (-10, 0))
    with shared_db.transaction(force_rollback=True):
        shared_db.execute(
            "update core.road_edges set step_barrier = null, is_step_free_known = null"
        )
        answers = [
            by_postgresql(shared_db, trip("steps") | needs),
            by_postgresql(shared_db, trip("steps") | needs, "safest_departure"),
            by_postgresql(shared_db, here | needs, "help_nearby"),
            by_postgresql(shared_db, here | needs, "reachable_safely"),
        ]
    assert all("needs a new import" in answer["notice"] for answer in answers)
    found = answers[0]["features"][0]["properties"]
    assert found["length_m"] == found["step_free_unknown_m"] == about(900)
    assert "step_free_old_map" in found["cautions"]


def test_a_step_free_walk_says_when_it_leaves_the_sidewalk(walk: Any) -> None:
    found = walk(trip("blocked sidewalk", end=(350, 0)), step_free=True)
    assert "step_free_carriageway" in found["cautions"]
    assert "For 300 m, the walk follows the carriageway" in found["notice"]
    assert "step_free_carriageway" not in walk(trip("kerb"), step_free=True)["cautions"]


@pytest.mark.parametrize(
    ("start", "end", "metres"),
    [
        ((-10, 0), (300, 10), 900),
        ((50, 0), (300, 10), 940),
        ((-10, 0), (250, 0), 960),
        ((50, 0), (250, 0), 1000),
        ((0, 0), (300, 0), 900),
        ((20, 0), (80, 0), 60),
    ],
)
def test_a_walk_keeps_away_even_on_its_own_street(
    walk: Any, start: At, end: At, metres: int
) -> None:
    found = walk(trip("plain", start, end), **away("plain"))
    assert (found["length_m"], found["keep_away_m"]) == (about(metres), 0)
    assert "inside_keep_away" not in found["cautions"]


@pytest.mark.parametrize("ends", [((120, 0), (300, 10)), ((300, 10), (120, 0))])
def test_an_end_inside_a_circle_is_reached_from_its_own_side(walk: Any, ends: Any) -> None:
    found = walk(trip("plain", *ends), **away("plain"))
    assert (found["length_m"], found["keep_away_m"]) == (about(1010), about(16))
    assert [each for each in found["cautions"] if "keep" in each] == ["inside_keep_away"]
    assert "inside an area to keep away from" in found["notice"]


@pytest.mark.parametrize(
    ("scene", "house", "metres"),
    [
        ("plain", (150, 5), 890),
        ("plain", (150, -400), 330),
        ("crescents", (150, 110), 414),
        ("crescents", (150, -130), 390),
    ],
)
def test_inside_a_circle_a_street_costs_more_the_nearer_it_passes(
    walk: Any, scene: str, house: At, metres: int
) -> None:
    end = (300, 20) if scene == "plain" else (320, 0)
    found = walk(trip(scene, end=end), **away(scene, house, 1000))
    assert [found["length_m"], found["keep_away_m"]] == [about(metres)] * 2


def test_she_is_told_if_the_only_way_out_passes_the_place(walk: Any) -> None:
    found = walk(trip("dead end", (190, 0), (-10, 0)), **away("dead end"))
    assert "approaches_keep_away" in found["cautions"]
    assert "even nearer" in found["warning"]


@pytest.mark.parametrize("ends", [((150, 150), (100, 300)), ((100, 300), (150, 150))])
def test_she_takes_a_door_outside_the_circle(walk: Any, ends: Any) -> None:
    assert walk(trip("two doors", *ends), **away("two doors", (-10, 100)))["keep_away_m"] == 0


def test_help_is_offered_with_a_warning_if_a_circle_shuts_her_in(
    shared_db: Any, engine: Engine
) -> None:
    asked = spot("dead end", (390, 0)) | away("dead end") | {"at": NOON}
    answer = by_postgresql(shared_db, asked, "help_nearby")
    assert by_engine(shared_db, engine, asked, "help") == answer
    assert "approaches_keep_away" in answer["places"][0]["walk"]["properties"]["cautions"]


def test_a_place_off_the_map_is_reported(walk: Any) -> None:
    swapped = [{"lon": 52, "lat": 5.5, "radius_m": 50}, {"lon": 93, "lat": 0, "radius_m": 50}]
    assert "outside this map" in walk(trip("plain"), keep_away=swapped)["notice"]


def test_the_engines_cached_costs_mix_nobodys_needs(walk: Any, engine: Engine) -> None:
    for _ in range(40):
        assert walk(trip("steps"), step_free=True)["length_m"] == about(900)
        assert walk(trip("plain"), step_free=True, **away("plain"))["length_m"] == about(900)
        assert walk(trip("plain"), step_free=True)["length_m"] == about(320)
        assert walk(trip("steps"))["length_m"] == about(320)
    assert {key.is_step_free for key in engine.costs.ready} == {True, False}


@pytest.mark.parametrize("function", ["safe_routes", "safest_departure"])
@pytest.mark.parametrize(
    ("asked", "argument"),
    [
        (trip("only steps", end=(390, 0)) | away("only steps", (-400, 0)), "step_free"),
        (trip("steps or private", end=(390, 0)), "step_free"),
        (trip("terrace", end=(150, 150)), "step_free"),
        (trip("dead end") | away("dead end"), "keep_away"),
        (trip("steps") | away("steps", (150, 300)), "keep_away"),
    ],
)
def test_without_a_walk_the_error_names_the_need(
    shared_db: psycopg.Connection, engine: Engine, function: str, asked: Json, argument: str
) -> None:
    asked = asked | {"step_free": True}
    with pytest.raises(psycopg.Error) as refusal:
        _ = by_engine(shared_db, engine, asked) or by_postgresql(shared_db, asked, function)
    assert (refusal.value.sqlstate, refusal.value.diag.column_name) == ("SR012", argument)


HOUSE = {"lon": 5.54321, "lat": 52.04321, "radius_m": 50}
FAULTS = [{"radius_m": 9}, {"radius_m": 1001}, {"lat": 94.4321}, {"lon": "5.54321"}, {"lon": [5]}]


@pytest.mark.parametrize(
    ("argument", "value"),
    [
        *(("walking_speed_mps", speed) for speed in (0, 0.29, 4.8, float("nan"))),
        *(("keep_away", [HOUSE | fault]) for fault in (*FAULTS, {"name": "x"}, {"lat": "\0"})),
        *(("keep_away", places) for places in ([HOUSE] * 11, HOUSE, [[HOUSE]], [None], [{}])),
    ],
)
def test_a_bad_value_is_refused_without_quoting_a_place(
    shared_db: psycopg.Connection, argument: str, value: Any
) -> None:
    with pytest.raises(psycopg.Error) as refusal:
        by_postgresql(shared_db, trip("plain") | {argument: value})
    assert (refusal.value.sqlstate, refusal.value.diag.column_name) == ("SR018", argument)
    assert "4321" not in str(refusal.value)


NEEDS = [("steps", {"step_free": True}), ("plain", away("plain"))]


@pytest.mark.parametrize(("scene", "needs"), NEEDS)
def test_departures_and_help_meet_her_needs(
    shared_db: psycopg.Connection, engine: Engine, scene: str, needs: Json
) -> None:
    for function, part, asked, entries in (
        ("safest_departure", "departures", trip(scene), "departures"),
        ("help_nearby", "help", spot(scene, (-10, 0)) | {"at": NOON}, "places"),
    ):
        slowly = asked | needs | {"walking_speed_mps": 0.5}
        answer = by_postgresql(shared_db, slowly, function)
        assert by_engine(shared_db, engine, slowly, part) == answer
        assert answer[entries][-1]["duration_s"] == about(1800)


def test_no_shop_in_a_circle_is_offered_as_help(shared_db: psycopg.Connection) -> None:
    asked = spot("plain", (-10, 0)) | away("plain", (300, 10))
    answer = by_postgresql(shared_db, asked, "help_nearby")
    assert answer["places"] == []
    assert "left out" in answer["notice"]


@pytest.mark.parametrize(
    ("scene", "needs", "east"),
    [
        *((*each, -10) for each in NEEDS),
        ("plain", {"walking_speed_mps": 0.5}, -10),
        ("steps", {"step_free": True}, 20),
        ("plain", away("plain"), 50),
        ("plain", away("plain"), 120),
    ],
)
def test_the_reachable_area_meets_her_needs(
    shared_db: psycopg.Connection, scene: str, needs: Json, east: int
) -> None:
    def reaches(at: At, **more: Any) -> bool:
        asked = spot(scene, (east, 0)) | {"minutes": 5, "at": NOON} | more
        area = by_postgresql(shared_db, asked, "reachable_safely")["features"][0]
        return bool(shape(area["geometry"]).contains(Point(position(scene, at))))

    for beyond in ((200, 0), (300, 50)):
        assert reaches(beyond)
        assert not reaches(beyond, **needs)
    assert reaches((-50, 0), **needs)
