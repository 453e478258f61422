"""`saferoute import areas`, and the counts that analysts get for these areas."""

import csv
import gzip
import json
import math
import re
import struct
import zipfile
from collections import Counter

import numpy as np
import psycopg
import pyogrio.raw
import pyproj
import pytest
import shapely

from common.system.paths import REPOSITORY
from ops.loading.files import shapes as shape_files
from ops.loading.files.errors import FileError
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
    run("cities", "remove-areas", "town", "wards", "--yes")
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


def square(west=-77.05, south=38.9, side=0.01):
    return [
        [west + x * side, south + y * side] for x, y in ((0, 0), (0, 1), (1, 1), (1, 0), (0, 0))
    ]


def polygon(*rings):
    return {"type": "Polygon", "coordinates": rings}


def geojson(shapes, **more):
    features = [
        {"type": "Feature", "properties": {"name": name, **more}, "geometry": shape}
        for name, shape in shapes.items()
    ]
    return json.dumps({"type": "FeatureCollection", "features": features}, ensure_ascii=False)


def tangle(points):
    return polygon((np.random.default_rng(1).random((points, 2)) / 99 + (-77.05, 38.9)).tolist())


def sizes(db):
    """Return the size of each stored area, in units of `square()`."""
    query = "select name, round(st_area(geom) * 1e6) / 100 from core.areas where st_isvalid(geom)"
    return dict(db.execute(query).fetchall())


def test_each_shape_is_repaired_or_named_with_its_fault(run, shared_db, tmp_path):
    label = {"type": "Point", "coordinates": square()[0]}
    mended = {
        "open": (polygon(square()[:-1]), 1),
        "high": (polygon([[*point, 12] for point in square()]), 1),
        "labelled": ({"type": "GeometryCollection", "geometries": [label, polygon(square())]}, 1),
        "overlap": ({"type": "MultiPolygon", "coordinates": [[square()], [square(-77.045)]]}, 1.5),
        "island as hole": (polygon(square(), square(-77.03)), 2),
        "hole first": (polygon(square(), square(-77.06, 38.89, 0.03)), 8),
        "stub": (polygon(square(), square()[:2], square()[:1]), 1),
        "text": (polygon([[str(x), str(y)] for x, y in square()]), 1),
    }
    faulty = {
        "label": (label, "a point or a line"),
        "void": (None, "missing or unreadable"),
        "part": (
            {"type": "MultiPolygon", "coordinates": [[square()], [[[None, 1]]]]},
            "unreadable",
        ),
        "loop": (polygon(square() + square(side=1e-7) * 5000), "more than 1,000 times"),
        "flat": (polygon(square()[:2]), "encloses nothing"),
        "dot": (polygon(square()[:1] * 4), "encloses nothing"),
        "nan": (polygon([*square(), [math.nan, 1]]), "no longitude and latitude"),
        "metres": (polygon(square(4e5, 1e5)), "no longitude and latitude"),
        "tangle": (tangle(600), "more than 1,000 times"),
        "scribble": (tangle(6000), "more than 500 times"),
        "w" * 201: (polygon(square()), "more than 200 characters"),
        "": (polygon(square()), "no name"),
    }
    path = tmp_path / "w.geojson"
    path.write_text(geojson({name: shape for name, (shape, _) in (mended | faulty).items()}))
    said = run("import", "areas", path)
    assert sizes(shared_db) == {name: size for name, (_, size) in mended.items()}
    assert "repaired: overlap, island as hole" in said
    for number, (name, (_, reason)) in enumerate(faulty.items(), len(mended) + 1):
        assert re.search(f"Shape {number} .?{name[:60]}.*left out: .*{reason}", said)


def test_namesakes_are_stored_apart(run, shared_db, tmp_path):
    path = save(tmp_path / "w.geojson", WD24NM=["Abbey"] * 2, WD24CD=["X1", "X2"])
    assert "apart: Abbey (X1), Abbey (X2)" in run("import", "areas", path)
    assert sizes(shared_db).keys() == {"Abbey (X1)", "Abbey (X2)"}


def kml(values, encoding="utf-8"):
    points = " ".join(f"{x}, {y},0" for x, y in square()[:-1])
    return f"""<?xml version="1.0" encoding="{encoding}"?>
        <kml xmlns="http://www.opengis.net/kml/2.2"><Document xsi:schemaLocation="x">
        <Folder><Placemark><Point><coordinates>-77,38</coordinates></Point></Placemark></Folder>
        <Folder><Placemark>{values}<MultiGeometry><Polygon><outerBoundaryIs><LinearRing>
        <coordinates>{points}</coordinates></LinearRing></outerBoundaryIs></Polygon></MultiGeometry>
        </Placemark></Folder></Document></kml>""".encode(encoding)


SOUTH = geojson({"Süd": polygon(square())})
MERCATOR = pyproj.Transformer.from_crs(4326, 3857, always_xy=True)
PUBLISHED = {
    "named.kml": kml("<name>Süd</name>", "iso-8859-2"),
    "zipped.kmz": kml('<ExtendedData><Data name="ward"><value>Süd</value></Data></ExtendedData>'),
    "table.kml": kml("<description><![CDATA[<td>Ward</td> <td>S&uuml;d</td>]]></description>"),
    "wide.kml": kml("<name>Süd</name>", "utf-16"),
    "marked.geojson": SOUTH.encode("utf-8-sig"),
    "untyped.geojson": SOUTH.replace('"type": "Feature",', "").encode(),
    "web.geojson": geojson({"Süd": polygon(list(MERCATOR.itransform(square())))}).encode(),
    "feature.json": json.loads(SOUTH)["features"][0],
    "arcgis.json": {
        "geometryType": "esriGeometryPolygon",
        "spatialReference": {"wkid": 4326},
        "fields": [{"name": "name", "type": "esriFieldTypeString"}],
        "features": [{"attributes": {"name": "Süd"}, "geometry": {"rings": [square()]}}],
    },
    "wards.topojson": {
        "type": "Topology",
        "arcs": [square()],
        "objects": {
            "wards": {
                "type": "GeometryCollection",
                "geometries": [{"type": "Polygon", "arcs": [[0]], "properties": {"name": "Süd"}}],
            }
        },
    },
}


def shared_arc():
    shapes = [{"type": "Polygon", "arcs": [[~0]]}] * 1001
    wards = {"type": "GeometryCollection", "geometries": shapes}
    return json.dumps({"type": "Topology", "arcs": [square() * 2000], "objects": {"wards": wards}})


def shared_holes():
    ring = "<LinearRing><coordinates>{}</coordinates></LinearRing>".format
    outer = f"<outerBoundaryIs>{ring('0,0 0,1 1,1 0,0')}</outerBoundaryIs>"
    inner = f"<innerBoundaryIs>{ring('0,0 0,1 1,1 0,0 ' * 2500)}</innerBoundaryIs>"
    return f"<kml><Placemark><Polygon>{outer * 1001}{inner}</Polygon></Placemark></kml>"


@pytest.mark.parametrize(("name", "text"), [("a.topojson", shared_arc), ("a.kml", shared_holes)])
def test_repeated_points_are_counted_before_they_are_built(tmp_path, name, text):
    (path := tmp_path / name).write_text(text())
    with pytest.raises(FileError, match="more than 10,000,000 points"):
        shape_files.read(path, None, None)


@pytest.mark.parametrize("levels", [900, 100_000])
@pytest.mark.parametrize(
    "begin",
    [
        '{"type": "Topology", "objects": {}, "arcs": ',
        '{"type": "Topology", "arcs": [], "objects": {"a": {"type": "Polygon", "arcs": ',
        '{"type": "Polygon", "coordinates": ',
        '{"geometryType": "esriGeometryPolygon", "features": ',
    ],
)
def test_deeply_nested_json_is_refused(run, tmp_path, begin, levels):
    (path := tmp_path / "deep.json").write_text(
        begin + "[" * levels + "]" * levels + "}" * (begin.count("{") - begin.count("}"))
    )
    assert "deep.json has more than 64 levels" in run("import", "areas", str(path), code=2)


@pytest.mark.parametrize("name", PUBLISHED)
def test_a_ward_loads_however_it_is_published(run, shared_db, tmp_path, name):
    path, data = tmp_path / name, PUBLISHED[name]
    if name.endswith("kmz"):
        with zipfile.ZipFile(path, "w") as archive:
            archive.writestr("doc.kml", data)
            archive.writestr("icon.png", "")
    else:
        path.write_bytes(data if isinstance(data, bytes) else json.dumps(data).encode())
    assert f"layer {path.stem}" in run("import", "areas", path)
    assert sizes(shared_db) == {"Süd": 1}


@pytest.mark.filterwarnings("ignore:Registering non-standard")
def test_arcs_become_lines(run, shared_db, tmp_path):
    circle = struct.pack("<BIIBII6d", 1, 10, 1, 1, 8, 3, -77.05, 38.9, -77.03, 38.9, -77.05, 38.9)
    path = tmp_path / "round.gpkg"
    pyogrio.raw.write(
        path, np.array([circle], object), [], [], crs="EPSG:4326", geometry_type="Unknown"
    )
    run("import", "areas", path)
    assert sizes(shared_db) == {"round": 3.14}


@pytest.mark.parametrize(
    ("name", "encoding", "must_ask"),
    [
        ("Арбат", "utf-8", False),
        ("Cœur", "cp1252", True),
        ("Арбат", "cp1251", True),
        ("新宿区", "shift-jis", True),
        ("Białołęka", "cp1250", True),
    ],
)
def test_a_shapefile_without_its_encoding(run, shared_db, tmp_path, name, encoding, must_ask):
    path = save(tmp_path / "w.shp", name=["x" * 20, "Dock"])
    path.with_suffix(".cpg").unlink()
    table = path.with_suffix(".dbf")
    table.write_bytes(table.read_bytes().replace(b"x" * 20, name.encode(encoding).ljust(20)))
    if must_ask:
        assert "see feature 1. " in run("import", "areas", path, code=2)
    run("import", "areas", path, *(["--encoding", encoding] if must_ask else []))
    assert sizes(shared_db).keys() == {name, "Dock"}


@pytest.mark.parametrize(
    ("name", "data", "encoding"),
    [
        ("w.geojson", SOUTH.encode("cp1252"), "windows-1252"),
        ("w.geojson", SOUTH.encode("utf-16"), "utf-16"),
        ("w.kml", kml("<name>Süd</name>").decode().encode("cp1252"), "windows-1252"),
        ("w.kml", kml("<name>Süd</name>", "gbk"), "gbk"),
    ],
    ids=["western", "wide", "wrongly declared", "unknown to the parser"],
)
def test_text_in_another_encoding_needs_the_option(run, shared_db, tmp_path, name, data, encoding):
    (path := tmp_path / name).write_bytes(data)
    assert re.search(r"line \d.*--encoding", run("import", "areas", path, code=2))
    assert not sizes(shared_db)
    run("import", "areas", path, "--encoding", encoding)
    assert sizes(shared_db) == {"Süd": 1}


def test_an_absurd_file_is_refused_in_one_line(run, shared_db, tmp_path):
    (path := tmp_path / "wards").write_text(SOUTH)
    run("import", "areas", path)
    assert "not known" in run("import", "areas", path, "--encoding", "runes", code=2)
    assert "200 characters" in run("import", "areas", path, "--layer", "w" * 201, code=2)
    for text, limit in (
        (geojson({"a": tangle(600)}), "1,000 times"),
        (geojson(dict.fromkeys(range(21), tangle(200))), "20,000 times"),
        (geojson(dict.fromkeys(range(202), polygon(square()))), "200 others"),
        (geojson({"w" * 10_000: polygon(square())}), "200 characters"),
        (geojson({"a": polygon(square())}, **{f"c{n}": 1 for n in range(20_000)}), "2,000 columns"),
        (geojson({}), "no polygons"),
        ("<kml></kml>", "no polygons"),
        (kml("").decode()[:-20], "cut off"),
        ('<!DOCTYPE kml [<!ENTITY a "b">]><kml>&a;</kml>', "entities"),
    ):
        path.write_text(text)
        [line] = run("import", "areas", path, code=2).splitlines()
        assert limit in line
    assert sizes(shared_db) == {"Süd": 1}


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


def test_a_ward_as_large_as_the_earth_is_left_out_and_a_distant_one_is_named(run, tmp_path):
    shapes = [WARDS["Süd"], shapely.box(-180, -90, 180, 90), shapely.box(38.8, -77.1, 38.9, -77)]
    save(path := tmp_path / "wards.geojson", shapes, "EPSG:4326", name=["Abbey", "Dock", "Elm"])
    said = run("import", "areas", path)
    assert "Shape 2 (Dock) is left out: it covers more than 1,000 square degrees." in said
    assert "from the city's map: Elm." in said


def test_a_missing_index_of_a_shapefile_is_rebuilt(run, shared_db, tmp_path):
    save(path := tmp_path / "wards.shp")
    path.with_suffix(".shx").unlink()
    run("import", "areas", path)
    assert {area for _, area, _ in shared_db.execute(AREAS)} == set(WARDS)
