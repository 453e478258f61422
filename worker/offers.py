"""Tells the database which channels have a provider, so that the API can warn a walker."""

from celery import signals

from common.senders import senders
from common.settings import settings
from worker import database
from worker.app import app

_CHANNELS = ("sms", "email")
"""The channels on which people give an address."""
_EVERY_ADDRESS = ("",)


@app.task(name="offer_channels")
def offer_channels() -> None:
    """Register the channels in the database, including those that have no provider."""
    for channel in _CHANNELS:
        found = senders(settings(), channel)
        prefixes = {prefix for each in found for prefix in each.countries or _EVERY_ADDRESS}
        database.call("offer_channel", channel, sorted(prefixes))


@signals.worker_ready.connect
def _offer_at_start(sender: object, **_: object) -> None:
    """Register the channels at start-up, instead of waiting up to 30 s for Celery beat."""
    if getattr(sender, "hostname", "").startswith("default@"):
        app.send_task("offer_channels", queue="default")
