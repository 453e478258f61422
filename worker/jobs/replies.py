"""Polls Twilio for SMS replies whose callbacks we missed.

Twilio retries a callback for at most 15 s. An OK or STOP that arrives while there is no primary
would be lost, and the alert would keep escalating although a contact has responded. So we also read
Twilio's message list, more often while replies are expected. Processing a reply is idempotent.
"""

import logging
from collections.abc import Mapping
from datetime import UTC, datetime
from functools import cache
from typing import Any
from uuid import uuid4

import psycopg

from common.providers import gsm, replies
from common.settings import settings
from worker.app import app
from worker.channels import Message
from worker.channels.clients import channels
from worker.channels.twilio import PROVIDER, Account
from worker.outside.errors import RefusedError, TryAgainError
from worker.outside.http import Outgoing
from worker.runtime import database

_LOG = logging.getLogger("saferoute.worker")


@app.task(name="fetch_replies")
def fetch_replies() -> None:
    """Poll Twilio for SMS replies, if a poll is due, and process those whose callback we missed."""
    account = _account()
    if account is None:
        return
    try:
        poll = database.call("claim_reply_look", PROVIDER)
        if poll is None:
            return
        until = datetime.fromisoformat(poll["until"])
        for at, entry in account.received(datetime.fromisoformat(poll["since"])):
            if at <= until:
                _process_reply(at, entry)
        database.call("note_reply_look", PROVIDER, until)
    # After an error, the poll is not recorded as done, so the next poll covers the same time range
    # again.
    except TryAgainError as error:
        _LOG.warning(
            "[reply.poll_failed] Could not poll SMS replies (%s). Will retry.", error.reason
        )
    except psycopg.Error as error:
        _LOG.warning(
            "[reply.poll_failed] Could not poll SMS replies (PostgreSQL: %s). Will retry.",
            type(error).__name__,
        )


def _process_reply(at: datetime, entry: Mapping[str, Any]) -> None:
    number, key = _text(entry, "from"), _text(entry, "sid")
    known = (number, _text(entry, "body"), _text(entry, "to"), key, at)
    try:
        answer = database.call("note_reply", PROVIDER, *known)
    except psycopg.OperationalError, psycopg.InterfaceError, psycopg.InternalError:
        raise  # The primary is down or busy, so the whole poll must be repeated.
    except psycopg.Error as error:
        # Carry on with the other replies. Log only the SQLSTATE, since the message may quote the
        # SMS.
        _LOG.error(
            "[reply.store_failed] Could not process an SMS reply in PostgreSQL (%s), so it has had "
            "no effect. Run `saferoute check`.",
            error.sqlstate or type(error).__name__,
        )
        return
    if answer is not None and (answer["result"] != "unknown" or "template" in answer):
        _LOG.info(
            "[reply.polled] Fetched an SMS reply (%s) that Twilio had not posted to the API. If "
            "this recurs, check the number's webhook at Twilio.",
            answer["result"],
        )
        _confirm_reply(number, key, answer)


def _text(entry: Mapping[str, Any], name: str) -> str:
    return str(entry.get(name) or "")


@app.task(name="confirm_reply")
def confirm_reply(number: str, answer: Mapping[str, Any]) -> None:
    """Answer an SMS that arrived through an HTTP gateway."""
    _confirm_reply(number, str(uuid4()), answer)


def _confirm_reply(number: str, key: str, answer: Mapping[str, Any]) -> None:
    """Send the contact an SMS that confirms their reply, as the callback would have done. If
    sending fails, it is not retried.
    """
    language = answer["language"]
    found = answer
    if "body" not in found:  # The previous release may have queued this answer.
        found = database.call("message_template", replies.template_of(answer), "sms", language)
    text = gsm.simplified(replies.filled(found["body"], answer), language)
    message = Message(
        "sms", number, language, "", text, key, datetime.now(UTC), is_alarm=True, is_urgent=True
    )
    try:
        channels().send(message)
    except (TryAgainError, RefusedError) as error:
        _LOG.warning(
            "[reply.confirmation_failed] An SMS reply was processed, but the confirmation SMS "
            "could not be sent: %s.",
            error.reason,
        )


@cache
def _account() -> Account | None:
    try:
        return Account(settings(), Outgoing())
    except RefusedError:
        return None
