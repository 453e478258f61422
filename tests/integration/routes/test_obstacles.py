"""A walk uses the door that suits it, stays on her side of a barrier, or says that it cannot."""

from datetime import date

import psycopg
import pytest

from ops.loading.streets import command as osm
from tests.support.postgres import owners_conninfo
from tests.support.sketch import Sketch, degrees
from tests.support.walk_ends import ask, point_of, position

HOUSE = "building=house|addr:street=High Street|addr:housenumber="
BACK_DOORS = [
    *("entrance=yes", "entrance=home", "entrance=staircase"),
    *("entrance=main|level=-1", "entrance=main|locked=yes"),
]
WEST = (0, 0)


def draw() -> Sketch:
    """Draw High Street along y = 0, Back Road along y = 400, and a link every kilometre."""
    t = Sketch()
    for name, y in [("High Street", 0), ("Back Road", 400)]:
        t.way(f"highway=residential|lit=yes|name={name}", *[(x, y) for x in range(0, 8001, 100)])
    for x in range(0, 8001, 1000):
        t.way("highway=residential", (x, 0), (x, 200), (x, 400))
    t.box("building=yes|amenity=hospital|name=Grace Hospital", 400, 50, 600, 350)
    t.node("amenity=hospital|name=Church Hospital (historical)", (300, 10))
    for street, door in [(0, 50), (400, 350)]:
        t.way("highway=footway|lit=yes", (500, street), (500, door))
        t.node("entrance=main", (500, door))
    t.box("building=yes|name=Night Court", 780, 40, 820, 80)
    t.way("highway=footway", (800, 0), (800, 40))
    t.node("entrance=main|opening_hours=07:00-20:00", (800, 40))
    t.way("waterway=river", (1050, 20), (1950, 20))
    t.way("highway=residential|name=Own Lane", (1000, 200), (1300, 70), (1500, 70))
    t.box(f"{HOUSE}1", 1400, 40, 1410, 50)
    t.way("railway=rail", (2020, 15), (2980, 15))
    t.box(f"{HOUSE}131", 2500, 25, 2510, 35)
    t.box("amenity=college|barrier=fence|opening_hours=08:00-18:00", 3300, 10, 3700, 380)
    t.way("highway=footway", (3500, 0), (3500, 10), (3500, 340))
    t.node("barrier=gate", (3500, 10))
    t.box("building=dormitory|name=Abbey Hall", 3480, 342, 3520, 370)
    t.box("building=dormitory|name=Oak Hall|addr:street=Back Road", 3505, 300, 3525, 320)
    t.way("barrier=wall", (4020, 8), (4980, 8))
    t.way("highway=footway", (4000, 200), (4600, 200))
    for x, tags in [(5200, "building=yes|layer=-2"), (5700, "building=roof")]:
        t.box(tags, x - 50, -40, x + 50, 200)
        t.way("highway=footway", (x, 200), (x, 400))
        t.node("entrance=main", (x, 200))
    t.way("highway=path|lit=no", (6100, 0), (6100, 35), (6900, 35))
    for n, door in enumerate(BACK_DOORS):
        t.box(f"{HOUSE}{n + 60}", 6195 + 100 * n, 12, 6205 + 100 * n, 31)
        t.node(door, (6200 + 100 * n, 31))
    t.box("building=house", 6795, 12, 6805, 31)
    t.box("barrier=fence", 7480, 8, 7520, 40)
    t.box(f"{HOUSE}75", 7495, 15, 7505, 25)
    return t


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database, tmp_path_factory):
    file = draw().write(tmp_path_factory.mktemp("obstacles") / "town.osm")
    with psycopg.connect(shared_database) as connection:
        osm.load(owners_conninfo(connection), file, "Fenceton")


def night_walk(db, start, end):
    call = "safe_routes(%s, %s, %s, %s, depart_at => %s)"
    return ask(db, call, *position(db, start), *position(db, end), f"{date.today()}T23:00Z")


ENDS = {
    "the south door": ((400, 0), "Grace Hospital", (500, 50), None),
    "the north door": ((400, 400), "Grace Hospital", (500, 350), None),
    "the door near a pin": ((400, 0), (500, 330), (500, 350), None),
    "a closed door": (WEST, "Night Court", (800, 40), "closed"),
    "her own bank": (WEST, "1 High Street", (1405, 70), None),
    "across tracks": ((2000, 0), "131 High Street", (2505, 0), "railway"),
    "a distant gate": ((3000, 0), "Abbey Hall", (3500, 0), "closed"),
    "the gate, not the fence on its street": ((3000, 0), "Oak Hall", (3500, 0), "closed"),
    "a house without an address": ((6000, 0), (6800, 24), (6800, 0), None),
    "a front garden": ((7000, 0), "75 High Street", (7500, 0), None),
    **{
        door: ((6000, 0), f"{n + 60} High Street", (6200 + 100 * n, 0), None)
        for n, door in enumerate(BACK_DOORS)
    },
}
STARTS = {
    "her side of a long wall": ((4500, 12), (4500, 200), None),
    "across tracks": ((2600, 25), (2600, 0), "railway"),
    "in a yard": ((7485, 12), (7485, 0), "fence"),
    "above an underground building": ((5200, -7), (5200, 0), None),
    "under a roof": ((5700, 8), (5700, 0), None),
}


@pytest.mark.parametrize(("start", "place", "end", "obstacle"), ENDS.values(), ids=ENDS)
def test_a_walk_ends_where_she_gets_in_or_says_why_not(shared_db, start, place, end, obstacle):
    answer = night_walk(shared_db, start, place)
    assert end == point_of(answer, -1)
    assert answer["end_obstacle"] == obstacle
    assert (obstacle or "") in answer["notice"]


@pytest.mark.parametrize(("place", "start", "obstacle"), STARTS.values(), ids=STARTS)
def test_a_walk_begins_on_her_side_or_says_that_it_does_not(shared_db, place, start, obstacle):
    answer = night_walk(shared_db, place, (4000, 0))
    assert start == point_of(answer, 0)
    assert answer["start_obstacle"] == obstacle
    assert ("barrier" in answer["notice"]) is (obstacle is not None)


def test_help_is_the_nearest_door_of_a_hospital_that_still_exists(shared_db):
    for y in (45, 355):
        (place,) = ask(shared_db, "help_nearby(%s, %s)", *degrees((500, y)))["places"]
        assert (place["name"], round(place["length_m"])) == ("Grace Hospital", 5)
