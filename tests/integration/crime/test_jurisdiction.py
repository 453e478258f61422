"""A source covers no neighbouring town, and `cities add` finds the city behind a name."""

import csv
import gzip
import json
import random
from datetime import date, timedelta

import pytest
import shapely
from shapely.geometry import shape

from common.settings import settings
from ops.loading.crimes.loading import Request, load
from ops.loading.feeds import maps, web
from ops.loading.streets import command as streets
from tests.support.portals import Answer, as_json, serving
from tests.support.postgres import owners_conninfo
from tests.support.shared import shared
from tests.support.small_map import STEP, write_map

RECORDED = "reviews/outside/recorded"
TOWNS = {
    "Cicero": (-87.754, 41.845),
    "Oak Park": (-87.785, 41.885),
    "Berwyn": (-87.793, 41.843),
    "Norridge": (-87.823, 41.964),
    "Evergreen Park": (-87.702, 41.721),
    "Elmwood Park": (-87.816, 41.922),
}
CITY = """
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('City', 'UTC', %s, st_makeenvelope(%s, %s, %s, %s, 4326))
"""


def recorded(name):
    with gzip.open(shared(f"{RECORDED}/{name}.json.gz")) as file:
        return json.load(file)


def covered(db, folder, places):
    """Import a crime at each place, and return the covered area."""
    rows = [f"{n},2024-03-{1 + n % 28:02},Robbery,{x},{y}" for n, (x, y) in enumerate(places)]
    (path := folder / "crimes.csv").write_text("\n".join(["id,day,kind,x,y", *rows]))
    request = Request("City", mapping="id=id,time=day,category=kind,lon=x,lat=y", source="police")
    db.commit()
    load(owners_conninfo(db), path, request, refreshes_risk=False)
    return shapely.from_wkb(db.execute("select area from core.crime_coverage").fetchone()[0])


@pytest.mark.outside
def test_chicagos_police_covers_none_of_its_neighbours(db, tmp_path):
    with gzip.open(shared(f"{RECORDED}/chicago-positions.csv.gz"), "rt") as file:
        places = [(float(r["longitude"]), float(r["latitude"])) for r in csv.DictReader(file)]
    db.execute(CITY, [32616, -87.77, 41.84, -87.769, 41.841])
    area = covered(db, tmp_path, places)
    assert [town for town, at in TOWNS.items() if area.covers(shapely.Point(at))] == []
    assert shapely.intersects_xy(area, *zip(*places, strict=True)).mean() >= 0.95

    border = shape(recorded("nominatim")["Chicago, Illinois, USA"][0]["geojson"])
    insert = (
        "insert into core.city_outlines select city_id, st_multi(%s::geometry) from core.cities"
    )
    db.execute(insert, [f"SRID=4326;{border.wkb_hex}"])
    area = covered(db, tmp_path, places)
    assert area.difference(border).area <= 0.01 * area.area
    assert shapely.intersects_xy(area, *zip(*places, strict=True)).mean() >= 0.95


def around_a_gap(gap):
    chance = random.Random(1)
    places = ((7.4 + chance.random() * 0.06, 43.68 + chance.random() * 0.05) for _ in range(2500))
    return [(round(x, 6), round(y, 6)) for x, y in places if not gap.covers(shapely.Point(x, y))]


def test_a_border_in_the_map_cuts_out_even_a_small_town(db, tmp_path):
    town = shapely.box(7.428, 43.703, 7.433, 43.707)
    db.execute(CITY, [32632, 7.4, 43.68, 7.46, 43.73])
    places = around_a_gap(town)
    assert covered(db, tmp_path, places).covers(town.centroid)
    insert = "insert into core.boundaries select city_id, 8, null, %s from core.cities"
    for border in (town, shapely.box(7.4, 43.68, 7.46, 43.73).difference(town)):
        db.execute(insert, [f"SRID=4326;{border.wkb_hex}"])
    area = covered(db, tmp_path, places)
    assert not area.covers(town.centroid)
    assert area.covers(shapely.Point(7.42, 43.7))


@pytest.mark.parametrize(("highway", "is_known"), [("residential", False), ("footway", True)])
def test_a_large_gap_is_unknown_unless_it_is_a_park(db, tmp_path, highway, is_known):
    lines = [
        ([10 * column + row for column in range(25)], {"highway": highway}) for row in range(10)
    ]
    lines.append((list(range(10)), {"highway": highway}))
    db.commit()
    file = write_map(tmp_path / "map.osm.pbf", lines, east=7.418)
    streets.load(owners_conninfo(db), file, "City")
    gap = shapely.box(7.42, 43.7 - 2 * STEP, 7.44, 43.7 + 11 * STEP)
    assert covered(db, tmp_path, around_a_gap(gap)).covers(gap.centroid) == is_known


@pytest.fixture
def server(monkeypatch):
    with serving() as running, web.connect() as client:
        monkeypatch.setattr(settings(), "geocoder_url", running.url)
        monkeypatch.setattr(settings(), "map_index_url", f"{running.url}/index-v1.json")
        yield running, client


@pytest.mark.parametrize(
    ("name", "extract"),
    [
        ("Chicago, Illinois, USA", "illinois"),
        ("London", "greater-london"),
        ("New York", "new-york"),
        ("Toronto", "ontario"),
        ("Berlin", "berlin"),
        ("Delhi", "northern-zone"),
        ("Washington", "district-of-columbia"),
        ("Brescia", "nord-ovest"),
    ],
)
@pytest.mark.outside
def test_a_recorded_answer_gives_the_city_and_its_map(server, name, extract):
    portal, client = server
    places, index = recorded("nominatim")[name], recorded("geofabrik")
    portal.trap = lambda path, _: as_json(places if path.startswith("/search") else index)
    place = maps.find_place(client, name)
    assert 111 * (place.box[3] - place.box[1]) < 70
    assert maps.smallest_map(client, place).endswith(f"/{extract}-latest.osm.pbf")


def test_an_earlier_days_map_stands_in_for_a_missing_one(server):
    portal, client = server
    dated = f"/region-{date.today() - timedelta(days=2):%y%m%d}.osm.pbf"
    files = {dated: Answer(b"map"), f"{dated}.md5": Answer(b"0" * 32)}
    portal.extracts = {"region": (None, b"")}
    portal.trap = lambda path, _: files.get(path, Answer(b"", 404))
    assert maps.probe(client, f"{portal.url}/region-latest.osm.pbf").url.endswith(dated)
