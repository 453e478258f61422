"""List a cluster's Safe Route processes for a rolling restart (see ops/servers/roll.py)."""

import socket
from collections.abc import Callable
from dataclasses import dataclass

from ops.deployment.ha.cluster import Cluster
from ops.deployment.ha.inventory import Host, Inventory
from ops.servers.roll import Keeper, Kind, Member
from ops.servers.systemd import Systemd
from ops.shared.errors import OperatorError


def of_cluster(cluster: Cluster) -> list[Member]:
    """Return the processes of all simulated hosts, ordered by kind, name and host."""
    inventory = cluster.inventory
    known = {host.name: cluster.supervisor(host).configuration or "" for host in inventory.serving}
    # After an upgrade, a host has its new programs only when `saferoute ha up` has run.
    return [
        each
        for each in _ordered(inventory, cluster.supervisor)
        if f"[program:{each.program}]" in known[str(each.host)]
    ]


def of_this_host(inventory: Inventory) -> tuple[list[Member], list[Member]]:
    """Return two lists for a real cluster: this host's processes, and those of the other hosts."""
    here = next((host for host in inventory.serving if _is_here(host)), None)
    if here is None:
        raise OperatorError(
            "This machine's IP address is not in the cluster's inventory. Run the command on one "
            "of the cluster's hosts, not on a gateway."
        )
    found = _ordered(inventory, lambda host: Systemd() if host == here else _RemoteHost())
    # An upgrade replaces the processes before the units of new programs are unpacked.
    mine = [each for each in found if each.host == here.name and Systemd().has(each.program)]
    # Omit other hosts' processes that have no URL, such as workers: we cannot check their state.
    others = [member for member in found if member.host != here.name and member.url]
    return mine, others


def _ordered(inventory: Inventory, keeper: Callable[[Host], Keeper]) -> list[Member]:
    found = [
        Member(each.name, keeper(host), each.ready_url, host.name)
        for host in inventory.serving
        for each in inventory.processes_of(host)
    ]
    return sorted(found, key=lambda each: (list(Kind).index(each.kind), each.program))


def _is_here(host: Host) -> bool:
    with socket.socket() as probe:
        try:
            probe.bind((str(host.address), 0))
        except OSError:
            return False
        return True


@dataclass(frozen=True)
class _RemoteHost:
    """A placeholder for systemd on another host, whose programs we cannot start or stop.

    It reports every program as working, so only the program's URL shows whether it is ready.
    """

    def start_process(self, name: str) -> bool:
        raise OperatorError(
            f"Cannot start {name}, which is on another host. Run the command there."
        )

    def stop_process(self, name: str) -> None:
        raise OperatorError(f"Cannot stop {name}, which is on another host. Run the command there.")

    def is_working(self, name: str) -> bool:
        return True

    def has_failed(self, name: str) -> bool:
        return False

    def last_words(self, name: str) -> str:
        return "see the log on its host"
