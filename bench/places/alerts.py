"""Measure how much describing the location in words delays the first message of an SOS."""

from statistics import median

import uvloop

from bench.alerts.latency import Measured, call_all, wait_until_sent, warm_up
from bench.alerts.platform import Platform, platform
from bench.harness.cities import load_map
from bench.report import Result
from ops.database.schema.sources import SQL
from tests.ha.outcome import key_of
from tests.support.postgres import owners_conninfo

ROUNDS, CALLS, RATE = 9, 10, 4
_WITH = (SQL / "functions/maps/places/place_in_words.sql").read_text()
_WITHOUT = _WITH.replace("if p_city.city_id is null or", "if true or")


def results() -> list[Result]:
    """Time SOS calls in Washington, alternately with and without a description of the location."""
    with platform() as running:
        load_map(owners_conninfo(running.db), "Washington")
        with_words, without = uvloop.run(_measure(running))
    measure, against = "SOS until its first message, p50", f"without words: {without:.1f} ms"
    return [Result(measure, with_words, "ms", against, with_words / without, "<= 1.1", ROUNDS)]


async def _measure(running: Platform) -> tuple[float, float]:
    calls: dict[str, Measured] = {_WITH: {}, _WITHOUT: {}}
    walkers = running.people.walkers
    await warm_up(running)
    async with running.caller() as caller:
        for number in range(ROUNDS + 1):
            for function, measured in calls.items():
                running.db.execute(function.encode())
                # Use different walkers each time, because a walker's second SOS would be merged
                # into their open alert.
                walkers[:] = walkers[CALLS:] + walkers[:CALLS]
                found = await call_all(running, caller, CALLS, RATE)
                wait_until_sent(running, 60)
                measured.update(found if number else {})  # The first round warms up.
    query = "select delivery_id::text, alert_id::text from core.alert_deliveries"
    alerts = dict(running.db.execute(query).fetchall())
    records = running.records()
    assert any("Street NW" in str(record) for record in records), "no message names the street"
    first: dict[str, float] = {}
    for record in sorted(records, key=lambda record: record["at"]):
        first.setdefault(alerts.get(key_of(record), ""), record["at"])
    with_words, without = (
        1000 * median(first[alert] - began for alert, (_, began, _) in measured.items())
        for measured in calls.values()
    )
    return with_words, without
