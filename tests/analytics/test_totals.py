"""All views of crimes give the same totals, and their differences reveal no hidden crime."""

from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from itertools import combinations
from random import Random

import psycopg
import pytest

K = 5
PERIOD = "{[2015-11-01 05:00Z, 2016-01-01 05:00Z), [2016-02-01 05:00Z, 2016-02-20 05:00Z)}"
"""The published period. Late reports also put crimes before it, after it and into its gap."""
WORLD = f"""
update core.analytics_settings set smallest_group = {K};
select tests.add_coverage(name, name, '{PERIOD}') from core.cities where name <> 'C';
select core.make_period('core.crime_data', m)
from generate_series(timestamptz '2015-09-02Z', '2016-03-03Z', '1 month') as m;
insert into core.crime_precision values ('*', 'burglary', 'area');
insert into core.areas (city_id, layer, name, geom)
select city_id, 'halves', west, st_multi(st_makeenvelope(west, 38, west + 1, 40, 4326))
from core.cities, generate_series(-78, -77) as west where name = 'A'
"""
CITY = """
insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
values (%s, %s, 32618, st_expand(st_point(%s, %s, 4326), %s))
"""
CRIME = """
insert into core.crime_data
    (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select source, gen_random_uuid(), at, st_geohash(g, 5), 'exact', category, 'Theft', g
from unnest(%s::text[], %s, %s::text[], %s, %s) as c (source, at, category, lon, lat),
    st_point(lon, lat, 4326) as g
"""
TIME = {"month": "month", "year": "extract(year from month)::integer"}
KIND = {"category": "category", "class": "offence_class"}
PLACE = {"city": "city", "cell": "st_geohash(geom, 5)", "small cell": "st_geohash(geom, 6)"}
CELL = {"city": "city", "cell": "left(cell, 5)"}
CLASSES = "natural join core.crime_categories"
VIEWS = {
    # Maps each way of counting to its rows, and to the dimensions by which they can be grouped.
    "crimes": ("(select *, 1 as crimes from crimes) as c", TIME | KIND | PLACE),
    "crimes_in": (
        f"""(select i.*, 1 as crimes,
            date_trunc('month', occurred_at at time zone time_zone)::date as month
        from crimes_in(st_makeenvelope(-78, 38, -76, 40)) as i join core.cities on name = city
        ) as c {CLASSES}""",
        TIME | KIND | PLACE,
    ),
    "cell_month": (f"crimes_by_cell_month {CLASSES}", TIME | KIND | CELL),
    "cell_year": (
        f"crimes_by_cell_year {CLASSES}",
        KIND | CELL | {"year": "year", "small cell": "cell"},
    ),
    "class_month": ("crimes_by_class_month", TIME | {"city": "city", "class": "offence_class"}),
    "area_month": (f"crimes_by_area_month {CLASSES}", TIME | KIND),
}


@pytest.fixture(params=range(3))
def world(shared_db: psycopg.Connection, request: pytest.FixtureRequest) -> psycopg.Connection:
    """Overlapping cities in two time zones, with crimes on borders and at the ends of months."""
    random = Random(request.param)

    def place(spread: float) -> list[float]:
        return [round(random.gauss(centre, spread), 2) for centre in (-77, 38.9)]

    for name, zone in {"A": "New_York", "B": "Chicago", "C": "New_York"}.items():
        shared_db.execute(CITY, [name, f"America/{zone}", *place(0.03), random.uniform(0.01, 0.04)])
    shared_db.execute(WORLD)
    months = [datetime(2015 + n // 12, n % 12 + 1, 1, tzinfo=UTC) for n in range(9, 15)]
    crimes = [
        (
            random.choice(["A", "A", "B", "people"]),
            random.choice(months) + timedelta(hours=random.uniform(-2, 10)),
            random.choice(["assault", "assault", "sexual offence", "burglary"]),
            *place(random.choice([0.02, 0.08])),
        )
        for _ in range(1500)
    ]
    shared_db.execute(CRIME, [list(column) for column in zip(*crimes, strict=True)])
    shared_db.execute("set search_path = analytics, public; set jit = off")
    return shared_db


def totals(db: psycopg.Connection, *views: str) -> Iterator[tuple[set[str], Counter, Counter]]:
    """Yield each pair of views with their totals, grouped by all dimensions that they share."""

    def grouped(view: str, shared: list[str]) -> Counter:
        keys = ", ".join(VIEWS[view][1][name] for name in shared)
        query = f"""select sum(crimes)::integer, {keys} from read_{view}
            where crimes > 0 and city is not null group by {keys}"""
        return Counter({tuple(key): crimes for crimes, *key in db.execute(query)})

    for view in views:
        db.execute(f"create temporary table read_{view} as select * from {VIEWS[view][0]}")
    for one, other in combinations(views, 2):
        shared = sorted(VIEWS[one][1].keys() & VIEWS[other][1].keys())
        yield {one, other}, grouped(one, shared), grouped(other, shared)


def test_every_pair_of_views_agrees(world: psycopg.Connection) -> None:
    for pair, one, other in totals(world, *VIEWS):
        assert one.total() > 500
        assert one == other, pair
    for view in ("read_cell_month", "read_cell_year"):
        query = f"select count(*) - count(distinct id), sum(crimes) from {view}"
        stored = "select 0, count(*) from core.crime_data where source <> 'people'"
        assert world.execute(query).fetchall() == world.execute(stored).fetchall()


def test_no_difference_between_views_is_a_small_group(world: psycopg.Connection) -> None:
    world.execute("insert into core.crime_precision values ('A', 'assault', 'hidden')")
    for pair, one, other in totals(world, *VIEWS):
        differences = (one - other) + (other - one)
        assert bool(differences) == bool({"cell_month", "class_month"} & pair), pair
        assert min(differences.values(), default=K) >= K, pair


def test_no_view_shows_where_in_its_cell_a_hidden_crime_lies(world: psycopg.Connection) -> None:
    world.execute("insert into core.crime_precision values ('A', '*', 'hidden')")
    queries = [f"select * from {rows}" for rows, _ in VIEWS.values()]
    before = [Counter(world.execute(query)) for query in queries]
    world.execute(
        "update core.crime_data set geom = st_centroid(core.geohash_box(cell)) where source = 'A'"
    )
    assert [Counter(world.execute(query)) for query in queries] == before


def test_washington_has_one_total(washington_db: psycopg.Connection) -> None:
    washington_db.execute("set search_path = analytics, public; set jit = off")
    for pair, one, other in totals(washington_db, *sorted(VIEWS.keys() - {"area_month"})):
        assert one == other, pair
        assert sum(crimes for (*_, year), crimes in one.items() if year == 2015) == 8569
