"""Compare an hour of monitoring with that of version 1.5, in turns."""

import json
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from bench.against import checked_out
from bench.harness.figures import median_round
from bench.harness.processes import PYTHON, Process
from bench.monitoring.side import CHECK_S, TOWNS
from bench.report import Result, write_result
from common.system.paths import REPOSITORY

HERE = Path(__file__).parent
BASELINE = "a4834f4"
ROUNDS = 3
Round = dict[str, dict[str, float]]


@contextmanager
def _side(checkout: Path) -> Iterator[Process]:
    command = ["env", "-C", str(checkout), *PYTHON, "bench.monitoring.side"]
    with Process(command, {"PYTHONPATH": str(checkout)}) as process:
        try:
            yield process
        finally:
            process.communicate()  # The end of its input makes it stop its servers.


def _round(process: Process) -> Round:
    process.tell("go")
    found: Round = json.loads(process.hear())
    print(found)
    return found


def _results(rounds: list[tuple[Round, Round]]) -> Iterator[Result]:
    for title in TOWNS:
        pairs = [{"own": ours[title], "peer": theirs[title]} for ours, theirs in rounds]
        elapsed = [{side: parts.pop(CHECK_S) for side, parts in pair.items()} for pair in pairs]
        cpu = [{side: sum(parts.values()) for side, parts in pair.items()} for pair in pairs]
        for measure, values, goal in (
            ("database CPU of an hour of monitoring", cpu, "<= 1.2"),
            ("time of `saferoute check`", elapsed, "<= 1"),
        ):
            own, peer = median_round(values, "own", "peer")
            yield Result(f"{title}: {measure}", own, "s", BASELINE, own / peer, goal, ROUNDS)


def main() -> None:
    """Measure both commits, and write the result."""
    with checked_out(BASELINE) as clone:
        shutil.copytree(HERE, clone / "bench" / HERE.name)
        with _side(REPOSITORY) as ours, _side(clone) as theirs:
            for side in (ours, theirs):
                while side.hear().strip() != "ready":
                    pass
            rounds = [(_round(ours), _round(theirs)) for _ in range(ROUNDS)]
    write_result(HERE, "Monitoring", list(_results(rounds)))


if __name__ == "__main__":
    main()
