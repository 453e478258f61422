"""Create and update saferoute.env, the settings file of a local installation."""

import os
import re
import secrets
import shutil
from collections.abc import Mapping
from pathlib import Path

import typer

from common.providers import providers_file
from common.settings import faults, file, settings
from common.system import edited_files
from common.system.paths import HOME
from ops.database.backups import archiving, destination
from ops.database.backups.pgbackrest import Repository
from ops.deployment.local import public, scaling
from ops.servers import postgres as cluster
from ops.servers import private
from ops.shared.errors import OperatorError
from ops.shared.settings_file import read as read
from ops.shared.settings_file import refuse_faults
from ops.shared.trial import is_reached_by_others

_SECRETS = (
    "ADMIN_PASSWORD",
    "OWNER_PASSWORD",
    "AUTHENTICATOR_PASSWORD",
    "REPLICATOR_PASSWORD",
    "ANALYST_PASSWORD",
    "WORKER_PASSWORD",
    "REDIS_PASSWORD",
    "JWT_SECRET",
    "SESSION_SECRET",
    "BACKUP_PASSPHRASE",
)
DEVELOPMENT = ("SAFEROUTE_OUTBOX_DIRECTORY", "SAFEROUTE_JWT_SECRET", "SAFEROUTE_LOOPBACK_ENDPOINTS")
"""Settings that are only for development.

They are removed from a public server's settings file, together with the settings that select the
stand-in (mock) AI provider.
"""
_PASSPHRASE = "SAFEROUTE_BACKUP_PASSPHRASE"  # noqa: S105
_PROXIES = "SAFEROUTE_TRUSTED_PROXIES"
_MODELS = "SAFEROUTE_AI_PROVIDER"


def settle(path: Path, *, must_start: bool = False) -> dict[str, str]:
    """Add any missing settings to the settings file, and return all settings in it.

    With `must_start`, as after a reboot, impossible counts of processes leave the previous ones,
    and a file with a bad setting gets no additions: a secret may only seem to be missing.
    """
    known = read(path)
    if must_start and settings().faults and "SAFEROUTE_SERVERS" in known:
        return known if public.read(known) is None else _without_development(path, known)
    refuse_faults(path)
    if public.read(known) is not None:
        known = _without_development(path, known)
    wanted = _complete(known, path.parent)
    is_server = public.read(known) is not None or is_reached_by_others(settings().public_url)
    try:
        wanted |= scaling.refit(wanted, settings(), is_server=is_server)
    except OperatorError as error:
        if not must_start or "SAFEROUTE_SERVERS" not in known:
            raise
        typer.echo(f"saferoute: The number of processes stays as it was. {error}", err=True)
    if wanted != known:
        write(path, wanted)
    return wanted


def write(path: Path, values: Mapping[str, str]) -> None:
    """Replace the settings file with `values`, and clear this process's cached `Settings`."""
    quoted = {key: re.sub(r"(['\\])", r"\\\1", value) for key, value in values.items()}
    private.write(path, "".join(f"{key}='{value}'\n" for key, value in quoted.items()))
    settings.cache_clear()


def remember(path: Path) -> None:
    """Copy the settings file and the providers file, each unless it has a mistake.

    After a later mistake, processes that restart take the earlier values from these copies.
    """
    settings.cache_clear()
    values = settings()
    if not values.faults:
        write(faults.last_good(path), read(path))
    if values.providers_file is None:
        if not values.faults:
            providers_file.last_good().unlink(missing_ok=True)
    elif providers_file.problem(values) is None:
        text = edited_files.read_text(HOME / values.providers_file)
        private.write(providers_file.last_good(), text)


def _without_development(path: Path, known: dict[str, str]) -> dict[str, str]:
    """Remove the development settings from the settings file and from `os.environ`.

    Print the names of the removed settings, and return the remaining settings.
    """
    removed = set()
    kept = dict(known)
    for place in (kept, os.environ):
        names: tuple[str, ...] = DEVELOPMENT
        if place.get(_MODELS) == "stand-in":
            names += (_MODELS, "SAFEROUTE_AI_URL")
        removed |= {name for name in names if place.pop(name, None) is not None}
    if removed:
        # Keep the other lines as they are, because one may be a slip that is yet to be corrected.
        private.write(
            path, "".join(each.text for each in file.parts(path) if each.name not in removed)
        )
        settings.cache_clear()
        typer.echo(
            "Removed development settings that a public server must not use: "
            f"{', '.join(sorted(removed))}.",
            err=True,
        )
    return kept


def _complete(known: dict[str, str], folder: Path) -> dict[str, str]:
    """Return the file's existing settings (`known`), plus defaults and generated secrets."""
    values = settings()
    addresses = {
        "SAFEROUTE_DATABASE_HOSTS": values.database_hosts,
        "SAFEROUTE_GATEWAY_PORT": str(values.gateway_port),
        "SAFEROUTE_REDIS_HOSTS": values.redis_hosts,
    }
    for key, value in addresses.items():
        if known.get(key, value) != value:
            raise OperatorError(
                f"{key} is {value}, but this installation was created with {known[key]}, and that "
                "cannot change. Unset the variable, or delete the installation and its data with "
                "`saferoute stack clean`."
            )
    passwords = {f"SAFEROUTE_{name}": secrets.token_urlsafe(32) for name in _SECRETS}
    # Unlike `addresses` above, these settings may change between runs. That is safe because no
    # stored data depend on them. It also lets an installation from an older version gain these
    # settings without being recreated.
    later = {
        "SAFEROUTE_API_PORT": str(values.api_port),
        "SAFEROUTE_LIVE_PORT": str(values.live_port),
        "SAFEROUTE_ANALYST_ADDRESS": values.analyst_address,
        "SAFEROUTE_ADMIN_PORT": str(values.admin_port),
    }
    site = public.read(known)
    is_public = site is not None or is_reached_by_others(values.public_url)
    if values.ai_provider or not is_public:
        # Default to the stand-in (mock) AI provider, so that route analyses work without an account
        # at a real provider.
        later[_MODELS] = values.ai_provider or "stand-in"
    if later.get(_MODELS) == "stand-in" and values.ai_url is not None:
        later["SAFEROUTE_AI_URL"] = values.ai_url
    # The API must trust our nginx, even if the operator has listed only the proxies before that.
    if (proxies := known.get(_PROXIES)) and "127.0.0.1" not in proxies.split(","):
        later[_PROXIES] = f"127.0.0.1,{proxies}"
    issuing = {
        "SAFEROUTE_ISSUER": f"http://127.0.0.1:{values.gateway_port}",
        "SAFEROUTE_OUTBOX_DIRECTORY": str(folder / "outbox"),
        _PROXIES: "127.0.0.1",
        "SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(folder / "keys"),
    }
    usual = {**addresses, **passwords, **issuing}
    if is_public:
        usual = {key: value for key, value in usual.items() if key not in DEVELOPMENT}
        if site or not is_reached_by_others(known.get("SAFEROUTE_ISSUER")):
            later["SAFEROUTE_ISSUER"] = str(values.public_url)
    if "SAFEROUTE_SERVERS" not in known and site:
        usual["SAFEROUTE_ARCHIVE_DIRECTORY"] = str(folder / "archive")
    wanted = {**usual, **known, **later}
    if "SAFEROUTE_SERVERS" not in wanted:
        servers = cluster.servers_folder(folder)
        cluster.make_parent(servers)
        wanted["SAFEROUTE_SERVERS"] = str(servers)
    config = archiving.configuration(Path(wanted["SAFEROUTE_SERVERS"]))
    if _PASSPHRASE not in known and config.exists():  # A new one would not open the backups.
        wanted[_PASSPHRASE] = Repository(config).passphrase or wanted[_PASSPHRASE]
    if is_public or destination.SETTING in known or shutil.which("pgbackrest"):
        return {"SAFEROUTE_BACKUP_CONFIG": str(config), **wanted}
    return wanted
