"""Tests `saferoute cities add` and `saferoute feeds` against stand-ins for the providers."""

import shutil
from dataclasses import replace
from datetime import date
from types import SimpleNamespace

import pytest

from ops.loading.feeds import web
from tests.integration.crime.feeds.town import CRIMES, ROWS, TOWN, WRITTEN
from tests.support.command import owners_environment, saferoute_here
from tests.support.portals import ADDRESSES, Answer, as_csv, place
from tests.support.small_map import GRID, write_map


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

    run("cities", "remove-source", "Town", "town.example", "--yes")
    assert db.execute("select content from core.feeds").fetchall() == [("map",)]
    run("feeds", "remove", "Town", f"{portal.url}/region-latest.osm.pbf", "--yes")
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

    run("feeds", "remove", "Home", f"{portal.url}/region-latest.osm.pbf", "--yes")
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


@pytest.mark.parametrize("named_by", ["feeds add", "import crime"])
def test_a_feed_keeps_the_encoding_of_its_source(db, portal, run, tmp_path, named_by):
    def publish(name, encoding):
        portal.rows = [*portal.rows, {**ROWS[0], "case_number": name, "offence": name}]
        portal.files["/crimes.csv"] = as_csv(list(ROWS[0]), portal.rows).decode().encode(encoding)

    run("import", "osm", write_map(tmp_path / "town.osm.pbf", GRID), "--city", "Town")
    add = ("feeds", "add", "Town", f"{portal.url}/crimes.csv", "--source", "police")
    publish("Włamanie", "cp1250")
    assert "crimes.csv is not in the encoding UTF-8: see line 122" in run(*add, code=2)
    if named_by == "feeds add":
        run(*add, "--encoding", "windows-1250")
    else:
        (file := tmp_path / "crimes.csv").write_bytes(portal.files["/crimes.csv"])
        run("import", "crime", file, "--city", "Town", "--source", "police", "--encoding", "cp1250")
        run(*add)

    for name, encoding in (("Kradzież", "cp1250"), ("Rozbój", "utf-8"), ("Bójka", "cp1250")):
        publish(name, encoding)
        run("feeds", "refresh")
    names = "select published_category from core.crime_data where published_category ~ '[łżó]'"
    assert {n for (n,) in db.execute(names)} == {"Włamanie", "Kradzież", "Rozbój", "Bójka"}

    publish("Napaść", "utf-16")
    assert "Give that option to `saferoute feeds add Town" in run("feeds", "refresh", code=2)
    socrata = ("feeds", "add", "Town", portal.url + ADDRESSES["socrata"], "--source", "portal")
    assert "leave out --encoding" in run(*socrata, "--encoding", "utf-16", code=2)
