"""Validate and parse the network addresses in settings."""

from collections.abc import Mapping
from urllib.parse import urlsplit

from pydantic import SecretStr

PGMQ = "pgmq://"
"""The broker URL that selects PostgreSQL (pgmq) as the task queue."""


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
