"""Time the `saferoute` command against importing its two main libraries."""

import os
import subprocess
import sys
from pathlib import Path
from statistics import median

from bench.harness.figures import median_round, seconds_of
from bench.harness.processes import SAFEROUTE
from bench.harness.profile import local_profile
from bench.report import Result, write_result

BASELINE = "importing Typer and psycopg"
GOALS = {"--version": "<= 2", "--help": "<= 2", "replicas status": "<= 3"}
LINES = {
    BASELINE: (sys.executable, "-c", "import typer, psycopg"),
    **{words: (*SAFEROUTE, *words.split()) for words in GOALS},
}
ROUNDS, TURNS = 3, 5


def measure(profile: dict[str, str]) -> list[Result]:
    """Run the baseline and the commands in turns, on a running profile."""
    environment = os.environ | profile | {"PYTHONDONTWRITEBYTECODE": ""}

    def run(name: str) -> None:
        subprocess.run(LINES[name], env=environment, check=True, stdout=subprocess.DEVNULL)

    for name in LINES:  # The first run writes the bytecode.
        run(name)
    rounds = []
    for _ in range(ROUNDS):
        turns = [{name: seconds_of(run, name) for name in LINES} for _ in range(TURNS)]
        rounds.append({name: 1000 * median(turn[name] for turn in turns) for name in LINES})
    results = []
    for words, goal in GOALS.items():
        own, base = median_round(rounds, words, BASELINE)
        against = f"{BASELINE}: {base:.0f} ms"
        results.append(Result(f"saferoute {words}", own, "ms", against, own / base, goal, ROUNDS))
    return results


def main() -> None:
    with local_profile() as profile:
        write_result(Path(__file__).parent, "The command's time", measure(profile))


if __name__ == "__main__":
    main()
