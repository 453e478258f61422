"""The ntfy channel, which publishes to a contact's topic: https://docs.ntfy.sh/publish/."""

import json
import logging
from typing import Any
from urllib.parse import urlsplit

from common.settings import Settings
from worker.channels import Message, Sent
from worker.outside.breakers import Service, turn
from worker.outside.errors import RefusedError, TryAgainError
from worker.outside.http import TOTAL_S, Answer, Outgoing

PROVIDER = "ntfy"
_SERVICE = Service(PROVIDER)
_LOG = logging.getLogger("saferoute.worker")
_USUAL, _URGENT = 3, 5
"""Priorities. At 5, the phone rings and vibrates for a long time."""


class Ntfy:
    """The client of one ntfy server."""

    def __init__(self, settings: Settings, outgoing: Outgoing) -> None:
        """Raises RefusedError if no server is set."""
        if settings.ntfy_url is None:
            raise RefusedError("channel not configured")
        self._url = settings.ntfy_url.get_secret_value().rstrip("/")
        self._outgoing = outgoing

    def connect_url(self) -> str:
        """Return the URL under which topics are read, without our login."""
        parts = urlsplit(self._url)
        return parts._replace(netloc=parts.netloc.rpartition("@")[2]).geturl() + "/"

    def send(self, message: Message) -> Sent:
        """Publish the message. Raises TryAgainError."""
        button, link = message.keys.get("button"), message.event.get("link")
        content: dict[str, Any] = {
            "topic": message.address,
            "title": message.subject,
            "message": message.text,
            "priority": _URGENT if button else _USUAL,
        }
        if link:
            content["click"] = link
        if link and button:
            site, _, token = link.rpartition("/alert#")
            action = {
                "action": "http",
                "label": button,
                "url": f"{site}/rpc/acknowledge_by_link",
                "headers": {"Content-Type": "application/json"},
                "body": json.dumps({"token": token}),
            }
            content["actions"] = [action]
        with turn(_SERVICE, within_s=TOTAL_S, is_alarm=message.is_alarm):
            answer = self._outgoing.request("POST", f"{self._url}/", json=content)
            if answer.status != 200 or "id" not in answer.json():
                raise _error(answer)
        return Sent(PROVIDER, str(answer.json()["id"]))

    def find(self, message: Message) -> Sent | None:
        """Return None. A second notification costs nothing, so a retry does not look first."""
        return None


def _error(answer: Answer) -> TryAgainError:
    """Map a response to an error. None is final, because a topic cannot be wrong or blocked."""
    reason = f"ntfy answered HTTP {answer.status}"
    if answer.status == 429 or answer.status >= 500:
        return TryAgainError(reason, answer.retry_after_s, is_limit=answer.status == 429)
    reason += " and took no message: check the address and the login in SAFEROUTE_NTFY_URL"
    _LOG.error("[ntfy.account_problem] %s", reason)
    return TryAgainError(reason, is_account_problem=True)
