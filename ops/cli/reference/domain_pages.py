"""Generate a page and a picture for the tables of each domain."""

import re
from collections.abc import Iterator
from pathlib import Path

import psycopg

from common.markdown import table
from ops.cli.reference import catalogue, table_pictures
from ops.cli.reference.catalogue import Column, Table

_PAGE = """\
# Tables: {name}

{explanation}
[![The main tables of the domain {name}, and their links]({picture})]({picture})

A solid arrow is a foreign key, and a dashed arrow is a link without one
([the whole legend](../tables.md#read-a-picture)). `saferoute reference` generates this page from
the database. The tables of the picture come first.
"""


def pages(connection: psycopg.Connection, manual: Path) -> Iterator[tuple[Path, str]]:
    """Yield the path and the text of each domain's picture and page."""
    tables = catalogue.read(connection)
    for domain in catalogue.DOMAINS:
        picture = f"images/tables/{domain.name}.svg"
        graph = table_pictures.graph(domain, tables)
        yield manual / picture, table_pictures.svg(graph, manual / picture)
        text = _PAGE.format(**domain._asdict(), picture=f"../../{picture}")
        for name in dict.fromkeys([*domain.drawn, *tables]):
            if tables[name].domain == domain.name:
                text += _section(tables[name], tables)
        yield manual / "reference" / "tables" / f"{domain.name}.md", text


def _section(subject: Table, tables: dict[str, Table]) -> str:
    rows = ((f"`{c.name}`", _type(c), _meaning(c, tables)) for c in subject.columns)
    columns = table(("column", "type", "meaning"), rows)
    return f"\n## core.{subject.name}\n\n{_escaped(subject.comment)}\n\n{columns}"


def _type(column: Column) -> str:
    name = column.type.replace("timestamp with time zone", "timestamptz")
    return name + (", key" if column.is_key else " or null" if column.is_optional else "")


def _meaning(column: Column, tables: dict[str, Table]) -> str:
    links = " or ".join(f"[{name}]({tables[name].domain}.md#core{name})" for name in column.targets)
    kind = "Foreign key to" if column.has_foreign_key else "Refers to"
    return _escaped(column.comment) + (f" {kind} {links}." if links else "")


def _escaped(comment: str) -> str:
    """Escape the characters outside code spans that Markdown would take for tags or emphasis."""
    return re.sub(r"(`[^`]*`)|[<*\\]", lambda found: found[1] or f"\\{found[0]}", comment)
