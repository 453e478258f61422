"""The workers' main tasks: deliveries, the periodic `sweep` and escalation.

A task only prompts a worker to look at the database, where the work itself is recorded. A
duplicate, late or needless task is therefore harmless.

We do not use Celery's retries. A failed task schedules its retry in the row that it worked on. If
it cannot, `sweep` finds that row and queues a new task.
"""

import logging
import threading
import time
from collections.abc import Callable, Mapping
from datetime import datetime, timedelta
from functools import partial
from typing import Any

import psycopg

from worker.app import app
from worker.channels import Message, Sent, sending_pools, telemetry, texts
from worker.channels.clients import channels
from worker.channels.sms_parts import parts_of
from worker.jobs import relay
from worker.outside.errors import (
    BlockedError,
    DeadAddressError,
    HeldBackError,
    RefusedError,
    TryAgainError,
    UnavailableError,
)
from worker.outside.http import TOTAL_S
from worker.runtime import database

_LOG = logging.getLogger("saferoute.worker")
_LEASE_S = 10
_AT_ONCE = 500
"""The maximum number of rows that `sweep` handles per query. One machine's workers send about
this many messages in the two seconds between two runs of `sweep`.
"""
_ESCALATING = timedelta(milliseconds=250)
"""The time limit of one run of `escalate`. Its walkers' SOS calls and messages wait for it."""
_ENDINGS = ("cancelled", "resolved", "lapsed")
"""The kinds of message which say that an alert is over."""
_SWEEPS = threading.Semaphore(2)
"""Limits the sweeps that check walks at once in a process. Slow sweeps would otherwise pile up and
take every database connection, so that no SOS could be sent.
"""
_ALARMS_ONLY = threading.Semaphore(1)
"""Lets one more sweep raise due alarms while those are stuck. That leaves one connection free."""


@app.task(name="deliver")
def deliver(delivery_id: str) -> None:
    """Send the due messages of this delivery's alert, except those that are already claimed."""
    try:
        claims, begun = _claimed("claim_deliveries", delivery_id)
    except psycopg.OperationalError:
        raise
    # One faulty message must not stop the others. The sweep queues a task for each of them.
    except psycopg.DatabaseError:
        claim, begun = _claimed("claim_delivery", delivery_id)
        claims = [claim] if claim else []
    attempts = []
    for claim in claims:
        if claim["provider"] is not None:
            _LOG.warning(
                "[message.unconfirmed] %s has not confirmed the delivery of an alert's message. "
                "Sending it again. If this recurs, check its receipts with `saferoute messages "
                "test`.",
                claim["provider"],
            )
        attempt = partial(_attempt, claim, "note_sent", "note_failed")
        attempts.append((claim, telemetry.traced_attempt(claim, begun, attempt)))
    sending_pools.start(attempts, begun)


@app.task(name="send_message")
def send_message(message_id: str) -> None:
    """Send a message that is not about an alert, such as a verification code or an invitation."""
    claim, begun = _claimed("claim_message", message_id)
    if claim is not None:
        attempt = partial(_attempt, claim, "note_message_sent", "note_message_failed")
        sending_pools.start([(claim, attempt)], begun)


@app.task(name="sweep")
def sweep() -> None:
    """Queue tasks again for work that is due but unclaimed, in case the first task was lost. Then
    check the watched walks and raise any alerts that are due.
    """
    _run_each(_requeue_lost_tasks, _resend_unconfirmed, relay.forward_tasks)
    if _SWEEPS.acquire(blocking=False):
        try:
            _run_each(_watch_journeys, _sound_alarms)
        finally:
            _SWEEPS.release()
    elif _ALARMS_ONLY.acquire(blocking=False):
        try:
            _run_each(_sound_alarms)
        finally:
            _ALARMS_ONLY.release()


def _run_each(*steps: Callable[[], object]) -> None:
    """Run steps of the sweep. One that fails does not stop the others."""
    for step in steps:
        try:
            step()
        except psycopg.Error:
            _LOG.exception("[sweep.failed] Could not check for due walks and alerts. Will retry.")


def _requeue_lost_tasks() -> None:
    # While this many tasks wait, only calls for help get another one.
    database.call("nudge", _AT_ONCE)


def _resend_unconfirmed() -> None:
    """Queue each call for help whose receipt is overdue for its next provider."""
    while database.call("resend_unconfirmed"):
        pass


def _watch_journeys() -> None:
    """Check all watched walks that are due."""
    while database.call("sweep_journeys")["is_more"]:
        _run_each(_sound_alarms)  # On an overloaded server, this loop may not end.


def _sound_alarms() -> None:
    """Raise an alert for each walk that `_watch_journeys` has found to need one."""
    while database.call("sound_alarm") is not None:
        pass


@app.task(name="escalate")
def escalate() -> None:
    """Notify the next tier of contacts for each alert that nobody has acknowledged in time."""
    database.call("escalate", _ESCALATING)


@database.retry_on_disconnect
def _claimed(function: str, row_id: str) -> tuple[Any, float]:
    """Claim rows by calling `tasks.<function>`. Return its result, and the monotonic time just
    before the call, from which the lease is counted.
    """
    begun = time.monotonic()
    return database.call(function, row_id), begun


def _attempt(claim: Mapping[str, Any], sent: str, failed: str, begun: float) -> None:
    """Make one attempt to send a claimed message, and record the outcome. `sent` and `failed` name
    the SQL functions that record a success and a failure.
    """
    try:
        message = _message(claim)
        found = _send(claim, message, begun)
    except HeldBackError as error:
        _LOG.info(
            "[message.postponed] Postponed a message by %s (%s). Will retry.",
            claim["channel"],
            error.reason,
        )
        noted = database.call_retrying(
            "put_back", claim["claim_id"], error.reason, error.retry_after_s
        )
    except TryAgainError as error:
        _LOG.warning(
            "[message.failed] Could not send a message by %s (%s). Will retry if attempts remain.",
            claim["channel"],
            error.reason,
            extra={"delivery_id": claim.get("delivery_id"), "attempt": claim["attempts"]},
        )
        is_free = error.is_account_problem or _waits_for_provider(message, error)
        details = (error.reason, error.retry_after_s, False, is_free)
        noted = database.call_retrying(failed, claim["claim_id"], *details)
    except RefusedError as error:
        _LOG.warning(
            "[message.given_up] Gave up sending a message by %s (%s). If it is about an alert, see "
            "`saferoute alerts dead-letters`.",
            claim["channel"],
            error.reason,
        )
        noted = database.call_retrying(failed, claim["claim_id"], error.reason, None, True)
        if isinstance(error, BlockedError):
            database.call_retrying("note_blocked_number", claim["address"], error.sender)
        elif isinstance(error, DeadAddressError):
            database.call_retrying("note_dead_address", claim["idempotency_key"])
    else:
        noted = database.call_retrying(
            sent, claim["claim_id"], found.provider, found.provider_id, parts_of(message.text)
        )
    if not noted:
        _LOG.warning(
            "[message.lease_expired] Sending a message by %s took so long that another worker may "
            "send it again. If this recurs, check the provider and the workers' load.",
            claim["channel"],
        )


def _waits_for_provider(message: Message, error: TryAgainError) -> bool:
    """Return whether an alarm has met an outage of our provider, which uses up no attempt.

    The first attempt always counts, so that later ones look for a duplicate. A URL that a user gave
    may never work again, so its failures count too.
    """
    is_ours = message.channel not in ("webhook", "web_push")
    return isinstance(error, UnavailableError) and is_ours and message.is_alarm and message.is_retry


def _send(claim: Mapping[str, Any], message: Message, begun: float) -> Sent:
    if time.monotonic() - begun > _LEASE_S - TOTAL_S:
        raise TryAgainError("the worker was too slow to start sending, and will retry", 0)
    # On a retry, first look for an earlier attempt: it may have reached the provider even though
    # its worker saw a failure.
    found = channels().find(message) if message.is_retry else None
    return found or channels().send(message)


def _message(claim: Mapping[str, Any]) -> Message:
    channel, language = claim["channel"], claim["language"]
    expires_at = claim["parameters"].get("expires_at")
    template = claim["text"]
    if template is None:
        raise RefusedError("the message has no template: run `saferoute migrate`")
    try:
        subject, text, one_way = texts.message(template, claim["parameters"], channel, language)
    except KeyError as error:
        raise RefusedError(
            f"the message's template has an unknown field, {error.args[0]}"
        ) from error
    return Message(
        channel=channel,
        address=claim["address"],
        language=language,
        subject=subject,
        text=text,
        one_way_text=one_way,
        sender_name=template.get("sender_name"),
        idempotency_key=claim["idempotency_key"],
        queued_at=datetime.fromisoformat(claim["queued_at"]),
        # `is_alarm` is true for messages about alerts and watched walks. They are recognised by the
        # `event` field, which the claims of other messages lack.
        is_alarm=bool(claim.get("event")),
        links=frozenset(claim.get("links") or ()),
        keys=claim.get("keys", {}),
        event=claim.get("event", {}),
        not_after=datetime.fromisoformat(expires_at) if expires_at else None,
        # The claim has a provider id only if the provider reported an earlier attempt as failed.
        failed_id=claim.get("provider_id"),
        claim_id=claim["claim_id"],
        is_retry=claim["attempts"] > 1,
        is_urgent=bool(claim.get("event")) and claim.get("kind") not in _ENDINGS,
        is_call=claim.get("is_call", False),
    )
