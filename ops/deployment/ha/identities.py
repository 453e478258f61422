"""Issue each host's TLS certificate, and give each program its own copy of the host's key."""

from collections.abc import Iterator
from pathlib import Path

from ops.deployment.ha import certificates
from ops.deployment.ha.certificates import Certificate
from ops.deployment.ha.inventory import Host, Inventory
from ops.deployment.ha.place import File, Place
from ops.servers.identity import Identity
from ops.shared.errors import OperatorError

OPERATOR = "operator"
ALL_ISSUED = "issued.crt"
"""The file beside ca.crt with every machine's certificate. No check runs on a gateway, so the hosts
must know when its certificate expires.
"""
_SERVERS = {"etcd": "etcd", "postgres": "postgres", "redis": "redis"}
"""Maps each server program that needs the host's TLS key to the system user that it runs as."""


def make(inventory: Inventory, issued: Path) -> list[str]:
    """Create missing certificates and renew expiring ones. Return the names of those issued."""
    return certificates.make(issued, _names(inventory))


def days_left(inventory: Inventory, issued: Path) -> int:
    """Return the days until the first of the cluster's certificates expires."""
    found = [Certificate(issued, name) for name in _names(inventory)]
    return min(each.days_left for each in [*found, certificates.authority(issued)])


def identity(place: Place, reader: str) -> Identity:
    """Return the paths of the CA file, certificate and key that the program `reader` uses."""
    folder = place.etc / "tls"
    return Identity(folder / "ca.crt", folder / "host.crt", folder / f"{reader}.key")


def process_name(inventory: Inventory) -> str:
    """Return the host name that nginx expects in the API's and the live gateway's certificates.

    Every host's certificate includes this DNS name, because nginx cannot verify an upstream's
    certificate by IP address.
    """
    return f"api.{inventory.name}"


def render(inventory: Inventory, host: Host | None, place: Place, issued: Path) -> dict[Path, File]:
    """Return a host's TLS files, or the operator's if `host` is None.

    Each program gets its own copy of the key, readable only by its user.
    """
    own = Certificate(issued, host.name if host else OPERATOR)
    if not own.exists:
        raise OperatorError(
            f"The certificate {own.path} does not exist. Create it with `saferoute ha up` or "
            "`saferoute ha render`."
        )
    found = dict(_files(own, place, _readers(inventory, host, place)))
    every = [Certificate(issued, name) for name in _names(inventory)]
    texts = (each.path.read_text() for each in every if each.exists)
    return found | {place.etc / "tls" / ALL_ISSUED: File("".join(texts))}


def _files(own: Certificate, place: Place, readers: dict[str, str]) -> Iterator[tuple[Path, File]]:
    for reader, user in readers.items():
        found = identity(place, reader)
        yield found.authority, File(certificates.authority(own.folder).path.read_text())
        yield found.certificate, File(own.path.read_text())
        yield found.key, File(own.key_path.read_text(), user, 0o600)


def _readers(inventory: Inventory, host: Host | None, place: Place) -> dict[str, str]:
    if host is None:
        return {"product": "root"}
    if host in inventory.gateways:
        return {"nginx": "www-data"}
    servers = _SERVERS if host in inventory.hosts else {}
    return {**servers, "product": "root" if place.is_simulated else "saferoute"}


def _names(inventory: Inventory) -> dict[str, list[str]]:
    # The hosts' certificates include the cluster's public address. PostgreSQL clients connect to
    # that address, but HAProxy passes TLS through, so the certificate that they verify is a host's.
    shared = [str(inventory.public)]
    hosts = {
        host.name: [str(host.address), host.name, process_name(inventory), *shared]
        for host in inventory.hosts
    }
    hosts |= {
        host.name: [str(host.address), host.name, process_name(inventory)]
        for host in inventory.stateless.hosts
    }
    gateways = {host.name: [str(host.address), host.name, *shared] for host in inventory.gateways}
    return {**hosts, **gateways, OPERATOR: [OPERATOR]}
