"""The made-up data of the benchmark: a large city, its crimes, and a month of walks.

Each completed stage creates a `.done` file in the server's folder, so that an interrupted build
resumes where it stopped.
"""

import json
import math
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from pathlib import Path

import psycopg

from bench.capacity.server import OneServer
from bench.harness.postgres import one
from bench.routing import large_map

CITY = "Made-up city"
PERSON = "63617061-0000-4000-8000-"
"""The id of a person is this prefix and their number in twelve hexadecimal digits."""
_COPIES = 10
"""How many copies of the map are placed side by side to form the city."""
_USERS = 100_000
"""The database holds a typical month of walks for this many users."""
_CRIME_COUNT, _MONTHS = 3_000_000, 36
_DAYS = 31
"""Days of walks to load.

This is one more than the retention period, so that the first maintenance run has a day to archive
and drop.
"""
_WALKS_A_DAY = 0.24
"""Walks per user per day: the capacity planner's daily_share * walks_a_day.

Half of the walks send positions.
"""

_CORNERS = """
create unlogged table made_up_corners as
select row_number() over (order by md5(vertex_id::text)) - 1 as corner,
    st_x(geom) as lon, st_y(geom) as lat
from core.road_vertices;
analyze made_up_corners
"""
_CORNER_COUNT = "select count(*) from made_up_corners"
_PERIOD = "select core.make_period(%s, %s, array(select prefix from core.regions))::text"
_PAST_MONTHS = """
select date_trunc('month', now()) - n * interval '1 month' from generate_series(%s, 1, -1) as n
"""
# Cubing the random number creates hot spots: 1 % of the street corners get a fifth of the crimes.
_CRIMES = """
with drawn as materialized (
    select n, floor(power(random(), 3) * %(corners)s) as corner,
        %(month)s + random() * interval '28 days' as occurred_at,
        (array['robbery', 'assault', 'burglary', 'vehicle crime', 'theft', 'theft', 'drugs'])
            [1 + n %% 7] as category
    from generate_series(%(first)s::integer, %(last)s::integer) as n
), placed as materialized (
    select d.*, st_point(lon + (random() - 0.5) / 2000, lat + (random() - 0.5) / 2000, 4326) as geom
    from drawn as d join made_up_corners using (corner)
), stored as (
    insert into {period}
    select 'made-up', n::text, occurred_at, st_geohash(geom, 5), 'exact', category, category, geom
    from placed order by 4, 3
    returning source, source_id, occurred_at, cell
)
insert into core.crime_key select *, occurred_at from stored
"""
_COVERAGE = """
insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select 'made-up', city_id, st_multi(walkable_bounds), 'given',
    tstzmultirange(tstzrange(%s, date_trunc('month', now())))
from core.cities
on conflict do nothing
"""
# One day of walks, which is copied to every day. Each walk follows a straight line for 15 minutes.
_ONE_DAY = f"""
create unlogged table made_up_walks as
select n as walk,
    ('{PERSON}' || lpad(to_hex(n * 7919::bigint % {{users}}), 12, '0'))::uuid as user_id,
    n * interval '23 hours' / {{walks}} as begins, lon, lat, n % 2 = 0 as is_watched
from generate_series(0, {{walks}} - 1) as n
join made_up_corners on corner = n % {{corners}};
create unlogged table made_up_points as
select walk, user_id, begins, begins + step * interval '5 s' as recorded,
    st_geohash(geom, 5) as cell, geom
from made_up_walks, generate_series(0, 179) as step,
    st_point(lon + step * 7e-5 * cos(walk), lat + step * 5e-5 * sin(walk), 4326) as geom
where is_watched
order by walk, step;
create unlogged table made_up_cells as
select walk, array_agg(distinct cell) as cells from made_up_points group by walk;
"""
_JOURNEY = "(%(prefix)s || lpad(to_hex(walk), 12, '0'))::uuid"
_HAS_ENDED = "%(day)s + begins < now() - interval '1 hour'"
_JOURNEYS = f"""
insert into core.journeys (
    journey_id, user_id, cell, started_at, ended_at, origin, points_from, points_until, cells
)
select {_JOURNEY}, user_id, st_geohash(origin, 5), %(day)s + begins,
    %(day)s + begins + interval '15 minutes', origin, case when is_watched then %(day)s end,
    case when is_watched then %(day)s + interval '1 day' end, coalesce(cells, '{{}}')
from made_up_walks left join made_up_cells using (walk), st_point(lon, lat, 4326) as origin
where {_HAS_ENDED}
on conflict do nothing
"""
_POINTS = f"""
insert into {{period}}
select {_JOURNEY}, %(day)s + recorded, cell, user_id, geom, 1.3, 8, 80
from made_up_points where {_HAS_ENDED}
"""
_CONTACTS = f"""
insert into core.contacts (
    contact_id, user_id, name, from_name, channel, address, language, priority, state
)
select gen_random_uuid(), ('{PERSON}' || lpad(to_hex(n), 12, '0'))::uuid, 'Sam', 'Robin', 'sms',
    '+44207' || lpad(n::text, 7, '0'), 'en', 1, 'accepted'
from generate_series(0, %s - 1) as n
on conflict do nothing
"""
_COUNTS = """
select (select count(*) from core.road_links), (select count(*) from core.crime_key),
    (select sum(greatest(reltuples, 0))::bigint from pg_partition_tree('core.journey_points')
        join pg_class on oid = relid where isleaf),
    pg_database_size(current_database())
"""
_OLDEST_DAY = """
select period::text, lower_bound - interval '1 day', lower_bound < now() - %s * interval '1 day'
from core.periods('core.journey_points') order by lower_bound limit 1
"""
_DAY_BEFORE = """
insert into {period}
select journey_id, recorded_at - interval '1 day', cell, user_id, geom, 1.3, 8, 80 from {oldest}
"""
_SCRATCH = "made_up_corners, made_up_walks, made_up_points, made_up_cells"


@dataclass(frozen=True)
class Contents:
    """The amounts of data in the database after the build."""

    users: int
    links: int
    crimes: int
    positions: int
    bytes: int


def contents(server: OneServer) -> Contents | None:
    """Return what was built, or None if the build is not complete."""
    path = server.folder / "contents.json"
    return Contents(**json.loads(path.read_text())) if path.exists() else None


def build(server: OneServer, city: Path) -> None:
    """Create the server and load whatever is still missing."""
    streets = server.folder / "city.osm.pbf"

    def stage(name: str, work: Callable[[], object]) -> None:
        mark = server.folder / f"{name}.done"
        if not mark.exists():
            began = time.monotonic()
            work()
            mark.touch()
            print(f"{name}: {time.monotonic() - began:.0f} s", flush=True)

    def write_map() -> None:
        streets.unlink(missing_ok=True)
        large_map.write(city, streets, _COPIES)

    def crimes_and_risk() -> None:
        stage("crimes", lambda: _load_crimes(server))
        stage("risk", lambda: server.saferoute("refresh-risk"))

    server.folder.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor() as pool:
        written = pool.submit(stage, "map", write_map)
        stage("server", server.create)
        written.result()
        with server.loading():
            stage("streets", lambda: server.saferoute("import", "osm", streets, "--city", CITY))
            stage("one day", lambda: _prepare(server))
            risk = pool.submit(crimes_and_risk)
            for age in range(_DAYS, -1, -1):
                stage(f"day {age}", lambda: _load_day(server, age))  # noqa: B023
            risk.result()
            _finish(server)


def renew(server: OneServer) -> None:
    """Finish an interrupted risk refresh, and replace the expired day that a hold has retired."""
    server.saferoute("refresh-risk")
    with server.connect() as db, db.transaction():
        [[oldest, day_before, has_expired]] = db.execute(_OLDEST_DAY, [_DAYS]).fetchall()
        if not has_expired:
            period = _period(db, "core.journey_points", day_before)
            db.execute(_DAY_BEFORE.format(period=period, oldest=oldest))


def _prepare(server: OneServer) -> None:
    with server.connect() as db:
        db.execute(f"drop table if exists {_SCRATCH}")
        db.execute(_CORNERS)
        walks = math.ceil(_USERS * _WALKS_A_DAY)
        db.execute(_ONE_DAY.format(users=_USERS, walks=walks, corners=one(db, _CORNER_COUNT)))
        db.execute(_CONTACTS, [_USERS])


def _period(db: psycopg.Connection, parent: str, start: object) -> str:
    """Create a partition as the owner of the schema, and return its name."""
    db.execute("set role saferoute_owner")
    [[period]] = db.execute(_PERIOD, [parent, start]).fetchall()
    db.execute("reset role")
    return str(period)


def _load_crimes(server: OneServer) -> None:
    """Insert the crimes directly, which is several times faster than the import of a file."""
    with server.connect() as db:
        months = [month for (month,) in db.execute(_PAST_MONTHS, [_MONTHS])]
        periods = [_period(db, "core.crime_data", month) for month in months]
        corners, each = one(db, _CORNER_COUNT), math.ceil(_CRIME_COUNT / _MONTHS)
        db.execute("select setseed(0.31)")
        # Skip triggers during the load. A later stage computes the risk from all the crimes.
        db.execute("set session_replication_role = replica")
        with db.transaction():
            db.execute(f"truncate core.crime_key, {', '.join(periods)}")
            for nth, (month, period) in enumerate(zip(months, periods, strict=True)):
                numbers = {"first": nth * each, "last": (nth + 1) * each - 1}
                db.execute(
                    _CRIMES.format(period=period), {"corners": corners, "month": month, **numbers}
                )
        db.execute("reset session_replication_role")
        db.execute(_COVERAGE, [months[0]])
        db.execute("vacuum analyze core.crime_data")


def _load_day(server: OneServer, age: int) -> None:
    with server.connect() as db:
        day = one(db, "select date_trunc('day', now()) - %s * interval '1 day'", age)
        period = _period(db, "core.journey_points", day)
        values = {"day": day, "prefix": f"{day:%Y%m%d}-0000-4000-8000-"}
        db.execute(_JOURNEYS, values)
        with db.transaction():
            db.execute(f"truncate {period}")
            db.execute(_POINTS.format(period=period), values)
        db.execute(f"vacuum {period}")


def _finish(server: OneServer) -> None:
    with server.connect() as db:
        db.execute("set role saferoute_owner")
        db.execute(
            "select core.make_period('core.journey_points', lower_bound, "
            "array(select prefix from core.regions)) from core.periods('core.journey_points')"
        )
        db.execute("reset role")
        db.execute(f"drop table if exists {_SCRATCH}")
        db.execute("vacuum analyze")
        [counts] = db.execute(_COUNTS).fetchall()
    built = Contents(_USERS, *counts)
    (server.folder / "contents.json").write_text(json.dumps(asdict(built)))
    print(built)
