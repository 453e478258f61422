"""Both clients keep the promises in seeded walks with a bad phone on a bad network.

SAFEROUTE_TEST_SCENARIOS=0:200 chooses the seeds. A seed fixes the steps and the faults, but not
the timing.
"""

import asyncio
import os
from collections import Counter
from datetime import datetime
from random import Random
from typing import Any

from tests.contract.clients.cast import HERE, TRIP, Cast, backlog
from tests.contract.clients.phone import APPS, NewPhone, Phone
from tests.contract.story import minutes_ago, new_id

SEEDS = range(*map(int, os.environ.get("SAFEROUTE_TEST_SCENARIOS", "0:4").split(":")))
STEPS = {
    "record": 8,
    "sos": 5,
    "answer": 5,
    "sos_elsewhere": 1,
    "extend": 2,
    "flush": 8,
    "offline": 2,
    "online": 4,
    "release": 3,
    "expire": 2,
}
ONCE = ("sos", "expire", "break_storage", "throttle", "second_client", "old_code")
_PRESSES = """
select e.content ->> 'message', a.raised_at, (e.content ->> 'news')::int, a.ended_at is not null
from core.alerts as a join core.alert_events as e using (alert_id)
where a.user_id = %s and not a.is_drill and e.event in ('raised', 'joined')
"""


class Scenario:
    """One walk. Each SOS has its step as its message."""

    def __init__(self, phone: Phone, seed: int) -> None:
        self.phone, self.network, self.seed, self.random = phone, phone.network, seed, Random(seed)
        self.presses: dict[int, str] = {}
        self.answers: dict[int, Any] = {}
        """The status that the phone showed at each all-clear."""
        self.positions, self.deadline = 0, None
        self.code_at = -1
        """The step at which she gave a code, which ends all alerts so far."""
        self.guest, self.has_provider = Cast(phone.town), seed % 2 == 1

    async def play(self) -> None:
        await self.phone.set_timeout(2)
        if self.has_provider:
            self.phone.provide_token(self.phone.elsewhere)
            await self.phone.restart()
        self.network.tokens_last_s = self.random.choice([0, 900, 900])
        await self.step(-1, self.random.choice(["online", "offline"]))
        self.walk = await self.phone.do("start", **TRIP)
        steps = [*self.random.choices([*STEPS], STEPS.values(), k=24), *ONCE]
        self.random.shuffle(steps)
        # Signing out forgets the current walk, so the app could not find it after a later restart.
        first, second = sorted(self.random.sample(range(len(steps)), 2))
        steps.insert(first, "restart")
        steps.insert(second, "lend")
        for number, step in enumerate(steps):
            await self.step(number, step)
        await self.phone.do("arrive")
        self.network.set()
        # Nothing prompts the client now, so it must retry by itself.
        for what in ("walk", "alert"):
            # She may have both cancelled and resolved one alert.
            assert await self.phone.attempt("received", what=what) in (None, {"error": "SR092"})
        await self.phone.do("break_storage", how=None)
        await self.phone.recover()
        await self.network.release()

    async def change_account(self, person: Cast) -> None:
        fault = self.network.fault
        self.network.fault = lambda name: "none" if name.startswith("sign-") else fault(name)
        await self.phone.attempt("sign_out")
        if self.has_provider:
            self.phone.provide_token(person)
            return
        if person is self.guest:
            tokens = {"access_token": person.token, "refresh_token": "none", "expires_in": 900}
            await self.phone.do("begin", tokens=tokens | {"user_id": person.user_id})
            return
        # A sign-in is not queued, so she repeats one that the scenario's short timeout has cut off.
        for _ in range(3):
            if (answer := await self.phone.attempt("sign_in", **self.phone.login)) != {"error": 0}:
                break
        assert "error" not in (answer or {}), answer

    async def mend_storage(self) -> None:
        """Let the client store what it has in memory, which no other process could know."""
        await self.phone.do("break_storage", how=None)
        await self.phone.do("flush")

    async def step(self, number: int, step: str) -> None:
        match step:
            case "record":
                self.positions += 1
                await self.phone.do(step, lon=HERE["lon"] + number / 1e6, lat=HERE["lat"])
            case "sos":
                self.presses[number] = step
                await self.phone.do(step, message=str(number))
            case "sos_elsewhere":
                self.presses[number] = step
                self.phone.elsewhere.call("raise_sos", alert_id=new_id(), message=str(number))
            case "answer":
                how = self.random.choice(["resolve", "cancel"])
                self.answers[number] = await self.phone.do(step, how=how)
            case "extend":
                self.deadline = minutes_ago(-100 - number)
                await self.phone.do(step, at=self.deadline)
            case "flush":
                await self.phone.do(step)
            case "offline":
                self.network.set("lost request")
            case "online":
                self.network.spoil(f"{self.seed} {number}")
            case "release":
                await self.network.release()
            case "expire":
                self.network.expire_tokens(self.random.choice([1, 1, 30]))
            case _:
                await self.trouble(number, step)

    async def trouble(self, number: int, step: str) -> None:
        """Play a step that concerns the phone more than its network."""
        match step:
            case "restart":
                await self.mend_storage()
                await self.phone.restart()
            case "break_storage":
                how = self.random.choice(["full", "closed", "damaged", "hanging"])
                await self.phone.do(step, how=how)
                await self.step(number, "sos")
            case "throttle":
                self.network.bytes_per_s = 8000
                self.positions += 200
                given = {"journey_id": self.walk, "points": backlog(200)}
                await self.phone.do("add", name="record_points", given=given)
            case "second_client":
                await self.mend_storage()
                self.presses[number] = "sos"
                given = {"alert_id": new_id(), "message": str(number), "raised_at": minutes_ago(0)}
                await self.phone.do("in_background", name="raise_sos", given=given)
            case "old_code":
                drill = self.phone.elsewhere.call("raise_drill")["alert_id"]
                self.network.set("lost request")
                self.code_at = number
                given = {"alert_id": drill, "code": "1111", "said_at": await self.phone.do("time")}
                await self.phone.do("add", name="resolve_alert", given=given)
                await self.step(number, "sos_elsewhere")
            case "lend":
                await self.change_account(self.guest)
                await self.phone.do("press", message="-1")
                await self.change_account(self.phone.elsewhere)

    async def judge(self) -> Counter[str]:
        """Check the promises, and return the counts of what has happened."""
        town = self.phone.town
        told = town.database.execute(_PRESSES, [self.phone.elsewhere.user_id]).fetchall()
        assert sorted(int(press[0]) for press in told) == [*self.presses], "each SOS arrives once"
        ended = [press[:3] for press in told if press[3]]
        for press in ended:
            assert self.is_answered(*press), f"a false all-clear has ended SOS {press[0]}"
        stored = "select count(*) from core.journey_points where journey_id = %s"
        assert town.one(stored, self.walk) == self.positions
        assert await self.phone.do("waiting") == []
        self.network.expire_tokens()  # So this call proves that the session can still be renewed.
        watch = await self.phone.do("call", name="my_watch", journey_id=self.walk)
        assert watch["state"] == "ended"
        if self.deadline:
            assert datetime.fromisoformat(watch["expected_at"]) == datetime.fromisoformat(
                self.deadline
            )
        await self.change_account(self.guest)
        await self.phone.recover()
        guests = town.database.execute(_PRESSES, [self.guest.user_id]).fetchall()
        assert [(press[0], press[3]) for press in guests] == [("-1", False)], "the guest's SOS"
        faults = Counter(fault for _, fault in self.network.log)
        return faults + Counter(sos=len(told) + 1, ended=len(ended), positions=self.positions)

    def is_answered(self, message: str, raised_at: datetime, news: int) -> bool:
        """Return whether she gave an all-clear after an SOS that she had pressed here, or seen."""
        if int(message) < self.code_at:
            return True
        later = [shown for number, shown in self.answers.items() if number > int(message)]
        if self.presses[int(message)] == "sos":
            return bool(later)
        return any(
            datetime.fromisoformat(shown["received_at"]) == raised_at and shown["news"] >= news
            for shown in filter(None, later)
        )


async def test_no_sos_or_position_is_lost_and_no_all_clear_is_false(new_phone: NewPhone) -> None:
    room, totals, failures = asyncio.Semaphore(12), {name: Counter() for name in APPS}, []

    async def play(language: str, seed: int) -> None:
        async with room, new_phone(language) as phone:
            scenario = Scenario(phone, seed)
            try:
                await scenario.play()
                totals[language].update(await scenario.judge())
            except (AssertionError, TimeoutError, ValueError) as failure:
                failures.append(f"{language}, seed {seed}: {failure!r}")

    await asyncio.gather(*(play(language, seed) for seed in SEEDS for language in APPS))
    print(*totals.items(), sep="\n")
    assert not failures, "\n".join(failures)
