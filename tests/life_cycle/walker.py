"""A walker with her contacts, her codes and a walk, and the ways in which her evening can begin."""

import json
from collections.abc import Callable, Iterator, Sequence
from datetime import timedelta
from functools import cache
from itertools import count
from typing import Any

from argon2 import PasswordHasher

from tests.life_cycle.town import Town

PASSWORD = "seven lamps on the quay"
CANCEL_CODE, DURESS_CODE, WRONG_CODE = "1111", "2222", "9999"
HER_WORDS = "He is following me"
LON, LAT = -1.99, 51.21
TRIP = {"from_lon": LON, "from_lat": LAT, "to_lon": LON + 0.02, "to_lat": LAT}
ROUTE = json.dumps({"type": "LineString", "coordinates": [[LON, LAT], [LON + 0.02, LAT]]})
CONTACTS = ("Mum", "Joe", "Ben")
"""Mum has a phone and an account, Joe has only a phone, and Ben has only a mailbox."""
_PHONES = ("Zoë", "Mum", "Joe", "Holder", "Invited")
_numbers = count(1)


@cache
def password_hash() -> str:
    return PasswordHasher(time_cost=2, memory_cost=19 * 1024, parallelism=1).hash(PASSWORD)


class Walker:
    """Zoë, who has three contacts, both codes, a tracker app, and a shared walk under way.

    The ids and addresses of two walkers differ only in `number`, so that they can be compared.
    """

    def __init__(
        self, town: Town, cancel: str = CANCEL_CODE, duress: str = DURESS_CODE, user_id: str = ""
    ) -> None:
        self.town, self.number, self._ids = town, next(_numbers), count(1)
        self.duress_code = duress
        self.user_id, self.mum_id, self.walk, self.next_walk = (self.new_id() for _ in range(4))
        self.user_id = user_id or self.user_id
        self.first_walk = self.walk
        self.ids: dict[str, str] = {}
        """The id or secret of the newest thing of each kind, by the name of its argument."""
        self.phone = self.address("Zoë")
        self.password = PASSWORD
        self._positions = count()
        town.database.execute(
            "insert into core.users (user_id, phone, phone_verified_at, password_hash, language)"
            " values (%s, %s, now(), %s, 'en')",
            [self.user_id, self.phone, password_hash()],
        )
        self.contacts = {name: self.new_id() for name in (*CONTACTS, "Invited", "Holder")}
        self.invitations = {name: self._invite(name) for name in (*CONTACTS, "Invited")}
        for name in CONTACTS:
            town.call("api.accept_contact", token=self.invitation(name))
        town.call("api.connect_messenger", token=self.invitation("Ben"), channel="ntfy")
        town.call("api.connect_contact", self.mum_id, token=self.invitation("Mum"))
        # `tests.pass` moves alerts into the past, where they must not overtake these invitations.
        town.database.execute(
            "update core.contacts set invited_at = invited_at - interval '2 years'"
            " where user_id = %s and state = 'accepted'",
            [self.user_id],
        )
        self.call("set_alert_settings", cancel_code=cancel, duress_code=duress)
        self.call("add_tracker", tracker_id=self.new_id(), name="Phone")
        started_at = (town.began - timedelta(minutes=5)).isoformat()
        self.call("start_journey", journey_id=self.walk, **TRIP, started_at=started_at)
        self.call("share_journey", journey_id=self.walk, show_route=True)
        # A link shows the path from its creation, which must not depend on the machine's speed.
        town.database.execute(
            "update core.journey_shares set created_at = %s where user_id = %s",
            [town.began - timedelta(seconds=2), self.user_id],
        )
        if "tasks.note_access_used" in town.functions:
            # The gateway records the first use in the background, at no predictable moment.
            town.call("tasks.note_access_used", p_kind="link", p_id=self.ids["share_id"])
        self.call("record_points", journey_id=self.walk, points=[self.position(), self.position()])

    def new_id(self) -> str:
        return f"{self.number:08x}-0000-7000-8000-{next(self._ids):012x}"

    def newest(self, key: str) -> str:
        """Return the newest id of this kind, or an unknown id if she has none."""
        return self.ids.get(key) or f"{self.number:08x}-0000-7000-8000-ffffffffffff"

    def address(self, name: str) -> str:
        if name in _PHONES:
            return f"+44207{_PHONES.index(name) + 946}{self.number:04}"
        return f"{name.lower()}.{self.number:04}@mail.example"

    def position(self) -> dict[str, Any]:
        """Return her next position, which is 0.7 m and half a second after the one before."""
        n = next(self._positions)
        at = self.town.began + timedelta(seconds=n / 2 - 1)
        lon = round(LON + n / 100_000, 5)
        return {"recorded_at": at.isoformat(), "lon": lon, "lat": LAT, "battery_pct": 60}

    def call(self, name: str, /, **arguments: Any) -> Any:
        """Call a function of schema `api` as the walker."""
        answer = self.town.call(f"api.{name}", self.user_id, **arguments)
        self.remember(answer)
        return answer

    def remember(self, answer: Any) -> None:
        """Keep the ids and secrets of an answer, as her app would."""
        if isinstance(answer, dict):
            for key, value in answer.items():
                if isinstance(value, str) and key.endswith(("_id", "key", "token", "link")):
                    self.ids[key] = value

    def _invite(self, name: str) -> dict[str, str]:
        address = self.address(name)
        given = {"contact_id": self.contacts[name], "name": name, "address": address}
        self.call(
            "add_contact", **given, channel="email" if "@" in address else "sms", from_name="Zoë"
        )
        return self.last_message(address)

    def last_message(self, address: str) -> dict[str, str]:
        """Return the parameters of the last code or invitation, even if it is not sent yet."""
        sent = [message["parameters"] for message in self.town.sent_to(address)]
        [queued] = self.town.column("select tests.sent(%s)", address)
        return next((one for one in [queued, *sent[::-1]] if one and "code" in one), {})

    def invitation(self, name: str) -> str:
        """Return the token in the link of a contact's invitation."""
        message = self.invitations.get(name) or self.last_message(self.address(name))
        return message.get("link", "#none").partition("#")[2]

    def link(self, name: str, page: str = "/alert", alert_id: str | None = None) -> str:
        """Return the token of the first link to this page, and this alert, that somebody got."""
        for message in self.town.sent_to(self.address(name)):
            link = message["parameters"].get("link") or ""
            if page in link and alert_id in (None, message["event"].get("alert_id")):
                return link.partition("#")[2]
        return "none"

    def undo_link(self) -> str:
        """Return the token of the last undo link that her phone got."""
        links = [one["parameters"].get("link") or "" for one in self.town.sent_to(self.phone)]
        return next((link[-43:] for link in links[::-1] if "/safety#" in link), "none")

    def delivery(self, name: str, channel: str) -> str:
        """Return the id of the last message or call that somebody got on this channel."""
        sent = [one for one in self.town.sent_to(self.address(name)) if one["channel"] == channel]
        return sent[-1]["idempotency_key"] if sent else self.newest("delivery_id")

    def sos(self, **more: Any) -> None:
        given = {"alert_id": self.new_id(), "lon": LON, "lat": LAT, "message": HER_WORDS}
        self.call("raise_sos", **given, **more)

    def watch(self, **settings: Any) -> None:
        self.call("watch_journey", journey_id=self.walk, route=ROUTE, tell_arrival=True, **settings)

    def watch_without_concern(self) -> None:
        due = (self.town.began + timedelta(hours=12)).isoformat()
        self.watch(expected_at=due, silence_after="12 hours", still_after=None)

    def miss_check_in(self, grace_s: int) -> None:
        self.watch(check_in_every="10 seconds", grace=f"{grace_s} seconds")

    def find_alarm(self) -> None:
        """Learn the id of the alert that the watch has raised."""
        self.ids["alert_id"] = self.call("my_watch", journey_id=self.walk)["alert_id"]

    def by_mum(self, name: str) -> Any:
        return self.town.call(f"api.{name}", self.mum_id, alert_id=self.ids["alert_id"])

    def cancel(self, code: str) -> None:
        self.call("cancel_sos", alert_id=self.ids["alert_id"], code=code)


Opening = Callable[[Walker], Iterator[None]]
"""The beginning of an evening. At its `yield`, 45 seconds pass and the workers run."""


def begin(town: Town, evenings: Sequence[tuple[Walker, Opening]]) -> None:
    """Play the openings of several walkers side by side, because they share the clock."""
    playing = [opening(walker) for walker, opening in evenings]
    for one in playing:
        next(one)
    # The town's clock also runs by itself, so skip only what a slow machine has not used up.
    start = town.now
    for second in (16, 22, 28, 45):
        town.wait(second - (town.now - start).total_seconds() // 1)
    for one in playing:
        next(one, None)


def walking(walker: Walker) -> Iterator[None]:
    walker.watch()
    yield


def planned(walker: Walker) -> Iterator[None]:
    walker.watch(starts_at=(walker.town.began + timedelta(hours=1)).isoformat())
    yield


def late(walker: Walker) -> Iterator[None]:
    walker.miss_check_in(grace_s=600)
    yield


def overdue(walker: Walker) -> Iterator[None]:
    walker.miss_check_in(grace_s=25)
    yield


def alarm_due(walker: Walker) -> Iterator[None]:
    walker.miss_check_in(grace_s=18)
    yield
    walker.town.call("tasks.sweep_journeys", p_now=walker.town.now + timedelta(seconds=19))


def silent_at_the_door(walker: Walker) -> Iterator[None]:
    def ago(seconds: int) -> str:
        return (walker.town.began - timedelta(seconds=seconds)).isoformat()

    walker.call("end_journey", journey_id=walker.walk)
    walk = {"journey_id": walker.next_walk}
    walker.call("start_journey", **walk, **{**TRIP, "to_lon": LON + 0.003}, started_at=ago(200))
    walker.call("watch_journey", **walk, silence_after="10 seconds", starts_at=ago(200))
    points = [
        {"recorded_at": ago(180 - 60 * n), "lon": LON + n / 1000, "lat": LAT} for n in range(4)
    ]
    walker.call("record_points", **walk, points=points)
    yield


def alarm(walker: Walker) -> Iterator[None]:
    walker.miss_check_in(grace_s=5)
    yield
    walker.find_alarm()


def alarm_closed_by_a_contact(walker: Walker) -> Iterator[None]:
    yield from alarm(walker)
    walker.by_mum("resolve_alert")


def countdown(walker: Walker) -> Iterator[None]:
    walker.watch_without_concern()
    yield
    walker.sos(countdown_s=60)


def sos(walker: Walker) -> Iterator[None]:
    walker.watch_without_concern()
    walker.sos()
    yield


def silent_sos_without_a_walk(walker: Walker) -> Iterator[None]:
    walker.call("end_journey", journey_id=walker.walk)
    walker.sos(silent=True)
    yield


def acknowledged(walker: Walker) -> Iterator[None]:
    yield from sos(walker)
    walker.by_mum("acknowledge_alert")


def hidden(walker: Walker) -> Iterator[None]:
    yield from sos(walker)
    walker.cancel(walker.duress_code)


def hidden_and_acknowledged(walker: Walker) -> Iterator[None]:
    walker.sos()
    walker.cancel(walker.duress_code)
    yield
    walker.by_mum("acknowledge_alert")


def hidden_and_closed_by_one_contact(walker: Walker) -> Iterator[None]:
    yield from hidden_and_acknowledged(walker)
    walker.by_mum("resolve_alert")


def locked_out(walker: Walker) -> Iterator[None]:
    yield from sos(walker)
    for _ in range(5):
        walker.cancel(WRONG_CODE)


def drill(walker: Walker) -> Iterator[None]:
    walker.call("raise_drill", alert_id=walker.new_id())
    yield


def nobody_to_tell(walker: Walker) -> Iterator[None]:
    for name in CONTACTS:
        walker.town.call("api.withdraw_contact", token=walker.invitation(name))
    yield from alarm(walker)
