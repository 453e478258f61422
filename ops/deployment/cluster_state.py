"""Find out which processes of the selected cluster are ready."""

from concurrent.futures import ThreadPoolExecutor

from ops.deployment import target
from ops.deployment.ha import cluster as clusters
from ops.deployment.ha import inventory, members
from ops.servers.roll import Member

_PROBES = 64
"""The number of concurrent probes. Each process of a dead host takes a whole timeout."""


def known_inventory() -> inventory.Inventory | None:
    """Return the selected cluster's inventory, if this machine has it."""
    match target.current().kind:
        case target.Kind.HOST:
            return inventory.read(target.INVENTORY)
        case target.Kind.CLUSTER:
            return clusters.simulated().inventory
    return None


def processes() -> list[Member]:
    """Return the processes of all hosts. The list is empty if there is no cluster."""
    match target.current().kind:
        case target.Kind.HOST:
            mine, others = members.of_this_host(inventory.read(target.INVENTORY))
            return [*mine, *others]
        case target.Kind.CLUSTER:
            return members.of_cluster(clusters.simulated())
    return []


def readiness() -> list[tuple[Member, bool]]:
    """Return each process, and whether it is ready."""
    found = processes()
    with ThreadPoolExecutor(_PROBES) as pool:
        return list(zip(found, pool.map(Member.is_ready, found), strict=True))
