"""Writes the measured unit costs and loads into the planner's defaults, with their migration."""

import re
import shutil
from collections.abc import Mapping
from dataclasses import asdict
from pathlib import Path

from bench.capacity import fitting, forecast
from bench.harness.measured import Measured, load, save
from bench.harness.postgres import bench_server
from bench.report import origin
from common.system.paths import REPOSITORY
from ops.database.schema import migrations
from ops.plan import model

SCHEMA = Path("sql/schema/operations/planning")
_MIGRATION = """\
-- migration: data
-- Update the planner's default unit costs. Costs that an operator has calibrated or changed stay as they are.
update core.plan_inputs as i set low = s.low, likely = s.likely, high = s.high, source = s.source, as_of = s.as_of::date
from (
    values
    {}
) as s (name, was, low, likely, high, source, as_of)
where i.name = s.name and i.likely = s.was and i.source not like 'saferoute plan calibrate%';
"""  # noqa: E501


def update(folder: Path, is_trial: bool) -> None:
    """Fit the planner to the runs in `folder` and its neighbour `primary`, and save its errors."""
    limit, night = (_needed(folder, part) for part in ("limit", "night"))
    year, light, long, other_mix = (
        _needed(folder.with_name("primary"), part)
        for part in ("year", "light", "long", "other_mix")
    )
    with bench_server() as server:
        known = model.read(server.conninfo())
    primary = fitting.of_primary(known, year, light, long)
    costs = primary | fitting.of_one_server(known, primary, limit, night)
    errors = [asdict(each) for each in fitting.errors(known, costs, other_mix, night)]
    measured_on = {key: night[key] for key in origin()}
    save(folder, "plan", {"costs": costs, "errors": errors}, measured_on)

    root, runs = folder.parents[1], {"bench/primary": long, "bench/capacity": limit}
    if is_trial:
        for each in (SCHEMA, "migrations"):
            shutil.copytree(REPOSITORY / each, root / each, dirs_exist_ok=True)
    sources = {}
    for name in costs:
        run = runs[bench := "bench/primary" if name in primary else "bench/capacity"]
        sources[name] = f"{bench}, commit {run['commit'][:8]}, on {run['machine']}"
    print("Wrote", write_costs(root, costs, sources, night["date"]))
    for quantity, users, bench in (
        ("primary_cores", long["users"], "bench/primary"),
        ("one_server_cores", limit["limit"], "bench/capacity"),
    ):
        positions = round(forecast.planned(known, users, {})["positions"], -1)
        row = f"('{quantity}', 'positions', {positions:.0f}, '{bench}')"
        _replace(root / SCHEMA / "455_plan_quantities.sql", rf"\('{quantity}', 'pos.*\)", row)
    if not is_trial:
        with bench_server() as server:
            forecast.write(server.conninfo())


def write_costs(root: Path, costs: fitting.Costs, sources: Mapping[str, str], date: str) -> Path:
    """Change the defaults in the checkout `root`, and return the migration that does the same."""
    rows = []
    for name, cost in costs.items():
        # Other machines and apps need half to twice as much.
        factors = (0.75, 1, 1.75) if name == "busy_cost_share" else (0.5, 1, 2)
        values = ", ".join(f"{float(f'{cost * factor:.3g}'):.10g}" for factor in factors)
        source = f"'{sources[name]}', '{date}'"
        was = _replace(
            root / SCHEMA / "450_plan_inputs.sql",
            rf"\('{name}', [\d.]+, ([\d.]+), [\d.]+, ('.*'), '[^']*', '[\d-]+'",
            rf"('{name}', {values}, \2, {source}",
        )[1]
        rows.append(f"('{name}', {was}, {values}, {source})")
    number = migrations.known(root / "migrations")[-1].number + 1
    file = root / "migrations" / f"{number:04}_measured_unit_costs.sql"
    file.write_text(_MIGRATION.format(",\n    ".join(rows)))
    return file


def _needed(folder: Path, part: str) -> Measured:
    if (found := load(folder, part)) is None:
        raise SystemExit(f"{folder} has no measurement `{part}`: run that benchmark first")
    return found


def _replace(file: Path, pattern: str, replacement: str) -> re.Match[str]:
    text = file.read_text()
    if (found := re.search(pattern, text)) is None:
        raise ValueError(f"{file} has no row that matches {pattern}")
    file.write_text(text.replace(found[0], found.expand(replacement)))
    return found
