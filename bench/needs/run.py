"""Judge step-free walks against the OSM file, and measure what a walker's needs cost."""

import json
import random
import time
from collections import Counter, defaultdict
from collections.abc import Iterator
from itertools import islice
from pathlib import Path
from statistics import mean
from typing import Any

import psycopg

from bench.harness.calls import trip_between
from bench.harness.cities import load_map, load_washington, map_of
from bench.harness.postgres import bench_server, one
from bench.harness.processes import exact_cpu_seconds
from bench.needs.step_judge import StepJudge
from bench.report import Result, write_result
from routing.engine import Engine
from tests.support.route_engine import by_engine, by_postgresql, known

JUDGED, TIMED, TIMED_IN_SQL, ROUNDS, SEED = 200, 20, 5, 3, 1
NIGHT = "2026-12-25T23:30:00Z"
_WAYS = """
select st_x(p), st_y(p)
from core.road_edges as e
inner join core.cities as c using (city_id), st_lineinterpolatepoint(e.geom, 0.5) as p
where c.name = %s and e.is_connected and e.length_m > 1
order by 1, 2
"""
_DISTANCE = "select st_distance(st_point(%s, %s)::geography, st_point(%s, %s)::geography)"
Json = dict[str, Any]


def main() -> None:
    with bench_server() as server, server.connect() as database:
        load_washington(server.conninfo())
        for city in ("Helsinki", "Monaco"):
            load_map(server.conninfo(), city)
        database.execute("vacuum analyze")
        engine = known(database)
        results = [*judge(database, engine, "Helsinki"), *judge(database, engine, "Monaco")]
        for city in ("Washington", "Helsinki"):
            results += [*measure(database, engine, city), *measure(database, None, city)]
    write_result(Path(__file__).parent, "Pace, step-free and places to keep away from", results)


def trips(database: psycopg.Connection, city: str) -> Iterator[Json]:
    """Draw pairs of ways of any kind that are 0.5 to 2 km apart."""
    places, draw = database.execute(_WAYS, [city]).fetchall(), random.Random(SEED)
    while True:
        ends = [*draw.choice(places), *draw.choice(places)]
        if 500 < one(database, _DISTANCE, *ends) < 2000:
            yield {**trip_between(ends), "depart_at": NIGHT}


def walks(database: psycopg.Connection, engine: Engine | None, asked: Json) -> list[Json]:
    """Search as the API does. Return the features, or none if there is no walk."""
    try:
        answer = engine and by_engine(database, engine, asked)
        return list((answer or by_postgresql(database, asked))["features"])
    except psycopg.Error as error:
        if error.sqlstate != "SR012":
            raise
        return []


def judge(database: psycopg.Connection, engine: Engine, city: str) -> Iterator[Result]:
    barriers_on = StepJudge(map_of(city)).barriers_on
    count: Counter[str] = Counter()
    for trip in trips(database, city):
        if not (usual := walks(database, engine, trip)):
            continue
        if not (found := walks(database, engine, trip | {"step_free": True})):
            count["refused"] += 1
            continue
        count["judged"] += 1
        count["usual"] += any(barriers_on(walk["geometry"]["coordinates"]) for walk in usual)
        if met := {name for walk in found for name in barriers_on(walk["geometry"]["coordinates"])}:
            print(json.dumps(trip), *met)
            count["barred"] += 1
        if count["judged"] == JUDGED:
            break
    name, against = f"{city}: step-free trips", f"without step_free: {count['usual']}"
    yield Result(f"{name} with a barrier", count["barred"], f"of {JUDGED}", against, goal="<= 0")
    yield Result(f"{name} refused", count["refused"], "trips")


def needs_along(line: list[list[float]]) -> dict[str, Json]:
    """Return the arguments to compare. Every circle lies on `line`, so it forces a new search."""

    def circle(share: float, radius_m: int) -> Json:
        lon, lat = line[int(share * len(line))]
        return {"lon": lon, "lat": lat, "radius_m": radius_m}

    needs: dict[str, Json] = {
        "default": {},
        "pace": {"walking_speed_mps": 0.8},
        "step-free": {"step_free": True},
        "one place": {"keep_away": [circle(0.5, 100)]},
        "ten places": {"keep_away": [circle(0.3 + n / 25, 50) for n in range(10)]},
        "start in a circle": {"keep_away": [circle(0.02, 100)]},
        "start in the largest circle": {"keep_away": [circle(0.02, 1000)]},
    }
    return needs | {"all three": needs["pace"] | needs["step-free"] | needs["one place"]}


def measure(database: psycopg.Connection, engine: Engine | None, city: str) -> Iterator[Result]:
    def cpu_ms(asked: Json) -> float:
        before = exact_cpu_seconds(database.info.backend_pid) + time.thread_time()
        walks(database, engine, asked)
        return 1000 * (exact_cpu_seconds(database.info.backend_pid) + time.thread_time() - before)

    times = defaultdict(list)
    for trip in islice(trips(database, city), TIMED if engine else TIMED_IN_SQL):
        if usual := walks(database, engine, trip):
            needs = needs_along(usual[0]["geometry"]["coordinates"])
            calls = {name: trip | more for name, more in needs.items()}
            calls = {name: asked for name, asked in calls.items() if walks(database, engine, asked)}
            rounds = [{name: cpu_ms(calls[name]) for name in calls} for _ in range(ROUNDS)]
            for name in calls:
                times[name].append([min(each[key] for each in rounds) for key in (name, "default")])
    del times["default"]
    for name, pairs in times.items():
        ours, default = map(mean, zip(*pairs, strict=True))
        what = f"{city}, {'engine' if engine else 'PostgreSQL'}: {name}"
        yield Result(what, ours, "ms", f"default: {default:.1f} ms", ours / default, "<= 3", ROUNDS)


if __name__ == "__main__":
    main()
