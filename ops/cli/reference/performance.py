"""Generate docs/performance.md from the `result.json` files of the benchmarks."""

import json
from collections.abc import Iterator, Mapping, Sequence
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

from common.system.paths import REPOSITORY
from ops.cli.reference.markdown import table

Entry = Mapping[str, Any]
TOLERANCE = 0.1
_SPEED_UNITS = {"s", "ms", "µs", "us", "1/s", "rows/s"}
"""The units of times and rates. Only these vary between runs, so only they have a `TOLERANCE`."""
_UNIT_NAMES = {"us": "µs", "1/s": "a second"}
_UNKNOWN = "not recorded"
_PAGE = """\
# Performance

`saferoute reference` generates this page from `bench/*/result.json`, which hold all figures.
`make bench QUESTION=alerts` repeats one benchmark.

- **Compared** is our figure divided by that of the strongest peer measured, or of a baseline. The
  peers are the router Valhalla, the API server PostGraphile, the tile server tipg, the importer
  osm2pgsql, and the libraries socket.io, `limits` and pg_partman.
- **Missed goal** shows every goal that any benchmark misses. A goal with × applies to the
  comparison. "Noise" marks a time or rate within 10 % of its goal.
- **Age** is the number of commits between a result and the newest one. An old figure may no longer
  be true.
- **Machine** is {machines}. Times from different machines cannot be compared.

{figures}"""
LABELS = {
    "risk": {
        "later street violence": "next year's street violence along the safest night walk in "
        "Washington",
        "length of the safest walk": "length of that walk",
        "isolated metres of the safest walk": "its isolated stretches, such as tunnels and park "
        "paths",
        "length of the cautious walk in Porto": "length of a night walk in Porto, without crime "
        "data",
        "trips with more than 500 * Baltimore": "night walks in Baltimore with over 500 m isolated",
    },
    "routing": {
        "2 km, /route/v1": "a route of 2 km with turn-by-turn guidance over HTTP, median",
        "2 km, the console's call": "the same with up to three alternatives, as in the console",
        "metropolis: 2 km, /route/v1": "one such route in a made-up metropolis",
    },
    "alerts": {
        "median of runs: call until its texts": "SOS until its SMS are sent, p99, median of "
        "several runs",
        "median of runs: call until every": "SOS until online contacts see it, p99, in those runs",
        "call until its texts are at the provider, p99": "SOS until its SMS are sent, p99, in a "
        "single run",
        "call until every online contact has it, p99": "SOS until online contacts see it, p99, in "
        "that run",
        "a crowd, by default: a new": "an SOS behind a crowd, at one SMS part a second, by default",
        "*stated: a new": "that SOS, if the sender's rate is stated",
        "*stated: each walker": "until each of the crowd's 100 walkers then has one contact told",
        "*hangs: SOS to SMS": "SOS until SMS if one provider hangs, p99",
        "*hangs: the same": "the same once the hanging provider is skipped",
        "*HTTP 200: SOS to SMS": "SOS until SMS if one provider refuses, p99",
        "*HTTP 200: the same": "the same once the refusing provider is skipped",
        "*is down: SOS to SMS": "SOS until SMS if one provider is down, p99",
        "*is down: the same": "the same once the stopped provider is skipped",
        "killed in turn: contacts and": "contacts missed while processes keep crashing",
        "killed in turn: from the last call": "time to send the backlog of 20,000 SOS calls after "
        "those crashes",
        "simulated walks: false alarms": "false alarms on 3,000 simulated walks",
        "simulated walks: needless warnings": "needless warnings to their walkers",
        "simulated walks: missing walkers": "missing walkers never reported",
        "simulated walks: * phone dies": "dead phone until the alarm, median",
    },
    "ha": {
        "postmaster killed on *EPYC*for help": "an SOS waits if a cluster's primary crashes, "
        "median",
        "host dead on *EPYC*for help": "the same if its host dies",
        "switchover on *EPYC*for help": "the same in a planned switchover",
        "postmaster killed on *Xeon*for help": "the crash on an overloaded Xeon",
        "host dead on *Xeon*for help": "the dead host there",
        "switchover on *Xeon*for help": "the switchover there",
        "other rules of the checker": "runs on that Xeon whose messages were over a minute late",
        "acknowledged calls for help or journeys lost": "SOS calls or walks lost in failovers",
        "positions lost of a million": "positions lost in them, per million",
        "nginx: CPU per call, record_points": "nginx's CPU per upload of positions",
    },
    "capacity": {
        "users at the limit": "one server's capacity in the busiest hour of a simulated New "
        "Year's Eve",
        "busy host: users": "the same on a busy host",
        "slower CPU: users": "the same on the slower Xeon",
        "hold: calls refused": "calls refused during maintenance and an import, at 70 % of "
        "capacity",
        "hold: error of the CPU forecast": "error of the planner's CPU forecast meanwhile",
        "overload of *SOS answered": "SOS calls answered at three times capacity",
        "overload: SOS, p99": "their latency, p99",
    },
    "primary": {
        "users whose writes": "capacity of the primary database alone, for that hour's writes"
    },
    "scale_out": {
        "SOS during a flood of searches, median": "response to an SOS during a flood of route "
        "searches, median",
        "calls of four stateless hosts": "calls answered by four hosts with an eighth of a "
        "core each",
    },
    "rpc": {"throughput of one process, my_journeys": "calls answered by one API process"},
    "limits": {"counter, 16 in flight, cpu": "CPU per rate-limit check"},
    "live": {
        "p99 until it is there, 1 x 1,000": "a position reaches 1,000 watchers, p99",
        "CPU per message, 1,000 x 3": "CPU to send a position to a watcher",
        "memory of an idle watcher": "memory per idle watcher",
    },
    "places": {
        "Helsinki: the right result is first": "searches with a typo that find the right place "
        "first, in Helsinki",
        "SOS until its first message": "SOS until its first message, which names the street, "
        "median",
    },
    "tiles": {"from a standby, p50": "uncached map tile, median"},
    "web": {"usable in Chromium": "time until the web console is usable, on a CPU slowed fourfold"},
    "import": {
        "400,000 crimes: time": "importing 400,000 crimes",
        "CPU of the import of a map": "CPU to import Porto's map",
        "map of ??,??? edges: CPU": "the same for a small made-up city",
        "map of ?,???,??? edges: CPU": "the same for a metropolis",
        "map of ?,???,??? edges: peak memory of cutting": "memory to cut that metropolis from a "
        "map file",
        "feed of * one more day: WAL": "WAL written to import one more day of crimes",
        "20 new crimes on top of ten years": "importing 20 crimes on top of ten years",
    },
    "retention": {
        "worst insert of a window, saferoute * worst": "slowest insert while expired positions are "
        "dropped"
    },
    "repair": {"repair of a million positions": "repair of a million dropped positions"},
    "planning": {
        "saferoute partitions list": "listing 6,000 partitions with `saferoute partitions`",
        "saferoute partitions health": "checking their health",
    },
    "command": {
        "saferoute --help": "`saferoute --help`",
        "saferoute replicas status": "`saferoute replicas status`",
    },
    "analysts": {
        "a year by ward: crimes_in": "a year's crimes by ward, with `crimes_in`",
        "a year by ward: a join": "the same by joining the view `crimes`",
    },
}
"""The figures to show, grouped by benchmark. A missed goal is shown even if it is not here.

Each key is a glob that matches the start of a measurement's name in `result.json`, and each value
is the label to show.
"""
_BASELINES = {
    "Valhalla*": "Valhalla",
    "the API's*": "the API's",
    "the median on a quiet server": "a quiet server",
    "one": "one host",
    "without words*": "a message without the street",
    "first import*": "the first import",
}
"""Names for the page, by a glob for `against`. Other names only lose the figure after the colon."""
_NOT_PEERS = ("bare*", "pgbench")
"""Comparisons with a theoretical ceiling, which a user could not choose."""
_SEPARATE_PEERS = {
    "counter, 16 in flight, cpu": ("the library's counter, 16 in flight, cpu", "`limits`"),
    "p99 until it is there, 1 x 1,000": ("p99, 1 x 1,000, socket.io", "socket.io"),
    "worst insert of a window, saferoute partitions maintain, worst": (
        "worst insert of a window, pg_partman's drop, worst",
        "pg_partman without a lock timeout",
    ),
}
"""For measurements whose peer has an entry of its own: that entry's name, and the peer's."""


def page(bench: Path = REPOSITORY / "bench") -> str:
    """Return the page: the main figures, every missed goal, and where they were measured."""
    results: dict[str, list[Entry]] = {name: [] for name in LABELS}
    for file in sorted(bench.glob("*/result.json")):
        results[file.parent.name] = json.loads(file.read_text())
    newest = max((e.get("commit_number", 0) for each in results.values() for e in each), default=0)
    rows = []
    letters: dict[str, str] = {}
    for name, entries in results.items():
        method = f"[{name}](../bench/{name}/README.md)"
        for label, entry in shown(name, entries):
            if entry is None:
                rows.append((label, "not measured yet", "", "", "", "", method))
                continue
            age = newest - entry["commit_number"] if "commit_number" in entry else _UNKNOWN
            cells = (_figure(entry), _comparison(entry, entries), _missed_goal(entry), str(age))
            machine = entry.get("machine", _UNKNOWN)
            letter = letters.setdefault(machine, chr(ord("A") + len(letters)))
            rows.append((label, *cells, letter, method))
    headings = ("measured", "figure", "compared", "missed goal", "age", "machine", "method")
    machines = " or ".join(f"{letter} ({machine})" for machine, letter in letters.items())
    return _PAGE.format(machines=machines, figures=table(headings, rows))


def shown(benchmark: str, entries: Sequence[Entry]) -> Iterator[tuple[str, Entry | None]]:
    """Yield the labelled entries of a benchmark, then its other misses under their own names."""
    labelled = {
        label: _strongest([entry for entry in entries if fnmatch(entry["measure"], f"{start}*")])
        for start, label in LABELS.get(benchmark, {}).items()
    }
    yield from labelled.items()
    for entry in entries:
        if _is_missed(entry) and entry not in labelled.values():
            yield entry["measure"], entry


def _strongest(entries: Sequence[Entry]) -> Entry | None:
    """Return the first measurement in `entries`, as compared with its strongest peer."""
    if not entries:
        return None
    first = entries[0]
    peers = [
        entry
        for entry in entries
        if entry["measure"] == first["measure"]
        and entry["ratio"] is not None
        and not any(fnmatch(entry["against"], name) for name in _NOT_PEERS)
    ]
    # More is better for a rate, and less for every other figure that has several peers.
    choose = min if first["unit"].endswith("/s") else max
    return choose(peers, key=lambda entry: entry["ratio"], default=first)


def _figure(entry: Entry) -> str:
    return f"{_short(entry['value'])} {_unit(entry)}".strip()


def _unit(entry: Entry) -> str:
    unit: str = entry["unit"]
    return _UNIT_NAMES.get(unit, unit)


def _comparison(entry: Entry, entries: Sequence[Entry]) -> str:
    measure, peer = _SEPARATE_PEERS.get(entry["measure"], (None, ""))
    for other in entries:
        if other["measure"] == measure:
            return f"{_short(entry['value'] / other['value'])} × {peer}"
    against: str = entry["against"] or ""
    if entry["ratio"] is None:
        return against
    names = (name for glob, name in _BASELINES.items() if fnmatch(against, glob))
    ratio = _short(entry["ratio"])
    if _is_missed(entry) and ratio == _short(_bound(entry)):  # Rounding would hide the miss.
        ratio = f"{entry['ratio']:.4g}"
    return f"{ratio} × {next(names, against.partition(':')[0])}"


def _missed_goal(entry: Entry) -> str:
    if not _is_missed(entry):
        return ""
    sign, bound = "≥" if entry["goal"].startswith(">=") else "≤", _bound(entry)
    unit = _unit(entry) if entry["ratio"] is None else "×"
    is_noise = entry["unit"] in _SPEED_UNITS and abs(_judged(entry) - bound) <= TOLERANCE * bound
    return f"**{sign} {_short(bound)} {unit}".strip() + ("** (noise)" if is_noise else "**")


def _is_missed(entry: Entry) -> bool:
    if not entry["goal"]:
        return False
    figure, bound = _judged(entry), _bound(entry)
    return figure < bound if entry["goal"].startswith(">=") else figure > bound


def _judged(entry: Entry) -> float:
    """Return the figure to which the goal applies."""
    return float(entry["value"] if entry["ratio"] is None else entry["ratio"])


def _bound(entry: Entry) -> float:
    return float(entry["goal"].split()[1])


def _short(value: float) -> str:
    """Round to three significant digits, but keep all integer digits of a large number."""
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"
