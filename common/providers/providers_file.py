"""Reads `SAFEROUTE_PROVIDERS_FILE`, which lists SMS gateways and mail servers in order."""

import sys
import tomllib
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any, Literal, TypeVar

from pydantic import SecretStr, ValidationError, field_validator

from common.providers import smtp
from common.providers.gateways import CallingCode, Gateway, Name, Section, with_preset
from common.settings.providers import Providers
from common.system import edited_files
from common.system.paths import HOME

_RESERVED = ("twilio", "smtp", "outbox", "web_push", "fcm", "webhook", "ntfy", "telegram")
"""Names that the ledger and the circuit breakers already use for other services."""
_REMEDIES = {"missing": "add this key", "extra_forbidden": "remove this key, or correct its name"}

T = TypeVar("T")


class ProvidersFileError(Exception):
    """The providers file cannot be read or is invalid. The message names the remedy."""


class Twilio(Section):
    """Gives the Twilio account of the settings its place in the order, and its countries."""

    name: Literal["twilio"] = "twilio"
    countries: tuple[CallingCode, ...] = ()


class MailServer(Section):
    """A mail server. `mail_from` defaults to `SAFEROUTE_MAIL_FROM`."""

    name: Name
    url: SecretStr
    mail_from: str | None = None

    @field_validator("url")
    @classmethod
    def _check_scheme(cls, url: SecretStr) -> SecretStr:
        if url.get_secret_value().partition("://")[0] not in smtp.SCHEMES:
            raise ValueError("write an address as smtp+starttls://user:password@host:587")
        return url


@dataclass(frozen=True, slots=True)
class ProvidersFile:
    """The entries of the file, in its order."""

    sms: tuple[Gateway | Twilio, ...] = ()
    email: tuple[MailServer, ...] = ()

    @property
    def gateways(self) -> dict[str, Gateway]:
        """The HTTP gateways by name."""
        return {entry.name: entry for entry in self.sms if isinstance(entry, Gateway)}


def providers_file(settings: Providers) -> ProvidersFile:
    """Return the file's entries, or none if it is not set. Raises ProvidersFileError."""
    if settings.providers_file is None:
        return ProvidersFile()
    path = HOME / settings.providers_file
    try:
        found = _read(path)
        if not settings.mail_from and not all(server.mail_from for server in found.email):
            raise ValueError("a mail server has no sender: set SAFEROUTE_MAIL_FROM")
    except OSError as error:
        problem = f"{error.strerror}: correct the path, or let this user read the file"
    except tomllib.TOMLDecodeError as error:
        problem = f"correct its TOML: {error}"
    except ValueError as error:
        problem = str(error)
    else:
        return found
    raise ProvidersFileError(f"SAFEROUTE_PROVIDERS_FILE ({path}): {problem}")


def check(settings: Providers) -> None:
    """Print the problem and exit if the file is invalid, so that no alert has to fail on it."""
    try:
        providers_file(settings)
    except ProvidersFileError as error:
        print(f"saferoute: {error}", file=sys.stderr)
        raise SystemExit(2) from None


@cache
def _read(path: Path) -> ProvidersFile:
    document = edited_files.read_toml(path)
    if not document.keys() <= {"sms", "email"}:
        raise ValueError("begin every entry with [[sms]] or [[email]]")
    sms = _entries(document, "sms", _sms_entry)
    email = _entries(document, "email", MailServer.model_validate)
    names = [entry.name for entry in sms] + [entry.name for entry in email]
    own = [entry.name for entry in sms if isinstance(entry, Gateway)] + names[len(sms) :]
    for name in names:
        if names.count(name) > 1 or (name in own and name in _RESERVED):
            raise ValueError(f"the name {name} is taken: give the entry another name")
    return ProvidersFile(sms, email)


def _sms_entry(entry: Mapping[str, Any]) -> Gateway | Twilio:
    if entry.get("name") == "twilio":
        return Twilio.model_validate(entry)
    return Gateway.model_validate(with_preset(entry))


def _entries(
    document: Mapping[str, Any], channel: str, parse: Callable[[Mapping[str, Any]], T]
) -> tuple[T, ...]:
    entries = document.get(channel, [])
    if not isinstance(entries, list) or not all(isinstance(entry, dict) for entry in entries):
        raise ValueError(f"write [[{channel}]], with two pairs of brackets")
    parsed = []
    for number, entry in enumerate(entries, 1):
        try:
            parsed.append(parse(entry))
        except ValueError as error:
            raise ValueError(f"[[{channel}]] number {number}: {_described(error)}") from None
    return tuple(parsed)


def _described(error: ValueError) -> str:
    """Describe each problem without its value, which may be a password."""
    if not isinstance(error, ValidationError):
        return str(error)
    problems = []
    for wrong in error.errors(include_input=False, include_context=False):
        remedy = _REMEDIES.get(wrong["type"], wrong["msg"].removeprefix("Value error, "))
        problems.append(": ".join(filter(None, [".".join(map(str, wrong["loc"])), remedy])))
    return "; ".join(problems)
