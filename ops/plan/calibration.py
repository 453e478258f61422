"""Measure the unit costs of this software on this machine, such as the CPU time per request.

The capacity model's formulas compute resource use from the load and the unit costs. Calibration
works backwards: it applies several known loads, measures the resource use, and finds the unit costs
that best explain it, by non-negative least squares.
"""

import re
from collections.abc import Iterator, Mapping, Sequence

import numpy as np
from psycopg.types.json import Jsonb

from ops.plan import formulas, origin
from ops.plan.formulas import Values
from ops.plan.load import Load
from ops.plan.model import Model, Range
from ops.plan.runs import WAITS, Platform, Run
from ops.plan.validation import BUSIEST
from ops.shared import maintenance

WALKS, _FEW = 240, 60
LOADS: Mapping[str, Load] = {
    "nobody": Load({}),
    "posts of few walks": Load({"ingest": 40}, walks=_FEW),
    "posts of many walks": Load({"ingest": 40}, walks=WALKS),
    "posts of ten positions": Load({"ingest": 25}, positions_a_post=10, walks=_FEW),
    "many posts at once": Load({"ingest": 120}, walks=WALKS),
    "reads": Load({"read": 30}),
    "writes": Load({"write": 25}),
    "searches": Load({"search": 5}),
    "a watcher for each walk": Load({"ingest": 40}, watchers=2 * _FEW, walks=2 * _FEW),
    "four watchers for each walk": Load({"ingest": 20}, watchers=4 * _FEW, walks=_FEW),
    "watchers of people who stand still": Load({}, watchers=WALKS),
    "watchers who come and go": Load({"watch": 5}),
    "rehearsals of alarms": Load({"drill": 1}),
}
"""The loads that calibration applies. Each load is dominated by a different unit cost, so that the
fit can tell the costs apart.
"""
FITTED = (
    *("gateway_cores", "api_cores", "live_cores", "worker_cores", "redis_cores"),
    *("routing_cores", "primary_cores", "read_cores", "replay_cores", "wal_mb_second"),
    *WAITS,
)
"""The model quantities that are measured in each run.

Calibration adjusts the unit costs in each quantity's formula until the formula best matches the
measurements.
"""
_NEGLIGIBLE = 1e-3
"""A fitted cost below this share of its previous value is treated as noise and set to zero."""
_UPDATE = """
update core.plan_inputs set low = %s, likely = %s, high = %s, source = %s, as_of = current_date
where name = %s
"""
_INSERT = "insert into core.plan_calibrations (machine, commit_id, runs) values (%s, %s, %s)"


def measure(platform: Platform, rounds: int, seconds: float) -> Iterator[tuple[Run, str]]:
    """Apply all of `LOADS` in turn, `rounds` times.

    For each load, yield the measurements and the most frequent warning of k6, the load generator.
    """
    for number in range(rounds):
        for wanted in LOADS.values():
            run, complaint = platform.run(wanted, seconds)
            yield {**run, "round": number}, complaint


def fit(model: Model, runs: Sequence[Run]) -> dict[str, Range]:
    """Fit the unit costs to the runs, and return a `Range` for each cost.

    The range's `likely` value is fitted to all runs together. The costs are also fitted to each
    round (one pass through `LOADS`) separately, and `low` and `high` are the extremes of all these
    fits.
    """
    by_round = [
        _fit(model, [run for run in runs if run["round"] == number])
        for number in sorted({run["round"] for run in runs})
    ]
    found = {}
    for name, likely in _fit(model, runs).items():
        values = [likely, *(each[name] for each in by_round if name in each)]
        found[name] = Range(min(values), likely, max(values))
    return found


def save(found: Mapping[str, Range], runs: Sequence[Run]) -> None:
    """Store the unit costs and the runs, so that later forecasts use them."""
    machine, commit = origin.machine(), origin.commit()
    source = f"saferoute plan calibrate: {machine}, commit {commit}"
    with maintenance.connect() as connection, connection.transaction():
        for name, each in found.items():
            connection.execute(_UPDATE, [each.low, each.likely, each.high, source, name])
        connection.execute(_INSERT, [machine, commit, Jsonb(runs)])


def _fit(model: Model, runs: Sequence[Run]) -> dict[str, float]:
    found: dict[str, float] = {}
    for quantity in FITTED:
        usable = [
            run
            for run in runs
            if quantity in run and (quantity not in WAITS or run["utilisation"] < BUSIEST)
        ]
        if usable:
            found |= _solve(model, quantity, usable)
    positions = sum(run["positions"] * run["seconds"] for run in runs)
    found["bytes_a_position"] = sum(run["disk_bytes"] * run["seconds"] for run in runs) / positions
    for name in ("commit_ms", "redis_bytes_a_walk"):
        found[name] = float(np.median([run[name] for run in runs if name in run]))
    return found


def _solve(model: Model, quantity: str, runs: Sequence[Run]) -> dict[str, float]:
    """Return the unit costs with which the formula of `quantity` best matches its measurements."""
    # Imported late, because importing SciPy takes a second.
    from scipy.optimize import least_squares

    formula = expanded(model, quantity, runs[0])
    needed = formulas.names(formula)
    sought = [
        name for name in sorted(needed & model.inputs.keys()) if model.inputs[name].is_measured
    ]
    known: dict[str, Values] = {
        name: np.array(
            [run[name] if name in run else model.inputs[name].likely for run in runs],
            dtype=np.float64,
        )
        for name in needed - set(sought)
    }
    # Solve for the factors by which the stored unit costs change, so that all unknowns have a
    # similar scale. Replace a stored cost of zero by 1, because no factor could change a zero.
    usual = np.array([model.inputs[name].likely or 1 for name in sought])
    measured = np.array([run[quantity] for run in runs], dtype=np.float64)
    # Use relative errors, so that a run under light load weighs as much as one under heavy load.
    weight = 1 / (np.abs(measured) + 0.05 * np.abs(measured).max() + 1e-12)

    def errors(shares: Values) -> Values:
        costs = {name: np.asarray(each) for name, each in zip(sought, shares * usual, strict=True)}
        return np.asarray((formulas.value(formula, {**known, **costs}) - measured) * weight)

    # The robust loss gives less weight to an outlier, such as a run that autovacuum disturbed.
    found = least_squares(
        errors,
        np.ones(len(sought)),
        bounds=(0, np.inf),
        x_scale="jac",
        loss="soft_l1",
        f_scale=0.05,
    )
    # Leave out any unit cost that had no effect on these runs (its column of the Jacobian is zero),
    # so that its stored value is not overwritten.
    return {
        name: float(share * each) if share > _NEGLIGIBLE else 0.0
        for name, share, each, column in zip(sought, found.x, usual, found.jac.T, strict=True)
        if np.any(column != 0)
    }


def expanded(model: Model, quantity: str, run: Run) -> str:
    """Expand a quantity's formula until it refers to no quantity that `run` has not measured.

    Each such quantity is replaced by its own formula, recursively.
    """
    formula = model.quantities[quantity].formula
    while inner := (formulas.names(formula) & model.quantities.keys()) - run.keys():
        for name in inner:
            formula = re.sub(rf"\b{name}\b", f"({model.quantities[name].formula})", formula)
    return formula
