"""Rewrites the files of every Redis node, so that deleted and expired data leaves the disk.

The append-only file holds deleted sessions and expired positions until it is rewritten, and Redis
does that by itself only when the file has grown. A replica also keeps the snapshot that it was last
synchronised from.
"""

import asyncio
from contextlib import suppress
from typing import Any

from redis.asyncio.cluster import ClusterNode
from redis.exceptions import RedisError

from common.redis.client import Redis, RedisUnavailableError
from common.redis.failures import describe
from common.redis.timeouts import extended_timeout
from common.settings import Settings
from common.settings.addresses import host_and_port

_TIMEOUT_S = 5


def rewrite(settings: Settings) -> list[str]:
    """Start the rewrite on every master and replica. Return a sentence for each that failed."""
    return asyncio.run(_rewrite_all(settings))


async def _rewrite_all(settings: Settings) -> list[str]:
    redis = Redis(settings)
    problems = []
    try:
        with extended_timeout():
            await redis.warm()
            addresses = await _addresses(redis, settings)
        for host, port in addresses:
            node = ClusterNode(host, port, **redis.connection_kwargs)
            try:
                async with asyncio.timeout(_TIMEOUT_S):
                    await _rewrite(node)
            except (RedisError, OSError) as error:
                problems.append(f"{node.name}: {describe(error)}")
            finally:
                await node.disconnect()
    finally:
        await redis.aclose()
    return problems


async def _addresses(redis: Redis, settings: Settings) -> set[tuple[str, int]]:
    found = set(settings.redis_nodes)
    # The client's own map of slots omits replicas that have had no writes lately.
    with suppress(RedisUnavailableError, RedisError):
        if not redis.is_standalone:
            found = {host_and_port(address) for address in await redis.cluster_nodes()}
    return found


async def _rewrite(node: ClusterNode) -> None:
    state: Any = await node.execute_command("INFO", "persistence")
    # Without the append-only file, these commands would create files where there were none.
    if state["aof_enabled"] and not state["rdb_bgsave_in_progress"]:
        if not state["aof_rewrite_in_progress"]:
            await node.execute_command("BGREWRITEAOF")
        await node.execute_command("BGSAVE", "SCHEDULE")
