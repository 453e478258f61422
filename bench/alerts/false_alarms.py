"""Measure how often watching a walk raises a false alarm, and how soon it raises a true one."""

import argparse
import json
from collections import Counter, defaultdict
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from statistics import median
from typing import Any
from uuid import UUID

import psycopg

from bench.alerts.simulated_walks import ENDINGS, TROUBLES, Walk, recorded_noise, simulate
from bench.harness.cities import SHARED, load_map
from bench.harness.postgres import bench_server, one
from bench.report import Result, update_result

GPX = SHARED / "data" / "gps" / "gpx" / "movingpandas_walk_2019-02-18.gpx"
SWEEP_S = 30
EVENING_S = 3 * 3600
_WATCH = """
select core.start_journey(%(user)s, %(id)s, %(x1)s, %(y1)s, %(x2)s, %(y2)s, %(start)s),
    core.watch_journey(%(user)s, %(id)s, %(start)s, %(expected)s, null, '10 minutes', '5 minutes',
        15, %(route)s, 100, %(start)s, p_still_after => '5 minutes')
"""
# Store the same rows as record_points, but for all phones in one statement.
_STORE = """
with stored as (
    insert into core.journey_points
    select p.* from json_to_recordset(%s) as c (user_id uuid, journey_id uuid, points json),
        core.storable_points(c.user_id, c.journey_id, c.points, '-infinity', 'infinity',
            box '(-180,-90),(180,90)') as p
    returning journey_id, recorded_at, cell
)
select core.widen_journey(journey_id, min(recorded_at), max(recorded_at), array_agg(distinct cell))
from stored group by journey_id
"""
_OUTCOMES = """
select w.journey_id, w.reason,
    extract(epoch from min(e.at) filter (where e.state = 'alarm') - w.starts_at)::float8,
    bool_or(e.state = 'late' and e.event = 'state' and e.reason <> 'at_destination')
from core.watches as w inner join core.journey_events as e using (journey_id)
group by w.journey_id
"""

Outcomes = dict[UUID, tuple[str, float | None, bool]]
"""Maps each walk's id to a tuple: the final `core.watches.reason`, the seconds from the start until
the alarm (None if there was no alarm), and whether the walker was warned.
"""


def play(db: psycopg.Connection, walks: Sequence[Walk]) -> Outcomes:
    """Replay all walks at once, and return the outcome of each.

    A simulated clock jumps from one sweep (the periodic check of watched walks) to the next.
    """
    start = datetime.now(UTC) - timedelta(seconds=EVENING_S)
    posts: defaultdict[int, defaultdict[int, list[Any]]] = defaultdict(lambda: defaultdict(list))
    for number, walk in enumerate(walks):
        for p in walk.positions:
            at = (start + timedelta(seconds=p.recorded_s)).isoformat()
            point = {"recorded_at": at, "lon": p.lon, "lat": p.lat, "accuracy_m": p.accuracy_m}
            posts[int(p.received_s // SWEEP_S) + 1][number].append(point)
    db.cursor().executemany(_WATCH, [_settings(walk, start) for walk in walks])
    for tick in range(1, EVENING_S // SWEEP_S):
        now = start + timedelta(seconds=tick * SWEEP_S)
        calls = [
            {"user_id": walks[n].user_id, "journey_id": walks[n].journey_id, "points": points}
            for n, points in posts.pop(tick, {}).items()
        ]
        db.execute(_STORE, [json.dumps(calls, default=str)])
        if tick in (1, 10):
            db.execute("analyze core.watches, core.journeys, core.journey_points")
        for walk in walks:
            if walk.ended_s is not None and int(walk.ended_s // SWEEP_S) + 1 == tick:
                query = "select core.end_journey(%s, %s, %s)"
                db.execute(query, [walk.user_id, walk.journey_id, now])
        while one(db, "select core.sweep_journeys(%s, 500)", now)["is_more"]:
            pass
        while one(db, "select tasks.sound_alarm(%s)", now):
            pass
        # Only the first alarm of a walk is measured, so stop checking walks that have raised one.
        db.execute("update core.watches set next_look_at = 'infinity' where state = 'alarm'")
    return {row[0]: row[1:] for row in db.execute(_OUTCOMES)}


def _settings(walk: Walk, start: datetime) -> dict[str, Any]:
    (x1, y1), (x2, y2) = walk.route[0], walk.route[-1]
    return {
        **{"user": walk.user_id, "id": walk.journey_id, "x1": x1, "y1": y1, "x2": x2, "y2": y2},
        "start": start,
        "expected": start + timedelta(seconds=walk.expected_s),
        "route": json.dumps({"type": "LineString", "coordinates": walk.route}),
    }


def figures(walks: Sequence[Walk], outcomes: Outcomes) -> dict[tuple[str, str], float]:
    """Compute the false-alarm rates and times to alarm, keyed by name and unit."""
    safe = [outcomes[walk.journey_id] for walk in walks if walk.story in ENDINGS]
    found = {
        ("false alarms to contacts", "in 1,000"): sum(o[1] is not None for o in safe),
        ("needless warnings to the walker", "in 1,000"): sum(o[2] for o in safe),
    }
    figures = {name: 1000 * count / len(safe) for name, count in found.items()}
    unreported = 0
    for story in TROUBLES:
        alarms = [(outcomes[w.journey_id][1], w.event_s) for w in walks if w.story == story]
        minutes = [(alarm - since) / 60 for alarm, since in alarms if alarm is not None]
        unreported += len(alarms) - len(minutes)
        if minutes:
            figures[f"time to alarm, median: {story}", "min"] = median(minutes)
    figures["missing walkers who are never reported", "walks"] = unreported
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--walks", type=int, default=3000, help="walks that end well")
    parser.add_argument("--missing", type=int, default=250, help="walks that do not")
    parser.add_argument("--try", dest="is_try", action="store_true", help="record nothing")
    given = parser.parse_args()
    options = {"fsync": "off", "synchronous_commit": "off"}
    with bench_server(options) as server, server.connect() as db:
        load_map(server.conninfo(), "Washington")
        walks = simulate(db, recorded_noise(GPX), given.walks, given.missing)
        outcomes = play(db, walks)
    alarmed = [w for w in walks if w.story in ENDINGS and outcomes[w.journey_id][1] is not None]
    print("false alarms:", dict(Counter(walk.story for walk in alarmed)))
    missed = [w for w in walks if w.story in TROUBLES and outcomes[w.journey_id][1] is None]
    print("never reported:", [(w.story, outcomes[w.journey_id][0]) for w in missed])
    results = []
    for (measure, unit), value in figures(walks, outcomes).items():
        goal = {"false": "<= 1", "missing": "<= 0"}.get(measure.split()[0])
        results.append(Result(f"simulated walks: {measure}", value, unit, goal=goal))
    update_result(Path(__file__).parent, "Alerts", results, given.is_try)


if __name__ == "__main__":
    main()
