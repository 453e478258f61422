"""Ask each configured Redis node by itself, as the checks of health do."""

import asyncio
from collections.abc import Awaitable, Callable

from redis.asyncio.cluster import ClusterNode

from common.redis.client import Redis
from common.settings import Settings

_TIMEOUT_S = 4
"""Longer than that of ordinary requests, so that a slow Redis is not reported as unreachable."""


async def ask_every_node[Reply](
    values: Settings, ask: Callable[[ClusterNode], Awaitable[Reply]]
) -> dict[str, Reply]:
    """Return the replies by the nodes' names. All are asked at once, so timeouts do not add up."""
    client = Redis(values)
    nodes = client.nodes_manager.startup_nodes

    async def reply_of(node: ClusterNode) -> Reply:
        for name in ("socket_timeout", "socket_connect_timeout"):
            node.connection_kwargs[name] = _TIMEOUT_S
        try:
            return await ask(node)
        finally:
            await node.disconnect()

    try:
        return dict(zip(nodes, await asyncio.gather(*map(reply_of, nodes.values())), strict=True))
    finally:
        await client.aclose()
