"""Tests partition pruning: a query locks only the partitions that it needs."""

import psycopg
import pytest

pytestmark = pytest.mark.usefixtures("months")

_CITY = """
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Test', 'UTC', 32618, st_makeenvelope(-77.1, 38.8, -77.0, 38.9, 4326))
"""
_COVERAGE = """
insert into core.crime_coverage (source, city_id, area, area_method, covered_period)
select 'test', city_id, st_multi(walkable_bounds), 'given',
    '{[2014-01-01 00:00+00, 2017-01-01 00:00+00)}'
from core.cities
"""
_MONTHS = """
select core.make_period('core.crime_data', m, '{dqcj,dqcm,9q8y}')
from generate_series(timestamptz '2014-01-01 00:00+00', '2016-12-01 00:00+00', '1 month') as m
"""
_OPENED = """
select c.relname from pg_locks as l inner join pg_class as c on c.oid = l.relation
where l.pid = pg_backend_pid() and c.relname like 'crime_data_p%' and c.relkind = 'r'
order by 1
"""


@pytest.fixture(scope="module")
def months(shared_database: str) -> None:
    """Create three years of partitions for three regions."""
    with psycopg.connect(shared_database) as connection:
        for statement in (_CITY, _COVERAGE, _MONTHS):
            connection.execute(statement)


def test_crimes_near_locks_only_twelve_monthly_partitions_of_one_region(
    shared_db: psycopg.Connection,
) -> None:
    shared_db.execute("select api.crimes_near(-77.0141, 38.87)")
    opened = [name for (name,) in shared_db.execute(_OPENED)]
    assert len(opened) == 12, opened
    assert all(name.endswith("_dqcj") and "2016" in name for name in opened), opened


def test_crimes_near_does_not_open_months_outside_the_period(shared_db: psycopg.Connection) -> None:
    shared_db.execute("select api.crimes_near(-77.0141, 38.87)")
    months = shared_db.execute(_OPENED.replace("relkind = 'r'", "relkind = 'p'")).fetchall()
    assert len(months) == 12, months


def test_crimes_near_locks_only_the_partitions_of_the_requested_months(
    shared_db: psycopg.Connection,
) -> None:
    query = "select api.crimes_near(-77.0141, 38.87, since => %s, until => %s)"
    shared_db.execute(query, ["2014-03-31T23:00Z", "2014-04-02T00:00Z"])
    assert len(shared_db.execute(_OPENED).fetchall()) == 2


@pytest.mark.parametrize(
    ("condition", "months"),
    [
        ("month = '2016-03-01'", {"201603"}),
        ("month >= date '2016-04-15' - interval '1 month' and month < '2016-05-01'", {"201604"}),
        ("month between '2014-12-01T00:00:00Z' and '2015-01-31'", {"201412", "201501"}),
    ],
)
def test_an_analysts_query_locks_only_the_partitions_of_the_requested_months(
    shared_db: psycopg.Connection, condition: str, months: set[str]
) -> None:
    shared_db.execute("set role analyst")
    shared_db.execute(f"select * from analytics.crimes_by_cell_month where {condition}")
    # pg_partman 5 names March 2016 "20160301", and 4.7 names it "2016_03".
    opened = {name.split("_p")[1].replace("_", "")[:6] for (name,) in shared_db.execute(_OPENED)}
    assert opened == months


@pytest.mark.parametrize(
    "source",
    [
        "analytics.crimes where month = '2016-03-01' and city = 'Test'",
        "analytics.crimes_in(st_buffer(st_point(-77.01, 38.87), 0.01), '2016-03-02', '2016-03-20')",
    ],
)
def test_an_analyst_lists_crimes_without_opening_a_partition(
    shared_db: psycopg.Connection, source: str
) -> None:
    shared_db.execute("set role analyst")
    shared_db.execute(f"select * from {source}")
    assert shared_db.execute(_OPENED).fetchall() == []
