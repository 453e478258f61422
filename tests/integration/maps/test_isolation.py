"""Tests that an import detects sidewalks and isolated ways, and that routes take them into account.

Each test scene is a small map with coordinates in metres. All scenes are imported as one city,
placed 2 km apart.
"""

import itertools
import json
import math
import re

import psycopg
import pytest

from ops.loading.streets import command as osm
from tests.support.osm_text import multipolygon, node, way, write_text

NIGHT, DAY = "2026-12-25 23:30-06", "2026-12-25 13:00-06"
HOMES = {"highway": "residential"}
SCENES = ("land", "signs", "centre", "sidewalk", "levels", "ford", "ferry", "outlines")


def place(scene, x, y):
    east = 2000 * SCENES.index(scene) + x
    return -100 + east / (111_320 * math.cos(math.radians(40))), 40 + y / 111_035


class Drawing:
    def __init__(self):
        self.scene, self.nodes, self.parts = None, {}, []
        self._ids = itertools.count(1)

    def point(self, x, y, **tags):
        if (key := (self.scene, x, y)) not in self.nodes:
            self.nodes[key] = next(self._ids)
            self.parts.append(node(self.nodes[key], *place(*key), tags))
        return self.nodes[key]

    def line(self, *corners, **tags):
        nodes, number = [self.point(*corner) for corner in corners], next(self._ids)
        self.parts.append(way(number, nodes, tags))
        return number

    def box(self, west, south, east, north, **tags):
        corners = [(west, south), (east, south), (east, north), (west, north)]
        return self.line(*corners, corners[0], **tags)

    def text(self):
        return sorted(self.parts, key=lambda part: "nwr".index(part[1]))


def draw_land(d):
    """Draw a residential street, with ways that lead north from it through each kind of
    land use.
    """
    d.line(*[(x, 0) for x in range(0, 1300, 200)], name="Home Street", **HOMES)
    for x, tags in {
        0: {"natural": "wood"},
        200: {"landuse": "cemetery"},
        400: {"leisure": "park"},
        600: {"landuse": "industrial"},
    }.items():
        d.box(x - 60, 10, x + 60, 320, **tags)
    d.line((0, 0), (0, 300), highway="path", name="Wood Path", lit="yes")
    d.line((200, 0), (200, 300), highway="footway", name="Grave Path")
    d.line((400, 0), (400, 300), highway="footway", name="Park Path")
    d.line((600, 0), (600, 300), highway="unclassified", name="Works Road")
    d.box(610, 100, 640, 130, building="yes")
    d.line((800, 0), (800, 300), highway="footway", name="Field Path")
    d.line((1000, 0), (1000, 100), highway="service", service="alley", name="Back Alley")
    d.line((1200, 0), (1200, 300), name="Dark Street", lit="no", **HOMES)
    d.box(-700, -400, -300, -100, leisure="park")
    d.line((-680, -200), (-320, -200), highway="pedestrian", name="Promenade")
    d.line((-680, -215), (-320, -215), highway="footway", name="Promenade Path")
    d.line((-680, -300), (-320, -300), name="Park Drive", **HOMES)
    d.line((-680, -395), (-320, -395), name="Park Side", **HOMES)
    # A way round the park, 160 m longer than the way through it.
    d.line((400, 300), (400, 340), (330, 340), (330, -20), (400, 0), name="Round Road", **HOMES)


def draw_signs(d):
    """Draw ways far from any residential street, so that only other signs of life, such as shops,
    housing or lighting, can show whether they are isolated.
    """
    d.line((0, 0), (300, 0), highway="secondary", name="Empty Road")
    d.line((0, 400), (300, 400), highway="secondary", name="Shop Road")
    d.line((0, 800), (300, 800), highway="footway", name="Lit Path", lit="yes")
    d.line((900, 0), (1200, 0), highway="secondary", name="Lit Road", lit="yes")
    d.line((0, 1200), (300, 1200), highway="footway", name="Estate Path")
    for x in range(0, 320, 40):
        d.point(x, 415, shop="bakery")
        d.box(x, 1210, x + 20, 1230, building="apartments")
        d.box(x, 10, x + 20, 30, building="garage")


def draw_centre(d):
    """A grid of main streets, with neither buildings nor residential streets."""
    steps = range(0, 600, 120)
    for n in steps:
        d.line(*[(n, y) for y in steps], highway="secondary", name=f"Avenue {n}")
        d.line(*[(x, n) for x in steps], highway="tertiary", name=f"Centre Street {n}")


def draw_sidewalk(d):
    d.line((0, 0), (400, 0), name="Main Street", **HOMES)
    d.line((0, 12), (400, 12), highway="footway", footway="sidewalk")
    d.line((0, 150), (400, 150), name="Second Street", **HOMES)
    for x in (0, 400):
        d.line((x, 0), (x, 12), (x, 60), (x, 150), name=f"Side Street {x}", **HOMES)
    d.line((0, 138), (400, 138), highway="footway")
    d.line((0, 600), (400, 600), highway="primary", name="Ring Road", foot="use_sidepath", lit="no")
    d.line((0, 620), (400, 620), highway="footway", footway="sidewalk")


def draw_levels(d):
    d.line((0, 0), (0, 20), (0, 200), name="West Street", **HOMES)
    d.line((600, 0), (600, 20), (600, 200), name="East Street", **HOMES)
    d.line((0, 200), (600, 200), name="Ground Street", **HOMES)
    d.line((0, 0), (600, 0), highway="primary", name="Car Tunnel", tunnel="yes")
    d.line((0, 200), (0, 220), (600, 220), highway="footway", name="Subway", tunnel="yes")
    d.line((600, 0), (605, 0), (605, 200), highway="footway", name="Gallery", tunnel="yes")
    d.line((0, 200), (100, 180), (300, 180), (300, -300), name="Viaduct", bridge="yes", **HOMES)


def draw_ford(d):
    d.point(200, 0, ford="yes", depth="0.8")
    d.line((0, 0), (200, 0), (400, 0), highway="track", name="Ford Track")
    d.line((0, 0), (0, 100), (400, 100), (400, 0), name="Dry Street", **HOMES)


def draw_ferry(d):
    d.line((0, 0), (200, 0), name="Shore Street", **HOMES)
    d.line((800, 0), (1000, 0), name="Island Street", **HOMES)
    d.line((200, 0), (500, 50), (800, 0), route="ferry", name="Island Line")


def draw_outlines(d):
    """A wood whose outline does not close, and one whose outline crosses itself."""
    half = d.line((0, 0), (200, 0), (200, 200))
    d.parts.append(multipolygon(1, [half, 999_999], [], {"natural": "wood"}))
    d.line((0, 400), (400, 600), (400, 400), (0, 600), (0, 400), natural="wood")
    d.line((10, 500), (120, 500), highway="path", name="Knot Path")


@pytest.fixture(scope="module")
def loaded(shared_database, tmp_path_factory):
    drawing = Drawing()
    for drawing.scene in SCENES:
        globals()[f"draw_{drawing.scene}"](drawing)
    path = write_text(tmp_path_factory.mktemp("map") / "scenes.osm", *drawing.text())
    return osm.load(shared_database, path, "Scenes", "America/Chicago")


@pytest.fixture
def town(loaded, shared_db):
    return shared_db


def ask(town, scene, start, goal, at=NIGHT, **more):
    named = "".join(f", {name} => %s" for name in more)
    values = [*place(scene, *start), *place(scene, *goal), at, *more.values()]
    return town.execute(f"select api.safe_routes(%s, %s, %s, %s, %s{named})", values).fetchone()[0]


def streets(answer, n=0):
    steps = answer["features"][n]["properties"]["steps"]
    return list(dict.fromkeys(step["street"] for step in steps if step["metres"] > 1))


@pytest.mark.parametrize(
    ("name", "reason"),
    [
        ("Home Street", None),
        ("Wood Path", "woods"),
        ("Grave Path", "cemetery"),
        ("Park Path", "park"),
        ("Promenade", "park"),
        ("Promenade Path", "park"),
        ("Park Drive", "park"),
        ("Park Side", None),
        ("Works Road", "industrial"),
        ("Field Path", "away from streets"),
        ("Back Alley", "service road"),
        ("Dark Street", "unlit"),
        ("Empty Road", "far from houses"),
        ("Shop Road", None),
        ("Lit Road", "far from houses"),
        ("Lit Path", "away from streets"),
        ("Estate Path", None),
        ("Centre Street 240", None),
        ("Ring Road", "unlit"),
        ("Subway", "tunnel"),
        ("Knot Path", "woods"),
    ],
)
def test_each_way_has_the_expected_isolation_and_isolation_reason(town, name, reason):
    share, reasons = town.execute(
        """
        select sum(isolation * length_m) / sum(length_m), array_agg(distinct isolation_reason)
        from core.road_edges where coalesce(name, sidewalk_of) = %s
        """,
        [name],
    ).fetchone()
    assert reasons == [reason]
    assert share > 0.7 if reason else share == 0


def test_a_broken_outline_is_counted_and_does_no_harm(loaded):
    assert loaded.broken_areas == 1


def test_without_crime_data_a_cautious_walk_is_offered_after_dark(town):
    night = ask(town, "land", (400, 0), (400, 340))
    walks = [feature["properties"] for feature in night["features"]]
    assert [(walk["label"], walk["risk"]) for walk in walks] == [
        ("shortest", None),
        ("cautious", None),
    ]
    assert streets(night, 1) == ["Round Road"]
    assert walks[1]["isolated_m"] == 0
    assert re.search(r"shortest walk is isolated for 2\d0 m on Park Path \(park\)", night["notice"])
    day = ask(town, "land", (400, 0), (400, 340), DAY)
    assert [feature["properties"]["label"] for feature in day["features"]] == ["shortest"]


def test_a_walk_from_inside_a_park_leaves_it_by_the_nearest_way(town):
    answer = ask(town, "land", (400, 260), (330, -20), max_detour=1.0)
    assert streets(answer, -1) == ["Park Path", "Round Road"]
    assert answer["features"][-1]["properties"]["isolated_m"] < 40


def test_the_notice_mentions_a_detour_that_is_too_long_to_offer(town):
    notice = ask(town, "land", (400, 260), (330, -20))["notice"]
    assert "A longer walk of 510 m avoids most of that" in notice


def test_if_every_way_is_isolated_there_is_a_walk_and_a_notice(town):
    answer = ask(town, "signs", (0, 0), (300, 0))
    [walk] = answer["features"]
    assert walk["properties"]["label"] == "shortest, cautious"
    assert "isolated for 300 m on Empty Road (far from houses)" in answer["notice"]


def test_a_sidewalk_has_the_name_of_its_street_and_is_avoided_with_it(town):
    assert streets(ask(town, "sidewalk", (5, 13), (395, 13))) == ["Main Street"]
    assert streets(ask(town, "sidewalk", (5, 137), (395, 137))) == ["Second Street"], "untagged"
    around = ask(town, "sidewalk", (0, 60), (400, 60), avoid=["Main Street"])
    assert streets(around) == ["Side Street 0", "Second Street", "Side Street 400"]


@pytest.mark.parametrize(
    ("x", "isolated_m"),
    [(605, 160), (604.4, 160), (600, 0), (603.5, 0)],
    ids=["in the tunnel", "rounded by a polyline", "on the street", "on its unmapped sidewalk"],
)
def test_route_safety_tells_a_tunnel_from_the_street_beside_it(town, x, isolated_m):
    line = {"type": "LineString", "coordinates": [place("levels", x, y) for y in (20, 180)]}
    (rated,) = town.execute("select api.route_safety(%s, %s)", [json.dumps(line), NIGHT]).fetchone()
    assert rated["isolated_m"] == pytest.approx(isolated_m, abs=1)


def test_no_walk_takes_a_car_tunnel_or_a_deep_ford(town):
    assert "Car Tunnel" not in streets(ask(town, "levels", (0, 20), (600, 20), DAY))
    assert streets(ask(town, "ford", (0, 20), (400, 20), DAY)) == ["Dry Street"]


@pytest.mark.parametrize(
    ("start", "street"),
    [((400, 219), "Ground Street"), ((200, 181), "Ground Street"), ((300, -100), "Viaduct")],
    ids=["above a tunnel", "under a bridge", "in the middle of a bridge"],
)
def test_a_walk_starts_at_ground_level(town, start, street):
    assert streets(ask(town, "levels", start, (0, 100)))[0] == street


def test_the_error_names_the_ferry_if_it_is_the_only_connection(town):
    with pytest.raises(psycopg.DatabaseError) as refusal:
        ask(town, "ferry", (0, 0), (1000, 0))
    assert refusal.value.sqlstate == "SR012"
    assert 'the ferry "Island Line"' in refusal.value.diag.message_detail
