"""Message channels: one client per channel, each with the methods `send` and `find`.

A client makes a single attempt and never retries. Retries are scheduled in the database, in the row
of the delivery (a message about an alert) or of the ordinary message.

A retried e-mail keeps its `Message-ID`, a webhook keeps its `Idempotency-Key`, and a push message
replaces the earlier one. Calls, messengers and SMS gateways have no such guard against duplicates.
"""

import threading
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Protocol

from worker.outside.errors import RefusedError

HURRIED_S = 2.5
"""The timeout for an SMS provider, if `Message.is_hurried`."""


@dataclass(frozen=True, slots=True)
class Message:
    """One rendered message to one address."""

    channel: str
    """The channel's name: sms, voice, email, web_push, fcm or webhook."""
    address: str = field(repr=False)
    """An E.164 number, an e-mail address, a URL or an FCM registration token."""
    language: str
    subject: str = field(repr=False)
    """The e-mail subject or notification title. It is empty for other channels."""
    text: str = field(repr=False)
    idempotency_key: str
    """The UUID of the delivery or message, which is the same in every attempt."""
    queued_at: datetime
    """The time at which the message was first ready to be sent.

    `Client.find` ignores messages that the provider received before this time.
    """
    is_alarm: bool = False
    """True for alerts and warnings. They have their own rate limit, so that other messages cannot
    hold them up.
    """
    links: frozenset[str] = frozenset()
    """The SHA-256 digests, in hex, of the link tokens used in all attempts to send this message.
    The set is empty if the text has no link. `Client.find` uses them to tell this message from
    others with the same wording.
    """
    keys: Mapping[str, str] = field(default_factory=dict, repr=False)
    """The browser's `p256dh` and `auth` for web push, the `secret` of a webhook, or `takes_data`
    for a native app that shows its notifications itself.
    """
    event: Mapping[str, Any] = field(default_factory=dict, repr=False)
    """The machine-readable payload: a webhook's JSON, or a notification's data."""
    not_after: datetime | None = None
    """The time after which the message is useless, for example because its verification code
    expires. None means that it does not expire.
    """
    failed_id: str | None = None
    """The provider's id of an earlier attempt that the provider accepted but could not deliver."""
    one_way_text: str | None = field(default=None, repr=False)
    """For an SMS, the text without its request for a reply."""
    claim_id: str | None = None
    """The worker's lease on the message, or None if the message has no row in the database."""
    is_retry: bool = False
    """True if an earlier attempt may have reached a provider."""
    is_urgent: bool = False
    """True for calls for help and warnings, but not for the news that an alert has ended."""
    is_call: bool = False
    """True if it tells of a person's own call for help, which goes before all other messages."""
    has_fallback: bool = False
    """True if another provider is tried should this one fail."""
    sender_name: str | None = None
    """The service's name, for the From header of an e-mail."""

    @property
    def is_hurried(self) -> bool:
        """Whether a duplicate is better than a delay. Such a message has a shorter timeout, and
        does not test a provider whose circuit breaker is open, because it may still hang.
        """
        return self.is_urgent and self.has_fallback


@dataclass(frozen=True, slots=True)
class Sent:
    """The provider's confirmation that it has accepted a message."""

    provider: str
    provider_id: str
    """The provider's id of the message, which its callbacks refer to."""
    is_delayed: bool = False
    """Whether the provider has only queued the message, because it cannot send at the moment."""


class Client(Protocol):
    """A client of one provider."""

    def send(self, message: Message) -> Sent:
        """Send the message. Raises TryAgainError or RefusedError.

        This takes at most eight seconds, except on the slow channels of `sending_pools`.
        """
        ...

    def find(self, message: Message) -> Sent | None:
        """Ask the provider whether an earlier attempt reached it, so that a retry sends no
        duplicate.

        Return None if no attempt did, or if the provider offers no such lookup. Raises
        TryAgainError.
        """
        ...


class Channels:
    """The clients of all channels. Each is created on first use."""

    def __init__(self, clients: Mapping[str, Callable[[], Client]]) -> None:
        """`clients` maps each configured channel to a factory for its client."""
        self._factories = clients
        self._clients: dict[str, Client] = {}
        self._lock = threading.Lock()

    def send(self, message: Message) -> Sent:
        """Send the message on its channel. Raises TryAgainError or RefusedError.

        This takes at most eight seconds, except on the slow channels of `sending_pools`.
        """
        return self._client(message.channel).send(message)

    def find(self, message: Message) -> Sent | None:
        """Look for an earlier attempt at the provider. Raises TryAgainError or RefusedError."""
        return self._client(message.channel).find(message)

    def _client(self, channel: str) -> Client:
        if channel not in self._factories:
            raise RefusedError("channel not configured")
        with self._lock:
            if channel not in self._clients:
                self._clients[channel] = self._factories[channel]()
            return self._clients[channel]
