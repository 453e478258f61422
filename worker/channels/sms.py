"""SMS through Twilio."""

import re
from datetime import UTC, datetime
from hashlib import sha256
from typing import Any

from worker.channels import Message, Sent
from worker.channels.twilio import PROVIDER, Account

_TOKEN = re.compile(r"#[A-Za-z0-9_-]{43}")
_LOST = frozenset({"undelivered", "failed", "canceled"})
"""Messages in these states are still in Twilio's list, but were not delivered."""
_ALERT_LASTS_S = 30 * 60
"""How long an alert's SMS may wait in Twilio's queue before it is dropped.

If it arrived later, the contact would mistake it for a new alert. Twilio reports the expiry, and
the message is then sent again with a current text.
"""
_SHORTEST_S, _LONGEST_S = 10, 36_000
"""Bounds for ValidityPeriod. Twilio accepts 1 s to 10 hours, and recommends more than 5 s."""


class Sms:
    """The client for Twilio's Messages API."""

    def __init__(self, account: Account) -> None:
        """Send through `account`."""
        self._account = account

    def send(self, message: Message) -> Sent:
        """Send the SMS. Raises TryAgainError or RefusedError."""
        form: dict[str, Any] = {"Body": message.text}
        if (callback := self._account.callback("status", message)) is not None:
            form["StatusCallback"] = callback
        if (seconds := valid_s(message)) is not None:
            form["ValidityPeriod"] = str(seconds)
        if message.is_alarm:
            # A surge of real alarms in one region looks like fraud to Twilio's filter.
            form["RiskCheck"] = "disable"
        return Sent(PROVIDER, self._account.make("Messages", message, form))

    def find(self, message: Message) -> Sent | None:
        """Look for an earlier attempt among Twilio's recent messages to this number.

        An SMS is recognised by the token in its link, which is unique to each attempt. Comparing
        the wording instead could mistake another alert's SMS for this one, and this alert would
        then never be sent. The wording is therefore compared only if the message has no link.
        Undelivered messages are ignored, because they must be sent again.
        """
        words = message.text.split()
        for entry in self._account.made("Messages", "messages", message):
            if entry.get("status") in _LOST or entry.get("sid") == message.failed_id:
                continue
            body = str(entry.get("body"))
            if message.links:
                is_ours = not message.links.isdisjoint(map(_digest, _TOKEN.findall(body)))
            else:
                is_ours = body.split() == words
            if is_ours:
                return Sent(PROVIDER, str(entry["sid"]))
        return None


def valid_s(message: Message) -> int | None:
    """Return how many seconds the SMS may wait in the provider's queue, or None for no limit."""
    if message.not_after is None:
        return _ALERT_LASTS_S if message.is_alarm else None
    left = (message.not_after - datetime.now(UTC)).total_seconds()
    return int(min(max(left, _SHORTEST_S), _LONGEST_S))


def _digest(token: str) -> str:
    return sha256(token[1:].encode()).hexdigest()
