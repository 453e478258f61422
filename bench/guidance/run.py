"""Measure the CPU time that guidance costs PostgreSQL, and the number of instructions per km."""

import json
import os
import random
from collections.abc import Iterator
from pathlib import Path
from statistics import median
from typing import Any

import psycopg
from rich.progress import track

from bench.cluster import bench_server
from bench.report import REPOSITORY, Result, write_result
from ops.loading.crimes import loading as crimes
from ops.loading.streets import command as osm

DATA = Path(os.environ.get("SAFEROUTE_SHARED", REPOSITORY.parent / "shared")) / "data"
MAPS = {"Washington": "washington-dc-nw", "Helsinki": "helsinki"}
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
    with bench_server() as server, psycopg.connect(server.conninfo(), autocommit=True) as database:
        for city, name in MAPS.items():
            osm.load(server.conninfo(), DATA / "osm" / f"{name}.osm.pbf", city)
        reported = DATA / "crime" / "washington-dc-mpd-2012-2017.csv.gz"
        crimes.load(server.conninfo(), reported, crimes.Request("Washington"))
        results = [result for city in MAPS for result in measure(database, city)]
    write_result(Path(__file__).parent, "Turn-by-turn guidance", results)


def one(database: psycopg.Connection, query: str, *values: object) -> Any:
    [[value]] = database.execute(query.encode(), values)
    return value


def trips(database: psycopg.Connection, city: str) -> list[dict[str, Any]]:
    """Draw pairs of named streets that are 0.5 to 2 km apart."""
    places, draw = database.execute(_STREETS, [city]).fetchall(), random.Random(SEED)
    found: list[dict[str, Any]] = []
    while len(found) < WALKS:
        ends = [*draw.choice(places), *draw.choice(places)]
        if 500 < one(database, _DISTANCE, *ends) < 2000:
            names = ("from_lon", "from_lat", "to_lon", "to_lat")
            found.append(dict(zip(names, ends, strict=True), depart_at=NIGHT))
    return found


def answer(
    database: psycopg.Connection, arguments: dict[str, Any], walks: str
) -> tuple[float, str]:
    """Run the two statements of a call. Returns PostgreSQL's CPU time in ms, and the answer."""
    clock = Path(f"/proc/{database.info.backend_pid}/schedstat")
    before = int(clock.read_text().split()[0])
    body = one(database, _FORMAT, one(database, _PLAN, json.dumps(arguments)), walks)
    return (int(clock.read_text().split()[0]) - before) / 1e6, body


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
