"""Measure the CPU time of refreshing street risk in Porto.

A full refresh covers 100,000 synthetic crimes. An incremental refresh follows 100 new crimes.
"""

from statistics import median

import psycopg

from bench.harness.cities import load_map
from bench.harness.crimes import load_crimes
from bench.harness.processes import cpu_seconds
from bench.report import Result

CRIMES, NEW = 100_000, 100
FULL_ROUNDS, ROUNDS = 3, 7
FULL_GOAL_S = 15
_NEW = """
    insert into core.crime_data
        (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
    select source, 'new ' || %(round)s || ' ' || source_id, occurred_at, cell, time_precision,
        category, published_category, geom
    from core.crime_data where source_id ~ '^[0-9]+$'
    order by md5(source_id || %(round)s) limit %(count)s
"""


def run(connection: psycopg.Connection, conninfo: str) -> list[Result]:
    """Alternate full and incremental refreshes, and measure the session's CPU time for each."""
    load_map(conninfo, "Porto")
    load_crimes(connection, CRIMES, seed=1)
    full, increments = [], []
    for number in range(max(FULL_ROUNDS, ROUNDS)):
        if number < FULL_ROUNDS:
            # Force a full refresh, by making the city look as if its map had just been imported.
            # The refresh then recomputes everything, including the crime density of every road
            # link.
            connection.execute("update core.cities set imported_at = clock_timestamp()")
            connection.execute(
                "update core.road_links set all_density = null, street_density = null"
            )
            connection.execute("vacuum analyze")
            full.append(refresh(connection))
        connection.execute(_NEW, {"round": str(number), "count": NEW})
        increments.append(refresh(connection))
    whole, part = median(full), median(increments)
    return [
        Result(
            "CPU of a full refresh, 98,000 links and 100,000 crimes",
            whole,
            "s",
            goal=f"<= {FULL_GOAL_S}",
            rounds=FULL_ROUNDS,
        ),
        Result(
            "CPU of a refresh after 100 new crimes",
            part,
            "s",
            f"full refresh: {whole:.1f} s",
            part / whole,
            f"<= {1 / 30:.4f}",
            rounds=ROUNDS,
        ),
    ]


def refresh(connection: psycopg.Connection) -> float:
    """Run core.refresh_risk() and return the CPU seconds that the backend used."""
    before = cpu_seconds(connection.info.backend_pid)
    connection.execute("select core.refresh_risk()")
    return cpu_seconds(connection.info.backend_pid) - before
