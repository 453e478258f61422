"""Main roads and their crossings, from the import of an OSM file to walks and their directions."""

import json
from typing import Any

import psycopg
import pytest

from ops.loading.streets import command as osm
from tests.support.osm_text import node, way, write_text
from tests.support.postgres import owners_conninfo

DAY, NIGHT = "2026-06-01 13:00+03", "2026-12-25 23:30+02"
HOMES = {"highway": "residential", "name": "Homes Street"}
MAIN = {"highway": "primary", "name": "Main Road"}
FAST = MAIN | {"maxspeed": "50 mph"}
ROUND = [(0, 0), (0, 60), (800, 60), (800, 0)]
BENT = [(0, 0), (400, 80), (800, 0)]
OTHER = HOMES | {"name": "Other Street"}
ACROSS = [(400, -200), (400, 0), (400, 200)]
STRAIGHT = [(0, 0), (400, 0), (800, 0)]
SCENES: dict[str, list[tuple[list[tuple[int, int]], dict[str, str]]]] = {
    # Each scene lists ways and tagged nodes, in metres. Its walk leads from (0, 0) to (800, 0).
    "junction": [(STRAIGHT, HOMES), (ACROSS, MAIN)],
    "two carriageways, closed to walkers": [
        ([(0, 0), (400, 0), (420, 0), (800, 0)], HOMES),
        (ACROSS, {"highway": "trunk", "ref": "A 7", "foot": "no"}),
        ([(420, 200), (420, 0), (420, -200)], {"highway": "trunk", "ref": "A 7", "foot": "no"}),
    ],
    "staggered junction": [
        ([(0, 0), (400, 0)], HOMES),
        ([(400, 12), (800, 0)], HOMES),
        ([(400, -200), (400, 0), (400, 12), (400, 200)], MAIN),
    ],
    "widely staggered junction": [
        ([(0, 0), (400, 0)], HOMES),
        ([(400, 55), (800, 0)], HOMES),
        ([(400, -200), (400, 0), (400, 55), (400, 200)], MAIN),
    ],
    "same side": [
        ([(0, 0), (385, 0), (385, 60)], HOMES),
        ([(415, 60), (415, 0), (800, 0)], HOMES),
        ([(300, 60), (385, 60), (415, 60), (500, 60)], MAIN),
    ],
    "bridge": [(STRAIGHT, HOMES), ([(400, -200), (400, 200)], MAIN | {"bridge": "yes"})],
    "two main roads": [(STRAIGHT, MAIN | {"name": "Long Road"}), (ACROSS, MAIN)],
    "fast road": [(STRAIGHT, FAST), (ROUND, OTHER)],
    "fast road with a sidewalk": [(STRAIGHT, FAST | {"sidewalk": "both"}), (ROUND, OTHER)],
    "slip road": [(STRAIGHT, {"highway": "primary_link"}), (ROUND, OTHER)],
    "only a fast road": [(STRAIGHT, FAST)],
    "only a trunk road": [(STRAIGHT, {"highway": "trunk", "ref": "A 7", "maxspeed": "60 mph"})],
    "slip road of a motorway": [(STRAIGHT, HOMES), (ACROSS, {"highway": "motorway_link"})],
    "no crossing, and a long way round": [
        *((STRAIGHT, HOMES), (ACROSS, MAIN), ([(400, 0)], {"crossing": "no"})),
        ([(0, 0), (400, 600), (800, 0)], OTHER),
    ],
    "lights": [
        *((STRAIGHT, HOMES), (BENT, OTHER), ([(400, -200), (400, 0), (400, 80)], MAIN)),
        ([(400, 80), (400, 200)], MAIN),
        ([(400, 80)], {"highway": "traffic_signals"}),
    ],
    "crossing without markings": [
        *((STRAIGHT, HOMES), (ACROSS, MAIN)),
        ([(400, 0)], {"highway": "crossing", "crossing": "unmarked"}),
    ],
    "no crossing": [
        *((STRAIGHT, HOMES), (ACROSS, MAIN), ([(400, 0)], {"crossing": "no"})),
        ([(0, 0), (400, 300), (800, 0)], OTHER),
    ],
    "lights beyond two carriageways": [
        ([(0, 0), (400, 0), (420, 0), (800, 0)], HOMES),
        ([(0, 0), (400, 390), (420, 390), (800, 0)], OTHER),
        *(([(x, -200), (x, 0), (x, 390), (x, 500)], MAIN | {"foot": "no"}) for x in (400, 420)),
        ([(400, 390)], {"highway": "traffic_signals"}),
    ],
    "mouth of a slip road": [
        *((STRAIGHT, HOMES), (BENT, OTHER)),
        ([(300, -100), (400, 0)], {"highway": "primary_link"}),
    ],
    "ramp or unlit street": [
        *(([(0, 0), (270, 0)], HOMES), ([(530, 0), (800, 0)], HOMES)),
        ([(270, 0), (530, 0)], {"highway": "primary_link"}),
        ([(0, 0), (0, 60), (800, 60), (800, 0)], OTHER | {"lit": "no"}),
    ],
    "path behind buildings": [
        *((STRAIGHT, {"highway": "path"}), ([(0, 0), (0, 90), (800, 90), (800, 0)], OTHER)),
        *(([(x, -10)], {"addr:housenumber": "1"}) for x in range(0, 801, 20)),
    ],
    "lit path": [
        ([(0, 0), (0, -500), (800, -500), (800, 0)], {"highway": "path", "lit": "yes"}),
        ([(0, 0), (0, 600), (800, 600), (800, 0)], OTHER),
    ],
    "bars": [
        *((STRAIGHT, HOMES | {"lit": "yes"}), (BENT, OTHER | {"lit": "yes"})),
        *(([(x, 90 - abs(x - 400) // 5)], {"amenity": "bar"}) for x in range(240, 600, 40)),
    ],
}


def position(scene: int, x: int, y: int) -> tuple[float, float]:
    return round(24 + x / 78_850, 7), round(45 + (y + 2000 * scene) / 111_130, 7)


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    numbers: dict[tuple[float, float], int] = {}
    tagged, ways = {}, []
    for n, scene in enumerate(SCENES.values()):
        for points, tags in [*scene, ([(0, 0), (-400, 0), (-400, 2000)], HOMES)]:
            ids = [numbers.setdefault(position(n, *at), len(numbers) + 1) for at in points]
            if len(ids) > 1:
                ways.append(way(len(ways) + 1, ids, tags))
            else:
                tagged[ids[0]] = tags
    nodes = (node(number, *at, tagged.get(number)) for at, number in numbers.items())
    path = write_text(tmp_path_factory.mktemp("traffic") / "scenes.osm", *nodes, *ways)
    with psycopg.connect(shared_database) as connection:
        osm.load(owners_conninfo(connection), path, "Scenes")
        row = [node(n + 1, 25 + n / 100, 45) for n in range(3)]
        bare = write_text(path, *row, way(1, [1, 2], MAIN), way(2, [2, 3], HOMES))
        osm.load(owners_conninfo(connection), bare, "Without tags")


def ends_of(scene: str) -> list[float]:
    number = list(SCENES).index(scene)
    return [*position(number, 0, 0), *position(number, 800, 0)]


def ask(db: psycopg.Connection, scene: str, at: str, guidance: str = "true") -> Any:
    query = "select api.safe_routes(%s, %s, %s, %s, %s, guidance => %s)"
    return db.execute(query, [*ends_of(scene), at, guidance]).fetchone()[0]


@pytest.mark.parametrize(
    ("scene", "expected"),
    [
        ("junction", ["Cross Main Road"]),
        ("two carriageways, closed to walkers", ["Cross A 7"]),
        ("staggered junction", ["Cross Main Road"]),
        ("two main roads", ["Cross Main Road"]),
        ("slip road of a motorway", ["Cross the main road"]),
        ("no crossing", ["Cross Main Road (the map says that there is no crossing here)"]),
        ("same side", []),
        ("bridge", []),
    ],
)
def test_directions_name_each_crossing_of_a_main_road_once(
    shared_db: psycopg.Connection, scene: str, expected: list[str]
) -> None:
    [leg] = ask(shared_db, scene, DAY)["features"][0]["properties"]["guidance"]["legs"]
    said = [step["maneuver"]["instruction"] for step in leg["steps"]]
    assert [each for each in said if "cross" in each.lower()] == expected
    first = leg["steps"][0]
    for each in expected:
        assert first["bannerInstructions"][0]["primary"]["text"] == each
        assert first["voiceInstructions"][-1]["announcement"] == f"{each}."


def searched(db: psycopg.Connection, scene: str) -> list[Any]:
    """Return the shortest and the most cautious walk at night, even if they are nearly equal."""
    query = "select api.safe_routes(%s, %s, %s, %s, %s, '{0,12}') -> 'features'"
    [[features]] = db.execute(query, [*ends_of(scene), NIGHT])
    return [feature["properties"] for feature in features]


def walks(db: psycopg.Connection, scene: str, at: str) -> list[Any]:
    return [feature["properties"] for feature in ask(db, scene, at)["features"]]


@pytest.mark.parametrize("at", [DAY, NIGHT])
@pytest.mark.parametrize(
    ("scene", "fast_m", "crossings", "warning"),
    [
        ("fast road", 800, 0, "follows a fast road without a mapped sidewalk for 800 m"),
        ("slip road", 800, 0, "follows a fast road"),
        ("lights", 0, 1, ""),
        ("no crossing", 0, 1, "crosses Main Road where the map says that there is no crossing"),
        ("no crossing, and a long way round", 0, 1, "there is no crossing"),
    ],
)
def test_the_cautious_walk_avoids_the_traffic_that_the_shortest_reports(
    shared_db: psycopg.Connection, at: str, scene: str, fast_m: int, crossings: int, warning: str
) -> None:
    shortest, cautious = walks(shared_db, scene, at)
    assert warning in (shortest["warning"] or "")
    for parts in ([shortest], shortest["steps"], shortest["guidance"]["legs"][0]["steps"]):
        assert sum(part["fast_road_m"] for part in parts) == pytest.approx(fast_m, rel=0.02)
        assert sum(part["unmarked_crossings"] for part in parts) == crossings
    assert cautious["steps"][0]["street"] == "Other Street"
    assert (cautious["fast_road_m"], cautious["unmarked_crossings"]) == (0, 0)


def test_traffic_that_cannot_be_avoided_is_reported(shared_db: psycopg.Connection) -> None:
    for scene in ("only a fast road", "only a trunk road"):
        assert "follows a fast road" in ask(shared_db, scene, DAY)["notice"]
    for scene in ("crossing without markings", "widely staggered junction"):
        [walk] = walks(shared_db, scene, DAY)
        assert walk["unmarked_crossings"] == 1, scene


def test_a_forbidden_crossing_overrides_only_the_usual_limit_on_detours(
    shared_db: psycopg.Connection,
) -> None:
    scene = "no crossing, and a long way round"
    assert [walk["forbidden_crossings"] for walk in walks(shared_db, scene, DAY)] == [1, 0]
    query = "select api.safe_routes(%s, %s, %s, %s, %s, max_detour => 0.1)"
    answer = shared_db.execute(query, [*ends_of(scene), DAY]).fetchone()[0]
    assert [walk["properties"]["forbidden_crossings"] for walk in answer["features"]] == [1]


def test_a_rated_route_reports_its_fast_roads_and_that_its_risk_is_unknown(
    shared_db: psycopg.Connection,
) -> None:
    line = ask(shared_db, "fast road", DAY)["features"][0]["geometry"]
    rated = shared_db.execute("select api.route_safety(%s, %s)", [json.dumps(line), DAY])
    [(answer,)] = rated
    assert (answer["risk"], answer["fast_road_m"]) == (None, pytest.approx(800, rel=0.05))
    assert "risk is unknown" in answer["notice"]
    assert "follows a fast road" in answer["notice"]


def test_a_map_without_speeds_or_sidewalks_says_so_on_main_roads(
    shared_db: psycopg.Connection,
) -> None:
    query = "select api.safe_routes(%s, 45, %s, 45, %s) ->> 'notice'"
    on_main_road, among_homes = (
        shared_db.execute(query, [lon, lon + 0.008, DAY]).fetchone()[0] for lon in (25.001, 25.011)
    )
    assert "no speed limits" in on_main_road
    assert "no speed limits" not in among_homes
    assert "no speed limits" not in ask(shared_db, "two main roads", DAY)["notice"]


def test_a_road_with_a_sidewalk_is_not_fast(shared_db: psycopg.Connection) -> None:
    [walk] = walks(shared_db, "fast road with a sidewalk", DAY)
    assert (walk["fast_road_m"], walk["warning"]) == (0, None)


def test_two_carriageways_are_not_worth_twice_the_detour(shared_db: psycopg.Connection) -> None:
    # The lights cost 330 m more. One road is worth 240 m, and two carriageways 300 m.
    [walk] = walks(shared_db, "lights beyond two carriageways", DAY)
    assert walk["unmarked_crossings"] == 1


def test_the_mouth_of_a_slip_road_is_avoided_but_not_called_a_crossing(
    shared_db: psycopg.Connection,
) -> None:
    shortest, cautious = searched(shared_db, "mouth of a slip road")
    assert (shortest["unmarked_crossings"], cautious["steps"][0]["street"]) == (0, "Other Street")


def test_a_long_slip_road_is_worse_than_an_isolated_street(shared_db: psycopg.Connection) -> None:
    assert walks(shared_db, "ramp or unlit street", NIGHT)[-1]["fast_road_m"] == 0


def test_a_crossing_is_worth_a_similar_detour_whatever_the_risk(
    shared_db: psycopg.Connection,
) -> None:
    query = """
        select (core.link_cost(l, %(risk)s, 12, false) - l.length_m * per_m) / per_m
        from core.road_links as l inner join core.road_edges as e using (edge_id)
        cross join lateral (select 1 + 12 * %(risk)s) as p (per_m)
        where e.highway = 'residential' and (e.road_contacts[1]).crossing = 'unmarked'
        order by edge_id limit 1
    """
    calm, risky = (shared_db.execute(query, {"risk": risk}).fetchone()[0] for risk in (0.0, 0.5))
    assert 0.6 * calm < risky <= calm


def test_after_dark_the_search_prefers_a_street_with_bars(shared_db: psycopg.Connection) -> None:
    assert searched(shared_db, "bars")[-1]["steps"][0]["street"] == "Other Street"


@pytest.mark.parametrize("scene", ["lit path", "path behind buildings"])
def test_after_dark_company_counts_for_more_than_lamps(
    shared_db: psycopg.Connection, scene: str
) -> None:
    assert walks(shared_db, scene, NIGHT)[-1]["steps"][0]["street"] == "Other Street"
