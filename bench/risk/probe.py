"""A helper process for speed.py, which times map imports and route searches.

It reads one JSON request per line, and prints the seconds that the request took. It uses whichever
checkout is on PYTHONPATH, so it must also work with the code of commits 6ff6b81 and 9f1e343.
"""

import json
import os
import resource
import sys
import time
from pathlib import Path

import psycopg

from bench.cluster import BenchServer, bench_server
from bench.risk.washington import CRIMES, STREETS
from routing import reader
from routing.engine import Engine

try:
    from ops.crimes import loading  # before 1.0
    from ops.streets import command as osm  # before 1.0
except ImportError:
    from ops.loading.crimes import loading
    from ops.loading.streets import command as osm

# Seconds to wait for the postmaster to reap an ended backend. Only then does the backend's CPU time
# appear in the postmaster's statistics.
SETTLE_SECONDS = 1


def cpu_seconds(server: BenchServer) -> float:
    """Return the CPU time of this process, its children and the server's ended sessions."""
    time.sleep(SETTLE_SECONDS)
    pid = (server.server.data / "postmaster.pid").read_text().split()[0]
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    sessions = (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")
    return time.process_time() + children.ru_utime + children.ru_stime + sessions


def time_import(server: BenchServer, file: str, options: dict[str, bool]) -> float:
    """Return the CPU time of an import into a database without a city."""
    with psycopg.connect(server.conninfo(), autocommit=True) as connection:
        connection.execute("truncate core.cities, core.road_edges, core.road_links cascade")
        connection.execute("truncate core.road_vertices")
    before = cpu_seconds(server)
    osm.load(server.conninfo("saferoute_owner"), Path(file), "City", **options)
    return cpu_seconds(server) - before


def time_walk(connection: psycopg.Connection, engine: Engine, arguments: str) -> float:
    """Return the seconds that a `safe_routes` request takes without HTTP.

    This runs the same three steps as the API: plan in SQL, search in the route engine, and describe
    the walks in SQL.
    """
    began = time.perf_counter()
    (question,) = connection.execute("select routing.plan_walks(%s)::text", [arguments]).fetchone()
    found = engine.answer(question.encode()).decode()
    connection.execute("select routing.tell_walks(%s, %s)::text", [question, found]).fetchone()
    return time.perf_counter() - began


def main() -> None:
    with (
        bench_server({"autovacuum": "off"}) as server,
        psycopg.connect(server.conninfo(), autocommit=True) as connection,
    ):
        owner = server.conninfo("saferoute_owner")
        city_id = osm.load(owner, STREETS, "Washington").city_id
        loading.load(owner, CRIMES, loading.Request("Washington"))
        connection.execute("vacuum analyze")
        engine = Engine(2**29)
        engine.put(reader.read(connection, city_id))
        with bench_server({"autovacuum": "off"}) as empty:
            for line in sys.stdin:
                request = json.loads(line)
                if "file" in request:
                    print(time_import(empty, **request), flush=True)
                else:
                    print(time_walk(connection, engine, line), flush=True)


if __name__ == "__main__":
    main()
