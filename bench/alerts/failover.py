"""Measure how fast the second SMS provider takes over while the first hangs, refuses or is down."""

import argparse
import asyncio
import time
from collections.abc import Sequence
from contextlib import ExitStack, suppress
from dataclasses import replace
from pathlib import Path
from statistics import median

import httpx
import uvloop

from bench.alerts.latency import Measured, call_all, wait_until_sent, warm_up
from bench.alerts.platform import CONTACTS, Platform, platform
from bench.harness.figures import percentile
from bench.harness.platform import stand_ins
from bench.report import Result, update_result
from tests.fixtures import vonage

ALERTS, RATE, ROUNDS = 1000, 15, 3
FAULTS = {
    "hangs": {"name": "hang", "service": "first"},
    "refuses inside HTTP 200": {"name": "refuse", "code": 9, "service": "first"},
}
_PHONES = sum(channel == "sms" for channel, _ in CONTACTS)


async def during(fault: str, running: Platform, alerts: int, rate: float) -> list[Result]:
    """Raise alerts while the first provider has this fault. Its breaker is closed at first."""
    running.db.execute("delete from core.outbound_services")
    opening = asyncio.create_task(_opening(running))
    async with running.caller() as caller:
        measured = await call_all(running, caller, alerts, rate)
    assert opening.done(), "the breaker never opened: raise more alerts"
    with suppress(AssertionError):  # What is still unsent counts as missed.
        await asyncio.to_thread(wait_until_sent, running, 60)
    took = _times(running, measured)
    every = [seconds for _, seconds in took]
    later = [seconds for began, seconds in took if began >= opening.result()]
    what = f"the first SMS provider {fault}"
    return [
        Result(f"{what}: alerts", alerts, "alerts", goal=">= 1000"),
        Result(f"{what}: contacts missed", alerts * _PHONES - len(took), "contacts", goal="<= 0"),
        Result(f"{what}: SOS to SMS, p99", percentile(every, 0.99), "s", goal="<= 15"),
        Result(
            f"{what}: the same with the breaker open", percentile(later, 0.99), "s", goal="<= 1"
        ),
    ]


async def _opening(running: Platform) -> float:
    """Wait until the first provider's breaker opens, and return the time."""
    query = "select from core.outbound_services where service = 'first' and opened_at is not null"
    while True:
        if running.db.execute(query).rowcount:
            return time.time()
        await asyncio.sleep(0.05)


def _times(running: Platform, measured: Measured) -> list[tuple[float, float]]:
    """For each SMS that the second provider got, return when its SOS began and how long it took."""
    arrived: dict[str, float] = {}
    for each in running.records():
        if each["service"] == "second":
            arrived.setdefault(each["key"], each["at"])
    query = (
        "select delivery_id::text, alert_id::text from core.alert_deliveries"
        " where channel = 'sms' and kind = 'alert' and tier = 1"
    )
    return [
        (measured[alert_id][1], arrived[key] - measured[alert_id][1])
        for key, alert_id in running.db.execute(query)
        if alert_id in measured and key in arrived
    ]


def _round(alerts: int, rate: float) -> list[Result]:
    """Measure each fault once, on a new platform."""
    results = []
    with ExitStack() as its_process:
        first = its_process.enter_context(stand_ins())

        def providers(url: str) -> str:
            # No number begins with +999, so Twilio is left out.
            gateways = vonage.entry(first.url, "first") + vonage.entry(url, "second")
            return gateways + '[[sms]]\nname = "twilio"\ncountries = ["+999"]\n'

        with platform(providers) as running:
            uvloop.run(warm_up(running))
            for fault, behaviour in FAULTS.items():
                httpx.post(f"{first.url}/behaviours", json=behaviour).raise_for_status()
                results += uvloop.run(during(fault, running, alerts, rate))
            its_process.close()
            results += uvloop.run(during("is down", running, alerts, rate))
    return results


def _summary(runs: Sequence[Result]) -> Result:
    """Return the median of a time, or the worst round's count, so that no loss is hidden."""
    values = [each.value for each in runs]
    value = median(values) if runs[0].unit == "s" else max(values)
    return replace(runs[0], value=value, rounds=len(runs))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--alerts", type=int, default=ALERTS, help="alerts for each fault")
    parser.add_argument("--rate", type=float, default=RATE, help="alerts a second")
    parser.add_argument("--try", dest="is_try", action="store_true", help="one unrecorded round")
    given = parser.parse_args()
    rounds = [_round(given.alerts, given.rate) for _ in range(1 if given.is_try else ROUNDS)]
    results = [_summary(runs) for runs in zip(*rounds, strict=True)]
    update_result(Path(__file__).parent, "Alerts", results, given.is_try)


if __name__ == "__main__":
    main()
