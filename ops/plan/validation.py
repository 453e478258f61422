"""Validate a forecast: apply its load, and compare the predicted with the measured values."""

import os
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from ops.plan import runs
from ops.plan.forecast_options import ForecastOptions
from ops.plan.load import Load
from ops.plan.model import Model, Range, likeliest
from ops.plan.runs import Run
from ops.shared.errors import OperatorError

_WALKS, _WATCHERS = 1000, 4000
"""The most walks and watchers that one machine can simulate while it also runs the servers."""
BUSIEST = 0.7
"""The highest CPU utilisation at which the model's latency formula is valid."""
_SERVER_SHARE = 0.5
"""The share of the cores that the servers may use. The load generator needs the rest."""
_CORES = (
    *("gateway_cores", "api_cores", "live_cores", "worker_cores", "redis_cores"),
    *("routing_cores", "primary_cores", "read_cores", "replay_cores"),
)
_SHOWN = {
    **dict.fromkeys(("ingest_calls", "search_calls", "read_calls", "write_calls", "deliveries")),
    "ingest_commits": None,
    **dict.fromkeys(("gateway_cores", "api_cores", "live_cores", "routing_cores"), 25),
    **dict.fromkeys(("primary_cores", "read_cores", "replay_cores", "redis_cores"), 25),
    **dict.fromkeys(("wal_mb_second", "disk_bytes"), 10),
    **dict.fromkeys(runs.WAITS, 50),
}
"""The quantities to compare.

Each maps to the forecast error that is acceptable, in percent, or to None if the error is shown but
not judged.
"""


@dataclass(frozen=True)
class Compared:
    """A predicted value and its measured counterpart."""

    quantity: str
    predicted: float
    measured: float
    within: int | None
    """The acceptable error in percent.

    None if the error is not judged. That applies to the rates of requests and their commits, and
    to a p99 latency from too few requests.
    """

    @property
    def error(self) -> float:
        """The forecast's error in percent. It is positive if the forecast was too high."""
        return 100 * (self.predicted / self.measured - 1) if self.measured else 0.0

    @property
    def is_reached(self) -> bool:
        """Whether the error is at most `within` percent. Always true if `within` is None."""
        return self.within is None or abs(self.error) <= self.within


def validate(
    model: Model, options: ForecastOptions, users: float, seconds: float, *, beside_others: bool
) -> tuple[list[Compared], Run, str]:
    """Apply the load of a forecast's busiest hour to the local installation.

    Return the compared quantities, the run's measurements, and k6's most frequent warning.
    """
    values = _likeliest(model, options, users)
    _refuse_overload(values, users)
    wanted = load_of(values)
    with runs.platform(wanted.walks, beside_others=beside_others) as platform:
        run, complaint = platform.run(wanted, seconds)
    return compare(model, options, users, run), run, complaint


def compare(model: Model, options: ForecastOptions, users: float, run: Run) -> list[Compared]:
    """Compare the forecast's values with the measurements in `run`, taken under the same load."""
    # Give the forecast the measured CPU utilisation as an input. Latency depends on how busy the
    # whole machine is, and the model does not know about the CPU that the load generator uses.
    busy = Range(run["utilisation"], run["utilisation"], run["utilisation"])
    known = replace(options, given={**options.given, "utilisation": busy})
    values = _likeliest(model, known, users)
    values["disk_bytes"] = values["positions"] * values["bytes_a_position"]
    return [
        Compared(name, values[name], run[name], None if _is_too_rare(name, run) else within)
        for name, within in _SHOWN.items()
        if name in run and (name not in runs.WAITS or run["utilisation"] < BUSIEST)
    ]


def _is_too_rare(name: str, run: Run) -> bool:
    """Return whether `name` is a p99 latency and the run had fewer than 100 such requests.

    The p99 would then merely be the slowest request.
    """
    return name in runs.WAITS and run[f"{runs.WAITS[name]}_calls"] * run["seconds"] < 100


def rows(compared: Sequence[Compared]) -> list[dict[str, object]]:
    """Return the comparison as table rows."""
    return [
        {
            "quantity": each.quantity,
            "predicted": each.predicted,
            "measured": each.measured,
            "error_percent": round(each.error, 1),
            "goal": "" if each.within is None else f"within {each.within} %",
            "reached": "" if each.within is None else "yes" if each.is_reached else "no",
        }
        for each in compared
    ]


def load_of(values: Mapping[str, float]) -> Load:
    """Return the load of a forecast's busiest hour."""
    walks = max(1, round(values["watched"]))
    rates = {
        "ingest": values["ingest_calls"],
        "search": values["search_calls"],
        "read": values["read_calls"],
        "write": values["write_calls"],
        "drill": values["alerts_hour"] / 3600,
        "watch": values["watches"],
    }
    return Load(rates, values["positions_a_post"], round(walks * values["watchers_a_walk"]), walks)


def _likeliest(model: Model, options: ForecastOptions, users: float) -> dict[str, float]:
    scenario = options.scenario_of(model)
    return dict(likeliest(model, users, scenario, options.provider, options.given))


def _refuse_overload(values: Mapping[str, float], users: float) -> None:
    """Raise OperatorError if the load is too large for this machine.

    An overloaded machine would show higher costs and latencies than normal operation.
    """
    needed, there = sum(values[name] for name in _CORES), os.cpu_count() or 1
    share = max(
        needed / there / _SERVER_SHARE,
        values["watched"] / _WALKS,
        values["connections"] / _WATCHERS,
    )
    if share > 1:
        raise OperatorError(
            f"{users:,.0f} users would need {needed:.1f} cores, {values['watched']:,.0f} walks and "
            f"{values['connections']:,.0f} watchers; this machine has {there} cores: try "
            f"--users {float(f'{users / share:.1g}'):.0f}"
        )
