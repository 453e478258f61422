"""The made-up data of the benchmark: a large city, its crimes, and a year of its people.

Each completed stage creates a `.done` file in the server's folder, so that an interrupted build
resumes where it stopped. Only the year cannot be resumed.
"""

import json
import math
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass

import psycopg

from bench.capacity.server import OneServer
from bench.harness import year
from bench.harness.cities import map_of
from bench.harness.postgres import one
from bench.routing import large_map
from ops.loading.demo import command as demo
from tests.support.postgres import conninfo

CITY = "Made-up city"
_COPIES = 10
"""How many copies of the map are placed side by side to form the city."""
_USERS = 100_000
"""A year of this many users takes 20 GB, with all their positions."""
_POSITIONS_A_WALK = 180
_CRIMES_A_USER, _MONTHS = 30, 36

_CORNERS = """
create temporary table made_up_corners as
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
_COUNTS = """
select (select count(*) from core.road_links), (select count(*) from core.crime_key),
    (select sum(greatest(reltuples, 0))::bigint from pg_partition_tree('core.journey_points')
        join pg_class on oid = relid where isleaf),
    pg_database_size(current_database())
"""
_EXPIRE_OLDEST_DAY = """
update partman.part_config set retention = (
    select current_date - min(upper_bound)::date from core.periods('core.journey_points')
) || ' days'
where parent_table = 'core.journey_points'
"""


@dataclass(frozen=True)
class Contents:
    """The amounts of data in the database after the build."""

    users: int
    links: int
    crimes: int
    positions: int
    bytes: int
    year: dict[str, object]
    """The result of `year.fill`."""


def contents(server: OneServer) -> Contents | None:
    """Return what was built, or None if the build is not complete."""
    path = server.folder / "contents.json"
    if not path.exists():
        return None
    if "year" not in (found := json.loads(path.read_text())):
        raise SystemExit(f"{server.folder} holds no aged database: delete it")
    return Contents(**found)


def build(server: OneServer, is_trial: bool) -> None:
    """Create the server and load whatever is still missing. A trial gets the small demo city."""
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
        if is_trial:
            large_map.write(demo.write(server.folder, seed=1)[0], streets, 1)
        else:
            large_map.write(map_of("Porto"), streets, _COPIES)

    users = year.TRIAL_USERS if is_trial else _USERS
    server.folder.mkdir(parents=True, exist_ok=True)
    with ThreadPoolExecutor() as pool:
        written = pool.submit(stage, "map", write_map)
        stage("server", server.create)
        written.result()
    with year.loading(server.profile.primary.server), server.connect() as db:
        stage("streets", lambda: server.saferoute("import", "osm", streets, "--city", CITY))
        stage("crimes", lambda: _load_crimes(server, users * _CRIMES_A_USER))
        stage("risk", lambda: server.saferoute("refresh-risk"))
        stage("analytics", lambda: server.saferoute("refresh-analytics"))
        stage("vacuum", lambda: db.execute("vacuum analyze"))
        filled = year.fill(conninfo(db), users, _POSITIONS_A_WALK)
        db.execute("update core.last_backup set examined_at = null")
        built = Contents(users, *db.execute(_COUNTS).fetchall()[0], filled)
    (server.folder / "contents.json").write_text(json.dumps(asdict(built)))


def expire_oldest_day(db: psycopg.Connection) -> None:
    """Set the retention so that the next maintenance retires one day of positions and walks.

    The data may have been built on an earlier day, or have lost a day in an earlier run.
    """
    db.execute(_EXPIRE_OLDEST_DAY)


def _period(db: psycopg.Connection, parent: str, start: object) -> str:
    """Create a partition as the owner of the schema, and return its name."""
    db.execute("set role saferoute_owner")
    [[period]] = db.execute(_PERIOD, [parent, start]).fetchall()
    db.execute("reset role")
    return str(period)


def _load_crimes(server: OneServer, count: int) -> None:
    """Insert the crimes directly, which is several times faster than the import of a file."""
    with server.connect() as db:
        db.execute(_CORNERS)
        months = [month for (month,) in db.execute(_PAST_MONTHS, [_MONTHS])]
        periods = [_period(db, "core.crime_data", month) for month in months]
        corners, each = one(db, _CORNER_COUNT), math.ceil(count / _MONTHS)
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
