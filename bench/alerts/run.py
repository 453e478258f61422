"""Measure how fast SOS calls are delivered, and whether any is lost when processes are killed."""

import argparse
import tempfile
from pathlib import Path

import uvloop

from bench.alerts.chaos import chaos
from bench.alerts.latency import call_all, latency
from bench.alerts.platform import Platform, platform
from bench.alerts.results import record
from bench.harness.processes import PYTHON, Process
from bench.report import Result
from tests.ha.people import Caller

CALLS, RATE = 1050, 15
CHAOS, CHAOS_RATE = 1000, 40


async def measure(running: Platform, watchers: Process, given: argparse.Namespace) -> list[Result]:
    """Run the latency part and then the chaos part."""
    watchers.tell(running.people.accounts)
    caller = Caller(running.stack.apis)
    # One call from every walker gives each watcher a first message, which proves that it is
    # connected.
    await call_all(running, caller, len(running.people.walkers), RATE)
    await caller.aclose()
    watchers.expect("ready")
    results = []
    if given.calls:
        results += await latency(running, watchers, given.calls, RATE)
    if given.chaos:
        results += await chaos(running, watchers, given.chaos, given.rate)
    return results


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--calls", type=int, default=CALLS, help="calls whose time is taken")
    parser.add_argument("--chaos", type=int, default=CHAOS, help="calls while all is killed")
    parser.add_argument("--rate", type=float, default=CHAOS_RATE, help="of the latter, a second")
    parser.add_argument("--try", dest="is_try", action="store_true", help="record nothing")
    given = parser.parse_args()
    with (
        tempfile.TemporaryDirectory(prefix="saferoute-bench-") as folder,
        platform(Path(folder)) as running,
        Process([*PYTHON, "bench.alerts.watchers", *running.stack.gateways]) as watchers,
    ):
        results = uvloop.run(measure(running, watchers, given))
    record(results, given.is_try)


if __name__ == "__main__":
    main()
