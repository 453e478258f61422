"""The analysts' copy of the crimes shows what `crimes_near` shows, and gives nothing else away."""

from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from typing import Any

import psycopg
import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from tests.support.waiting import eventually

pytestmark = pytest.mark.usefixtures("town")

TOWN = """
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values ('Town', 'America/Havana', 32618, st_makeenvelope(-77.02, 38.88, -76.98, 38.92, 4326));
select tests.add_coverage('Town', 'police', '{[2015-01-01Z, 2017-01-01Z)}');
select core.make_period('core.crime_data', m)
from generate_series(timestamptz '2015-10-02Z', '2015-12-03Z', '1 month') as m
"""
NOVEMBER = datetime(2015, 11, 1, tzinfo=UTC)
"""On this day, midnight came twice in Havana."""
INSERT = """
insert into core.crime_data
    (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
"""
ADD = f"""{INSERT}
select source, gen_random_uuid(), at, st_geohash(g, 5), precision, category, 'Theft', g
from (values (%s, %s, %s, %s, st_point(%s, 38.9, 4326))) as c (source, category, at, precision, g)
where core.period_times('core.crime_data') @> at
"""
MANY = f"""{INSERT}
select 'police', n, timestamptz '2015-10-02Z' + n * interval '20 min', st_geohash(g, 5), 'exact',
    'theft', 'Theft', g
from generate_series(1, 6000) as n,
    st_point(-77.02 + n % 79 * 0.0005, 38.88 + n % 83 * 0.0005, 4326) as g;
analyze core.published_crimes
"""
RULE = """
insert into core.crime_precision values (%s, %s, %s)
on conflict (source, category) do update set level = excluded.level
"""
DELAY = """
update core.crime_data set occurred_at = %(at)s, time_precision = 'exact'
where category = %(category)s and core.period_times('core.crime_data') @> %(at)s
"""
DROP_OCTOBER = """do $$ begin
execute 'drop table if exists core.' || core.period_name('core.crime_data', '2015-10-01Z');
end $$"""
LISTED = """
select category, occurred_at, time_precision, st_asgeojson(geom, 7)::jsonb::text
from analytics.crimes
"""
NEAR = """
select p ->> 'category', (p ->> 'occurred_at')::timestamptz, p ->> 'time_precision',
    f ->> 'geometry'
from api.crimes_near(-77, 38.9, 5000, '2015-01-01Z', '2017-01-01Z') as answer,
    jsonb_array_elements(answer::jsonb -> 'features') as f, jsonb_extract_path(f, 'properties') as p
where p ->> 'reported_by' = 'police'
"""


def statement(text: str, *values: st.SearchStrategy) -> st.SearchStrategy:
    return st.tuples(st.just(text), st.tuples(*values))


SOURCES = st.sampled_from(["police", "police/transit", "people"])
CATEGORIES = st.sampled_from(["theft", "sexual offence", "human trafficking"])
TIMES = st.builds(
    lambda days, halves: NOVEMBER + timedelta(days=days, minutes=30 * halves),
    st.sampled_from([0, 9, 30]),
    st.integers(-14, 14),
)
PRECISIONS = st.sampled_from(["exact", "day", "month"])
LEVELS = st.sampled_from(["exact", "street", "area", "hidden"])
ZONES = st.sampled_from(["America/Havana", "Asia/Kathmandu", "UTC"])
ADDITIONS = statement(ADD, SOURCES, CATEGORIES, TIMES, PRECISIONS, st.floats(-77.02, -76.98))
CHANGES = st.one_of(
    ADDITIONS,
    statement(RULE, SOURCES | st.just("*"), CATEGORIES | st.just("*"), LEVELS),
    statement("delete from core.crime_precision where category = %s", CATEGORIES),
    statement("update core.crime_data set category = %s where source = %s", CATEGORIES, SOURCES),
    st.tuples(st.just(DELAY), st.fixed_dictionaries({"at": TIMES, "category": CATEGORIES})),
    statement("delete from core.crime_data where occurred_at < %s", TIMES),
    statement("update core.cities set time_zone = %s", ZONES),
    statement(DROP_OCTOBER),
    statement("select core.make_period('core.crime_data', '2015-10-01Z')"),
)


@pytest.fixture(scope="module")
def town(shared_database: str) -> None:
    with psycopg.connect(shared_database) as connection:
        connection.execute(TOWN)


def crime(category: str, hours: float, lon: float = -77.0003) -> tuple[Any, ...]:
    return "police", category, NOVEMBER + timedelta(hours=hours), "exact", lon


def scans(db: psycopg.Connection, condition: str) -> list[dict[str, Any]]:
    """Return the steps of an analyst's plan that read the copy or its indexes."""

    def steps(plan: dict[str, Any]) -> Iterator[dict[str, Any]]:
        if plan.get("Relation Name", plan.get("Index Name", "")).startswith("published_crimes"):
            yield plan
        for below in plan.get("Plans", []):
            yield from steps(below)

    db.execute("set role analyst")
    query = f"explain (analyze, timing off, format json) select from analytics.crimes {condition}"
    [([explained],)] = db.execute(query)
    db.execute("reset role")
    return list(steps(explained["Plan"]))


@settings(max_examples=30, deadline=None, suppress_health_check=list(HealthCheck))
@given(st.lists(ADDITIONS, min_size=4, max_size=8), st.lists(CHANGES, min_size=4, max_size=8))
@example([(ADD, crime("sexual offence", hours)) for hours in (-1, 1, 4.5)], [(DROP_OCTOBER, ())])
def test_the_view_equals_crimes_near_after_every_change(shared_db, additions, changes) -> None:
    with shared_db.transaction(force_rollback=True):
        for change in additions + changes:
            shared_db.execute(*change)
            assert Counter(shared_db.execute(LISTED)) == Counter(shared_db.execute(NEAR))


def test_order_ids_and_plans_do_not_depend_on_secrets(shared_db) -> None:
    def seen(*crimes: tuple[Any, ...]) -> tuple[list, ...]:
        with shared_db.transaction(force_rollback=True):
            shared_db.execute(RULE, ["*", "robbery", "area"])
            shared_db.execute(RULE, ["*", "homicide", "hidden"])
            for each in sorted([*crimes, *thefts], key=lambda each: each[2]):
                shared_db.execute(ADD, each)
            rows = shared_db.execute("table analytics.crimes").fetchall()
            stored = shared_db.execute("select category from core.published_crimes order by ctid")
            return rows, stored.fetchall(), scans(shared_db, "where st_x(geom) > -77")

    thefts = [crime("theft", hours) for hours in (50, 300, 723)]
    one = seen(crime("robbery", 20), crime("robbery", 722, -76.99))
    unlisted = crime("homicide", 90), crime("theft", 90, -76)
    other = seen(crime("robbery", 200, -77.0004), crime("robbery", 60, -76.9901), *unlisted)
    assert len(one[0]) == 5
    assert one == other


def test_a_stricter_rule_leaves_no_trace_in_indexes_or_statistics(shared_db) -> None:
    shared_db.execute(MANY)
    for _ in range(5):
        shared_db.execute(ADD, crime("robbery", 20.1))
    shared_db.execute(RULE, ["*", "robbery", "exact"])
    shared_db.execute("analyze core.published_crimes; set enable_indexscan = off")

    def traces() -> tuple[int, int]:
        at_place = scans(shared_db, "where geom && st_point(-77.0003, 38.9, 4326)")
        at_time = scans(shared_db, "where occurred_at = '2015-11-01 20:06Z'")
        return at_place[-1]["Actual Rows"], at_time[0]["Plan Rows"]

    assert traces() == (5, 5)
    shared_db.execute(RULE, ["*", "robbery", "street"])
    assert traces() == (0, 1)


def test_an_ordinary_filter_uses_an_index_and_has_a_sensible_estimate(shared_db) -> None:
    shared_db.execute(MANY)
    shared_db.execute("set random_page_cost = 1.1")
    for condition in (
        "st_intersects(geom, st_expand(st_point(-77, 38.9, 4326), 0.003)) and month = '2015-11-01'",
        "occurred_at between '2015-11-03' and '2015-11-04'",
        "local_time between '2015-11-03' and '2015-11-04' and city = 'Town'",
    ):
        steps = scans(shared_db, f"where {condition}")
        assert "Index Name" in steps[-1], condition
        assert 0.5 < steps[0]["Plan Rows"] / steps[0]["Actual Rows"] < 2, condition


def test_only_differences_are_written(shared_db) -> None:
    shared_db.execute(MANY)
    places = "select ctid from core.published_crimes"
    before = set(shared_db.execute(places))
    shared_db.execute(ADD, crime("theft", 20.1))
    shared_db.execute("select core.publish_crimes()")
    assert len(before ^ set(shared_db.execute(places))) == 1


def test_the_copy_follows_its_city(shared_db) -> None:
    shared_db.execute(ADD, crime("theft", 20))
    move = "update core.cities set walkable_bounds = st_translate(walkable_bounds, {}, 0)"
    for change, cities in (
        ("update core.cities set name = 'City'", [("City",)]),
        (move.format(1), []),
        (move.format(-1), [("City",)]),
        ("delete from core.cities", []),
    ):
        shared_db.execute(change)
        assert shared_db.execute("select city from analytics.crimes").fetchall() == cities


@pytest.mark.parametrize("order", [1, -1], ids=["rule first", "crime first"])
def test_a_rule_holds_for_a_crime_that_is_stored_at_the_same_time(own_db, order: int) -> None:
    own_db.autocommit = True
    first, second = [(RULE, ("*", "theft", "hidden")), (ADD, crime("theft", 20))][::order]
    with (
        psycopg.connect(own_db.info.dsn, password=own_db.info.password, autocommit=True) as other,
        ThreadPoolExecutor() as pool,
    ):
        waits = f"select pg_blocking_pids({other.info.backend_pid}) <> '{{}}'"
        with own_db.transaction():
            own_db.execute(*first)
            later = pool.submit(other.execute, *second)
            eventually(lambda: later.done() or own_db.execute(waits).fetchone() == (True,))
        later.result()
    assert own_db.execute(LISTED).fetchall() == []
