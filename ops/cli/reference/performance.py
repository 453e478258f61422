"""Generate docs/performance.md from the `result.json` files of the benchmarks."""

import json
import math
from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

from common.places import REPOSITORY
from ops.cli.reference.markdown import table

Entry = Mapping[str, Any]
TOLERANCE = 0.1
_SPEED_UNITS = {"s", "ms", "µs", "us", "1/s", "rows/s"}
"""The units of times and rates. Only these vary between runs, so only they have a `TOLERANCE`."""
_UNKNOWN = "not recorded"
_PAGE = """\
# Performance

`saferoute reference` generates this page from `bench/*/result.json`, which hold all figures. The
last column links to the method. `make bench QUESTION=alerts` runs one benchmark again.

**Age** is the number of commits by which the measured code is older than that of the newest result
on this page. A figure with a high age may no longer be true. A ratio (×) is our figure divided by
the peer's, and every peer that was measured is listed.

{headlines}
## Missed goals

This table lists every missed goal of every benchmark. For times and rates, the project accepts a
miss of up to 10 % as measurement noise, but still lists it.

{misses}
## Machines and commits

A `+` after a commit means that there were uncommitted changes.

{origins}"""
HEADLINES = {
    "routing": {
        "2 km, /route/v1": "`/route/v1` over HTTP: one walk of 2 km with steps, p50",
        "2 km, the console's call": "the console's call over HTTP: all walks with guidance, p50",
        "2 km, *over HTTP, p50": "route call without guidance: three walks of 2 km, p50",
        "2 km, *over HTTP, p95": "route call without guidance: three walks of 2 km, p95",
        "answers equal to the optimum": "searches that find the optimal route",
    },
    "risk": {
        "later street violence": "later street violence near the safest walk of a default call",
        "length of the safest walk": "length of that walk",
        "isolated metres of the safest walk": "isolated metres of that walk",
        "unmarked crossings on the safest walk": "unmarked crossings of main roads on that walk",
        "metres of fast road on the cautious walk in Baltimore": "metres of fast road on the "
        "cautious walk, in Baltimore",
        "isolated metres of the cautious walk": "isolated metres of the cautious walk, in Porto",
        "safe_routes after dark": "route call after dark without HTTP, in Washington, p50",
        "CPU of an import of Porto, with places": "CPU to import Porto's map",
        "CPU of a refresh after 100 new crimes": "CPU to update risk after 100 new crimes",
    },
    "alerts": {
        "in turns: call until every online contact": "SOS until online contacts have it, p99",
        "in turns: call until its texts": "SOS until its SMS are sent, p99",
        "killed in turn: processes": "processes killed during a series of SOS calls",
        "killed in turn: contacts and channels that were not": "contacts not notified meanwhile",
        "killed in turn: from the last call": "time until the queue is empty afterwards",
        "*hangs: contacts missed": "contacts missed in 1,000 alerts if an SMS provider hangs",
        "*hangs: SOS to SMS": "SOS until the second provider has the SMS, p99",
        "*hangs: the same": "the same once the breaker is open",
        "simulated walks: false alarms to contacts": "false alarms on 3,000 simulated walks",
    },
    "ha": {
        "postmaster killed: *calls for help": "failover: SOS waits if PostgreSQL crashes, median",
        "host dead: *calls for help": "failover: SOS waits if the primary's host dies, median",
        "switchover: *calls for help": "SOS waits during a planned switchover, median",
        "failovers": "failovers in the test for lost writes",
        "acknowledged calls for help or journeys lost": "acknowledged SOS calls or walks lost",
        "positions lost of a million": "positions lost of a million acknowledged in those runs",
    },
    "capacity": {
        "users at the limit": "users on one machine in the busiest hour of New Year's Eve",
        "at the limit: CPU of the load generator": "CPU that the load generator took meanwhile",
        "overload of *SOS answered": "SOS calls answered at three times that load",
        "overload: SOS, p50": "their latency, p50",
        "overload: SOS, p99": "their latency, p99",
        "overload: 503 to a search, p50": "time until a search gets 503 meanwhile, p50",
        "overload: 503 to a search, p99": "time until a search gets 503 meanwhile, p99",
        "hold: lost of * positions": "positions lost in 30 minutes at 70 % of the limit",
        "hold: calls refused": "calls refused meanwhile, with maintenance and a crime import",
        "error of the CPU forecast": "error of the CPU forecast in the search for the limit",
        "hold: error of the CPU forecast": "the same error in the 30-minute hold",
    },
    "replay": {
        "the same for the WAL of the product": "WAL that a standby replays when it catches up",
        "WAL replayed": "replay rate for 3 GB of WAL, mostly from bulk statements",
    },
    "plan": {
        "largest error: cores": "largest error of a CPU forecast, at light load",
        "largest error: latency": "largest error of a latency forecast, at light load",
    },
    "places": {
        "Helsinki: the right result is first": "right place found first, Helsinki",
        "Baltimore: the right result is first": "right place found first, Baltimore",
        "search over HTTP, while typing, p95": "place search over HTTP while typing, p95",
        "SOS until its first message": "SOS until its first message with the place in words, p50",
        "a million places: search, p95": "search among a million places, p95",
    },
    "guidance": {"Helsinki: CPU with guidance": "CPU for a walk with guidance, Helsinki, p50"},
    "tiles": {
        "from a standby, p50": "map tile from a standby, p50",
        "from the gateway's cache, p50": "map tile from the gateway's cache, p50",
    },
    "web": {
        "usable in Chromium": "console usable in Chromium, on a CPU 4 times slower",
        "position on the watcher's map, p95": "position until it is on a watcher's map, p95",
    },
    "analytics": {
        "fewest people behind": "fewest people behind a figure for analysts",
        "GeoParquet of the same": "export as GeoParquet (the ratio compares speeds)",
    },
    "ingest": {
        "core.ingest": "positions stored by one connection, in batches of 1,000",
        "posts of one point, 32 clients": "single positions stored, 32 clients",
        "CPU for a position through /track, 32 at a time": "CPU for a position from a tracker app",
    },
    "rpc": {"throughput of one process, my_journeys": "calls of one API process"},
    "live": {
        "p99 until it is there, 1 x 1,000": "position until 1,000 watchers have it, p99",
        "CPU per message, 1,000 x 3": "CPU for a live message, 1,000 walks with 3 watchers each",
        "memory of an idle watcher": "memory of an idle watcher",
    },
    "consistency": {
        "stale of 10,000 reads after a write, with token": "stale reads of 10,000 with a token",
    },
    "planning": {"safe_routes: planning at 3000 leaves": "planning of safe_routes, 3,000 leaves"},
    "retention": {
        "worst insert of a window, saferoute partitions maintain, worst": "longest insert while a "
        "day is archived",
    },
    "limits": {"counter, 16 in flight, cpu": "CPU of a rate-limit check"},
    "import": {
        "400,000 crimes in turns: time": "import of 400,000 crimes",
        "CPU of the import of a map": "CPU to import a city's map",
    },
    "ai": {"an analysis whose texts are there, p50": "analysis with existing texts, p50"},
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
    headlines, misses, origins = [], [], []
    for name, entries in results.items():
        readme = "/README.md" if (bench / name / "README.md").exists() else ""
        method = f"[{name}](../bench/{name}{readme})"
        for label, peers in _headlines(entries, HEADLINES.get(name, {})):
            headlines.append((label, *_cells(peers, newest), method))
        misses += [(e["measure"], *_cells([e], newest), method) for e in entries if _miss(e)]
        runs = {(*_when(e, newest), e["commit"], e.get("machine", _UNKNOWN)) for e in entries}
        origins += [(name, *run) for run in sorted(runs, reverse=True)]
    headings = ("measured", "figure", "compared with", "goal", "date", "age", "method")
    return _PAGE.format(
        headlines=table(headings, headlines),
        misses=table(headings, misses),
        origins=table(("benchmark", "date", "age", "commit", "machine"), origins),
    )


def _headlines(
    entries: Sequence[Entry], labels: Mapping[str, str]
) -> Iterator[tuple[str, list[Entry]]]:
    """Yield the label of each headline figure, with its entries from `result.json`.

    A figure has one entry for each peer (an alternative that the benchmark compares us with). If
    `labels` is empty, yield every entry that has a goal, labelled with the name of its measurement.
    """
    if not labels:
        yield from ((entry["measure"], [entry]) for entry in entries if entry["goal"])
    for start, label in labels.items():
        matching = [entry for entry in entries if fnmatch(entry["measure"], f"{start}*")]
        yield label, [entry for entry in matching if entry["measure"] == matching[0]["measure"]]


def _cells(peers: Sequence[Entry], newest: int) -> tuple[str, ...]:
    if not peers:
        return "not measured yet", "", "", "", ""
    return (
        f"{_short(peers[0]['value'])} {peers[0]['unit']}".strip(),
        "; ".join(filter(None, map(_comparison, peers))),
        "; ".join(filter(None, map(_goal, peers))),
        *_when(peers[0], newest),
    )


def _comparison(entry: Entry) -> str:
    peer = entry["against"] or ""
    return peer if entry["ratio"] is None else f"{_short(entry['ratio'])} × {peer}"


def _goal(entry: Entry) -> str:
    if not entry["goal"]:
        return ""
    goal: str = entry["goal"] + ("" if entry["ratio"] is None else " ×")
    miss = _miss(entry)
    if not miss:
        return goal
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
