"""Compare the sweep of 100 walks in one region with that of 100 walks in 50 regions."""

import time
from pathlib import Path
from statistics import mean

from bench.harness.postgres import BenchServer, bench_server, one
from bench.planning.meter import OPTIONS, PLANNING_MS
from bench.report import Result, update_result

REGIONS = 50
WALKS = 100
ROUNDS = 5
SWEEPS = 30
"""The sweeps of a round. Each round begins with new statistics, which discard the kept plan."""
_ADD_REGIONS = """
select core.add_leaf(p.period, st_geohash(st_point(n, 45, 4326), 4))
from core.periods('core.journey_points') as p, generate_series(0, %s - 1) as n
"""
_AS_EACH_WALKER = """
select set_config('request.jwt.claims', json_build_object('sub', id)::text, true), {}
from generate_series(1, %s) as n, lateral (select md5(n::text)::uuid as id, n %% %s as lon) as w
"""
_START = "api.start_journey(id, lon, 45), api.watch_journey(id)"
_UPLOAD = """api.record_points(id, json_build_array(
    json_build_object('recorded_at', clock_timestamp(), 'lon', lon, 'lat', 45)
))"""


class Walks:
    """A database whose watched walks are spread evenly over its regions."""

    def __init__(self, server: BenchServer, regions: int) -> None:
        name = f"regions_{regions}"
        with server.connect(dbname="postgres") as admin:
            admin.execute(f"create database {name} template saferoute".encode())
        self.admin, self.worker = server.connect(dbname=name), server.connect(dbname=name)
        self.regions = regions
        self.planning_ms: list[float] = []
        self.whole_ms: list[float] = []
        self.admin.execute("create extension if not exists pg_stat_statements")
        self.admin.execute(_ADD_REGIONS, [regions])
        self._call(_START)
        self.play_round()  # Warm the caches.
        self.planning_ms, self.whole_ms = [], []

    def play_round(self) -> None:
        """Analyse the positions, and then upload and sweep SWEEPS times."""
        leaf = one(self.admin, "select min(tableoid::regclass::text) from core.journey_points")
        self.admin.execute(f"analyze {leaf or 'core.watches'}".encode())
        for _ in range(SWEEPS):
            self._call(_UPLOAD)
            self.admin.execute("update core.watches set next_look_at = now()")
            self.admin.execute("select pg_stat_statements_reset()")
            began = time.perf_counter()
            assert one(self.worker, "select tasks.sweep_journeys()")["looked"] == WALKS
            self.whole_ms.append((time.perf_counter() - began) * 1000)
            self.planning_ms.append(one(self.admin, PLANNING_MS))

    def _call(self, calls: str) -> None:
        self.admin.execute(_AS_EACH_WALKER.format(calls).encode(), [WALKS, self.regions])


def main() -> None:
    """Measure both databases in turns, and add the figures to the result."""
    with bench_server(OPTIONS) as server:
        few, many = Walks(server, 1), Walks(server, REGIONS)
        for _ in range(ROUNDS):
            few.play_round()
            many.play_round()
    results = [
        Result(
            f"sweep: {measure} in {REGIONS} regions",
            mean(of_many),
            "ms",
            against="in one region",
            ratio=mean(of_many) / mean(of_few),
            goal=goal,
            rounds=ROUNDS,
        )
        for measure, of_few, of_many, goal in (
            ("planning", few.planning_ms, many.planning_ms, "<= 5"),
            ("the whole batch", few.whole_ms, many.whole_ms, None),
        )
    ]
    update_result(Path(__file__).parent, f"A sweep of {WALKS} walks", results)


if __name__ == "__main__":
    main()
