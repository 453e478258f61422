"""Measure the analysts' views at growing sizes, and check that they identify nobody.

`python -m bench.analytics.run 10` measures only 10 million positions, and keeps the recorded
results for 100 million.
"""

import os
import sys
import tempfile
from functools import partial
from pathlib import Path
from statistics import median

import psycopg

from bench.analytics.city import NAME, build, fill, last_month
from bench.harness.figures import seconds_of
from bench.harness.postgres import BenchServer, bench_server
from bench.harness.servers import settings_for
from bench.report import Result, recorded, save, update_result
from common.settings import settings
from ops.database.analysts import counts as analytics
from ops.database.analysts import export
from ops.servers.nodes import ANALYST_OPTIONS
from ops.servers.postgres import HBA
from tests.analytics.questions import fewest_people, people_counted, rows_shown

SIZES = (10, 100)
ROUNDS = 7
K = 10
PAIRS = 1000
_MONTH = f"{next(last_month()):%Y-%m-%d}"
QUESTIONS = {
    "walks_by_cell": f"city = '{NAME}' and month = '{_MONTH}'",
    "load_by_hour": f"hour >= '{_MONTH}'",
    "alert_response_times": f"city = '{NAME}'",
    "crimes_by_cell_month": f"city = '{NAME}' and month = '2014-05-01'",
    "crimes_by_class_month": f"city = '{NAME}' and month = '2014-05-01'",
    "risk_by_street": f"city = '{NAME}'",
    "risk_by_cell_hour": f"city = '{NAME}'",
    "sources": f"city = '{NAME}'",
}
"""The typical filter for each view: a city, and a month if the view has months."""


def main() -> None:
    """Measure, and write the result."""
    sizes = [int(word) for word in sys.argv[1:]] or SIZES
    results: list[Result] = []
    with bench_server(ANALYST_OPTIONS) as server:
        admit_analysts(server)
        build(server)
        first: dict[str, float] = {}
        done = 0
        for size in sizes:
            fill(server, (size - done) * 1_000_000, size * 1_000_000)
            results += _refreshes(server, size)
            times = _times()
            results += [_answer(view, took, size, first) for view, took in times.items()]
            if not first:
                results += _anonymity(server)
            first = first or times
            done = size
        results += _exports()
    folder = Path(__file__).parent
    # Only the figures of a size are kept. The names of the others contain counts of their run.
    save(folder, [entry for entry in recorded(folder) if " million" in entry["measure"]])
    update_result(folder, "What analysts get", results)


def admit_analysts(server: BenchServer) -> None:
    """Allow the role `analyst` to log in, and point this process's settings at the server."""
    server.server.admit(f"host saferoute analyst 127.0.0.1/32 scram-sha-256\n{HBA}")
    server.server.reload()
    address = f"127.0.0.1:{server.port}"
    os.environ |= settings_for(server, analyst_address=address, analyst_password=server.password)
    settings.cache_clear()


def _refreshes(server: BenchServer, size: int) -> list[Result]:
    """Time the analytics refresh of the whole month, then time it again after adding one position
    to the month's first day.
    """
    (day, *_) = last_month()
    whole = seconds_of(analytics.refresh_analytics)
    with server.connect() as late:
        late.execute(
            """insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
            select gen_random_uuid(), %s::timestamptz, 'ez3fh', gen_random_uuid(),
                st_point(-8.61, 41.15, 4326)""",
            [day],
        )
    again = seconds_of(analytics.refresh_analytics)
    return [
        Result(f"count {size} million positions", whole, "s"),
        Result(
            f"count again after one came late, {size} million", again, "s", "all", again / whole
        ),
    ]


def _times() -> dict[str, float]:
    """Return the median duration of each view's query in seconds. The queries are interleaved."""
    seen: dict[str, list[float]] = {view: [] for view in QUESTIONS}
    with psycopg.connect(export.analysts_conninfo(), autocommit=True) as analyst:
        for _ in range(ROUNDS):
            for view, condition in QUESTIONS.items():
                query = f"select * from analytics.{view} where {condition}"
                seen[view].append(seconds_of(lambda query=query: analyst.execute(query).fetchall()))
    return {view: median(times) for view, times in seen.items()}


def _answer(view: str, took: float, size: int, first: dict[str, float]) -> Result:
    measure = f"{view}, {size} million positions"
    if not first:
        return Result(measure, took, "s", goal="<= 1", rounds=ROUNDS)
    ratio = took / first[view]
    return Result(measure, took, "s", "the smaller size", ratio, "<= 2", ROUNDS)


def _anonymity(server: BenchServer) -> list[Result]:
    with psycopg.connect(server.conninfo()) as db:
        rows, people = rows_shown(db), people_counted(db)
    seen = fewest_people(rows, people, K, PAIRS)
    return [
        Result(
            f"fewest people behind {seen['answers']:,} answers and {seen['differences']:,} "
            "differences of two",
            seen["fewest"],
            "people",
            goal=f">= {K}",
            rounds=PAIRS,
        ),
        Result("differences that are no multiple of k", seen["odd"], "", goal="<= 0", rounds=PAIRS),
    ]


def _exports() -> list[Result]:
    """Compare the duration of a GeoParquet export of the streets with that of a plain COPY."""
    query = f"copy (select * from analytics.risk_by_street where city = '{NAME}') to stdout"
    parquet, copied = [], []
    with tempfile.TemporaryDirectory() as folder:
        for number in range(ROUNDS):
            path = Path(folder) / f"{number}.parquet"
            parquet.append(seconds_of(partial(export.export, "risk_by_street", path, city=NAME)))
            copied.append(seconds_of(_copy, query, Path(folder) / "copied"))
    speed = median(copied) / median(parquet)
    return [
        Result("COPY of risk_by_street", median(copied), "s", rounds=ROUNDS),
        Result(
            "GeoParquet of the same, speed", median(parquet), "s", "COPY", speed, ">= 0.5", ROUNDS
        ),
    ]


def _copy(query: str, path: Path) -> None:
    with (
        psycopg.connect(export.analysts_conninfo()) as connection,
        connection.cursor().copy(query) as copy,
        path.open("wb") as file,
    ):
        for data in copy:
            file.write(data)


if __name__ == "__main__":
    main()
