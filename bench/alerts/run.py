"""Measure how fast SOS calls are delivered, and whether any is lost when processes are killed."""

import argparse
from dataclasses import replace
from pathlib import Path
from statistics import median

import uvloop

from bench.alerts.chaos import chaos
from bench.alerts.latency import latency, warm_up
from bench.alerts.platform import Platform, platform
from bench.harness.processes import PYTHON, Process
from bench.report import Result, recorded, save, update_result

HERE = Path(__file__).parent
CALLS = 1000
CHAOS, CHAOS_RATE = 1000, 40


async def measure(running: Platform, watchers: Process, given: argparse.Namespace) -> list[Result]:
    """Run the latency part and then the chaos part."""
    watchers.tell(running.people.accounts)
    # One call from every walker gives each watcher a first message, which proves that it is
    # connected.
    await warm_up(running)
    watchers.expect("ready")
    results = []
    if given.calls:
        results += await latency(running, watchers, given.calls)
    if given.chaos:
        results += await chaos(running, watchers, given.chaos, given.rate)
    return results


def one_run(given: argparse.Namespace) -> list[Result]:
    """Measure on a new platform."""
    with (
        platform() as running,
        Process([*PYTHON, "bench.alerts.watchers", *running.stack.gateways]) as watchers,
    ):
        return uvloop.run(measure(running, watchers, given))


def medians(runs: list[list[Result]]) -> list[Result]:
    """Return the median over the runs of the saturation, and of each latency that has a goal."""
    return [
        replace(same[0], value=median(each.value for each in same), rounds=len(same))
        for same in zip(*runs, strict=True)
        if (same[0].goal and same[0].unit == "ms") or same[0].measure.startswith("saturation")
    ]


def forget_other_loads(results: list[Result]) -> None:
    """Remove the earlier records of these figures, whichever load their names end with."""
    names = {each.measure.partition(", at ")[0] for each in results}
    save(HERE, [old for old in recorded(HERE) if old["measure"].partition(", at ")[0] not in names])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--calls", type=int, default=CALLS, help="calls whose time is taken")
    parser.add_argument("--chaos", type=int, default=CHAOS, help="calls while all is killed")
    parser.add_argument("--rate", type=float, default=CHAOS_RATE, help="of the latter, a second")
    parser.add_argument("--runs", type=int, default=1, help="if several, record only medians")
    parser.add_argument("--try", dest="is_try", action="store_true", help="record nothing")
    given = parser.parse_args()
    runs = [one_run(given) for _ in range(given.runs)]
    results = medians(runs) if given.runs > 1 else runs[0]
    if not given.is_try:
        forget_other_loads(results)
    update_result(HERE, "Alerts", results, given.is_try)


if __name__ == "__main__":
    main()
