"""Tests `saferoute import crime` with many file formats: each loads or fails with one
clear line.
"""

import codecs
import zipfile
from datetime import datetime
from pathlib import Path

import psycopg
import pytest
from openpyxl import Workbook

from tests.support.command import owners_environment, saferoute_here

HEADER = ["Incident", "Date", "Longitude", "Latitude", "Offence"]
CRIMES = [
    ["C1", "2019-03-05 22:40", "-0.096814", "51.512952", "Robbery"],
    ["C2", "2019-04-16 09:15", "-0.087760", "51.517149", "Burglary"],
]
STORED = [
    ("C1@2019-03#1", "2019-03-05 22:40", "exact", "robbery", "POINT(-0.096814 51.512952)"),
    ("C2@2019-04#1", "2019-04-16 09:15", "exact", "burglary", "POINT(-0.08776 51.517149)"),
]
MAPPED = (
    *("--source", "police.example", "--map"),
    "id=Incident,time=Date,lon=Longitude,lat=Latitude,category=Offence",
)
POLICE_UK = (
    "Crime ID,Month,Reported by,Longitude,Latitude,Crime type\n"
    "a1,{0},City of London Police,-0.096814,51.512952,Other theft\n"
)


@pytest.fixture
def london(db: psycopg.Connection) -> psycopg.Connection:
    db.execute(
        """
        insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values
        ('London', 'Europe/London', 32630, st_makeenvelope(-0.12, 51.5, -0.07, 51.53, 4326))
        """
    )
    db.execute("select core.add_city_regions(city_id) from core.cities")
    db.commit()
    return db


def stored(db: psycopg.Connection) -> list[tuple[str, ...]]:
    db.rollback()
    return db.execute(
        """
        select source_id, to_char(occurred_at at time zone 'Europe/London', 'YYYY-MM-DD HH24:MI'),
            time_precision, category, st_astext(geom)
        from core.crime_data order by source_id
        """
    ).fetchall()


def text(separator: str = ",") -> str:
    return "".join(separator.join(row) + "\r\n" for row in [HEADER, *CRIMES])


def write_workbook(path: Path) -> None:
    book = Workbook()
    book.active.append(["Read me"])
    sheet = book.create_sheet("Crimes")
    for row in (["Crimes of 2019"], [], HEADER):
        sheet.append(row)
    for id_, moment, lon, lat, category in CRIMES:
        sheet.append([id_, datetime.fromisoformat(moment), float(lon), float(lat), category])
    book.save(path)


def test_every_file_format_yields_the_same_crimes(
    london: psycopg.Connection, tmp_path: Path
) -> None:
    """The first file format is imported, and the same data in each other format is recognised as
    already imported.
    """
    forms = {
        "semicolons.csv": ("sep=;\r\n" + text(";")).encode(),
        "decimal-commas.csv": text(";").replace("0.", "0,").replace("51.", "51,").encode(),
        "unicode.tsv": codecs.BOM_UTF8 + text("\t").encode(),
        "titled.csv": ("Incidents 2019,,,,\r\n,,,,\r\n" + text()).encode(),
        "trailing.csv": text().replace("\r\n", ",\r\n").encode(),
    }
    for name, content in forms.items():
        (tmp_path / name).write_bytes(content)
    write_workbook(tmp_path / "workbook.xlsx")
    with zipfile.ZipFile(tmp_path / "packed.zip", "w") as archive:
        archive.writestr("crimes.csv", text())
    done = saferoute_here(
        *("import", "crime", tmp_path / "semicolons.csv", tmp_path, "--city", "London", *MAPPED),
        **owners_environment(london),
    )
    assert (done.returncode, done.stderr) == (0, "")
    others = ["decimal-commas.csv", "crimes.csv", "titled.csv", "trailing.csv", "unicode.tsv"]
    assert done.stdout.splitlines()[:8] == [
        "semicolons.csv: 2 loaded",
        *(f"{name}: 2 unchanged" for name in (*others, "workbook.xlsx")),
        "London",
    ]
    assert stored(london) == STORED


def test_a_police_uk_download_loads_without_its_outcome_files(
    london: psycopg.Connection, tmp_path: Path
) -> None:
    path = tmp_path / "download.zip"
    with zipfile.ZipFile(path, "w") as archive:
        for month in ("2018-07", "2018-08"):
            name = f"{month}/{month}-city-of-london"
            archive.writestr(f"{name}-street.csv", POLICE_UK.format(month))
            archive.writestr(f"{name}-outcomes.csv", "Crime ID,Month\n")
    done = saferoute_here("import", "crime", path, "--city", "London", **owners_environment(london))
    assert (done.returncode, done.stderr) == (0, "")
    assert done.stdout.splitlines()[:4] == [
        *(
            f"{month}-city-of-london-outcomes.csv: left out, it has no street crimes"
            for month in ("2018-07", "2018-08")
        ),
        *(f"{month}-city-of-london-street.csv: 1 loaded" for month in ("2018-07", "2018-08")),
    ]
    assert [row[:3] for row in stored(london)] == [
        ("a1@2018-07#1", "2018-07-01 00:00", "month"),
        ("a1@2018-08#1", "2018-08-01 00:00", "month"),
    ]


def test_a_broken_file_does_not_stop_the_other_files_from_loading(
    london: psycopg.Connection, tmp_path: Path
) -> None:
    files = [tmp_path / name for name in ("a.csv", "b.csv", "c.csv")]
    for path, month in zip(files, ("2018-07", "2018-08", "2018-09"), strict=True):
        path.write_text(POLICE_UK.format(month))
    files[1].write_text(files[1].read_text().partition(",51.5")[0])
    done = saferoute_here(
        "import", "crime", *files, "--city", "London", **owners_environment(london)
    )
    assert done.returncode == 2
    assert done.stdout.splitlines()[:2] == ["a.csv: 1 loaded", "c.csv: 1 loaded"]
    assert done.stderr.splitlines() == [
        "b.csv is cut off: its last line, 2, has 4 of 6 fields. Download it again",
        "saferoute: 1 of 3 files could not be loaded: b.csv",
    ]
    assert len(stored(london)) == 2


def test_a_file_in_doubt_does_not_stop_the_other_files_from_loading(london, tmp_path):
    files = [tmp_path / name for name in ("a.csv", "b.csv", "c.csv")]
    editions = (("03", "Burglary"), ("03", "Arson"), ("04", "Burglary"))
    for path, (month, kind) in zip(files, editions, strict=True):
        rows = [
            f"2019-{month}-{n + 1:02} 21:{n:02},-0.09{n:02},51.51{n * 7 % 28:02},{kind}\n"
            for n in range(28)
        ]
        path.write_text("Date,Longitude,Latitude,Offence\n" + "".join(rows))
    mapping = "time=Date,lon=Longitude,lat=Latitude,category=Offence"
    command = ("import", "crime", *files, "--city", "London", "--source", "met", "--map", mapping)
    done = saferoute_here(*command, **owners_environment(london))
    assert "new edition or further crimes" in done.stderr
    assert done.stderr.splitlines()[-1] == "saferoute: 1 of 3 files could not be loaded: b.csv"
    assert len(stored(london)) == 56


def test_the_order_of_day_and_month_can_be_specified(
    london: psycopg.Connection, tmp_path: Path
) -> None:
    path = tmp_path / "crimes.csv"
    path.write_text(text().replace("2019-03-05", "05/03/2019").replace("2019-04-16", "06/04/2019"))
    command = ("import", "crime", path, "--city", "London", *MAPPED)
    environment = owners_environment(london)
    refused = saferoute_here(*command, **environment)
    assert (refused.returncode, refused.stdout) == (2, "")
    assert "05/03/2019 (line 2) may be" in refused.stderr
    assert saferoute_here(*command, "--dates", "day-first", **environment).returncode == 0
    assert [row[1] for row in stored(london)] == ["2019-03-05 22:40", "2019-04-06 09:15"]


def test_an_incomplete_map_option_is_refused_before_any_file_is_read(
    london: psycopg.Connection, tmp_path: Path
) -> None:
    path = tmp_path / "crimes.csv"
    path.write_text(text())
    done = saferoute_here(
        *("import", "crime", path, path, "--city", "London", "--source", "x", "--map", "time=Date"),
        **owners_environment(london),
    )
    assert (done.returncode, done.stdout) == (2, "")
    assert done.stderr.count("\n") == 1
    assert "it lacks lon, lat, category" in done.stderr
