"""Sends a message through the first of a channel's providers that accepts it.

All providers are tried within one attempt, so that an alert does not wait for a retry. The database
records which ones have had the message, and queues it again if no receipt arrives.
"""

import logging
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

import psycopg

from common.providers.senders import Sender
from worker.channels import Client, Message, Sent, telemetry
from worker.outside.errors import (
    BlockedError,
    DeadAddressError,
    HeldBackError,
    RefusedError,
    TryAgainError,
    UnavailableError,
)
from worker.runtime import database

_LOG = logging.getLogger("saferoute.worker")

Failure = TryAgainError | RefusedError


@dataclass
class Provider:
    """One provider of a channel."""

    sender: Sender
    create: Callable[[], Client]
    own_number: str | None = None
    """A gateway's sender. Twilio has none, because a messaging service chooses its own numbers."""

    @property
    def name(self) -> str:
        """The name in the ledger."""
        return self.sender.provider

    @cached_property
    def client(self) -> Client:
        """The client, which is created on first use. Raises RefusedError."""
        return telemetry.traced_client(self.name, self.create())

    def worded(self, message: Message) -> Message:
        """Return the message without its request for a reply, if this provider takes none."""
        if self.sender.has_replies or message.one_way_text is None:
            return message
        return replace(message, text=message.one_way_text)


class Failover:
    """A client that stands for all providers of one channel."""

    def __init__(self, providers: Sequence[Provider]) -> None:
        """`providers` are tried in this order."""
        self._providers = providers

    def find(self, message: Message) -> Sent | None:
        """Ask the only provider for an earlier attempt. If there are several, `send` asks each in
        its turn, so that one that hangs cannot hold up the others.
        """
        serving = self._serving(message)
        return _find(serving[0], serving[0].worded(message)) if len(serving) == 1 else None

    def send(self, message: Message) -> Sent:
        """Send the message. Raises RefusedError only if every provider has refused it, or if the
        recipient has blocked us. Otherwise raises TryAgainError.
        """
        serving = self._serving(message)
        if len(serving) == 1:
            return _send(serving[0], serving[0].worded(message))
        waiting = _remaining(message, serving)
        last = len(waiting) - 1
        tries = [(provider, place < last) for place, provider in enumerate(waiting)]
        failures: dict[str, Failure] = {}
        delayed: Sent | None = None
        while tries:
            provider, has_fallback = tries.pop(0)
            own = replace(provider.worded(message), has_fallback=has_fallback)
            try:
                found = _find(provider, own) if message.is_retry else None
                sent = found or _send(provider, own)
                if not sent.is_delayed:
                    return sent
                delayed = delayed or sent
            except BlockedError:
                raise
            except (TryAgainError, RefusedError) as error:
                failures[provider.name] = error
                if isinstance(error, HeldBackError) and own.is_hurried:
                    # If all others fail too, the message has nothing to lose by being the trial.
                    tries.append((provider, False))
                _note_failure(message, provider, error)
        if delayed:
            return delayed  # A retry would only queue another copy there.
        raise _combined(failures, is_retry=message.is_retry)

    def _serving(self, message: Message) -> list[Provider]:
        if not self._providers:
            raise RefusedError("channel not configured")
        serving = [each for each in self._providers if each.sender.serves(message.address)]
        if not serving:
            raise RefusedError(
                "no provider serves this country: add it to `countries` in SAFEROUTE_PROVIDERS_FILE"
            )
        return serving


def _find(provider: Provider, message: Message) -> Sent | None:
    """Look for an earlier attempt. If that fails, an alarm risks a duplicate instead of waiting."""
    try:
        return provider.client.find(message)
    except (TryAgainError, RefusedError) as error:
        if isinstance(error, HeldBackError) or not message.is_alarm:
            raise
        return None


def _send(provider: Provider, message: Message) -> Sent:
    """Send through one provider, and record a failure if it has only queued the message."""
    sent = provider.client.send(message)
    if sent.is_delayed:
        reason = "the gateway has only queued the SMS, not sent it: check its modem or SMS centre"
        _note_failure(message, provider, TryAgainError(reason))
    return sent


def _remaining(message: Message, serving: list[Provider]) -> list[Provider]:
    """Return the providers that may still get this message, in order."""
    if message.claim_id is None:
        return serving
    by_name = {provider.name: provider for provider in serving}
    with_receipts = [provider.name for provider in serving if provider.sender.has_receipts]
    try:
        plan = database.call("plan_providers", message.claim_id, list(by_name), with_receipts)
    except psycopg.Error:
        raise HeldBackError("sending is postponed, because PostgreSQL is unavailable", 1) from None
    if plan is None:
        raise HeldBackError("the message was cancelled, or another worker has taken it over", 1)
    remaining = [by_name[name] for name in plan["providers"]]
    if (blocked := plan["blocked_sender"]) is not None:
        # Only the provider that holds the block is asked, because only it knows of a later START.
        holders = [each for each in serving if each.own_number == blocked]
        holders = holders or [each for each in serving if each.own_number is None]
        remaining = [each for each in remaining if each in holders]
        if not remaining:
            raise RefusedError("the recipient has blocked our SMS")
    if not remaining:
        raise RefusedError("every configured provider has failed to deliver the message")
    return remaining


def _note_failure(message: Message, provider: Provider, error: Failure) -> None:
    """Record one provider's failure in the ledger, and renew the lease for the next provider."""
    level = logging.INFO if isinstance(error, HeldBackError) else logging.WARNING
    _LOG.log(
        level,
        "[provider.failed] %s did not send a message (%s). Any other provider is tried next.",
        provider.name,
        error.reason,
    )
    if message.claim_id is None:
        return
    known = (message.claim_id, provider.name, error.reason, isinstance(error, RefusedError))
    try:
        database.call("note_provider_failed", *known)
    # Go on without the record. At worst the lease expires, and the message is sent twice.
    except psycopg.Error as problem:
        _LOG.warning(
            "[provider.failure_not_recorded] Could not record in PostgreSQL that the provider %s "
            "failed (%s). Sending continues, but the message may arrive twice.",
            provider.name,
            type(problem).__name__,
        )


def _combined(failures: dict[str, Failure], *, is_retry: bool) -> Failure:
    """Return the error that retries the message as soon as any provider might take it."""
    reason = "; ".join(
        error.reason if error.reason.startswith(name) else f"{name}: {error.reason}"
        for name, error in failures.items()
    )
    temporary = [error for error in failures.values() if isinstance(error, TryAgainError)]
    if not temporary:
        is_dead = any(isinstance(error, DeadAddressError) for error in failures.values())
        return (DeadAddressError if is_dead else RefusedError)(reason)
    soonest_s = min(error.retry_after_s or 0 for error in temporary)
    if all(isinstance(error, HeldBackError) for error in temporary):
        return HeldBackError(reason, soonest_s)
    # One provider's failures must not use up the attempts while another has had no chance. But the
    # first attempt that may have arrived is counted, because only then is a reply to it accepted.
    no_chance = [isinstance(each, HeldBackError) or each.is_account_problem for each in temporary]
    is_free = all(no_chance) or (any(no_chance) and is_retry)
    is_outage = all(isinstance(error, UnavailableError) for error in temporary)
    kind = UnavailableError if is_outage else TryAgainError
    return kind(reason, soonest_s, is_account_problem=is_free)
