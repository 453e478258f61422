"""Play the same walks with and without the filters that spare a watch the sweep's close look.

After every sweep, each watch must be the same in both plays. `SAFEROUTE_TEST_THOROUGH=1` plays
more walks.
"""

import json
import math
import os
from collections import defaultdict
from collections.abc import Iterator, Mapping
from itertools import pairwise
from random import Random
from typing import Any
from uuid import UUID

import psycopg
import pytest
from psycopg.rows import dict_row

SEEDS = range(10 if os.environ.get("SAFEROUTE_TEST_THOROUGH") else 1)
WALKS, SECONDS, DAY = 60, 600, 86400
WITHOUT_FILTERS = {
    "core.is_on_course": "select false",
    "core.may_be_arriving": "select true",
    "core.has_nothing_due": "select false",
}
ROUTES = [
    [0, 450],
    [0, 300, 300 + 300j],
    [0, 160, 160 + 160j, 160j, 0],  # A round trip.
    [0, 420, 420 + 40j, 200 + 40j],  # This passes the door first.
    [0, 2000],
]
"""Corners in metres. The real part points east, and the imaginary part north."""
MISHAPS = ["none", "detour", "stop", "silence", "jumps", "poor", "late", "battery", "ride", "door"]
START = """
select core.start_journey(%(id)s, %(id)s, %(lon)s, %(lat)s, null, null, tests.at(0)),
    core.watch_journey(
        %(id)s, %(id)s, null, tests.at(%(minutes)s), %(check_in)s, %(silence)s, '40 s', 15,
        %(route)s, %(deviation)s, tests.at(0), true, %(still)s
    )
"""
# Uploads would take most of the test's time, so the positions are inserted directly.
UPLOAD = """
with stored as (
    insert into core.journey_points
        (journey_id, user_id, recorded_at, cell, geom, accuracy_m, battery_pct)
    select id, id, tests.at(second / 60), st_geohash(geom, 5), geom, accuracy, battery
    from json_to_recordset(%s)
        as p (id uuid, second float8, lon float8, lat float8, accuracy real, battery real),
        st_point(lon, lat, 4326) as geom
    returning journey_id, cell
)
select core.widen_journey(journey_id, tests.at(0), tests.at(60), array_agg(distinct s.cell))
from stored as s inner join core.journeys as j using (journey_id)
where s.cell <> all(j.cells) group by journey_id
"""
CHECK_IN = "core.check_in(user_id, journey_id, at)"
RIDE = "core.set_ride(user_id, journey_id, at + '1 hour', at)"
CALLS = [
    CHECK_IN,
    "core.extend_watch(user_id, journey_id, at + '100 s', at)",
    "core.replace_route(user_id, journey_id, st_asgeojson(st_reverse(route)), null, at)",
    "core.add_geofence(user_id, journey_id, user_id, 'leave', null, null, 10, 0, 250, null)",
]
Rows = list[dict[str, Any]]


def degrees(place: complex) -> dict[str, float]:
    return {"lon": 10 + place.real / 111320, "lat": place.imag / 110574}


def geojson(route: list[complex]) -> str:
    line = [list(degrees(corner).values()) for corner in route]
    return json.dumps({"type": "LineString", "coordinates": line})


def along(route: list[complex], metres: float) -> complex:
    for start, end in pairwise(route):
        if metres <= abs(end - start):
            return start + (end - start) * metres / abs(end - start)
        metres -= abs(end - start)
    return route[-1]


def positions(random: Random, route: list[complex], mishap: str) -> Iterator[tuple[int, dict]]:
    """Yield a walk's positions, each after the second at which it is uploaded."""
    begins, lasts = random.randrange(90, 250), random.choice([50, 100, 300])
    apart, upload_every = random.choice([3, 5, 10]), random.choice([10, 10, 30, 120])
    metres, pace = 0.0, random.uniform(1.2, 2.5)
    for second in range(apart, SECONDS, apart):
        now = mishap if begins <= second < begins + lasts else "none"
        metres += apart * {"stop": 0, "ride": 9}.get(now, pace)
        place = along(route, metres) + complex(random.gauss(0, 4), random.gauss(0, 4))
        away = min(second - begins, begins + lasts - second) * 9
        accuracy = random.choice([5, 8, 20, 65, None])
        uploaded = math.ceil(second / upload_every) * upload_every
        if now == "detour":
            place -= away * 1j
        elif now == "door":
            place = along([place, route[-1]], away)
        elif now == "jumps" and random.random() < 0.3:
            place = random.choice([route[-1], place + 900j])
        elif now == "poor":
            accuracy = random.choice([-1, 8, 150, 900])
            place -= 70j * (accuracy == 8)
        elif now == "late":
            uploaded += random.choice([-20, 0, 20, 60])  # Some come from a clock that is ahead.
        battery = random.choice([None, 1, 9 if now == "battery" else 80])
        if now != "silence":
            fix = {"second": second, "accuracy": accuracy, "battery": battery}
            yield uploaded, fix | degrees(place)


def start_walks(db: psycopg.Connection, random: Random) -> tuple[dict, dict]:
    """Start the walks, and return their uploads and their calls by second."""
    uploads, calls = defaultdict(list), defaultdict(list)
    for number in range(WALKS):
        walk = str(UUID(int=number + 1))
        mishap, route = MISHAPS[number % len(MISHAPS)], ROUTES[number // len(MISHAPS) % len(ROUTES)]
        settings = {
            "id": walk,
            "route": geojson(route),
            "minutes": random.choice([None, None, 4.1, 60]),
            "check_in": random.choice([None, None, None, "200 s"]),
            "silence": random.choice([None, "45 s", "10 min"]),
            "still": random.choice([None, "70 s", "10 min"]),
            "deviation": random.choice([None, 30, 50, 100]),
        }
        if mishap == "detour":  # Another concern would often come first, and hide the deviation.
            settings |= dict.fromkeys(["minutes", "check_in", "silence"]) | {"deviation": 30}
        db.execute(START, settings | degrees(0))
        for second, position in positions(random, route, mishap):
            uploads[second].append(position | {"id": walk})
        call = RIDE if mishap == "ride" else random.choice([CHECK_IN, *CALLS])
        calls[random.randrange(90, 450, 5)].append((walk, call))
    start_turning_walk(db, uploads)
    return uploads, calls


def start_turning_walk(db: psycopg.Connection, uploads: dict[int, Rows]) -> None:
    """Add a case that is too rare to be drawn: within one upload she is at her door, and then
    120 m away, which an accuracy of 65 m does not prove.
    """
    walk = str(UUID(int=WALKS + 1))
    unset = dict.fromkeys(["minutes", "check_in", "silence", "still", "deviation"])
    db.execute(START, unset | {"id": walk, "route": geojson([0, 450])} | degrees(0))
    for uploaded, second, east in [(120, 120, 250), (300, 210, 450), (300, 300, 330)]:
        uploads[uploaded].append({"id": walk, "second": second, "accuracy": 65} | degrees(east))


def play(db: psycopg.Connection, seed: int, bodies: Mapping[str, str]) -> list[Rows]:
    """Play with these function bodies. Return the watches after each sweep, and then the events."""
    seen, rows = [], db.cursor(row_factory=dict_row)
    with db.transaction(force_rollback=True):
        for name, body in bodies.items():
            query = "select replace(pg_get_functiondef(oid), prosrc, %s) from pg_proc"
            [[definition]] = db.execute(f"{query} where oid = %s::regproc", [body, name])
            db.execute(definition)
        uploads, calls = start_walks(db, Random(seed))
        for second in [*range(5, SECONDS, 5), 2 * DAY]:
            [[now]] = db.execute("select tests.at(%s)", [second / 60])
            db.execute(UPLOAD, [json.dumps(uploads[second])])
            for walk, call in calls[second]:
                query = f"select {call} from core.watches, cast(%s as timestamptz) as at"
                db.execute(f"{query} where journey_id = %s and ended_at is null", [now, walk])
            [[swept]] = db.execute("select tasks.sweep_journeys(%s)", [now])
            assert not swept["failed"]
            while db.execute("select tasks.sound_alarm(%s)", [now]).fetchone() != (None,):
                pass
            watches = rows.execute("select * from core.watches order by journey_id")
            # stop_since has no meaning without stop_m.
            seen.append([w | {"stop_since": w["stop_m"] and w["stop_since"]} for w in watches])
        return [*seen, rows.execute("select * from core.journey_events order by 1, 2").fetchall()]


@pytest.mark.parametrize("seed", SEEDS)
def test_the_filters_change_nothing(shared_db: psycopg.Connection, seed: int) -> None:
    with shared_db.transaction():  # This gives both plays the same now().
        filtered, unfiltered = play(shared_db, seed, {}), play(shared_db, seed, WITHOUT_FILTERS)
    for found, expected in zip(filtered, unfiltered, strict=True):
        for row, expected_row in zip(found, expected, strict=True):
            assert row == expected_row
    happened = {event[key] for event in filtered[-1] for key in ("event", "state", "reason")}
    assert happened >= {"alarm", "arrived", "battery_low", "check_in_due", "deviation", "silence"}
