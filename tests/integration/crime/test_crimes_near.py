"""`crimes_near` gives the same answer from the published copy as from the stored crimes."""

import psycopg
import pytest

from tests.support.postgres import conninfo

NEAR = "select api.crimes_near(-1.98, 51.22, %s, %s, %s)::text"
QUESTIONS = [
    (300, None, None),
    (5000, None, None),
    (1000, "2025-03-10T12:00Z", "2025-03-20T12:00Z"),
    (150, "2000-01-01Z", "2100-01-01Z"),
]
IS_PUBLISHED = "select ops.is_published(c, c.walkable_bounds) from core.cities as c"
# This is how the copy looks after a DBA has attached a month.
FORGET_A_MONTH = """
delete from core.published_crimes where period_start = '2025-03-01Z';
delete from core.published_periods where lower_bound = '2025-03-01Z'
"""
REPORT = """
with crime as (
    insert into core.crime_data (
        source, source_id, occurred_at, cell, time_precision, category, published_category, geom
    )
    select 'people', '1', '2025-03-15 22:00Z', st_geohash(p, 5), 'exact', 'robbery', 'robbery', p
    from st_point(-1.98, 51.22, 4326) as p
    returning source, source_id, occurred_at, cell
)
insert into core.crime_key (source, source_id, occurred_at, cell, published_at)
select *, occurred_at from crime
"""


def answers(db):
    return [db.execute(NEAR, question).fetchone()[0] for question in QUESTIONS]


@pytest.mark.parametrize("level", ["street", "hidden"])
def test_the_copy_and_the_stored_crimes_agree(demo_db, level):
    demo_db.execute(REPORT)
    demo_db.execute(
        "insert into core.crime_precision (source, category, level) values ('*', 'burglary', %s)",
        [level],
    )
    assert demo_db.execute(IS_PUBLISHED).fetchone() == (True,)
    published = answers(demo_db)
    assert all('"police"' in answer for answer in published)
    assert published[2].count('"people"') == 1
    demo_db.execute(FORGET_A_MONTH)
    assert demo_db.execute(IS_PUBLISHED).fetchone() == (False,)
    assert answers(demo_db) == published


def test_a_walker_does_not_wait_while_the_copy_is_rebuilt(demo_db):
    demo_db.autocommit = True
    before = answers(demo_db)
    with psycopg.connect(conninfo(demo_db)) as rebuilding:
        rebuilding.execute("truncate core.published_crimes, core.published_periods")
        demo_db.execute("set lock_timeout = '10s'")
        assert answers(demo_db) == before
        rebuilding.rollback()
