"""Says which channels and countries have a provider, and whether replies can arrive through it."""

from dataclasses import dataclass

from common.providers.gateways import Gateway
from common.providers.providers_file import Twilio, providers_file
from common.settings import Settings


@dataclass(frozen=True, slots=True)
class Sender:
    """One provider of one channel."""

    channel: str
    provider: str
    """The name in the ledger and in the costs."""
    countries: tuple[str, ...] = ()
    """The prefixes of the numbers that it serves, such as "+44". Empty means every address."""
    has_replies: bool = False
    """Whether our side can receive a reply. The recipient's country may still not carry one."""
    has_receipts: bool = False

    def serves(self, address: str) -> bool:
        """Return whether the provider sends to this address."""
        return not self.countries or address.startswith(self.countries)


def senders(
    settings: Settings, channel: str | None = None, address: str | None = None
) -> list[Sender]:
    """Return the configured providers in the order in which they are tried.

    With `channel` or `address`, return only those that serve it. An empty list means that no
    message can be sent.
    """
    found = [*_sms(settings), *_email(settings)]
    caller = settings.twilio_voice_number or settings.twilio_number or ""
    if _has_twilio(settings) and caller.startswith("+"):
        has_callbacks = settings.public_url is not None
        found.append(Sender("voice", "twilio", (), has_callbacks, has_callbacks))
    if settings.outbox_directory is not None:
        has_account = settings.twilio_account_sid is not None
        real = {each.channel for each in found} | ({"sms", "voice"} if has_account else set())
        real |= {"email"} if settings.smtp_url is not None else set()
        missing = [name for name in ("sms", "voice", "email") if name not in real]
        found += [Sender(name, "outbox", has_replies=name != "email") for name in missing]
    if settings.vapid_private_key and settings.vapid_contact:
        found.append(Sender("web_push", "web_push"))
    if settings.fcm_service_account:
        found.append(Sender("fcm", "fcm"))
    found.append(Sender("webhook", "webhook"))
    return [
        each
        for each in found
        if channel in (None, each.channel) and (address is None or each.serves(address))
    ]


def _has_twilio(settings: Settings) -> bool:
    return bool(settings.twilio_account_sid and settings.twilio_auth_token)


def _sms(settings: Settings) -> list[Sender]:
    entries = providers_file(settings).sms
    if not any(isinstance(entry, Twilio) for entry in entries):
        entries = (Twilio(), *entries)
    is_public = settings.public_url is not None
    found = []
    for entry in entries:
        if isinstance(entry, Gateway):
            has_receipts = entry.has_receipts and is_public
            found.append(
                Sender("sms", entry.name, entry.countries, entry.has_replies, has_receipts)
            )
        elif _has_twilio(settings) and (settings.twilio_number or settings.twilio_codes_number):
            # Replies need no public address, because the workers also poll Twilio for them.
            found.append(Sender("sms", entry.name, entry.countries, True, is_public))
    return found


def _email(settings: Settings) -> list[Sender]:
    first = ["smtp"] if settings.smtp_url and settings.mail_from else []
    names = first + [server.name for server in providers_file(settings).email]
    return [Sender("email", name) for name in names]
