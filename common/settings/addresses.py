"""Validate and parse the network addresses in settings."""

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Annotated
from urllib.parse import urlsplit

from pydantic import Field, SecretStr

PGMQ = "pgmq://"
"""The broker URL that selects PostgreSQL (pgmq) as the task queue."""
ETCD_PORT = 2379
"""The port on which each database host of a cluster answers the clients of etcd."""
SMTP_SCHEMES = ("smtp+starttls", "smtps", "smtp")
Port = Annotated[int, Field(ge=0, le=65535)]
_PATH = r"(/[\w.-]+)"
_BACKUP_PLACES = (
    "local",
    rf"{_PATH}+/?",
    rf"s3://[a-z0-9][a-z0-9.-]+{_PATH}*/?",
    rf"ssh://\w[\w.-]*@\w[\w.-]*(:[0-9]{{1,4}}|:[1-5][0-9]{{4}})?{_PATH}+/?",
)


def key_address(address: str) -> str:
    """Validate and return the URL of a JSON Web Key Set.

    Raises ValueError unless the URL uses HTTPS, or HTTP to a loopback address. Plain HTTP is unsafe
    because an attacker who replaced the keys in transit could sign in as any user.
    """
    url = urlsplit(address)
    if url.scheme != "https" and (
        url.scheme != "http" or url.hostname not in ("127.0.0.1", "::1", "localhost")
    ):
        raise ValueError("the URL of an issuer's keys must use https, or http on localhost")
    return address


def broker_address(address: SecretStr) -> SecretStr:
    """Return the task broker's URL, or raise ValueError unless it is `pgmq://` or a Redis URL."""
    value = address.get_secret_value()
    if value != PGMQ and urlsplit(value).scheme not in ("redis", "rediss"):
        raise ValueError("the URL must be pgmq:// (the database), redis://... or rediss://...")
    return address


def mail_server(address: SecretStr) -> SecretStr:
    """Return a mail server's URL, or raise ValueError if its scheme or port is invalid."""
    with suppress(ValueError):  # Its text could quote a part of the password.
        url = urlsplit(address.get_secret_value())
        if not address or (url.scheme in SMTP_SCHEMES and url.port != 0):
            return address
    raise ValueError(
        "write smtp+starttls://user:password@host:587, smtps://... or smtp://..., with special "
        "characters of the password percent-encoded"
    )


def backup_place(address: str) -> str:
    """Return the destination of backups, or raise ValueError."""
    if not any(re.fullmatch(form, address) for form in _BACKUP_PLACES):
        raise ValueError(
            "--backup-to takes s3://BUCKET/PATH, ssh://USER@HOST/PATH, the absolute path of a "
            "mounted folder, or `local`"
        )
    return address


def host_and_port(entry: str) -> tuple[str, int]:
    """Split `host:port`."""
    host, _, port = entry.strip().rpartition(":")
    return host, int(port)


def connection_string(parts: Mapping[str, str]) -> str:
    """Build a libpq connection string with quoted values."""
    return " ".join(f"{key}={_quoted(value)}" for key, value in parts.items())


def _quoted(value: str) -> str:
    escaped = value.replace("\\", "\\\\").replace("'", "\\'")
    return f"'{escaped}'"
