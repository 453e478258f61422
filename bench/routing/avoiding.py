"""`python -m bench.routing.avoiding`: what a short walk costs if it avoids something.

Each call is timed in turns with a plain walk, in Porto and on a map of ten copies of Porto.
"""

import math
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from pathlib import Path
from socket import socket
from statistics import median
from typing import Any

import psycopg

from bench.harness.figures import median_round
from bench.harness.postgres import BenchServer, bench_server, one
from bench.harness.processes import temporary_folder
from bench.report import Result, update_result
from bench.routing import large_map, services
from bench.routing.large import COPIES
from bench.routing.trips import PORTO, Trip, choose_trips
from ops.loading.streets import command as osm
from tests.support.route_engine import by_postgresql
from tests.support.serving import raise_limits

ROUNDS, TRIPS, DISTANCE_M = 3, 15, 1000
PLAIN = "a plain walk"
Arguments = dict[str, Any]
_STREET = "select name from core.road_edges where name is not null order by md5(name) limit 1"


def wishes(trip: Trip, street: str) -> dict[str, Arguments]:
    """Return the further arguments of each kind of call for a trip."""
    lon, lat = ((one + other) / 2 for one, other in zip(trip.start, trip.end, strict=True))
    around = [
        {"lon": lon + 0.04 * math.cos(n), "lat": lat + 0.03 * math.sin(n), "radius_m": 1000}
        for n in range(10)
    ]
    return {
        PLAIN: {},
        "avoiding a street": {"avoid": [street]},
        "avoiding the steps": {"avoid": ["the steps"]},
        "avoiding unlit streets": {"avoid": ["unlit streets"]},
        "avoiding footpaths": {"avoid": ["the footpath"]},
        "step-free": {"step_free": True},
        "round a place on the way": {"keep_away": [{"lon": lon, "lat": lat, "radius_m": 100}]},
        "with ten places of 1 km aside": {"keep_away": around},
    }


def over_http(api: socket, arguments: Arguments) -> float | None:
    """Return the milliseconds of a call through the API and the engine, or None without a walk."""
    milliseconds, answer = services.ask(api, services.rpc(arguments))
    return milliseconds if answer else None


def in_sql(db: psycopg.Connection, arguments: Arguments) -> float | None:
    """Return the milliseconds of a search in PostgreSQL, or None without a walk."""
    begun = time.perf_counter()
    try:
        by_postgresql(db, arguments)
    except psycopg.Error as error:
        if error.sqlstate != "SR012":
            raise
        return None
    return 1000 * (time.perf_counter() - begun)


def one_round(
    ask: Callable[[Arguments], float | None], trips: Sequence[Trip], street: str
) -> dict[str, float]:
    """Return the median milliseconds of each kind of call that found a walk."""
    times = defaultdict(list)
    for trip in trips:
        for name, wish in wishes(trip, street).items():
            if milliseconds := ask(trip.arguments() | wish):
                times[name].append(milliseconds)
    return {name: median(each) for name, each in times.items()}


def measure(server: BenchServer, city: str, most: float) -> Iterator[Result]:
    """Yield the median round of each kind of call. `most` is the goal with `avoid`."""
    with server.connect() as db, temporary_folder() as folder, services.api(server, folder) as api:
        trips, street = list(choose_trips(db, DISTANCE_M))[:TRIPS], one(db, _STREET)
        for where, ask in (("engine", partial(over_http, api)), ("SQL", partial(in_sql, db))):
            _warm_up, *rounds = (one_round(ask, trips, street) for _ in range(ROUNDS + 1))
            for name in list(rounds[0])[1:]:
                own, plain = median_round(rounds, name, PLAIN)
                goal = f"<= {most}" if name.startswith("avoiding") else None
                title, against = f"{city}, {where}: 1 km {name}, p50", f"{PLAIN}: {plain:.1f} ms"
                yield Result(title, own, "ms", against, own / plain, goal, ROUNDS)


def main() -> None:
    results: list[Result] = []
    with temporary_folder() as folder:
        large_map.write(PORTO, large := folder / "large.osm.pbf", COPIES)
        for city, path, most in (("Porto", PORTO, 1.5), ("ten Portos", large, 2)):
            with bench_server() as server:
                osm.load(server.owner, path, "City")
                with server.connect() as connection:
                    raise_limits(connection)
                    connection.execute("vacuum analyze")
                results += measure(server, city, most)
    update_result(Path(__file__).parent, "Walks that avoid something", results)


if __name__ == "__main__":
    main()
