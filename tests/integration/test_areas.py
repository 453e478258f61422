"""`saferoute import areas`, and the counts that analysts get for these areas."""

import csv
import gzip
import re
import zipfile
from collections import Counter

import numpy as np
import psycopg
import pyogrio.raw
import pyproj
import pytest
import shapely

from common.system.paths import REPOSITORY
from tests.support.command import owners_environment, saferoute_here
from tests.support.shared import shared

pytestmark = pytest.mark.xdist_group("washington")

WARDS = {
    "Süd": shapely.Polygon([(-77.06, 38.89), (-77.01, 38.89), (-77.0313, 38.9207)]),
    "=Nord": shapely.Point(-77.0309, 38.9291).buffer(0.0079),
}
GRID = pyproj.Transformer.from_crs(4326, 26985, always_xy=True)
AREAS = "select layer, area, geom from analytics.areas order by 1, 2"


@pytest.fixture(scope="module")
def town(shared_database):
    with psycopg.connect(shared_database) as db:
        db.execute(
            "insert into core.cities (name, time_zone, utm_srid, walkable_bounds)"
            " values ('Town', 'UTC', 32618, st_makeenvelope(-77.1, 38.8, -77, 39, 4326))"
        )


@pytest.fixture
def run(town, shared_db):
    environment = owners_environment(shared_db)
    shared_db.execute("delete from core.areas")
    shared_db.commit()

    def run(*words, code=0):
        done = saferoute_here(*words, **environment)
        assert done.returncode == code, done.stderr
        return done.stdout + done.stderr

    return run


def save(path, shapes=None, crs="EPSG:26985", layer=None, **columns):
    shapes = list(WARDS.values()) if shapes is None else shapes
    if crs != "EPSG:4326":
        shapes = shapely.transform(shapes, GRID.transform, interleaved=False)
    columns = columns or {"OBJECTID": [1, 2], "CITY": ["Town"] * 2, "WARD_NAME": list(WARDS)}
    values = [
        np.array(each, object if isinstance(each[0], str) else None) for each in columns.values()
    ]
    kind = shapes[0].geom_type
    pyogrio.raw.write(
        path,
        shapely.to_wkb(shapes),
        values,
        list(columns),
        layer=layer,
        crs=crs,
        geometry_type=kind,
    )
    return path


@pytest.mark.parametrize("name", ["wards.geojson", "wards.gpkg", "wards.shp", "wards.zip"])
def test_wards_load_from_each_kind_of_file(run, shared_db, tmp_path, name):
    path = save(tmp_path / name.replace("zip", "shp"))
    if name.endswith("zip"):
        parts = list(tmp_path.glob("wards.*"))
        with zipfile.ZipFile(path := tmp_path / name, "w") as archive:
            for part in parts:
                archive.write(part, part.name)
            archive.writestr("codes.csv", "a,b")
    run("import", "areas", path, "--dry-run")
    assert not shared_db.execute(AREAS).rowcount
    for _ in range(2):
        assert "WARD_NAME" in run("import", "areas", path)
    found = {area: shapely.from_wkb(shape) for _, area, shape in shared_db.execute(AREAS)}
    assert found.keys() == WARDS.keys()
    assert all(found[name].hausdorff_distance(shape) < 1e-6 for name, shape in WARDS.items())
    assert "its layers are: wards" in run("cities", "remove-areas", "town", "ward", code=2)
    run("cities", "remove-areas", "town", "wards")
    assert not shared_db.execute(AREAS).rowcount


def test_an_unclear_file_asks_and_keeps_the_stored_areas(run, shared_db, tmp_path):
    run("import", "areas", save(tmp_path / "good.geojson"), "--layer", "wards")
    before = shared_db.execute(AREAS).fetchall()
    save(tmp_path / "two.gpkg", layer="beats")
    save(tmp_path / "bare.shp").with_suffix(".prj").unlink()
    flipped = shapely.transform(list(WARDS.values()), lambda points: points[:, ::-1])
    (tmp_path / "cut.geojson").write_bytes((tmp_path / "good.geojson").read_bytes()[:400])
    (tmp_path / "table.csv").write_text("name\nSüd\n")
    for path, advice in (
        (save(tmp_path / "two.gpkg", layer="tracts"), "--layer beats or --layer tracts"),
        (save(tmp_path / "a.geojson", a=["N", "S"], b=["x", "y"]), "--name a (N) or --name b (x)"),
        (save(tmp_path / "points.geojson", shapely.centroid(list(WARDS.values()))), "no polygons"),
        (save(tmp_path / "flipped.geojson", flipped, "EPSG:4326"), "longitude comes before"),
        (tmp_path / "bare.shp", ".prj"),
        (tmp_path / "cut.geojson", "cut off"),
        (tmp_path / "table.csv", "is not GeoJSON"),
    ):
        assert advice in run("import", "areas", path, "--layer", "wards", code=2)
    assert shared_db.execute(AREAS).fetchall() == before


def test_wards_are_not_named_after_their_councillors(run, shared_db, tmp_path):
    run("import", "areas", save(tmp_path / "w.geojson", ward=["1", "2\x1b"], REP_NAME=["A", "B"]))
    assert [area for _, area, _ in shared_db.execute(AREAS)] == ["1", "2\\x1b"]


def test_parts_of_one_ward_are_joined_and_a_crossed_outline_is_mended(run, shared_db, tmp_path):
    crossed = shapely.Polygon([(-77.09, 38.81), (-77.07, 38.83), (-77.07, 38.81), (-77.09, 38.83)])
    path = save(tmp_path / "w.geojson", [*WARDS.values(), crossed], ward=["1", "1", "2"])
    assert "same name" in run("import", "areas", path, "--name", "Ward")
    found = shared_db.execute("select area, st_numgeometries(geom) from analytics.areas order by 1")
    assert found.fetchall() == [("1", 2), ("2", 2)]


def test_counts_in_washington_equal_those_of_the_file(washington_db, tmp_path):
    wards = {
        "Süd": shapely.Polygon([(-77.02, 38.837), (-76.96, 38.84), (-76.9913, 38.8807)]),
        "=Nord": shapely.Point(-77.0229, 38.9501).buffer(0.0159),
    }
    path = save(tmp_path / "wards.geojson", list(wards.values()))
    assert not saferoute_here(
        "import", "areas", path, **owners_environment(washington_db)
    ).returncode
    due = Counter()
    with gzip.open(shared("data/crime/washington-dc-mpd-2012-2017.csv.gz"), "rt") as file:
        for row in csv.DictReader(file):
            if row["OFFENSE"] == "ROBBERY" and re.search("/201[3-6] ", row["START_DATE"]):
                at = GRID.transform(float(row["XBLOCK"]), float(row["YBLOCK"]), direction="INVERSE")
                due.update(name for name, ward in wards.items() if ward.covers(shapely.Point(at)))
    washington_db.execute("set role analyst; set search_path = analytics, public")
    assert min(due.values()) > 500
    years = "month between '2013-01-01' and '2016-12-01' and"
    for query in (
        "select area, count(*) from areas a, crimes_in(a.geom, '2013-01-01', '2017-01-01') where",
        f"select area, sum(crimes) from crimes_by_area_month where {years}",
        f"select area, count(*) from areas a, crimes c where st_covers(a.geom, c.geom) and {years}",
    ):
        counts = washington_db.execute(f"{query} category = 'robbery' group by 1")
        assert dict(counts.fetchall()) == due


def test_the_queries_of_the_manual_run_in_the_demo_city(demo_db):
    demo_db.execute(
        "select core.store_areas('wards', '{Centre}', array[st_expand(st_centroid(walkable_bounds),"
        " 0.01)]) from core.cities"
    )
    demo_db.execute("set role analyst; set search_path = analytics, public")
    page = (REPOSITORY / "docs/how-to/count-and-compare-crimes.md").read_text()
    for query in re.findall(r"```sql\n(.*?)```", page, re.DOTALL):
        assert demo_db.execute(query).fetchone()[1] > 0, query
