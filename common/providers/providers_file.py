"""Reads `SAFEROUTE_PROVIDERS_FILE`, which lists SMS gateways and mail servers in order."""

import os
import tomllib
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import cache, partial
from pathlib import Path
from typing import Any, Literal

from pydantic import SecretStr, ValidationError, field_validator

from common.providers import smtp
from common.providers.gateways import CallingCode, Gateway, Name, Section, with_preset
from common.settings import Settings, environment_file, faults
from common.settings.providers import Providers
from common.system import edited_files
from common.system.paths import HOME

_RESERVED = ("twilio", "smtp", "outbox", "web_push", "fcm", "webhook", "ntfy", "telegram")
"""Names that the ledger and the circuit breakers already use for other services."""
_REMEDIES = {"missing": "add this key", "extra_forbidden": "remove this key, or correct its name"}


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
    problems: tuple[str, ...] = ()
    """Why other entries, or all, were left out."""

    @property
    def gateways(self) -> dict[str, Gateway]:
        """The HTTP gateways by name."""
        return {entry.name: entry for entry in self.sms if isinstance(entry, Gateway)}


def providers_file(settings: Providers) -> ProvidersFile:
    """Return the file's entries, or none if it is not set.

    A mistake in the file must not stop alarms. Then return the entries with which the platform
    last started, or else those that are valid.
    """
    if settings.providers_file is None:
        return ProvidersFile()
    found = _read(HOME / settings.providers_file, bool(settings.mail_from))
    if found.problems and os.access(last_good(), os.R_OK):
        return _read(last_good(), bool(settings.mail_from))
    return found


def problem(settings: Providers) -> str | None:
    """Return what is wrong with the file and how to correct it, or None."""
    if settings.providers_file is None:
        return None
    path = HOME / settings.providers_file
    problems = _read(path, bool(settings.mail_from)).problems
    return f"SAFEROUTE_PROVIDERS_FILE ({path}): {'; '.join(problems)}" if problems else None


def all_faults(settings: Settings) -> list[str]:
    """Describe each bad setting, including this file, and what is used in its place."""
    found = [str(fault) for fault in settings.faults]
    if mistake := problem(settings):
        has_copy = os.access(last_good(), os.R_OK)
        used = "the entries with which the platform last started" if has_copy else "valid entries"
        found.append(f"{mistake}. Until you correct it, only {used} are used.")
    return found


def last_good() -> Path:
    """Return the path of the copy that is made of the file when the platform starts."""
    return faults.last_good(environment_file().with_name("providers.toml"))


@cache
def _read(path: Path, has_sender: bool) -> ProvidersFile:
    """Return the valid entries, and a problem for each other one."""
    try:
        document = edited_files.read_toml(path)
    except OSError as error:
        remedy = f"{error.strerror}: correct the path, or let this user read the file"
        return ProvidersFile(problems=(remedy,))
    except tomllib.TOMLDecodeError as error:
        return ProvidersFile(problems=(f"correct its TOML: {error}",))
    except ValueError as error:
        return ProvidersFile(problems=(str(error),))
    problems = []
    if not document.keys() <= {"sms", "email"}:
        problems.append("begin every entry with [[sms]] or [[email]]")
    taken = set(_RESERVED) - {"twilio"}
    sms = _entries(document, "sms", _sms_entry, taken, problems)
    parse = partial(_mail_entry, has_sender=has_sender)
    email = _entries(document, "email", parse, taken | {"twilio"}, problems)
    return ProvidersFile(sms, email, tuple(problems))


def _mail_entry(entry: Mapping[str, Any], *, has_sender: bool) -> MailServer:
    server = MailServer.model_validate(entry)
    if not (has_sender or server.mail_from):
        raise ValueError("a mail server has no sender: set SAFEROUTE_MAIL_FROM")
    return server


def _sms_entry(entry: Mapping[str, Any]) -> Gateway | Twilio:
    if entry.get("name") == "twilio":
        return Twilio.model_validate(entry)
    return Gateway.model_validate(with_preset(entry))


def _entries[T: Gateway | Twilio | MailServer](
    document: Mapping[str, Any],
    channel: str,
    parse: Callable[[Mapping[str, Any]], T],
    taken: set[str],
    problems: list[str],
) -> tuple[T, ...]:
    """Return a channel's valid entries. Add their names to `taken`, and mistakes to `problems`."""
    entries = document.get(channel, [])
    if not isinstance(entries, list) or not all(isinstance(entry, dict) for entry in entries):
        problems.append(f"write [[{channel}]], with two pairs of brackets")
        return ()
    parsed = []
    for number, entry in enumerate(entries, 1):
        try:
            found = parse(entry)
        except ValueError as error:
            problems.append(f"[[{channel}]] number {number}: {_described(error)}")
            continue
        if found.name in taken:
            problems.append(f"the name {found.name} is taken: give the entry another name")
        else:
            taken.add(found.name)
            parsed.append(found)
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
