"""Measure high availability: scale-out, the gateway, outages and lost writes.

Each run with a fault is recorded in `runs.jsonl` and is not repeated, so an interrupted benchmark
resumes where it stopped.
"""

import argparse
import signal
import sys
from collections.abc import Callable, Sequence
from dataclasses import replace
from itertools import repeat
from pathlib import Path

from rich.progress import Progress

from bench.ha import losses, outages, runs
from bench.ha.gateway import gateway
from bench.ha.platform import platform
from bench.ha.runs import Figure, Run
from bench.ha.scale import scale
from bench.report import entries_of, origin, recorded, save, show
from tests.ha.scene import Scene

PARTS = ("scale", "gateway", "outages", "loss", "variants")
HERE = Path(__file__).parent


def main() -> None:
    """Measure the chosen parts, and write the result."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", choices=PARTS, action="append", help="a part; may be repeated")
    parser.add_argument("--told", action="store_true", help="only summarise runs.jsonl")
    parser.add_argument(
        "--again", action="store_true", help="discard this machine's runs of these parts first"
    )
    parser.add_argument(
        "--runs",
        type=int,
        help="runs of each fault that this machine should have on record "
        f"(default: {outages.RUNS} in the part outages, and {losses.RUNS} in loss)",
    )
    given = parser.parse_args()
    parts = () if given.told else given.only or PARTS
    # Exit normally on SIGTERM, so that the simulated hosts are removed.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    measured: dict[str, list[Figure]] = {}
    if "scale" in parts:
        measured["scale"] = list(zip(scale(), repeat(origin())))
    if "gateway" in parts:
        measured["gateway"] = list(zip(gateway(), repeat(origin())))
    break_things(parts, given.runs, again=given.again)
    record(measured | {"outages": outages.results(), "loss": losses.results()})


def break_things(parts: Sequence[str], count: int | None, *, again: bool) -> None:
    """Perform the fault-injection runs that are not yet recorded in `runs.jsonl`."""
    wanted = dict.fromkeys(outages.FAULTS, count or outages.RUNS) if "outages" in parts else {}
    wanted |= dict.fromkeys(losses.STRIKES, count or losses.RUNS) if "loss" in parts else {}
    wanted |= dict.fromkeys(outages.VARIANTS, outages.VARIANT_RUNS) if "variants" in parts else {}
    if not (wanted if again else runs.missing(wanted)):
        return
    with platform() as scene, Progress() as progress:
        if again:
            runs.forget(wanted)
        left = runs.missing(wanted)
        task = progress.add_task("", total=len(left))
        for what in left:
            progress.update(task, description=what)
            runs.keep(attempt(scene, what))
            progress.advance(task)


def attempt(scene: Scene, what: str) -> Run:
    """Perform one fault-injection run.

    If a rule of the checker is violated, return that in the result. If the cluster does not
    recover, raise an error.
    """
    make: Callable[[Scene, str], Run] = losses.run if what in losses.STRIKES else outages.run
    before = len(scene.measured)
    try:
        return make(scene, what)
    except runs.FAILURES as error:
        scene.wait_until_whole()
        return replace(runs.failed(what, error), failovers=len(scene.measured) - before)


def record(measured: dict[str, list[Figure]]) -> None:
    """Write the result. Parts that were not measured keep their recorded figures."""
    show("High availability", [result for figures in measured.values() for result, _ in figures])
    entries = [entry for entry in recorded(HERE) if not measured.get(entry["part"])]
    for part, figures in measured.items():
        for result, measured_on in figures:
            entries += entries_of([result], measured_on | {"part": part})
    save(HERE, sorted(entries, key=lambda entry: PARTS.index(entry["part"])))


if __name__ == "__main__":
    main()
