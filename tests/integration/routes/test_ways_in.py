"""Walks end at the front door, begin where the walker stands, and find houses by their postcode."""

from datetime import date

import psycopg
import pytest

from ops.loading.streets import command as osm
from tests.support.postgres import owners_conninfo
from tests.support.sketch import Sketch, degrees, metres
from tests.support.walk_ends import ask, point_of, position, search

FAR = (0, -300)
HOUSE = "building=house|addr:street=Maple Street|addr:housenumber="


def draw() -> Sketch:
    """Draw Maple Street along y = 0, an alley along y = 36, and a towpath along y = -130."""
    t = Sketch()
    t.way("highway=residential|name=Maple Street|name:cy=Stryd Masarn", (0, 0), (3000, 0))
    t.way("highway=residential|name=First Avenue", FAR, (0, -130), (0, 0), (0, 36), (0, 300))
    t.way("highway=service|service=alley|lit=no", (0, 36), (2900, 36))
    t.way("highway=path|name=Towpath", (0, -130), (2900, -130))
    for x in (100, 200, 300, 400):
        t.box(f"{HOUSE}{x}", x - 5, 20, x + 5, 34)
    t.node("entrance=main", (203, 20))
    t.node("entrance=yes", (200, 34))
    t.node("entrance=emergency", (300, 34))
    t.node("entrance=service", (302, 34))
    t.node("entrance=yes", (400, 34))
    t.node("entrance=yes", (404, 20))
    t.box("building=yes", 495, 15, 505, 33)
    t.node("addr:street=MAPLE ST.|addr:housenumber=500", (500, 30))
    t.node("addr:street=Stryd Masarn|addr:housenumber=550", (550, 30))
    t.box("building=yes", 595, 22, 605, 33)
    t.node("entrance=yes", (600, 22))
    t.box("building=terrace", 650, 15, 750, 33)
    t.node("entrance=main", (655, 15))
    for x in (660, 740):
        t.node(f"addr:street=Maple Street|addr:housenumber={x}", (x, 28))
    t.box("amenity=hospital|building=yes|name=County Hospital", 140, -120, 260, -20)
    t.node("entrance=main", (180, -20))
    t.box("amenity=school|name=Hill School", 340, -125, 460, -20)
    t.box("building=school", 350, -50, 380, -30)
    t.node("entrance=main", (360, -30))
    t.node("railway=station|name=Deep Cross", (600, -110))
    t.node("railway=subway_entrance", (640, -8))
    t.node("railway=station|name=Central", (850, -110))
    t.box("building=train_station", 830, -60, 890, -10)
    t.node("entrance=main", (870, -10))
    lines = ["barrier=wall", "railway=rail", "waterway=canal", "railway=rail|bridge=yes"]
    for n, tags in enumerate([*lines, "railway=tram", "barrier=fence"]):
        t.way(tags, (950 + 200 * n, -120), (1050 + 200 * n, -120))
    t.node("barrier=gate", (2005, -120))
    t.way("barrier=hedge", (2195, -120), (2205, -120))
    t.box("barrier=fence", 2380, -120, 2420, -100)
    t.way("highway=footway", (2600, -15), (2620, -15))
    t.way("highway=footway", (20, 200), (200, 200))
    t.way("highway=residential|name=Chapel Road", (0, 300), (0, 600))
    t.way("highway=residential|name=Chapel Road", (3000, 0), (3000, 600))
    for x, number, postcode in [(10, 12, "ZZ2 4AB"), (2990, 12, "ZZ8 7XY"), (2950, 14, "400")]:
        address = f"addr:street=Chapel Road|addr:housenumber={number}"
        t.node(f"{address}|addr:postcode={postcode}", (x, 400))
    t.node("addr:street=Chapel Road|addr:housenumber=20", (10, 500))
    t.node("addr:street=Chapel Road|addr:housenumber=20|addr:postcode=21231-1234", (2990, 500))
    for street, y in [("Mill Lane", 520), ("Kiln Lane", 560)]:
        t.node(f"addr:street={street}|addr:housenumber=7|addr:postcode=ZZ2 5CD", (30, y))
    t.box(f"{HOUSE}800", 795, 20, 805, 34)
    t.node("entrance=yes", (800, 34))
    t.box(f"{HOUSE}850", 845, 20, 855, 34)
    t.node("entrance=home", (850, 34))
    t.box("building=house", 895, 20, 905, 34)
    t.node("addr:street=Maple Street|addr:housenumber=900", (900, 18))
    t.box(f"{HOUSE}950", 945, 10, 955, 22)
    for x, postcode in [(1000, "13480-100"), (1100, "6721 AB"), (1200, "ZZ3 3AA; ZZ3 3AB")]:
        t.node(f"addr:postcode={postcode}|addr:housenumber=1", (x, 400))
    t.node("addr:street=Maple Street|addr:housenumber=3|addr:postcode=ZZ5 5AA", (2800, 8))
    draw_grounds(t)
    return t


def draw_grounds(t: Sketch) -> None:
    """Draw grounds between Long Road along y = 600 and Back Lane along y = 800."""
    t.way("highway=residential|name=Long Road", *[(x, 600) for x in range(0, 2900, 100)])
    t.way("highway=residential|name=Back Lane", (0, 600), (0, 800), (2800, 800))
    t.way("highway=footway", (200, 600), (200, 610), (200, 740))
    campus = "amenity=university|barrier=fence|opening_hours=08:00-18:00"
    t.way(campus, (200, 610), (300, 610), (300, 790), (100, 790), (100, 610), (200, 610))
    t.node("barrier=gate", (200, 610))
    t.box("building=dormitory|name=Pine House", 180, 740, 230, 770)
    t.box("building=yes|name=Ivy Hall", 480, 650, 620, 700)
    for x, door in [(500, "entrance=main|opening_hours=06:00-21:00"), (600, "entrance=yes")]:
        t.way("highway=footway", (x, 600), (x, 650))
        t.node(door, (x, 650))
    for x in (900, 1200, 1500):
        t.way("highway=service|access=private", (x, 600), (x, 750))
    t.box("building=house|addr:street=Long Road|addr:housenumber=9", 890, 753, 910, 770)
    t.box(
        "building=yes|amenity=police|name=Sage Police|addr:street=Back Lane", 1180, 750, 1220, 792
    )
    t.node("entrance=yes|access=private", (1200, 750))
    t.node("shop=convenience|name=Manor Shop|opening_hours=24/7", (1505, 700))
    t.way("highway=residential|access:conditional=no @ (20:00-06:00)", (2700, 600), (2700, 720))
    t.box("building=house", 2705, 700, 2715, 720)
    t.way("highway=residential|name=Night Close", (1800, 600), (1800, 610), (1800, 750))
    t.node("barrier=gate|access:conditional=private @ (22:00-06:00)", (1800, 610))


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database, tmp_path_factory):
    file = draw().write(tmp_path_factory.mktemp("ways_in") / "town.osm")
    with psycopg.connect(shared_database) as connection:
        osm.load(owners_conninfo(connection), file, "Doorton")


def walk(db, start, end):
    return ask(db, "safe_routes(%s, %s, %s, %s)", *position(db, start), *position(db, end))


ENDS = {
    "the street of the address": ("100 Maple Street", (100, 0)),
    "coordinates in the house": ((102, 29), (102, 0)),
    "the main entrance": ("200 Maple Street", (203, 0)),
    "no emergency exit": ("300 Maple Street", (300, 0)),
    "the front one of two doors": ("400 Maple Street", (404, 0)),
    "an abbreviated street of a point in the house": ((498, 25), (498, 0)),
    "another name of the street": ((550, 30), (550, 0)),
    "the side that the door faces": ((600, 29), (600, 0)),
    "her own door in a terrace": ("660 Maple Street", (655, 0)),
    "not the neighbour's door": ("740 Maple Street", (740, 0)),
    "a large building": ("County Hospital", (180, 0)),
    "grounds": ("Hill School", (360, 0)),
    "an underground station": ("Deep Cross", (640, 0)),
    "the hall of a station": ("Central", (870, 0)),
    "no back door in an alley": ("800 Maple Street", (800, 0)),
    "no back door of a home either": ("850 Maple Street", (850, 0)),
    "an address just before the house": ((900, 28), (900, 0)),
    "a long driveway": ("9 Long Road", (900, 750)),
    "no door for staff": ("Sage Police", (1200, 800)),
    "the alley": ((100, 35), (100, 36)),
    "a wall": ((1000, -110), (1000, 0)),
    "a railway": ((1200, -110), (1200, 0)),
    "a canal": ((1400, -110), (1400, 0)),
    "a viaduct": ((1600, -110), (1600, -130)),
    "tram rails": ((1800, -110), (1800, -130)),
    "a gate": ((2000, -110), (2000, -130)),
    "a short hedge": ((2200, -110), (2200, -130)),
    "a yard without a mapped gate": ((2400, -110), (2400, -130)),
}


@pytest.mark.parametrize(("place", "end"), ENDS.values(), ids=ENDS)
def test_a_place_is_entered_and_left_by_its_way_in(shared_db, place, end):
    assert end == point_of(walk(shared_db, FAR, place), -1)
    assert end == point_of(walk(shared_db, place, FAR), 0)


def test_a_walker_whose_position_drifts_into_the_back_wall_stays_in_the_alley(shared_db):
    assert point_of(walk(shared_db, (100, 33), FAR), 0) == (100, 36)


def test_a_pin_just_behind_a_house_means_the_house_only_as_a_destination(shared_db):
    assert point_of(walk(shared_db, FAR, (950, 24)), -1) == (950, 0)
    assert point_of(walk(shared_db, (950, 24), FAR), 0) == (950, 36)


def test_a_walker_is_not_moved_into_unconnected_grounds(shared_db):
    assert point_of(walk(shared_db, (0, 120), (200, 200)), 0) == (0, 120)


def test_the_answer_says_if_an_end_is_far_from_what_was_asked(shared_db):
    assert "begins 110 m from" in walk(shared_db, (1000, -110), FAR)["notice"]
    assert "ends 110 m from" in walk(shared_db, FAR, (1000, -110))["notice"]
    home = walk(shared_db, FAR, "200 Maple Street")
    assert "asked for" not in home["notice"]
    assert home["end_distance_m"] == pytest.approx(27, abs=1)


def test_help_is_reached_at_its_entrance(shared_db):
    place = ask(shared_db, "help_nearby(%s, %s)", *degrees((80, 0)))["places"][0]
    assert place["length_m"] == pytest.approx(100, abs=2)
    assert place["end_distance_m"] == pytest.approx(73, abs=1)
    assert metres((place["lon"], place["lat"])) == pytest.approx((200, -70), abs=1)


def test_the_reachable_area_does_not_begin_on_a_loose_piece_of_path(shared_db):
    area = ask(shared_db, "reachable_safely(%s, %s, 5)", *degrees((2610, -14)))["features"][0]
    assert area["properties"]["streets_m"] > 200


@pytest.mark.parametrize(
    ("query", "kind", "place"),
    [
        ("12 Chapel Road, ZZ8 7XY", "address", (2990, 400)),
        ("zz2 4ab chapel rd 12", "address", (10, 400)),
        ("12 Chapel Road ZZ8", "address", (2990, 400)),
        ("12 ZZ8 7XY", "address", (2990, 400)),
        ("flat 2, 12 ZZ8 7XY", "address", (2990, 400)),
        ("ZZ8 7XY, UK", "postcode", (2990, 400)),
        ("CEP 13.480-100", "postcode", (1000, 400)),
        ("D-21231", "postcode", (2990, 500)),
        ("6721", "postcode", (1100, 400)),
        ("ZZ8 7X", "postcode", (2990, 400)),
        ("ZZ8 7XY", "postcode", (2990, 400)),
        ("zz87xy doorton", "postcode", (2990, 400)),
        ("Chapel Road ZZ8 7XY", "street", (3000, 300)),
        ("21231", "postcode", (2990, 500)),
        ("20 Chapel Road, Doorton 21231-9999", "address", (2990, 500)),
        ("400 Maple Street", "address", (400, 27)),
        ("Maple Street, ZZ5 5AA", "street", (2800, 0)),
        ("MD 21231", "postcode", (2990, 500)),
        ("Doorton MD 21231", "postcode", (2990, 500)),
        ("21231-6721", "postcode", (2990, 500)),
        ("ZZ3 3AB", "postcode", (1200, 400)),
    ],
)
def test_a_postcode_is_found_and_chooses_among_houses(shared_db, query, kind, place):
    found = search(shared_db, query)
    assert (found["kind"], found["notice"]) == (kind, None)
    assert metres((found["lon"], found["lat"])) == pytest.approx(place, abs=2)


@pytest.mark.parametrize(
    ("query", "kind", "notice"),
    [
        ("Maple Street ZZ5 3QQ", "street", "does not have the postcode ZZ5 3QQ"),
        ("Maple Street ZZ2 5CD", "street", "ZZ2 5CD is elsewhere"),
        ("3 Maple Street ZZ8 7XY", "address", "the postcode ZZ5 5AA, not ZZ8 7XY"),
    ],
)
def test_a_postcode_that_does_not_match_says_so(shared_db, query, kind, notice):
    found = search(shared_db, query)
    assert (found["kind"], found["missing_house_number"]) == (kind, None)
    assert notice in found["notice"]


@pytest.mark.parametrize(("query", "number"), [("99 ZZ8 7XY", "99"), ("ZZ8 7XY 400", "400")])
def test_a_postcode_without_that_house_says_so(shared_db, query, number):
    found = search(shared_db, query)
    assert (found["kind"], found["missing_house_number"]) == ("postcode", number)


def test_a_number_that_a_postcode_has_twice_says_so(shared_db):
    assert "more than one street" in search(shared_db, "7 ZZ2 5CD")["notice"]


@pytest.mark.parametrize(
    ("place", "by_day", "at_night"),
    [
        ("Pine House", (200, 740), (200, 610)),
        ("Ivy Hall", (500, 650), (600, 650)),
        ((2710, 710), (2700, 710), (2700, 600)),
        ((1805, 700), (1800, 700), (1800, 700)),
    ],
)
def test_a_walk_ends_where_she_can_get_in_at_that_hour(shared_db, place, by_day, at_night):
    ends = *degrees((0, 600)), *position(shared_db, place)
    call = "safe_routes(%s, %s, %s, %s, depart_at => %s)"
    for hour, end in [(12, by_day), (23, at_night)]:
        assert end == point_of(ask(shared_db, call, *ends, f"{date.today()}T{hour}:00Z"), -1)


@pytest.mark.parametrize(("start", "is_listed"), [((1450, 600), False), ((1500, 660), True)])
def test_a_shop_in_an_estate_is_help_only_for_those_inside(shared_db, start, is_listed):
    places = ask(shared_db, "help_nearby(%s, %s)", *degrees(start))["places"]
    assert ("Manor Shop" in [place["name"] for place in places]) is is_listed


def test_a_courtyard_without_a_way_is_left_through_the_door(shared_db):
    block = """
    insert into core.ways_in (city_id, main_doors, doors, geom)
    select city_id, d, d, st_difference(st_expand(p, 0.0007), st_expand(p, 0.0005))
    from core.cities, st_point(%s, %s, 4326) as p, st_translate(p, 0, -0.0007) as d
    """
    with shared_db.transaction(force_rollback=True):
        shared_db.execute(block, degrees((2200, 700)))
        assert point_of(walk(shared_db, (2210, 740), FAR), 0) == (2200, 600)


def test_a_public_passage_is_no_part_of_the_destination(shared_db):
    block = """
    insert into core.map_features (city_id, layer, kind, min_zoom, geom)
    select 1, 'buildings', 'building', 15,
        st_expand(st_transform(st_point(%s, %s, 4326), 3857), 200)
    """
    inside = """
    select st_intersects(w.building_m, st_transform(st_point(%s, %s, 4326), 32630))
    from core.with_door(json_populate_record(null::core.watches, json_build_object(
        'destination_m', st_transform(st_point(%s, %s, 4326), 32630)::text))) as w
    """
    home = degrees((2500, 680))
    with shared_db.transaction(force_rollback=True):
        shared_db.execute(block, home)
        for y, is_inside in [(603, False), (580, True)]:
            assert shared_db.execute(inside, degrees((2500, y)) + home).fetchone() == (is_inside,)
