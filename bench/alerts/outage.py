"""Play a carrier's outage until its backlog has drained, while other people press SOS."""

import argparse
import asyncio
import json
import time
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from statistics import mean, median
from typing import Any
from uuid import uuid4

import uvloop

from bench.alerts.crowd import ROUNDS, slow_down
from bench.alerts.platform import Platform, platform
from bench.report import Result, show, update_result
from tests.ha.people import LAT, LON
from worker.channels.sms_parts import parts_of

SOS_EVERY_S = 10.3
"""No multiple of a message's length, so that the calls meet every phase of the sender."""
_LONGEST_DRAIN_S = 1200
_PEOPLE = """
with people as (
    select w.user_id, '+44207946' || to_char(2 * w.n, 'fm0000') as phone,
        '+44207946' || to_char(2 * w.n + 1, 'fm0000') as contact
    from unnest(%s::uuid[]) with ordinality as w (user_id, n)
),
users as (
    insert into core.users (user_id, phone, phone_verified_at, password_hash, language)
    select user_id, phone, now(), '$argon2id$', 'en' from people
),
contacts as (
    insert into core.contacts
        (contact_id, user_id, name, from_name, channel, address, language, priority, state)
    select gen_random_uuid(), user_id, 'Sam', 'Ann', 'sms', contact, 'en', 1, 'accepted'
    from people
)
select user_id::text, contact from people
"""
_BEGIN = f"""
select api.start_journey(%(walk)s, {LON}, {LAT}, {LON + 0.01}, {LAT}),
    api.record_points(%(walk)s, %(points)s), api.watch_journey(%(walk)s, grace => '30 seconds')
"""
_COME_HOME = """
select api.record_points(%(walk)s, %(points)s), api.end_journey(%(walk)s, arrived => true)
"""
_FALL_SILENT = "update core.watches set silence_after = '10 seconds', next_look_at = now()"
_CANCEL = "select core.end_alerts(w, null, null, 'cancelled') from unnest(%s::uuid[]) as w"
_STATE = """
select (select count(*) from core.alerts where ended_at is null),
    (select count(*) from core.sendable_deliveries)
    + (select count(*) from core.outbound_messages where status in ('queued', 'claimed')),
    (select count(*) from core.owed_messages where due_at <= now()),
    (select count(*) from pgmq.q_alarm where vt <= now())
"""
_WAITING = """
select k.channel from core.senders as k
where k.is_limited and (
    exists (select from core.sendable_deliveries as d where d.channel = k.channel)
    or exists (
        select from core.outbound_messages as m
        where m.channel = k.channel and m.status = 'queued' and m.next_attempt_at <= now()))
"""
_PRICE = "select core.message_price(%s, '44')::float8"

Record = dict[str, Any]


@dataclass
class Times:
    """When things happened, in seconds since the epoch."""

    pressed: dict[str, float]
    """When each SOS was pressed, by the number of its contact."""
    backlog: dict[str, list[float]]
    """The sampled moments at which messages waited, by channel."""
    returned: float
    """When the phones began to come back."""
    drained: float


class _Outage:
    """Watched walkers with one contact each. A walker's id is also that of her walk or her SOS."""

    def __init__(self, running: Platform, walks: int, seconds: float) -> None:
        self._running, self._began = running, time.time()
        people = [str(uuid4()) for _ in range(walks + int(seconds / SOS_EVERY_S))]
        self._walkers, self._callers = people[:walks], people[walks:]
        self._contact_of = dict(running.db.execute(_PEOPLE, [people]).fetchall())

    async def play(self) -> Times:
        """Silence the phones, press SOS meanwhile, bring the phones back, and wait for quiet."""
        db, pressed = self._running.db, {}
        self._as_each_walker(_BEGIN)
        db.execute(_FALL_SILENT)
        self._began = time.time()
        backlog: dict[str, list[float]] = {"sms": [], "voice": []}
        sampling = asyncio.create_task(self._sample(backlog))
        async with self._running.caller() as caller:
            for number, walker in enumerate(self._callers, 1):
                await asyncio.sleep(self._began + number * SOS_EVERY_S - time.time())
                pressed[self._contact_of[walker]] = time.time()
                await caller.raise_sos(walker, walker)
                self._has_work()
        await asyncio.sleep(SOS_EVERY_S)
        sampling.cancel()
        returned = time.time()
        print(
            *db.execute("select says from ops.verdict() where state = 'red'").fetchall(), sep="\n"
        )
        self._as_each_walker(_COME_HOME)
        db.execute(_CANCEL, [self._callers])
        while self._has_work():
            if time.time() > returned + _LONGEST_DRAIN_S:
                raise TimeoutError("the backlog does not drain")
            await asyncio.sleep(5)
        await asyncio.sleep(5)  # The last messages may still be on their way to the provider.
        drained = max(each["leaves_at"] for each in _sent(self._running))
        return Times(pressed, backlog, returned, drained)

    async def _sample(self, backlog: dict[str, list[float]]) -> None:
        """Note on which channels messages wait, three times a second."""
        while True:
            for (channel,) in self._running.db.execute(_WAITING):
                backlog[channel].append(time.time())
            await asyncio.sleep(1 / 3)

    def _as_each_walker(self, statement: str) -> None:
        db = self._running.db
        for walker in self._walkers:
            claims = json.dumps({"sub": walker, "role": "authenticated"})
            point = {"recorded_at": datetime.now(UTC).isoformat(), "lon": LON, "lat": LAT}
            with db.transaction():
                db.execute("select set_config('request.jwt.claims', %s, true)", [claims])
                db.execute(statement.encode(), {"walk": walker, "points": json.dumps([point])})

    def _has_work(self) -> bool:
        """Print the state of the backlog, and return whether any of it is left."""
        [(alerts, messages, steps, tasks)] = self._running.db.execute(_STATE)
        print(
            f"{time.time() - self._began:4.0f} s: {alerts} open alerts, {messages} messages, "
            f"{steps} steps of alerts and {tasks} tasks wait",
            flush=True,
        )
        return bool(alerts or messages or steps)


def _sent(running: Platform, service: str | None = None) -> list[Record]:
    """Return what the provider has accepted, in order, each with the time at which it leaves."""
    records = [each for each in running.records() if "leaves_at" in each]
    return [each for each in records if service in (None, each["service"])]


def _parts(records: Sequence[Record]) -> int:
    return sum(parts_of(each["text"]) if each["service"] == "sms" else 1 for each in records)


def _used_percent(records: Sequence[Record], rate: float, moments: Sequence[float]) -> float:
    """Return the share of these moments at which the provider was sending."""
    busy = [(each["leaves_at"], each["leaves_at"] + _parts([each]) / rate) for each in records]
    return 100 * mean(any(begin <= at < end for begin, end in busy) for at in moments)


def _results(running: Platform, times: Times, what: str, rate: float) -> list[Result]:
    sms, calls = _sent(running, "sms"), _sent(running, "voice")
    first = {each["address"]: each["leaves_at"] for each in reversed(sms)}
    waits = [first[contact] - at for contact, at in times.pressed.items()]
    parts, rung = (
        _parts([each for each in records if each["address"] not in times.pressed])
        for records in (sms, calls)
    )
    [(per_part,)] = running.db.execute(_PRICE, ["sms"])
    [(per_call,)] = running.db.execute(_PRICE, ["voice"])
    used_sms = _used_percent(sms, rate, times.backlog["sms"])
    used_calls = _used_percent(calls, rate, times.backlog["voice"])
    return [
        Result(f"{what}: wait of an SOS, longest", max(waits), "s", goal="<= 3"),
        Result(f"{what}: wait of an SOS, median", median(waits), "s"),
        Result(f"{what}: used share of the rate of SMS", used_sms, "%", goal=">= 90"),
        Result(f"{what}: used share of the rate of calls", used_calls, "%", goal=">= 90"),
        Result(f"{what}: time to drain", times.drained - times.returned, "s"),
        Result(f"{what}: SMS parts", parts, "parts"),
        Result(f"{what}: calls", rung, "calls"),
        Result(f"{what}: bill", parts * per_part + rung * per_call, "USD"),
    ]


def _round(walks: int, seconds: float, rate: float) -> list[Result]:
    """Play one outage on a new platform."""
    what = f"an outage of {walks:,} phones for {seconds:g} s at rate {rate:g}"
    with platform() as running:
        slow_down(running, rate)
        times = uvloop.run(_Outage(running, walks, seconds).play())
        results = _results(running, times, what, rate)
    show("One round", results)
    return results


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--walks", type=int, default=3000, help="silent phones, at most 4,900")
    parser.add_argument("--seconds", type=float, default=200, help="how long they are silent")
    parser.add_argument("--rate", type=float, default=1, help="SMS parts, and calls, a second")
    parser.add_argument("--try", dest="is_try", action="store_true", help="one unrecorded round")
    given = parser.parse_args()
    if not (0 < given.walks <= 4900 and 90 <= given.seconds <= 1000):
        parser.error("--walks must be 1 to 4900, and --seconds 90 to 1000")
    count = 1 if given.is_try else ROUNDS
    rounds = [_round(given.walks, given.seconds, given.rate) for _ in range(count)]
    results = [
        replace(same[0], value=median(each.value for each in same), rounds=count)
        for same in zip(*rounds, strict=True)
    ]
    update_result(Path(__file__).parent, "Alerts", results, given.is_try)


if __name__ == "__main__":
    main()
