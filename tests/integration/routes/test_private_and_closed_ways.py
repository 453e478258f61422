"""Private, closed and open ways, from the import of a map to the walks of both searches."""

import json
import math
from datetime import date, timedelta
from typing import Any

import psycopg
import pytest

from ops.loading.streets import command as osm
from routing.engine import Engine
from tests.support.osm_text import node, way, write_text
from tests.support.postgres import owners_conninfo
from tests.support.route_engine import by_engine, by_postgresql, known

Point = tuple[int, int]
Scene = list[tuple[str, list[Point]]]
FIRST = (date.today().replace(day=1) + timedelta(65)).replace(day=1)
STREET, PATH, HOURS = "highway=residential", "highway=footway", "|opening_hours=09:00-18:00"
DRIVE, GATE = f"{STREET}|access=private|name=Manor Drive", "barrier=gate|access=private"
ACROSS = [(0, 0), (50, 0), (150, 0), (250, 0), (300, 0)]
ROUND = (STREET, [(0, 0), (0, 300), (300, 300), (300, 0)])
FENCE = [(50, 0), (50, -99), (250, -99), (250, 0), (250, 99), (50, 99), (50, 0)]
SQUARE = "highway=pedestrian|area=yes"


def works(first: int, last: int, form: str = "%Y %b %d") -> Scene:
    dates = "-".join(format(FIRST + timedelta(day), form) for day in (first, last))
    return [ROUND, (f"{PATH}|foot:conditional=no @ ({dates})", ACROSS)]


def door(tags: str) -> Scene:
    return [ROUND, (PATH, ACROSS), (tags, [(150, 0)])]


def grounds(tags: str, through: str = PATH) -> Scene:
    return [ROUND, (through, ACROSS), (tags + HOURS, FENCE)]


def area(tags: str, through: str = PATH) -> Scene:
    return [ROUND, (through, ACROSS), (tags, FENCE)]


def gates(tags: str, through: str = PATH) -> Scene:
    return [ROUND, (through, ACROSS), (tags, [(50, 0)]), (tags, [(250, 0)])]


def short_cut(tags: str) -> Scene:
    return [ROUND, (tags, ACROSS)]


# A scene lists ways and tagged nodes, in metres. Most have a short cut of 300 m, and 900 m round.
FOR_CUSTOMERS = {
    "turnstiles with a fee": gates("barrier=turnstile|fee=yes|foot=yes"),
    "doors for customers": gates("entrance=yes|access=customers"),
    "ticket booths": gates("barrier=toll_booth"),
    "way for customers": short_cut(f"{PATH}|access=private;customers"),
    "no through way on foot": short_cut(f"{PATH}|foot=destination"),
    "toll path": short_cut(f"{PATH}|toll=yes"),
    "garden with a fee": area("leisure=garden|fee=yes"),
    "zoo with a fee": grounds("tourism=zoo|fee=yes", f"{PATH}|foot=yes"),
    "park with a price": area("leisure=park|fee=0.50 EUR"),
    "zoo": area("tourism=zoo", f"{PATH}|foot=yes"),
    "theme park": area("tourism=theme_park"),
    "building site": area("landuse=construction"),
    "camp site": area("tourism=camp_site|access=customers", "highway=service"),
    "private hospital": area("amenity=hospital|barrier=fence|access=private"),
}
FOR_RESIDENTS = {
    "barracks": [*gates("barrier=gate", "highway=service"), ("landuse=military", FENCE)],
    "street of a base": area("military=base", STREET),
    "prison with an address": area("amenity=prison|addr:housenumber=1"),
    "private fence": area("barrier=fence|access=private"),
    "private garden with hours": grounds("leisure=garden|access=private"),
    "closed factory": area("landuse=industrial|access=no", "highway=service"),
    "gated estate": area("landuse=residential|residential=gated", STREET),
    "for members": short_cut(f"{PATH}|access=members"),
}
OPEN_MONTHS = {
    f"{PATH}|seasonal=winter": {1},
    f"{PATH}|seasonal=spring;summer;autumn": {4, 7},
    f"{PATH}|seasonal=May-Oct": {7},
    f"{PATH}|seasonal=yes": {1, 4, 7},
    f"{PATH}|surface=ice|seasonal=yes": {1},
    f"{PATH}|foot:conditional=no @ winter": {4, 7},
    f"{PATH}|access=no|access:conditional=yes @ (summer)": {7},
    f"{STREET}|ice_road=yes": {1},
    f"{STREET}|winter_road=yes": {1},
}
IN_SUMMER = {
    "summer gate": door("barrier=gate|seasonal=summer"),
    "summer gate with hours": door("barrier=gate|seasonal=summer" + HOURS),
    "summer park": area("leisure=park|seasonal=spring;summer"),
    "summer zoo with hours": grounds("tourism=zoo|fee=no|seasonal=May-Oct"),
}
CLOSED = {
    **FOR_CUSTOMERS,
    **FOR_RESIDENTS,
    "impassable": short_cut(f"{PATH}|impassable=yes"),
    "for farms and forests": short_cut("highway=track|access=agricultural;forestry"),
    "private road": [ROUND, (DRIVE, ACROSS)],
    "for residents": [ROUND, (f"{PATH}|foot=residents", ACROSS)],
    "two gates": [ROUND, (STREET, ACROSS), (GATE, [(50, 0)]), (GATE, [(250, 0)])],
    "private gate": door(GATE),
    "private door": door("entrance=yes|access=private"),
    "emergency exit": door("entrance=emergency"),
    "closed door": door("entrance=service|access=no"),
    "locked door": door("door=hinged|locked=yes"),
    "cycle path without walkers": [ROUND, ("highway=cycleway|foot=no", ACROSS)],
    "bridleway": [ROUND, ("highway=bridleway", ACROSS)],
}
CLOSED_AT_NIGHT = {
    "free zoo": grounds("tourism=zoo|fee=no"),
    "service road of a theme park": grounds("tourism=theme_park|fee=no", "highway=service"),
    "walled castle": grounds("historic=castle|barrier=wall"),
    "mall": grounds("shop=mall|building=retail", "highway=corridor"),
    "school with a gate": [*grounds("amenity=school"), ("barrier=gate", [(50, 0)])],
    "end of a long path": [
        *door(""),
        ("tourism=zoo|fee=no" + HOURS, [(9, -50), (60, -50), (60, 50), (9, 50), (9, -50)]),
    ],
    "door": door("door=hinged|locked:conditional=yes @ (18:00-09:00)"),
    "cycle path with hours": [
        ROUND,
        ("highway=cycleway|access:conditional=no @ (18:00-09:00)", ACROSS),
    ],
}
OPEN = {
    "toll road": gates("barrier=toll_booth|fee=yes", f"{STREET}|toll=yes"),
    "no through road for cars": short_cut(f"{STREET}|access=destination"),
    "customers and walkers": short_cut("highway=service|access=customers|foot=yes"),
    "car park": area("amenity=parking|fee=yes|barrier=fence", "highway=service"),
    "public path over a range": area("landuse=military", f"{PATH}|foot=designated"),
    "main road through a base": area("landuse=military", "highway=tertiary"),
    "bridge over a base": area("landuse=military", f"{PATH}|bridge=yes"),
    "open fortress": area("landuse=military|foot=yes"),
    "passage under a museum": area("tourism=museum|building=yes|fee=yes|access=customers"),
    "path along a base": [
        *short_cut(PATH),
        ("landuse=military", [(50, 1), (250, 1), (250, -99), (50, -99), (50, 1)]),
    ],
    "garden for a donation": area("leisure=garden|fee=donation"),
    "price of nothing": short_cut(f"{PATH}|toll=no|charge=0.00 EUR"),
    "street through a building site": area("landuse=construction", STREET),
    "sidewalk in a building site": area("landuse=construction", f"{PATH}|footway=sidewalk"),
    "public path in a building site": area("landuse=construction", f"{PATH}|foot=yes"),
    "seasonal bollard": door("barrier=bollard|seasonal=Dec 24"),
    "seasonal marsh": area("leisure=nature_reserve|natural=wetland|seasonal=Dec 24"),
    "main entrance": door("entrance=main"),
    "cycle path": [ROUND, ("highway=cycleway", ACROSS)],
    "open campus": grounds("amenity=university"),
    "hospital": grounds("amenity=hospital|barrier=fence"),
    "passage under a shop": grounds("shop=books|building=yes"),
    "bridge over a zoo": grounds("tourism=zoo", f"{PATH}|bridge=yes"),
    "street through a zoo": grounds("tourism=zoo", STREET),
    "door beside a sidewalk": [
        ROUND,
        (f"{PATH}|footway=sidewalk", ACROSS),
        ("entrance=emergency", [(150, 0)]),
    ],
}
SCENES: dict[str, Scene] = {
    # Squares come first, because their paths change with the rounding of their coordinates.
    "promenade": [(SQUARE, [(0, 0), (0, 400), (30, 400), (30, -400), (0, -400), (0, 0)])],
    "bent square": [
        (SQUARE, [(0, 0), (298, 0), (298, 300), (199, 300), (199, 100), (0, 100), (0, 0)])
    ],
    **CLOSED,
    **CLOSED_AT_NIGHT,
    **OPEN,
    **IN_SUMMER,
    **{tags: short_cut(tags) for tags in OPEN_MONTHS},
    "staff gate": [*area("tourism=zoo|fee=yes"), (GATE, [(50, 0)])],
    "staff road": [ROUND, (DRIVE, ACROSS[:2]), (f"{PATH}|access=customers", ACROSS[1:])],
    "sealed base": [*gates("barrier=gate|access=no"), ("landuse=military", FENCE)],
    "dead end": [(DRIVE, ACROSS)],
    "estate": [(f"{STREET}|name=Larch Drive", ACROSS), (GATE, [(50, 0)])],
    "closed or private": [
        (f"{PATH}{HOURS}|name=Arcade", ACROSS),
        (DRIVE, ROUND[1]),
        (STREET, [(300, 0), (400, 0)]),
    ],
    "unconnected": [ROUND, (DRIVE, [(90, 100), (200, 100)])],
    "short works": works(8, 12),
    "long works": works(23, 500),
    "works in numbers": works(0, 3, "%Y-%m-%d"),
}


def position(scene: str, at: Point) -> tuple[float, float]:
    """Return a position in the Netherlands."""
    north = at[1] + 1000 * list(SCENES).index(scene)
    degree_m = 111_180 * math.cos(math.radians(52 + round(north, -3) / 111_270))
    return round(5.5 + at[0] / degree_m, 7), round(52 + north / 111_270, 7)


@pytest.fixture(scope="module")
def engine(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> Engine:
    numbers: dict[tuple[float, float], int] = {}
    tagged, ways = {}, []
    for name, scene in SCENES.items():
        for text, points in [*scene, (STREET, [(0, 0), (-400, 0), (-400, 1000)])]:
            tags = dict(tag.split("=") for tag in text.split("|") if tag)
            ids = [numbers.setdefault(position(name, at), len(numbers) + 1) for at in points]
            if len(ids) > 1:
                ways.append(way(len(ways) + 1, ids, tags))
            else:
                tagged[ids[0]] = tags
    nodes = (node(number, *at, tagged.get(number)) for at, number in numbers.items())
    path = write_text(tmp_path_factory.mktemp("access") / "scenes.osm", *nodes, *ways)
    with psycopg.connect(shared_database, autocommit=True) as connection:
        osm.load(owners_conninfo(connection), path, "Scenes", "UTC", streets_only=True)
        return known(connection)


def trip(
    scene: str, start: Point = (-10, 0), end: Point = (300, 10), at: str = "12:00", day: int = 0
) -> dict[str, Any]:
    ends = *position(scene, start), *position(scene, end)
    found = dict(zip(("from_lon", "from_lat", "to_lon", "to_lat"), ends, strict=True))
    return found | {"depart_at": f"{FIRST + timedelta(day)}T{at}Z"}


@pytest.fixture
def shortest_m(shared_db: psycopg.Connection, engine: Engine) -> Any:
    """A function that returns the length of a trip's shortest walk, if both searches agree."""

    def length(*arguments: Any, **more: Any) -> Any:
        asked = trip(*arguments, **more)
        ours, theirs = (
            [walk["properties"]["length_m"] for walk in answer["features"]]
            for answer in (by_engine(shared_db, engine, asked), by_postgresql(shared_db, asked))
        )
        assert ours == theirs
        return pytest.approx(min(ours), abs=3)

    return length


@pytest.mark.parametrize("scene", [*CLOSED, *CLOSED_AT_NIGHT, *OPEN])
def test_a_short_cut_is_taken_only_while_it_is_open_to_everybody(shortest_m, scene) -> None:
    assert shortest_m(scene) == (900 if scene in CLOSED else 320)
    assert shortest_m(scene, at="20:30") == (320 if scene in OPEN else 900)


@pytest.mark.parametrize("scene", ["private road", "two gates", "dead end", "estate"])
def test_residents_take_the_entrance_that_suits_their_walk(shortest_m, scene) -> None:
    assert shortest_m(scene, (-10, 0), (230, 0)) == 240
    assert shortest_m(scene, (230, 0), (-10, 0)) == 240


@pytest.mark.parametrize("scene", [*FOR_CUSTOMERS, *FOR_RESIDENTS])
def test_a_place_within_grounds_is_reached(shared_db, shortest_m, scene) -> None:
    assert shortest_m(scene, (-10, 0), (230, 0)) == 240
    assert shortest_m(scene, (230, 0), (-10, 0)) == 240
    query = """
        select core.is_for_residents(c, st_point(%s, %s, 4326), st_point(%s, %s, 4326))
        from core.cities as c
    """
    [[is_no_help]] = shared_db.execute(query, position(scene, (150, 0)) + position(scene, (-99, 0)))
    assert is_no_help is (scene in FOR_RESIDENTS)


@pytest.mark.parametrize("scene", ["staff gate", "staff road"])
def test_a_visitor_is_led_to_the_entrance_for_visitors(shortest_m, scene) -> None:
    assert shortest_m(scene, end=(150, 0)) == 1060


def test_grounds_without_a_way_in_keep_their_ways(shortest_m) -> None:
    assert shortest_m("sealed base", (120, 0), (180, 0)) == 60


def test_opening_hours_bind_customers_but_not_residents(shared_db, shortest_m) -> None:
    assert shortest_m("private garden with hours", end=(150, 0), at="23:00") == 160
    with pytest.raises(psycopg.Error, match="closed"):
        by_postgresql(shared_db, trip("zoo with a fee", end=(150, 0), at="23:00"))


@pytest.mark.parametrize("scene", OPEN_MONTHS)
def test_a_way_is_taken_only_in_its_season(shortest_m, scene) -> None:
    for month in (1, 4, 7):
        day = (date(FIRST.year + 1, month, 15) - FIRST).days
        assert shortest_m(scene, day=day) == (320 if month in OPEN_MONTHS[scene] else 900), month


@pytest.mark.parametrize("scene", IN_SUMMER)
def test_gates_and_grounds_keep_their_season_and_their_hours(shortest_m, scene) -> None:
    january, july = ((date(FIRST.year + 1, month, 15) - FIRST).days for month in (1, 7))
    assert shortest_m(scene, day=january) == 900
    assert shortest_m(scene, day=july) == 320
    assert shortest_m(scene, day=july, at="20:30") == (900 if "hours" in scene else 320)


def test_a_walker_at_the_mouth_of_a_private_road_is_no_resident(shortest_m) -> None:
    assert shortest_m("private road", (0, 0)) == 890
    assert shortest_m("private road", (6, 1)) == 890


@pytest.mark.parametrize(
    ("scene", "step", "spoken"),
    [
        ("private road", "Continue onto Manor Drive (private)", "ollow the private way"),
        ("dead end", "Continue onto Manor Drive (private)", "ollow the private way"),
        ("estate", "Continue onto Larch Drive, through a private gate", "through the private gate"),
    ],
)
def test_directions_say_once_what_is_private(shared_db, engine, scene, step, spoken) -> None:
    asked = trip(scene, (-100, 0), (230, 0)) | {"guidance": "true"}
    walk = by_postgresql(shared_db, asked)["features"][0]["properties"]
    assert walk["steps"][-1]["instruction"] == step
    private = [step for step in walk["steps"] if "private" in step["instruction"]]
    assert private == [step for step in walk["steps"] if step["is_private"]]
    assert len(private) == 1
    assert "private" in walk["cautions"]
    maneuvers = [each["maneuver"] for each in walk["guidance"]["legs"][0]["steps"]]
    assert json.dumps(maneuvers).count(spoken) == 1


@pytest.mark.parametrize("wish", [{"depart_at": f"{FIRST}T23:00Z"}, {"avoid": ["Arcade"]}])
def test_a_private_road_is_no_way_round(shared_db, engine, wish) -> None:
    asked = trip("closed or private", end=(390, 0)) | wish
    assert by_engine(shared_db, engine, asked) is None
    with pytest.raises(psycopg.Error, match="The only way there"):
        by_postgresql(shared_db, asked)


def test_a_private_road_is_no_way_round_from_inside_a_circle(shared_db, engine) -> None:
    asked = trip("closed or private", end=(390, 0)) | {"avoid": ["Arcade"]}
    house = {"lon": asked["from_lon"], "lat": asked["from_lat"], "radius_m": 30}
    assert by_engine(shared_db, engine, asked | {"keep_away": [house]}) is None


def test_the_engine_leads_a_resident_home_from_inside_a_circle(shared_db, engine) -> None:
    asked = trip("private road", end=(150, 0))
    asked |= {"keep_away": [{"lon": asked["from_lon"], "lat": asked["from_lat"], "radius_m": 30}]}
    [walk] = by_engine(shared_db, engine, asked)["features"]
    assert "private" in walk["properties"]["cautions"]


def test_no_walk_ends_on_a_private_way_that_nothing_leads_to(shortest_m) -> None:
    assert shortest_m("unconnected", end=(90, 100)) == 110


@pytest.mark.parametrize(("start", "is_listed"), [((-50, 0), False), ((150, 0), True)])
def test_only_residents_reach_a_private_road(shared_db, engine, start, is_listed) -> None:
    query = "select core.reachable_safely(st_point(%s, %s, 4326), 5, %s)::text"
    [[answer]] = shared_db.execute(query, [*position("private road", start), f"{FIRST}T12:00Z"])
    assert ("Manor Drive" in answer) is is_listed
    assert json.loads(answer)["features"][0]["properties"]["streets_m"] > 700


@pytest.mark.parametrize(
    ("scene", "closed", "opened"),
    [
        ("short works", [8, 10, 12], [3, 7, 13, 17, 374]),
        ("long works", [23, 200, 500], [22, 501, 800]),
        ("works in numbers", [0, 3], [-1, 4]),
    ],
)
def test_works_close_a_way_by_the_day(shortest_m, scene, closed, opened) -> None:
    for day in closed + opened:
        assert shortest_m(scene, day=day) == (900 if day in closed else 320), day
    assert shortest_m(scene, day=closed[0] - 1, at="23:58") == 900


@pytest.mark.parametrize(
    ("scene", "start", "most_m"), [("promenade", (28, 0), 65), ("bent square", (250, 299), 530)]
)
def test_a_walk_from_the_far_side_of_a_square_crosses_it(shortest_m, scene, start, most_m) -> None:
    assert shortest_m(scene, start, (-10, 0)).expected < most_m


def test_a_german_cycle_path_is_not_for_walkers(db, tmp_path) -> None:
    nodes = [node(n, 10 + n / 1000, 51) for n in (1, 2, 3)]
    ways = way(1, [1, 2], {"highway": "footway"}), way(2, [2, 3], {"highway": "cycleway"})
    path = write_text(tmp_path / "town.osm", *nodes, *ways)
    assert osm.load(owners_conninfo(db), path, "Town", dry_run=True).edges == 1
