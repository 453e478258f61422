"""Measure what a rate-limit check costs, and whether a limit holds across processes."""

import os
import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import uvloop

from bench.harness.figures import most_within
from bench.harness.processes import PYTHON, Process
from bench.harness.servers import bench_redis
from bench.limits import cost
from bench.limits.callers import AMOUNT, KINDS, WINDOW
from bench.report import Result, write_result
from tests.support.redis_cluster import TestCluster

PROCESSES = 8
ROUNDS = 25
SECONDS = 60
KILL_SECONDS, KILL_AFTER = 20, 5


def costs(running: TestCluster) -> list[Result]:
    """Compare a check with one Redis write, which is the least that any limiter needs."""
    results = []
    for in_flight in (1, 16):
        found = uvloop.run(cost.measure(running, ROUNDS, in_flight))
        for name in ("counter", "moving window", cost.STOCK):
            for what in ("wall", "cpu"):
                value = cost.of(found[name], what)
                for peer in ("INCR", "GET"):
                    has_goal = what == "wall" and name == "counter" and peer == "INCR"
                    results.append(
                        Result(
                            f"{name}, {in_flight} in flight, {what}",
                            value,
                            "us",
                            f"{peer}, the same client",
                            value / cost.of(found[peer], what),
                            "<= 1.3" if has_goal else None,
                            ROUNDS,
                        )
                    )
    return results


class Callers:
    """Processes that make calls for a fixed time, and share the same rate limits."""

    def __init__(self, running: TestCluster, seconds: float) -> None:
        """Start the processes, and give them a common start time."""
        command = [*PYTHON, "bench.limits.callers", str(seconds)]
        environment = running.settings | {"SAFEROUTE_ENV_FILE": os.devnull}
        self._processes = [Process(command, environment) for _ in range(PROCESSES)]
        for process in self._processes:
            process.expect("ready")
        self.begins = time.time() + 0.5
        for process in self._processes:
            process.tell(self.begins)

    def results(self) -> list[dict[str, Any]]:
        """Wait for the processes, and return their reports."""
        return [process.result() for process in self._processes]


def bounds(running: TestCluster) -> list[Result]:
    """Measure the largest number of calls admitted in any window while Redis is healthy."""
    found = Callers(running, SECONDS).results()
    results = []
    for kind, goal in (("moving window", "<= 105"), ("counter", "<= 200")):
        most = most_within(admitted(found, kind), WINDOW)
        results.append(
            Result(f"{kind} of {AMOUNT} in {WINDOW} s: most admitted", most, "calls", goal=goal)
        )
        sure = surely_in_a_window(found, kind)
        certain = f"{kind}: most asked and answered within 2 s"
        results.append(Result(certain, sure, "calls", goal=goal))
        refused = sum(process[kind]["refused"] for process in found)
        alone = sum(process[kind]["alone"] for process in found)
        results.append(Result(f"{kind}: admitted", len(admitted(found, kind)), "calls"))
        results.append(Result(f"{kind}: by processes alone", alone, "calls"))
        results.append(Result(f"{kind}: refused", refused, "calls"))
    return results


def failure(running: TestCluster) -> list[Result]:
    """Measure admitted calls while the master with the counter is killed and replaced."""
    callers = Callers(running, KILL_SECONDS)
    key = f"limit:{KINDS['moving window']}:user:hard{WINDOW}:{cost.person(1).user_id}"
    master = running.master_of(key)

    def wait_for_replica() -> float:
        running.wait_for_promotion(key, master)
        return time.time()

    time.sleep(callers.begins + KILL_AFTER - time.time())
    running.kill(master)
    killed = time.time()
    with ThreadPoolExecutor(1) as thread:
        promotion = thread.submit(wait_for_replica)
        found, promoted = callers.results(), promotion.result()
    running.heal()
    times = admitted(found, "moving window")
    slowest = max(process[kind]["slowest"] for process in found for kind in KINDS)
    settled = promoted + 2 * WINDOW
    during = most_within([when for when in times if when < settled], WINDOW)
    after = most_within([when for when in times if when >= settled], WINDOW)
    promised = (PROCESSES + 1) * AMOUNT
    return [
        Result("a master killed: slowest check", slowest * 1000, "ms", goal="<= 150"),
        Result("a master killed: until its replica counts", promoted - killed, "s"),
        Result(
            "a master killed: most of a moving window",
            during,
            "calls",
            f"{AMOUNT} by Redis and by each of {PROCESSES} processes",
            during / promised,
            "<= 1.05",
        ),
        Result("afterwards: most of a moving window", after, "calls", goal="<= 105"),
    ]


def admitted(found: Sequence[dict[str, Any]], kind: str) -> list[float]:
    """Return the sorted times at which any process's calls were admitted."""
    return sorted(when for process in found for _, when in process[kind]["admitted"])


def surely_in_a_window(found: Sequence[dict[str, Any]], kind: str) -> int:
    """Return the most admitted calls that both began and ended within one window.

    Scheduling delays cannot inflate this count.
    """
    calls = [call for process in found for call in process[kind]["admitted"]]
    return max(
        sum(start <= asked and answered < start + WINDOW for asked, answered in calls)
        for start, _ in calls
    )


def main() -> None:
    """Measure, and write the result."""
    with bench_redis() as running:
        results = [*costs(running), *bounds(running), *failure(running)]
    write_result(Path(__file__).parent, "Rate limits", results)


if __name__ == "__main__":
    main()
