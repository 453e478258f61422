"""Ordinary forms of a crime file load: grouped thousands, and one column for each kind."""

import csv
from collections import Counter

import psycopg
import pyproj
import pytest

from ops.loading.crimes.loading import Intent, Request, load
from ops.shared.errors import OperatorError
from tests.support.postgres import owners_conninfo

CITIES = {"Capital": (-77.05, 38.9, 26985), "Greenwich": (0.005, 51.48, 3857)}
"""Each city's centre and grid. In Greenwich, most x are below 1,000."""
FLAGS = {
    "Arson": "arson",
    "AssaultOffense": "assault",
    "Burglary": "burglary",
    "CriminalDamage": "criminal damage",
    "Homicide": "homicide",
    "LockedVehicle": "theft from a vehicle",
    "Robbery": "robbery",
    "SexOffense": "sexual offence",
    "Theft": "theft",
    "VehicleTheft": "vehicle theft",
}


@pytest.fixture(scope="module")
def owner(shared_database):
    with psycopg.connect(shared_database) as db:
        for name, (lon, lat, _) in CITIES.items():
            db.execute(
                "insert into core.cities (name, time_zone, utm_srid, walkable_bounds)"
                " values (%s, 'UTC', 32618, st_expand(st_point(%s, %s, 4326), 0.02))",
                [name, lon, lat],
            )
        db.commit()
        return owners_conninfo(db)


@pytest.fixture
def imported(owner, shared_database, tmp_path):
    """A function that imports rows, and returns each one's stored category, lon and lat."""

    def imported(city, header, rows, mapping=None):
        with (path := tmp_path / "crimes.csv").open("w", newline="", encoding="utf-8") as file:
            dated = ([f"2024-01-{n % 28 + 1:02} 21:{n:02}", *row] for n, row in enumerate(rows))
            csv.writer(file).writerows([["Date", *header], *dated])
        # Two tests may write the same file, each for its own source.
        request = Request(
            city, mapping=mapping, source=tmp_path.name, inherits=False, intent=Intent.ADD
        )
        load(owner, path, request, refreshes_risk=False)
        with psycopg.connect(shared_database) as db:
            query = """select category, st_x(geom), st_y(geom) from core.crime_data
                where source = %s order by extract(minute from occurred_at)"""
            return db.execute(query, [tmp_path.name]).fetchall()

    return imported


def places(city):
    lon, lat, _ = CITIES[city]
    return [(lon - 0.01 + n * 7 % 30 / 1511, lat - 0.01 + n / 1511) for n in range(30)]


def on_grid(city, thousands, decimal, digits):
    """Return rows whose coordinates have these marks, and in turn these numbers of decimals."""
    marks, grid = str.maketrans({",": thousands, ".": decimal}), pyproj.Proj(CITIES[city][2])
    return [
        ["Theft", *(f"{v:,.{digits[n % len(digits)]}f}".translate(marks) for v in grid(*place))]
        for n, place in enumerate(places(city))
    ]


def assert_in_place(stored, city):
    due = [number for place in places(city) for number in place]
    assert [number for _, *place in stored for number in place] == pytest.approx(due, abs=3e-5)


@pytest.mark.parametrize("city", CITIES)
@pytest.mark.parametrize("digits", [(0,), (3,), (2, 0, 0, 0, 0)], ids=str)
@pytest.mark.parametrize("marks", [",.", ".,", "\u202f,", "'.", ("", ","), ("", ".")], ids=ascii)
def test_grid_coordinates_are_read_in_their_columns_form(imported, city, marks, digits):
    mapping = f"time=Date,category=Offence,lon=X,lat=Y,srid={CITIES[city][2]}"
    rows = on_grid(city, *marks, digits)
    assert_in_place(imported(city, ["Offence", "X", "Y"], rows, mapping), city)


@pytest.mark.parametrize("marks", [",.", ".,"])
def test_the_grid_is_guessed_and_a_stray_form_changes_no_other_row(imported, marks):
    rows = on_grid("Capital", *marks, (0,))
    rows[5] = on_grid("Capital", "", marks[0], (2,))[5]
    assert_in_place(imported("Capital", ["Offence", "X", "Y"], rows), "Capital")


@pytest.mark.parametrize(("no", "yes"), [(0, 1), ("N", "Y"), (False, True), ("", "x")])
def test_each_kind_may_have_a_column(imported, no, yes):
    rows = [
        [*place, yes, *(yes if n % 10 == k else no for k in range(10))]
        for n, place in enumerate(places("Capital"))
    ]
    stored = imported("Capital", ["lon", "lat", "Arrest", *FLAGS], rows)
    assert Counter(kind for kind, *_ in stored) == dict.fromkeys(FLAGS.values(), 3)


def test_a_row_of_several_kinds_is_one_crime_of_the_most_severe(imported):
    flags = [(1, 1), (1, 0), (0, 0)]
    rows = [[*place, *row] for place, row in zip(places("Capital"), flags, strict=False)]
    mapping = "time=Date,lon=lon,lat=lat,category=Theft+Homicide"
    stored = imported("Capital", ["lon", "lat", "Theft", "Homicide"], rows, mapping)
    assert [kind for kind, *_ in stored] == ["homicide", "theft", "other"]


def test_columns_of_words_cannot_be_joined_as_kinds(imported):
    rows = [[*place, "Theft", "Bicycle"] for place in places("Capital")]
    with pytest.raises(OperatorError, match=r"line 2 of crimes.csv has 'Theft' in A, but"):
        imported(
            "Capital", ["lon", "lat", "A", "B"], rows, "time=Date,lon=lon,lat=lat,category=A+B"
        )


@pytest.mark.parametrize(
    ("header", "most"),
    [(["AssaultOffense"], 1), (["HateCrime", "GangCrime"], 1), (["SexOffense", "Theft"], 29)],
)
def test_a_column_of_flags_or_counts_is_never_offered_as_the_kind(imported, header, most):
    rows = [[*at, *[n % (most + 1)] * len(header)] for n, at in enumerate(places("Capital"))]
    with pytest.raises(OperatorError, match="no column shows the kind of crime"):
        imported("Capital", ["lon", "lat", *header], rows)
