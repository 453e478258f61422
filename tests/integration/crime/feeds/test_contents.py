"""Tests that a feed and its refreshes store the same crimes as an import of the whole file."""

import csv
import gzip
from dataclasses import replace
from datetime import date, timedelta
from itertools import count

import pytest

from ops.loading.feeds import months, police_uk
from tests.integration.crime.feeds.town import CRIMES, ROWS, WRITTEN
from tests.support.portals import ADDRESSES, Answer, as_csv
from tests.support.serve_portals import serve_washington
from tests.support.shared import shared
from tests.support.small_map import GRID, write_map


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
        run("cities", "remove-source", "Town", "police", "--yes")
        run("feeds", "add", "Town", portal.url + ADDRESSES[kind], "--source", "police")
        for found, right in zip(stored(db), due, strict=True):
            assert not [pair for pair in zip(found, right, strict=True) if pair[0] != pair[1]], kind


def test_times_from_arcgis_equal_those_of_the_file(db, portal, run, tmp_path):
    run("import", "osm", write_map(tmp_path / "Town.osm.pbf", GRID), "--time-zone", "Europe/Paris")
    same_as_the_file(db, portal, run, tmp_path, ["arcgis"])


def test_a_new_feed_names_the_zone_of_its_sources_files(db, portal, run, tmp_path):
    run("import", "osm", write_map(tmp_path / "Town.osm.pbf", GRID), "--time-zone", "Europe/Paris")
    (path := tmp_path / "crimes.csv").write_bytes(as_csv(portal.columns, portal.rows))
    run("import", "crime", path, "--city", "Town", "--source", "police", "--time-zone", "UTC")
    said = run("feeds", "add", "Town", portal.url + ADDRESSES["arcgis"], "--source", "police")
    assert "again with --time-zone UTC" in said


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
    before = len(db.execute(CRIMES).fetchall())
    portal.rows[-2]["occurred"] = row(305, 110)["occurred"]
    assert "changes only" in publish()
    assert len(db.execute(CRIMES).fetchall()) == before
    assert "in the recent months" in publish()

    everything = """
        select d.*, covered_period from core.crime_data as d, core.crime_coverage order by source_id
    """
    found = db.execute(everything).fetchall()
    monkeypatch.setattr(months, "period", lambda _: 2)
    publish()
    assert db.execute(last).fetchone() == (len(portal.rows) - 1, 0), "one row repeats another"
    assert db.execute(everything).fetchall() == found

    # A crime that the feed did not deliver has the id of a new row, so all rows are compared.
    (tmp_path / "own.csv").write_bytes(as_csv(portal.columns, [row(400, 1)]))
    run("import", "crime", tmp_path / "own.csv", "--city", "Town")
    assert "changes only" not in publish(row(400, 1), row(401, 1))
    assert db.execute(last).fetchone() == (len(portal.rows) - 1, 1)

    # The feed corrects a crime that another file has overwritten.
    (tmp_path / "own.csv").write_bytes(as_csv(portal.columns, [row(400, 1, offence="Murder")]))
    found = db.execute(CRIMES).fetchall()
    run("import", "crime", tmp_path / "own.csv", "--city", "Town")
    publish(row(402, 1))
    assert set(found) < set(db.execute(CRIMES))


def test_the_changes_of_a_list_of_victims_count_each_crime_once(db, portal, run, monkeypatch):
    monkeypatch.setattr(months, "FEW_ROWS", 0)
    monkeypatch.setattr(months, "period", lambda _: 1)

    def victim(n, age, **fields):
        at = f"{date.today() - timedelta(days=2 + n % 20)} {ROWS[n % 120]['occurred'][11:]}"
        return ROWS[n % 120] | {"case_number": f"C{n}", "occurred": at, "age": age} | fields

    portal.rows = [victim(n, age) for n in range(120) for age in range(20, 21 + n % 3)]
    portal.page = 1000
    run("cities", "add", "Town")
    assert len(db.execute(CRIMES).fetchall()) == 120

    del portal.rows[1]
    portal.rows += [victim(5, 70), victim(200, 30), victim(200, 31), victim(7, 20, offence="Arson")]
    portal.rows += [victim(201, 9, offence="Missing person")]
    portal.edition += 1
    assert "changes only" in run("feeds", "refresh")
    found = db.execute(CRIMES).fetchall()
    assert len(found) == 122
    monkeypatch.setattr(months, "period", lambda _: 2)
    assert "changes only" not in run("feeds", "refresh")
    assert db.execute(CRIMES).fetchall() == found


def test_the_changes_of_a_feed_coarsen_a_crime_in_a_home(db, portal, run, monkeypatch):
    monkeypatch.setattr(months, "FEW_ROWS", 0)
    monkeypatch.setattr(months, "period", lambda _: 1)
    days = (date.today() - timedelta(days=2 + n % 20) for n in count())
    portal.rows = [
        row | {"occurred": f"{next(days)} {row['occurred'][11:]}", "premises": "Street"}
        for row in ROWS
    ]
    portal.page = 1000
    run("cities", "add", "Town")
    coarse = "select from analytics.crimes where time_precision <> 'exact'"
    before = db.execute(coarse).rowcount

    portal.rows[0] |= {"premises": "Apartment"}
    portal.rows += [portal.rows[0] | {"premises": "Street"}]
    portal.edition += 1
    assert "changes only" in run("feeds", "refresh")
    assert len(db.execute(CRIMES).fetchall()) == len(ROWS)
    assert db.execute(coarse).rowcount == before + 1


def test_the_changes_of_a_feed_follow_marks_and_added_hours(db, portal, run, monkeypatch):
    monkeypatch.setattr(months, "FEW_ROWS", 0)
    monkeypatch.setattr(months, "period", lambda _: 1)

    def row(n, clock=None, **fields):
        at = f"{date.today() - timedelta(days=2 + n % 20)} {clock or ROWS[n]['occurred'][11:]}"
        return ROWS[n] | {"case_number": "", "occurred": at, "remark": "ok"} | fields

    def publish(*added):
        portal.rows += added
        portal.edition += 1
        is_partial = "changes only" in run("feeds", "refresh")
        return is_partial, len(db.execute(CRIMES).fetchall())

    rows = [row(n, "00:00:00", offence="Shooting") if n < 4 else row(n) for n in range(100)]
    portal.rows, portal.page = rows, 1000
    run("cities", "add", "Town")
    assert publish(row(100), row(101, remark="District centroid")) == (False, 101)
    assert publish(row(102), row(103, remark="District centroid")) == (True, 102)
    for n in range(4):
        portal.rows[n]["occurred"] = row(n, "21:15:00")["occurred"]
    assert publish() == (True, 102)


def test_a_feed_without_ids_follows_even_a_doubtful_edition(db, portal, run):
    portal.rows = [row | {"case_number": ""} for row in portal.rows]
    run("cities", "add", "Town")
    portal.rows = [
        row | {"lon": row["lon"][:-2], "offence": row["offence"].replace("Theft", "Larceny")}
        for row in portal.rows
    ]
    portal.edition += 1
    run("feeds", "refresh")
    assert len(db.execute(CRIMES).fetchall()) == 120

    before = db.execute(CRIMES).fetchall()
    portal.rows = [
        row | {"occurred": other["occurred"]}
        for row, other in zip(portal.rows, portal.rows[::-1], strict=True)
    ]
    portal.rows = [row | {"lat": f"{87.407 - float(row['lat']):.6f}"} for row in portal.rows]
    portal.edition += 1
    run("feeds", "refresh")
    found = db.execute(CRIMES).fetchall()
    assert len(set(found) - set(before)) == len(found) == 120


@pytest.mark.parametrize(("has_other_feed", "total"), [(False, 110), (True, 120)])
def test_a_counted_feed_replaces_unless_it_shares_its_source(
    db, portal, run, has_other_feed, total
):
    run("cities", "add", "Town")
    [(source,)] = db.execute("select source from core.feeds where content = 'crimes'")
    if has_other_feed:
        run("feeds", "add", "Town", portal.url + ADDRESSES["carto"], "--source", source)
    del portal.rows[5:115:11]
    portal.edition += 1
    run("feeds", "refresh")
    assert len(db.execute(CRIMES).fetchall()) == total


def test_a_table_that_restarts_with_the_year_is_imported(db, portal, run):
    run("cities", "add", "Town")
    portal.rows = [
        row | {"case_number": f"N{n}", "occurred": row["occurred"].replace("2024-05", "2025-01")}
        for n, row in enumerate(portal.rows[:30])
    ]
    portal.edition += 1
    run("feeds", "refresh")
    assert len(db.execute(CRIMES).fetchall()) == 150


def test_after_an_upgrade_a_refresh_may_correct_every_crime(db, portal, run):
    run("cities", "add", "Town")
    before = db.execute(CRIMES).fetchall()
    db.execute(
        "update core.feeds set time_zone = 'UTC', version = null, digest = null,"
        " notice = 'No <warranty>.' where content = 'crimes'"
    )
    run("feeds", "refresh")
    assert not set(before) & set(db.execute(CRIMES))
    [(credits,)] = db.execute("select core.crime_credits()")
    assert credits.endswith("<summary>Town &amp; Police</summary>No &lt;warranty>.</details>")


@pytest.mark.servers
@pytest.mark.parametrize("kind", ["arcgis", "socrata", "carto", "opendatasoft"])
@pytest.mark.outside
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
    run("cities", "remove-source", "Town", "police", "--yes")
    assert crimes == from_the_file(db, portal, run, tmp_path)[0]
    assert found == pytest.approx(db.execute(risks).fetchone()[0], abs=0.02)


@pytest.mark.servers
@pytest.mark.outside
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
    run("cities", "remove-source", "Town", "police", "--yes")
    due = from_the_file(db, portal, run, tmp_path)
    assert any(density for _, density in due[1])
    # Leave out the ids. For a row without one, it is a digest of the row, and the API has fewer
    # columns than the file.
    assert sorted(crime[1:] for crime in found[0]) == sorted(crime[1:] for crime in due[0])
    assert found[1] == due[1]


@pytest.mark.servers
@pytest.mark.outside
def test_washington_is_the_same_from_every_kind_of_portal(db, portal, run, tmp_path):
    serve_washington(portal)
    run("import", "osm", shared("data/osm/washington-dc-nw.osm.pbf"), "--city", "Town")
    same_as_the_file(db, portal, run, tmp_path, ADDRESSES)
