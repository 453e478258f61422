"""Measure the analysts' counts by ward, and the false findings of before and after.

See README.md.
"""

import argparse
import math
import random
import statistics
import time
from datetime import date
from pathlib import Path

import psycopg
from matplotlib.figure import Figure

from bench.harness.cities import WASHINGTON_CRIMES
from bench.harness.postgres import bench_server
from bench.report import Result, update_result
from ops.loading.crimes.loading import Request, load

HERE = Path(__file__).parent
CRIMES, ROUNDS, INTERVENTIONS = 1_000_000, 3, 200

_PEER = "a plain table"
_CITY = """
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values (%s, %s, %s, st_makeenvelope(%s, %s, %s, %s, 4326));
"""
_MADE_UP = f"""
select setseed(0.77), core.add_city_regions(city_id) from core.cities where name = 'Made-up';
select core.make_period('core.crime_data', m, array(select prefix from core.regions))
from generate_series(timestamptz '2023-01-01Z', '2026-01-01Z', '1 month') as m;
set session_replication_role = replica;
insert into core.crime_data
select 'made-up', n, at, st_geohash(geom, 5), 'exact', category, category, geom
from (
    select n, timestamptz '2023-01-01 06:00Z' + n * interval '1095 days' / {CRIMES} as at,
        st_point(-87.85 + 0.3 * random(), 41.7 + 0.3 * random(), 4326) as geom,
        case when n % 50 = 0 then 'sexual offence'
            else (array['robbery', 'assault', 'burglary', 'theft', 'theft'])[1 + n % 5] end
    from generate_series(1, {CRIMES}) as n
) as c (n, at, geom, category);
reset session_replication_role;
insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select 'made-up', city_id, st_multi(walkable_bounds), 'given',
    '{{[2023-01-01 06:00Z, 2026-01-01 06:00Z)}}'
from core.cities where name = 'Made-up';
insert into core.areas (city_id, layer, name, geom)
select city_id, 'wards', w.path[1],
    st_multi(st_segmentize(st_intersection(w.geom, walkable_bounds), 0.0005))
from core.cities, st_dump(st_voronoipolygons(st_generatepoints(walkable_bounds, 50, 1))) as w
where name = 'Made-up';
select core.publish_crimes();
create table public.plain as select occurred_at, category, geom from core.crime_data;
create index on public.plain using gist (geom);
create index on public.plain (occurred_at);
"""
_JOIN = "select a.area, count(*) from analytics.areas as a, {} where {} group by 1 order by 1"
_INSIDE = "st_intersects(a.geom, c.geom) and "
_YEAR = "'2025-01-01 06:00Z'", "'2026-01-01 06:00Z'"
_MONTHS = "month between '2025-01-01' and '2025-12-01'"
_PLAIN = _JOIN.format(
    "public.plain as c", _INSIDE + "occurred_at >= {} and occurred_at < {}".format(*_YEAR)
)
_QUERIES = {
    "crimes_by_area_month": "select area, sum(crimes) from analytics.crimes_by_area_month"
    f" where {_MONTHS} group by 1 order by 1",
    "crimes_in": _JOIN.format("analytics.crimes_in(a.geom, '2025-01-01', '2026-01-01')", "true"),
    "a join with crimes": _JOIN.format("analytics.crimes as c", _INSIDE + _MONTHS),
}
_GOALS = {"a join with crimes": "<= 1.2"}
_BOX = "st_makeenvelope({0}, {1}, {0} + {2}, {1} + {3}, 4326)"
_LOOKUPS = {
    "a block in one month": (
        "select count(*) from {} where st_intersects(geom, {})"
        " and occurred_at >= '2025-06-01 05:00Z' and occurred_at < '2025-07-01 05:00Z'",
        (0.0012, 0.0009),
    ),
    "a map's viewport": ("select * from {} where geom && {}", (0.012, 0.006)),
}
"""Each query, with the width and height of its box in degrees."""
_CORNERS = (-87.8, 41.75), (-87.7, 41.85), (-87.6, 41.95)
_CIRCLE = "st_buffer(st_point(%s, %s, 4326)::geography, %s)::geometry"
_PLACES = """
select st_x(geom), st_y(geom) from core.crime_data where source = 'opendata.dc.gov'
order by md5(source_id) limit 5000
"""
_COUNT = f"select count(*) from analytics.crimes_in({_CIRCLE}, %s, %s)"
_COMPARE = f"select * from analytics.before_and_after({_CIRCLE}, {_CIRCLE}, %s)"
_MONTHLY = f"""
with counts as (
    select date_trunc('month', occurred_at at time zone 'America/New_York') as month, count(*)
    from analytics.crimes_in({_CIRCLE}, %s, %s) group by 1
)
select month, coalesce(count, 0)
from generate_series(%s::timestamp, %s::timestamp - interval '1 month', '1 month') as month
left join counts using (month) order by 1
"""

Circle = tuple[float, float, float]
"""A longitude, a latitude, and a radius in metres."""


def fill(db: psycopg.Connection) -> None:
    """Create the made-up city, and the plain table of its crimes."""
    db.execute(_CITY, ["Made-up", "America/Chicago", 32616, -87.85, 41.7, -87.55, 42.0])
    db.execute(_MADE_UP)
    db.execute("vacuum analyze")


def _buffers(db: psycopg.Connection, query: str) -> int:
    db.execute(query)  # A session's first query also fills its caches of the catalogue.
    [([explained],)] = db.execute(f"explain (analyze, buffers, format json) {query}")
    return int(explained["Plan"]["Shared Hit Blocks"] + explained["Plan"]["Shared Read Blocks"])


def lookups(db: psycopg.Connection) -> list[Result]:
    """Count the buffers of small queries at three places, against a plain table."""
    results = []
    for name, (query, size) in _LOOKUPS.items():
        boxes = [_BOX.format(*corner, *size) for corner in _CORNERS]
        ours, plain = (
            statistics.median(_buffers(db, query.format(table, box)) for box in boxes)
            for table in ("analytics.crimes", "public.plain")
        )
        results.append(Result(name, ours, "buffers", _PEER, ours / plain, "<= 3", len(boxes)))
    return results


def wards(db: psycopg.Connection) -> list[Result]:
    """Time a year by ward in each way that analysts have, in turns with a plain table."""
    seconds: dict[str, list[float]] = {query: [] for query in (_PLAIN, *_QUERIES.values())}
    for _ in range(ROUNDS):
        totals = []
        for query, taken in seconds.items():
            began = time.perf_counter()
            totals.append(sum(count for _, count in db.execute(query)))
            taken.append(time.perf_counter() - began)
        # A few coarsened crimes move beyond the outermost wards.
        assert max(totals) - min(totals) < totals[0] / 1000, totals
    plain = statistics.median(seconds[_PLAIN])
    return [
        Result(f"a year by ward: {name}", ours, "s", _PEER, ours / plain, goal, ROUNDS)
        for name, query in _QUERIES.items()
        for ours, goal in [(statistics.median(seconds[query]), _GOALS.get(name, "<= 2"))]
    ]


def _intervention(
    db: psycopg.Connection, places: list[tuple[float, float]], chance: random.Random
) -> tuple[Circle, Circle, date]:
    """Draw an area, a date, and a separate control with about as many crimes before that date."""
    while True:
        day = date(chance.randint(2013, 2015), chance.randint(2, 12), 1)
        year, radius = (day.replace(year=day.year - 1), day), chance.choice((100, 200, 400))
        area, *others = ((*place, radius) for place in chance.sample(places, 11))
        [(crimes,)] = db.execute(_COUNT, [*area, *year])
        for control in others if crimes >= 25 else ():
            if math.dist(area[:2], control[:2]) * 86_000 > 2 * radius + 100:
                [(in_control,)] = db.execute(_COUNT, [*control, *year])
                if in_control >= 25 and 2 / 3 < crimes / in_control < 1.5:
                    return area, control, day


def placebos(db: psycopg.Connection, owner: str, seed: int) -> list[Result]:
    """Count the made-up interventions in Washington whose interval excludes zero."""
    db.execute(_CITY, ["Washington", "America/New_York", 32618, -77.12, 38.8, -76.9, 39.0])
    load(owner, WASHINGTON_CRIMES, Request("Washington"), refreshes_risk=False)
    places, chance = db.execute(_PLACES).fetchall(), random.Random(seed)
    ours = published = done = 0
    while done < INTERVENTIONS:
        area, control, day = _intervention(db, places, chance)
        try:
            [(*counts, change, low, high, _)] = db.execute(_COMPARE, [*area, *control, day])
        except psycopg.errors.InvalidParameterValue:  # A circle lies mostly beyond the data.
            continue
        if not done:
            _plot(db, area, control, day, f"change: {change:+}, from {low:+} to {high:+}")
        ours += not low <= 0 <= high
        published += abs(change) > 1.96 * math.sqrt(sum(counts))
        done += 1
    name = f"of {done} made-up interventions, the interval excludes zero"
    return [
        Result(name, 100 * ours / done, "%", goal="<= 10"),
        Result(f"{name} if it is not widened", 100 * published / done, "%"),
    ]


def _plot(db: psycopg.Connection, area: Circle, control: Circle, day: date, title: str) -> None:
    figure = Figure(figsize=(7, 3.2), layout="constrained")
    axes = figure.subplots()
    period = [day.replace(year=day.year + years) for years in (-1, 1)]
    for label, circle in (("lit", area), ("control", control)):
        months = db.execute(_MONTHLY, [*circle, *period, *period])
        axes.plot(*zip(*months, strict=True), ".-", label=label)
    axes.axvline(day, color="black", linestyle=":", label="made-up new lamps")  # type: ignore[arg-type]
    axes.set(title=title, ylabel="crimes a month", ylim=(0, None))
    axes.set_xlabel("Crimes: Metropolitan Police Department, Washington, DC (CC BY 4.0)", size=7)
    axes.tick_params(labelsize=8)
    axes.legend(frameon=False, ncols=3)
    figure.savefig(HERE / "before_and_after.png", dpi=110)


def main() -> None:
    """Run both parts, or one."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=("wards", "placebos"))
    parser.add_argument("--seed", type=int, default=1, help="of the made-up interventions")
    given = parser.parse_args()
    with bench_server() as server, server.connect() as db:
        results = []
        if given.only != "placebos":
            fill(db)
            results += lookups(db) + wards(db)
        if given.only != "wards":
            results += placebos(db, server.owner, given.seed)
    update_result(HERE, "Crimes by ward, and before and after", results)


if __name__ == "__main__":
    main()
