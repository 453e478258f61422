"""Measure the time from an SOS call to its notifications, under a load of position updates."""

import asyncio
import json
import time
import uuid
from contextlib import aclosing

from bench.alerts.platform import Platform
from bench.harness.figures import percentile
from bench.harness.processes import PYTHON, Process
from bench.report import Result
from tests.ha import outcome
from tests.ha.outcome import inboxes, key_of
from tests.ha.people import Caller

POINTS = 2000  # Positions per second.


async def latency(running: Platform, watchers: Process, calls: int, rate: float) -> list[Result]:
    """Send `calls` SOS calls at `rate` per second, and return the latencies of their notifications.

    The walkers take turns to call, and no call waits for an earlier response.
    """
    with Process([*PYTHON, "bench.alerts.walkers", str(POINTS), *running.stack.apis]) as walkers:
        walkers.tell(running.journeys)
        await asyncio.to_thread(walkers.hear)
        async with aclosing(Caller(running.stack.apis)) as caller:
            # Warm up query plans, connections and Python.
            await call_all(running, caller, 100, rate)
            measured = await call_all(running, caller, calls, rate)
        walked = await asyncio.to_thread(walkers.result)
    await asyncio.to_thread(wait_until_sent, running, 60)
    shown = await asyncio.to_thread(all_shown, running, watchers)
    return [
        *of_calls(measured),
        *of_watchers(running, measured, shown),
        *of_texts(running, measured),
        Result("points stored meanwhile", walked["stored"] / walked["seconds"], "1/s"),
        Result("a call with ten points, p99", walked["p99"] * 1000, "ms"),
        Result("calls with points that failed", walked["failed"], "calls", goal="<= 0"),
    ]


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
        "select delivery_id::text, alert_id::text from core.alert_deliveries where channel = 'sms'"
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
