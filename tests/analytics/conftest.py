"""Fixtures: the demo city with synthetic walkers and crimes, and an analyst's login."""

from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest
from pytest_postgresql.executors import NoopExecutor

from ops.database.schema import sources
from ops.servers.postgres import HBA
from tests.support.command import saferoute_here
from tests.support.postgres import Primary

DATABASE = "analysed_city"
PEOPLE = 600
MONTHS = 3
PASSWORD = "analyst"
# PERIODS creates the partitions for one day in each recent month, and WALKS inserts walks on those
# days. Each person mostly walks near their home cell.
PERIODS = """
select core.make_period('core.journey_points', date_trunc('month', now(), 'UTC')
    - make_interval(months => m) + interval '9 days')
from generate_series(1, %s) as m
"""
WALKS = """
with cells as (
    select cell, row_number() over (order by cell) as n, count(*) over () as cells
    from core.city_cells
),
walks as (
    select p, m, hashtextextended(format('%%s %%s %%s', p, m, w), 1) & 65535 as chance, w
    from generate_series(1, %s) as p, generate_series(1, %s) as m, generate_series(1, 4) as w
)
insert into core.journey_points (journey_id, recorded_at, cell, user_id, geom)
select gen_random_uuid(),
    date_trunc('month', now(), 'UTC') - make_interval(months => m) + interval '9 days'
        + make_interval(hours => (chance / 7 %% 24)::integer, secs => s * 5),
    left(c.cell, 5), md5(p::text)::uuid, st_centroid(core.geohash_box(c.cell))
from walks
inner join cells as c
    on c.n = 1 + (p * p %% 17 + case when chance %% 5 = 0 then chance / 11 else w end) %% c.cells
cross join generate_series(1, 3) as s
where chance %% 3 > 0
"""
COVERAGE = """
insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select 'test', city_id, st_multi(walkable_bounds), 'given',
    '{[2016-01-01 00:00+00, 2016-04-01 00:00+00)}'
from core.cities
"""
WARD = """
insert into core.areas (city_id, layer, name, geom)
select city_id, 'wards', 'Centre', st_multi(st_expand(st_centroid(walkable_bounds), 0.01))
from core.cities
"""
CRIMES = """
insert into core.crime_data
    (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select 'test', n, '2016-01-01 00:00+00'::timestamptz + n * interval '53 minutes',
    st_geohash(e.place, 5), 'exact', (array['theft', 'robbery', 'burglary', 'homicide'])[c],
    'Theft', e.place
from generate_series(1, 2000) as n
cross join lateral (select case when n % 50 = 0 then 4 else 1 + n % 3 end as c) as c
inner join (
    select st_startpoint(geom) as place, row_number() over (order by edge_id) as nth
    from core.road_edges
) as e on e.nth = 1 + n * 7 % 1000
"""


@pytest.fixture(scope="session")
def analysed(primary: Primary, demo: NoopExecutor) -> Iterator[str]:
    """The name of a database with the demo city's streets and synthetic crimes and walks.

    Analysts may connect to it on the primary, although in production they use their own standby.
    """
    with primary.copy(demo, DATABASE):
        with psycopg.connect(primary.conninfo(DATABASE), autocommit=True) as db:
            db.execute(COVERAGE)
            for month in ("2016-01-01", "2016-02-01", "2016-03-01"):
                db.execute("select core.make_period('core.crime_data', %s::timestamptz)", [month])
            db.execute(CRIMES)
            db.execute(WARD)
            porter = '[{"geom": "POINT(-1.991 51.213)", "name": "Porter"}]'
            db.execute("select ops.replace_layer('Wexbourne', 'lodge', 'help', %s)", [porter])
            db.execute(
                "select core.group_alerts(date_trunc('month', now() - interval '40 d')::date)"
            )
            # Add a street name that a spreadsheet would run as a formula. Anyone can enter such a
            # name in OpenStreetMap.
            db.execute("update core.road_edges set name = '=1+1' where edge_id % 100 = 1")
            db.execute("select core.refresh_risk(), core.refresh_city_cells()")
            db.execute(PERIODS, [MONTHS])
            db.execute(WALKS, [PEOPLE, MONTHS])
            db.execute("select pg_stat_force_next_flush()")
        primary.let_in("saferoute_owner")
        passwords = {"analyst": PASSWORD, "operator": PASSWORD}
        sources.set_passwords(primary.conninfo("postgres"), passwords)
        primary.server.admit(f"host {DATABASE} analyst 127.0.0.1/32 scram-sha-256\n{HBA}")
        primary.server.reload()
        done = saferoute_here("refresh-analytics", **environment(primary))
        assert done.returncode == 0, done.stderr
        yield DATABASE
        primary.server.admit(HBA)
        primary.server.reload()


def environment(primary: Primary) -> dict[str, str]:
    """Return the settings that point `saferoute` at the test database."""
    address = f"{primary.host}:{primary.port}"
    return {
        "SAFEROUTE_DATABASE_HOSTS": address,
        "SAFEROUTE_DATABASE": DATABASE,
        "SAFEROUTE_OWNER_PASSWORD": primary.password,
        "SAFEROUTE_ANALYST_ADDRESS": address,
        "SAFEROUTE_ANALYST_PASSWORD": PASSWORD,
    }


@pytest.fixture
def run(primary: Primary, analysed: str, tmp_path: Path):
    """A function that runs `saferoute` against the test database."""

    def run(*words: object, **changed: str):
        return saferoute_here(*words, **environment(primary) | changed)

    return run


@pytest.fixture
def db(primary: Primary, analysed: str) -> Iterator[psycopg.Connection]:
    """A superuser's connection whose changes are rolled back."""
    with psycopg.connect(primary.conninfo(analysed)) as connection:
        yield connection
        connection.rollback()


@pytest.fixture
def analyst(primary: Primary, analysed: str) -> Iterator[psycopg.Connection]:
    where = psycopg.conninfo.make_conninfo(
        primary.conninfo(analysed), user="analyst", password=PASSWORD
    )
    with psycopg.connect(where, autocommit=True) as connection:
        yield connection
