"""Checks that a model budget holds when many processes spend it at once and some are killed.

Each race has a budget for only a few calls. Some processes are killed after the provider has billed
a call but before it is settled. The baseline checks the spending, then calls, then counts.

`python -m bench.ai.budget` runs it alone, and records nothing.
"""

import json
import multiprocessing
import os
import random
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import psycopg

from bench.harness.postgres import bench_server, one
from bench.harness.servers import settings_for
from bench.report import Result, show
from common.settings import settings
from worker.analyses.spending import spend
from worker.models import Usage
from worker.outside.errors import TryAgainError
from worker.runtime import database

RACES, PROCESSES = 20, 16
BUDGET = 0.1
MODEL, INPUT, OUTPUT = "gemini-3.5-flash-lite", 10_000, 4_000
INPUT_PRICE, OUTPUT_PRICE = 0.30e-6, 2.50e-6
MOST = INPUT * INPUT_PRICE + OUTPUT * OUTPUT_PRICE
"""The highest possible cost of a call, in US dollars.

Each call reserves this amount, so BUDGET covers seven reservations at a time.
"""
LATENCY_S = 0.02
KILLED = 4
"""One in this many processes is killed after its first call."""
REFUSALS = 3
"""A process stops after this many rejected reservations."""
_COUNTED = "select amount::float8 from core.ai_spending where (feature, period) = (%s, 'month')"


def results() -> list[Result]:
    """Run the races, and return the figures as benchmark results."""
    with bench_server() as server:
        found = raced(settings_for(server), RACES, PROCESSES)
    title = f"Budget exceeded, worst of {RACES} races of {PROCESSES} processes"
    peer = "check, then call"
    return [
        Result(title, found["exceeded"] * 100, "%", goal="<= 0", rounds=RACES),
        Result(f"{title}: {peer}", found["exceeded_by_peer"] * 100, "%", rounds=RACES),
        Result("Billed and not counted", found["uncounted"], "US dollars", goal="<= 0"),
    ]


def raced(environment: Mapping[str, str], races: int, processes: int) -> dict[str, Any]:
    """Run the races on the database in `environment`.

    They run in a subprocess, because forking is only safe without threads.
    """
    command = [sys.executable, "-m", "bench.ai.budget", str(races), str(processes)]
    variables = {**os.environ, "SAFEROUTE_ENV_FILE": os.devnull, **environment}
    found: dict[str, Any] = json.loads(subprocess.check_output(command, env=variables))
    return found


def _race_all(races: int, processes: int) -> dict[str, Any]:
    worst = {"exceeded": 0.0, "exceeded_by_peer": 0.0, "uncounted": 0.0}
    killed = calls = 0
    with psycopg.connect(settings().owner_conninfo, autocommit=True) as owner:
        for number in range(races):
            race = "race_" + chr(ord("a") + number // 26) + chr(ord("a") + number % 26)
            owner.execute(
                "insert into core.ai_budgets (feature, period, amount) values (%s, 'month', %s)",
                [race, BUDGET],
            )
            billed, died = _race(_reserve, race, processes)
            counted = one(owner, _COUNTED, race)
            killed += died
            calls += len(billed)
            worst["exceeded"] = max(worst["exceeded"], _excess(billed))
            worst["uncounted"] = max(worst["uncounted"], round(sum(billed) - counted, 9))
            peers, _ = _race(_check, race, processes)
            worst["exceeded_by_peer"] = max(worst["exceeded_by_peer"], _excess(peers))
    return {"calls": calls, "killed": killed, **worst}


def _excess(billed: list[float]) -> float:
    return max(0.0, round(sum(billed) / BUDGET - 1, 6))


def _race(spender: Callable[..., None], race: str, processes: int) -> tuple[list[float], int]:
    """Run one race. Return the billed cost of each call, and the number of killed processes."""
    context = multiprocessing.get_context("fork")
    spent = context.Value("d", 0)
    with tempfile.TemporaryDirectory(prefix="saferoute-bench-") as folder:
        bill, start = Path(folder) / "bill", context.Barrier(processes)
        bill.touch()
        runners = [
            context.Process(target=spender, args=(race, number, bill, start, spent))
            for number in range(processes)
        ]
        for runner in runners:
            runner.start()
        for runner in runners:
            runner.join()
        codes = [runner.exitcode for runner in runners]
        if set(codes) - {0, -signal.SIGKILL}:
            raise RuntimeError(f"processes ended with {codes}")
        return [float(line) for line in bill.read_text().split()], codes.count(-signal.SIGKILL)


def _reserve(race: str, number: int, bill: Path, start: Any, _spent: Any) -> None:
    """Spend the budget as workers do: reserve, call, settle."""
    chance = random.Random(f"{race} {number}")
    database.call_retrying("outside_state")  # Connect before the race starts.
    if number % KILLED == 0:
        # Reserve before the race starts, so that this call always fits into the budget.
        spend(race, "gemini", MODEL, "standard", INPUT, OUTPUT)
        start.wait()
        _call(chance, bill)
        os.kill(os.getpid(), signal.SIGKILL)
    start.wait()
    refusals = 0
    while refusals < REFUSALS:
        try:
            reserved = spend(race, "gemini", MODEL, "standard", INPUT, OUTPUT)
        except TryAgainError:
            refusals += 1
            time.sleep(LATENCY_S)
            continue
        usage, _ = _call(chance, bill)
        reserved.settle(usage)


def _check(race: str, number: int, bill: Path, start: Any, spent: Any) -> None:
    """Spend the budget as the baseline does: check that a call fits, then make it."""
    chance = random.Random(f"{race} {number}")
    start.wait()
    while spent.value + MOST <= BUDGET:
        _, cost = _call(chance, bill)
        with spent.get_lock():
            spent.value += cost


def _call(chance: random.Random, bill: Path) -> tuple[Usage, float]:
    """Simulate a model call, which is added to the bill when it ends."""
    time.sleep(LATENCY_S)
    usage = Usage(chance.randint(INPUT // 2, INPUT), 0, chance.randint(OUTPUT // 2, OUTPUT))
    cost = usage.input_tokens * INPUT_PRICE + usage.output_tokens * OUTPUT_PRICE
    with bill.open("a") as lines:
        lines.write(f"{cost}\n")
    return usage, cost


if __name__ == "__main__":
    if sys.argv[1:]:
        print(json.dumps(_race_all(*map(int, sys.argv[1:]))))
    else:
        show("A budget under races", results())
