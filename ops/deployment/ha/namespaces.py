"""Simulated hosts: network namespaces on this machine, connected by one bridge.

The bridge is in the root namespace and has the network's first address. The operator and the
clients connect from there.
"""

import hashlib
import os
import subprocess
from contextlib import suppress
from ipaddress import IPv4Network

from common.system.paths import FILES
from ops.deployment.ha.inventory import Host, Inventory
from ops.servers.programs import run
from ops.shared.errors import OperatorError

_GATEWAY_SYSCTL = FILES / "deploy" / "ha" / "gateway.sysctl.conf"


def namespace(inventory: Inventory, host: Host) -> str:
    """Return the name of a host's namespace."""
    return f"{inventory.name}-{host.name}"


def inside(inventory: Inventory, host: Host) -> tuple[str, ...]:
    """Return the command prefix that runs a program in a host's network namespace."""
    return ("ip", "netns", "exec", namespace(inventory, host))


def bridge(inventory: Inventory) -> str:
    """Return the name of the cluster's network bridge.

    The name has only 8 characters, because `link` appends a host's name to it, and Linux limits
    interface names to 15 characters.
    """
    return f"sr{hashlib.sha256(inventory.name.encode()).hexdigest()[:6]}"


def link(inventory: Inventory, host: Host) -> str:
    """Return the name of the virtual Ethernet interface that attaches a host to the bridge."""
    return f"{bridge(inventory)}-{host.name}"


def existing(inventory: Inventory) -> set[str]:
    """Return the names of the hosts whose namespaces exist."""
    listed = {line.split()[0] for line in _ip("netns", "list").splitlines() if line}
    return {host.name for host in inventory.everyone if namespace(inventory, host) in listed}


def create(inventory: Inventory) -> None:
    """Create the bridge and each host's network namespace, unless they exist already."""
    if os.geteuid() != 0:
        raise OperatorError(
            "Only root can create the network namespaces of a simulated cluster. Use sudo."
        )
    switch, width = bridge(inventory), inventory.network.prefixlen
    if not _exists(switch):
        _refuse_overlap(inventory.network)
        _batch(
            f"link add {switch} type bridge",
            f"addr add {inventory.router}/{width} dev {switch}",
            f"link set {switch} up",
        )
    there = existing(inventory)
    for host in inventory.everyone:
        if host.name not in there:
            _create(inventory, host)


def remove(inventory: Inventory) -> None:
    """Remove the hosts' network namespaces and the bridge. The hosts' programs must have exited."""
    for host in inventory.everyone:
        remove_host(inventory, host)
    if _exists(bridge(inventory)):
        _ip("link", "delete", bridge(inventory))


def remove_host(inventory: Inventory, host: Host) -> None:
    """Remove one host's network namespace. Its programs must have exited."""
    if host.name in existing(inventory):
        _ip("netns", "delete", namespace(inventory, host))
    # Delete the veth pair explicitly. The kernel would do so only some time after deleting the
    # namespace, and until then its name would collide with that of a new host.
    if _exists(link(inventory, host)):
        with suppress(OperatorError):
            _ip("link", "delete", link(inventory, host))


def processes(inventory: Inventory, host: Host) -> list[int]:
    """Return the ids of all processes on a host."""
    if host.name not in existing(inventory):
        return []
    return [int(pid) for pid in _ip("netns", "pids", namespace(inventory, host)).split()]


def connect(inventory: Inventory, host: Host, *, is_up: bool) -> None:
    """Bring a host's network link up or down."""
    _ip("link", "set", link(inventory, host), "up" if is_up else "down")


def _create(inventory: Inventory, host: Host) -> None:
    name, cable = namespace(inventory, host), link(inventory, host)
    width, interface = inventory.network.prefixlen, inventory.interface
    _batch(
        f"netns add {name}",
        f"link add {cable} type veth peer name {interface} netns {name}",
        f"link set {cable} master {bridge(inventory)} up",
    )
    _batch(
        "link set lo up",
        f"addr add {host.address}/{width} dev {interface}",
        f"link set {interface} up",
        inside=name,
    )
    # Let nginx bind ports 80 and 443 without being root. Real hosts do not need this setting,
    # because their systemd unit grants nginx CAP_NET_BIND_SERVICE.
    _run(*inside(inventory, host), "sysctl", "-qw", "net.ipv4.ip_unprivileged_port_start=80")
    if host in inventory.gateways:
        _run(*inside(inventory, host), "sysctl", "-qp", str(_GATEWAY_SYSCTL))


def _refuse_overlap(network: IPv4Network) -> None:
    for line in _ip("-4", "-o", "route", "show").splitlines():
        target = line.split()[0]
        if target != "default" and network.overlaps(IPv4Network(target, strict=False)):
            raise OperatorError(
                f"The network {network} is in use on this machine ({line.strip()}). Choose "
                "another `network` in the inventory."
            )


def _exists(device: str) -> bool:
    return subprocess.run(["ip", "link", "show", device], capture_output=True).returncode == 0


def _ip(*words: str) -> str:
    return _run("ip", *words)


def _batch(*lines: str, inside: str | None = None) -> None:
    where = ("-n", inside) if inside else ()
    _run("ip", *where, "-batch", "-", stdin="\n".join(lines))


def _run(*words: str, stdin: str = "") -> str:
    return run(words, " ".join(words[:4]), stdin=stdin)
