"""Tests that an import's work depends on the size of its file, not on the existing data."""

import json
from collections.abc import Callable, Iterator

import psycopg
import pytest

SOURCE = "data.police.uk/test"
ROWS = 1000


@pytest.fixture
def city(db: psycopg.Connection) -> psycopg.Connection:
    """Prepare a city next to other cities' crimes, as after a year of imports."""
    db.execute("load 'auto_explain'")
    db.execute("set jit = off")  # As core.compare_crime_file does.
    for name, value in {
        "log_level": "notice",
        "log_format": "json",
        "log_min_duration": "0",
        "log_nested_statements": "on",
        "log_analyze": "on",
        "log_timing": "off",
    }.items():
        db.execute(f"set auto_explain.{name} = '{value}'")
    db.execute(
        """
        insert into core.cities (name, time_zone, utm_srid, walkable_bounds)
        values ('Test', 'UTC', 32630, st_makeenvelope(-6.05, 54.55, -5.82, 54.65, 4326))
        """
    )
    db.execute(
        """
        insert into core.crime_key (source, source_id, occurred_at, cell, published_at)
        select 'other ' || source, md5(n::text) || '@1#1', t, 'gcey3', t
        from generate_series(1, 6) as source, generate_series(1, %s) as n,
            lateral (select '2024-01-01'::timestamptz + n * interval '15 minutes') as w (t)
        """,
        [4 * ROWS],
    )
    return db


def stage(db: psycopg.Connection, rows: range) -> None:
    """Stage rows as core.read_crimes would: one crime every 15 minutes, with digests as ids."""
    db.execute(
        """
        insert into core.crime_candidates (
            line_number, source, source_id, published_at, occurred_at, time_precision, category,
            published_category, geom, cell, action
        )
        select n, %s, md5(n::text) || '@1#1', t, t, 'exact', 'theft', 'Theft', p, st_geohash(p, 5),
            'loaded'
        from generate_series(%s::integer, %s, %s) as n,
            lateral (select '2024-01-01'::timestamptz + n * interval '15 minutes') as w (t),
            lateral (select st_setsrid(st_makepoint(-6 + n %% 97 * 1e-3, 54.6), 4326)) as g (p)
        """,
        [SOURCE, rows.start, rows.stop - 1, rows.step],
    )
    db.execute("analyze core.crime_candidates")


def work(db: psycopg.Connection, rows: range) -> int:
    """Import a file, and return how many rows its statements processed or filtered out."""
    stage(db, rows)
    handled = 0

    def count(notice: psycopg.errors.Diagnostic) -> None:
        nonlocal handled
        _, found, plan = (notice.message_primary or "").partition("plan:\n")
        if found:
            handled += sum(map(rows_of, nodes(json.loads(plan)["Plan"])))

    db.add_notice_handler(count)
    db.execute(
        """
        select core.match_crimes(), core.find_missing_crimes(c, l),
            core.settle_missing_crimes(l, null, '[]'), core.write_crimes()
        from core.cities as c, jsonb_populate_record(null::core.crime_loads,
            '{"time_zone": "UTC", "header": ["id"]}') as l
        """
    )
    db.remove_notice_handler(count)
    db.execute("delete from core.crime_candidates")
    # Update the statistics, as autovacuum would between two real imports.
    db.execute("analyze core.crime_key, core.crime_data")
    return handled


def nodes(plan: dict) -> Iterator[dict]:
    yield plan
    for part in plan.get("Plans", []):
        yield from nodes(part)


def rows_of(node: dict) -> int:
    passed_over = node.get("Rows Removed by Join Filter", 0) + node.get("Rows Removed by Filter", 0)
    return node["Actual Loops"] * (node["Actual Rows"] + passed_over)


def first_a_part(db: psycopg.Connection, count: int) -> int:
    work(db, range(count // 3))
    return work(db, range(count))


def first_the_whole(db: psycopg.Connection, count: int) -> int:
    work(db, range(count))
    return work(db, range(count // 3))


def then_an_extract(db: psycopg.Connection, count: int) -> int:
    work(db, range(count))
    return work(db, range(0, count, 10))


@pytest.mark.parametrize("import_twice", [first_a_part, first_the_whole, then_an_extract])
def test_work_grows_with_the_file(
    city: psycopg.Connection, import_twice: Callable[[psycopg.Connection, int], int]
) -> None:
    small = import_twice(city, ROWS)
    city.execute("delete from core.crime_data where source = %s", [SOURCE])
    city.execute("delete from core.crime_key where source = %s", [SOURCE])
    assert import_twice(city, 4 * ROWS) < 6 * small
