"""Tests `saferoute cities add` and `saferoute feeds` against stand-ins for the providers."""

import csv
import gzip
import shutil
from dataclasses import replace
from datetime import date, timedelta
from itertools import count
from types import SimpleNamespace

import pytest

from ops.loading.feeds import catalogue, months, police_uk, web
from tests.support.command import owners_environment, saferoute_here
from tests.support.portals import ADDRESSES, Answer, as_csv, place, serving
from tests.support.serve_portals import serve_washington
from tests.support.shared import shared
from tests.support.small_map import FOOTWAY, GRID, write_map

TOWN = (7.4, 43.7, 7.407, 43.707)
ROWS = [
    {
        "case_number": f"C{n}",
        "occurred": f"2024-05-{1 + n % 28:02} {n % 24:02}:{n % 59:02}:00",
        "offence": ("Robbery", "Theft", "Assault")[n % 3],
        "lon": f"{7.4 + n % 83 / 12007:.6f}",
        "lat": f"{43.7 + n % 79 / 11003:.6f}",
    }
    for n in range(120)
]
# Leave out the running number of rows that share an id, which depends on how they are written.
CRIMES = """
select split_part(source_id, '#', 1), occurred_at, time_precision, category, geom::text
from core.crime_data order by 1, 2, 3, 4, 5
"""
WRITTEN = """
select array(select xmin::text from core.crime_data order by source_id),
    array(select xmin::text from core.cities), (select count(*) from core.crime_loads)
"""


@pytest.fixture(scope="module")
def server():
    with serving() as running:
        yield running


@pytest.fixture
def portal(server, monkeypatch, tmp_path):
    """Serve Town, a map that also has a street 10 km away, and the catalogue's feed for Town."""
    server.reset(ROWS, ["occurred"], "Europe/Paris")
    ways = [*GRID, ([1300, 1301], FOOTWAY)]
    region = write_map(tmp_path / "region.osm.pbf", ways).read_bytes()
    server.extracts = {
        "country": ((0, 40, 10, 50), b""),
        "region": ((7, 43, 8, 44), region),
        "quarter": ((7.4, 43.7, 7.403, 43.703), b""),
    }
    server.places = [
        place("Town", "Coast", TOWN, 0.8),
        place("Town", "Hills", (3, 45, 3.1, 45.1), 0.3),
        place("Twin", "East", TOWN),
        place("Twin", "West", (3, 45, 3.1, 45.1)),
    ]
    url = server.url + ADDRESSES["socrata"]
    entry = catalogue.Entry("Town", [7.403, 43.703], url, "town.example", "Town & Police", "2026")
    monkeypatch.setattr(catalogue, "entries", lambda: [entry])
    monkeypatch.setattr(web, "FIRST_PAUSE_S", 0)
    return server


@pytest.fixture
def run(db, portal, tmp_path):
    environment = owners_environment(db) | {
        "SAFEROUTE_GEOCODER_URL": portal.url,
        "SAFEROUTE_MAP_INDEX_URL": f"{portal.url}/index-v1.json",
        "TMPDIR": str(tmp_path),
    }
    db.autocommit = True

    def command(*words, code=0):
        done = saferoute_here(*words, **environment)
        assert done.returncode == code, done.stderr
        assert code == 0 or done.stderr.count("\n") == 1
        return done.stdout + done.stderr

    return command


def test_a_city_is_added_by_name_and_kept_fresh(db, portal, run):
    said = run("cities", "add", "town")
    assert "Size: 120 rows" in said
    assert all(word in said for word in ("Town, Coast", "region-261226", "ODbL", "unverified"))
    city = "select name, st_xmax(walkable_bounds) from core.cities"
    assert db.execute(city).fetchall() == [("Town", pytest.approx(7.407))]
    assert len(db.execute(CRIMES).fetchall()) == 120

    with db.transaction():
        db.execute("set local role saferoute_api")
        [(tiles,)] = db.execute("select core.tile_json('risk', '', '{}')")
    assert tiles["attribution"].endswith("Crimes: Town &amp; Police")

    before = db.execute(WRITTEN).fetchall()
    portal.requests.clear()
    assert run("feeds", "refresh").count("nothing is new") == 2
    assert len(portal.requests) < 6
    portal.edition += 1  # The publisher has loaded the same rows again.
    assert run("feeds", "refresh").count("nothing is new") == 2
    assert db.execute(WRITTEN).fetchall() == before

    good = portal.rows
    renamed = [{name.replace("offence", "kind"): row[name] for name in row} for row in good]
    for portal.rows, message in (
        (good[:30], "30 rows instead of 120"),
        (renamed, "no column offence"),
        ([{**row, "offence": ""} for row in good], "rewrite or remove 120"),
    ):
        portal.edition += 1
        assert message in run("feeds", "refresh", "town", code=2)
        assert message in run("feeds", "list")
        assert message in saferoute_here("check", **owners_environment(db)).stdout
        assert db.execute(WRITTEN).fetchall() == before

    portal.rows = [*good[1:], {**good[0], "offence": "Murder"}, {**good[5], "case_number": "N1"}]
    run("feeds", "refresh")
    loads = "select rows_loaded, rows_replaced from core.crime_loads order by load_id desc limit 1"
    assert db.execute(loads).fetchall() == [(1, 1)]
    assert "failed" not in run("feeds", "list")

    run("cities", "remove-source", "Town", "town.example")
    assert db.execute("select content from core.feeds").fetchall() == [("map",)]
    run("feeds", "remove", "Town", f"{portal.url}/region-latest.osm.pbf")
    assert "no feeds" in run("feeds", "refresh")


def test_a_careless_command_overwrites_nothing(db, portal, run, tmp_path):
    portal.rows += [
        {**ROWS[n], "case_number": f"N{n}", "occurred": "2024-08-01 10:00:00"} for n in (1, 2)
    ]
    run("cities", "add", "Town")
    portal.rows, portal.edition = portal.rows[:-2], 2
    assert "now ends on 2024-05-28" in run("feeds", "refresh", code=2)
    run("feeds", "add", "Town", f" {portal.url}{ADDRESSES['socrata']} ")
    assert "Town & Police" in run("feeds", "list", "--json")

    assert "Add --source town.example" in run(
        "feeds", "add", "Town", f"{portal.url}/other.csv", code=2
    )
    assert "cities rename" in run("cities", "add", "Town, Hills", code=2)
    run("cities", "rename", "Town", "Home")

    own = write_map(tmp_path / "own.osm.pbf", GRID[1:])
    assert "no longer refreshed" in run("import", "osm", own, "--city", "Home")
    assert db.execute("select content from core.feeds").fetchall() == [("crimes",)]


def test_a_renamed_city_can_be_added_again(db, portal, run):
    assert "second city" not in run("cities", "add", "Twin, East")
    run("cities", "rename", "Twin", "Home")
    db.execute("update core.feeds set size = size * 2, digest = null")
    assert "run `saferoute cities add` again" in run("feeds", "refresh", code=2)
    assert "already here as Home" in run("cities", "add", "Twin, East")
    assert db.execute("select city, problem from ops.feeds").fetchall() == [("Home", None)]

    run("feeds", "remove", "Home", f"{portal.url}/region-latest.osm.pbf")
    assert "saferoute cities rename Home Twin" in run("cities", "add", "Twin, East")


def test_one_bad_year_of_a_new_feed_imports_nothing(db, portal, run):
    run("cities", "add", "Twin, East")
    year = date.today().year
    portal.files[f"/{year}.csv"] = as_csv(portal.columns, portal.rows)
    portal.files[f"/{year - 1}.csv"] = b"<!doctype html><html><body>Sorry</body></html>"
    said = run("feeds", "add", "Twin", portal.url + "/{year}.csv", code=2)
    assert f"{year - 1}.csv is a web page" in said
    assert not db.execute(CRIMES).rowcount

    portal.files[f"/{year - 1}.csv"] = portal.files[f"/{year}.csv"].replace(b"2024-", b"2023-")
    run("feeds", "add", "Twin", portal.url + "/{year}.csv")
    assert db.execute(CRIMES).rowcount == 240


def test_advice_names_the_address_and_the_command(portal, run):
    portal.places.append(place("Void", "Sea", (7.9, 43.1, 7.91, 43.11)))
    assert f"{portal.url}/region" in run("cities", "add", "Void", code=2).splitlines()[-1]

    run("cities", "add", "Town")
    old, new = portal.url + ADDRESSES["socrata"], f"{portal.url}/new.csv"
    portal.files["/new.csv"] = as_csv(portal.columns, portal.rows)
    assert f"feeds remove Town {old}" in run(
        "feeds", "add", "Town", new, "--source", "town.example"
    )

    portal.files["/new.csv"] = portal.files["/new.csv"].replace(b"offence", b"crime_type")
    portal.edition += 1
    said = run("feeds", "refresh", code=2)
    assert f"saferoute feeds add Town {new}" in said
    assert "all:KIND" not in said

    portal.files["/about"] = b"<!doctype html><html><body>Our data</body></html>"
    said = run("feeds", "add", "Town", f"{portal.url}/about", "--source", "other", code=2)
    assert f"{portal.url}/about is a web page" in said
    assert "GeoService" in said


def test_a_failure_adds_no_city_and_a_download_resumes_later(db, portal, run):
    assert "no place is called Nowhere" in run("cities", "add", "Nowhere", code=2)
    assert "Twin, East; Twin, West" in run("cities", "add", "Twin", code=2)
    portal.trap = lambda path, _: Answer(b"0" * 32) if path.endswith(".md5") else None
    assert "does not match its checksum" in run("cities", "add", "Town", code=2)
    portal.trap = lambda path, answer: replace(answer, is_cut=path.endswith(".pbf"))
    assert "check the network" in run("cities", "add", "Town", code=2)
    assert not db.execute("select from core.cities").rowcount

    portal.trap = lambda *_: None
    assert "no feed is known" in run("cities", "add", "Twin, East")
    assert "Range" in portal.requests[-1][1]
    portal.files["/crimes.csv"] = b"<!doctype html><html><body>Sorry</body></html>"
    assert "is a web page" in run("feeds", "add", "Twin", f"{portal.url}/crimes.csv", code=2)
    assert db.execute("select content from core.feeds").fetchall() == [("map",)]


def test_a_small_disk_is_refused_before_the_download(db, portal, run, monkeypatch):
    def refused(*words, free=10_000, code=2):
        with monkeypatch.context() as patch:
            patch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=free))
            return run(*words, code=code)

    assert "no crimes: importing the crimes needs about" in refused(
        "cities", "add", "Town", free=500_000, code=0
    )
    monkeypatch.delattr(web.Web, "download")
    assert "importing the map needs about" in refused("cities", "add", "Town")
    db.execute("update core.feeds set digest = 'older'")
    assert "importing the map needs about" in refused("feeds", "refresh")
    assert "are free" in run("feeds", "list")


def test_a_city_that_is_removed_during_a_download_stays_removed(db, portal, run, tmp_path):
    run("cities", "add", "Twin, East")
    newer = write_map(tmp_path / "newer.osm.pbf", GRID[1:]).read_bytes()
    portal.extracts["region"] = (TOWN, newer)
    edges = "select count(*) from core.road_edges"
    before = db.execute(edges).fetchone()
    run("feeds", "refresh")
    assert db.execute(edges).fetchone() < before

    def trap(*_):
        db.execute("select core.remove_city(city_id) from core.cities")

    portal.extracts["region"] = (TOWN, write_map(tmp_path / "next.osm.pbf", GRID).read_bytes())
    portal.trap = trap
    assert "was removed or renamed" in run("feeds", "refresh", code=2)
    assert not db.execute("select from core.cities").rowcount


def test_crimes_that_do_not_fit_are_refused(db, portal, run, tmp_path, monkeypatch):
    run("cities", "add", "Twin, East")
    monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=100_000))
    portal.sent = 0
    assert "on the disk of" in run(
        "feeds", "add", "Twin", portal.url + ADDRESSES["socrata"], code=2
    )
    assert portal.sent <= 1
    (file := tmp_path / "crimes.csv").write_bytes(as_csv(portal.columns, portal.rows))
    assert "on the disk of" in run("import", "crime", file, "--city", "Twin", code=2)
    assert not db.execute(CRIMES).rowcount


def stored(db):
    risk = "select edge_id, round(all_density::numeric, 4) from core.road_links order by 1"
    return db.execute(CRIMES).fetchall(), db.execute(risk).fetchall()


def from_the_file(db, portal, run, tmp_path):
    """Import the portal's rows from a file, and return the crimes and the risk."""
    (tmp_path / "crimes.csv").write_bytes(as_csv(portal.columns, portal.rows))
    run("import", "crime", tmp_path / "crimes.csv", "--city", "Town", "--source", "police")
    return stored(db)


def same_as_the_file(db, portal, run, tmp_path, kinds):
    """Check that the crimes and risk from each kind of portal equal those from the file."""
    due, turns = from_the_file(db, portal, run, tmp_path), count()
    assert any(density for _, density in due[1])
    portal.trap = lambda _, answer: (Answer(b"", 429), replace(answer, is_cut=True), answer)[
        next(turns) % 3
    ]
    for kind in kinds:
        run("cities", "remove-source", "Town", "police")
        run("feeds", "add", "Town", portal.url + ADDRESSES[kind], "--source", "police")
        for found, right in zip(stored(db), due, strict=True):
            assert not [pair for pair in zip(found, right, strict=True) if pair[0] != pair[1]], kind


def test_times_from_arcgis_equal_those_of_the_file(db, portal, run, tmp_path):
    run("import", "osm", write_map(tmp_path / "Town.osm.pbf", GRID), "--time-zone", "Europe/Paris")
    same_as_the_file(db, portal, run, tmp_path, ["arcgis"])


def test_a_refresh_fetches_only_changed_months(db, portal, run, tmp_path, monkeypatch):
    monkeypatch.setattr(months, "FEW_ROWS", 0)
    monkeypatch.setattr(months, "period", lambda _: 1)
    days = [date.today() - timedelta(days=200 + n % 3 * 31) for n in range(110)]
    days += [date.today() - timedelta(days=2)] * 10
    for row, day in zip(portal.rows, days, strict=True):
        row["occurred"] = f"{day}{row['occurred'][10:]}"
    run("cities", "add", "Town")
    murders = "select count(*) from core.crime_data where category = 'homicide'"

    good, before = portal.rows, db.execute(WRITTEN).fetchall()
    portal.rows, portal.edition = good[:30], 2
    assert "30 rows instead of 120" in run("feeds", "refresh", code=2)
    portal.rows = good[1:]
    portal.trap = lambda path, answer: replace(answer, is_cut="%3E%3D" in path and ".csv" in path)
    assert "check the network" in run("feeds", "refresh", code=2)
    assert db.execute(WRITTEN).fetchall() == before

    portal.trap, portal.sent = lambda *_: None, 0
    good[1]["offence"] = good[-1]["offence"] = "Murder"
    run("feeds", "refresh")
    assert portal.sent < 55  # These are the recent rows, and the month of the deleted one.
    assert len(db.execute(CRIMES).fetchall()) == 119
    assert db.execute(murders).fetchone() == (1,)

    # The old correction arrives in the next period, although the portal's version is the same.
    monkeypatch.setattr(months, "period", lambda _: 2)
    run("feeds", "refresh")
    assert db.execute(murders).fetchone() == (2,)


def test_the_changes_of_a_feed_give_the_crimes_of_a_whole_import(
    db, portal, run, tmp_path, monkeypatch
):
    monkeypatch.setattr(months, "FEW_ROWS", 0)
    monkeypatch.setattr(months, "period", lambda _: 1)

    def row(n, age, clock=None, **fields):
        at = f"{date.today() - timedelta(days=age)} {clock or ROWS[n % 120]['occurred'][11:]}"
        return ROWS[n % 120] | {"case_number": f"C{n}", "occurred": at} | fields

    def publish(*added):
        portal.rows += added
        portal.edition += 1
        return run("feeds", "refresh")

    # Only the old months show that this point and this time are placeholders.
    station = {"lon": "7.403", "lat": "43.703"}
    rows = [row(n, 3 + n % 20) for n in range(100)]
    rows += [row(n, 100, **station) for n in range(100, 160)]
    rows += [row(n, 100 + n % 20, "12:00:00") for n in range(160, 260)]
    portal.rows, portal.page = list(rows), 1000
    run("cities", "add", "Town")

    publish(row(300, 2), row(301, 2, **station), row(302, 2, "12:00:00"))
    last = "select rows_read, rows_loaded from core.crime_loads order by load_id desc limit 1"
    assert db.execute(last).fetchone() == (3, 2)

    portal.rows[1]["offence"] = "Murder"
    assert "changes only" in publish(rows[2], rows[3] | {"offence": "Arson"}, row(303, 105))
    del portal.rows[170], portal.rows[10], portal.rows[3]
    assert "changes only" in publish(row(304, 1), row(305, 1), row(306, 1, lon=""))
    portal.rows[-1]["lon"] = "7.401"
    assert "changes only" in publish()
    assert "in the recent months" in publish()

    everything = """
        select d.*, covered_period from core.crime_data as d, core.crime_coverage order by source_id
    """
    found = db.execute(everything).fetchall()
    monkeypatch.setattr(months, "period", lambda _: 2)
    publish()
    assert db.execute(last).fetchone() == (len(portal.rows), 0)
    assert db.execute(everything).fetchall() == found

    # A crime that the feed did not deliver has the id of a new row, so all rows are compared.
    (tmp_path / "own.csv").write_bytes(as_csv(portal.columns, [row(400, 1)]))
    run("import", "crime", tmp_path / "own.csv", "--city", "Town")
    assert "changes only" not in publish(row(400, 1), row(401, 1))
    assert db.execute(last).fetchone() == (len(portal.rows), 1)

    # The feed corrects a crime that another file has overwritten.
    (tmp_path / "own.csv").write_bytes(as_csv(portal.columns, [row(400, 1, offence="Murder")]))
    found = db.execute(CRIMES).fetchall()
    run("import", "crime", tmp_path / "own.csv", "--city", "Town")
    publish(row(402, 1))
    assert set(found) < set(db.execute(CRIMES))


@pytest.mark.servers
@pytest.mark.parametrize("kind", ["arcgis", "socrata", "carto", "opendatasoft"])
def test_a_refresh_of_washington_equals_a_whole_import(db, portal, run, tmp_path, kind):
    serve_washington(portal)
    since = f"{date.today().year - 2}-01-02"
    rows = [row for row in portal.rows if row["REPORT_DAT"] > since]
    rows.sort(key=lambda row: row["REPORT_DAT"])
    portal.rows = sorted(rows[:-50], key=lambda row: row["_key"])
    run("import", "osm", shared("data/osm/washington-dc-nw.osm.pbf"), "--city", "Town")
    run("feeds", "add", "Town", portal.url + ADDRESSES[kind], "--source", "police")

    rows[-60]["OFFENSE"] = "HOMICIDE"
    del rows[-70], rows[5000]
    portal.rows, portal.edition, portal.sent = sorted(rows, key=lambda row: row["_key"]), 2, 0
    run("feeds", "refresh")
    assert portal.sent < len(rows) / 6
    risks = "select array_agg(risk_by_day order by id) from analytics.risk_by_street"
    crimes, [(found,)] = db.execute(CRIMES).fetchall(), db.execute(risks)
    run("cities", "remove-source", "Town", "police")
    assert crimes == from_the_file(db, portal, run, tmp_path)[0]
    assert found == pytest.approx(db.execute(risks).fetchone()[0], abs=0.02)


@pytest.mark.servers
def test_police_uk_equals_its_file_month_after_month(db, portal, run, tmp_path, monkeypatch):
    monkeypatch.setattr(police_uk, "PAUSE_S", 0)
    with gzip.open(shared("data/crime/uk-police-northern-ireland-2017q4.csv.gz"), "rt") as file:
        rows = [row for row in csv.DictReader(file) if row["Longitude"]]
    # Move the centre of Belfast onto the map, and repeat its three months to fill a year.
    moved = [
        row
        | {
            "Longitude": f"{7.4 + (float(row['Longitude']) + 5.94) / 3:.6f}",
            "Latitude": f"{43.7 + (float(row['Latitude']) - 54.59) / 3:.6f}",
            "Month": f"2025-{int(row['Month'][5:]) - back:02}",
        }
        for back in (9, 6, 3, 0)
        for row in rows
        if -5.939 < float(row["Longitude"]) < -5.92 and 54.591 < float(row["Latitude"]) < 54.61
    ]
    portal.reset(moved, page=1000)
    year = portal.rows
    portal.rows = [row for row in year if row["Month"] < "2025-12"]
    run("import", "osm", write_map(tmp_path / "Town.osm.pbf", GRID))
    run("feeds", "add", "Town", f"{portal.url}/api/crimes-street", "--source", "police")

    november = [row for row in year if row["Month"] == "2025-11"]
    november[0]["Crime type"] = "Robbery"
    portal.rows, portal.sent = [row for row in year if row is not november[1]], 0
    run("feeds", "refresh")
    assert portal.sent < len(year) / 5
    found = stored(db)
    run("cities", "remove-source", "Town", "police")
    due = from_the_file(db, portal, run, tmp_path)
    assert any(density for _, density in due[1])
    # Leave out the ids. For a row without one, it is a digest of the row, and the API has fewer
    # columns than the file.
    assert sorted(crime[1:] for crime in found[0]) == sorted(crime[1:] for crime in due[0])
    assert found[1] == due[1]


@pytest.mark.servers
def test_washington_is_the_same_from_every_kind_of_portal(db, portal, run, tmp_path):
    serve_washington(portal)
    run("import", "osm", shared("data/osm/washington-dc-nw.osm.pbf"), "--city", "Town")
    same_as_the_file(db, portal, run, tmp_path, ADDRESSES)
