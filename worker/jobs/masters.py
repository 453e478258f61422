"""Spreads the masters of Redis Cluster evenly over the hosts.

After a failure, a host's nodes come back as replicas, which leaves two of the three masters on one
host. If that host then died, Redis would lack the majority to promote a replica, and two thirds of
the users could not sign in until it was back.
"""

from collections import Counter
from collections.abc import Mapping
from typing import Any

from common.redis.client import Redis
from common.redis.timeouts import extended_timeout
from common.settings import Settings


async def spread(settings: Settings) -> str | None:
    """Promote one replica if the masters are unevenly spread, and return its address.

    No writes are lost, because the master waits for the replica to catch up.
    Raises RedisUnavailableError.
    """
    redis = Redis(settings)
    try:
        with extended_timeout():
            await redis.warm()
            if redis.is_standalone:
                return None
            address = due(await redis.cluster_nodes())
            replica = redis.get_node(node_name=address) if address else None
            if replica is None:
                return None
            await redis.cluster_failover(replica)
            return replica.name
    finally:
        await redis.aclose()


def due(nodes: Mapping[str, Mapping[str, Any]]) -> str | None:
    """Return the address of a replica to promote, or None if the masters are balanced.

    A replica qualifies if the host of its master runs at least two more masters than the host of
    the replica does. `nodes` is the output of CLUSTER NODES, keyed by address.
    """
    alive = {
        name: node
        for name, node in nodes.items()
        if {"fail", "fail?"}.isdisjoint(node["flags"].split(","))
    }
    masters = {node["node_id"]: _host(name) for name, node in alive.items() if node["slots"]}
    masters_per_host = Counter(masters.values())
    for name, node in alive.items():
        master_host = masters.get(node["master_id"])
        if (
            master_host is not None
            and masters_per_host[master_host] > masters_per_host[_host(name)] + 1
        ):
            return name
    return None


def _host(address: str) -> str:
    return address.rpartition(":")[0]
