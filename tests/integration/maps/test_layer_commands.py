"""`saferoute import layer` and `saferoute layers`, with files as councils publish them."""

import json
import zipfile

import numpy as np
import psycopg
import pyogrio.raw
import pyproj
import pytest
import shapely

from tests.support.layer_commands import run, town, write_csv
from tests.support.layer_town import ALLEY_LAMPS, EAST, WEST, length, shape, sketch
from tests.support.route_engine import by_postgresql
from tests.support.sketch import degrees

__all__ = ["run", "town"]

GRID = pyproj.Transformer.from_crs(4326, 27700, always_xy=True)
UNDERPASS = shape((178, 2), (222, 2))
LAMPS = [degrees(lamp) for lamp in ALLEY_LAMPS]
PERIOD = (
    "select starts_at::text, ends_at::text from core.local_features order by feature_id limit 1"
)


def write_gis(path, shapes, **columns):
    """Write shapes in the national grid."""
    projected = shapely.transform(shapely.from_wkt(shapes), GRID.transform, interleaved=False)
    values = [np.array(each, object) for each in columns.values()]
    pyogrio.raw.write(
        path,
        shapely.to_wkb(projected),
        values,
        list(columns),
        crs="EPSG:27700",
        geometry_type=projected[0].geom_type,
    )
    return path


@pytest.mark.parametrize("suffix", ["geojson", "gpkg", "shp", "zip", "csv"])
def test_closures_load_from_each_kind_of_file(run, shared_db, tmp_path, suffix):
    shapes, names = [UNDERPASS, shape((90, 200), (110, 200))], ["Süd", "[b]In a field"]
    path = tmp_path / f"works.{suffix}"
    if suffix == "csv":
        rows = zip(shapes, names, ["2027-02-01"] * 2, strict=True)
        write_csv(path, "the_geom,Title,END_DATE", rows)
    else:
        written = path.with_suffix(".shp") if suffix == "zip" else path
        write_gis(written, shapes, Title=names, END_DATE=["2027-02-01"] * 2)
    if suffix == "zip":
        parts = list(tmp_path.iterdir())
        with zipfile.ZipFile(path, "w") as archive:
            for part in parts:
                archive.write(part, part.name)
    said = run("import", "layer", path, "--kind", "closures")
    assert "Town, layer works features 2" in said
    assert "matched nothing 1 edges closed 1" in said
    assert "Matched nothing: [b]In a field at -3.49" in said
    assert length(shared_db, WEST, EAST) == 600
    assert length(shared_db, WEST, EAST, "2027-02-02T23:30Z") == 400
    listed = json.loads(run("layers", "show", "works", "--json"))
    assert [(one["name"], one["is_matched"]) for one in listed] == [
        ("Süd", True),
        ("[b]In a field", False),
    ]


@pytest.mark.parametrize(
    ("header", "row", "options"),
    [
        ("lon,lat", lambda at: at, ()),
        ("Latitude;Longitude", lambda at: [str(n).replace(".", ",") for n in at[::-1]], ()),
        ("Easting,Northing,Long,Lat", lambda at: (*GRID.transform(*at), *at), ()),
        ("Easting,Northing", lambda at: GRID.transform(*at), ("--srid", "27700")),
        ("a,b", lambda at: at, ("--lon", "a", "--lat", "B")),
        ("Lamps of North Road, East Ward\n\nlon,lat", lambda at: at, ()),
        ("no;geo_point_2d", lambda at: (1, f"{at[1]}, {at[0]}"), ()),
        ("no;Trazado", lambda at: (1, shapely.to_geojson(shapely.Point(at))), ()),
        ("geom", lambda at: [shapely.to_wkb(shapely.Point(at), hex=True)], ()),
    ],
)
def test_lamps_load_from_a_table_of_coordinates(run, tmp_path, header, row, options):
    rows = [*map(row, LAMPS), ["n/a"] * len(row(LAMPS[0]))]
    path = write_csv(tmp_path / "lamps.csv", header, rows, ";" if ";" in header else ",")
    said = run("import", "layer", path, "--kind", "lamps", *options)
    assert "features 14" in said
    assert f"Without a readable position: line {16 + header.count('\n')}." in said
    assert "no position 1 matched nothing 0 edges lit by the city's layers 1" in said


@pytest.mark.parametrize(
    ("start", "end", "options"),
    [
        ("2027/03/04", "2027-03-13T00:00", ()),
        ("4 March 2027", "13-Mar-27", ()),
        ("04/03/27", "46459", ("--dates", "day-first")),
        ("04/03/2027", "13/03/2027", ()),
        ("3/4/2027 12:00:00 AM", "3/13/2027", ()),
        ("04.03.2027", "1804896000000", ("--dates", "day-first")),
    ],
)
def test_dates_are_read_as_councils_write_them(run, shared_db, tmp_path, start, end, options):
    path = write_csv(tmp_path / "works.csv", "wkt,StartDate,until", [(UNDERPASS, start, end)])
    run("import", "layer", path, "--kind", "closures", *options)
    period = shared_db.execute(PERIOD).fetchone()
    assert period == ("2027-03-04 00:00:00+00", "2027-03-14 00:00:00+00")


def test_help_points_keep_hours_that_depend_on_the_month(run, shared_db, tmp_path):
    rows = [
        (*degrees((10, 200)), "Lodge", "Oct-Jun 20:00-24:00"),
        (*degrees((10, 250)), "Porter", "ask at the door"),
    ]
    path = write_csv(tmp_path / "help.csv", "x,y,name,hours", rows)
    assert "cannot be read: Porter at" in run("import", "layer", path, "--kind", "help")
    year = shared_db.execute("select extract(year from now())").fetchone()[0]

    def offered(month):
        at = dict(zip(("lon", "lat"), degrees(WEST), strict=True), at=f"{year}-{month}-08T21:00Z")
        places = by_postgresql(shared_db, at, "help_nearby")["places"]
        return [(place["name"], place["status"]) for place in places]

    assert offered("01") == [("Lodge", "open"), ("Porter", "unknown")]
    assert offered("08") == [("Porter", "unknown")]


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("lon,lat\n52.6,-3.497\n", "Longitude and latitude are swapped"),
        ("lon,lat\n-76.6,39.3\n", "None of the features lies in Town"),
        ("x,y\n,\n298000,301000\n", "Line 3 has coordinates that are not degrees"),
        ("lon,lat\nn/a,n/a\n", "has no feature with a position"),
        ("lon,lat,name\n-3.497,52.6,A\n-3.497,52", "is cut off: its last line, 3"),
        ("lon,lat,name\n-3.497,52.6,A\n-3,497,52.6,B\n", "has 4 fields in line 3, but 3 headings"),
        ("street,name\nHigh Road,A\n", "name those with --lon and --lat"),
        ("lon,lat,end\n-3.497,52.6,03/04/2027\n", "add --dates day-first"),
        ("lon,lat,end\n-3.497,52.6,2027-02-30\n", "Line 2 has the time '2027-02-30'"),
        ("lon,lat,end\n-3.497,52.6,soon\n", "must be written as 2027-03-05"),
        ("lon,lat,level\n-3.497,52.6,severe\n", "has the level severe in line 2"),
        ('{"type": "FeatureCollection", "features": [{"type": "Fea', "cut off or damaged"),
        ("<!doctype html><html><body>Not found</body></html>", "web page"),
        ("", "is empty"),
    ],
)
def test_a_bad_file_is_refused_and_the_old_layer_stays(run, shared_db, tmp_path, text, error):
    path = write_csv(tmp_path / "works.csv", "wkt", [[UNDERPASS]])
    run("import", "layer", path, "--kind", "closures")
    path.write_text(text)
    assert error in run("import", "layer", path, "--kind", "closures", code=2)
    assert length(shared_db, WEST, EAST) == 600


def test_a_layer_is_tried_loaded_emptied_and_removed(run, shared_db, tmp_path):
    path = write_csv(tmp_path / "works.csv", "lon,lat", [degrees((200, 0))])
    said = run("import", "layer", path, "--kind", "closures", "--dry-run")
    assert "dry run" in said
    assert "Closed on several levels" in said
    assert run("layers", "list") == "There are none. "
    run("import", "layer", path, "--kind", "closures", "--city", "town")
    assert "Town works closures 1 0 3" in run("layers", "list")
    run("layers", "remove", "works", "--dry-run")
    assert length(shared_db, WEST, EAST) == 600

    path = tmp_path / "works.geojson"
    path.write_text('{"type": "FeatureCollection", "features": []}')
    assert "old features replaced 1" in run("import", "layer", path, "--kind", "closures")
    assert length(shared_db, WEST, EAST) == 400
    assert "no features" in run("import", "layer", path, "--kind", "lamps", code=2)
    run("layers", "remove", "works", "--yes")
    assert "there is no layer works" in run("layers", "remove", "works", "--yes", code=2)


def test_an_import_of_the_map_says_what_became_of_the_layers(run, tmp_path):
    path = write_csv(tmp_path / "works.csv", "wkt", [[UNDERPASS], [shape((100, 200))]])
    run("import", "layer", path, "--kind", "closures")
    town = sketch()
    town.node("amenity=bench", (1, 1))
    said = run("import", "osm", town.write(tmp_path / "town.osm"), "--city", "Town")
    assert "layer works 2 features kept, of which 1 match nothing" in said


@pytest.mark.parametrize("times", ["Closed From,Closed To", "Proposed Start Date,Finish Date"])
def test_works_that_are_over_close_nothing_whatever_their_headings(run, shared_db, tmp_path, times):
    row = (UNDERPASS, "2026-07-01", "2026-07-05")
    run("import", "layer", write_csv(tmp_path / "a.csv", f"wkt,{times}", [row]), "--kind=closures")
    assert length(shared_db, WEST, EAST) == 400
    assert "2026-07-01 00:00" in run("layers", "show", "a")


def test_dates_that_were_not_read_must_be_named_or_ignored(run, tmp_path):
    path = write_csv(tmp_path / "works.csv", "wkt,Bis", [(UNDERPASS, "2026-03-05")])
    command = ("import", "layer", path, "--kind", "closures")
    assert "has dates in Bis" in run(*command, code=2)
    assert "Already over" in run(*command, "--starts", "", "--ends", "Bis")


def test_files_and_calls_cannot_reopen_each_others_ways(run, shared_db, tmp_path):
    path = write_csv(tmp_path / "operator.csv", "wkt", [[UNDERPASS]])
    assert "kept for" in run("import", "layer", path, "--kind", "closures", code=2)
    run("import", "layer", path, "--kind", "closures", "--layer", "works")
    with pytest.raises(psycopg.Error, match="no such closure"), shared_db.transaction():
        shared_db.execute("select ops.reopen_way(feature_id) from core.local_features")


def test_help_points_that_are_always_open_or_lack_hours(run, tmp_path):
    rows = [(*degrees((10, 200)), "Library", "24 hours"), (*degrees((10, 250)), "Phone", "")]
    path = write_csv(tmp_path / "help.csv", "x,y,name,Opening Times", rows)
    said = run("import", "layer", path, "--kind", "help")
    assert "for always): Phone at" in said
    assert "Library" not in said


def test_one_value_serves_all_rows_but_a_misspelt_heading_does_not(run, tmp_path):
    path = write_csv(tmp_path / "phones.csv", "x,y,Place", [(*degrees((10, 200)), "Quad")])
    command = ("import", "layer", path, "--kind", "help")
    assert "Did you mean Place?" in run(*command, "--name", "Plac", code=2)
    assert "has no column Times" in run(*command, "--hours", "Times", code=2)
    run(*command, "--hours", "24/7", "--name", "Emergency phone")
    [phone] = json.loads(run("layers", "show", "phones", "--json"))
    assert (phone["name"], phone["opening_hours"]) == ("Emergency phone", "24/7")
