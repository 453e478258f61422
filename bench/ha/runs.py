"""The record of fault runs in `runs.jsonl`."""

import json
import os
import re
import time
from collections.abc import Collection
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

import httpx
import psycopg

from bench.report import Result, origin
from ops.plan.origin import machine
from ops.shared.errors import OperatorError

FILE = Path(__file__).parent / "runs.jsonl"
FAILURES = (AssertionError, OperatorError, psycopg.Error, httpx.HTTPError)
Figure = tuple[Result, dict[str, Any]]
"""A result, and the commit, machine and date on which it was measured."""


@dataclass(frozen=True)
class Run:
    """One run under load, with one or more faults."""

    what: str
    failovers: int = 1
    seconds: dict[str, float] = field(default_factory=dict)
    """Durations by name.

    If the name is a kind of call, the value is the longest time for which no such call was
    acknowledged.
    """
    counts: dict[str, int] = field(default_factory=dict)
    """Counters by name, such as the number of SOS calls or of lost points."""
    broken: dict[str, int] = field(default_factory=dict)
    """The violated rules of tests/ha/checker.py, with the number of violations."""
    why: str = ""
    """The checker's message, or the error that ended the run."""
    load: float = 0
    """The machine's one-minute load average."""
    at: float = 0
    origin: dict[str, Any] = field(default_factory=dict)
    """The commit, machine and date of the run."""


def failed(what: str, error: Exception) -> Run:
    """Print the error that ended a run, and return the run with the rules that it broke."""
    why = str(error)
    print(f"{what}: {why}")
    rules = re.findall(r"(?m)^([a-z ]+): (\d+)$", why)
    broken = {rule: int(number) for rule, number in rules} or {"did not end": 1}
    return Run(what, 0, broken=broken, why=why[:4000])


def known() -> list[Run]:
    """Return all recorded runs."""
    if not FILE.exists():
        return []
    return [Run(**json.loads(line)) for line in FILE.read_text().splitlines()]


def of(what: str) -> list[Run]:
    """Return the runs of one kind that were recorded on this machine."""
    return by_machine(what).get(machine(), [])


def by_machine(what: str) -> dict[str, list[Run]]:
    """Return the runs of one kind by machine, because times of different machines do not mix."""
    found: dict[str, list[Run]] = {}
    for run in known():
        if run.what == what:
            found.setdefault(run.origin["machine"], []).append(run)
    return found


def keep(run: Run) -> None:
    """Append a run to the record."""
    entry = asdict(run) | {
        "load": round(os.getloadavg()[0], 1),
        "at": round(time.time()),
        "origin": origin(),
    }
    with FILE.open("a") as stream:
        stream.write(json.dumps(entry, ensure_ascii=False) + "\n")


def forget(kinds: Collection[str]) -> None:
    """Remove this machine's runs of these kinds, so that they are made again."""
    here = machine()
    kept = [run for run in known() if run.what not in kinds or run.origin["machine"] != here]
    FILE.write_text("".join(json.dumps(asdict(run), ensure_ascii=False) + "\n" for run in kept))


def origin_of(behind: Collection[Run]) -> dict[str, Any]:
    """Return the oldest run's origin, so that no figure looks more recent than its data."""
    return min(behind, key=lambda run: run.at).origin


def missing(wanted: dict[str, int]) -> list[str]:
    """Return the kind of each run that is still needed to reach the counts in `wanted`.

    The list alternates between the kinds.
    """
    left = {what: number - len(of(what)) for what, number in wanted.items()}
    turns = range(max(left.values(), default=0))
    return [what for turn in turns for what, number in left.items() if turn < number]
