"""Measure how long `select count(*)` takes on each analytics view, with Washington loaded.

Run it with `python -m bench.analytics.whole_views`. It imports the data in the way that the README
describes, and also prints the health of the partitions that this import leaves.
"""

from statistics import median

import psycopg
from psycopg import sql

from bench.analytics.run import admit_analysts
from bench.harness.cities import WASHINGTON_CRIMES, map_of
from bench.harness.figures import seconds_of
from bench.harness.postgres import bench_server
from bench.report import Result, commit, show
from ops.database.analysts import counts, export
from ops.loading.crimes.command import import_crime
from ops.loading.streets.command import import_osm
from ops.plan.origin import machine
from ops.servers.nodes import ANALYST_OPTIONS

ROUNDS = 3
_VIEWS = "select viewname from pg_views where schemaname = 'analytics' order by 1"
_GRAVEST = """
select category, sum(crimes) from analytics.crimes_by_cell_month
where category in ('homicide', 'sexual offence', 'arson') group by 1
"""


def main() -> None:
    """Load Washington, then time a count of each view's rows, using a new session each time."""
    with bench_server(ANALYST_OPTIONS) as server:
        admit_analysts(server)
        import_osm(map_of("Washington"), "Washington")
        import_crime([WASHINGTON_CRIMES], "Washington")
        counts.refresh_analytics()
        with psycopg.connect(server.conninfo()) as db:
            print(db.execute("select state, problems from ops.partition_health").fetchall())
            print(db.execute(_GRAVEST).fetchall())
            times: dict[str, list[float]] = {view: [] for (view,) in db.execute(_VIEWS)}
        for _ in range(ROUNDS):
            for view, seen in times.items():
                query = sql.SQL("select count(*) from analytics.{}").format(sql.Identifier(view))
                with psycopg.connect(export.analysts_conninfo()) as analyst:
                    seen.append(seconds_of(analyst.execute, query))
    results = [
        Result(view, median(seen), "s", goal="<= 5", rounds=ROUNDS) for view, seen in times.items()
    ]
    show(f"Whole views, {commit()}, {machine()}", results)


if __name__ == "__main__":
    main()
