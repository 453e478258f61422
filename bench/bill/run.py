"""Measure what a watched walk and an SOS cost the database, in turns with their plain writes."""

import argparse
import json
import shutil
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from statistics import median

from bench.against import checked_out
from bench.bill.alerts import FIRST, RESPONSE, WARM
from bench.bill.meter import API_CPU, COUNTS, CPU, WORKER_CPU, Bill
from bench.bill.plain import PLAIN_CPU
from bench.harness.figures import median_round
from bench.harness.processes import PYTHON, Process
from bench.report import Result, write_result
from common.system.paths import REPOSITORY

HERE = Path(__file__).parent
ROUNDS = 3
_WALK = "whole walk"
_COLUMNS = (CPU, PLAIN_CPU, API_CPU, WORKER_CPU, *COUNTS)


@contextmanager
def _measuring(checkout: Path, *arguments: str) -> Iterator[Process]:
    command = ["env", "-C", str(checkout), *PYTHON, "bench.bill.rounds", *arguments]
    with Process(command, {"PYTHONPATH": str(checkout)}) as process:
        try:
            yield process
        finally:
            process.communicate()  # The end of its input makes it stop its servers.


def _turn(process: Process) -> Bill | None:
    """Let a commit take one step. Return its bill if that ends the round."""
    process.tell("go")
    bill: Bill | None = json.loads(process.hear())
    if bill is not None:
        steps = [costs for name, costs in bill.items() if name.startswith("walk:")]
        bill[_WALK] = {key: sum(costs[key] for costs in steps) for key in steps[0]}
    return bill


def _measure(commit: str | None, rounds: int) -> tuple[list[Bill], list[Bill]]:
    """Return the bills of the working tree, and those of `commit` if there is one."""
    ours: list[Bill] = []
    theirs: list[Bill] = []
    with ExitStack() as stack:
        if commit:
            clone = stack.enter_context(checked_out(commit))
            shutil.copytree(HERE, clone / "bench" / HERE.name, dirs_exist_ok=True)
            sides = [(_measuring(clone), theirs), (_measuring(REPOSITORY), ours)]
        else:
            sides = [(_measuring(REPOSITORY, "plain"), ours)]
        running = [(stack.enter_context(side), bills) for side, bills in sides]
        for number in range(1, rounds + 1):
            print(f"round {number} of {rounds}", file=sys.stderr)
            while len(ours) < number:
                for process, bills in running:
                    if bill := _turn(process):
                        bills.append(bill)
    return ours, theirs


def _show(title: str, bills: Sequence[Bill]) -> None:
    columns = [key for key in _COLUMNS if key in bills[0][_WALK]]
    print(f"\n{title:22}" + "".join(f"{key:>15}" for key in columns))
    for step in bills[0]:
        medians = (median(bill[step][key] for bill in bills) for key in columns)
        print(f"{step:22}" + "".join(f"{value:15.1f}" for value in medians))


def _compared(
    measure: str, unit: str, against: str, pairs: list[tuple[float, float]], goal: str | None
) -> Result:
    value, other = median_round([{"own": a, "peer": b} for a, b in pairs], "own", "peer")
    return Result(measure, value, unit, against, value / other, goal, len(pairs))


def _results(commit: str | None, ours: list[Bill], theirs: list[Bill]) -> Iterator[Result]:
    against = f"commit {commit}" if commit else "the plain writes"
    for measure, step in (
        ("database CPU of one watched walk", _WALK),
        ("database CPU of one warm SOS, with its messages", WARM),
    ):
        if commit:
            pairs = [(a[step][CPU], b[step][CPU]) for a, b in zip(ours, theirs, strict=True)]
        else:
            pairs = [(bill[step][CPU], bill[step][PLAIN_CPU]) for bill in ours]
        yield _compared(measure, "ms", against, pairs, None)
    for bills, prefix, bound in ((ours, "", "<= 3"), (theirs, f"{against}: ", None)):
        if not bills:
            continue
        for part, key in (
            ("database CPU of the call", API_CPU),
            ("database CPU of the messages", WORKER_CPU),
            ("response time", RESPONSE),
        ):
            pairs = [(bill[FIRST][key], bill[WARM][key]) for bill in bills]
            measure = f"{prefix}first SOS after a restart: {part}"
            yield _compared(measure, "ms", "a warm SOS", pairs, bound)


def main() -> None:
    """Print the bill and its ratios. Only a run without options is recorded."""
    parser = argparse.ArgumentParser(description=__doc__, epilog=main.__doc__)
    parser.add_argument("--against", help="a commit to compare with, instead of the plain writes")
    parser.add_argument("--rounds", type=int, default=ROUNDS, help="default: %(default)s")
    given = parser.parse_args()
    if given.rounds < 1:
        parser.error("--rounds must be at least 1")
    ours, theirs = _measure(given.against, given.rounds)
    if given.against:
        _show(given.against, theirs)
    _show("working tree", ours)
    is_try = (given.against, given.rounds) != (None, ROUNDS)
    write_result(HERE, "The database's bill", list(_results(given.against, ours, theirs)), is_try)


if __name__ == "__main__":
    main()
