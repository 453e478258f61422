"""Generate docs/performance.md and the README's figures from the results of the benchmarks.

bench/performance.toml chooses the figures, and has their texts.
"""

import json
import re
import tomllib
from collections.abc import Mapping
from fnmatch import fnmatch
from pathlib import Path
from typing import Any

from common.markdown import table
from common.system.paths import REPOSITORY

Entry = Mapping[str, Any]
BENCH = REPOSITORY / "bench"
MISSING = "not measured yet"
_UNIT_NAMES = {"us": "µs", "1/s": "a second"}
_PLACEHOLDER = re.compile(r"\{([^{}|]+?)(?: \| (number|ratio|saving|load))?\}")
_NOT_PROCESSOR = re.compile(r"^2 cores, |\(R\)| Processor.*|, \d+ GB$")
_PAGE = """\
# Performance

Each benchmark's own page has its method, its other figures and the goals that it misses.
`make bench QUESTION=alerts` repeats one, and `saferoute reference` generates this page from the
results. A machine has two cores unless stated, and times from different ones cannot be compared.

{answers}
## The nine parts

{parts}"""
_ANSWER = """\
## {title}

**{answer}** {but}

{load} Measured by {origins}.
"""


class _Results:
    """The recorded entries of all benchmarks."""

    def __init__(self, bench: Path) -> None:
        self.entries: dict[str, list[Entry]] = {
            file.parent.name: json.loads(file.read_text()) for file in bench.glob("*/result.json")
        }

    def find(self, measure: str) -> Entry | None:
        """Return the newest entry that "BENCHMARK: GLOB" names; of several, the first."""
        name, _, start = measure.partition(": ")
        found = [e for e in self.entries.get(name, []) if fnmatch(e["measure"], f"{start}*")]
        return max(found, key=lambda entry: entry["commit_number"], default=None)

    def origins(self, texts: Mapping[str, str]) -> str:
        """Name the benchmarks behind these texts, with each processor and its oldest date."""
        dates: dict[tuple[str, str], list[str]] = {}
        for measure, _ in _PLACEHOLDER.findall(" ".join(texts.values())):
            if entry := self.find(measure):
                processor = _NOT_PROCESSOR.sub("", entry["machine"])
                dates.setdefault((measure.partition(":")[0], processor), []).append(entry["date"])
        return " and ".join(
            f"[{name}](../bench/{name}/README.md) ({processor}, {min(each)})"
            for (name, processor), each in dates.items()
        )

    def fill(self, text: str) -> str:
        """Replace the placeholders of a text with their figures."""

        def figure(placeholder: re.Match[str]) -> str:
            entry = self.find(placeholder[1])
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
    answers = (
        results.fill(_ANSWER.format(**question, origins=results.origins(question)))
        for question in contents["questions"]
    )
    rows = [
        (name, results.fill(part["figure"]), results.fill(part["peer"]), results.origins(part))
        for name, part in contents["parts"].items()
    ]
    headings = ("part", "figure", "peer", "benchmark and date")
    return _PAGE.format(answers="\n".join(answers), parts=table(headings, rows))


def with_figures(readme: str, bench: Path = BENCH) -> str:
    """Return the README with the five summaries as the list under its heading "Figures"."""
    results = _Results(bench)
    figures = "".join(f"- {results.fill(each['summary'])}\n" for each in _contents()["questions"])
    return re.sub(r"(?<=## Figures\n\n)(?:- .*\n)*", lambda _: figures, readme)


def _contents() -> dict[str, Any]:
    return tomllib.loads((BENCH / "performance.toml").read_text())


def _figure(entry: Entry) -> str:
    return f"{_short(entry['value'])} {_UNIT_NAMES.get(entry['unit'], entry['unit'])}".strip()


def _short(value: float) -> str:
    """Round to three significant digits, but keep all integer digits of a large number."""
    return f"{value:,.0f}" if abs(value) >= 100 else f"{value:.3g}"
