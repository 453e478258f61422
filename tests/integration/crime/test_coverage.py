"""Tests that risk is known only in the areas and months for which a source reports street crime."""

from collections.abc import Iterable
from pathlib import Path

import psycopg
import pytest

from ops.database import risk
from ops.loading.crimes.loading import Request, load
from ops.loading.crimes.summary import Summary
from ops.shared.errors import OperatorError
from tests.support.postgres import owners_conninfo
from tests.support.small_city import SIDE, SOUTH, STEP, WEST, build

HEADER = "Crime ID,Month,Reported by,Longitude,Latitude,Location,LSOA code,Crime type"
RAILWAY = "British Transport Police"
FORCE = "Greater Manchester Police"
MIDDLE = STEP * SIDE / 2


@pytest.fixture
def city(db: psycopg.Connection) -> psycopg.Connection:
    """Build a city whose streets are not covered by any source of crime data."""
    build(db)
    db.execute("delete from core.crime_coverage")
    db.commit()
    return db


def report(
    db: psycopg.Connection, folder: Path, force: str, months: Iterable[str], step: float = STEP
) -> Summary:
    """Import a police force's file with 25 crimes a month near the city's centre."""
    rows = [
        f"{force}-{month}-{x}-{y},{month},{force},{WEST + MIDDLE + x * step},"
        f"{SOUTH + MIDDLE + y * step},On or near Station,E01,Robbery"
        for month in months
        for x in range(-2, 3)
        for y in range(-2, 3)
    ]
    path = folder / "street.csv"
    path.write_text("\n".join([HEADER, *rows]) + "\n")
    db.rollback()
    return load(owners_conninfo(db), path, Request("Small"))


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        ("[" * 100_000 + "]" * 100_000, "has more than 64 levels"),
        ('{"type": "Polygon"', "is not a GeoJSON file"),
    ],
    ids=["deep", "cut off"],
)
def test_an_unreadable_boundary_is_named(city, tmp_path, text, problem):
    (boundary := tmp_path / "force.json").write_text(text)
    (path := tmp_path / "street.csv").write_text(HEADER)
    with pytest.raises(OperatorError, match=f"force.json {problem}"):
        load(owners_conninfo(city), path, Request("Small", coverage=boundary))


def known_streets(db: psycopg.Connection) -> int:
    db.rollback()
    query = "select count(*) from core.road_links where all_density is not null"
    return int(db.execute(query).fetchone()[0])


def near(db: psycopg.Connection, **period: str) -> dict:
    """Return what users are told about the crimes at the centre."""
    db.rollback()
    chosen = "".join(f", {key} => '{value}'" for key, value in period.items())
    place = [WEST + MIDDLE, SOUTH + MIDDLE]
    answer = db.execute(f"select api.crimes_near(%s, %s, 2000{chosen})", place).fetchone()[0]
    assert isinstance(answer, dict)
    return answer


def test_railway_police_data_covers_no_street(city: psycopg.Connection, tmp_path: Path) -> None:
    summary = report(city, tmp_path, RAILWAY, ["2019-05", "2019-06"])
    assert summary.loaded == 50
    assert summary.coverage[0]["reports_on"] == "railways alone"
    assert known_streets(city) == 0
    answer = near(city)
    assert (answer["is_covered"], answer["data_until"]) == (False, None)

    report(city, tmp_path, FORCE, ["2019-05"])
    known = known_streets(city)
    assert known > 0
    answer = near(city)
    assert (answer["is_covered"], answer["data_until"][:10]) == (True, "2019-06-01")
    assert len(answer["features"]) == 2 * 25, "theirs count where another source reports"


def test_an_operator_can_declare_that_a_force_covers_no_streets(
    city: psycopg.Connection, tmp_path: Path
) -> None:
    report(city, tmp_path, FORCE, ["2019-05"])
    assert known_streets(city) > 0
    city.execute("insert into core.partial_sources values ('greater-manchester', 'lost dogs')")
    city.commit()
    with psycopg.connect(owners_conninfo(city)) as connection:
        risk.refresh(connection)
    assert known_streets(city) == 0


def test_a_month_nobody_published_is_not_covered(city: psycopg.Connection, tmp_path: Path) -> None:
    months = [f"2018-{month:02}" for month in range(7, 13)]
    months += [f"2019-{month:02}" for month in (*range(1, 7), 10, 11, 12)]
    summary = report(city, tmp_path, FORCE, months)
    assert summary.coverage[0]["missing"] == ["2019-07", "2019-08", "2019-09"]
    covered = "select covered_period && tstzrange(%s, %s) from core.crime_coverage"
    for since, until, expected in (
        ("2019-07-02", "2019-09-30", False),
        ("2019-06-02", "2019-06-03", True),
        ("2019-10-02", "2019-10-03", True),
    ):
        assert city.execute(covered, [since, until]).fetchone() == (expected,), since

    answer = near(city)
    assert (answer["since"][:10], answer["until"][:10]) == ("2018-10-01", "2020-01-01")
    assert len(answer["features"]) == 12 * 25, "twelve months that were published"
    assert near(city, since="2019-08-01T00:00Z", until="2019-09-01T00:00Z")["is_covered"] is False
    assert near(city, since="2019-06-01T00:00Z", until="2019-09-01T00:00Z")["is_covered"] is True

    # The missing month is published later.
    assert (
        report(city, tmp_path, FORCE, ["2019-07", "2019-08", "2019-09"]).coverage[0]["missing"]
        == []
    )


def test_a_police_force_whose_data_ends_years_before_its_neighbours_loses_coverage(
    city: psycopg.Connection, tmp_path: Path
) -> None:
    report(city, tmp_path, FORCE, ["2016-05", "2016-06"])
    alone = known_streets(city)
    assert alone > 0, "old, and still all there is"
    report(city, tmp_path, "Cheshire Constabulary", ["2019-05"], step=STEP / 2)
    assert 0 < known_streets(city) < alone, "or its streets would look safer each year"


def test_rows_beyond_a_forces_border_leave_the_risk_unknown_and_are_reported(
    city: psycopg.Connection, tmp_path: Path
) -> None:
    rows = [
        f"{x}-{y}-{n},2019-05,{FORCE},{WEST + x * STEP},{SOUTH + y * STEP},,{area} 001A,Robbery"
        for area, columns, crimes in (
            ("Westby", range(SIDE // 2), 20),
            ("Eastby", range(SIDE // 2, SIDE), 1),
        )
        for x in columns
        for y in range(SIDE)
        for n in range(crimes)
    ]
    path = tmp_path / "street.csv"
    path.write_text("\n".join([HEADER.replace("LSOA code", "LSOA name"), *rows]) + "\n")
    [note] = load(owners_conninfo(city), path, Request("Small")).notes
    assert "in districts (Eastby)" in note
    assert "--coverage" in note
    query = "select api.risk_at(%s, %s) -> 'is_known'"
    known = [
        city.execute(query, [WEST + x * STEP, SOUTH + MIDDLE]).fetchone()[0] for x in (1, SIDE - 2)
    ]
    assert known == [True, False]
