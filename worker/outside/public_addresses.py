"""Protection against SSRF: a user's URL must use https and resolve to public addresses only."""

import asyncio
import socket
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from ipaddress import IPv4Address, IPv6Address, IPv6Network, ip_address
from urllib.parse import urlsplit

from worker.outside.errors import RefusedError, TryAgainError

_NOT_PUBLIC = "the recipient's URL is not on the public internet"
# DNS lookups of users' URLs have their own threads, so that a hanging name server cannot delay
# lookups for Twilio and our other providers.
_LOOKUPS = ThreadPoolExecutor(8, thread_name_prefix="lookup")
# NAT64 addresses are rejected: they embed an IPv4 address, which may be a private one.
_NAT64 = (IPv6Network("64:ff9b::/96"), IPv6Network("64:ff9b:1::/48"))


async def checked(url: str, *, allows_loopback: bool = False) -> str:
    """Resolve the URL's host, and return the IP address to connect to.

    Every address of the host must be public, since a single private one suggests an attack. Raises
    RefusedError if the URL is not allowed, or TryAgainError if the lookup fails. `allows_loopback`
    also permits this machine, even by http.
    """
    try:
        parts = urlsplit(url)
        host, port = parts.hostname, parts.port
    except ValueError:
        raise RefusedError("the recipient's URL is invalid") from None
    if not host or parts.scheme not in ("http", "https") or parts.username is not None:
        raise RefusedError("the recipient's URL must use https, with a host and no user name")
    try:
        found = await asyncio.get_running_loop().run_in_executor(
            _LOOKUPS, partial(socket.getaddrinfo, host, port or 443, type=socket.SOCK_STREAM)
        )
    except OSError, UnicodeError:
        raise TryAgainError("the DNS lookup of the recipient's URL failed") from None
    addresses = [ip_address(str(entry[4][0]).partition("%")[0]) for entry in found]
    if allows_loopback and all(address.is_loopback for address in addresses):
        return str(addresses[0])
    if parts.scheme != "https":
        raise RefusedError("the recipient's URL must use https")
    if not addresses or not all(is_public(address) for address in addresses):
        raise RefusedError(_NOT_PUBLIC)
    # Prefer IPv4, because broken IPv6 is more common than broken IPv4.
    return str(min(addresses, key=lambda address: address.version))


def is_public(address: IPv4Address | IPv6Address) -> bool:
    """Return whether this is a globally routable unicast address."""
    if isinstance(address, IPv6Address):
        inner = address.ipv4_mapped or address.sixtofour
        if inner is not None:
            return is_public(inner)
        if address.teredo or address.is_site_local or any(address in net for net in _NAT64):
            return False
    return address.is_global and not (address.is_multicast or address.is_reserved)
