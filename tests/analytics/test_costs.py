"""The ready-made counts read about as many buffers as the analyst's own GROUP BY."""

import psycopg
import pytest

pytestmark = pytest.mark.usefixtures("cities")

CITIES = """
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
select 'City ' || n, 'America/New_York', 32618, st_expand(st_point(n - 78, 38.9, 4326), 0.03)
from generate_series(1, 5) as n;
select tests.add_coverage(name, name, '{[2015-01-01 05:00Z, 2016-01-01 05:00Z)}') from core.cities;
insert into core.areas (city_id, layer, name, geom)
select city_id, 'wards', 'Centre', st_multi(walkable_bounds) from core.cities;
select core.make_period('core.crime_data', m)
from generate_series(timestamptz '2015-01-02Z', '2015-12-03Z', '1 month') as m;
insert into core.crime_data
    (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select 'City ' || c, n, timestamptz '2015-01-02Z' + n * interval '130 min', st_geohash(g, 5),
    'exact', (array['theft', 'robbery', 'assault'])[1 + n % 3], 'Theft', g
from generate_series(1, 5) as c, generate_series(1, 4000) as n,
    st_point(c - 78.02 + n % 79 * 0.0005, 38.88 + n % 83 * 0.0005, 4326) as g;
analyze core.published_crimes, core.cities, core.areas
"""
PLAIN = "select month, category, count(*) from crimes where {} group by 1, 2"
CITY = "city = 'City 2'"
FILTERS = [CITY, f"{CITY} and month = '2015-06-01'", f"{CITY} and month >= '2015-10-01'"]


@pytest.fixture(scope="module")
def cities(shared_database: str) -> None:
    with psycopg.connect(shared_database) as connection:
        connection.execute(CITIES)


def buffers(db: psycopg.Connection, query: str) -> int:
    """Return the buffers that an analyst's query reads once the session's caches are filled."""
    db.execute("set role analyst; set search_path = analytics, public; set jit = off")
    db.execute("set random_page_cost = 1.1")
    for _ in range(2):
        [([explained],)] = db.execute(f"explain (analyze, buffers, format json) {query}")
    return explained["Plan"]["Shared Hit Blocks"] + explained["Plan"]["Shared Read Blocks"]


@pytest.mark.parametrize("condition", FILTERS)
@pytest.mark.parametrize("view", ["crimes_by_class_month", "crimes_by_cell_month"])
def test_a_monthly_view_costs_what_counting_costs(shared_db, view: str, condition: str) -> None:
    plain = buffers(shared_db, PLAIN.format(condition))
    assert buffers(shared_db, f"select * from {view} where {condition}") <= 5 * plain


def test_the_counts_by_area_cost_what_a_join_costs(shared_db) -> None:
    join = f"""select area, month, category, count(*)
        from areas as a join crimes as c on st_intersects(a.geom, c.geom)
        where a.{CITY} group by 1, 2, 3"""
    view = f"select * from crimes_by_area_month where {CITY}"
    assert buffers(shared_db, view) <= 5 * buffers(shared_db, join)


@pytest.mark.parametrize(
    "condition", [CITY, "st_dwithin(geom::geography, st_point(-76, 38.9, 4326)::geography, 200)"]
)
def test_a_city_or_a_distance_reads_only_its_crimes(shared_db, condition: str) -> None:
    everything = buffers(shared_db, PLAIN.format("true"))
    assert buffers(shared_db, PLAIN.format(condition)) < everything / 2


def test_a_city_gets_no_warning_about_the_others(shared_db) -> None:
    warnings = []
    shared_db.add_notice_handler(lambda notice: warnings.append(notice.message_primary))
    buffers(shared_db, f"select * from crimes_by_cell_month where {CITY}")
    assert {n for n in range(1, 6) if f"City {n}" in str(warnings)} == {2}
