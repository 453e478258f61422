"""Copy the public URL from the settings to `core.site`. Links in messages start with this URL."""

from ipaddress import ip_address
from urllib.parse import urlsplit

import psycopg

from common.settings import Settings, settings
from ops.shared import maintenance

_INSTALLED = "http://127.0.0.1:18000"
"""The URL that a new database starts with, from sql/schema/people/contacts/250_contacts.sql."""
_WRITE = """
update core.site set public_url = %(wanted)s
where public_url <> %(wanted)s and (%(is_set)s or public_url = %(installed)s)
returning public_url
"""


def write(connection: psycopg.Connection) -> str | None:
    """Write SAFEROUTE_PUBLIC_URL to the database. Return the URL if it changed, and otherwise None.

    If SAFEROUTE_PUBLIC_URL is not set, SAFEROUTE_ISSUER is written instead, but only while the
    database still has its default URL, `_INSTALLED`.
    """
    values = settings()
    wanted = values.public_url or values.issuer.rstrip("/")
    parameters = {
        "wanted": wanted,
        "is_set": values.public_url is not None,
        "installed": _INSTALLED,
    }
    try:
        with connection.transaction():
            row = connection.execute(_WRITE, parameters).fetchone()
    except psycopg.errors.CheckViolation, psycopg.errors.UndefinedTable:
        # SAFEROUTE_ISSUER is not a URL, or the database is too old to have `core.site`.
        return None
    return str(row[0]) if row else None


def warning(server: tuple[str, int]) -> str | None:
    """Return a warning if other machines could not open the links in messages, or else None.

    That is the case if the installation serves other machines, but its public URL is a loopback
    address.
    """
    if not _is_reached_by_others(settings()):
        return None
    try:
        with maintenance.connect(server) as connection:
            row = connection.execute("select public_url from core.site").fetchone()
    except psycopg.Error:
        # No warning is needed, because the status output already reports that the server is down.
        return None
    if row is None or not _is_loopback(urlsplit(row[0]).hostname or ""):
        return None
    return (
        f"Links in messages begin with {row[0]}, which opens on this machine only: set "
        "SAFEROUTE_PUBLIC_URL to the address that people use, and run `saferoute migrate`."
    )


def _is_reached_by_others(values: Settings) -> bool:
    """Return whether the platform is a cluster, or listens on more than loopback."""
    listens_on = (values.api_host, values.live_host)
    return values.patroni_port is not None or not all(map(_is_loopback, listens_on))


def _is_loopback(host: str) -> bool:
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost" or host.endswith(".localhost")
