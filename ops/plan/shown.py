"""Print the planner's results as a table, JSON or CSV."""

import csv
import json
import sys
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from enum import StrEnum
from typing import Any

from rich import box
from rich.console import Console
from rich.table import Table

from ops.plan import origin
from ops.plan.model import Model, Price
from ops.shared.console import PIPE_WIDTH, print_table

_OLD = timedelta(days=365)
Row = Mapping[str, Any]


class Format(StrEnum):
    """An output format."""

    table = "table"
    json = "json"
    csv = "csv"


def show(rows: Sequence[Row], title: str, form: Format, notes: Sequence[str] = ()) -> None:
    """Print rows that all have the same keys, followed by the notes."""
    if form is Format.json:
        print(json.dumps({"title": title, "rows": rows, "notes": notes}, indent=2, default=str))
        return
    if form is Format.csv:
        writer = csv.DictWriter(sys.stdout, list(rows[0]))
        writer.writeheader()
        writer.writerows(rows)
        for note in notes:
            print(note, file=sys.stderr)
        return
    console = Console(highlight=False, width=None if sys.stdout.isatty() else PIPE_WIDTH)
    table = Table(title=title, title_justify="left", box=box.SIMPLE_HEAD)
    for name in rows[0]:
        is_number = all(isinstance(row[name], int | float | None) for row in rows)
        table.add_column(name.replace("_", " "), justify="right" if is_number else "left")
    part = None
    for row in rows:
        cells = [
            number(cell) if isinstance(cell, int | float) else str(cell or "")
            for cell in row.values()
        ]
        # Show a component's name only in its first row.
        if "component" in row:
            cells[0] = "" if row["component"] == part else cells[0]
            part = row["component"]
        table.add_row(*cells)
    print_table(table, is_prose=True)
    for note in notes:
        console.print(note, markup=False)


def number(value: float) -> str:
    """Format a number with about three significant digits."""
    if value == 0:
        return "0"
    if abs(value) >= 100:
        return f"{value:,.0f}"
    digits = 1 if abs(value) >= 10 else 2 if abs(value) >= 1 else 3
    text = f"{value:,.{digits}f}"
    if float(text.replace(",", "")) == 0:
        return f"{value:.1g}"
    return text.rstrip("0").rstrip(".")


def warnings(model: Model, provider: str, today: date) -> list[str]:
    """Return warnings if prices are over a year old, or if the unit costs were not measured on this
    kind of machine and at this commit.
    """
    old = [price for price in model.prices_of(provider).values() if today - price.as_of > _OLD]
    found = []
    if old:
        found.append(f"Prices older than a year: {', '.join(map(_dated, old))}.")
    measured = model.calibration
    if measured is None:
        found.append(
            "Unit costs come from benchmarks on another machine: `saferoute plan calibrate` "
            "measures them on yours."
        )
    elif measured.machine != origin.machine():
        found.append(
            f"Unit costs were measured on another kind of machine ({measured.machine}): "
            "`saferoute plan calibrate` measures them on this one."
        )
    elif measured.commit_id != (commit := origin.commit()):
        found.append(
            f"Unit costs were measured at another commit ({measured.commit_id}; this is {commit}): "
            "`saferoute plan calibrate` measures them again."
        )
    return found


def _dated(price: Price) -> str:
    return f"{price.item} ({price.as_of})"
