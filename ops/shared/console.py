"""Table and JSON output for commands, and the shared options --json and --dry-run."""

import json
import sys
from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Annotated, Any

import typer
from rich import box
from rich.console import Console
from rich.table import Table

DryRun = Annotated[bool, typer.Option("--dry-run", help="Say what would be done; change nothing.")]
AsJson = Annotated[bool, typer.Option("--json", help="Print JSON instead of a table.")]


def show(rows: Sequence[Mapping[str, Any]], as_json: bool, title: str | None = None) -> None:
    """Print rows: as a table, or as a JSON array of objects."""
    if as_json:
        typer.echo(json.dumps(rows, default=str, indent=2))
        return
    if not rows:
        typer.echo("There are none.")
        return
    table = Table(*rows[0], title=title, title_justify="left", box=box.SIMPLE_HEAD)
    for row in rows:
        table.add_row(*(_shown(value) for value in row.values()))
    _print(table)


def confirm(question: str) -> None:
    """Ask a question, and abort the command unless the answer is yes."""
    try:
        is_agreed = typer.confirm(question, err=True)
    except typer.Abort:
        typer.echo("\nThe question got no answer. In a script, add --yes.", err=True)
        raise
    if not is_agreed:
        raise typer.Abort


def print_summary(title: str, figures: Mapping[str, int | str], rejected: Counter[str]) -> None:
    """Print an import's summary: its figures, then the rejected rows by reason."""
    table = Table(title=title, title_justify="left", show_header=False, box=None)
    for label, figure in figures.items():
        table.add_row(label, _shown(figure))
    table.add_row("rejected", _shown(rejected.total()))
    for reason, count in sorted(rejected.items(), key=lambda item: (-item[1], item[0])):
        table.add_row(f"  {reason}", _shown(count))
    _print(table)


def _print(table: Table) -> None:
    # Use a very wide console for a file or a pipe, so that Rich does not truncate columns.
    width = None if sys.stdout.isatty() else 1000
    Console(markup=False, emoji=False, soft_wrap=True, width=width).print(table)


def _shown(value: Any) -> str:
    if value is None:
        return ""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, int):
        return f"{value:,}"
    if isinstance(value, datetime):
        at = value.astimezone(UTC)
        return f"{at:%Y-%m-%d}" if at.time() == at.min.time() else f"{at:%Y-%m-%d %H:%M}"
    if isinstance(value, list):
        return "; ".join(map(str, value))
    return str(value)
