"""Creates the client of each message channel from the settings."""

import logging
from collections.abc import Callable
from functools import cache, partial

from celery import signals

from common.providers.providers_file import providers_file
from common.providers.senders import Sender, senders
from common.settings import Settings, settings
from worker.channels import Channels, Client, telemetry
from worker.channels.failover import Failover, Provider
from worker.channels.fcm import Fcm, key_file_problem
from worker.channels.gateway import GatewaySms
from worker.channels.mail import Mail
from worker.channels.ntfy import Ntfy
from worker.channels.outbox import Outbox
from worker.channels.sms import Sms
from worker.channels.telegram import Telegram
from worker.channels.twilio import Account, lacking
from worker.channels.voice import Voice
from worker.channels.web_push import WebPush
from worker.channels.webhook import Webhook
from worker.outside.http import Outgoing

MESSENGERS: dict[str, type[Ntfy | Telegram]] = {"ntfy": Ntfy, "telegram": Telegram}
"""The clients of the channels that contacts connect themselves."""
_LOG = logging.getLogger("saferoute.worker")


def channels_of(values: Settings) -> Channels:
    """Return all channels. A channel that is not configured raises RefusedError when used."""

    @cache
    def outgoing() -> Outgoing:
        return Outgoing(allows_loopback=values.loopback_endpoints)

    @cache
    def account() -> Account:
        return Account(values, outgoing())

    def messenger(name: str) -> Client:
        return MESSENGERS[name](values, outgoing())

    def outbox() -> Outbox:
        assert values.outbox_directory is not None
        return Outbox(values.outbox_directory)

    def provider(sender: Sender) -> Provider:
        listed, name = providers_file(values), sender.provider
        if name == "outbox":
            return Provider(sender, outbox)
        if gateway := listed.gateways.get(name):
            create = partial(GatewaySms, gateway, values.public_url, outgoing())
            return Provider(sender, create, gateway.sender)
        if sender.channel == "sms":
            return Provider(sender, lambda: Sms(account()))
        server = next((server for server in listed.email if server.name == name), None)
        return Provider(sender, partial(Mail, values, server))

    def in_order(channel: str) -> Failover:
        return Failover([provider(sender) for sender in senders(values, channel)])

    clients: dict[str, Callable[[], Client]] = {
        "voice": lambda: Voice(account()),
        "web_push": lambda: WebPush(values, outgoing()),
        "fcm": lambda: Fcm(values, outgoing()),
        "webhook": lambda: Webhook(outgoing()),
        **{name: partial(messenger, name) for name in MESSENGERS},
    }
    if any(sender.provider == "outbox" for sender in senders(values, "voice")):
        clients["voice"] = outbox

    def only(channel: str) -> Client:
        return telemetry.traced_client(channel, clients[channel]())

    return Channels(
        {
            **{channel: partial(in_order, channel) for channel in ("sms", "email")},
            **{channel: partial(only, channel) for channel in clients},
        }
    )


@cache
def channels() -> Channels:
    """Return this process's channels, creating them on first use."""
    return channels_of(settings())


@signals.worker_ready.connect
def _warn_about_settings(**_: object) -> None:
    """Warn about incomplete provider settings at start-up, before an alert fails on them."""
    for line in lacking(settings()):
        _LOG.warning("[twilio.not_configured] %s", line)
    if problem := key_file_problem(settings()):
        _LOG.warning("[fcm.not_configured] Push to native apps is off: %s", problem)
