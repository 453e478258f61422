"""Tell the database which messengers contacts can connect."""

import logging
from functools import cache

from celery import signals

from common.settings import settings
from worker import database
from worker.app import app
from worker.channels import RefusedError, TryAgainError
from worker.channels.clients import MESSENGERS
from worker.outside.outgoing import Outgoing

_LOG = logging.getLogger("saferoute.worker")


@app.task(name="offer_messengers")
def offer_messengers() -> None:
    """Store each messenger's URL. If a provider fails, its offer stays as it is."""
    for channel, client_of in MESSENGERS.items():
        try:
            client = client_of(settings(), _outgoing())
        except RefusedError:
            database.call("offer_messenger", channel, None)
            continue
        try:
            database.call("offer_messenger", channel, client.connect_url())
        except (TryAgainError, RefusedError) as error:
            _LOG.warning("Could not set up %s, will retry in 10 minutes: %s", channel, error.reason)


@signals.worker_ready.connect
def _offer_at_start(**_: object) -> None:
    """Apply a new setting at once, instead of at the next scheduled run."""
    if settings().ntfy_url or settings().telegram_bot_token:
        offer_messengers.apply_async(queue="default", expires=600)


@cache
def _outgoing() -> Outgoing:
    return Outgoing()
