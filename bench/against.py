"""Run a benchmark alternately at an earlier commit and at HEAD, and print each figure's ratio.

python -m bench.against 6ff6b81 alerts -- --chaos 0
"""

import argparse
import json
import os
import subprocess
import sys
from collections import defaultdict
from dataclasses import replace
from pathlib import Path
from statistics import median

from bench.harness.commits import checked_out
from bench.report import REPOSITORY, Result, show, update_result

PREFIX = "in turns: "
"""The prefix of the names under which this program records its figures in result.json."""
SLOWDOWN = {"ingest": 1.15, "alerts": 1.1}
"""The goal for recorded figures: HEAD may be slower than the earlier commit by this factor."""
RECORDED = {
    "ingest": (
        "core.ingest",
        "api.record_points",
        "posts of one point, 32 clients",
        "posts of one point, 256 clients",
    ),
    "alerts": (
        "call until every online contact has it, p99",
        "call until its texts are at the provider, p99",
    ),
}


def measure(clone: Path, question: str, words: list[str]) -> dict[tuple[str, str], float]:
    """Run the benchmark once in `clone`, and return its figures keyed by name and unit."""
    file = clone / "bench" / question / "result.json"
    file.unlink(missing_ok=True)
    command = [sys.executable, "-m", f"bench.{question}.run", *words]
    environment = os.environ | {"PYTHONPATH": str(clone)}
    subprocess.run(command, cwd=clone, env=environment, check=True, stdout=subprocess.DEVNULL)
    return {(e["measure"], e["unit"]): e["value"] for e in json.loads(file.read_text())}


def main() -> None:
    """Measure, print, and record the main figures if asked to."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit", help="the commit to compare with")
    parser.add_argument("question", help="a folder of bench/, such as ingest")
    parser.add_argument("words", nargs="*", help="after --: arguments of the benchmark")
    parser.add_argument("--rounds", type=int, default=3, help="runs of each commit")
    parser.add_argument(
        "--record", action="store_true", help=f"record the ratios of {' or '.join(RECORDED)}"
    )
    given = parser.parse_intermixed_args()
    if given.record and given.question not in RECORDED:
        parser.error(f"--record works only for {' and '.join(RECORDED)}")
    values: defaultdict[tuple[str, str], defaultdict[str, list[float]]]
    values = defaultdict(lambda: defaultdict(list))
    with checked_out(given.commit) as earlier, checked_out("HEAD") as head:
        clones = {given.commit: earlier, "HEAD": head}
        for number in range(given.rounds):
            for commit, clone in clones.items():
                print(f"round {number + 1} of {given.rounds}: {commit}", file=sys.stderr)
                for figure, value in measure(clone, given.question, given.words).items():
                    values[figure][commit].append(value)
    results = []
    for (name, unit), runs in values.items():
        if runs.keys() == clones.keys():
            before, now = median(runs[given.commit]), median(runs["HEAD"])
            ratio = now / before if before else None
            results.append(Result(name, now, unit, given.commit, ratio, rounds=given.rounds))
    show(f"{given.question}: HEAD against {given.commit}", results)
    if given.record:
        chosen = [
            with_goal(each, SLOWDOWN[given.question])
            for each in results
            if each.measure in RECORDED[given.question]
        ]
        update_result(REPOSITORY / "bench" / given.question, "Recorded", chosen)


def with_goal(result: Result, slowdown: float) -> Result:
    """Add the name prefix and the goal to a comparison with the earlier commit.

    The goal is a lower bound for a rate, and an upper bound for any other figure.
    """
    goal = f">= {1 / slowdown:.2f}" if result.unit.endswith("/s") else f"<= {slowdown}"
    against = f"commit {result.against}"
    return replace(result, measure=PREFIX + result.measure, against=against, goal=goal)


if __name__ == "__main__":
    main()
