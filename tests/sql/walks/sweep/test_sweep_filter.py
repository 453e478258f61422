"""Play the same walks with and without the filters that spare a watch the sweep's close look.

`SAFEROUTE_TEST_THOROUGH=1` plays more walks.
"""

import json
import math
from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta
from itertools import pairwise, zip_longest
from operator import itemgetter
from random import Random
from typing import Any
from uuid import UUID

import psycopg
import pytest
from psycopg.rows import dict_row

from tests.support.thorough import IS_THOROUGH

SEEDS = range(10 if IS_THOROUGH else 1)
WALKS, SECONDS, DAY = 110, 600, 86400
VARIED = 60
"""The further walks go straight and upload often, so that checks are skipped until their mishap."""
WITHOUT_SKIPS = {"core.may_skip_look": "begin return false; end"}
WITHOUT_FILTERS = WITHOUT_SKIPS | {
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
        %(id)s, %(id)s, null, tests.at(%(minutes)s), %(check_in)s, %(silence)s, '40 s', %(floor)s,
        %(route)s, %(deviation)s, tests.at(0), true, %(still)s
    )
"""
# As in the API, a group of uploads is stored together, and the unusual ones then one by one.
TOGETHER = "select core.record_points_together(%s::uuid[], %s)"
ALONE = "select core.record_points(%(id)s, %(id)s, %(points)s, %(now)s)"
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


def positions(
    random: Random, route: list[complex], mishap: str, is_varied: bool
) -> Iterator[tuple[int, dict]]:
    """Yield a walk's positions, each after the second at which it is uploaded."""
    begins, lasts = random.randrange(90, 250), random.choice([50, 100, 300])
    apart, upload_every = random.choice([3, 5, 10]), random.choice([10, 10, 30, 120])
    upload_every = upload_every if is_varied else 10
    metres, pace, low = 0.0, random.uniform(1.2, 2.5), random.choice([1, 9, 9, 40])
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
        battery = random.choice([None, 40, low] if now == "battery" else [None, 80])
        if now != "silence":
            fix = {"second": second, "accuracy_m": accuracy, "battery_pct": battery}
            yield uploaded, fix | degrees(place)


def start_walks(db: psycopg.Connection, random: Random) -> tuple[dict, dict]:
    """Start the walks, and return their uploads and their calls by second."""
    uploads, calls = defaultdict(list), defaultdict(list)
    for number in range(WALKS):
        walk = str(UUID(int=number + 1))
        mishap, route = MISHAPS[number % len(MISHAPS)], ROUTES[number // len(MISHAPS) % len(ROUTES)]
        route = route if number < VARIED else [0, 800]
        settings = {
            "id": walk,
            "route": geojson(route),
            "minutes": random.choice([None, None, 4.1, 60]),
            "check_in": random.choice([None, None, None, "200 s"]),
            "silence": random.choice([None, "45 s", "10 min"]),
            "still": random.choice([None, "70 s", "10 min"]),
            "floor": random.choice([15, 15, 15, 50]),
            "deviation": random.choice([None, 30, 50, 100]),
        }
        if mishap == "detour":  # Another concern would often come first, and hide the deviation.
            settings |= dict.fromkeys(["minutes", "check_in", "silence"]) | {"deviation": 30}
        db.execute(START, settings | degrees(0))
        for second, position in positions(random, route, mishap, number < VARIED):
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
    unset = dict.fromkeys(["minutes", "check_in", "silence", "still", "deviation", "floor"])
    db.execute(START, unset | {"id": walk, "route": geojson([0, 450])} | degrees(0))
    for uploaded, second, east in [(120, 120, 250), (300, 210, 450), (300, 300, 330)]:
        uploads[uploaded].append({"id": walk, "second": second, "accuracy_m": 65} | degrees(east))


def upload(db: psycopg.Connection, fixes: Rows, second: int, now: datetime) -> None:
    points = defaultdict(list)
    for fix in fixes:
        at = now + timedelta(seconds=fix["second"] - second)
        points[fix["id"]].append(fix | {"recorded_at": at.isoformat()})
    # Only a single upload can be told the simulated time, which shows that a clock is ahead.
    walks = [walk for walk, own in points.items() if all(fix["second"] <= second for fix in own)]
    calls = [{"journey_id": walk, "points": points[walk]} for walk in walks]
    [[answers]] = db.execute(TOGETHER, [walks, json.dumps(calls)])
    stored = {walk for walk, answer in zip(walks, answers, strict=True) if answer}
    for walk in sorted(points.keys() - stored):
        db.execute(ALONE, {"id": walk, "points": json.dumps(points[walk]), "now": now})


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
            upload(db, uploads[second], second, now)
            for walk, call in calls[second]:
                query = f"select {call} from core.watches, cast(%s as timestamptz) as at"
                db.execute(f"{query} where journey_id = %s and ended_at is null", [now, walk])
            [[swept]] = db.execute("select tasks.sweep_journeys(%s, 1000)", [now])
            assert not swept["failed"]
            while db.execute("select tasks.sound_alarm(%s)", [now]).fetchone() != (None,):
                pass
            watches = rows.execute("select * from core.watches order by journey_id")
            # stop_since has no meaning without stop_m.
            seen.append([w | {"stop_since": w["stop_m"] and w["stop_since"]} for w in watches])
        return [*seen, rows.execute("select * from core.journey_events order by 1, 2").fetchall()]


def news(events: Rows) -> dict[tuple, list[tuple]]:
    """Return each walk's events of the battery, and its others apart from estimates."""
    found = defaultdict(list)
    for event in events:
        if event["reason"] != "estimate":
            key = event["journey_id"], event["event"].startswith("battery")
            found[key].append(itemgetter("at", "event", "state", "reason")(event))
    return found


def assert_no_event_is_later(skipping: list[Rows], unfiltered: list[Rows]) -> None:
    found = news(skipping[-1])
    for key, events in news(unfiltered[-1]).items():
        for event, expected in zip_longest(found[key], events):
            if event != expected:
                # A low battery or a new geofence brings a skipped check back, which may be sooner.
                assert event, (key, expected)
                assert event[1] in ("battery_low", "geofence"), (key, event, expected)
                assert not expected or event[0] < expected[0], (key, event, expected)
                break
    spared = {w["journey_id"] for watches in skipping[:-1] for w in watches if w["skipped_look_at"]}
    assert len(spared) > WALKS / 5


def assert_reading_lags_at_most_15_s(skipping: list[Rows], unfiltered: list[Rows]) -> None:
    for later, earlier in zip(skipping[3:-2], unfiltered, strict=False):
        for watch, expected in zip(later, earlier, strict=True):
            assert expected["heard_at"] is None or watch["heard_at"] >= expected["heard_at"]


@pytest.mark.parametrize("seed", SEEDS)
def test_the_filters_delay_only_estimates(shared_db: psycopg.Connection, seed: int) -> None:
    with shared_db.transaction():  # This gives all plays the same now().
        skipping, filtered, unfiltered = (
            play(shared_db, seed, bodies) for bodies in ({}, WITHOUT_SKIPS, WITHOUT_FILTERS)
        )
    assert_no_event_is_later(skipping, unfiltered)
    assert_reading_lags_at_most_15_s(skipping, unfiltered)
    # The filters within a check change nothing at all.
    for found, expected in zip(filtered, unfiltered, strict=True):
        for row, expected_row in zip(found, expected, strict=True):
            assert row == expected_row
    happened = {event[key] for event in filtered[-1] for key in ("event", "state", "reason")}
    assert happened >= {"alarm", "arrived", "battery_low", "check_in_due", "deviation", "silence"}
