"""Measure how often watching a walk raises a false alarm, and how soon it raises a true one."""

import argparse
import json
import subprocess
import sys
from collections import Counter, defaultdict
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from statistics import median
from typing import Any
from uuid import UUID

import psycopg

from bench.alerts.results import FALSE_ALARMS, record
from bench.alerts.simulated_walks import ENDINGS, TROUBLES, Walk, recorded_noise, simulate
from bench.cluster import BenchServer, bench_server
from bench.harness.commits import checked_out
from bench.report import Result
from bench.risk.washington import SHARED, STREETS
from ops.database.schema import sources
from ops.loading.streets import command as streets

GPX = SHARED / "data" / "gps" / "gpx" / "movingpandas_walk_2019-02-18.gpx"
SWEEP_S = 30
EVENING_S = 3 * 3600
_INSTALL = "import sys; from bench.cluster import sources; sources.install(sys.argv[1])"
_WATCH = """
select core.start_journey(%(user)s, %(id)s, %(x1)s, %(y1)s, %(x2)s, %(y2)s, %(start)s),
    core.watch_journey(%(user)s, %(id)s, %(start)s, %(expected)s, null, '10 minutes', '5 minutes',
        15, %(route)s, 100, %(start)s{})
"""
_STILL_AFTER = ", p_still_after => '5 minutes'"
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


def play(conninfo: str, walks: Sequence[Walk], more_settings: str) -> Outcomes:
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
    with psycopg.connect(conninfo, autocommit=True) as db:
        watch = _WATCH.format(more_settings)
        db.cursor().executemany(watch, [_settings(walk, start) for walk in walks])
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
            while _ask(db, "select core.sweep_journeys(%s, 500)", now)["is_more"]:
                pass
            while _ask(db, "select tasks.sound_alarm(%s)", now):
                pass
            # Only the first alarm of a walk is measured, so stop checking walks that have raised
            # one.
            db.execute("update core.watches set next_look_at = 'infinity' where state = 'alarm'")
        return {row[0]: row[1:] for row in db.execute(_OUTCOMES)}


def _ask(db: psycopg.Connection, query: str, now: datetime) -> Any:
    return next(iter(db.execute(query, [now])))[0]


def _settings(walk: Walk, start: datetime) -> dict[str, Any]:
    (x1, y1), (x2, y2) = walk.route[0], walk.route[-1]
    return {
        **{"user": walk.user_id, "id": walk.journey_id, "x1": x1, "y1": y1, "x2": x2, "y2": y2},
        "start": start,
        "expected": start + timedelta(seconds=walk.expected_s),
        "route": json.dumps({"type": "LineString", "coordinates": walk.route}),
    }


def install_commit(server: BenchServer, commit: str) -> str:
    """Install an earlier commit's schema in a separate database, and return its conninfo."""
    sources.create_database(server.conninfo(dbname="postgres"), "before")
    with checked_out(commit) as folder:
        conninfo = server.conninfo(dbname="before")
        subprocess.run([sys.executable, "-c", _INSTALL, conninfo], cwd=folder, check=True)
    return conninfo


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
    parser.add_argument("--before", help="an earlier commit to compare with")
    parser.add_argument("--try", dest="is_try", action="store_true", help="record nothing")
    given = parser.parse_args()
    with bench_server({"fsync": "off", "synchronous_commit": "off"}) as server:
        versions = [server.conninfo()]
        if given.before:
            versions.append(install_commit(server, given.before))
        streets.load(server.conninfo(), STREETS, "Washington")
        with psycopg.connect(server.conninfo(), autocommit=True) as db:
            walks = simulate(db, recorded_noise(GPX), given.walks, given.missing)
        with ThreadPoolExecutor() as threads:
            outcomes = list(threads.map(play, versions, (walks, walks), (_STILL_AFTER, "")))
    for name, outcome in zip(("now", given.before), outcomes, strict=False):
        alarmed = [w for w in walks if w.story in ENDINGS and outcome[w.journey_id][1] is not None]
        print(f"false alarms, {name}:", dict(Counter(walk.story for walk in alarmed)))
        missed = [w for w in walks if w.story in TROUBLES and outcome[w.journey_id][1] is None]
        print(f"never reported, {name}:", [(w.story, outcome[w.journey_id][0]) for w in missed])
    now = figures(walks, outcomes[0])
    before = figures(walks, outcomes[1]) if given.before else {}
    results = []
    for (measure, unit), value in now.items():
        goal = {"false": "<= 1", "missing": "<= 0"}.get(measure.split()[0])
        results.append(Result(f"{FALSE_ALARMS}{measure}", value, unit, goal=goal))
        if (measure, unit) in before:
            what = f"{FALSE_ALARMS}{measure}, at {given.before}"
            results.append(Result(what, before[measure, unit], unit))
    record(results, given.is_try)


if __name__ == "__main__":
    main()
