"""A walker and her contact, who call the API without a client."""

from collections.abc import Mapping
from functools import cached_property
from typing import Any

import httpx

from ops.servers.identity import NOBODY
from tests.contract.story import minutes_ago, new_id
from tests.support.served_town import Town
from tests.support.serving import bearer

TRIP = {"from_lon": -77.03, "from_lat": 38.9, "to_lon": -77.028, "to_lat": 38.901}
HERE = {"lon": TRIP["from_lon"], "lat": TRIP["from_lat"]}
_WARNING_LINK = """
insert into core.check_in_links (digest, user_id, journey_id, expires_at)
values (sha256(%s), %s, %s, now() + interval '1 hour')
"""
_ALERT_LINK = """
select tasks.claim_delivery(delivery_id) -> 'parameters' ->> 'link' from core.alert_deliveries
where alert_id = %s and contact_id = %s and channel = 'email' order by tier limit 1
"""


def backlog(count: int) -> list[dict[str, Any]]:
    """Return a position for each of the last `count` seconds."""
    return [{**HERE, "recorded_at": minutes_ago(n / 60)} for n in range(count, 0, -1)]


class Cast:
    """Each property creates its object when it is first used, and returns the naming arguments."""

    def __init__(self, town: Town, user_id: str | None = None) -> None:
        self.town, self.user_id, self.id = town, user_id or new_id(), new_id()
        self.her, self.him = bearer(sub=self.user_id), bearer(sub=new_id())
        self.operator = bearer("web_operator", sub=new_id())

    @property
    def token(self) -> str:
        return self.her["Authorization"].removeprefix("Bearer ")

    def post(self, name: str, given: object, headers: Mapping[str, str]) -> httpx.Response:
        url = self.town.api.rpc(name)
        return httpx.post(url, json=given, headers=headers, verify=NOBODY, timeout=30)

    def call(self, name: str, /, **given: object) -> Any:
        """Call a function that must succeed, as the walker."""
        answer = self.post(name, given, self.her)
        assert answer.is_success, answer.text
        return answer.json() if answer.content else None

    def press(self) -> dict[str, str]:
        given = {"alert_id": new_id()}
        self.call("raise_sos", **given, raised_at=minutes_ago(0))
        return given

    def new_contact(self, name: str = "Sam") -> dict[str, str]:
        address = {"channel": "email", "address": f"{new_id()}@mail.example"}
        return {"contact_id": self.id, "name": name, "from_name": "Robin", **address}

    def befriend(self, contact: dict[str, str]) -> dict[str, str]:
        """Add a contact who accepts, and return the token of their invitation."""
        self.call("add_contact", **contact)
        query = "select parameters ->> 'link' from core.outbound_messages where address = %s"
        link = {"token": self.town.one(query, contact["address"]).partition("#")[2]}
        self.post("accept_contact", link, {}).raise_for_status()
        return link

    def link_to(self, alert: dict[str, str], contact_id: str) -> dict[str, str]:
        return {
            "token": self.town.one(_ALERT_LINK, alert["alert_id"], contact_id).partition("#")[2]
        }

    @cached_property
    def invitation(self) -> dict[str, str]:
        link = self.befriend(self.new_contact())
        self.post("connect_contact", link, self.him).raise_for_status()
        return link

    @cached_property
    def walk(self) -> dict[str, str]:
        self.call("start_journey", journey_id=self.id, **TRIP)
        self.call("watch_journey", journey_id=self.id)
        return {"journey_id": self.id}

    @cached_property
    def alert(self) -> dict[str, str]:
        assert self.invitation
        return self.press()

    @cached_property
    def warning(self) -> dict[str, str]:
        self.town.database.execute(
            _WARNING_LINK, [self.id.encode(), self.user_id, self.walk["journey_id"]]
        )
        return {"token": self.id}
