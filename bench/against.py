"""Run a benchmark in turns at another commit and at HEAD, and print each figure's ratio.

python -m bench.against COMMIT alerts -- --chaos 0

Each commit runs its own copy of the benchmark in a temporary clone, so check that the method is the
same in both. Uncommitted changes are not measured, and nothing is recorded.
"""

import argparse
import json
import os
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from statistics import median

from bench.harness.cities import SHARED
from bench.harness.processes import PYTHON, temporary_folder
from bench.report import Result, show
from common.system.paths import REPOSITORY
from tests.support.earlier_libraries import link_libraries

Figures = dict[tuple[str, str], float]
"""The values of one run, by name and unit."""


def hash_of(commit: str, repository: Path) -> str:
    """Return the full hash of a commit, branch or tag."""
    command = ["git", "rev-parse", "--verify", f"{commit}^{{commit}}"]
    return subprocess.check_output(command, cwd=repository, text=True).strip()


@contextmanager
def checked_out(commit: str) -> Iterator[Path]:
    """Yield a temporary clone of this repository at `commit`."""
    with temporary_folder() as clone:
        subprocess.run(["git", "clone", "-qn", "--shared", REPOSITORY, clone], check=True)
        subprocess.run(
            ["git", "checkout", "-q", hash_of(commit, REPOSITORY)], cwd=clone, check=True
        )
        link_libraries(clone)
        yield clone


def install_peers(benchmark: Path) -> None:
    """Install the Node.js peers of the benchmark in this folder, in the versions that it pins."""
    for lock in benchmark.glob("*/package-lock.json"):
        install = ["npm", "ci", "--no-audit", "--no-fund", "--loglevel", "error"]
        subprocess.run(install, cwd=lock.parent, check=True, stdout=subprocess.DEVNULL)


def measure(clone: Path, question: str, words: list[str]) -> Figures:
    """Run the benchmark once in `clone`. Leave out the figures that earlier commits recorded."""
    commit = hash_of("HEAD", clone)
    arguments = [word.replace("{commit}", commit[:12]) for word in words]
    subprocess.run(
        [*PYTHON, f"bench.{question}.run", *arguments],
        cwd=clone,
        env=os.environ | {"PYTHONPATH": str(clone), "SAFEROUTE_SHARED": str(SHARED.resolve())},
        check=True,
        stdout=subprocess.DEVNULL,
    )
    return {
        (entry["measure"], entry["unit"]): entry["value"]
        for entry in json.loads((clone / "bench" / question / "result.json").read_text())
        if commit.startswith(entry["commit"].removesuffix("+"))
    }


def main() -> None:
    """Measure both commits, and print the medians."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("commit", help="the commit to compare with")
    parser.add_argument("question", help="a folder of bench/, such as ingest")
    parser.add_argument(
        "words", nargs="*", help="after --: the benchmark's arguments; {commit} stands for its hash"
    )
    parser.add_argument("--rounds", type=int, default=3, help="runs of each commit")
    given = parser.parse_intermixed_args()
    theirs: defaultdict[tuple[str, str], list[float]] = defaultdict(list)
    ours: defaultdict[tuple[str, str], list[float]] = defaultdict(list)
    with checked_out(given.commit) as other, checked_out("HEAD") as head:
        for clone in (other, head):
            install_peers(clone / "bench" / given.question)
        for number in range(given.rounds):
            for commit, clone, values in ((given.commit, other, theirs), ("HEAD", head, ours)):
                print(f"round {number + 1} of {given.rounds}: {commit}", file=sys.stderr)
                for figure, value in measure(clone, given.question, given.words).items():
                    values[figure].append(value)
    results = []
    for (name, unit), runs in ours.items():
        if (name, unit) in theirs:
            before, now = median(theirs[name, unit]), median(runs)
            ratio = now / before if before else None
            results.append(Result(name, now, unit, given.commit, ratio, rounds=given.rounds))
    if not results:
        sys.exit("The two commits recorded no figure under the same name.")
    show(f"{given.question}: HEAD against {given.commit}", results)


if __name__ == "__main__":
    main()
