"""An alert whose SMS has been sent, and the signed callbacks with which Twilio answers it."""

import uuid
from typing import Any

import httpx
import psycopg

from tests.fixtures.twilio import TOKEN
from tests.fixtures.webhooks import signature
from tests.support.serving import bearer

PUBLIC = "https://walks.example/app"
_SECOND_TIER = """
select core.queue_deliveries(core.apply_alert_event(a, 'tier_due', 'time', '{"tier": 2}'))
from core.alerts as a where alert_id = %s and tier < 2
"""


class Alert:
    """An SOS alert whose only contact has been sent an SMS."""

    def __init__(
        self,
        client: httpx.Client,
        database: psycopg.Connection,
        language: str = "de",
        chat: int | None = None,
        **how: Any,
    ) -> None:
        """With `chat`, the contact gets the alert in that Telegram chat too."""
        self.client, self.database = client, database
        self.user_id = str(user_id := uuid.uuid4())
        self.walker = bearer(sub=self.user_id)
        self.number = f"+4420{uuid.uuid4().int % 10**8:08}"
        self.alert_id, contact_id = str(uuid.uuid4()), uuid.uuid4()
        database.execute(
            "insert into core.contacts (contact_id, user_id, name, from_name, channel, address,"
            " language, priority, state) values"
            " (%s, %s, 'Mum', 'Zoë', 'sms', %s, %s, 1, 'accepted')",
            [contact_id, user_id, self.number, language],
        )
        if chat is not None:
            database.execute(
                "insert into core.contact_messengers values (%s, %s, 'telegram', %s, %s, %s, %s)",
                [contact_id, self.number, user_id, language, self.alert_id, str(chat)],
            )
        body = {"alert_id": self.alert_id, "lon": -0.12776, "lat": 51.50735, "message": "<b>hi"}
        raised = client.post("/rpc/raise_sos", json={**body, **how}, headers=self.walker)
        assert raised.status_code == 200, raised.text
        self.sid = "SM" + uuid.uuid4().hex
        self.link = self.send()["parameters"]["link"]
        if chat is not None:
            self.claim("telegram")

    def send(self, channel: str = "sms") -> dict[str, Any]:
        """Claim the delivery and record it as sent, as a worker does. Return the claim."""
        claim: dict[str, Any] = self.claim(channel)
        assert self._row("select tasks.note_sent(%s, 'twilio', %s)", claim["claim_id"], self.sid)
        return claim

    def claim(self, channel: str) -> Any:
        """Claim the delivery as a worker does, without recording an outcome yet."""
        self.database.execute(
            "update core.alert_deliveries set next_attempt_at = now() where delivery_id = %s",
            [self.delivery(channel)],
        )
        return self._row("select tasks.claim_delivery(%s)", self.delivery(channel))

    def _row(self, query: str, *arguments: Any) -> Any:
        return self.database.execute(query, arguments).fetchone()[0]

    def delivery(self, channel: str) -> uuid.UUID:
        if channel == "voice":
            self.database.execute(_SECOND_TIER, [self.alert_id])
        query = (
            "select delivery_id from core.alert_deliveries"
            " where alert_id = %s and channel = %s order by tier limit 1"
        )
        return self._row(query, self.alert_id, channel)

    def delivery_state(self, channel: str = "sms") -> str:
        query = "select state from core.alert_deliveries where delivery_id = %s"
        return self._row(query, self.delivery(channel))

    def shown(self, channel: str) -> dict[str, Any]:
        """Return the channel's delivery as the walker sees it in `alert_status`."""
        answer = self.client.post(
            "/rpc/alert_status", json={"alert_id": self.alert_id}, headers=self.walker
        )
        [recipient] = answer.json()["recipients"]
        return next(each for each in recipient["deliveries"] if each["channel"] == channel)

    def state(self) -> str:
        return self._row("select state from core.alerts where alert_id = %s", self.alert_id)

    def events(self) -> list[str]:
        query = "select array_agg(event order by number) from core.alert_events where alert_id = %s"
        return self._row(query, self.alert_id)

    def reply(self, text: str, **others: str) -> httpx.Response:
        form = {"MessageSid": "SM1", "From": self.number, "To": "+15005550006", "Body": text}
        return signed(self.client, "/callbacks/twilio/sms", {**form, **others})

    def press(self, digits: str) -> httpx.Response:
        path = f"/callbacks/twilio/voice?id={self.delivery('voice')}"
        return signed(self.client, path, {"CallSid": "CA1", "Digits": digits})

    def status(self, status: str, of: object = "x", **others: str) -> httpx.Response:
        form = {"MessageSid": self.sid, "MessageStatus": status, "To": self.number, **others}
        return signed(self.client, f"/callbacks/twilio/status?id={of}", form)

    def called(self, **what: str) -> httpx.Response:
        """Send Twilio's status callback for the voice call."""
        form = {"CallSid": self.sid, "To": self.number, **what}
        path = f"/callbacks/twilio/status?id={self.delivery('voice')}"
        return signed(self.client, path, form)


def signed(client: httpx.Client, path: str, form: dict[str, str], **how: str) -> httpx.Response:
    """Post a form with Twilio's signature, which covers the public URL and not the local one."""
    known = signature(how.get("token", TOKEN), how.get("url", PUBLIC + path), form)
    return client.post(path, data=form, headers={"X-Twilio-Signature": known})
