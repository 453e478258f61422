"""Writes the measured limit into the capacity planner's rows in `sql/schema`."""

import re
from pathlib import Path
from typing import Any

from bench.capacity import forecast
from common.system.paths import REPOSITORY

SCHEMA = REPOSITORY / "sql/schema/operations/planning"


def feed(measured: dict[str, Any], schema: Path = SCHEMA) -> None:
    """Fit `busy_cost_share` to the step at the limit, and record that load as the evidence."""
    users, mix = measured["limit"], forecast.mix()
    step = next(step for step in measured["steps"] if step["users"] == users)
    share = forecast.busy_cost_share(users, sum(step["cores"].values()))
    values = ", ".join(f"{share * factor:.2f}" for factor in (0.75, 1, 1.75))
    source = f"fitted to bench/capacity, at {users:,} users on two cores"
    _replace(
        schema / "450_plan_inputs.sql",
        r"(\('busy_cost_share'), [\d., ]+, ('.*'), 'fitted to [^']*', '[\d-]+'",
        rf"\1, {values}, \2, '{source}', '{measured['date'][:10]}'",
    )
    watched = users * mix.walks_a_second_a_user * mix.walk_minutes * 60 * mix.watched_share
    _replace(
        schema / "455_plan_quantities.sql",
        r"'positions', \d+, 'bench/capacity'",
        f"'positions', {round(watched * mix.positions_a_minute / 60, -1):.0f}, 'bench/capacity'",
    )


def _replace(file: Path, pattern: str, replacement: str) -> None:
    text, count = re.subn(pattern, replacement, file.read_text())
    if not count:
        raise ValueError(f"{file} has no row that matches {pattern}")
    file.write_text(text)
