"""Push notifications to native apps on Android and iOS, by Firebase Cloud Messaging (HTTP v1).

The only credentials are the service account's key file that the settings name. Nothing looks for
default credentials or a metadata server.
"""

import json
import re
import threading
import time
from http import HTTPStatus
from typing import Any

from common.providers.firebase import KeyFileError, read_account
from common.settings import Settings
from worker.channels import Message, Sent
from worker.channels.web_push import notification_content, time_to_live_s
from worker.outside.breakers import Service, turn
from worker.outside.errors import RefusedError, TakenLaterError, TryAgainError
from worker.outside.http import TOTAL_S, Answer, Outgoing

PROVIDER = "fcm"
_SERVICE = Service(PROVIDER)
_RENEW_BEFORE_S = 300
_INSTALLATION_ID = re.compile(r"[\w-]{22}")
"""A Firebase installation ID. A registration token is much longer."""
_QUOTA_WAIT_S = 60
"""The retry delay that Google's documentation asks for after a 429 response without Retry-After."""


class Fcm:
    """The FCM client. It is thread-safe."""

    def __init__(self, settings: Settings, outgoing: Outgoing) -> None:
        """Raises RefusedError if there is no usable key file."""
        if settings.fcm_service_account is None:
            raise RefusedError("channel not configured")
        try:
            self._account = read_account(settings.fcm_service_account)
        except KeyFileError as error:
            raise RefusedError(str(error)) from None
        self._url = self._account.send_url(settings.fcm_url)
        self._outgoing = outgoing
        self._lock = threading.Lock()
        self._access_token, self._renew_at = "", float("-inf")

    def send(self, message: Message) -> Sent:
        """Post the notification. Raises TryAgainError or RefusedError."""
        body = {"message": _fcm_message(message)}
        with turn(_SERVICE, within_s=TOTAL_S, is_alarm=message.is_alarm):
            until = time.monotonic() + TOTAL_S
            headers = {"Authorization": f"Bearer {self._token(until)}"}
            answer = self._outgoing.request(
                "POST", self._url, within_s=until - time.monotonic(), json=body, headers=headers
            )
            if answer.status == HTTPStatus.UNAUTHORIZED:
                self._renew_at = float("-inf")
            name = answer.json().get("name")
            if answer.status != HTTPStatus.OK or not isinstance(name, str):
                raise _failure(answer)
        return Sent(PROVIDER, name)

    def find(self, message: Message) -> Sent | None:
        """Return None, because FCM cannot look up sent messages. A duplicate is harmless, as it
        replaces the original notification on the phone.
        """
        return None

    def _token(self, until: float) -> str:
        """Return an OAuth access token, which all threads share. Raises TryAgainError."""
        if not self._lock.acquire(timeout=max(until - time.monotonic(), 0)):
            raise TryAgainError("timed out waiting for Firebase's access token")
        try:
            if time.monotonic() >= self._renew_at:
                self._renew_token(until)
            return self._access_token
        finally:
            self._lock.release()

    def _renew_token(self, until: float) -> None:
        """Exchange a signed JWT for an access token."""
        answer = self._outgoing.request(
            "POST",
            self._account.token_url,
            within_s=until - time.monotonic(),
            data=self._account.token_request(),
        )
        match answer.json():
            case {"access_token": str(token), "expires_in": int(seconds)}:
                self._access_token = token
                self._renew_at = time.monotonic() + seconds - _RENEW_BEFORE_S
            case _:
                reason = f"Firebase login failed, HTTP {answer.status}: check the service account"
                raise TryAgainError(reason, answer.retry_after_s)


def key_file_problem(settings: Settings) -> str | None:
    """Return the problem with the configured key file, or None if there is none."""
    if settings.fcm_service_account is not None:
        try:
            read_account(settings.fcm_service_account)
        except KeyFileError as error:
            return str(error)
    return None


def _fcm_message(message: Message) -> dict[str, Any]:
    """Build a message that wakes the phone and breaks through Focus mode on an iPhone."""
    # Reuse the Web Push payload. It is at most 2.6 kB, so it is within the 4 kB limit of FCM and
    # Apple's push service.
    content = json.loads(notification_content(message))
    notification = {name: content.pop(name) for name in ("title", "body")}
    data = content.pop("event", {}) | content
    ttl_s = time_to_live_s(message)
    android: dict[str, Any] = {"priority": "high", "ttl": f"{ttl_s}s"}
    aps: dict[str, Any] = {"sound": "default", "interruption-level": "time-sensitive"}
    shown = {}
    if message.keys.get("takes_data"):
        # For an offline Android phone, FCM keeps only the last notification, but all data messages.
        android["data"] = _as_strings(data | notification)
        aps["alert"] = notification
    else:
        shown["notification"] = notification
        android["notification"] = {
            "tag": message.idempotency_key,
            "channel_id": "alerts",
            "sound": "default",
        }
    return {
        "fid" if _INSTALLATION_ID.fullmatch(message.address) else "token": message.address,
        **shown,
        "data": _as_strings(data),
        "android": android,
        "apns": {
            "headers": {
                "apns-push-type": "alert",
                "apns-priority": "10",
                "apns-expiration": str(int(time.time()) + ttl_s),
                "apns-collapse-id": message.idempotency_key,
            },
            "payload": {"aps": aps},
        },
    }


def _as_strings(data: dict[str, Any]) -> dict[str, str]:
    """Encode the values that are no strings as JSON, because FCM accepts only strings."""
    return {
        name: value if isinstance(value, str) else json.dumps(value)
        for name, value in data.items()
        if value is not None
    }


def _failure(answer: Answer) -> Exception:
    """Return the exception for an error response from FCM.

    See https://firebase.google.com/docs/cloud-messaging/error-codes.
    """
    status, code, explanation = answer.status, None, ""
    match answer.json():
        case {"error": {"message": str(explanation), "details": list(details)}}:
            code = next(filter(None, map(_error_code, details)), None)
    reason = f"HTTP {status} {code}" if code else f"HTTP {status}"
    # Report the phone's registration token as invalid only if FCM says so explicitly. A 404 without
    # such an error code, or SENDER_ID_MISMATCH, can mean that the operator has configured the wrong
    # Firebase project, and that mistake must not unregister every phone.
    if code == "UNREGISTERED" or (
        code == "INVALID_ARGUMENT" and "registration token" in explanation
    ):
        return RefusedError("endpoint gone")
    if status == HTTPStatus.TOO_MANY_REQUESTS:
        # Delay only this message and not the whole channel, because FCM also has a quota per phone,
        # which may be the one that was exceeded.
        return TakenLaterError(reason, answer.retry_after_s or _QUOTA_WAIT_S)
    if code in ("SENDER_ID_MISMATCH", "THIRD_PARTY_AUTH_ERROR") or status in (400, 404):
        return RefusedError(reason)
    return TryAgainError(reason, answer.retry_after_s)


def _error_code(detail: object) -> str | None:
    match detail:
        case {"errorCode": str(code)} if code.isidentifier():
            return code[:40]
    return None
