"""Choose the settings file of a command, read it, and report its bad settings."""

import os
from pathlib import Path

import typer

from common.providers import providers_file
from common.settings import Settings, environment_file, faults, settings
from ops.shared.errors import OperatorError

_HOSTS = "SAFEROUTE_DATABASE_HOSTS"
_PASSWORDS = ("SAFEROUTE_ADMIN_PASSWORD", "SAFEROUTE_OWNER_PASSWORD")
_OF_MAINTENANCE = (
    "backup_days",
    "backup_config",
    "backup_passphrase",
    "backup_to",
    "archive_directory",
)
"""With the default of one of these, a command could delete backups early or misplace them."""


def is_in_environment() -> bool:
    """Return whether environment variables select the database, as in a systemd unit."""
    return any(name in os.environ for name in (_HOSTS, *_PASSWORDS))


def is_anything_known() -> bool:
    """Return whether any setting exists, in the environment or in the settings file."""
    others = (name for name in os.environ if name.startswith("SAFEROUTE_"))
    return environment_file().exists() or any(name != "SAFEROUTE_ENV_FILE" for name in others)


def is_contradicted(file: Path) -> bool:
    """Return whether the environment variables describe a different installation than `file`.

    They do if both the database hosts and a password differ from the file's. If only the hosts or
    only the passwords differ, the variables are taken to override single settings of the same
    installation.
    """
    found = known(file)
    return _differs(found, _HOSTS) and any(_differs(found, name) for name in _PASSWORDS)


def read_from(file: Path) -> None:
    """Make this process read its settings from `file` from now on.

    Environment variables normally take precedence over the file. If they name other database hosts
    or passwords than the file, all settings are removed from the environment, so that the settings
    of two installations are never mixed.
    """
    if file.exists() and not os.access(file, os.R_OK):
        raise OperatorError(
            f"{file} cannot be read by this user: use sudo, or name other settings "
            "(`saferoute --on FILE`, SAFEROUTE_ENV_FILE)"
        )
    found = known(file)
    if any(_differs(found, name) for name in (_HOSTS, *_PASSWORDS)):
        for name in Settings.model_fields:
            os.environ.pop(f"SAFEROUTE_{name.upper()}", None)
    os.environ["SAFEROUTE_ENV_FILE"] = str(file)
    settings.cache_clear()


def known(file: Path) -> dict[str, str]:
    """Return a settings file's values, or an empty dict if this user may not read it."""
    return read(file) if os.access(file, os.R_OK) else {}


def read(file: Path) -> dict[str, str]:
    """Return a file's settings, or none if it does not exist.

    A bad setting has its earlier value or is left out, so call `refuse_faults` before you write
    them back.
    """
    return faults.read(Settings, file).in_file


def refuse_faults(file: Path) -> None:
    """Raise OperatorError if a setting is bad, in the file or in the environment."""
    if found := faults.read(Settings, file).faults:
        raise OperatorError("\n".join(dict.fromkeys(fault.problem for fault in found)))


def refuse_to_apply_faults() -> None:
    """Raise OperatorError if restarted processes would have to ignore a setting or a provider."""
    refuse_faults(environment_file())
    if mistake := providers_file.problem(settings()):
        raise OperatorError(mistake)


def refuse_unsafe_maintenance() -> None:
    """Raise OperatorError if a setting of backups or archives is bad, and nothing replaces it."""
    if not os.access(faults.last_good(environment_file()), os.R_OK):
        for fault in settings().faults:
            if fault.name in _OF_MAINTENANCE:
                raise OperatorError(fault.problem)


def show_faults(*, err: bool = False) -> bool:
    """Print each bad setting, and return whether there is one."""
    found = providers_file.all_faults(settings())
    for fault in found:
        typer.echo(f"Bad setting: {fault}", err=err)
    return bool(found)


def _differs(found: dict[str, str], name: str) -> bool:
    return name in found and os.environ.get(name, found[name]) != found[name]
