"""Generate docs/performance.md from the `result.json` files of the benchmarks."""

import json
import math
from collections.abc import Mapping, Sequence
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

from common.system.paths import REPOSITORY
from ops.cli.reference.markdown import table

Entry = Mapping[str, Any]
TOLERANCE = 0.1
_SPEED_UNITS = {"s", "ms", "µs", "us", "1/s", "rows/s"}
"""The units of times and rates. Only these vary between runs, so only they have a `TOLERANCE`."""
_UNKNOWN = "not recorded"
_NOT_PEERS = ("commit *", "the first result", "bare*", "pgbench", "risk_at*")
"""Comparisons with our own code or with a theoretical ceiling, which a user could not choose."""
_PAGE = """\
# Performance

`saferoute reference` generates this page from `bench/*/result.json`, which hold all figures with
their commits. `make bench QUESTION=alerts` runs one benchmark again.

A ratio (×) is our figure divided by that of the strongest peer that was measured. **Age** is the
number of commits by which the measured code is older than that of the newest result, so a figure
with a high age may no longer be true. Measured on: {machines}.

{headlines}
## Missed goals

This table lists every missed goal of every benchmark. For times and rates, the project accepts a
miss of up to 10 % as measurement noise, but still lists it.

{misses}"""
HEADLINES = {
    "risk": {
        "later street violence": "later street violence near the safest walk, in Washington",
        "length of the safest walk": "length of that walk",
        "isolated metres of the safest walk": "isolated metres of that walk",
        "unmarked crossings on the safest walk": "unmarked crossings of main roads on that walk",
    },
    "routing": {
        "2 km, /route/v1": "a walk of 2 km with guidance over HTTP, p50",
        "2 km, *over HTTP, p50": "three walks of 2 km without guidance, p50",
    },
    "alerts": {
        "in turns: call until its texts": "SOS until its SMS are sent, p99, median of three runs",
        "call until its texts are at the provider, p99": "the same in a fourth run",
        "*hangs: SOS to SMS": "SOS until a second provider has the SMS if the first hangs, p99",
        "killed in turn: contacts and channels that were not": "contacts missed while processes "
        "are being killed",
        "simulated walks: false alarms to contacts": "false alarms on 3,000 simulated walks",
        "simulated walks: needless warnings": "needless warnings to the walker on those walks",
        "simulated walks: time to alarm, median: phone dies": "dead phone until the alarm, median",
    },
    "ha": {
        "postmaster killed: *calls for help": "failover: SOS waits if PostgreSQL crashes, median",
        "host dead: *calls for help": "failover: SOS waits if the primary's host dies, median",
        "acknowledged calls for help or journeys lost": "SOS calls or walks lost in failovers",
        "positions lost of a million": "positions lost of a million acknowledged in those runs",
    },
    "capacity": {
        "users at the limit": "users on a quiet host in the busiest hour of New Year's Eve",
        "overload of *SOS answered": "SOS calls answered at three times that load",
        "overload: SOS, p99": "their latency, p99",
        "busy host: users": "users on a busy host, partly during a nightly job",
        "slower CPU: users": "users on a slower CPU, a 2.0 GHz Xeon",
        "error of the CPU forecast": "error of the CPU forecast of `saferoute plan`",
    },
    "scale_out": {
        "SOS during a flood of searches, median": "SOS during a flood of searches, median",
        "calls of four stateless hosts": "calls of four hosts with an eighth of a core each",
    },
    "primary": {
        "users whose writes": "users whose writes a primary on two cores carries",
        "SOS, p99": "SOS in that run, p99",
        "CPU: PostgreSQL": "CPU of the primary in that run",
    },
    "rpc": {"throughput of one process, my_journeys": "calls of one API process"},
    "live": {
        "p99 until it is there, 1 x 1,000": "position until 1,000 watchers have it, p99",
        "CPU per message, 1,000 x 3": "CPU for a live message, 1,000 walks with 3 watchers each",
        "memory of an idle watcher": "memory of an idle watcher",
    },
    "places": {
        "Helsinki: the right result is first": "right place found first, Helsinki",
        "search over HTTP, while typing, p95": "place search over HTTP while typing, p95",
    },
    "tiles": {"from a standby, p50": "map tile that is not cached, p50"},
    "web": {"usable in Chromium": "console usable in Chromium, on a CPU 4 times slower"},
    "import": {
        "400,000 crimes in turns: time": "import of 400,000 crimes",
        "CPU of the import of a map": "CPU to import a city's map",
    },
}
"""The figures to show in the page's first table, grouped by benchmark.

Within a benchmark, each key is a glob that matches the start of a measurement's name in
`result.json`, and each value is the label to show.
"""


def page(bench: Path = REPOSITORY / "bench") -> str:
    """Return the page: the headline figures, the missed goals, and when and where they were run."""
    results: dict[str, list[Entry]] = {name: [] for name in HEADLINES}
    for file in sorted(bench.glob("*/result.json")):
        results[file.parent.name] = json.loads(file.read_text())
    newest = max((e.get("commit_number", 0) for each in results.values() for e in each), default=0)
    headlines, misses, machines = [], [], set()
    for name, entries in results.items():
        readme = "/README.md" if (bench / name / "README.md").exists() else ""
        method = f"[{name}](../bench/{name}{readme})"
        for start, label in HEADLINES.get(name, {}).items():
            matching = [entry for entry in entries if fnmatch(entry["measure"], f"{start}*")]
            headlines.append((label, *_cells(matching, newest), method))
            machines |= {entry.get("machine", _UNKNOWN) for entry in matching}
        for entry in filter(_miss, entries):
            cells = (entry["measure"], _figure(entry), _comparison(entry), _missed_goal(entry))
            misses.append((*cells, method))
            machines.add(entry.get("machine", _UNKNOWN))
    return _PAGE.format(
        machines="; ".join(sorted(machines)),
        headlines=table(("measured", "figure", "peer", "date", "age", "method"), headlines),
        misses=table(("measured", "figure", "compared with", "goal", "method"), misses),
    )


def _cells(entries: Sequence[Entry], newest: int) -> tuple[str, ...]:
    """Return the figure, strongest peer, date and age of the first measurement in `entries`."""
    if not entries:
        return "not measured yet", "", "", ""
    first = entries[0]
    peers = [
        entry
        for entry in entries
        if entry["measure"] == first["measure"]
        and entry["ratio"] is not None
        and not any(fnmatch(entry["against"], name) for name in _NOT_PEERS)
    ]
    # More is better for a rate, and less for every other figure that has several peers.
    peers.sort(key=lambda entry: entry["ratio"], reverse=not first["unit"].endswith("/s"))
    return _figure(first), _comparison(peers[0]) if peers else "", *_when(first, newest)


def _figure(entry: Entry) -> str:
    return f"{_short(entry['value'])} {entry['unit']}".strip()


def _comparison(entry: Entry) -> str:
    peer = entry["against"] or ""
    return peer if entry["ratio"] is None else f"{_short(entry['ratio'])} × {peer}"


def _missed_goal(entry: Entry) -> str:
    goal: str = entry["goal"] + ("" if entry["ratio"] is None else " ×")
    miss = _miss(entry)
    # A goal of zero or of 100 % is either met or not, so the size of the miss is left out.
    if math.isinf(miss) or (goal, entry["unit"]) == (">= 100", "%"):
        return f"{goal}: **missed**"
    is_noise = miss <= TOLERANCE and entry["unit"] in _SPEED_UNITS
    noise = ", within the tolerance" if is_noise else ""
    return f"{goal}: **missed** by {_short(float(f'{100 * miss:.2g}'))} %{noise}"


def _miss(entry: Entry) -> float:
    """Return by how much the entry misses its goal, as a fraction of the goal.

    Return 0 if the goal is met or there is none, and infinity if a goal of zero is missed.
    """
    if not entry["goal"]:
        return 0
    comparison, text = entry["goal"].split()
    figure: float = entry["value"] if entry["ratio"] is None else entry["ratio"]
    bound = float(text)
    distance = bound - figure if comparison == ">=" else figure - bound
    if distance <= 0:
        return 0
    return distance / bound if bound else math.inf


def _when(entry: Entry, newest: int) -> tuple[str, str]:
    number = entry.get("commit_number")
    return entry.get("date", _UNKNOWN), _UNKNOWN if number is None else str(newest - number)


def _short(value: float) -> str:
    """Round to three significant digits, but keep all integer digits of a large number."""
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"
