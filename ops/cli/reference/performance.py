"""Generate docs/performance.md and the README's figures from the results of the benchmarks.

bench/performance.toml chooses the figures, and has their texts.
"""

import json
import re
import tomllib
from collections.abc import Mapping, Sequence
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

from common.system.paths import REPOSITORY
from ops.cli.reference.markdown import table

Entry = Mapping[str, Any]
BENCH = REPOSITORY / "bench"
MISSING = "not measured yet"
_UNIT_NAMES = {"us": "µs", "1/s": "a second"}
_PLACEHOLDER = re.compile(r"\{([^{}|]+?)(?: \| (number|ratio|saving|load))?\}")
_PAGE = """\
# Performance

This page answers five questions, and then lists further figures by topic. Each benchmark's own page
has its method, its goals and the goals that it misses. `make bench QUESTION=alerts` repeats one
benchmark, and `saferoute reference` generates this page from the results.

A figure's *age* is the number of commits between its measurement and the newest one. An old figure
may no longer be true.

{answers}
## Further figures

- **Compared** is our figure divided by that of the strongest peer measured, or of a baseline. It is
  empty if neither was measured. The peers are the router Valhalla, the API server PostGraphile, the
  tile server tipg, the importer osm2pgsql, and the libraries socket.io, `limits` and pg_partman.
- **Machine** is {machines}. Times from different machines cannot be compared.
- **p99** is the time that 99 % of the cases stay within.

{topics}"""
_ANSWER = """\
## {title}

**{answer}** {but}

- **Load:** {load}
- **Strongest peer:** {peer}
- **Machine and method:** {origins}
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


class _Results:
    """The recorded entries of all benchmarks."""

    def __init__(self, bench: Path) -> None:
        self.entries: dict[str, list[Entry]] = {
            file.parent.name: json.loads(file.read_text()) for file in bench.glob("*/result.json")
        }
        self.newest: int = max(
            (entry.get("commit_number", 0) for each in self.entries.values() for entry in each),
            default=0,
        )

    def find(self, measure: str) -> tuple[str, Entry | None]:
        """Return the benchmark and the entry that "BENCHMARK: GLOB" names."""
        name, _, start = measure.partition(": ")
        entries = self.entries.get(name, [])
        return name, _strongest([each for each in entries if fnmatch(each["measure"], f"{start}*")])

    def age(self, entry: Entry) -> int:
        """Return the number of commits between this entry and the newest."""
        return self.newest - int(entry["commit_number"])

    def fill(self, text: str) -> str:
        """Replace the placeholders of a text with their figures."""

        def figure(placeholder: re.Match[str]) -> str:
            _, entry = self.find(placeholder[1])
            if entry is None:
                return f"({MISSING})"
            if placeholder[2] == "load":
                return str(entry["measure"]).partition(", at ")[2] or f"({MISSING})"
            if placeholder[2] == "saving":
                return f"{100 * (1 - entry['ratio']):.0f} %"
            if placeholder[2] == "ratio":
                return f"{_short(entry['ratio'])} ×"
            return _short(entry["value"]) if placeholder[2] == "number" else _figure(entry)

        return _PLACEHOLDER.sub(figure, text)


def page(bench: Path = BENCH) -> str:
    """Return the page, with the results that are recorded in `bench`."""
    contents, results = _contents(), _Results(bench)
    letters: dict[str, str] = {}
    headings = ("measured", "figure", "compared", "machine", "age", "method")
    topics = []
    for title, labels in contents["topics"].items():
        rows = [(label, *_cells(measure, results, letters)) for measure, label in labels.items()]
        topics.append(f"### {title}\n\n{table(headings, rows)}")
    return _PAGE.format(
        answers="\n".join(_answer(question, results) for question in contents["questions"]),
        machines=" or ".join(f"{letter} ({machine})" for machine, letter in letters.items()),
        topics="\n".join(topics),
    )


def with_figures(readme: str, bench: Path = BENCH) -> str:
    """Return the README with the five summaries as the list under its heading "Figures"."""
    results = _Results(bench)
    figures = "".join(f"- {results.fill(each['summary'])}\n" for each in _contents()["questions"])
    return re.sub(r"(?<=## Figures\n\n)(?:- .*\n)*", lambda _: figures, readme)


def _contents() -> dict[str, Any]:
    return tomllib.loads((BENCH / "performance.toml").read_text())


def _answer(question: Mapping[str, str], results: _Results) -> str:
    """Return a question's section, which names the machine and age of every figure in it."""
    ages: dict[tuple[str, str], list[int]] = {}
    for measure, _ in _PLACEHOLDER.findall(" ".join(question.values())):
        name, entry = results.find(measure)
        if entry is not None:
            ages.setdefault((name, entry["machine"]), []).append(results.age(entry))
    origins = []
    for (name, machine), each in ages.items():
        span = " to ".join(map(str, sorted({min(each), max(each)})))
        origins.append(f"The benchmark {_method(name)} ran on {machine} (age {span}).")
    texts = {key: results.fill(text) for key, text in question.items()}
    return _ANSWER.format(**texts, origins=" ".join(origins))


def _cells(measure: str, results: _Results, letters: dict[str, str]) -> tuple[object, ...]:
    """Return a row without its label. A new machine gets the next letter in `letters`."""
    name, entry = results.find(measure)
    if entry is None:
        return MISSING, "", "", "", _method(name)
    letter = letters.setdefault(entry["machine"], chr(ord("A") + len(letters)))
    compared = _comparison(entry, results.entries[name])
    return _figure(entry), compared, letter, results.age(entry), _method(name)


def _method(benchmark: str) -> str:
    return f"[{benchmark}](../bench/{benchmark}/README.md)"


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
    return f"{_short(entry['value'])} {_UNIT_NAMES.get(entry['unit'], entry['unit'])}".strip()


def _comparison(entry: Entry, entries: Sequence[Entry]) -> str:
    measure, peer = _SEPARATE_PEERS.get(entry["measure"], (None, ""))
    for other in entries:
        if other["measure"] == measure:
            return f"{_short(entry['value'] / other['value'])} × {peer}"
    against: str = entry["against"] or ""
    if entry["ratio"] is None:
        return against
    names = (name for glob, name in _BASELINES.items() if fnmatch(against, glob))
    return f"{_short(entry['ratio'])} × {next(names, against.partition(':')[0])}"


def _short(value: float) -> str:
    """Round to three significant digits, but keep all integer digits of a large number."""
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"
