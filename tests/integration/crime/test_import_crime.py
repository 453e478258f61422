"""`saferoute import crime`: real files, the same file again, corrected files, broken files."""

import csv
import gzip
import io
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psycopg
import pytest

from ops.database.schema import sources
from ops.loading.crimes.formats import FormatName
from ops.loading.crimes.loading import Request, load
from ops.loading.crimes.summary import Summary
from ops.shared.errors import OperatorError
from tests.support.command import owners_environment, saferoute
from tests.support.postgres import owners_conninfo
from tests.support.shared import shared

pytestmark = pytest.mark.xdist_group("washington")

NORTHERN_IRELAND = "data/crime/uk-police-northern-ireland-2017q4.csv.gz"
WASHINGTON = "data/crime/washington-dc-mpd-2012-2017.csv.gz"
DC_HEADER = "REPORT_DAT,OFFENSE,PSA,CCN,XBLOCK,YBLOCK,START_DATE"
TABLES = (
    "crime_data",
    "crime_key",
    "crime_changes",
    "crime_loads",
    "crime_rejects",
    "crime_coverage",
)


def scalar(connection: psycopg.Connection, query: str, *values: object) -> object:
    connection.rollback()
    return connection.execute(query, values).fetchone()[0]


def contents(connection: psycopg.Connection) -> dict[str, list[tuple]]:
    """Return every row of the crime tables, with its row version."""
    connection.rollback()
    return {
        table: connection.execute(f"select xmin, * from core.{table} order by 2, 3").fetchall()
        for table in TABLES
    }


def counts(summary: Summary) -> tuple[int, ...]:
    return (summary.loaded, summary.replaced, summary.unchanged, summary.removed)


@pytest.fixture
def cities(db: psycopg.Connection) -> psycopg.Connection:
    add_cities(db)
    return db


@pytest.fixture(scope="module")
def loaded(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    """Prepare cities and one crime, for tests whose files and requests must change nothing."""
    with psycopg.connect(shared_database) as db:
        add_cities(db)
        sound = dc_file(tmp_path_factory.mktemp("crimes") / "sound.csv", THEFT)
        load(owners_conninfo(db), sound, Request("Washington"))


def add_cities(db: psycopg.Connection) -> None:
    db.execute(
        """
        insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values
        ('Washington', 'America/New_York', 32618,
            st_makeenvelope(-77.1065, 38.8802, -76.9743, 38.9759, 4326)),
        ('Belfast', 'Europe/London', 32630, st_makeenvelope(-6.05, 54.55, -5.82, 54.65, 4326)),
        ('Portland', 'America/Los_Angeles', 32610,
            st_makeenvelope(-122.8, 45.4, -122.5, 45.6, 4326))
        """
    )
    db.execute("select core.add_city_regions(city_id) from core.cities")
    db.commit()


def dc_file(path: Path, *rows: str) -> Path:
    path.write_text("\n".join([DC_HEADER, *rows]) + "\n")
    return path


THEFT = "1/2/2017 10:00:00 AM,THEFT/OTHER,203,101,394964,140772,1/2/2017 9:00:00 AM"
ROBBERY = "1/20/2017 10:00:00 AM,ROBBERY,203,102,395064,140872,1/20/2017 9:00:00 AM"
LATER = "2/3/2017 10:00:00 AM,ROBBERY,203,103,395064,140872,2/3/2017 9:00:00 AM"


def test_washingtons_real_file_is_loaded_whole(washington_db: psycopg.Connection) -> None:
    db = washington_db
    load_row = "select rows_read, rows_loaded, rows_rejected from core.crime_loads"
    # Of the file's 45,808 rows, 13 are further victims of a crime.
    assert db.execute(load_row).fetchall() == [(45_795, 45_795, 0)]
    assert scalar(db, "select count(*) from core.crime_data") == 45_795
    assert scalar(db, "select count(*) from core.crime_data where occurred_at < '1917-01-01'") == 4
    inside = "select count(*) from core.crime_data, core.cities where geom && walkable_bounds"
    assert 19_000 < scalar(db, inside) < 25_000
    # This case number has four victims, and counts once.
    victims = "select count(*) from core.crime_data where source_id like '15069981@%%'"
    assert scalar(db, victims) == 1
    # Check the coverage of three city blocks: on Connecticut Avenue, in Anacostia and downtown. The
    # file has no crime downtown.
    covered = """
        select st_covers(area, st_setsrid(st_makepoint(%s, %s), 4326)) from core.crime_coverage"""
    assert scalar(db, covered, -77.0589, 38.9347)
    assert scalar(db, covered, -76.9897, 38.8480)
    assert not scalar(db, covered, -77.0365, 38.8977)
    period = (
        "select covered_period <@ tstzrange '[2012-12-01, 2017-12-03)' from core.crime_coverage"
    )
    assert scalar(db, period)
    hours = """
        select count(*) from core.crime_data
        where category = 'homicide' and time_precision = 'exact'"""
    assert scalar(db, hours) == 248


@pytest.mark.servers  # This test is slow, and the next one checks the same with fewer rows.
def test_the_same_file_again_changes_nothing(washington_db: psycopg.Connection) -> None:
    before = contents(washington_db)
    summary = load(owners_conninfo(washington_db), shared(WASHINGTON), Request("Washington"))
    assert counts(summary) == (0, 0, 45_795, 0)
    assert contents(washington_db) == before
    assert scalar(washington_db, "select count(*) from core.crime_key where xmax <> 0") == 0


@pytest.mark.outside
def test_northern_irelands_file_can_be_imported_reimported_and_corrected(
    cities: psycopg.Connection, tmp_path: Path
) -> None:
    """Import every third row of the file, then the same again, then a corrected month."""
    with gzip.open(shared(NORTHERN_IRELAND), "rt", newline="") as stream:
        header, *rows = csv.reader(stream)
    rows = rows[::3]
    path = csv_file(tmp_path / "street.csv", header, rows)
    placed = [row for row in rows if row[4]]
    summary = load(owners_conninfo(cities), path, Request("Belfast"))
    assert counts(summary) == (len(placed), 0, 0, 0)
    assert summary.rejected == {"position": len(rows) - len(placed)}
    assert scalar(cities, "select array_agg(distinct source) from core.crime_data") == [
        "data.police.uk/northern-ireland"
    ]
    months = """
        select array_agg(distinct to_char(occurred_at at time zone 'Europe/London',
            'YYYY-MM-DD HH24:MI')) from core.crime_data where time_precision = 'month'"""
    assert scalar(cities, months) == [f"2017-{month}-01 00:00" for month in (10, 11, 12)]
    # Identical rows are separate incidents, and each gets its own identity.
    assert len({tuple(row) for row in placed}) < len(placed)
    assert scalar(cities, "select count(distinct source_id) from core.crime_data") == len(placed)

    before = contents(cities)
    summary = load(owners_conninfo(cities), path, Request("Belfast"))
    assert counts(summary) == (0, 0, len(placed), 0)
    assert contents(cities) == before

    november = [row for row in placed if row[1] == "2017-11"]
    del november[7]
    november[9][9] = "Robbery"
    corrected = csv_file(tmp_path / "november.csv", header, november[::-1])
    versions = "select xmin, source_id from core.crime_data"
    before_it = set(cities.execute(versions).fetchall())
    summary = load(owners_conninfo(cities), corrected, Request("Belfast"))
    changed = summary.loaded + summary.replaced
    assert 1 <= changed <= 3
    assert summary.removed == summary.loaded + 1
    assert summary.unchanged == len(november) - changed
    cities.rollback()
    after = set(cities.execute(versions).fetchall())
    assert len(after) == len(placed) - 1
    assert len(after - before_it) == changed


def csv_file(path: Path, header: list[str], rows: list[list[str]]) -> Path:
    with path.open("w", newline="") as stream:
        csv.writer(stream).writerows([header, *rows])
    return path


def test_a_corrected_file_replaces_its_crimes(cities: psycopg.Connection, tmp_path: Path) -> None:
    path = dc_file(tmp_path / "crimes.csv", THEFT, ROBBERY, LATER)
    assert counts(load(owners_conninfo(cities), path, Request("Washington"))) == (3, 0, 0, 0)
    # The theft moves to another month and place, the robbery is withdrawn, and one crime is new.
    moved = THEFT.replace("394964", "396964").replace("1/2/2017 9:00", "12/2/2016 9:00")
    dc_file(path, moved, LATER, ROBBERY.replace(",102,", ",104,"))
    assert counts(load(owners_conninfo(cities), path, Request("Washington"))) == (1, 1, 1, 1)
    rows = cities.execute("select source_id from core.crime_data order by occurred_at").fetchall()
    assert [row[0] for row in rows] == ["101@2017-01#1", "104@2017-01#1", "103@2017-02#1"]
    assert scalar(cities, "select min(occurred_at) < '2016-12-03' from core.crime_data")


def test_a_later_file_keeps_the_crimes_outside_the_time_that_it_covers(
    cities: psycopg.Connection, tmp_path: Path
) -> None:
    first = dc_file(tmp_path / "first.csv", THEFT, ROBBERY)
    load(owners_conninfo(cities), first, Request("Washington"))
    # Simulate the publisher's file of the last 30 days, which begins in the middle of January.
    second = dc_file(tmp_path / "second.csv", ROBBERY, LATER)
    assert counts(load(owners_conninfo(cities), second, Request("Washington"))) == (1, 0, 1, 0)
    assert scalar(cities, "select count(*) from core.crime_data") == 3


def test_concurrent_imports_load_a_file_once(cities: psycopg.Connection, tmp_path: Path) -> None:
    path = dc_file(tmp_path / "crimes.csv", THEFT, ROBBERY, LATER)
    with ThreadPoolExecutor(4) as pool:
        tries = [
            pool.submit(load, owners_conninfo(cities), path, Request("Washington"))
            for _ in range(4)
        ]
        results = sorted(counts(one.result()) for one in tries)
    assert results == [(0, 0, 3, 0)] * 3 + [(3, 0, 0, 0)]


def test_a_dry_run_changes_nothing(cities: psycopg.Connection, tmp_path: Path) -> None:
    path = dc_file(tmp_path / "crimes.csv", THEFT, ROBBERY)
    before = contents(cities)
    periods = scalar(cities, "select count(*) from core.periods('core.crime_data')")
    summary = load(owners_conninfo(cities), path, Request("Washington", dry_run=True))
    assert counts(summary) == (2, 0, 0, 0)
    assert contents(cities) == before
    assert scalar(cities, "select count(*) from core.periods('core.crime_data')") == periods


def test_a_mapped_file_with_coordinates_in_feet_is_loaded(
    cities: psycopg.Connection, tmp_path: Path
) -> None:
    path = tmp_path / "portland.csv"
    path.write_text(
        "OpenDataX,when,what,OpenDataY\n"
        "7645000,2017-03-12 02:30,Jaywalking,684000\n"  # This local time does not exist.
        "7645000,2017-11-05T01:30:00+00:00,Robbery,684000\n"
        "7645000,2017-11-06,Robbery,684000\n"
    )
    request = Request(
        "Portland",
        mapping="time=when,lon=OpenDataX,lat=OpenDataY,category=what,srid=2913",
        source="portland.gov",
    )
    summary = load(owners_conninfo(cities), path, request)
    assert (summary.loaded, summary.outside_the_streets) == (3, 0)
    assert summary.unknown_categories == {"Jaywalking": 1}
    cities.rollback()
    rows = cities.execute(
        "select (occurred_at at time zone 'UTC')::text, time_precision, category"
        " from core.crime_data order by occurred_at"
    ).fetchall()
    assert rows == [
        ("2017-03-12 10:30:00", "exact", "other"),
        ("2017-11-05 01:30:00", "exact", "robbery"),
        ("2017-11-06 08:00:00", "day", "robbery"),
    ]


def test_rejected_rows_are_stored_with_their_content_and_the_reason(
    cities: psycopg.Connection, tmp_path: Path
) -> None:
    row = "1/2/2017 10:00:00 AM,THEFT/OTHER,203,{},{},{},{}"
    path = dc_file(
        tmp_path / "crimes.csv",
        THEFT,
        row.format(1, "NaN", 140772, "1/2/2017"),
        row.format(2, "", "", "1/2/2017"),
        row.format(3, -4_000_000, 140772, "1/2/2017"),  # This is somewhere in the Pacific.
        "1/2/2099 10:00:00 AM,THEFT/OTHER,203,4,394964,140772,1/1/2099 9:00:00 AM",
        "yesterday,THEFT/OTHER,203,5,394964,140772,infinity",
        "short,row",
        # The date of the crime is invalid, so the date on which it was reported is used.
        row.format(6, 394964, 140772, "31/31/2017"),
    )
    summary = load(owners_conninfo(cities), path, Request("Washington"))
    assert summary.rejected == {"fields": 1, "future": 1, "outside": 1, "position": 2, "time": 1}
    assert summary.loaded == 2
    cities.rollback()
    rejects = cities.execute(
        "select line_number, reason, content from core.crime_rejects order by line_number"
    ).fetchall()
    assert [reject[:2] for reject in rejects] == [
        *((3, "position"), (4, "position"), (5, "outside"), (6, "future"), (7, "time")),
        (8, "fields"),
    ]
    assert rejects[0][2]["XBLOCK"] == "NaN"
    assert rejects[-1][2] == {"fields": ["short", "row"]}
    assert scalar(cities, "select count(*) from core.crime_data where time_precision = 'day'") == 1


def test_an_explicit_coverage_area_survives_a_later_import(
    cities: psycopg.Connection, tmp_path: Path
) -> None:
    path = dc_file(tmp_path / "crimes.csv", THEFT)
    area = tmp_path / "area.geojson"
    area.write_text(
        '{"type": "FeatureCollection", "features": [{"type": "Feature", "properties": {},'
        ' "geometry": {"type": "Polygon", "coordinates":'
        " [[[-77.1, 38.9], [-77, 38.9], [-77, 39], [-77.1, 39], [-77.1, 38.9]]]}}]}"
    )
    for request in (Request("Washington", coverage=area), Request("Washington")):
        load(owners_conninfo(cities), path, request)
        coverage = "select area_method || ' ' || st_astext(area) from core.crime_coverage"
        assert scalar(cities, coverage) == (
            "given MULTIPOLYGON(((-77.1 38.9,-77 38.9,-77 39,-77.1 39,-77.1 38.9)))"
        )


BROKEN = {
    "empty": (b"", "is empty"),
    "no rows": (DC_HEADER.encode(), "no rows"),
    "no header": (THEFT.encode(), "has no header: line 1 is 1/2/2017"),
    "no text": (b"\x00\x01" * 50, "not a text file"),
    "cut in mid-line": (f"{DC_HEADER}\n{THEFT}\n{ROBBERY[:40]}".encode(), "cut off"),
    "cut gzip": (gzip.compress(f"{DC_HEADER}\n{THEFT}\n".encode() * 99)[:-20], "cut off"),
    "nothing usable": (f"{DC_HEADER}\n1,2,3,4,5,6,7\n".encode(), "no row that can be loaded"),
}


@pytest.mark.parametrize(("content", "message"), BROKEN.values(), ids=BROKEN.keys())
def test_a_broken_file_is_refused_and_changes_nothing(
    content: bytes, message: str, loaded: None, shared_db: psycopg.Connection, tmp_path: Path
) -> None:
    before = contents(shared_db)
    path = tmp_path / "broken.csv"
    path.write_bytes(content)
    with pytest.raises(OperatorError, match=message) as caught:
        load(owners_conninfo(shared_db), path, Request("Washington"))
    assert "\n" not in str(caught.value)
    assert contents(shared_db) == before
    assert scalar(shared_db, "select count(*) from core.crime_staging") == 0


@pytest.mark.parametrize(
    ("request_", "message"),
    [
        (Request("Atlantis"), "no city 'Atlantis'.* imported city: Belfast, Portland, Washington"),
        (Request("Washington", time_zone="Mars/Base"), "Mars/Base is not a time zone"),
        (Request("Washington", format_name=FormatName.POLICE_UK), "no column Month"),
        (Request("Washington", mapping="time=a,lon=b,lat=c,category=d", source="x"), "no column a"),
        (
            Request(
                "Washington",
                mapping="time=START_DATE,lon=XBLOCK,lat=YBLOCK,category=OFFENSE,srid=99",
                source="x",
            ),
            "EPSG:99 is not known",
        ),
    ],
)
def test_invalid_requests_are_refused(
    request_: Request, message: str, loaded: None, shared_db: psycopg.Connection, tmp_path: Path
) -> None:
    with pytest.raises(OperatorError, match=message):
        load(owners_conninfo(shared_db), dc_file(tmp_path / "crimes.csv", THEFT), request_)


def test_one_distant_crime_does_not_enlarge_the_coverage_area(
    cities: psycopg.Connection, tmp_path: Path
) -> None:
    out = io.StringIO()
    for number in range(60):
        x, y = 394000 + 150 * (number % 8), 140000 + 150 * (number // 8)
        out.write(f"1/2/2017 10:00:00 AM,ROBBERY,203,{number},{x},{y},1/2/2017 9:00:00 AM\n")
    stray = "1/2/2017 10:00:00 AM,ROBBERY,203,99,344000,190000,1/2/2017 9:00:00 AM"
    path = dc_file(tmp_path / "crimes.csv", *out.getvalue().splitlines(), stray)
    summary = load(owners_conninfo(cities), path, Request("Washington"))
    assert summary.loaded == 61
    assert 1 < summary.coverage[0]["square_km"] < 4


def test_a_dbas_edits_to_crime_categories_survive_reinstalling_the_defaults(
    db: psycopg.Connection,
) -> None:
    db.execute("update core.crime_categories set severity = 9 where category = 'drugs'")
    db.execute("insert into core.crime_category_names values ('larceny', 'theft')")
    db.execute((sources.SQL / "schema/crime/categories/125_crime_categories.sql").read_bytes())
    severity = "select severity from core.crime_categories where category = 'drugs'"
    assert db.execute(severity).fetchone() == (9,)
    name = "select category from core.crime_category_names where published_name = 'larceny'"
    assert db.execute(name).fetchone() == ("theft",)


def test_the_command_prints_a_summary_or_a_one_line_error(
    cities: psycopg.Connection, tmp_path: Path
) -> None:
    path = dc_file(tmp_path / "crimes.csv", THEFT, THEFT.replace("THEFT/OTHER", "JAYWALKING"))
    environment = owners_environment(cities)
    done = saferoute("import", "crime", path, "--city", "Washington", **environment)
    assert (done.returncode, done.stderr) == (0, "")
    assert "loaded as other: JAYWALKING" in done.stdout
    path.write_text(path.read_text()[:-30])
    refused = saferoute("import", "crime", path, "--city", "Washington", **environment)
    assert (refused.returncode, refused.stdout) == (2, "")
    assert refused.stderr == (
        "saferoute: crimes.csv is cut off: its last line, 3, has 5 of 7 fields. Download it again\n"
    )
