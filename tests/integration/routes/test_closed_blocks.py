"""Walks and help where a layer closes ways."""

import json

import psycopg
import pytest

from common.system.paths import REPOSITORY
from tests.support.layer_town import EAST, NIGHT, WEST, load_town, replace, shape, sketch, trip
from tests.support.postgres import conninfo
from tests.support.route_engine import by_engine, by_postgresql, known
from tests.support.sketch import degrees

FLOOD = {"geom": shape((200, 0)), "level": -1, "name": "Flooded"}
SCAFFOLDING = {"geom": shape((100, 300)), "name": "Scaffolding"}
DISTRICT = {"geom": shape((-50, -350), (420, -350), (420, 450), (-50, 450), (-50, -350))}
ALWAYS = {"opening_hours": "24/7"}
BLOCK = {"geom": shape((20, 290), (180, 290), (180, 310), (20, 310), (20, 290)), "name": "Fair"}


@pytest.fixture(scope="module")
def town(shared_database, tmp_path_factory):
    drawn = sketch()
    drawn.way("highway=service|name=Back Alley", (0, 300), (0, 340), (200, 340))
    drawn.way("highway=residential|name=Bridge Lane", EAST, (450, 0))
    drawn.way("highway=residential|name=Far Close", (450, 0), (600, 0))
    drawn.way("highway=residential|name=Island Street", (-400, 0), (-400, 100))
    drawn.node("amenity=bar|name=Bar|opening_hours=24/7", (395, 290))
    load_town(shared_database, tmp_path_factory.mktemp("map"), drawn)


@pytest.fixture
def dba(town, shared_database):
    """A session whose changes are undone after the test."""
    with psycopg.connect(shared_database) as db, db.transaction(force_rollback=True):
        yield db


def named(walk):
    return [(each["relation"], each["name"], each["street"]) for each in walk["closures"]]


def shortest(answer):
    return answer["features"][0]["properties"]


def help_at(db, point):
    lon, lat = degrees(point)
    return by_postgresql(db, {"lon": lon, "lat": lat, "at": NIGHT}, "help_nearby")


@pytest.mark.parametrize(
    ("door", "corner"),
    [((20, 295), (0, 300)), ((60, 315), (0, 300)), ((130, 295), (200, 300))],
    ids=["near the corner", "with an alley behind", "nearer to the other corner"],
)
def test_a_walk_to_a_closed_block_ends_at_its_corner_and_says_so(dba, door, corner):
    replace(dba, "works", "closures", SCAFFOLDING)
    answer = by_postgresql(dba, trip(WEST, door))
    end = answer["features"][0]["geometry"]["coordinates"][-1]
    assert end == pytest.approx(degrees(corner), abs=1e-5)
    assert answer["end_obstacle"] == "closed"
    assert named(shortest(answer))[0] == ("ends_at", "Scaffolding", "North Street")
    assert "ends at a closure: North Street (Scaffolding)." in answer["notice"]


def test_a_walk_to_a_street_behind_a_closure_ends_at_that_and_not_at_an_earlier_one(dba):
    replace(dba, "works", "closures", FLOOD, {"geom": shape((430, 0)), "name": "Bridge works"})
    answer = by_postgresql(dba, trip(WEST, (580, 0)))
    assert answer["end_distance_m"] == pytest.approx(180, abs=2)
    walk = shortest(answer)
    assert named(walk) == [
        ("ends_at", "Bridge works", "Bridge Lane"),
        ("goes_round", "Flooded", "Underpass"),
    ]
    to_the_closure = shortest(by_postgresql(dba, trip(WEST, EAST)))
    assert walk["allowed_s"] > to_the_closure["allowed_s"] + 120


def test_a_walker_inside_a_closure_gets_the_way_to_a_door_in_it(dba):
    replace(dba, "works", "closures", BLOCK)
    answer = by_postgresql(dba, trip((80, 300), (110, 300)))
    assert shortest(answer)["length_m"] == pytest.approx(30, abs=1)
    assert named(shortest(answer)) == [("passes", "Fair", "North Street")]


def test_a_route_names_only_the_closures_that_change_it(dba):
    replace(dba, "works", "closures", FLOOD | {"ends_at": "2027-01-09"}, SCAFFOLDING)
    assert named(shortest(by_postgresql(dba, trip(WEST, EAST)))) == [
        ("goes_round", "Flooded", "Underpass")
    ]
    for unchanged in (trip(WEST, EAST, "2027-01-10T12:00Z"), trip(WEST, (0, 300))):
        assert named(shortest(by_postgresql(dba, unchanged))) == []


@pytest.mark.parametrize(
    ("points", "closures"),
    [
        ([WEST, EAST], [("passes", "Flooded", "Underpass")]),
        ([(200, -300), (200, 300)], []),
        ([WEST, (180, 0)], []),
    ],
    ids=["through it", "across it", "up to it"],
)
def test_a_rated_route_names_the_closures_that_it_passes(dba, points, closures):
    replace(dba, "works", "closures", FLOOD)
    route = {"type": "LineString", "coordinates": [degrees(point) for point in points]}
    answer = by_postgresql(dba, {"route": json.dumps(route), "at": NIGHT}, "route_safety")
    assert named(answer) == closures
    assert ("Flooded" in answer["notice"]) == bool(closures)


@pytest.mark.parametrize(("phone", "first"), [((5, 30), "help_point"), ((5, -290), "bar")])
def test_a_help_point_without_hours_comes_first_if_it_is_much_nearer(dba, phone, first):
    replace(dba, "help", "help", {"geom": shape(phone)})
    assert help_at(dba, WEST)["places"][0]["kind"] == first


def test_help_is_listed_if_no_walk_reaches_it(dba):
    replace(dba, "help", "help", {"geom": shape((-400, 0)), "name": "Phone"})
    [place] = help_at(dba, WEST)["places_without_walk"]
    assert (place["name"], place["distance_m"]) == ("Phone", pytest.approx(400, abs=5))


def test_help_is_found_inside_a_closed_district(dba):
    close = "select ops.replace_layer('Town', 'works', 'closures', %s, p_may_close_much => true)"
    dba.execute(close, [json.dumps([DISTRICT])])
    replace(dba, "help", "help", {"geom": shape((590, 0)), "name": "Outside", **ALWAYS})
    answer = help_at(dba, WEST)
    assert [place["name"] for place in answer["places_without_walk"]] == ["Outside"]
    [place] = answer["places"]
    assert named(place["walk"]["properties"])[0][0] == "passes"


def test_the_engine_names_the_same_closures(db, tmp_path):
    load_town(conninfo(db), tmp_path)
    replace(db, "works", "closures", FLOOD, SCAFFOLDING)
    db.commit()
    engine = known(db)
    for asked in (trip(WEST, EAST), trip(WEST, EAST) | {"step_free": True}, trip(WEST, (60, 305))):
        answer = by_engine(db, engine, asked)
        assert answer == by_postgresql(db, asked)
        assert named(shortest(answer))


def test_the_upgrade_isolates_the_lit_alleys_of_a_stored_map(dba):
    lamps = [{"geom": shape((x, 104))} for x in range(5, 400, 30)]
    replace(dba, "lamps", "lamps", *lamps)
    streets = "select e::text, l::text from core.road_edges as e"
    streets += " inner join core.road_links as l using (edge_id) order by edge_id"
    right = dba.execute(streets).fetchall()
    dba.execute(
        """
        update core.road_edges set isolation = 0, isolation_reason = null where is_lit;
        update core.road_links set night_penalty = 0, base_penalty = 0
        where base_penalty > 0
        """
    )
    assert dba.execute(streets).fetchall() != right
    [migration] = (REPOSITORY / "migrations").glob("*_lit_ways_stay_isolated.sql")
    dba.execute(migration.read_bytes())
    assert dba.execute(streets).fetchall() == right
