"""Settings for external providers. They are part of `common.settings.Settings`."""

import re
from pathlib import Path
from typing import Annotated, Literal

from pydantic import AfterValidator, Field, SecretStr
from pydantic_settings import BaseSettings, SettingsConfigDict

from common.settings.addresses import mail_server

GEMINI_URL = "https://generativelanguage.googleapis.com"
OPENAI_URL = "https://api.openai.com/v1"


def matching(pattern: str, example: str) -> AfterValidator:
    """Return a validator that requires a string to match `pattern`.

    Its error message shows `example`, which is easier to read than the pattern.
    """

    def checked(text: str) -> str:
        if re.fullmatch(pattern, text) is None:
            raise ValueError(f"write {example}")
        return text

    return AfterValidator(checked)


def _secret_url(url: SecretStr) -> SecretStr:
    if re.fullmatch(r"https?://[^/?#\s]+\S*", url.get_secret_value()) is None:
        raise ValueError("write an address that begins with https:// or http://")
    return url


def _secret_url_or_empty(url: SecretStr) -> SecretStr:
    return _secret_url(url) if url else url


_WebAddress = Annotated[
    str, matching(r"https?://[^/?#\s]+\S*", "an address that begins with https:// or http://")
]
_MailFrom = Annotated[str, matching(r"(.+@.+)?", "a sender, as Safe Route <alerts@example.org>")]
_PHONE = r"\+[1-9][0-9]{6,14}"
Phone = Annotated[str, matching(_PHONE, "a phone number without spaces, as +15005550006")]
Sender = Annotated[
    str,
    matching(
        rf"{_PHONE}|[0-9]{{3,8}}|MG[0-9a-f]{{32}}",
        "a phone number without spaces, as +15005550006, a short code, as 12345, or the id of a "
        "messaging service, MG and 32 digits or letters a to f",
    ),
]
Mailbox = Annotated[str, matching(r"[^@\s,;<>]+@[^@\s,;<>]+", "one address, as ops@example.org")]
AccountSid = Annotated[
    str, matching(r"AC[0-9a-f]{32}", "the Account SID: AC and 32 digits or letters a to f")
]


class Providers(BaseSettings):
    """Accounts at external services. A channel, such as SMS or e-mail, sends nothing unless its
    provider is configured.
    """

    # Without `dotenv_filtering`, each line of the settings file is compared with each field.
    model_config = SettingsConfigDict(
        env_prefix="SAFEROUTE_", extra="ignore", dotenv_filtering="only_existing"
    )

    outbox_directory: Path | None = Field(
        default=None,
        description="For development: folder for SMS, calls and e-mails that have no provider. "
        "They contain codes: never set it where strangers can sign up.",
    )
    providers_file: Path | None = Field(
        default=None,
        description="File (TOML) that lists SMS gateways and further mail servers, in the order "
        "in which they are tried.",
    )
    twilio_account_sid: AccountSid | None = Field(
        default=None,
        description="Account at Twilio, for SMS and calls.",
    )
    twilio_auth_token: SecretStr | None = Field(
        default=None, description="Token of that account. It also signs callbacks."
    )
    twilio_number: Sender | None = Field(
        default=None,
        description="Sender of SMS about alerts: a number as +15005550006, a short code, or a "
        "messaging service (`MG...`). If it is a number, calls come from it too.",
    )
    twilio_codes_number: Sender | None = Field(
        default=None,
        description="Sender of codes and invitations. If unset, they share that of alerts, and "
        "its queue.",
    )
    twilio_voice_number: Phone | None = Field(
        default=None,
        description="Number for calls, if `SAFEROUTE_TWILIO_NUMBER` is not a number.",
    )
    twilio_url: _WebAddress = Field(
        default="https://api.twilio.com", description="Address of Twilio's REST API."
    )
    twilio_per_second: int = Field(
        default=80,
        ge=2,
        description="Requests a second that all workers together send to Twilio. Three "
        "quarters are for alerts.",
    )
    terms_url: str | None = Field(
        default=None,
        pattern=r"^https?://\S+$",
        description="Address of your terms. The sign-up and a contact's invitation link to it.",
    )
    privacy_url: str | None = Field(
        default=None,
        pattern=r"^https?://\S+$",
        description="Address of your privacy notice, which is linked beside the terms.",
    )
    smtp_url: Annotated[SecretStr, AfterValidator(mail_server)] | None = Field(
        default=None,
        description="Mail server: `smtp+starttls://user:password@host:587`, `smtps://...:465`, "
        "or unencrypted `smtp://127.0.0.1:25`.",
    )
    mail_from: _MailFrom | None = Field(
        default=None, description="Sender of e-mails, as `Safe Route <alerts@example.org>`."
    )
    operator_email: Mailbox | None = Field(
        default=None,
        description="Address that is e-mailed when a concern or a problem of `saferoute check` "
        "begins or ends.",
    )
    heartbeat_url: Annotated[SecretStr, AfterValidator(_secret_url)] | None = Field(
        default=None,
        description="Address that is called with GET after each passed self-test of the alarm, so "
        "that an outside monitor notices when the calls stop.",
    )
    own_monitoring: bool = Field(
        default=False,
        description="States that your own monitoring, on another machine, alerts you if this "
        "server dies. A public server then needs no heartbeat.",
    )
    vapid_private_key: SecretStr | None = Field(
        default=None,
        description="Key that signs browser notifications: 32 bytes, base64url.",
    )
    vapid_contact: str | None = Field(
        default=None,
        pattern=r"^(mailto:|https://)\S+$",
        description="Contact for push services, as `mailto:ops@example.org`.",
    )
    fcm_service_account: Path | None = Field(
        default=None,
        description="Key file (JSON) of a Firebase service account, for push to native apps.",
    )
    fcm_url: str = Field(
        default="https://fcm.googleapis.com",
        pattern=r"^https?://[^?#\s]+$",
        description="Address of Firebase Cloud Messaging.",
    )
    ntfy_url: Annotated[SecretStr, AfterValidator(_secret_url_or_empty)] | None = Field(
        default=None,
        description="ntfy server that contacts may connect, as `https://ntfy.sh` or "
        "`https://user:password@ntfy.example.org`.",
    )
    telegram_bot_token: SecretStr | None = Field(
        default=None, description="Token of the Telegram bot that contacts may connect."
    )
    telegram_url: str = Field(
        default="https://api.telegram.org",
        pattern=r"^https?://[^?#\s]+$",
        description="Address of Telegram's Bot API.",
    )
    ai_provider: Literal["gemini", "openai", "stand-in"] | None = Field(
        default=None,
        description="Provider of models that explain risk: `gemini`, `openai` (any server with "
        "OpenAI's chat completions), or `stand-in`, which only plays a model.",
    )
    ai_key: SecretStr | None = Field(default=None, description="API key of that provider.")
    ai_url: str | None = Field(
        default=None,
        pattern=r"^https?://[^?#\s]+$",
        description="Address of the provider, if it is not the usual one.",
    )
    ai_light_model: str | None = Field(
        default=None,
        description="Model that writes about every stretch. `gemini` has a default.",
    )
    ai_strong_model: str | None = Field(
        default=None,
        description="Model that checks texts where risk is high or uncertain. `gemini` has a "
        "default; `openai` needs none.",
    )
    ai_per_minute: int = Field(
        default=60,
        ge=1,
        description="Calls a minute that all workers together make to each model.",
    )
    ai_timeout: int = Field(
        default=30,
        ge=1,
        le=240,
        description="Seconds that a call to the light model may take. The strong model gets twice "
        "as long.",
    )
    ai_at_once: int | None = Field(
        default=None,
        ge=1,
        description="Calls that all workers together have open at each model. If it is not set, "
        "each worker process makes up to 8.",
    )
    ai_cells_per_call: int = Field(
        default=25, ge=1, le=100, description="Most stretches that one call to a model is about."
    )
    ai_thinking_effort: Literal["none", "minimal", "low", "medium", "high"] | None = Field(
        default=None,
        description="How much models think before they answer. If it is not set, `gemini` thinks "
        "as little as it can, and `openai` leaves it to the server.",
    )
    routes_engine: Literal["osrm", "valhalla"] | None = Field(
        default=None,
        description="Routing engine whose walks are offered beside ours by `/outside-routes`.",
    )
    routes_url: str | None = Field(
        default=None,
        pattern=r"^https?://[^?#\s]+$",
        description="Address of that engine, as http://127.0.0.1:5000.",
    )
    routes_attribution: str = Field(
        default="© OpenStreetMap contributors",
        description="Attribution to show with its walks.",
    )
    google_routes_key: SecretStr | None = Field(
        default=None,
        description="Key of Google's Routes API, which then adds durations, and walks where we "
        "have no streets.",
    )
    google_routes_url: _WebAddress = Field(
        default="https://routes.googleapis.com", description="Address of Google's Routes API."
    )
    loopback_endpoints: bool = Field(
        default=False,
        description="For development: lets webhooks and notifications go to this machine and "
        "by http.",
    )
