"""Compare the time to import 400,000 crimes with that of an earlier commit, in alternating runs.

`python -m bench.import.crimes [ROUNDS [ROWS]]`
"""

import json
import os
import subprocess
import sys
import tempfile
from importlib import import_module
from pathlib import Path
from statistics import median

from bench.cluster import OPTIONS
from bench.report import REPOSITORY, Result, update_result

PEER = "6ff6b81"
FULL_SIZE = 400_000
MEASURES = {
    "cpu": ("CPU of the command and PostgreSQL", "s", "<= 0.5"),
    "wall": ("time", "s", "<= 0.5"),
    "python_mb": ("peak memory of the command", "MB", None),
    "session_mb": ("peak private memory of its session", "MB", None),
}


def main(rounds: int = 3, rows: int = FULL_SIZE) -> None:
    run = import_module("bench.import.run")
    run.ROWS = rows  # type: ignore[attr-defined]
    with tempfile.TemporaryDirectory() as folder:
        crimes, peer = Path(folder, "crimes.csv"), Path(folder, "peer")
        run.write_crimes(crimes)
        peer.mkdir()
        archive = subprocess.check_output(["git", "archive", PEER], cwd=REPOSITORY)
        subprocess.run(["tar", "-x", "-C", peer], input=archive, check=True)
        turns = [
            [turn(tree, run.PORTO, crimes) for tree in (peer, REPOSITORY)] for _ in range(rounds)
        ]
    results = []
    for key, (measure, unit, goal) in MEASURES.items():
        theirs, ours = (median(one[side][key] for one in turns) for side in (0, 1))
        against = f"commit {PEER}: {theirs:.1f} {unit}"
        # The goals apply only to the full size. A smaller file just shows how memory use grows with
        # size.
        if rows != FULL_SIZE:
            goal = None
        results.append(
            Result(
                f"{rows:,} crimes in turns: {measure}",
                ours,
                unit,
                against,
                ours / theirs,
                goal,
                rounds,
            )
        )
    update_result(Path(__file__).parent, "Import of a large crime file", results)


def turn(tree: Path, streets: Path, crimes: Path) -> dict[str, float]:
    """Run one import on a new server, with the code and schema of the checkout `tree`."""
    script = Path(__file__).with_name("crimes_turn.py")
    output = subprocess.check_output(
        [sys.executable, script, streets, crimes, json.dumps(OPTIONS)],
        cwd=tree,
        env={**os.environ, "PYTHONPATH": str(tree)},
    )
    figures: dict[str, float] = json.loads(output.splitlines()[-1])
    return figures


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
