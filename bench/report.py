"""Print a benchmark's results as a table, and save them in `result.json`."""

import json
import sys
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from rich import box
from rich.console import Console
from rich.table import Table

from common.system.paths import REPOSITORY
from ops.plan.origin import UNKNOWN, git, machine


@dataclass(frozen=True)
class Result:
    """One measured figure.

    `against` names what the figure is compared with, such as another product. `ratio` is our value
    divided by that one's value. `goal` is a bound such as ">= 0.30". The goal applies to the ratio
    if there is one, and otherwise to the value.
    """

    measure: str
    value: float
    unit: str
    against: str | None = None
    ratio: float | None = None
    goal: str | None = None
    rounds: int = 1

    @property
    def reached(self) -> bool | None:
        """Whether the goal is met, or None if there is no goal."""
        if self.goal is None:
            return None
        comparison, bound = self.goal.split()
        figure = self.value if self.ratio is None else self.ratio
        return figure >= float(bound) if comparison == ">=" else figure <= float(bound)


def commit() -> str:
    """Return the checked-out commit, followed by `+` if there are uncommitted changes."""
    described = git("rev-parse", "--short=12", "HEAD")
    written = ("result.json", "costs.json", "runs.jsonl", "measured/*", "*.png")
    outputs = [f":!bench/*/{name}" for name in written]
    changed = git("status", "--porcelain", "--untracked-files=no", "--", *outputs)
    return described + ("+" if changed else "")


def origin() -> dict[str, str | int]:
    """Return the commit, machine and date that are saved with every result.

    `commit_number` is the number of commits up to and including HEAD. It lets docs/performance.md
    choose the newest result, without access to the git history. A source archive has
    no commits, so its results count as the oldest.
    """
    is_clone = (REPOSITORY / ".git").exists()
    return {
        "commit": commit() if is_clone else UNKNOWN,
        "commit_number": int(git("rev-list", "--count", "HEAD")) if is_clone else 0,
        "machine": machine(),
        "date": datetime.now(UTC).date().isoformat(),
    }


def write_result(folder: Path, title: str, results: Sequence[Result], is_try: bool = False) -> None:
    """Print the results as a table. Unless `is_try`, write them to `folder`/result.json."""
    show(title, results)
    if not is_try:
        save(folder, entries_of(results, origin()))


def update_result(
    folder: Path, title: str, results: Sequence[Result], is_try: bool = False
) -> None:
    """Like `write_result`, but keep the file's entries for measures that are not in `results`."""
    show(title, results)
    if not is_try:
        measured = {result.measure for result in results}
        kept = [entry for entry in recorded(folder) if entry["measure"] not in measured]
        save(folder, entries_of(results, origin()) + kept)


def entries_of(results: Sequence[Result], measured_on: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the entries of result.json for results that have this origin."""
    return [{**asdict(result), **measured_on} for result in results]


def recorded(folder: Path) -> list[dict[str, Any]]:
    """Return the entries of `folder`/result.json, if it exists."""
    file = folder / "result.json"
    return json.loads(file.read_text()) if file.exists() else []


def save(folder: Path, entries: Sequence[Mapping[str, Any]]) -> None:
    """Replace `folder`/result.json."""
    write_rows(folder / "result.json", entries)


def write_rows(file: Path, rows: Sequence[Mapping[str, Any]]) -> None:
    """Write a JSON array with each row on its own line, so that a diff shows whole results."""
    lines = (f"  {json.dumps(row, ensure_ascii=False)}" for row in rows)
    file.write_text("[\n" + ",\n".join(lines) + "\n]\n")


def show(title: str, results: Sequence[Result]) -> None:
    """Print the results as a table."""
    table = Table(title=title, title_justify="left", box=box.SIMPLE_HEAD, pad_edge=False)
    table.add_column("measure", min_width=30)
    for heading in ("value", "unit"):
        table.add_column(heading, justify="right")
    table.add_column("against", min_width=20)
    for heading in ("ratio", "goal", "rounds"):
        table.add_column(heading, justify="right")
    for result in results:
        colour = {None: "", True: "[green]", False: "[red]"}[result.reached]
        table.add_row(
            result.measure,
            f"{result.value:,.4g}" if abs(result.value) < 1000 else f"{result.value:,.0f}",
            result.unit,
            result.against or "",
            "" if result.ratio is None else f"{result.ratio:.3g}",
            f"{colour}{result.goal}" if result.goal else "",
            str(result.rounds),
        )
    Console(width=None if sys.stdout.isatty() else 130).print(table)
