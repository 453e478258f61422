"""Read the platform's tables from the system catalogs, with their domains and their links."""

import tomllib
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

import psycopg

from ops.database.schema import sources, statements

_NOTES = tomllib.loads(Path(__file__).with_name("domains.toml").read_text())
_COLUMNS = """
select
    c.relname::text, obj_description(c.oid, 'pg_class'),
    a.attname::text, format_type(a.atttypid, a.atttypmod), not a.attnotnull,
    exists (
        select from pg_constraint as k
        where k.conrelid = c.oid and k.contype = 'p' and a.attnum = any(k.conkey)
    ),
    coalesce(col_description(c.oid, a.attnum), ''),
    array(
        select distinct f.relname::text
        from pg_constraint as k
        join pg_class as f on k.confrelid = f.oid and not f.relispartition
        where k.conrelid = c.oid and k.contype = 'f' and a.attnum = any(k.conkey)
        order by 1
    )
from pg_class as c
join pg_attribute as a on c.oid = a.attrelid and a.attnum > 0 and not a.attisdropped
where c.relnamespace = 'core'::regnamespace and c.relname = any(%s)
order by c.relname, a.attnum
"""


class Domain(NamedTuple):
    """A folder of `sql/schema`, as `domains.toml` describes it."""

    name: str
    summary: str
    drawn: list[str]
    explanation: str


class Column(NamedTuple):
    """A column, with the tables to which it refers."""

    name: str
    type: str
    is_optional: bool
    is_key: bool
    comment: str
    targets: list[str]
    has_foreign_key: bool


@dataclass(frozen=True)
class Table:
    """A table of schema `core`."""

    name: str
    domain: str
    comment: str
    columns: list[Column]


DOMAINS = [Domain(name, **notes) for name, notes in _NOTES["domains"].items()]
LINKS: dict[str, list[str]] = _NOTES["links"]
"""For each table, the columns that refer to it even if they have no foreign key."""


def read(connection: psycopg.Connection) -> dict[str, Table]:
    """Return the tables that `sql/schema` creates in `core`, by name."""
    domains = _domains()
    tables: dict[str, Table] = {}
    for row in connection.execute(_COLUMNS, [list(domains)]):
        table, about, name, kind, is_optional, is_key, comment, enforced = row
        targets = enforced or [
            target
            for target, columns in LINKS.items()
            if target != table and (name in columns or f"{table}.{name}" in columns)
        ]
        column = Column(name, kind, is_optional, is_key, comment, targets, bool(enforced))
        tables.setdefault(table, Table(table, domains[table], about, [])).columns.append(column)
    return tables


def _domains() -> dict[str, str]:
    """Return each table's domain, which is the first folder of its file."""
    folder = sources.SQL / "schema"
    found = {}
    for file in folder.rglob("*.sql"):
        domain = "common" if file.parent == folder else file.relative_to(folder).parts[0]
        for kind, name in statements.all_made(file.read_text()):
            if kind == "table" and name.startswith("core."):
                found[name.removeprefix("core.")] = domain
    return found
