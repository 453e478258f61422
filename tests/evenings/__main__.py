"""Play seeded evenings against this checkout's SQL, and judge them by the six promises."""

import argparse
import json
import multiprocessing
import os
import sys
import tempfile
from collections import Counter
from pathlib import Path

from tests.evenings.judge import PROMISES
from tests.evenings.play import play, shortest_story
from tests.evenings.record import CONCERNS, Record
from tests.evenings.server import Server, server_on
from tests.evenings.stories import NAMES, draw
from tests.support.postgres import RUN_FOLDER, Primary, installed_server


def _got_home(record: Record) -> list[tuple[str, bool]]:
    """Return the app of each walker who got home, and whether her watch raised an alarm."""
    return [
        ("bare" if record.of(her, "has_bare_app") else "full", bool(record.sent(her, CONCERNS)))
        for her in NAMES
        if record.of(her, "got_home")
    ]


def _play(primary: Primary, seeds: list[int], log: Path) -> None:
    with server_on(primary, f"evenings_{os.getpid()}") as server, log.open("a") as lines:
        for seed in seeds:
            verdict, record = play(server, draw(seed))
            result = {"seed": seed, "faults": verdict.faults, "promises": sorted(verdict.exercised)}
            result |= {"transitions": server.transitions, "got_home": _got_home(record)}
            lines.write(json.dumps(result) + "\n")
            lines.flush()


def _results(log: Path, seeds: range) -> dict[int, dict]:
    found = map(json.loads, log.read_text().split("\n")[:-1])
    return {each["seed"]: each for each in found if each["seed"] in seeds}


def _report(server: Server, results: dict[int, dict]) -> None:
    transitions, promises, faults = Counter(), Counter(), {}
    for seed, each in sorted(results.items()):
        transitions.update(each["transitions"])
        promises.update(each["promises"])
        for fault in each["faults"]:
            faults.setdefault(fault, []).append(seed)
    for name in server.all_transitions:
        print(f"{transitions[name]:8,}  {name}")
    for name in PROMISES:
        print(f"{promises[name] / max(len(results), 1):8.1%}  {name}")
    for app in ("full", "bare"):
        alarms = [a for each in results.values() for kind, a in each["got_home"] if kind == app]
        print(f"{sum(alarms):8,}  alarms of a watch in {len(alarms):,} walks home, {app} app")
    for fault, seeds in faults.items():
        print(f"\n# In {len(seeds)} evenings, first with the seeds {seeds[:5]}:")
        print(shortest_story(server, draw(seeds[0]), fault))


def _run(primary: Primary, seeds: range, log: Path) -> bool:
    log.touch()
    left, cores = sorted(set(seeds) - set(_results(log, seeds))), len(os.sched_getaffinity(0))
    players = [
        multiprocessing.get_context("fork").Process(
            target=_play, args=(primary, left[n::cores], log), daemon=True
        )
        for n in range(cores)
    ]
    for player in players:
        player.start()
    for player in players:
        while player.is_alive():
            player.join(60)
            print(f"Played {len(_results(log, seeds)):,} of {len(seeds):,}.", file=sys.stderr)
    results = _results(log, seeds)
    with server_on(primary, "evenings") as server:
        _report(server, results)
    kept = sum(not each["faults"] for each in results.values())
    print(f"\n{kept:,} of {len(seeds):,} evenings kept every promise.")
    return kept == len(seeds)


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m tests.evenings", description=__doc__)
    parser.add_argument("evenings", type=int, help="how many evenings to play")
    parser.add_argument("--first", type=int, default=0, help="the first seed (default: 0)")
    parser.add_argument(
        "--log", type=Path, help="keep the results in this file, and skip the seeds that it has"
    )
    given = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix=f"saferoute-test-{os.getpid()}-") as name:
        os.environ[RUN_FOLDER], folder = name, Path(name)
        folder.chmod(0o755)
        primary, _ = installed_server(folder / "servers" / "primary")
        primary.server.start()
        try:
            seeds = range(given.first, given.first + given.evenings)
            return 0 if _run(primary, seeds, given.log or folder / "log") else 1
        finally:
            primary.server.stop("immediate")


if __name__ == "__main__":
    sys.exit(main())
