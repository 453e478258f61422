"""`saferoute reference`: generate manual pages from the code, database and benchmarks."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import psycopg
import typer

from common.settings import settings
from common.system.paths import REPOSITORY
from ops.cli.reference import commands, database, domain_pages, environment, growth, performance

MANUAL = REPOSITORY / "docs"


def reference(context: typer.Context) -> None:
    """Write the generated pages of the manual.

    For developers. The pages are generated from the code, the database and the benchmark results.
    """
    with psycopg.connect(settings().owner_conninfo) as connection:
        for page, text in pages(connection, context.find_root().command):
            page.write_text(text)


def pages(connection: psycopg.Connection, command: Any) -> Iterator[tuple[Path, str]]:
    """Yield the path and the current text of every generated page."""
    for name, page in database.PAGES.items():
        yield MANUAL / "reference" / f"{name}.md", page(connection)
    yield from domain_pages.pages(connection, MANUAL)
    yield MANUAL / "reference" / "commands.md", commands.page(command)
    yield MANUAL / "reference" / "environment.md", environment.page()
    yield MANUAL / "reference" / "growth.md", growth.page()
    yield MANUAL / "performance.md", performance.page()
    readme = REPOSITORY / "README.md"
    yield readme, performance.with_figures(readme.read_text())
