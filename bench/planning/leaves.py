"""Add partitions to a partitioned table until it has a given number of leaf partitions."""

import itertools
from collections.abc import Iterator

import psycopg

from bench.harness.postgres import one

_COUNT = "select count(*) from core.periods(%s::regclass) as p, core.leaves(p.period)"
# Geohash regions of four characters in and around the city.
_REGIONS = """
select u.prefix from unnest(core.geohash_cover(
    (select st_setsrid(st_expand(st_extent(walkable_bounds), 1.5)::geometry, 4326)
    from core.cities), 4)) as u (prefix) order by md5(u.prefix)
"""
_ADD_LEAF = "select core.add_leaf(%s::regclass, %s)"
_ADD_MONTH = """
select core.make_period('core.crime_data', min(lower_bound) - interval '1 day')
from core.periods('core.crime_data')
"""
_REGIONS_OF_A_MONTH = 9


def grow(admin: psycopg.Connection, parent: str, leaves: int) -> None:
    """Add leaf partitions until the table `parent` has exactly `leaves` of them.

    The positions table gets more regional partitions within each day. The crimes table gets earlier
    months, each with regional partitions.
    """
    missing = leaves - one(admin, _COUNT, parent)
    regions = [prefix for (prefix,) in admin.execute(_REGIONS)]
    is_crimes = parent == "core.crime_data"
    steps = _months(admin, regions) if is_crimes else _days(admin, parent, regions)
    made = sum(itertools.islice(steps, missing))
    assert made == missing >= 0, f"{parent}: {made} of {missing} leaves"
    assert one(admin, _COUNT, parent) == leaves


def _months(admin: psycopg.Connection, regions: list[str]) -> Iterator[int]:
    while True:
        month = one(admin, _ADD_MONTH)
        yield 1
        for prefix in regions[:_REGIONS_OF_A_MONTH]:
            admin.execute(_ADD_LEAF, [month, prefix])
            yield 1


def _days(admin: psycopg.Connection, parent: str, regions: list[str]) -> Iterator[int]:
    query = "select period::text from core.periods(%s::regclass)"
    periods = [period for (period,) in admin.execute(query, [parent])]
    for prefix, period in itertools.product(regions, periods):
        before = one(admin, "select count(*) from core.leaves(%s::regclass)", period)
        admin.execute(_ADD_LEAF, [period, prefix])
        if one(admin, "select count(*) from core.leaves(%s::regclass)", period) > before:
            yield 1
