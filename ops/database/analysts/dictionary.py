"""Generates docs/reference/analytics.md from the comments on the analysts' views."""

import psycopg

_HEAD = """\
# Views for analysts

Made by `saferoute reference` from the comments of the schema `analytics`.
[A first query](../how-to/draw-the-city-as-an-analyst.md) ·
[What k protects from](../explanations/anonymous-figures.md)

|view|contents|
|---|---|
"""
_VIEWS = """
select c.relname::text, obj_description(c.oid, 'pg_class')
from pg_class as c
where c.relnamespace = 'analytics'::regnamespace and c.relkind = 'v'
order by c.relname
"""
_TABLE = """\
|column|type|meaning|
|---|---|---|
"""
_COLUMNS = """
select
    format('`%%s`', a.attname), format_type(a.atttypid, a.atttypmod),
    col_description(a.attrelid, a.attnum)
from pg_attribute as a
where a.attrelid = format('analytics.%%I', %s::text)::regclass and a.attnum > 0
order by a.attnum
"""
_VALUES = """
## Values

As they are installed. k, the smallest group that is shown, is {k}
(`analytics.smallest_group()`). Crimes have these classes and categories:

|`offence_class`|`category`|
|---|---|
"""
_CATEGORIES = """
select offence_class, string_agg(category, ', ' order by category)
from core.crime_categories
where category not like '%reported by people'
group by offence_class
order by offence_class
"""


def page(connection: psycopg.Connection) -> str:
    """Return the Markdown page: each view with its columns, then crime classes and categories."""
    views = connection.execute(_VIEWS).fetchall()
    text = _HEAD + "".join(
        f"|[`{view}`](#analytics{view})|{meaning.partition('. ')[0].removesuffix('.')}.|\n"
        for view, meaning in views
    )
    for view, meaning in views:
        text += f"\n## analytics.{view}\n\n{meaning}\n\n{_TABLE}"
        text += _rows(connection, _COLUMNS, view)
    row = connection.execute("select analytics.smallest_group()").fetchone()
    assert row is not None
    return text + _VALUES.format(k=row[0]) + _rows(connection, _CATEGORIES)


def _rows(connection: psycopg.Connection, query: str, *values: str) -> str:
    found = connection.execute(query, values or None).fetchall()
    return "".join(f"|{'|'.join(map(str, row))}|\n" for row in found)
