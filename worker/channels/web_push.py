"""Web Push to browsers. The payload is encrypted, and the request is signed with VAPID."""

import json
import time
from datetime import UTC, datetime
from functools import lru_cache
from http import HTTPStatus
from operator import itemgetter
from typing import Any
from urllib.parse import urlsplit

import http_ece
from cryptography.hazmat.primitives.asymmetric import ec
from py_vapid import Vapid02
from py_vapid.utils import b64urldecode

from common.settings import Settings
from worker.channels import Message, Sent
from worker.channels.shortening import shortened
from worker.channels.webhook import host_of, raise_unless_taken
from worker.outside.breakers import Service, turn
from worker.outside.errors import RefusedError, TryAgainError
from worker.outside.http import TOTAL_S, Answer, Outgoing

PROVIDER = "web_push"
_SERVICE = Service(PROVIDER)
_LIFETIME_S = 12 * 3600
"""Lifetime of the VAPID signature. Push services accept at most a day."""
_RENEW_EVERY_S = 6 * 3600
"""Apple asks for a new signature at most once an hour."""
_TTL_S = 4 * 3600
"""How long a push service keeps a notification for a device that is offline."""
_MOST_BYTES = 2_744 - 103
"""The largest payload before encryption, which adds 103 bytes. We use the lowest limit of any push
service: Mozilla's 2,744 bytes for Firefox on Android (4,096 once encoded in base64).
"""
_SHORT_BYTES = 200
"""When a payload is too large, its texts (title, body and the walker's note) are shortened only if
they are longer than this many bytes.
"""


class WebPush:
    """The Web Push client."""

    def __init__(self, settings: Settings, outgoing: Outgoing) -> None:
        """Raises RefusedError if the VAPID key or contact is not set."""
        key, contact = settings.vapid_private_key, settings.vapid_contact
        if key is None or contact is None:
            raise RefusedError("channel not configured")
        self._vapid = Vapid02.from_string(key.get_secret_value())
        self._contact = contact
        self._outgoing = outgoing
        self._started_at = time.time()
        self._signature = lru_cache(64)(self._sign)

    def send(self, message: Message) -> Sent:
        """Post the notification. Raises TryAgainError, or RefusedError if it is rejected."""
        until = time.monotonic() + TOTAL_S
        answer = self._post(message, notification_content(message), TOTAL_S)
        if answer.status == HTTPStatus.REQUEST_ENTITY_TOO_LARGE:
            least = notification_content(message, has_event=False)
            answer = self._post(message, least, until - time.monotonic())
            raise_unless_taken(answer)
        return Sent(PROVIDER, answer.headers.get("location") or message.idempotency_key)

    def find(self, message: Message) -> Sent | None:
        """Return None, because push services cannot look up sent messages. The Topic header makes a
        retry replace a notification that is still pending.
        """
        return None

    def _sign(self, origin: str, _period: float) -> str:
        claims = {"aud": origin, "exp": int(time.time()) + _LIFETIME_S, "sub": self._contact}
        return str(self._vapid.sign(claims)["Authorization"])

    def _post(self, message: Message, content: bytes, within_s: float) -> Answer:
        """Post `content` and return the response, which is a 2xx or a 413. Other statuses raise."""
        parts = urlsplit(message.address)
        period = (time.time() - self._started_at) // _RENEW_EVERY_S
        headers = {
            "Authorization": self._signature(f"{parts.scheme}://{parts.netloc}", period),
            "Content-Encoding": "aes128gcm",
            "Content-Type": "application/octet-stream",
            "TTL": str(time_to_live_s(message)),
            "Urgency": "high" if message.is_alarm else "normal",
            # Every attempt has the same Topic, so that a retry replaces a notification that the
            # push service has not delivered yet.
            "Topic": message.idempotency_key.replace("-", "")[:32],
        }
        encrypted = _encrypted(message, content)
        host = host_of(message.address)
        with turn(_SERVICE, host, within_s=within_s, is_alarm=message.is_alarm):
            answer = self._outgoing.post_to_endpoint(
                message.address, encrypted, headers, within_s=within_s
            )
            if (
                answer.status == HTTPStatus.NOT_ACCEPTABLE
            ):  # Microsoft's service throttles with 406.
                reason = "the push service is throttling us (HTTP 406)"
                raise TryAgainError(reason, answer.retry_after_s, is_limit=True)
            if answer.status != HTTPStatus.REQUEST_ENTITY_TOO_LARGE:
                raise_unless_taken(answer)
        return answer


def time_to_live_s(message: Message) -> int:
    """Return how long a push service may keep the message, which is at most until it expires."""
    if message.not_after is None:
        return _TTL_S
    return max(min(_TTL_S, int((message.not_after - datetime.now(UTC)).total_seconds())), 0)


def notification_content(message: Message, *, has_event: bool = True) -> bytes:
    """Return the JSON payload with `title`, `body`, `id` and `event`.

    If `has_event` is false, the event is left out except for its `link`. If the payload is too
    large, its longest texts are shortened by cutting out their middle. The longest text is usually
    the walker's note, in `event["message"]`.
    """
    event = dict(message.event)
    payload: dict[str, Any] = {
        "title": message.subject,
        "body": message.text,
        "id": message.idempotency_key,
    }
    if has_event:
        payload["event"] = event
    elif "link" in event:
        payload["link"] = event["link"]
    while True:
        content = json.dumps(payload, ensure_ascii=False, separators=(",", ":")).encode()
        excess = len(content) - _MOST_BYTES
        if excess <= 0:
            return content
        texts = [(payload, "title"), (payload, "body")]
        if has_event and event.get("message"):
            texts.append((event, "message"))
        size, holder, name = max(
            ((len(holder[name].encode()), holder, name) for holder, name in texts),
            key=itemgetter(0),
        )
        if size <= _SHORT_BYTES:
            return notification_content(message, has_event=False) if has_event else content
        holder[name] = shortened(holder[name], max(size - excess, size // 2))


def _encrypted(message: Message, content: bytes) -> bytes:
    """Encrypt `content` for the browser as RFC 8291 says, with a new key for each message."""
    ours = ec.generate_private_key(ec.SECP256R1())
    try:
        theirs, secret = (b64urldecode(message.keys[name].encode()) for name in ("p256dh", "auth"))
        return bytes(http_ece.encrypt(content, private_key=ours, dh=theirs, auth_secret=secret))
    except http_ece.ECEException, ValueError, LookupError:
        raise RefusedError("the browser's push keys are invalid: it must subscribe again") from None
