"""Turn the stored measurements of the parts into `result.json` and the plots."""

import statistics
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

from matplotlib.figure import Figure

from bench import report
from bench.capacity import night_results
from bench.capacity.session import SOS_P99_MS
from bench.harness.measured import Measured, load
from bench.report import Result

_KINDS = {"sos": "SOS", "position": "positions", "search": "searches", "read": "other reads"}


def publish(folder: Path) -> None:
    """Write the result of all parts that have run. Each figure keeps its own commit and date."""
    parts = {
        "limit": _of_limit,
        "step": _of_step,
        "hold": _of_hold,
        "overload": _of_overload,
        "night": partial(_of_night, "night"),
        "night_repeated": partial(_of_night, "repeated events"),
        "plan": _of_plan,
    }
    results, entries = [], []
    for part, figures in parts.items():
        if measured := load(folder, part):
            origin = {key: measured[key] for key in ("commit", "commit_number", "machine", "date")}
            results += (found := figures(measured))
            entries += report.entries_of(found, origin)
    report.show(
        "Users on one server, in the busiest hour of New Year's Eve (made-up data)", results
    )
    report.save(folder, entries)
    _plot(folder)
    if night := load(folder, "night"):
        night_results.plot(night, folder / "night.png")


def _of_limit(measured: Measured) -> list[Result]:
    users = measured["limit"]
    step = next(step for step in measured["steps"] if step["users"] == users)
    lowest = min(each["limit"] for each in (measured, *measured["other_searches"]))
    spread = Result(
        "users in the lowest search", lowest, "users", "the median", lowest / users, ">= 0.8"
    )
    data = measured["data"]
    return [
        Result("users at the limit", users, "users", goal=">= 250000"),
        *([spread] if measured["other_searches"] else []),
        *(
            Result(f"made-up {kind} on disk", data[kind], kind)
            for kind in ("links", "crimes", "positions")
        ),
        Result("at the limit: calls", _answered(step) / step["seconds"], "1/s"),
        Result("at the limit: watchers", step["watchers"], "WebSockets"),
        Result(
            "at the limit: SOS, p99", step["calls"]["sos"]["p99_ms"], "ms", goal=f"<= {SOS_P99_MS}"
        ),
        Result("at the limit: CPU of the server", sum(step["cores"].values()), "cores"),
        Result("at the limit: CPU of the load generator", step["generator_cores"], "cores"),
        _error(
            "error of the CPU forecast at the limit",
            step["forecast_cores"],
            sum(step["cores"].values()),
        ),
    ]


def _of_step(measured: Measured) -> list[Result]:
    [step] = measured["steps"]
    name, cores = f"step of {step['users']:,} users", step["cores"]["primary"]
    return [
        Result(f"{name}: CPU of PostgreSQL", cores, "cores"),
        Result(f"{name}: CPU of the server", sum(step["cores"].values()), "cores"),
        Result(f"{name}: SOS, p99", step["calls"]["sos"]["p99_ms"], "ms", goal=f"<= {SOS_P99_MS}"),
        Result(f"{name}: calls refused or failed", _failed(step), "calls", goal="<= 0"),
        *_of_losses("step", measured["losses"]),
    ]


def _error(name: str, predicted: float, used: float) -> Result:
    measure = f"{name}: {predicted:.2f} cores for {used:.2f}"
    return Result(measure, abs(100 * (predicted / used - 1)), "%", goal="<= 30")


def _of_hold(measured: Measured) -> list[Result]:
    steps = measured["steps"]
    memory = [sum(parts.values()) for parts in measured["memory_mb"]]
    third = len(memory) // 3
    middle, last = statistics.median(memory[third:-third]), statistics.median(memory[-third:])
    failed_jobs = sum(job["error"] is not None for job in measured["jobs"].values())
    used = statistics.median(sum(step["cores"].values()) for step in steps)
    worst = max(step["calls"]["sos"]["p99_ms"] or 0 for step in steps)
    return [
        Result(
            f"hold of {steps[0]['users']:,} users", sum(s["seconds"] for s in steps) / 60, "min"
        ),
        Result("hold: calls answered", sum(map(_answered, steps)), "calls"),
        Result("hold: calls refused or failed", sum(map(_failed, steps)), "calls", goal="<= 0"),
        Result("hold: maintenance or import failed", failed_jobs, "commands", goal="<= 0"),
        Result("hold: SOS p99 of the worst step", worst, "ms"),
        Result(
            "hold: memory, last third", last, "MB", "the middle third", last / middle, "<= 1.05"
        ),
        _error("hold: error of the CPU forecast", steps[0]["forecast_cores"], used),
        *_of_losses("hold", measured["losses"]),
    ]


def _of_overload(measured: Measured) -> list[Result]:
    step, results = measured["steps"][0], []
    name = f"overload of {step['users']:,} users"
    for kind, label in (_KINDS | {"tile": "tiles"}).items():
        answered = step["calls"].get(kind, {}).get("answered", 0)
        share = 100 * answered / (answered + _failed(step, kind))
        goal = ">= 100" if kind == "sos" else None
        results.append(Result(f"{name}: {label} answered", share, "%", goal=goal))
    calls, recovery = step["calls"], measured["recovery_s"]
    results.append(Result("overload: SOS, p50", calls["sos"]["p50_ms"], "ms"))
    results.append(Result("overload: SOS, p99", calls["sos"]["p99_ms"], "ms", goal="<= 1000"))
    if calls["search"]["refused"]:
        results += [
            Result(f"overload: 503 to a search, {p}", calls["search"][f"refused_{p}_ms"], "ms")
            for p in ("p50", "p99")
        ]
    results.append(
        Result("overload: recovered by itself", recovery is not None, "yes", goal=">= 1")
    )
    if recovery is not None:
        results.append(Result("overload: recovered within", recovery, "s"))
    return results + _of_losses("overload", measured["losses"])


def _of_night(name: str, measured: Measured) -> list[Result]:
    verdicts = night_results.verdicts(measured)
    named = [replace(each, measure=f"{name}: {each.measure}") for each in verdicts]
    return named + _of_losses(name, measured["losses"])


def _of_plan(measured: Measured) -> list[Result]:
    return [Result(**error) for error in measured["errors"]]


def _of_losses(part: str, losses: dict[str, float]) -> list[Result]:
    return [
        *(
            Result(
                f"{part}: lost of {losses[kind]:,} {kind}",
                losses[f"{kind}_lost"],
                kind,
                goal="<= 0",
            )
            for kind in ("positions", "alerts")
        ),
        Result(f"{part}: SOS until the provider has its SMS, p99", losses["text_p99_ms"], "ms"),
    ]


def _answered(step: dict[str, Any]) -> int:
    return sum(calls["answered"] for calls in step["calls"].values())


def _failed(step: dict[str, Any], kind: str = "") -> int:
    return sum(count for reason, count in step["failures"].items() if reason.startswith(kind))


def _plot(folder: Path) -> None:
    """Draw the p99 of each kind of call against the number of users."""
    figure = Figure(figsize=(8, 4.5), layout="constrained")
    axes = figure.subplots()
    if measured := load(folder, "limit"):
        steps = measured["steps"]
        users = [step["users"] / 1000 for step in steps]
        for nth, (kind, label) in enumerate(_KINDS.items()):
            p99 = [step["calls"].get(kind, {}).get("p99_ms") for step in steps]
            axes.plot(users, p99, "o-", color=f"C{(3, 0, 2, 7)[nth]}", label=label)
        axes.axvline(measured["limit"] / 1000, color="black", linewidth=1)
    axes.axhline(SOS_P99_MS, color="C3", linewidth=1, linestyle="--", label="SOS goal")
    axes.set(
        yscale="log", xlabel="thousands of users (vertical line: the limit)", ylabel="p99 in ms"
    )
    axes.yaxis.set_major_formatter("{x:g}")
    axes.set_title("One server in the busiest hour of New Year's Eve (made-up city and people)")
    figure.legend(loc="outside right center", fontsize="small", frameon=False)
    figure.savefig(folder / "latency.png", dpi=110)
