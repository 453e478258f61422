"""A small client for the parts of Twilio's REST API that SMS and calls need.

We do not use the `twilio` package. It adds 51 MB and 776 modules for two requests, four TwiML tags
and one signature, and its timeouts apply per socket operation instead of per request.
"""

import logging
import time
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager
from datetime import UTC, datetime, timedelta
from email.utils import parsedate_to_datetime
from typing import Any
from urllib.parse import quote

from common.providers import twilio_codes
from common.providers.twilio import REPEATED
from common.settings import Settings
from worker.channels import HURRIED_S, Message
from worker.channels.sms_parts import parts_of
from worker.outside.breakers import Service, turn
from worker.outside.errors import (
    BlockedError,
    DeadAddressError,
    HeldBackError,
    RefusedError,
    TakenLaterError,
    TryAgainError,
    UnavailableError,
)
from worker.outside.http import TOTAL_S, Answer, Outgoing

PROVIDER = "twilio"
_LOG = logging.getLogger("saferoute.worker")
_SEND_S, _FIND_S = 5.5, 2.0
"""Timeouts for sending a message and for looking one up. A retry does both and also waits for the
rate limiter, and all of that must fit into a delivery's lease of 10 s.
"""
_ALARM_SHARE = 0.75
"""The share of the requests per second that is reserved for alerts."""
_ALERT_WAIT_S = 0.25
"""How long an alert waits for the rate limiter. Other messages are requeued at once."""
_PARTS = Service("alerts_number", per_second=0.5, burst=30)
"""The rate limit, in SMS parts, for verification codes and invitations that are sent from the same
number as alerts.

An ordinary number sends one part per second, and these messages may use half of that. Twilio sends
a number's messages in order, so an alert must wait for those queued before it. Limiting a burst to
30 parts limits that wait to 30 s.
"""
_CLOCK_SKEW = timedelta(seconds=30)
"""The clock skew that we allow between Twilio and us."""
_NEWEST = 50
"""How many of the most recent messages to a number are searched for an earlier attempt.

This is enough, because one alert sends fewer messages than this to the same number.
"""
_PAGE = 20
"""The number of inbound SMS to request per page.

Even 20 texts of the greatest length, with every character escaped in the JSON, fit within the
response size limit of `Outgoing`.
"""
_MOST_PAGES = 500
"""The page limit when listing inbound SMS, as a guard against endless pagination. Even the backlog
after an outage of several hours needs fewer pages.
"""

_PERMISSION_DENIED = 20003
"""Twilio's error code for wrong credentials or a suspended account. Every request then fails, so
the circuit breaker treats it as an outage of Twilio.
"""


class _WrongSenderError(TakenLaterError):
    """The sender cannot reach the recipient's country."""


class Account:
    """Our Twilio account: its credentials, senders and rate limits."""

    def __init__(self, settings: Settings, outgoing: Outgoing) -> None:
        """Raises RefusedError if the account SID or the auth token is not set."""
        account, token = settings.twilio_account_sid, settings.twilio_auth_token
        if not (account and token):
            raise RefusedError("channel not configured")
        self._url = settings.twilio_url.rstrip("/")
        self._path = f"/2010-04-01/Accounts/{account}"
        self._credentials = (account, token.get_secret_value())
        self._public_url = settings.public_url
        self._outgoing = outgoing
        alarms = max(1, round(settings.twilio_per_second * _ALARM_SHARE))
        others = max(1, settings.twilio_per_second - alarms)
        self._alarms = Service.of_quota(PROVIDER, alarms, 1)
        self._others = Service.of_quota(PROVIDER, others, 1)
        self._alerts = settings.twilio_number
        self._codes = settings.twilio_codes_number or settings.twilio_number
        self._calls = settings.twilio_voice_number or settings.twilio_number

    def make(self, resource: str, message: Message, form: Mapping[str, Any]) -> str:
        """Create an SMS or a voice call, and return its SID. Raises TryAgainError or
        RefusedError.
        """
        sender = self._sender(resource, message)
        other = self._instead_of(sender)
        if other is not None and self._is_abroad(message.address):
            sender, other = other, sender
        within_s = HURRIED_S if message.is_hurried else _SEND_S
        until = time.monotonic() + within_s
        try:
            return self._make(resource, message, form, sender, within_s)
        except _WrongSenderError:
            # We only guess the short code's country, so Twilio has the last word.
            if other is None:
                raise
        return self._make(resource, message, form, other, until - time.monotonic())

    def _instead_of(self, sender: str) -> str | None:
        """Return the sender that replaces a short code abroad, or None if there is none."""
        if not _is_short_code(sender):
            return None
        own = (self._alerts, self._codes, self._calls)
        return next((each for each in own if each and not _is_short_code(each)), None)

    def _is_abroad(self, number: str) -> bool:
        """Return whether `number` is outside the country of our other sender of SMS. A short code
        works in one country, and does not show which.
        """
        own = (self._alerts, self._codes)
        homes = {twilio_codes.region_of(each) for each in own if each} - {None}
        return bool(homes) and twilio_codes.region_of(number) not in homes

    def _make(
        self, resource: str, message: Message, form: Mapping[str, Any], sender: str, within_s: float
    ) -> str:
        with self._turn(
            within_s,
            is_alarm=message.is_alarm,
            is_call=message.is_call,
            may_be_trial=not message.is_hurried,
        ):
            if not message.is_alarm and sender == self._alerts and not _is_short_code(sender):
                _keep_number_free(parts_of(message.text))
            answer = self._outgoing.request(
                "POST",
                f"{self._url}{self._path}/{resource}.json",
                within_s=within_s,
                data={
                    "To": message.address,
                    "MessagingServiceSid" if _is_service(sender) else "From": sender,
                    **form,
                },
                auth=self._credentials,
                # Twilio ignores this header today, but a proxy in between may honour it.
                headers={"Idempotency-Key": f'"{message.idempotency_key}"'},
            )
            if answer.json().get("code") == twilio_codes.BLOCKED:
                raise BlockedError(f"twilio: error {twilio_codes.BLOCKED}", sender)
            if answer.status not in (200, 201):
                problem = twilio_codes.account_problem(answer.json().get("code"), message.address)
                if problem is not None:
                    _LOG.error("[twilio.account_problem] Could not deliver a message: %s", problem)
                    # This problem with our account may affect only one country or sender. Raise an
                    # error that does not trip the circuit breaker, so that other messages are still
                    # sent.
                    is_sender = answer.json().get("code") in twilio_codes.WRONG_SENDER
                    raise (_WrongSenderError if is_sender else TakenLaterError)(
                        problem, twilio_codes.ACCOUNT_RETRY_S, is_account_problem=True
                    )
                raise _error(answer)
            sid = answer.json().get("sid")
            if not isinstance(sid, str):
                raise TryAgainError("twilio: the response lacks the message's id (sid)")
        return sid

    def made(self, resource: str, key: str, message: Message) -> list[Mapping[str, Any]]:
        """List our SMS or voice calls to `message.address` that Twilio has created since the
        message became due, newest first.
        """
        with self._turn(
            _FIND_S,
            is_alarm=message.is_alarm,
            is_call=message.is_call,
            is_read_only=True,
            may_be_trial=not message.is_hurried,
        ):
            answer = self._outgoing.request(
                "GET",
                f"{self._url}{self._path}/{resource}.json",
                within_s=_FIND_S,
                # Do not filter by sender. A Twilio Messaging Service chooses the sender's number
                # itself, and our configured sender may have changed since the earlier attempt.
                params={"To": message.address, "PageSize": str(_NEWEST)},
                auth=self._credentials,
            )
            if answer.status != 200:
                raise _error(answer)
            entries = answer.json().get(key)
            if not isinstance(entries, list):
                raise TryAgainError(f"twilio: the response lacks the list of {key}")
        since = message.queued_at - _CLOCK_SKEW
        return [
            entry
            for entry in entries
            if (at := _time(entry.get("date_created"))) is None or at >= since
        ]

    def received(self, since: datetime) -> list[tuple[datetime, Mapping[str, Any]]]:
        """List the SMS that our numbers received since `since`, as (time, entry), oldest first.

        Raises TryAgainError.
        """
        numbers: set[str | None] = {self._alerts, self._codes} - {None}
        if any(number and _is_service(number) for number in numbers):
            # A Twilio Messaging Service is a pool of numbers that we do not know, so list all
            # messages of the account.
            numbers = {None}
        found = [
            (at, entry)
            for number in numbers
            for entry in self._sent_to(number, since)
            if entry.get("direction") == "inbound"
            and (at := _time(entry.get("date_sent") or entry.get("date_created"))) is not None
        ]
        return sorted(found, key=lambda each: each[0])

    def _sent_to(self, number: str | None, since: datetime) -> Iterator[Mapping[str, Any]]:
        path = f"{self._path}/Messages.json"
        query = {"DateSent>": f"{since.astimezone(UTC):%Y-%m-%dT%H:%M:%SZ}", "PageSize": str(_PAGE)}
        if number is not None:
            query["To"] = number
        for _ in range(_MOST_PAGES):
            with self._turn(TOTAL_S, is_alarm=True, is_read_only=True):
                answer = self._outgoing.request(
                    "GET", f"{self._url}{path}", params=query or None, auth=self._credentials
                )
                page = answer.json()
                entries = page.get("messages")
                if answer.status != 200 or not isinstance(entries, list):
                    reason = f"twilio: could not list the received SMS, HTTP {answer.status}"
                    raise TryAgainError(reason, is_limit=answer.status == 429)
            yield from (entry for entry in entries if isinstance(entry, dict))
            # Clear the query parameters, because `next_page_uri` already contains them.
            path, query = str(page.get("next_page_uri")), {}
            if not path.startswith("/"):
                return

    def _turn(
        self,
        within_s: float,
        *,
        is_alarm: bool,
        is_call: bool = False,
        is_read_only: bool = False,
        may_be_trial: bool = True,
    ) -> AbstractContextManager[None]:
        return turn(
            self._alarms if is_alarm else self._others,
            within_s=within_s,
            is_alarm=is_alarm,
            is_call=is_call,
            is_read_only=is_read_only,
            max_wait_s=_ALERT_WAIT_S if is_alarm else 0,
            may_be_trial=may_be_trial,
        )

    def callback(self, path: str, message: Message) -> str | None:
        """Return the callback URL to which Twilio should post events about this message.

        Return None if we have no public URL, or if the message is not an alarm, because nothing
        uses the status of other messages.
        """
        if self._public_url is None or not message.is_alarm:
            return None
        key = quote(message.idempotency_key)
        return f"{self._public_url}/callbacks/twilio/{path}?id={key}{REPEATED}"

    def _sender(self, resource: str, message: Message) -> str:
        """Return the sender for this message. Raises RefusedError if none is configured."""
        if resource == "Calls":
            if self._calls and not self._calls.startswith("+"):
                raise RefusedError("no number to call from: set SAFEROUTE_TWILIO_VOICE_NUMBER")
            sender = self._calls
        else:
            sender = self._alerts if message.is_alarm else self._codes
        if not sender:
            raise RefusedError("channel not configured")
        return sender


def lacking(settings: Settings) -> list[str]:
    """Return a warning for each missing Twilio setting, unless Twilio is not set up at all."""
    account = {
        "SAFEROUTE_TWILIO_ACCOUNT_SID": settings.twilio_account_sid,
        "SAFEROUTE_TWILIO_AUTH_TOKEN": settings.twilio_auth_token,
    }
    caller = settings.twilio_voice_number or settings.twilio_number or ""
    if not any([*account.values(), caller, settings.twilio_codes_number]):
        return []
    found = [
        f"{name} is not set, so Twilio sends no SMS and makes no calls"
        for name, value in account.items()
        if not value
    ]
    if not settings.twilio_number:
        found.append("SAFEROUTE_TWILIO_NUMBER is not set, so Twilio sends no SMS about alerts")
    if not caller.startswith("+"):
        found.append("SAFEROUTE_TWILIO_VOICE_NUMBER is not set, so Twilio makes no calls")
    return found


def _is_service(sender: str) -> bool:
    return sender.startswith("MG")


def _is_short_code(sender: str) -> bool:
    """Return whether the sender is a short code, which sends 100 SMS a second instead of one."""
    return sender.isdigit()


def _keep_number_free(parts: int) -> None:
    """Count `parts` SMS parts of a non-alarm message against the rate limit `_PARTS`.

    Raises HeldBackError if the limit is reached, so that the number stays free for alerts.
    """
    try:
        with turn(_PARTS, within_s=0, cost=parts):
            pass
    except HeldBackError as error:
        raise HeldBackError(
            "the SMS is postponed, to keep the Twilio number free for alerts", error.retry_after_s
        ) from None


def _error(answer: Answer) -> TryAgainError | RefusedError:
    """Map an error response to an exception.

    Only Twilio's code is reported, because its message contains the phone number.
    """
    code = answer.json().get("code")
    reason = f"twilio: error {code}" if isinstance(code, int) else f"twilio: HTTP {answer.status}"
    if code == _PERMISSION_DENIED:
        remedy = "the credentials are wrong, or the account has no credit: correct them, or add it"
        return TryAgainError(f"{reason}: {remedy}", is_account_problem=True)
    if answer.status in (500, 502, 503):
        return UnavailableError(reason, answer.retry_after_s)
    # 401 and 403 are retried too: they mean wrong settings or a closed account, which an operator
    # can fix.
    is_temporary = answer.status in (401, 403, 408, 429) or answer.status >= 500
    # Retry a response without an error code: it did not come from Twilio, but perhaps from a proxy.
    is_temporary |= not isinstance(code, int)
    if is_temporary:
        return TryAgainError(reason, answer.retry_after_s, is_limit=answer.status == 429)
    if code in twilio_codes.PASSING_ANSWERS:
        return TakenLaterError(reason, answer.retry_after_s)
    return (DeadAddressError if code in twilio_codes.DEAD_NUMBER else RefusedError)(reason)


def _time(text: object) -> datetime | None:
    try:
        found = parsedate_to_datetime(text) if isinstance(text, str) else None
    except ValueError:
        return None
    return found.replace(tzinfo=UTC) if found and found.tzinfo is None else found
