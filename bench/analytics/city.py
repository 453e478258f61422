"""Porto, with made-up crimes and made-up people who walk in it for a month."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

from bench.harness.cities import load_porto
from bench.harness.postgres import BenchServer

NAME = "Porto"
CRIMES = 50_000
WALK_POSITIONS = 100
"""Positions per walk: one every 9 s for 15 minutes."""
WALKS_OF_A_PERSON = 10
"""Walks per person and month."""
# Drop the indexes of the positions table (`fill` also makes its partitions unlogged). Neither the
# analytics refresh nor the analysts' queries need the indexes or the WAL, and writing them would
# take most of the loading time.
_NO_INDEXES = """
alter table core.journey_points drop constraint if exists journey_points_pkey;
drop index if exists core.journey_points_cell
"""
_LEAVES = """
select l.leaf::text
from core.periods('core.journey_points') as p cross join lateral core.leaves(p.period) as l
"""
# One day of walks, which is copied to every day of the month. Each walk is a straight line from a
# random street corner. The choice is skewed, so that some corners are much busier than others.
_WALKS = """
create unlogged table core.walked as
with corners as materialized (
    select
        row_number() over (order by md5(vertex_id::text)) as n,
        st_x(geom) as lon, st_y(geom) as lat
    from core.road_vertices
),
walks as materialized (
    select
        w, gen_random_uuid() as journey_id, random() as start, random() * 2 * pi() as heading,
        1 + floor(power(random(), 2) * (select count(*) from corners))::bigint as corner
    from generate_series(1, %(walks)s) as w
)
select
    w.w, w.journey_id, make_interval(secs => w.start * 85000 + s * 9) as after,
    st_geohash(p.place, 5) as cell, p.place
from walks as w
inner join corners as c on c.n = w.corner
cross join generate_series(1, %(positions)s) as s
cross join lateral (
    select st_point(
        c.lon + cos(w.heading) * s * 0.00014, c.lat + sin(w.heading) * s * 0.0001, 4326
    ) as place
) as p
"""
# Assign the walks to different people each day.
_DAY = """
insert into core.journey_points
    (journey_id, recorded_at, cell, user_id, geom, speed_mps, accuracy_m)
select
    journey_id, %(day)s::timestamptz + after, cell,
    md5(((w + %(day_number)s * 7919) %% %(people)s)::text)::uuid, place, 1.3, 5
from core.walked
"""


def last_month() -> Iterator[datetime]:
    """Yield the days of last month."""
    end = datetime.now(UTC).replace(day=1, hour=0, minute=0, second=0, microsecond=0)
    day = (end - timedelta(days=1)).replace(day=1)
    while day < end:
        yield day
        day += timedelta(days=1)


def build(server: BenchServer) -> None:
    """Load the streets and the crimes."""
    load_porto(server, CRIMES, seed=1)
    with server.connect("saferoute_owner") as connection:
        connection.execute("select core.refresh_city_cells()")
        connection.execute("vacuum analyze")


def fill(server: BenchServer, positions: int, all_positions: int) -> None:
    """Add `positions` positions to last month.

    `all_positions` is the total after this call. It determines how many different people the walks
    belong to.
    """
    days = list(enumerate(last_month()))
    walks = positions // WALK_POSITIONS // len(days)
    people = all_positions // WALK_POSITIONS // WALKS_OF_A_PERSON
    with server.connect("saferoute_owner") as connection:
        for _, day in days:
            connection.execute(
                "select core.make_period('core.journey_points', %s, '{ez3f}')", [day]
            )
        connection.execute(_NO_INDEXES)
        for (leaf,) in connection.execute(_LEAVES).fetchall():
            connection.execute(f"alter table {leaf} set unlogged".encode())
        connection.execute("drop table if exists core.walked")
        connection.execute(_WALKS, {"walks": walks, "positions": WALK_POSITIONS})

    def fill_day(number: int, day: datetime) -> None:
        with server.connect("saferoute_owner") as connection:
            connection.execute(_DAY, {"day": day, "day_number": number, "people": people})

    with ThreadPoolExecutor(2) as threads:
        list(threads.map(fill_day, *zip(*days, strict=True)))
