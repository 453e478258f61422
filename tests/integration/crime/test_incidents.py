"""Tests incidents that users report, from the app's call to the risk of a street."""

import json
from datetime import UTC, datetime, timedelta
from pathlib import Path
from uuid import UUID, uuid4

import psycopg
import pytest

from tests.support.command import owners_environment, saferoute_here
from tests.support.queries import scalar
from tests.support.small_city import SOUTH, STEP, WEST, build, commit_crimes, cover

PEOPLE = [uuid4() for _ in range(4)]
HERE = (WEST + STEP / 2, SOUTH)
"""The middle of street 1, where the police have recorded a robbery."""
QUIET = (WEST + STEP / 2, SOUTH + STEP * 6)
"""The middle of a street where the police have recorded nothing."""
MOST = 1.2
"""The maximum factor by which users' reports can raise a street's crime density above the value
from police data.
"""
MAP = "id=id,time=time,lon=lon,lat=lat,category=what"
OWNER: dict[str, str] = {}


@pytest.fixture
def city(db: psycopg.Connection) -> psycopg.Connection:
    """Build a city with police data from 2017, so that a user's report of today weighs twenty times
    as much as a police record.
    """
    db.autocommit = True
    build(db)
    at = datetime(2017, 5, 3, 20, tzinfo=UTC)
    places = [HERE, (WEST + STEP * 3, SOUTH + STEP * 3), (WEST + STEP * 6, SOUTH + STEP * 2)]
    commit_crimes(
        db,
        [(f"c{n}", at, "exact", "small assault", *place) for n, place in enumerate(places)],
    )
    OWNER.update(owners_environment(db))
    db.execute("select core.refresh_risk()")
    return db


def call(db: psycopg.Connection, person: UUID, statement: str, *values: object) -> object:
    """Call a function as the API does for a signed-in user."""
    with db.transaction():
        db.execute("select tests.authenticate_as(%s)", [person])
        return scalar(db, statement, values)


def report(db: psycopg.Connection, person: UUID, place: tuple[float, float]) -> str:
    report_id = str(uuid4())
    at = datetime.now(UTC) - timedelta(minutes=20)
    statement = "select api.report_incident(%s, 'robbed', %s, %s, %s, 'He had a knife')"
    call(db, person, statement, report_id, *place, at)
    return report_id


def moderate(*words: object) -> str:
    done = saferoute_here("incidents", *words, **OWNER)
    assert done.returncode == 0, done.stderr
    return done.stdout


def densities(db: psycopg.Connection) -> dict[tuple[str, int], float]:
    """Return each street's density of all crime and of street violence."""
    rows = db.execute("select edge_id, all_density, street_density from core.road_links").fetchall()
    return {("all", row[0]): row[1] for row in rows} | {("street", row[0]): row[2] for row in rows}


def factors(db: psycopg.Connection) -> list[tuple[object, ...]]:
    return db.execute("select * from core.hour_weights order by 1, 2, 3").fetchall()


def test_a_report_raises_a_streets_risk_only_while_it_is_accepted(city: psycopg.Connection) -> None:
    before, hours = densities(city), factors(city)
    reports = [report(city, person, HERE) for person in PEOPLE for _ in range(3)]
    quiet = report(city, PEOPLE[0], QUIET)
    city.execute("select core.refresh_risk()")
    assert densities(city) == before, "what nobody has accepted counts nothing"

    listed = json.loads(moderate("list", "--json"))
    assert [row["id"] for row in listed] == [*reports, quiet]
    assert {row["place"] for row in listed[:-1]} == {1}
    assert listed[0]["crimes_nearby"] == {"violence": 1}
    assert "13 reports accepted (dry run" in moderate("accept", *reports, quiet, "--dry-run")
    assert densities(city) == before

    moderate("accept", reports[0])
    assert before["all", 1] < densities(city)["all", 1] <= before["all", 1] * MOST
    moderate("accept", *reports, quiet)
    after = densities(city)
    assert after["all", 1] == pytest.approx(before["all", 1] * MOST), "the cap is reached"
    for street, known in before.items():
        assert after[street] <= known * (MOST + 1e-9), "and nowhere exceeded"
    assert factors(city) == hours, "people change no hour of the city"

    near = "select api.crimes_near(%s, %s, 200)"
    found = call(city, PEOPLE[3], near, *HERE)["features"]  # type: ignore[index]
    told = [each for each in found if each["properties"]["reported_by"] == "people"]
    assert len(told) == len(reports)
    assert told[0]["properties"]["category"] == "robbery reported by people"
    assert told[0]["properties"]["occurred_at"][14:19] == "00:00", "the hour alone"
    assert told[0]["geometry"]["coordinates"] != [pytest.approx(at) for at in HERE]
    assert "knife" not in json.dumps(found)

    for person in PEOPLE:
        for row in call(city, person, "select api.my_incident_reports()"):  # type: ignore[attr-defined]
            withdraw = "select api.withdraw_incident_report(%s)"
            call(city, person, withdraw, row["report_id"])
    city.execute("select core.refresh_risk()")
    assert densities(city) == pytest.approx(before)
    left = city.execute("select count(*) from core.crime_data where source = 'people'").fetchone()
    assert left == (0,)


def test_a_report_survives_imports_and_rebuilds_until_it_is_refused(
    city: psycopg.Connection, tmp_path: Path
) -> None:
    before = densities(city)
    report_id = report(city, PEOPLE[0], HERE)
    moderate("accept", report_id[:8])
    accepted = densities(city)
    path = tmp_path / "far.csv"
    far = f"{WEST + STEP * 7},{SOUTH + STEP * 7}"
    path.write_text(f"id,time,lon,lat,what\n1,2017-06-01 12:00,{far},theft\n")
    words = ("import", "crime", path, "--city", "Small", "--map", MAP, "--source")
    assert "name the publisher" in saferoute_here(*words, "people", **OWNER).stderr
    assert saferoute_here(*words, "police", **OWNER).returncode == 0
    assert densities(city)["all", 1] == pytest.approx(accepted["all", 1]), "imports leave it alone"
    accepted = densities(city)
    city.execute("update core.city_risk set map_digest = 'another'")
    city.execute("select core.refresh_risk()")
    assert densities(city) == pytest.approx(accepted)
    moderate("refuse", report_id, "--reason", "Nothing was found.", "--by", "Kim")
    assert densities(city)["all", 1] == pytest.approx(before["all", 1])
    assert "refused by Kim" in moderate("show", report_id)


def test_risk_stays_unknown_without_police_data(city: psycopg.Connection) -> None:
    ((city_id,),) = city.execute("select city_id from core.cities").fetchall()
    cover(city, city_id, share=-1)
    city.execute("select core.refresh_risk()")
    report_id = report(city, PEOPLE[0], HERE)
    assert json.loads(moderate("list", "--json"))[0]["crimes_nearby"] is None
    moderate("accept", report_id)
    assert not any(value is not None for value in densities(city).values())


def test_the_group_option_refuses_a_whole_flood_of_reports_but_accepts_only_one(
    city: psycopg.Connection,
) -> None:
    flood = [report(city, uuid4(), HERE) for _ in range(6)]
    elsewhere = report(city, PEOPLE[0], QUIET)
    assert "1 report accepted" in moderate("accept", flood[0], "--group", "--dry-run")
    assert "6 reports refused" in moderate("refuse", flood[3], "--group", "--reason", "Made up.")
    assert [row["id"] for row in json.loads(moderate("list", "--json"))] == [elsewhere]


def test_invalid_requests_are_refused(city: psycopg.Connection) -> None:
    report_id = report(city, PEOPLE[0], HERE)
    for words, problem in {
        ("accept", "x"): "is not a report's id",
        ("accept", str(uuid4())): "no report's id begins",
        ("refuse", report_id, "--reason", " "): "needs a reason",
        ("list", "--state", "lost"): "is not a state",
    }.items():
        done = saferoute_here("incidents", *words, **OWNER)
        assert done.returncode == 2
        assert problem in done.stderr
    call(city, PEOPLE[0], "select api.withdraw_incident_report(%s)", report_id)
    done = saferoute_here("incidents", "accept", report_id, **OWNER)
    assert done.returncode == 2
