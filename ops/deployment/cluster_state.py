"""Find out which processes of the selected cluster are ready."""

from concurrent.futures import ThreadPoolExecutor

from ops.deployment import target
from ops.deployment.ha import cluster as clusters
from ops.deployment.ha import inventory, members
from ops.servers.processes import answers
from ops.servers.roll import Member

_PROBES = 64
"""The number of concurrent probes. Each process of a dead host takes a whole timeout."""


def readiness() -> list[tuple[Member, bool]]:
    """Return each process, and whether it is ready. The list is empty if there is no cluster."""
    match target.current().kind:
        case target.Kind.HOST:
            mine, others = members.of_this_host(inventory.read(target.INVENTORY))
            found = [*mine, *others]
        case target.Kind.CLUSTER:
            found = members.of_cluster(clusters.simulated())
        case _:
            return []
    # A call to supervisord changes the working directory, so only the URLs are asked in threads.
    working = [each.keeper.is_working(each.program) for each in found]
    with ThreadPoolExecutor(_PROBES) as pool:
        return list(zip(found, pool.map(_is_ready, working, found), strict=True))


def _is_ready(is_working: bool, member: Member) -> bool:
    return is_working and (member.url is None or answers(member.url))
