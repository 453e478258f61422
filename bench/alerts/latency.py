"""Measure the time from an SOS call to its notifications, under a load of position updates."""

import asyncio
import json
import sys
import time
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from itertools import cycle, islice
from statistics import median

from bench.alerts.platform import Platform
from bench.harness.figures import percentile
from bench.harness.processes import PYTHON, Process
from bench.report import Result
from tests.ha import outcome
from tests.ha.outcome import inboxes, key_of
from tests.ha.people import Caller

RATE, POINTS = 5, 500
"""The SOS calls and positions a second. Two slow cores carry them, with the load generators."""
LOAD = f"{RATE} SOS and {POINTS} positions a second"
_CALLERS, _BURST, _BURSTS = 4, 200, 3


async def warm_up(running: Platform) -> None:
    """Raise an alert for each walker, analyse the tables, and let the backends plan again.

    Otherwise they would keep their plans for empty tables until autovacuum came, in mid-run.
    """
    async with running.caller() as caller:
        await _throughput(running, caller, len(running.people.walkers))
        running.db.execute("vacuum analyze")
        await _throughput(running, caller, 24)


async def latency(running: Platform, watchers: Process, calls: int) -> list[Result]:
    """Return the latencies of `calls` SOS calls under `LOAD`, and the rate of saturation.

    The walkers take turns to call, and no timed call waits for an earlier response.
    """
    async with running.caller() as caller:
        print(f"Timing {calls} calls, at {LOAD}.", file=sys.stderr)
        with _walkers(running) as walkers:
            measured = await call_all(running, caller, calls, RATE)
            walked = await asyncio.to_thread(walkers.result)
        await asyncio.to_thread(wait_until_sent, running, 60)
        print("Saturating the platform.", file=sys.stderr)
        with _walkers(running):
            rates = [await _throughput(running, caller, min(calls, _BURST)) for _ in range(_BURSTS)]
    shown = await asyncio.to_thread(all_shown, running, watchers)
    under_load = [
        *of_calls(measured),
        *of_watchers(running, measured, shown),
        *of_texts(running, measured),
        Result("points stored meanwhile", walked["stored"] / walked["seconds"], "1/s"),
        Result("a call with ten points, p99", walked["p99"] * 1000, "ms"),
        Result("calls with points that failed", walked["failed"], "calls", goal="<= 0"),
    ]
    saturation = f"saturation: alerts raised and sent, at {POINTS} positions a second"
    return [
        *(replace(each, measure=f"{each.measure}, at {LOAD}") for each in under_load),
        Result(saturation, median(rates), "1/s", rounds=_BURSTS),
    ]


@contextmanager
def _walkers(running: Platform) -> Iterator[Process]:
    with Process([*PYTHON, "bench.alerts.walkers", str(POINTS), *running.stack.apis]) as walkers:
        walkers.tell(running.journeys)
        walkers.expect("ready")
        yield walkers


async def _throughput(running: Platform, caller: Caller, calls: int) -> float:
    """Raise alerts as fast as they are answered. Return their rate until the last message left."""
    walkers, began = islice(cycle(running.people.walkers), calls), time.monotonic()

    async def call() -> None:
        for walker in walkers:
            await caller.raise_sos(walker, str(uuid.uuid4()))

    await asyncio.gather(*(call() for _ in range(_CALLERS)))
    await asyncio.to_thread(wait_until_sent, running, 60 + calls)
    return calls / (time.monotonic() - began)


Measured = dict[str, tuple[str, float, float]]
"""Maps each alert to its caller, the time of the call, and the response time."""


async def call_all(running: Platform, caller: Caller, calls: int, rate: float) -> Measured:
    """Send SOS calls at this rate without waiting for the responses."""
    found: Measured = {}

    async def call(walker: str) -> None:
        alert_id, began = str(uuid.uuid4()), time.time()
        await caller.raise_sos(walker, alert_id)
        found[alert_id] = walker, began, time.time() - began

    walkers = running.people.walkers
    due = time.perf_counter()
    async with asyncio.TaskGroup() as tasks:
        for number in range(calls):
            due += 1 / rate
            await asyncio.sleep(max(0, due - time.perf_counter()))
            tasks.create_task(call(walkers[number % len(walkers)]))
    return found


def of_calls(measured: Measured) -> list[Result]:
    took = [each[2] * 1000 for each in measured.values()]
    return [
        Result("calls for help", len(took), "calls", goal=">= 1000"),
        Result("call to its answer, p50", percentile(took, 0.5), "ms"),
        Result("call to its answer, p99", percentile(took, 0.99), "ms"),
    ]


def of_watchers(
    running: Platform, measured: Measured, shown: dict[str, list[list[object]]]
) -> list[Result]:
    """Return percentiles of the time from an SOS until all its online contacts have received it."""
    at: dict[tuple[str, str], float] = {}
    for account, messages in shown.items():
        for _, alert_id, event, when in messages:
            if event == "raised":
                at.setdefault((account, str(alert_id)), float(str(when)))
    took = [
        max(at[account, alert_id] for account in running.people.watched_by[walker]) - began
        for alert_id, (walker, began, _) in measured.items()
    ]
    took = [each * 1000 for each in took]
    what = "call until every online contact has it"
    return [
        Result(f"{what}, p50", percentile(took, 0.5), "ms"),
        Result(f"{what}, p99", percentile(took, 0.99), "ms", goal="<= 100"),
        Result(f"{what}, slowest", max(took), "ms"),
    ]


def of_texts(running: Platform, measured: Measured) -> list[Result]:
    """Return the time until each SMS request reached the provider."""
    began = {}
    for delivery_id, alert_id in running.db.execute(
        "select delivery_id::text, alert_id::text from core.alert_deliveries"
        " where channel = 'sms' and kind = 'alert' and tier = 1"
    ):
        if alert_id in measured:
            began[delivery_id] = measured[alert_id][1]
    first: dict[str, float] = {}
    for record in running.records():
        key = key_of(record)
        if key in began:
            first.setdefault(key, record["at"])
    assert first.keys() == began.keys(), "some were never sent"
    took = [(first[key] - began[key]) * 1000 for key in began]
    return [
        Result("call until its texts are at the provider, p50", percentile(took, 0.5), "ms"),
        Result(
            "call until its texts are at the provider, p99",
            percentile(took, 0.99),
            "ms",
            goal="<= 2000",
        ),
        Result("call until its texts are at the provider, slowest", max(took), "ms"),
    ]


def all_shown(running: Platform, watchers: Process) -> dict[str, list[list[object]]]:
    """Wait until each watching account has received every message in its inbox.

    Return the messages by account.
    """
    watchers.tell({account: len(found) for account, found in inboxes(running.db).items()})
    watchers.expect("shown")
    watchers.tell(None)
    found: dict[str, list[list[object]]] = json.loads(watchers.hear())
    return found


def wait_until_sent(running: Platform, seconds: float) -> None:
    """Wait until no delivery is queued. It asks seldom, because counting takes the workers' CPU."""
    outcome.wait_until_sent(running.db, seconds, pause_s=0.2)
