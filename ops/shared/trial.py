"""Decide whether an installation is only a trial, which no real person relies on."""

import ipaddress
from urllib.parse import urlsplit

from common.providers import providers_file
from common.providers.senders import senders
from common.settings import Settings


def is_trial(values: Settings) -> bool:
    """Return whether there is no public address, and all messages go to the outbox folder.

    Only a trial gets made-up walkers, and the playground, which shows everybody's sign-in codes.
    """
    if any(map(is_reached_by_others, (values.public_url, values.issuer))):
        return False
    if any(
        (values.twilio_account_sid, values.smtp_url, values.ntfy_url, values.telegram_bot_token)
    ):
        return False
    # The bad setting may be the one that names a public address or a real provider.
    if providers_file.all_faults(values):
        return False
    # Webhooks need no provider, so every installation has them.
    return {each.provider for each in senders(values)} == {"outbox", "webhook"}


def is_reached_by_others(url: str | None) -> bool:
    """Return whether the URL is set and does not point to loopback."""
    host = urlsplit(url or "").hostname or "localhost"
    try:
        return not ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host != "localhost" and not host.endswith(".localhost")
