"""Tests that `saferoute import crime` asks or warns where a guess could store wrong crimes."""

import json
from datetime import datetime, timedelta

import psycopg
import pyproj
import pytest

from ops.loading.crimes.loading import Request, load
from ops.shared.errors import OperatorError
from tests.support.command import owners_environment, saferoute_here
from tests.support.postgres import owners_conninfo
from tests.support.small_map import GRID, write_map

KINDS = ("Robbery", "Burglary", "Assault", "Theft")
CALLS = ("ASSAULT IN PROGRESS", "NOISY GROUP", "LOST DOG", "ROAD BLOCKED", "ALARM SOUNDING")


@pytest.fixture(scope="module")
def owner(shared_database):
    with psycopg.connect(shared_database) as db:
        db.execute(
            "insert into core.cities (name, time_zone, utm_srid, walkable_bounds) values ('Louis',"
            " 'America/Chicago', 32615, st_makeenvelope(-90.25, 38.6, -90.2, 38.65, 4326))"
        )
        db.commit()
        return owners_conninfo(db)


def crimes(count=60, hours=(21, 22, 23)):
    for n in range(count):
        at = datetime(2024, 1, 1 + n % 28, hours[n % len(hours)]) + timedelta(minutes=7 * n % 59)
        yield n, at, round(-90.249 + n % 97 / 2011, 6), round(38.601 + n % 89 / 1913, 6)


def table(tmp_path, header, row, name="crimes.csv", **how):
    lines = [f"{row(n, at)},{x},{y}" for n, at, x, y in crimes(**how)]
    (tmp_path / name).write_text("\n".join([f"{header},lon,lat", *lines]) + "\n")
    return tmp_path / name


def tried(owner, path, **options):
    return load(owner, path, Request("louis", dry_run=True, **options))


@pytest.mark.parametrize(
    ("column", "values", "question"),
    [
        ("Object of search", ("Controlled drugs", "Stolen goods"), "lists police stops"),
        ("Reason for stop", ("Robbery", "Theft"), "lists police stops"),
        ("modalidad", ("Arma de fuego", "Cortopunzante"), "category=all:KIND"),
        ("Type", ("Handgun", "Knife", "Hands"), "category=all:KIND"),
        ("Cause", ("Shooting", "Stabbing"), "category=all:KIND"),
        ("Category", ("High", "Low", "Priority 2"), "category=all:KIND"),
        ("Priority type", ("A", "B"), "category=all:KIND"),
    ],
)
def test_stops_weapons_and_priorities_are_not_kinds(owner, tmp_path, column, values, question):
    path = table(tmp_path, f"Date,{column}", lambda n, at: f"{at},{values[n % len(values)]}")
    with pytest.raises(OperatorError, match=question):
        tried(owner, path)


def test_a_file_of_homicides_is_not_loaded_as_lesser_crimes(owner, tmp_path):
    path = table(tmp_path, "Date,Context", lambda n, at: f"{at},Robbery", "homicides_2024.csv")
    with pytest.raises(OperatorError, match="category=Context or category=all:homicide"):
        tried(owner, path)


@pytest.mark.parametrize("group", ["STREET CRIMES", "THEFT"])
def test_a_broad_group_that_hides_violence_is_not_chosen(owner, tmp_path, group):
    path = table(tmp_path, "Date,CATEGORY,CASE_DESC", lambda n, at: f"{at},{group},{CALLS[n % 5]}")
    with pytest.raises(OperatorError, match="category=CATEGORY or category=CASE_DESC"):
        tried(owner, path)


def test_one_kind_can_be_given_for_all_rows(owner, tmp_path, shared_db):
    path = table(tmp_path, "Date", lambda n, at: at)

    def request(kind):
        return Request("Louis", mapping=f"time=Date,lon=lon,lat=lat,category={kind}", source="one")

    with pytest.raises(OperatorError, match="all rows, write category=all:KIND"):
        load(owner, path, request("homicide"))
    with pytest.raises(OperatorError, match=r"homicde is not a kind of crime.*homicide"):
        load(owner, path, request("all:homicde"))
    load(owner, path, request("all:homicide"), refreshes_risk=False)
    stored = "select category, count(*) from core.crime_data where source = 'one' group by 1"
    assert shared_db.execute(stored).fetchall() == [("homicide", 60)]


@pytest.mark.parametrize("name", ["reported_h", "REPORTEDHO"])
def test_a_column_of_hours_is_found_by_a_name_cut_to_ten_letters(owner, tmp_path, name):
    path = table(
        tmp_path, f"reported_d,{name},Offence", lambda n, at: f"{at:%F},{at.hour},{KINDS[n % 4]}"
    )
    assert tried(owner, path).hours[21:] == [20, 20, 20]


def test_a_system_that_only_esri_has_numbered_is_guessed(owner, tmp_path):
    feet = pyproj.Proj("ESRI:102696")
    rows = ["{},Robbery,{:.1f},{:.1f}".format(at, *feet(x, y)) for _, at, x, y in crimes()]
    (path := tmp_path / "feet.csv").write_text("\n".join(["Date,Offence,XCoord,YCoord", *rows]))
    summary = tried(owner, path)
    assert (summary.loaded, summary.outside_the_streets) == (60, 0)


@pytest.mark.parametrize(("offset", "clock"), [("+00", "%H%M"), ("Z", "%H:%M"), ("+00:00", "%H")])
def test_an_offset_that_another_column_contradicts_is_ignored(owner, tmp_path, offset, clock):
    path = table(tmp_path, "Date,Clock,Offence", lambda n, at: f"{at}{offset},{at:{clock}},Theft")
    corrected = tried(owner, path)
    assert "Clock has the same hours" in corrected.notes[-1]
    assert corrected.hours[21:] == [20, 20, 20]
    overruled = tried(owner, path, time_zone="America/Chicago")
    assert overruled.hours[21:] == [20, 20, 20]
    assert "were ignored" in overruled.notes[-1]


@pytest.mark.parametrize(("shift", "is_noticed"), [(0, True), (6, False)])
def test_an_offset_that_puts_crimes_at_dawn_is_noticed(owner, tmp_path, shift, is_noticed):
    path = table(
        tmp_path,
        "Date,Offence",
        lambda n, at: f"{at + timedelta(hours=shift)}+00,Theft",
        count=600,
        hours=(*range(24), *range(8, 24), *range(8, 24)),
    )
    summary = tried(owner, path)
    assert ("--time-zone America/Chicago" in " ".join(summary.notes)) == is_noticed
    assert summary.without_hour == (600 if is_noticed else 0)


@pytest.mark.parametrize(
    "mark",
    [{"properties": {"exceededTransferLimit": True}}, {"numberMatched": 61, "numberReturned": 60}],
)
def test_a_file_that_says_it_is_truncated_is_refused(owner, tmp_path, mark):
    features = [
        {
            "type": "Feature",
            "properties": {"Date": str(at), "Offence": "Theft"},
            "geometry": {"type": "Point", "coordinates": [x, y]},
        }
        for _, at, x, y in crimes()
    ]
    path = tmp_path / "page.geojson"
    path.write_text(json.dumps({"type": "FeatureCollection", "features": features, **mark}))
    with pytest.raises(OperatorError, match="only a part"):
        tried(owner, path)


@pytest.mark.parametrize(("count", "is_warned"), [(1000, True), (1001, False)])
def test_the_size_of_a_portals_page_brings_a_warning(owner, tmp_path, count, is_warned):
    path = table(tmp_path, "Date,Offence", lambda n, at: f"{at},Theft", count=count)
    assert ("exactly 1,000 rows" in tried(owner, path).notes[-1]) == is_warned


@pytest.mark.usefixtures("owner")
def test_a_city_is_named_after_its_file_and_found_in_any_letter_case(shared_db, tmp_path):
    environment = owners_environment(shared_db)
    file = write_map(tmp_path / "Town.osm.pbf", GRID)
    for words in (["import", "osm", file], ["import", "osm", file, "--city", "town"]):
        assert "Town, Europe/Paris" in saferoute_here(*words, **environment).stdout.splitlines()
    assert (
        "112"
        in saferoute_here("cities", "set", "TOWN", "--emergency-number", 112, **environment).stdout
    )
    names = shared_db.execute("select name from core.cities order by 1").fetchall()
    assert names == [("Louis",), ("Town",)]
