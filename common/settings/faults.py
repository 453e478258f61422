"""Go on despite a bad setting, because a process that does not start sends no alarm.

A setting with an invalid value, an unreadable line or a mistyped name keeps the value with which
the platform last started. If none is known it is left unset, unless that would be unsafe.
"""

import logging
import os
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from pydantic import ValidationError

from common.settings import file, names
from common.settings.file import FileSettings, Statement
from common.settings.names import PREFIX

ESSENTIAL = frozenset(
    {
        # The default could mean other servers, or another installation's keys.
        *("database_hosts", "database", "redis_hosts", "redis_url", "broker_url"),
        *("own_servers", "patroni_port", "servers", "server_names", "signing_keys_directory"),
        # The default would switch encryption or a check off.
        *("tls_ca", "tls_certificate", "tls_key", "database_sslmode", "database_ca"),
        *("https", "certificate_folder", "front_proxies", "tls_proxies", "issuer", "jwt_audience"),
    }
)
"""The settings that are never left unset. Nothing starts if one is bad and has no earlier value."""
_SWITCHES = {
    "ai_": "ai_provider",
    "fcm_url": "fcm_service_account",
    "google_routes_url": "google_routes_key",
    "telegram_url": "telegram_bot_token",
    "twilio_url": "twilio_account_sid",
}
"""If a setting that begins like this is left unset, so is the one that switches its service on.

The default would send keys and people's data to another server, or lift a limit on spending.
"""

logger = logging.getLogger(__name__)


class Fault(NamedTuple):
    """A bad setting. `name` is that of its field, or empty if the line names none."""

    name: str
    problem: str
    """Says what is wrong, and never quotes the value."""
    is_kept: bool = False
    """Whether the setting has its earlier value."""
    stops_start: bool = False

    def __str__(self) -> str:
        if self.stops_start:
            return self.problem
        if self.is_kept:
            outcome = f"{variable(self.name)} keeps the value with which the platform last started"
        elif switch := _switch(self.name):
            outcome = f"it is ignored, and so is {variable(switch)}"
        else:
            outcome = "it is ignored"
        return f"{self.problem.removesuffix('.')}. Until you correct it, {outcome}."


class Reading(NamedTuple):
    """The result of `read`."""

    in_file: dict[str, str]
    """The file's settings. Each bad one has its earlier value, or is left out."""
    overrides: dict[str, Any]
    """The values, by field, that replace bad ones in the file or the environment."""
    faults: tuple[Fault, ...]


def variable(name: str) -> str:
    """Return the environment variable of a field."""
    return PREFIX + name.upper()


def last_good(path: Path) -> Path:
    """Return the path of the copy that is made of a settings file when the platform starts."""
    return path.with_name(f".{path.name}.last-good")


def read(model: type[FileSettings], path: Path) -> Reading:
    """Read the file and the environment, and find a replacement for each bad setting."""
    parts = list(file.parts(path))
    in_file = {part.name: part.value for part in parts if part.name is not None}
    given = {name.upper() for name in (*in_file, *os.environ)}
    earlier = _earlier(path)
    faults = []
    for part in filter(lambda each: each.slip, parts):
        lost = [name for name in file.names_in(part.text) if name not in given]
        in_file |= {name: earlier[name] for name in lost if name in earlier}
        faults += [_fault(_field(name), part.slip, name in earlier) for name in lost]
        if not lost:
            faults.append(Fault("", part.slip))
    for line, name in _mistyped(model, parts, earlier, given | set(in_file)):
        in_file[name] = earlier[name]
        problem = (
            f"Line {line} of {path} names no setting, and {name} has disappeared. Correct the "
            "name, or delete the line if you mean to remove that setting."
        )
        faults.append(_fault(_field(name), problem, True))

    overrides: dict[str, Any] = {}
    for name, problem in _invalid(model, in_file, {}).items():
        value = earlier.get(variable(name))
        is_kept = value is not None and name not in _invalid(model, in_file, {name: value})
        faults.append(_fault(name, f"{variable(name)}: {problem}", is_kept))
        overrides[name] = value if is_kept else model.model_fields[name].default
        if variable(name) not in os.environ:
            in_file = {key: text for key, text in in_file.items() if key.upper() != variable(name)}
            in_file |= {variable(name): overrides[name]} if is_kept else {}
    for fault in faults:
        if not fault.is_kept and (switch := _switch(fault.name)):
            overrides[switch] = None
    return Reading(in_file, overrides, tuple(faults))


def log(faults: Iterable[object]) -> None:
    """Log each fault as an error."""
    for fault in faults:
        logger.error("[settings.bad] %s", fault)


def _earlier(path: Path) -> dict[str, str]:
    with suppress(OSError, file.SettingsFileError):
        return {name.upper(): value for name, value in file.read(last_good(path)).items()}
    return {}


def _mistyped(
    model: type[FileSettings], parts: list[Statement], earlier: Mapping[str, str], given: set[str]
) -> Iterator[tuple[int, str]]:
    """Yield the line number and the right name wherever a new, unknown name has replaced a setting.

    Neither is a fault by itself: a setting may be removed, and the file may hold other variables.
    """
    known = names.known(model)
    absent = known - given
    missing = {name: value for name, value in earlier.items() if name in absent}
    above = 0
    for part in parts:
        line = above + part.text.removesuffix(part.text.lstrip()).count("\n") + 1
        above += part.text.count("\n")
        for name in file.names_in(part.text) if part.slip else [(part.name or "").upper()]:
            if not name or name in known or name in earlier or name.startswith(names.OF_OTHERS):
                continue
            if right := names.meant(name, part.value, missing):
                del missing[right]
                yield line, right


def _field(name: str) -> str:
    return name.removeprefix(PREFIX).lower() if name.startswith(PREFIX) else ""


def _fault(name: str, problem: str, is_kept: bool) -> Fault:
    return Fault(name, problem, is_kept and bool(name), name in ESSENTIAL and not is_kept)


def _switch(name: str) -> str | None:
    found = (switch for start, switch in _SWITCHES.items() if name.startswith(start))
    return next((switch for switch in found if switch != name), None)


def _invalid(
    model: type[FileSettings], in_file: Mapping[str, str], overrides: Mapping[str, Any]
) -> dict[str, str]:
    """Return what is wrong with each field. Settings that contradict each other are left out."""
    try:
        model(in_file, **overrides)
    except ValidationError as error:
        return {name: problem for name, problem in problems(error) if name}
    return {}


def problems(error: ValidationError) -> list[tuple[str, str]]:
    """Return each problem and its field, if it has one. pydantic's text would show passwords."""
    return [
        ("".join(map(str, wrong["loc"][:1])), wrong["msg"].removeprefix("Value error, "))
        for wrong in error.errors(include_input=False, include_context=False)
    ]
