"""List a cluster's Safe Route processes for a rolling restart (see ops/servers/roll.py)."""

import socket
from collections.abc import Callable
from dataclasses import dataclass

from ops.deployment.ha import inventory as ports
from ops.deployment.ha import place
from ops.deployment.ha.cluster import Cluster
from ops.deployment.ha.inventory import Host, Inventory
from ops.deployment.ha.place import Place
from ops.deployment.ha.programs import programs
from ops.servers.roll import Keeper, Kind, Member
from ops.servers.systemd import Systemd
from ops.shared.errors import OperatorError


def of_cluster(cluster: Cluster) -> list[Member]:
    """Return the processes of all simulated hosts, ordered by kind and then by host."""
    return _ordered(cluster.inventory, cluster.supervisor, cluster.place)


def of_this_host(inventory: Inventory) -> tuple[list[Member], list[Member]]:
    """Return two lists for a real cluster: this host's processes, and those of the other hosts."""
    here = next((host for host in inventory.hosts if _is_here(host)), None)
    if here is None:
        raise OperatorError("this machine has no address of the hosts of its inventory")
    # `place.real` requires a PostgreSQL version. The 15 below is arbitrary, because the list of
    # programs is the same for every version.
    found = _ordered(
        inventory,
        lambda host: Systemd() if host == here else _RemoteHost(),
        lambda _: place.real(15),
    )
    mine = [member for member in found if member.host == here.name]
    # Omit other hosts' processes that have no URL, such as workers: we cannot check their state.
    others = [member for member in found if member.host != here.name and member.url]
    return mine, others


def _ordered(
    inventory: Inventory, keeper: Callable[[Host], Keeper], there: Callable[[Host], Place]
) -> list[Member]:
    found = [
        Member(program.name, keeper(host), _url(host, program.name), host.name)
        for host in inventory.hosts
        for program in programs(inventory, host, there(host))
        if program.is_ours
    ]
    kinds, names = list(Kind), [member.program for member in found]
    return sorted(found, key=lambda each: (kinds.index(each.kind), names.index(each.program)))


def _url(host: Host, name: str) -> str | None:
    """Return the URL that shows whether a program is ready, or None if it has no such URL."""
    match name.rstrip("-0123456789"):
        case "api":
            return f"http://{host.at(ports.API_ADMIN_PORT)}/ready"
        case "live":
            return f"http://{host.at(ports.LIVE_ADMIN_PORT)}/ready"
        case "worker-beat":
            return f"http://{host.at(ports.WORKER_METRICS_PORT)}/metrics"
        case "routing":
            return f"http://{host.at(ports.ROUTING_METRICS_PORT)}/metrics"
    return None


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
        raise OperatorError(f"{name} is on another host")

    def stop_process(self, name: str) -> None:
        raise OperatorError(f"{name} is on another host")

    def is_working(self, name: str) -> bool:
        return True

    def has_failed(self, name: str) -> bool:
        return False

    def last_words(self, name: str) -> str:
        return "see its own host"
