"""No call, tile, view or analysis tells where and when exactly a private crime happened."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import psycopg
import pytest
from psycopg import sql

from tests.support import named_town
from tests.support.postgres import Primary
from tests.support.queries import scalar

OBJECTS = """
with outsiders as (
    select unnest('{web_anon, authenticated, integrator, analyst, operator}'::name[]) as role
)
select p.pronamespace::regnamespace || '.' || p.proname, p.prosrc, false,
    exists (select from outsiders where has_function_privilege(role, p.oid, 'execute')
        and has_schema_privilege(role, p.pronamespace, 'usage'))
from pg_proc as p where p.pronamespace = any(%(schemas)s::regnamespace[])
union all
select c.relnamespace::regnamespace || '.' || c.relname, coalesce(pg_get_viewdef(c.oid), ''), true,
    exists (select from outsiders where has_any_column_privilege(role, c.oid, 'select'))
from pg_class as c
where c.relnamespace = any(%(schemas)s::regnamespace[]) and c.relkind in ('r', 'p', 'v', 'm')
"""
SCHEMAS = ["analytics", "api", "core", "live", "ops", "routing", "tasks", "tiles"]
EXACT = re.compile(r"\b(?:from|join)\s+core\.(?:crime_data|stored_crimes|signed_crimes)\b", re.I)
"""Matches a query of the exact rows."""
COARSENS = re.compile(r"core\.shown_crime\(\s*\w+\.source, \w+\.category, \w+\.published_category,")
MAY_READ_EXACT_ROWS = {
    "core.stored_crimes": "Its callers are checked instead.",
    "core.signed_crimes": "Its callers are checked instead.",
    "core.count_lost_crimes": "It gives operators one total for each month.",
}
COPIES = {
    "core.published_crimes": "core.publish_crimes",
    "core.recent_crimes": "core.count_recent_crimes",
}
"""The tables of coarsened crimes, each with the function that fills it."""

LON, LAT = named_town.WEST + 0.00113, named_town.SOUTH + 0.00517
ADD = f"""
insert into core.crime_data
    (source, source_id, occurred_at, cell, time_precision, category, published_category, geom)
select 'small', 'victim', timestamptz '2017-06-14 13:21Z' + %(step)s * interval '20 min',
    st_geohash(g, 5), 'exact', 'assault', %(name)s, g
from st_point({LON} + %(step)s * 0.00004, {LAT}, 4326) as g
"""
QUESTIONS = {
    "a radius": f"""
        select api.crimes_near({LON}, {LAT}, m)::text from unnest('{{1, 10, 40, 150}}'::int[]) as m
    """,
    "a period": f"""
        select api.crimes_near({LON}, {LAT}, 150, '2017-06-01Z', '2017-06-14 13:30Z')::text
    """,
    "the squares of tiles": """
        select s from core.cities as c, core.incident_squares(c, c.walkable_bounds, 24) as s
    """,
    "the counts along routes": f"""
        select core.incidents_along(c.city_id, st_point({LON} + n * 0.00002, {LAT}, 4326))::text
        from core.cities as c, generate_series(0, 80) as n
    """,
    "the figures of analyses": f"""
        select f from core.cell_figures(
            array[st_geohash(st_point({LON}, {LAT}, 4326), 7)], 1, 'Asia/Tokyo',
            '[2017-06-01Z, 2017-06-14 13:30Z)'
        ) as f
    """,
}


class Catalogue:
    """The database's functions, views and tables, and the names that each of them mentions."""

    def __init__(self, db: psycopg.Connection) -> None:
        with db.transaction():
            db.execute("set local search_path = public")
            rows = db.execute(OBJECTS, {"schemas": SCHEMAS}).fetchall()
        # An advisory lock may be named after a function, which is no call.
        self.text = {name: re.sub(r"--.*|hashtext\('.*?'\)", "", text) for name, text, _, _ in rows}
        self.exits = {name for name, _, _, is_open in rows if is_open}
        self.relations = {name for name, _, is_relation, _ in rows if is_relation}
        self._mentions = {
            name: set(re.findall(r"\w+\.\w+", text)) & self.text.keys()
            for name, text in self.text.items()
        }

    def reached_from(self, names: set[str]) -> set[str]:
        reached, newest = set(names), names
        while newest := {used for name in newest for used in self._mentions[name]} - reached:
            reached |= newest
        return reached


@pytest.fixture
def town(db: psycopg.Connection, primary: Primary, tmp_path: Path) -> psycopg.Connection:
    db.autocommit = True
    named_town.build(db, primary.conninfo(db.info.dbname), tmp_path)
    return db


def answers(db: psycopg.Connection, questions: dict[str, str], **crime: Any) -> Iterator[Any]:
    """Add one crime, answer each question, and take the crime back."""
    with db.transaction(force_rollback=True):
        db.execute(ADD, crime)
        db.execute("select core.refresh_risk()")
        for query in questions.values():
            yield sorted(map(str, db.execute(query)))


def telling(db: psycopg.Connection, questions: dict[str, str], name: str) -> set[str]:
    """Return the questions whose answers change if a crime moves by 3 m and 20 minutes."""
    here, there = (list(answers(db, questions, name=name, step=step)) for step in (0, 1))
    return {key for key, one, other in zip(questions, here, there, strict=True) if one != other}


def test_every_exit_passes_through_the_one_function(shared_db: psycopg.Connection) -> None:
    catalogue = Catalogue(shared_db)
    assert not {name for name in catalogue.exits if name.startswith("core.crime_data")}
    reached = catalogue.reached_from(catalogue.exits | {*COPIES.values(), "core.weigh_crimes"})
    readers = {name for name in reached if EXACT.search(catalogue.text[name])}
    assert {"core.shown_crimes", "core.incident_squares", "core.cell_figures"} <= readers
    unguarded = {name for name in readers if not COARSENS.search(catalogue.text[name])}
    assert unguarded == MAY_READ_EXACT_ROWS.keys()


def test_no_answer_depends_on_the_exact_place_or_minute(town: psycopg.Connection) -> None:
    catalogue = Catalogue(town)
    views = {
        name: sql.SQL("select v::text from {} as v")
        .format(sql.Identifier(*name.split(".")))
        .as_string()
        for name in catalogue.exits & catalogue.relations
        if name.startswith("analytics.") and catalogue.reached_from({name}) & COPIES.keys()
    }
    questions = QUESTIONS | views
    assert telling(town, questions, "Assault") >= {*QUESTIONS, "analytics.crimes"}
    for name in ("Domestic violence", "Assault QX7"):
        assert telling(town, questions, name) == set()


def test_a_renamed_crime_leaves_no_count_at_its_exact_place(town: psycopg.Connection) -> None:
    town.execute(ADD, {"name": "Assault", "step": 0})
    town.execute("select core.refresh_risk()")
    counted = "select array_agg(r::text) from core.recent_crimes as r where category = 'assault'"
    exact = scalar(town, counted)
    town.execute(
        "update core.crime_data set published_category = 'Domestic assault'"
        " where source_id = 'victim'"
    )
    town.execute("select core.refresh_risk()")
    coarse = scalar(town, counted)
    assert len(coarse) == 1
    assert coarse != exact
