"""A walk that turns out to end after sunset is found by the route engine, as in PostgreSQL."""

import json
from datetime import UTC, datetime, timedelta
from typing import Any

import psycopg
import pytest

from tests.support import scenes
from tests.support.route_engine import by_engine, by_postgresql, known
from tests.support.scenes import Scene

# Both ways are twice as long as the straight line, so they take longer than the plan estimates.
SCENES: dict[str, Scene] = {
    "bend": [
        ("highway=path|lit=no", [(0, 0), (0, 200), (400, 200), (400, 0)]),
        ("highway=residential|lit=yes", [(0, 0), (0, -250), (400, -250), (400, 0)]),
        ("amenity=police|name=Station|opening_hours=24/7", [(405, 0)]),
    ]
}
_PGROUTING_CALLS = "select sum(calls) from pg_stat_xact_user_functions where funcname ~ '^pgr_'"


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    scenes.load(shared_database, tmp_path_factory.mktemp("scenes"), SCENES)


def trips() -> list[dict[str, Any]]:
    """Return the trip for every minute of the half hour before sunset."""
    first = datetime(2026, 1, 15, 15, 55, tzinfo=UTC)
    times = (first + timedelta(minutes=minutes) for minutes in range(30))
    return [scenes.trip(SCENES, "bend", at.isoformat()) for at in times]


def without_pgrouting(db: psycopg.Connection, calls: list[dict[str, Any]], part: str) -> list[Any]:
    """Return the engine's answers, and fail if PostgreSQL has searched for any of them."""
    engine = known(db)
    with db.transaction():
        db.execute("set local track_functions = 'all'")
        before = db.execute(_PGROUTING_CALLS).fetchone()
        answers = [by_engine(db, engine, call, part) for call in calls]
        assert db.execute(_PGROUTING_CALLS).fetchone() == before
    return answers


@pytest.mark.parametrize(
    "wish", [{}, {"walking_speed_mps": 0.7}, {"max_detour": 0.05}, {"aversions": [0, 5]}], ids=str
)
def test_no_search_at_dusk_reaches_pgrouting(
    shared_db: psycopg.Connection, wish: dict[str, Any]
) -> None:
    calls = [trip | wish for trip in trips()]
    answers = without_pgrouting(shared_db, calls, "walks")
    assert answers == [by_postgresql(shared_db, call) for call in calls]
    assert {answer["is_dark"] for answer in answers} == {False, True}


def test_no_search_for_help_at_dusk_reaches_pgrouting(shared_db: psycopg.Connection) -> None:
    calls = [
        {"lon": trip["from_lon"], "lat": trip["from_lat"], "at": trip["depart_at"]}
        for trip in trips()
    ]
    answers = without_pgrouting(shared_db, calls, "help")
    assert answers == [by_postgresql(shared_db, call, "help_nearby") for call in calls]
    assert all("Station" in json.dumps(answer) for answer in answers)


def test_departures_at_dusk_are_those_of_postgresql(shared_db: psycopg.Connection) -> None:
    calls = [trip | {"hours": 1} for trip in trips()]
    answers = without_pgrouting(shared_db, calls, "departures")
    assert answers == [by_postgresql(shared_db, call, "safest_departure") for call in calls]


def test_an_engine_that_ignores_sunset_gives_the_same_answers(
    shared_db: psycopg.Connection,
) -> None:
    """The engine of release 1.3 serves during an upgrade, and does not read daylight_m."""
    engine = known(shared_db)
    for trip in trips():
        [[question]] = shared_db.execute("select routing.plan_walks(%s)", [json.dumps(trip)])
        found = engine.answer(json.dumps(question | {"daylight_m": None}).encode()).decode()
        formatted = "select routing.format_walks(%s, %s)::json"
        [[answer]] = shared_db.execute(formatted, [json.dumps(question), found])
        assert answer == by_postgresql(shared_db, trip)
