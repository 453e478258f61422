"""The settings that `saferoute install` derives from its URLs, and the file that keeps them."""

import os
import re
import secrets
from collections.abc import Mapping
from pathlib import Path
from typing import get_args

import psycopg
from pydantic import ValidationError

from common.settings import Settings, settings
from common.settings.file import statements
from common.settings.own_servers import RedisUrl, SslMode
from ops.deployment.install import needs
from ops.servers import private
from ops.shared import settings_file
from ops.shared.errors import OperatorError

_EXAMPLE = "postgresql://admin:password@host:5432/saferoute?sslmode=verify-full"
_OPTIONS = {"host", "port", "user", "password", "dbname", "sslmode", "sslrootcert"}
_SERVERS_DATABASES = ("postgres", "template0", "template1")
_ADDRESSES = (
    *("database_hosts", "database", "admin_user", "database_sslmode", "database_ca"),
    *("redis_url", "redis_hosts", "redis_password", "public_url"),
)
"""The settings that are saved even if only this command's environment has them. Otherwise the
checks would pass, and the programs would then connect to the default addresses.
"""
_SYSTEM_DATA = Path("/var/lib/saferoute")
"""The folder for keys and archives if the settings file is under /etc.

This folder is used because the sandbox of our systemd units allows writing to it.
"""


def choose(
    file: Path, database_url: str | None, redis_url: str | None, public_url: str | None
) -> dict[str, str]:
    """Return the settings to write to the file, keyed by their field names in `Settings`.

    Secrets and folders that are already configured are kept, and missing secrets are generated.
    """
    settings_file.refuse_faults(file)
    known = settings()
    if "SAFEROUTE_SERVERS" in settings_file.known(file) or known.patroni_port is not None:
        raise OperatorError(
            f"{file} belongs to a platform that runs its own servers. Name a new settings file, "
            "as in `saferoute --on FILE install`."
        )
    chosen = {"own_servers": "true"}
    for name in _ADDRESSES:
        if value := os.environ.get(f"SAFEROUTE_{name.upper()}"):
            chosen[name] = value
    if not database_url and known.admin_url is not None:
        database_url = known.admin_url.get_secret_value()
    if database_url:
        chosen |= _from_database_url(database_url)
    elif not known.own_servers or "database_hosts" not in known.model_fields_set:
        raise OperatorError(
            "The database URL is missing. Set SAFEROUTE_ADMIN_URL or --database-url, as in "
            f"{_EXAMPLE}"
        )
    if redis_url:
        chosen["redis_url"] = _checked_redis_url(redis_url)
    if public_url:
        chosen |= {"public_url": public_url.rstrip("/"), "issuer": public_url.rstrip("/")}
    for name in (*needs.PASSWORDS.values(), "session_secret"):
        secret = getattr(known, name)
        chosen[name] = secret.get_secret_value() if secret else secrets.token_urlsafe(32)
    data = _SYSTEM_DATA if file.is_relative_to("/etc") else file.parent
    defaults = {
        "signing_keys_directory": str(data / "keys"),
        "archive_directory": str(data / "archive"),
        "trusted_proxies": "127.0.0.1",
        "analyst_address": chosen.get("database_hosts", known.database_hosts).split(",")[-1],
    }
    for name, default in defaults.items():
        chosen[name] = str(getattr(known, name)) if name in known.model_fields_set else default
    if database_url and known.analyst_address in known.database_hosts.split(","):
        # A new database URL replaces the list of servers. The analysts were using a server of the
        # old list, so point them at the last server of the new one.
        chosen["analyst_address"] = defaults["analyst_address"]
    return chosen


def as_settings(file: Path, chosen: Mapping[str, str]) -> Settings:
    """Return the settings as they will be once `chosen` is written."""
    values = {name: value or None for name, value in chosen.items()}
    try:
        return Settings(_env_file=file, **values)  # type: ignore[arg-type, call-arg]
    except ValidationError as error:  # Build our own message: pydantic's would show passwords.
        wrong = error.errors(include_input=False, include_context=False)[0]
        name = "".join(f"SAFEROUTE_{str(part).upper()}: " for part in wrong["loc"][:1])
        reason = wrong["msg"].removeprefix("Value error, ")
        if wrong["loc"][:1] == ("public_url",):
            reason = "write an address such as https://walks.example"
        raise OperatorError(name + reason) from None


def write(file: Path, chosen: Mapping[str, str]) -> None:
    """Write the settings into the file, and keep the file's other lines.

    A setting whose value is empty is removed from the file.
    """
    lines = {f"SAFEROUTE_{name.upper()}": _line(name, value) for name, value in chosen.items()}
    kept = []
    for text, key, *_ in statements(file):
        if key in lines:
            text = text[: len(text) - len(text.lstrip())] + lines.pop(key)
        elif f"{key}".removeprefix("SAFEROUTE_").lower() in chosen:
            # Drop any further assignment to a setting that we have written, because it would
            # override our value.
            continue
        kept.append(text if text.endswith("\n") or not text else text + "\n")
    file.parent.mkdir(parents=True, exist_ok=True)
    private.write(file, "".join([*kept, *lines.values()]))
    settings.cache_clear()


def is_writable(path: Path) -> bool:
    """Return whether this user can write into the folder, or create it."""
    nearest = next(folder for folder in (path, *path.parents) if os.access(folder, os.F_OK))
    return nearest.is_dir() and os.access(nearest, os.W_OK | os.X_OK)


def _line(name: str, value: str) -> str:
    """Format an assignment that we and systemd parse identically."""
    if not value:
        return ""
    key, escaped = f"SAFEROUTE_{name.upper()}", value.replace("\\", "\\\\").replace('"', '\\"')
    needs_double_quotes = bool({"'", "\\"} & set(value))
    if {"\n", "\r"} & set(value) or (needs_double_quotes and re.search(r"\$\{.*\}", value)):
        raise OperatorError(
            f"{key} contains a line break, or ${{...}} beside a quote or a backslash, which a "
            "settings file cannot hold. Choose another value."
        )
    return f'{key}="{escaped}"\n' if needs_double_quotes else f"{key}='{value}'\n"


def _from_database_url(url: str) -> dict[str, str]:
    try:
        parts = {key: str(value) for key, value in psycopg.conninfo.conninfo_to_dict(url).items()}
    except psycopg.ProgrammingError:  # Hide psycopg's message, which would show the password.
        parts = {}
    hosts, ports = parts.get("host", "").split(","), parts.get("port", "").split(",")
    ports = [port or "5432" for port in (ports * len(hosts) if len(ports) == 1 else ports)]
    is_valid = all(port.isascii() and port.isdigit() and 0 < int(port) < 2**16 for port in ports)
    is_valid &= len(ports) == len(hosts) and all(host and "@" not in host for host in hosts)
    if not is_valid or "user" not in parts or "@" in parts.get("dbname", ""):
        raise OperatorError(
            f"The database URL cannot be read. Write it as {_EXAMPLE}, and percent-encode @ / ? % "
            "in the password."
        )
    if unknown := sorted(parts.keys() - _OPTIONS):
        raise OperatorError(
            f"The database URL has the unsupported option {unknown[0]}. Use only sslmode and "
            "sslrootcert."
        )
    name = parts.get("dbname", "saferoute")
    if name in _SERVERS_DATABASES:
        raise OperatorError(
            f"{name} is a system database of PostgreSQL. End the URL with /saferoute instead."
        )
    return {
        "database_hosts": ",".join(f"{h}:{p}" for h, p in zip(hosts, ports, strict=True)),
        "database": name,
        "admin_user": parts["user"],
        **({"admin_password": parts["password"]} if parts.get("password") else {}),
        **_tls(parts.get("sslmode"), parts.get("sslrootcert")),
    }


def _tls(mode: str | None, authorities: str | None) -> dict[str, str]:
    """Return the TLS settings. If a CA file is named, certificates are verified against it."""
    if mode is None:
        mode = "verify-full" if authorities else "prefer"
    elif mode == "require" and authorities:
        # Follow libpq, which treats `require` as `verify-ca` if there is a CA file.
        mode = "verify-ca"
    if mode not in get_args(SslMode):
        raise OperatorError(
            f"The database URL has an unknown sslmode. Use one of {', '.join(get_args(SslMode))}."
        )
    is_file = authorities not in (None, "system")
    path = str(Path(str(authorities)).expanduser().absolute()) if is_file else ""
    return {"database_sslmode": mode, "database_ca": path}


def _checked_redis_url(url: str) -> str:
    try:
        authority = RedisUrl.parse(url).authority
    except ValueError as error:
        raise OperatorError(f"The Redis URL cannot be read: {error}") from None
    if authority is not None and not authority.is_absolute():
        raise OperatorError("ssl_ca_certs in the Redis URL must be an absolute path.")
    return url
