"""Tests how `saferoute import crime` guesses a file's columns, geographic format and encoding if
`--map` is not given.
"""

import json
import random
import zipfile
from datetime import datetime, timedelta

import numpy as np
import psycopg
import pyogrio.raw
import pyproj
import pytest
import shapely

from ops.loading.crimes.loading import Request, load
from ops.loading.crimes.report import hour_chart
from ops.shared.errors import OperatorError
from tests.support.postgres import owners_conninfo

ROWS = 240
"""The number of rows in a test file. The file must be longer than the part that the importer
searches for the header, and each hour gets ten rows.
"""
KINDS = ("Robbery", "Burglary", "Assault", "Theft")


def crimes():
    dice = random.Random(1)
    for n in range(ROWS):
        at = datetime(2024, 3, 11) + timedelta(
            days=n % 19, hours=n % 24, minutes=dice.randrange(60)
        )
        lon, lat = dice.uniform(-123.14, -123.06), dice.uniform(49.24, 49.29)
        yield 7000 + 3 * n, at, round(lon, 6), round(lat, 6), KINDS[n % 4]


def projected(srid):
    return pyproj.Transformer.from_crs(4326, srid, always_xy=True).transform


UTM, MERCATOR = projected(26910), projected(3857)


@pytest.fixture(scope="module")
def owner(shared_database):
    with psycopg.connect(shared_database) as db:
        db.execute(
            "insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values ('Van',"
            " 'America/Vancouver', 32610, st_makeenvelope(-123.15, 49.23, -123.05, 49.3, 4326))"
        )
        db.commit()
        return owners_conninfo(db)


def table(tmp_path, header, row, encoding="utf-8"):
    path = tmp_path / "crimes.csv"
    lines = [header, *(row(*crime) for crime in crimes())]
    path.write_text("\n".join(lines) + "\n", encoding)
    return path


def tried(owner, path, **options):
    return load(owner, path, Request("Van", dry_run=True, **options))


LAYOUTS = {
    "the report is not the crime": (
        "OBJECTID,Case Number,Date Rptd,DATE OCC,TIME OCC,Premis Desc,Crm Cd Desc,LAT,LON",
        lambda n, at, x, y, kind: (
            f"{n},{n},04/20/2024,{at:%m/%d/%Y} 12:00:00 AM,{at:%H%M},BAR,{kind},{y},{x}"
        ),
        "id=Case Number,time=DATE OCC,time_of_day=TIME OCC,lon=LON,lat=LAT,category=Crm Cd Desc",
    ),
    "parts of the time, and metres": (
        "TYPE,YEAR,MONTH,DAY,HOUR,MINUTE,X,Y",
        lambda n, at, x, y, kind: (
            f"{kind},{at:%Y,%-m,%-d,%-H,%-M},{UTM(x, y)[0]:.1f},{UTM(x, y)[1]:.1f}"
        ),
        "time=YEAR+MONTH+DAY,time_of_day=HOUR+MINUTE,lon=X,lat=Y,category=TYPE,srid=26910",
    ),
    "a web map": (
        "OccurredOn,Offense,x,y",
        lambda n, at, x, y, kind: f"{at},{kind},{MERCATOR(x, y)[0]:.1f},{MERCATOR(x, y)[1]:.1f}",
        "time=OccurredOn,lon=x,lat=y,category=Offense,srid=3857",
    ),
    "x is the latitude, with decimal commas": (
        "dia;fecha;franja;tipo;x;y",
        lambda n, at, x, y, kind: f"LUNES;{at:%d/%m/%Y};{at.hour};{kind};{y};{x}".replace(".", ","),
        "time=fecha,time_of_day=franja,lon=y,lat=x,category=tipo",
    ),
    "names that say nothing": (
        "a,b,c,d",
        lambda n, at, x, y, kind: f"{y},{kind},{x},{at}",
        "time=d,lon=c,lat=a,category=b",
    ),
    "one column for the position": (
        "Incident Date,Incident Datetime,Incident Category,Point",
        lambda n, at, x, y, kind: f"{at:%Y/%m/%d},{at:%Y/%m/%d %I:%M:%S %p},{kind},POINT ({x} {y})",
        "time=Incident Datetime,lon=Point,lat=Point,category=Incident Category",
    ),
}


@pytest.mark.parametrize(("header", "row", "mapping"), LAYOUTS.values(), ids=LAYOUTS)
def test_the_guess_is_printed_as_a_map_option(owner, tmp_path, header, row, mapping):
    summary = tried(owner, table(tmp_path, header, row))
    assert summary.notes[0].replace("'", "").endswith(f"--source van-police --map {mapping}")
    assert (summary.loaded, summary.outside_the_streets, summary.hours) == (ROWS, 0, [10] * 24)


QUESTIONS = {
    "two dates": (
        "Date A,Date B,Offence,lon,lat",
        lambda n, at, x, y, kind: f"{at},{at + timedelta(days=2)},{kind},{x},{y}",
        r"may be time=Date A or time=Date B.*--map time=\.\.\.,lon=lon,lat=lat,category=Offence",
    ),
    "two places": (
        "Date,Offence,lon a,lat a,lon b,lat b",
        lambda n, at, x, y, kind: f"{at},{kind},{x},{y},{x + 0.01:.6f},{y}",
        "may be lon=lon a,lat=lat a or lon=lon b,lat=lat b",
    ),
    "another city": (
        "Date,Offence,lon,lat",
        lambda n, at, x, y, kind: f"{at},{kind},{x + 40},{y}",
        "no column shows coordinates at this city",
    ),
}


@pytest.mark.parametrize(("header", "row", "question"), QUESTIONS.values(), ids=QUESTIONS)
def test_an_uncertain_guess_asks_the_operator(owner, tmp_path, header, row, question):
    with pytest.raises(OperatorError, match=question):
        tried(owner, table(tmp_path, header, row))


def test_a_file_imported_again_without_a_source_is_matched_to_its_earlier_source(owner, tmp_path):
    path = table(tmp_path, "Day,Sort,E,N", lambda n, at, x, y, kind: f"{at},{kind},{x},{y}")
    load(owner, path, Request("Van", source="vpd.example"), refreshes_risk=False)
    assert tried(owner, path).unchanged == ROWS


def write_layer(path, srid):
    numbers, times, lons, lats, kinds = zip(*crimes(), strict=True)
    points = shapely.to_wkb(shapely.points(*projected(srid)(lons, lats)))
    values = [
        np.array(numbers),
        np.array([str(at) for at in times], object),
        np.array(kinds, object),
    ]
    names = ["CASE_NO", "OCC_DATE", "OFFENCE"]
    pyogrio.raw.write(str(path), points, values, names, geometry_type="Point", crs=f"EPSG:{srid}")


@pytest.mark.parametrize(
    ("name", "srid"), [("a.geojson", 4326), ("a.gpkg", 3005), ("a.shp", 26910)]
)
def test_geographic_file_formats_are_read(owner, tmp_path, name, srid):
    write_layer(tmp_path / name, srid)
    with zipfile.ZipFile(tmp_path / "b.zip", "w") as archive:
        for part in tmp_path.glob("a.*"):
            archive.write(part, f"folder/{part.name}")
    with zipfile.ZipFile(tmp_path / "b.zip") as archive:
        for path in (tmp_path / name, zipfile.Path(archive, f"folder/{name}")):
            summary = tried(owner, path)
            assert summary.notes[0].endswith(
                "id=CASE_NO,time=OCC_DATE,lon=x,lat=y,category=OFFENCE"
            )
            assert (summary.outside_the_streets, summary.hours) == (0, [10] * 24)


def test_a_feature_that_is_no_point_is_rejected(owner, tmp_path):
    write_layer(path := tmp_path / "a.geojson", 4326)
    content = json.loads(path.read_text())
    content["features"][0]["geometry"] = None
    line = [[-123.1, 49.25], [-123.1, 49.26]]
    content["features"][1]["geometry"] = {"type": "LineString", "coordinates": line}
    path.write_text(json.dumps(content))
    assert tried(owner, path).rejected == {"position": 2}


def test_a_feature_needs_no_correct_type(owner, tmp_path):
    write_layer(path := tmp_path / "a.geojson", 4326)
    content = json.loads(path.read_text())
    del content["features"][0]["type"]
    content["features"][1]["type"] = "feature"
    content["features"][2]["type"] = "Featrue"
    path.write_text(json.dumps(content))
    assert tried(owner, path).loaded == len(content["features"])


def test_text_is_never_silently_garbled(owner, tmp_path):
    def file(name):
        row = lambda n, at, x, y, kind: f"{at},{name},{x},{y}"  # noqa: E731
        return table(tmp_path, "data,typ,x,y", row, "cp1250")

    with pytest.raises(OperatorError, match=r"see line 2.*--encoding"):
        tried(owner, file("Włamanie"))
    named = tried(owner, file("Włamanie"), encoding="windows-1250")
    assert named.unknown_categories == {"Włamanie": ROWS}
    with pytest.raises(OperatorError, match=r"see line 2.*--encoding"):
        tried(owner, file("Znásilnění"))


@pytest.mark.parametrize("encoding", ["windows-1250", "utf-16"])
def test_geojson_in_another_encoding_needs_the_option(owner, tmp_path, encoding):
    write_layer(path := tmp_path / "a.geojson", 4326)
    path.write_text(path.read_text().replace("Burglary", "Włamanie"), encoding)
    with pytest.raises(OperatorError, match=r"see line \d+.*--encoding"):
        tried(owner, path)
    assert tried(owner, path, encoding=encoding).unknown_categories == {"Włamanie": 60}


def test_a_shapefile_is_utf8_unless_it_or_the_operator_names_an_encoding(owner, tmp_path):
    write_layer(path := tmp_path / "a.shp", 4326)
    table, names = path.with_suffix(".dbf"), path.with_suffix(".cpg")
    english = table.read_bytes()

    def save(name, encoding, code_page):
        translated = english.replace(b"Burglary", name.encode(encoding))
        table.write_bytes(translated[:29] + bytes([code_page]) + translated[30:])

    save("Włamanie", "cp1250", 0)
    names.write_text("1250")
    assert tried(owner, path).unknown_categories == {"Włamanie": 60}
    names.unlink()
    save("Włamanie", "cp1250", 200)
    assert tried(owner, path).unknown_categories == {"Włamanie": 60}
    save("Włamanie", "cp1250", 87)  # Many programs write 87 (ANSI), whatever the encoding is.
    with pytest.raises(OperatorError, match=r"see feature 2.*--encoding"):
        tried(owner, path)
    assert tried(owner, path, encoding="windows-1250").unknown_categories == {"Włamanie": 60}
    save("Włamani", "utf-8", 87)
    assert tried(owner, path).unknown_categories == {"Włamani": 60}


def test_the_hour_chart_reveals_misread_times():
    assert hour_chart([0] * 24, 0) == []
    assert hour_chart([240] + [0] * 22 + [1], 3) == [
        "Crimes by hour, city time (most: 240 at 00:00; 3 have no hour)",
        "  ██",
        "  ██",
        "  ██",
        "  ██" + " " * 44 + "▁▁",
        "  0     3     6     9     12    15    18    21    24",
    ]
