"""Measure the CPU time that guidance costs PostgreSQL, and the number of instructions per km."""

import json
import random
from collections.abc import Iterator
from pathlib import Path
from statistics import median
from typing import Any

import psycopg
from rich.progress import track

from bench.harness.calls import trip_between
from bench.harness.cities import load_map, load_washington
from bench.harness.postgres import bench_server, one
from bench.harness.processes import exact_cpu_seconds
from bench.report import Result, write_result

CITIES = ("Washington", "Helsinki")
WALKS, ROUNDS, SEED = 40, 7, 1
NIGHT = "2026-12-25T23:30:00-05:00"
GUIDED = {"guidance": {"profile": "safest", "alternatives": False, "geometries": "polyline6"}}
_STREETS = """
select st_x(p), st_y(p)
from core.road_edges as e
inner join core.cities as c using (city_id), st_lineinterpolatepoint(e.geom, 0.5) as p
where c.name = %s and e.is_connected and e.name is not null
order by 1, 2
"""
_DISTANCE = "select st_distance(st_point(%s, %s)::geography, st_point(%s, %s)::geography)"
_PLAN = "select routing.plan_walks(%s)::text"
_FIND = """
select to_json(core.find_walks(json_populate_record(null::core.trip, %s), '{0,3,12}', 0.5))::text
"""
_FORMAT = "select routing.format_walks(%s, %s)::text"


def main() -> None:
    with bench_server() as server, server.connect() as database:
        load_washington(server.conninfo())
        load_map(server.conninfo(), "Helsinki")
        results = [result for city in CITIES for result in measure(database, city)]
    write_result(Path(__file__).parent, "Turn-by-turn guidance", results)


def trips(database: psycopg.Connection, city: str) -> list[dict[str, Any]]:
    """Draw pairs of named streets that are 0.5 to 2 km apart."""
    places, draw = database.execute(_STREETS, [city]).fetchall(), random.Random(SEED)
    found: list[dict[str, Any]] = []
    while len(found) < WALKS:
        ends = [*draw.choice(places), *draw.choice(places)]
        if 500 < one(database, _DISTANCE, *ends) < 2000:
            found.append({**trip_between(ends), "depart_at": NIGHT})
    return found


def answer(
    database: psycopg.Connection, arguments: dict[str, Any], walks: str
) -> tuple[float, str]:
    """Run the two statements of a call. Returns PostgreSQL's CPU time in ms, and the answer."""
    before = exact_cpu_seconds(database.info.backend_pid)
    body = one(database, _FORMAT, one(database, _PLAN, json.dumps(arguments)), walks)
    return 1000 * (exact_cpu_seconds(database.info.backend_pid) - before), body


def measure(database: psycopg.Connection, city: str) -> Iterator[Result]:
    plain_ms, guided_ms = [], []
    km = maneuvers = corners = 0
    for trip in track(trips(database, city), city):
        walks = one(database, _FIND, one(database, _PLAN, json.dumps(trip)))
        rounds = [
            (answer(database, trip, walks), answer(database, trip | GUIDED, walks))
            for _ in range(ROUNDS)
        ]
        plain_ms.append(median(plain[0] for plain, _ in rounds))
        guided_ms.append(median(guided[0] for _, guided in rounds))
        walk = json.loads(rounds[0][1][1])["features"][0]["properties"]
        km += walk["length_m"] / 1000
        maneuvers += len(walk["guidance"]["legs"][0]["steps"]) - 2
        corners += len(walk["steps"]) - 1
    plain, guided = median(plain_ms), median(guided_ms)
    against = f"without: {plain:.1f} ms"
    yield Result(
        f"{city}: CPU with guidance, p50", guided, "ms", against, guided / plain, rounds=ROUNDS
    )
    against = f"plain steps: {corners / km:.1f}"
    yield Result(f"{city}: maneuvers", maneuvers / km, "per km", against, maneuvers / corners)


if __name__ == "__main__":
    main()
