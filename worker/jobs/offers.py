"""Tells the database which channels have a provider, so that the API can warn a walker, and
offer a messenger to a contact.
"""

import logging
from functools import cache

from celery import signals
from psycopg.types.json import Jsonb

from common.providers.senders import senders
from common.settings import settings
from worker.app import app
from worker.channels.clients import MESSENGERS
from worker.outside.errors import RefusedError, TryAgainError
from worker.outside.http import Outgoing
from worker.runtime import database

_LOG = logging.getLogger("saferoute.worker")
_CHANNELS = ("sms", "email")
"""The channels on which people give an address."""
_EVERY_ADDRESS = ("",)


@app.task(name="offer_channels")
def offer_channels() -> None:
    """Register the providers in the database, and also the channels that have none."""
    for channel in _CHANNELS:
        found = senders(settings(), channel)
        prefixes = {prefix for each in found for prefix in each.countries or _EVERY_ADDRESS}
        database.call("offer_channel", channel, sorted(prefixes))
    listed = [
        {
            "channel": each.channel,
            "provider": each.provider,
            "place": place,
            "prefixes": each.countries or _EVERY_ADDRESS,
            "has_receipts": each.has_receipts,
        }
        for channel in (*_CHANNELS, "voice")
        for place, each in enumerate(senders(settings(), channel), 1)
    ]
    database.call("offer_senders", Jsonb(listed))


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
            _LOG.warning(
                "[messenger.setup_failed] Could not set up %s for contacts (%s). Will retry in 10 "
                "minutes.",
                channel,
                error.reason,
            )


@cache
def _outgoing() -> Outgoing:
    return Outgoing()


@signals.worker_ready.connect
def _offer_at_start(sender: object, **_: object) -> None:
    """Register the channels at start-up, instead of waiting for Celery beat."""
    if getattr(sender, "hostname", "").startswith("default@"):
        for task in ("offer_channels", "offer_messengers"):
            app.send_task(task, queue="default")
