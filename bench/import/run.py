"""Measure the cost of imports.

The CPU time of importing Porto's map is compared with a bare read and COPY. The latency of routes
in Washington is measured while Porto's crimes are imported into the same database, and into another
one.
"""

import csv
import random
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from statistics import median, quantiles

import osmium
import psycopg

from bench.harness.calls import trip_between
from bench.harness.cities import load_map, load_washington, map_of
from bench.harness.crimes import CRIME_COLUMNS
from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import PYTHON, Process, temporary_folder
from bench.harness.servers import Pair, api, pair
from bench.report import Result, update_result
from ops.database.schema import sources
from ops.loading.crimes import loading as crime_import
from ops.loading.streets.network import cut, read
from ops.loading.streets.tables import edge_rows
from ops.loading.tag_rules import read_rules

ROUNDS = 3
GOAL_SECONDS = 10
PORTO = map_of("Porto")
ROWS, YEARS = 400_000, range(1990, 1993)
"""The crime file's number of rows, and its years. These 36 months have no partitions yet."""
WALKS_PER_SECOND = 5
TRIPS, TRIP_M = 200, 2000
QUIET_SECONDS = 60
ELSEWHERE = "elsewhere"
SEED = 18
BARE_TABLE = """
    create temporary table bare_edges (edge_id bigint, city_id integer, osm_way_id bigint,
        source bigint, target bigint, highway text, name text, is_lit boolean,
        walkable_direction smallint, length_m float8, is_connected boolean, component integer,
        geom geometry, level smallint, has_sidewalk boolean, is_sidewalk boolean,
        speed_kmh real, privacy text, estate integer, is_threshold boolean,
        is_for_customers boolean, step_barrier text, is_step_free_known boolean,
        has_separate_sidewalk boolean, conveyance text, lift_ends smallint, floor real)
"""


def main() -> None:
    update_result(Path(__file__).parent, "What an import costs", [*costs(), *walks()])


def costs() -> list[Result]:
    """Measure the CPU time of a map import."""
    # Autovacuum would run during some rounds and not others, and distort the CPU time.
    with bench_server({"autovacuum": "off"}) as server:
        with psycopg.connect(server.owner) as connection:
            rules = read_rules(connection)
        rows = list(edge_rows(1, cut(read(PORTO, rules), rules)))
        ceilings, imports = [], []
        for _ in range(ROUNDS):
            ceilings.append(cpu_seconds(server, lambda: bare(server, rows)))
            imports.append(cpu_seconds(server, lambda: load_map(server.owner, "Porto")))
    ceiling, ours = median(map(sum, ceilings)), median(map(sum, imports))
    peer = f"bare pyosmium read and COPY into a table without keys: {ceiling:.2f} s"
    return [
        Result("CPU of the import of a map", ours, "s", goal=f"<= {GOAL_SECONDS}", rounds=ROUNDS),
        Result("of it Python", median(one for one, _ in imports), "s", rounds=ROUNDS),
        Result("of it PostgreSQL", median(other for _, other in imports), "s", rounds=ROUNDS),
        Result("CPU of the import of a map", ours, "s", peer, ours / ceiling, rounds=ROUNDS),
    ]


@dataclass
class Walks:
    """The response times of route requests in seconds, and their failures."""

    seconds: list[float] = field(default_factory=list)
    failures: list[str] = field(default_factory=list)

    @property
    def p99(self) -> float:
        """Return the 99th percentile in milliseconds."""
        return 1000 * quantiles(self.seconds, n=100)[98]


def walks() -> list[Result]:
    """Request routes while crimes are imported into the same database, and as a control into
    another database on the same server.
    """
    with pair() as servers, temporary_folder() as folder:
        path = folder / "crimes.csv"
        write_crimes(path)
        here, elsewhere = servers.primary.owner, prepare_elsewhere(servers)
        load_washington(here)
        for database in (here, elsewhere):
            load_map(database, "Porto")
        with servers.primary.connect() as connection:
            connection.execute("update core.rate_limits set amount = 1000000 where not is_hard")
            trips = choose_trips(connection)
        with api(servers) as port:
            with asked_for(port, trips) as quiet:
                time.sleep(QUIET_SECONDS)
            # An import gives way only if an API is connected, and the control must do the same.
            as_api = servers.primary.conninfo("authenticator", ELSEWHERE)
            with psycopg.connect(as_api), asked_for(port, trips) as beside:
                import_crimes(elsewhere, path)
            began = time.monotonic()
            with asked_for(port, trips) as during:
                import_crimes(here, path)
            took = time.monotonic() - began
    for failure in during.failures[:3]:
        print(failure, file=sys.stderr)
    peer = f"the same import into another database: {beside.p99:.0f} ms"
    asked = f"of {len(during.seconds):,} walks"
    return [
        Result(f"import of {ROWS:,} crimes", took, "s"),
        Result("walks that failed meanwhile", len(during.failures), asked, goal="<= 0"),
        Result("p99 of walks alone", quiet.p99, "ms"),
        Result("p99 of walks meanwhile", during.p99, "ms", peer, during.p99 / beside.p99, "<= 2"),
    ]


def write_crimes(path: Path, rows: int = ROWS) -> None:
    """Write a crime file for Porto, with random positions in the centre, times and categories."""
    dice = random.Random(SEED)
    categories = ("Robbery", "Burglary", "Drugs", "Shoplifting", "Violent crime")
    with path.open("w", newline="") as stream:
        writer = csv.writer(stream)
        writer.writerow(["id", "time", "lon", "lat", "category"])
        for number in range(rows):
            day = f"{dice.choice(YEARS)}-{dice.randint(1, 12):02}-{dice.randint(1, 28):02}"
            at = f"{day} {dice.randrange(24):02}:{dice.randrange(60):02}"
            lon, lat = dice.gauss(-8.61, 0.015), dice.gauss(41.155, 0.01)
            writer.writerow([number, at, f"{lon:.6f}", f"{lat:.6f}", dice.choice(categories)])


def import_crimes(conninfo: str, path: Path) -> None:
    request = crime_import.Request("Porto", mapping=CRIME_COLUMNS, source="bench")
    crime_import.load(conninfo, path, request)


def prepare_elsewhere(servers: Pair) -> str:
    """Create a second database with the schema, and return the owner's connection string."""
    sources.create_database(servers.primary.conninfo(dbname="postgres"), ELSEWHERE)
    sources.install(servers.primary.conninfo(dbname=ELSEWHERE))
    return servers.primary.conninfo("saferoute_owner", ELSEWHERE)


def choose_trips(connection: psycopg.Connection) -> list[dict[str, float]]:
    """Return pairs of vertices in Washington that are TRIP_M apart, within 5 %."""
    rows = connection.execute(
        """
        with corners as materialized (
            select v.vertex_id, v.geom, point(v.x_m, v.y_m) as place
            from core.road_vertices as v inner join core.cities as c using (city_id)
            where c.name = 'Washington'
                and v.vertex_id in (select l.source from core.road_links as l where component = 1)
        )
        select st_x(a.geom), st_y(a.geom), st_x(b.geom), st_y(b.geom)
        from (select * from corners order by md5(vertex_id::text) limit %(trips)s) as a
        cross join lateral (
            select o.geom from corners as o
            where (o.place <-> a.place) between %(metres)s * .95 and %(metres)s * 1.05
            order by md5(o.vertex_id::text) limit 1
        ) as b
        """,
        {"trips": TRIPS, "metres": TRIP_M},
    )
    return list(map(trip_between, rows))


@contextmanager
def asked_for(port: int, trips: list[dict[str, float]]) -> Iterator[Walks]:
    """Request routes during the `with` block. The yielded `Walks` is filled in when it ends."""
    found = Walks()
    url = f"http://127.0.0.1:{port}"
    with Process([*PYTHON, "bench.import.walkers", str(WALKS_PER_SECOND), url]) as people:
        people.tell(trips)
        yield found
        answers = people.result()
    found.seconds, found.failures = answers["seconds"], answers["failures"]


def bare(server: BenchServer, rows: list[tuple[object, ...]]) -> None:
    """Run the baseline: read every OSM object and COPY every row, and nothing else."""
    for _ in osmium.FileProcessor(osmium.io.File(str(PORTO), "pbf")).with_locations():
        pass
    with psycopg.connect(server.owner) as connection, connection.cursor() as cursor:
        cursor.execute(BARE_TABLE)
        with cursor.copy("copy bare_edges from stdin") as copy:
            for row in rows:
                copy.write_row(row)


def cpu_seconds(server: BenchServer, work: Callable[[], object]) -> tuple[float, float]:
    """Run `work` on a database without a city. Return the CPU seconds of this process and of the
    server's sessions.
    """
    with server.connect("saferoute_owner") as connection:
        connection.execute("delete from core.cities")
        connection.execute("vacuum")
    theirs, ours = server.cpu_of_ended_sessions(), time.process_time()
    work()
    return time.process_time() - ours, server.cpu_of_ended_sessions() - theirs


if __name__ == "__main__":
    main()
