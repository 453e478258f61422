"""The course of an evening: its agenda, the network and the workers."""

import heapq
import math
import re
from collections.abc import Callable
from itertools import count
from random import Random
from typing import Any

from tests.evenings.provider import Provider
from tests.evenings.record import Fact, Message, Record
from tests.evenings.server import Server
from tests.life_cycle.walker import LAT, LON
from worker.channels import texts

_METRES = 111_195
_EAST = _METRES * math.cos(math.radians(LAT))


def degrees(place: complex) -> dict[str, float]:
    """Convert a place, in metres east and north of home, to a position."""
    return {"lon": LON + place.real / _EAST, "lat": LAT + place.imag / _METRES}


def token_in(text: str) -> str:
    """Return the token of the link in a message, if it has one."""
    return "".join(re.findall(r"#([\w-]{43})", text)[:1])


class Evening:
    def __init__(self, server: Server) -> None:
        server.clear()
        self.server, self.record = server, Record()
        self.owners: dict[str, str] = {}
        """Maps each address to the name of the person who reads it."""
        self.on_message: list[Callable[[Message], Any]] = []
        self._alerts: dict[str, str] = {}
        """The record's names for the alerts that a cry has reopened."""
        self._agenda: list[tuple[float, int, Callable[[], Any]]] = []
        self._numbers = count(1)
        self._off_until, self._work_at = -math.inf, math.inf
        self.provider = Provider(self, self._deliver)

    @property
    def now(self) -> float:
        return self.server.now

    @property
    def is_online(self) -> bool:
        return self.now >= self._off_until

    def new_id(self) -> str:
        return f"00000000-0000-7000-8000-{next(self._numbers):012x}"

    def choose(self, words: tuple[str, ...]) -> str:
        """Choose by the time alone, so that leaving out another step changes no words."""
        return Random(int(self.now)).choice(words)

    def note_if_reopened(self, about: str, alert: str) -> None:
        """Add a + to the name of an open alert that had ended. The judge expects one end each."""
        if self.record.ended_at(about, name := self._name_of(alert)) < math.inf:
            self._alerts[alert] = f"{name}+"

    def _name_of(self, alert: str) -> str:
        return self._alerts.get(alert.rstrip("+"), alert)

    def note(self, kind: str, about: str, **details: Any) -> Fact:
        if details.get("alert"):
            details["alert"] = self._name_of(details["alert"])
        self.record.facts.append(Fact(**{"kind": kind, "about": about, "at": self.now, **details}))
        return self.record.facts[-1]

    def plan(self, at: float, action: Callable[[], Any]) -> None:
        heapq.heappush(self._agenda, (at, next(self._numbers), action))

    def last_until(self, at: float) -> None:
        self.record.until = max(self.record.until, at)

    def send(self, call: Callable[[], Any], late: float = 0, again_after: int = 0) -> None:
        """Let a call reach the server. If that is off, the sender retries until it is back."""

        def arrive() -> None:
            if self.is_online:
                call()
                self._work_at = min(self._work_at, self.now + 0.3)
            else:
                self.plan(self._off_until + 30, arrive)

        self.record.has_late_calls |= late > 2
        self.record.has_repeated_calls |= again_after > 0
        self.plan(self.now + late, arrive)
        if again_after:
            self.plan(self.now + late + again_after, arrive)

    def is_off(self, seconds: int = 100) -> None:
        self._off_until = self.now + seconds
        self.record.add_delay(self.now, self._off_until + 90)
        self.last_until(self._off_until + 200)

    def waits(self) -> None:
        """Do nothing. The evening lasts until its last step."""

    def run(self) -> None:
        while True:
            work_at = max(self._work_at, self._off_until)
            at = min(work_at, self._agenda[0][0] if self._agenda else math.inf)
            if at > self.record.until:
                return
            self.server.now = max(self.now, at)
            if at < work_at:
                heapq.heappop(self._agenda)[2]()
            else:
                sent, self._work_at = self.server.work(self.provider.is_up)
                for claim in sent:
                    if alert := claim["event"].get("alert_id"):
                        claim["event"]["alert_id"] = self._name_of(alert)
                    self.provider.take(claim)

    def _deliver(self, claim: dict[str, Any]) -> None:
        to, given = self.owners[claim["address"]], claim["parameters"]
        place = given.get("lon") and complex(
            (given["lon"] - LON) * _EAST, (given["lat"] - LAT) * _METRES
        )
        _, text, _ = texts.message(claim["text"], given, claim["channel"], claim["language"])
        is_messenger = claim["channel"] in ("telegram", "ntfy")  # These have the link in a button.
        self.record.messages.append(
            Message(
                self.now, to, given.get("from_name", to), claim["template"], claim["channel"],
                alert=claim["event"].get("alert_id"),
                token=token_in(given["link"] if is_messenger else text), text=text,
                place=place,
                key=claim["idempotency_key"],
                says_at=given.get("raised_at") and self.server.seconds(given["raised_at"]),
            )
        )  # fmt: skip
        for react in self.on_message:
            react(self.record.messages[-1])
