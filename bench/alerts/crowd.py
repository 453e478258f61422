"""Measure how long the alerts of a crowd take if the sender manages one SMS part a second."""

import argparse
import asyncio
import time
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple
from uuid import uuid4

import httpx
import uvloop

from bench.alerts.platform import Platform, platform
from bench.report import Result, update_result
from common.system.paths import REPOSITORY
from tests.ha.people import token
from worker.channels.sms_parts import parts_of

WALKERS, CANCELLERS, ROUNDS = 100, 10, 3
CANCEL_AT_S, NEW_SOS_AT_S, END_S = 100, 200, 235
_DEFAULT_TIERS = REPOSITORY / "sql/schema/alarms/escalation/295_escalation_steps.sql"
_CONTACTS = """
insert into core.contacts
    (contact_id, user_id, name, from_name, channel, address, language, priority, state)
select gen_random_uuid(), w.user_id, 'Sam', 'Ann', 'sms',
    '+44207946' || to_char(3 * w.n + place, 'fm0000'), 'en', place, 'accepted'
from unnest(%s::uuid[]) with ordinality as w (user_id, n), generate_series(1, 3) as place
returning address, user_id::text
"""
_LIMITS = """
insert into core.senders (channel, provider, per_second)
values ('sms', 'twilio', %(rate)s), ('voice', 'twilio', %(rate)s)
on conflict (channel, provider) do update set per_second = excluded.per_second
"""


class Figures(NamedTuple):
    """The outcome of one crowd."""

    all_told_s: float
    limit_s: float
    new_sos_s: float
    late_calls: int


class _Crowd:
    """Walkers with three contacts each, who answer OK as soon as an alarm's SMS reaches them."""

    def __init__(self, running: Platform) -> None:
        self._running, self._answered = running, set[int]()
        self._walkers = [str(uuid4()) for _ in range(WALKERS + CANCELLERS + 1)]
        self._walker_of = dict(running.db.execute(_CONTACTS, [self._walkers]).fetchall())

    async def play(self) -> Figures:
        """Let the crowd call. Each walker's id is also that of her alert."""
        *crowd, newcomer = self._walkers
        async with self._running.caller() as caller:
            began = time.time()
            for walker in crowd:
                await caller.raise_sos(walker, walker)
            await self._answer_until(began + CANCEL_AT_S)
            cancelled = {walker: self._cancel(walker) for walker in crowd[-CANCELLERS:]}
            await self._answer_until(began + NEW_SOS_AT_S)
            pressed = time.time()
            await caller.raise_sos(newcomer, newcomer)
            await self._answer_until(began + END_S)
        first = {each["walker"]: each for each in reversed(self._accepted("sms"))}
        waiting = [first[walker] for walker in crowd if walker not in cancelled]
        return Figures(
            max(each["leaves_at"] for each in waiting) - began,
            sum(parts_of(each["text"]) for each in waiting),
            first[newcomer]["leaves_at"] - pressed,
            sum(
                each["leaves_at"] > cancelled.get(each["walker"], float("inf"))
                for each in self._accepted("voice")
            ),
        )

    def _cancel(self, walker: str) -> float:
        url = f"{self._running.stack.lane}/rpc/cancel_sos"
        headers = {"Authorization": f"Bearer {token(walker)}"}
        httpx.post(url, json={"alert_id": walker}, headers=headers).raise_for_status()
        return time.time()

    def _accepted(self, service: str) -> list[dict[str, Any]]:
        return [
            each | {"walker": self._walker_of[each["address"]]}
            for each in self._running.records()
            if each["service"] == service and "leaves_at" in each
        ]

    async def _answer_until(self, end: float) -> None:
        while time.time() < end:
            for each in self._accepted("sms"):
                is_new = each["leaves_at"] < time.time() and each["number"] not in self._answered
                if is_new and "Reply OK" in each["text"]:
                    self._answered.add(each["number"])
                    reply = "select tasks.note_reply('twilio', %s, 'OK')"
                    self._running.db.execute(reply, [each["address"]])
            await asyncio.sleep(1)


def slow_down(running: Platform, rate: float, *, states_limits: bool = True) -> None:
    """Restore the default tiers, and let Twilio send only `rate` SMS parts and calls a second."""
    running.db.execute(b"truncate core.escalation_steps;" + _DEFAULT_TIERS.read_bytes())
    rates = {"per_second": {"sms": rate, "voice": rate}}
    httpx.post(f"{running.services.url}/behaviours", json=rates).raise_for_status()
    if states_limits:
        running.db.execute(_LIMITS, {"rate": rate})


def _round(*, states_limits: bool) -> Figures:
    """Play one crowd on a new platform with the default tiers."""
    with platform() as running:
        slow_down(running, 1, states_limits=states_limits)
        figures = uvloop.run(_Crowd(running).play())
    print(f"Limits stated: {states_limits}. {figures}", flush=True)
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--try", dest="is_try", action="store_true", help="one unrecorded round")
    is_try = parser.parse_args().is_try
    rounds = [_round(states_limits=True) for _ in range(1 if is_try else ROUNDS)]
    told_s, limit_s, new_s, _ = map(median, zip(*rounds, strict=True))
    told, new, late = "each walker has one contact told", "a new SOS", "calls after a cancel"
    what, count = "a crowd, with the sender's rate stated", len(rounds)
    results = [
        Result(
            f"{what}: {told}", told_s, "s", "the sender's limit", told_s / limit_s, "<= 1.1", count
        ),
        Result(f"{what}: {new}", new_s, "s", goal="<= 30", rounds=count),
        Result(
            f"{what}: {late}",
            max(each.late_calls for each in rounds),
            "calls",
            goal="<= 0",
            rounds=count,
        ),
    ]
    if not is_try:
        default, what = _round(states_limits=False), "a crowd, without a rate"
        results += [
            Result(f"{what}: {told}", default.all_told_s, "s"),
            Result(f"{what}: {new}", default.new_sos_s, "s"),
            Result(f"{what}: {late}", default.late_calls, "calls"),
        ]
    update_result(Path(__file__).parent, "Alerts", results, is_try)


if __name__ == "__main__":
    main()
