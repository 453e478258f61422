"""The providers that `saferoute check` tries. A new provider adds one entry to `PROVIDERS`."""

from collections.abc import Callable
from dataclasses import dataclass

from common.providers.providers_file import providers_file
from common.settings import Settings
from ops.deployment.checklist import probes
from ops.deployment.checklist.context import FOR_GOING_LIVE, Verdicts

_MANUAL = "docs/how-to/message-providers.md"


@dataclass(frozen=True)
class Provider:
    """An outside service, and how to try it. Settings are named as fields of `Settings`."""

    subject: str
    needs: tuple[str, ...]
    """The settings that it needs. If none of them is set, the provider is switched off."""
    probe: Callable[[Settings], Verdicts]
    """Logs in without sending or paying. It may raise `probes.ProbeError`."""
    if_off: str | None = None
    """What people lack while the provider is off. If None, that is not worth a line."""
    hints: tuple[str, ...] = ()
    """Optional settings which also show that the operator meant to switch the provider on."""

    is_replaced: Callable[[Settings], bool] = lambda _: False
    """Whether the providers file serves this channel instead."""

    def is_off(self, values: Settings) -> bool:
        """Return whether nothing is configured for this subject."""
        is_set = any(getattr(values, name) for name in (*self.needs, *self.hints))
        return not is_set and not self.is_replaced(values)

    def examine(self, values: Settings) -> Verdicts:
        """Report a provider that is off or half configured, or else try it."""
        if self.is_replaced(values):
            return
        missing = [f"SAFEROUTE_{name.upper()}" for name in self.needs if not getattr(values, name)]
        if self.is_off(values):
            if self.if_off:
                yield "warning", f"switched off, so {self.if_off} ({_MANUAL})", FOR_GOING_LIVE
        elif missing:
            yield "problem", f"the provider is only half configured: set {', '.join(missing)}"
        else:
            try:
                yield from self.probe(values)
            except probes.ProbeError as error:
                yield "problem", str(error)


_TWILIO = ("twilio_account_sid", "twilio_auth_token", "twilio_number")
_SMS = Provider(
    "SMS",
    _TWILIO,
    probes.twilio,
    "no code or alert reaches a phone",
    hints=("twilio_codes_number", "twilio_voice_number"),
    is_replaced=lambda values: not values.twilio_number and bool(providers_file(values).gateways),
)
_MAIL = Provider(
    "e-mail",
    ("smtp_url", "mail_from"),
    probes.mail,
    "no code or alert is mailed",
    is_replaced=lambda values: not values.smtp_url and bool(providers_file(values).email),
)
PROVIDERS = (
    _SMS,
    Provider("calls", _TWILIO[:2], probes.twilio_calls, "no call wakes a contact"),
    _MAIL,
    Provider(
        "push",
        ("vapid_private_key", "vapid_contact"),
        probes.web_push,
        "browsers show no notification",
    ),
    Provider("app push", ("fcm_service_account",), probes.fcm, "native apps show no notification"),
    Provider("ntfy", ("ntfy_url",), probes.ntfy),
    Provider("Telegram", ("telegram_bot_token",), probes.telegram_bot),
    Provider("providers file", ("providers_file",), probes.listed_providers),
    Provider("models", ("ai_provider",), probes.models, hints=("ai_key",)),
    Provider("other routes", ("routes_engine", "routes_url"), probes.routing_engine),
    Provider("Google Routes", ("google_routes_key",), probes.google_routes),
)


def channels(values: Settings) -> Verdicts:
    """Check that a channel is on by which codes and invitations can reach a person."""
    if _SMS.is_off(values) and _MAIL.is_off(values):
        text = "SMS and e-mail are both off, so nobody gets a code or an invitation"
        yield "problem", f"{text}: set up at least one ({_MANUAL})", FOR_GOING_LIVE
