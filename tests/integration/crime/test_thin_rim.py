"""Streets with a few rows beyond a force's border are unknown, but a quiet district is covered."""

import random

import pytest
import shapely

from common.system.paths import REPOSITORY
from ops.loading.crimes.loading import Request, load
from tests.support.postgres import owners_conninfo

EAST, NORTH, ZONE = 600_070, 5_684_030, 32630
CITY = """
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('City', 'UTC', %s, st_envelope(st_transform(%s::geometry, 4326)))
"""
STREETS = """
insert into core.road_edges (edge_id, city_id, osm_way_id, source, target, highway,
    walkable_direction, length_m, is_connected, geom)
select s.nth, c.city_id, s.nth, 0, 0, 'residential', 0, st_length(s.geom), true,
    st_transform(s.geom, 4326)
from core.cities as c, unnest(%s::text[]::geometry[]) with ordinality as s (geom, nth)
"""
IN_DEGREES = "st_transform(%s::geometry, 4326)"
FORCE, NEIGHBOUR = shapely.box(0, 0, 1500, 1500), shapely.box(1500, 0, 3000, 1500)
BOTH = FORCE.union(NEIGHBOUR)


def ewkt(shape):
    """Return a shape, whose coordinates are metres from the town's corner, for PostGIS."""
    return f"SRID={ZONE};{shapely.affinity.translate(shape, EAST, NORTH).wkt}"


def scattered(shape, count, chance):
    west, south, east, north = shape.bounds
    while count:
        point = shapely.Point(chance.uniform(west, east), chance.uniform(south, north))
        if shape.covers(point):
            count -= 1
            yield point


class Town:
    """A grid of streets, 100 m apart, and a source that reports crimes in it."""

    def __init__(self, db, folder):
        self.db, self.path = db, folder / "crimes.csv"

    def build(self, land):
        west, south, east, north = map(int, land.bounds)
        streets = [
            shapely.LineString([(x, y), end])
            for x in range(west, east + 1, 100)
            for y in range(south, north + 1, 100)
            for end in ((x + 100, y), (x, y + 100))
        ]
        self.db.execute(CITY, [ZONE, ewkt(land)])
        self.db.execute(STREETS, [[ewkt(street) for street in streets if land.covers(street)]])

    def add_border(self, shape):
        insert = "insert into core.boundaries select city_id, 8, null, {} from core.cities"
        self.db.execute(insert.format(IN_DEGREES), [ewkt(shape)])

    def report(self, counts, seed=1):
        """Import so many crimes in each shape, and return the summary's notes."""
        chance = random.Random(seed)
        points = [p for shape, count in counts.items() for p in scattered(shape, count, chance)]
        rows = [
            f"{n},2024-03-{1 + n % 28:02},Robbery,{EAST + p.x:.1f},{NORTH + p.y:.1f}"
            for n, p in enumerate(points)
        ]
        self.path.write_text("\n".join(["id,day,kind,x,y", *rows]))
        mapping = f"id=id,time=day,category=kind,lon=x,lat=y,srid={ZONE}"
        self.db.commit()
        request = Request("City", mapping=mapping, source="police")
        summary = load(owners_conninfo(self.db), self.path, request, refreshes_risk=False)
        return " ".join(summary.notes)

    def covered_share(self, shape):
        query = "select st_area(st_intersection(st_transform(area, %s), %s::geometry))"
        [(area,)] = self.db.execute(f"{query} from core.crime_coverage", [ZONE, ewkt(shape)])
        return round(area / shape.area, 3)


@pytest.fixture
def town(db, tmp_path):
    return Town(db, tmp_path)


@pytest.mark.parametrize(("own", "stray"), [(1500, 30), (1500, 60), (1500, 167), (400, 40)])
def test_streets_beyond_the_border_are_unknown(town, own, stray):
    town.build(BOTH)
    notes = town.report({FORCE: own, NEIGHBOUR: stray})
    assert town.covered_share(FORCE.buffer(-150)) == 1
    assert town.covered_share(shapely.box(1850, 0, 3000, 1500)) == 0
    assert "too few crimes to rate the streets" in notes


@pytest.mark.parametrize("seed", [1, 2, 3])
@pytest.mark.parametrize(
    ("side", "depth", "own", "stray"),
    [
        (2500, 1500, 400, 8),
        (2500, 1500, 400, 44),
        (3500, 2500, 400, 44),
        (1500, 1000, 400, 44),
        (2500, 1000, 1500, 167),
    ],
)
def test_so_are_those_beside_a_small_source_or_in_a_narrow_rim(town, side, depth, own, stray, seed):
    force, beyond = shapely.box(0, 0, side, side), shapely.box(side, 0, side + depth, side)
    town.build(force.union(beyond))
    town.report({force: own, beyond: stray}, seed)
    assert town.covered_share(force.buffer(-150)) > 0.97
    assert town.covered_share(beyond - force.buffer(400)) < 0.02


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_a_quiet_district_inside_a_small_source_is_covered(town, seed):
    city, district = shapely.box(0, 0, 2500, 2500), shapely.box(750, 750, 1750, 1750)
    beyond = shapely.box(2500, 0, 4000, 2500)
    town.build(city.union(beyond))
    town.report({city - district: 400, district: 12, beyond: 40}, seed)
    assert town.covered_share(district) == 1
    assert town.covered_share(beyond - city.buffer(400)) < 0.02


@pytest.mark.parametrize("stray", [60, 330])
def test_a_rim_all_around_is_unknown_also_if_it_runs_off_the_map(town, stray):
    city = shapely.box(0, 0, 2000, 2000)
    town.build(shapely.box(-700, -700, 2700, 2700))
    town.report({city: 3000, city.buffer(1200).difference(city): stray})
    assert town.covered_share(city.buffer(-150)) == 1
    assert town.covered_share(shapely.box(-700, -700, 2700, 2700) - city.buffer(400)) == 0


@pytest.mark.parametrize("quiet", [40, 120])
def test_a_quiet_district_inside_the_city_is_covered(town, quiet):
    city, district = shapely.box(0, 0, 2500, 2500), shapely.box(600, 600, 1900, 1900)
    beyond = shapely.box(2500, 0, 4000, 2500)
    town.build(city.union(beyond))
    town.report({city - district: 3000, district: quiet, beyond: 200})
    assert town.covered_share(city.buffer(-150)) == 1
    assert town.covered_share(beyond - city.buffer(400)) == 0


def test_a_district_at_the_edge_with_a_third_of_the_usual_crimes_is_covered(town):
    town.build(BOTH)
    town.report({FORCE: 1500, NEIGHBOUR: 500})
    assert town.covered_share(BOTH.buffer(-150)) == 1


def test_a_small_quiet_peninsula_is_covered(town):
    city, peninsula = shapely.box(0, 0, 3500, 3500), shapely.box(3500, 1200, 4200, 1800)
    town.build(city.union(peninsula))
    town.report({city: 4000, peninsula: 18})
    assert town.covered_share(peninsula.buffer(-150)) == 1


def test_a_known_border_tells_a_quiet_district_from_the_neighbours(town):
    district = shapely.box(-1000, 0, 0, 1500)
    town.build(BOTH.union(district))
    town.add_border(FORCE.union(district))
    town.report({FORCE: 1500, district: 130, NEIGHBOUR: 180})
    assert town.covered_share(FORCE.union(district).buffer(-150)) == 1
    assert town.covered_share(shapely.box(1650, 0, 3000, 1500)) == 0


def test_the_border_of_a_county_does_not_make_its_other_towns_known(town):
    town.build(BOTH)
    town.add_border(BOTH.buffer(2000))
    town.report({FORCE: 1500, NEIGHBOUR: 150})
    assert town.covered_share(shapely.box(1850, 0, 3000, 1500)) == 0


def test_an_upgrade_takes_the_rim_off_a_stored_area(town):
    town.build(BOTH)
    town.report({FORCE: 1500, NEIGHBOUR: 60})
    town.db.execute(f"update core.crime_coverage set area = st_multi({IN_DEGREES})", [ewkt(BOTH)])
    [migration] = (REPOSITORY / "migrations").glob("*_thin_rims.sql")
    town.db.execute(migration.read_text())
    assert town.covered_share(FORCE.buffer(-150)) == 1
    assert town.covered_share(shapely.box(1850, 0, 3000, 1500)) == 0
