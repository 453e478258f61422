"""Lamps count only during their hours, in PostgreSQL and in the route engine."""

import json
from typing import Any

import orjson
import psycopg
import pytest

from routing import reader
from routing.cost_sets import Key
from routing.engine import Budget
from tests.support import scenes
from tests.support.route_engine import by_engine, by_postgresql, known
from tests.support.scenes import Scene

EVENING, NIGHT = "2026-01-15T21:00Z", "2026-01-15T02:00Z"
DIM, STRAIGHT = "highway=residential|name=Dim Street", [(0, 0), (400, 0)]
TIMED = "lit=05:00-23:00"
ROUND = ("highway=residential|lit=yes", [(0, 0), (0, 60), (400, 60), (400, 0)])
OFF_AT_NIGHT = [
    TIMED,
    "lit=sunset-23:00",
    "lit=dusk-01:00,05:00-dawn",
    "lit=Mo-Fr 05:00-22:30; Sa-Su 00:00-24:00",
    "lit=yes|lit:conditional=no @ (00:30-05:00)",
    "lit=no|lit:conditional=yes @ (05:00-23:00)",
    "lit:conditional=yes @ 05:00-23:00",
    "lit=limited",
]
ALL_NIGHT = ["lit=yes", "lit=24/7", "lit=automatic", "lit=sunset-sunrise", "lit=dusk-dawn"]
SCENES: dict[str, Scene] = {
    **{
        tags: [
            ("highway=residential|lit=yes", [(0, 0), (20, 0)]),
            (f"{DIM}|{tags}", [(20, 0), (380, 0)]),
            ("highway=residential|lit=yes", [(380, 0), (400, 0)]),
            ROUND,
        ]
        for tags in ("lit=no", "lit=Oct-Mar", *OFF_AT_NIGHT, *ALL_NIGHT)
    },
    **{
        f"sidewalk, foot={foot}": [
            (f"{DIM}|{TIMED}|foot={foot}", [(0, -8), (400, -8)]),
            ("highway=footway|footway=sidewalk", STRAIGHT),
            ROUND,
        ]
        for foot in ("yes", "use_sidepath")
    },
}


@pytest.fixture(scope="module", autouse=True)
def imported(shared_database: str, tmp_path_factory: pytest.TempPathFactory) -> None:
    scenes.load(shared_database, tmp_path_factory.mktemp("scenes"), SCENES)


def walks(db: psycopg.Connection, scene: str, at: str, **more: Any) -> list[dict[str, Any]]:
    trip = scenes.trip(SCENES, scene, at) | more
    answer = by_postgresql(db, trip)
    assert by_engine(db, known(db), trip) == answer
    return [each["properties"] for each in answer["features"]]


def goes_round(db: psycopg.Connection, scene: str, at: str, **more: Any) -> bool:
    return bool(walks(db, scene, at, **more)[-1]["length_m"] > 450)


@pytest.mark.parametrize(
    "scene", [*OFF_AT_NIGHT, "sidewalk, foot=yes", "sidewalk, foot=use_sidepath"]
)
def test_a_street_is_avoided_while_its_lamps_are_off(
    shared_db: psycopg.Connection, scene: str
) -> None:
    assert goes_round(shared_db, scene, NIGHT)
    [walk] = walks(shared_db, scene, EVENING)
    assert walk["lit_m"] == walk["length_m"] < 450


@pytest.mark.parametrize(
    ("scene", "at", "is_off"),
    [
        *((scene, NIGHT, False) for scene in ALL_NIGHT),
        (TIMED, "2026-01-15T22:45Z", False),
        (TIMED, "2026-01-15T22:57Z", True),
        (TIMED, "2026-01-15T05:00Z", False),
        (TIMED, "2026-08-15T22:30Z", True),
        ("lit=sunset-23:00", "2026-01-15T16:28Z", False),
        (OFF_AT_NIGHT[3], "2026-01-17T02:00Z", False),
        ("lit=Oct-Mar", NIGHT, False),
        ("lit=Oct-Mar", "2026-08-15T00:00Z", True),
    ],
)
def test_lamps_must_be_on_throughout_the_walk_by_local_time(
    shared_db: psycopg.Connection, scene: str, at: str, is_off: bool
) -> None:
    assert goes_round(shared_db, scene, at) == is_off


def test_a_slow_walker_is_still_out_when_the_lamps_go_off(shared_db: psycopg.Connection) -> None:
    assert goes_round(shared_db, TIMED, "2026-01-15T22:48Z", walking_speed_mps=0.5)


def test_the_answer_is_that_for_a_street_without_lamps(shared_db: psycopg.Connection) -> None:
    timed, unlit = (walks(shared_db, scene, NIGHT)[0] for scene in (TIMED, "lit=no"))
    assert (timed["warning"], timed["cautions"]) == (unlit["warning"], unlit["cautions"])
    for figure in ("lit_m", "unlit_m", "isolated_m"):
        assert timed[figure] == pytest.approx(unlit[figure], abs=1)


@pytest.mark.parametrize("at", [EVENING, NIGHT])
def test_avoid_and_the_other_endpoints_know_the_hours(
    shared_db: psycopg.Connection, at: str
) -> None:
    is_off, trip = at == NIGHT, scenes.trip(SCENES, TIMED, at)
    assert goes_round(shared_db, TIMED, at, aversions=[0], avoid=["unlit streets"]) == is_off
    line = json.dumps(by_postgresql(shared_db, trip)["features"][0]["geometry"])
    [[rated]] = shared_db.execute("select api.route_safety(%s, %s)", [line, at])
    assert (rated["isolated_m"] > 300) == is_off
    query = "select api.reachable_safely(%(from_lon)s, %(from_lat)s, 5, %(depart_at)s)::text"
    [[reached]] = shared_db.execute(query, trip)
    assert ("Dim Street" not in reached) == is_off


def test_each_departure_has_its_own_lamps(shared_db: psycopg.Connection) -> None:
    trip = scenes.trip(SCENES, TIMED, EVENING)
    query = "select api.safest_departure(%s, %s, %s, %s, depart_at => %s, hours => 2)"
    [[answer]] = shared_db.execute(query, list(trip.values()))
    assert [each["length_m"] > 450 for each in answer["departures"]] == [False, False, True]


def test_the_engine_prepares_the_costs_of_the_unlit_hours(own_db: psycopg.Connection) -> None:
    for name in ("routing.expected_costs", "routing.expected_lamps"):
        [[definition]] = own_db.execute("select pg_get_functiondef(%s::regproc)", [name])
        own_db.execute(definition.replace("DEFAULT now()", f"DEFAULT '{NIGHT}'"))
    engine = known(own_db)
    for key in reader.expected_costs(own_db)[0]:
        # A searcher reports keys to the keeper as JSON.
        engine.costs.prepare(Key(**orjson.loads(orjson.dumps(key))))
    trip = json.dumps(scenes.trip(SCENES, TIMED, NIGHT))
    [[question]] = own_db.execute("select routing.plan_walks(%s)::text", [trip])
    assert json.loads(engine.answer(question.encode(), Budget(0)))[-1]["length_m"] > 450
