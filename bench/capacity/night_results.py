"""The verdicts and the plot of the long night."""

from itertools import pairwise
from pathlib import Path
from statistics import mean

from matplotlib.figure import Figure

from bench.harness.measured import Measured
from bench.report import Result

_SOS_MS = 1000
_COSTS = {
    "cores": ("CPU", "cores"),
    "memory_mb": ("memory", "MB"),
    "private_mb": ("private memory", "MB"),
}


def verdicts(night: Measured) -> list[Result]:
    """Judge the night, including whether it met the checkpoints and vacuums that it is meant to."""
    steps, quiet = night["steps"], night["quiet_steps"]
    slowest = max(night["last_sos_ms"], *(s["calls"]["sos"]["slowest_ms"] or 0 for s in steps))
    answered = sum(calls["answered"] for step in steps for calls in step["calls"].values())
    results = [
        Result("users", steps[0]["users"], "users"),
        Result("duration", steps[-1]["until_s"] / 60, "min"),
        Result("slowest SOS", slowest, "ms", goal=f"<= {_SOS_MS}"),
        Result("SOS calls refused or failed", night["sos_failed"], "calls", goal="<= 0"),
        Result("calls answered", answered, "calls"),
        Result("calls refused or failed", sum(_totals(steps, "failures")), "calls"),
    ]
    for key, (name, unit) in _COSTS.items():
        first, last = mean(_totals(steps[:quiet], key)), mean(_totals(steps[-quiet:], key))
        results.append(
            Result(f"{name}, last sixth", last, unit, "the first sixth", last / first, "<= 1.2")
        )
    vacuums = sum(max(0, b["autovacuums"] - a["autovacuums"]) for a, b in pairwise(steps))
    failed = sum("error" in event for event in night["events"].values())
    return [
        *results,
        Result("checkpoints", len(_checkpoints(steps)), "runs", goal=">= 1"),
        Result("autovacuum", vacuums, "runs", goal=">= 1"),
        Result("oldest snapshot seen", max(step["oldest_snapshot_s"] for step in steps), "s"),
        Result("programs that crashed", len(night["ended"]), "programs", goal="<= 0"),
        Result("events that failed", failed, "events", goal="<= 0"),
        *(
            Result(f"time of the {name}", event["until_s"] - event["from_s"], "s")
            for name, event in night["events"].items()
        ),
    ]


def plot(night: Measured, file: Path) -> None:
    """Draw the events, and below them the latency of SOS calls, the CPU and the memory."""
    steps = night["steps"]
    edges = [0, *(step["until_s"] / 60 for step in steps)]
    figure = Figure(figsize=(9, 8), layout="constrained")
    events, sos, failures, cpu, memory = figure.subplots(
        5, sharex=True, height_ratios=(3, 3, 1.2, 3, 2)
    )
    for name, event in night["events"].items():
        width, colour = (
            (event["until_s"] - event["from_s"]) / 60,
            "C3" if "error" in event else "C7",
        )
        events.barh(name, width, left=event["from_s"] / 60, color=colour, edgecolor=colour)
    checkpoints = _checkpoints(steps)
    events.plot(checkpoints, ["checkpoints end"] * len(checkpoints), "k|")
    events.invert_yaxis()
    events.set_title(f"One long night of {steps[0]['users']:,} users (made-up city and people)")
    for key, label in (("slowest_ms", "slowest"), ("p50_ms", "median")):
        took = [step["calls"]["sos"][key] or float("nan") for step in steps]
        sos.stairs(took, edges, baseline=None, label=label)
    sos.axhline(_SOS_MS, color="C3", linewidth=1, linestyle="--", label="goal")
    sos.set(yscale="log", ylabel="SOS in ms")
    sos.yaxis.set_major_formatter("{x:g}")
    failures.stairs(_totals(steps, "failures"), edges, fill=True, color="C3")
    failures.set(ylabel="failed calls", ylim=(0, None))
    for label, cores in {
        "server": _totals(steps, "cores"),
        "its PostgreSQL": [step["cores"]["primary"] for step in steps],
        "idle": [step["idle_cores"] for step in steps],
        "stolen": [step["stolen_cores"] for step in steps],
    }.items():
        cpu.stairs(cores, edges, baseline=None, label=label)
    cpu.set(ylabel="cores", ylim=(0, None))
    for key, label in (("memory_mb", "all"), ("private_mb", "private")):
        memory.stairs(_totals(steps, key), edges, baseline=None, label=label)
    top = 1.1 * max(_totals(steps, "memory_mb"))
    memory.set(xlabel="minutes", ylabel="memory in MB", ylim=(0, top))
    for axes in (sos, cpu, memory):
        axes.legend(loc="center left", bbox_to_anchor=(1, 0.5), fontsize="small", frameon=False)
    figure.savefig(file, dpi=110)


def _totals(steps: list[Measured], key: str) -> list[float]:
    return [sum(step[key].values()) for step in steps]


def _checkpoints(steps: list[Measured]) -> list[float]:
    """Return the last minute of each step in which a checkpoint ended."""
    return [b["until_s"] / 60 for a, b in pairwise(steps) if a["checkpoint"] != b["checkpoint"]]
