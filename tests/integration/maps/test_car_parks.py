"""A way inside a car park is isolated like a tunnel, and closes with the car park."""

import pytest

from ops.loading.streets import command as osm
from tests.support.sketch import Sketch

AISLE = "highway=service|service=parking_aisle"
FOOTWAY = "highway=footway"
STOREYS = "amenity=parking|parking=multi-storey"
UNDERGROUND = "amenity=parking|parking=underground"
# The tags of an area, those of a way through it, and whether that way is inside a car park.
SCENES = [
    (f"{STOREYS}|building=parking", f"{AISLE}|covered=yes|level=0", True),
    (STOREYS, "highway=service", True),
    ("building=parking", FOOTWAY, True),
    ("building=parking", f"{AISLE}|level=2", True),
    ("amenity=parking|building=yes", AISLE, True),
    (UNDERGROUND, AISLE, True),
    (UNDERGROUND, f"{FOOTWAY}|layer=-1", True),
    (f"{UNDERGROUND}|building=apartments", f"{FOOTWAY}|covered=yes", True),
    ("amenity=parking|location=underground", AISLE, True),
    (UNDERGROUND, FOOTWAY, False),
    (UNDERGROUND, "highway=service", False),
    (STOREYS, "highway=residential", False),
    (STOREYS, f"{FOOTWAY}|footway=sidewalk", False),
    (STOREYS, f"{FOOTWAY}|bridge=yes|layer=3", False),
    ("amenity=parking|parking=surface", AISLE, False),
    ("amenity=parking|building=roof", AISLE, False),
    ("amenity=parking|parking=rooftop|building=retail", AISLE, False),
]
WITHOUT_OUTLINE = [
    (f"{AISLE}|layer=-1", 1),
    (f"{AISLE}|covered=yes", 1),
    (f"{AISLE}|indoor=yes", 1),
    (f"{AISLE}|covered=no", 0),
    (f"{FOOTWAY}|covered=yes", 0),
]
FACTS = """
select case when isolation_reason = 'tunnel' then isolation else 0 end,
    exists(select from core.road_closures as c where c.edge_id = e.edge_id)
from core.road_edges as e where name = %s
"""


@pytest.fixture(scope="module")
def town(shared_database, tmp_path_factory):
    """Draw lit ways of 200 m that leave one street. Most of each lies in its scene's area."""
    sketch = Sketch()
    ways = [(area, way) for area, way, _ in SCENES] + [("", way) for way, _ in WITHOUT_OUTLINE]
    sketch.way("highway=residential", *((200 * n, 0) for n in range(len(ways))))
    for n, (area, way) in enumerate(ways):
        sketch.way(f"{way}|lit=yes|name=Way {n}", (200 * n, 0), (200 * n, 200))
        if area:
            sketch.box(f"{area}|opening_hours=07:00-20:00", 200 * n - 30, 45, 200 * n + 30, 185)
    sketch.way(f"{FOOTWAY}|lit=yes|name=Along the wall", (0, 0), (29, 45), (29, 145))
    path = sketch.write(tmp_path_factory.mktemp("map") / "town.osm")
    osm.load(shared_database, path, "Town", "Europe/London")


@pytest.mark.parametrize(("area", "way", "is_inside"), SCENES)
def test_only_the_ways_inside_are_isolated_and_closed(town, shared_db, area, way, is_inside):
    name = f"Way {SCENES.index((area, way, is_inside))}"
    [(share, closes)] = shared_db.execute(FACTS, [name])
    assert share >= 0.5 if is_inside else share == 0
    assert share < 1 or "service" in way, "Outside, only a service road is isolated."
    assert closes == is_inside


@pytest.mark.parametrize(("way", "share"), WITHOUT_OUTLINE)
def test_a_covered_aisle_needs_no_outline(town, shared_db, way, share):
    name = f"Way {len(SCENES) + WITHOUT_OUTLINE.index((way, share))}"
    assert shared_db.execute(FACTS, [name]).fetchone()[0] == share


def test_a_path_along_the_wall_is_outside(town, shared_db):
    assert shared_db.execute(FACTS, ["Along the wall"]).fetchall() == [(0, False)]
