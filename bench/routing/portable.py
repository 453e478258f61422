"""Compare the speed of `common.graphs.portable_search` with that of RoutingKit and pgRouting.

The portable search is the fallback for older processors. Run `python -m bench.routing.portable`,
which uses the largest city in the configured database.
"""

import json
import statistics
from collections.abc import Callable
from unittest.mock import patch

import psycopg

from bench.harness.figures import seconds_of
from bench.harness.postgres import one
from common.graphs import processor
from common.settings import settings
from routing import reader
from routing.engine import UNKNOWN, Engine

PAIRS, ROUNDS = 20, 3
_CITY = "select city_id from core.road_links group by 1 order by count(*) desc limit 1"
_TRIPS = """
select json_build_object('from_lon', st_x(a.geom), 'from_lat', st_y(a.geom),
    'to_lon', st_x(b.geom), 'to_lat', st_y(b.geom))::text
from (select * from core.road_vertices where city_id = %(city)s
      order by md5(vertex_id::text) limit %(count)s) as a,
lateral (select v.geom from core.road_vertices as v where v.city_id = a.city_id
         order by v.geom <-> st_project(a.geom::geography, 2000, a.vertex_id %% 6)::geometry
         limit 1) as b
"""
_SAFE_ROUTES = """
select api.safe_routes(from_lon => %(from_lon)s, from_lat => %(from_lat)s,
    to_lon => %(to_lon)s, to_lat => %(to_lat)s)
"""


def engine_for(connection: psycopg.Connection, city: int, missing: str | None) -> Engine:
    engine = Engine(2**29)
    with patch.object(processor, "missing_feature", return_value=missing):
        engine.put(reader.read(connection, city))
    return engine


def main() -> None:
    with psycopg.connect(settings().owner_conninfo, autocommit=True) as connection:
        [(city,)] = connection.execute(_CITY)
        fast, portable = (engine_for(connection, city, missing) for missing in (None, "AVX2"))

        def ask(trip: str) -> str:
            return one(connection, "select routing.plan_walks(%s)::text", trip)

        def with_engine(engine: Engine) -> Callable[[str], object]:
            def answer(trip: str) -> object:
                question = ask(trip)
                found = engine.answer(question.encode()).decode()
                return connection.execute("select routing.format_walks(%s, %s)", [question, found])

            return answer

        ways = {
            "RoutingKit": with_engine(fast),
            "SciPy": with_engine(portable),
            "pgRouting": lambda trip: connection.execute(_SAFE_ROUTES, json.loads(trip)),
        }
        trips = [trip for (trip,) in connection.execute(_TRIPS, {"city": city, "count": PAIRS})]
        trips = [t for t in trips if ask(t) and fast.answer(ask(t).encode()) != UNKNOWN]
        times: dict[str, list[float]] = {name: [] for name in ways}
        for round_number in range(ROUNDS + 1):  # round 0 is a warm-up
            for trip in trips:
                for name, way in ways.items():
                    seconds = seconds_of(way, trip)
                    if round_number:
                        times[name].append(seconds)
    medians = {name: statistics.median(found) for name, found in times.items()}
    for name, median in medians.items():
        print(f"{name}: {median * 1000:.1f} ms, {median / medians['RoutingKit']:.1f} x")
    print(f"{len(trips)} trips of about 2 km, {ROUNDS} rounds")


if __name__ == "__main__":
    main()
