"""Read which Redis nodes answer and how full they are, for the verdict on health."""

import asyncio
from typing import Any

from redis.asyncio.cluster import ClusterNode
from redis.crc import REDIS_CLUSTER_HASH_SLOTS
from redis.exceptions import RedisError

from common.redis.every_node import ask_every_node
from common.redis.failures import describe
from common.settings import Settings
from common.system.findings import Finding, Level, Measurement, Result

PROBE = "Redis nodes"
EVERY_S = 15
_START = "Run `saferoute stack up --no-restart`, or start that Redis where it runs."
_RAISE = (
    "Nobody can sign in once it is full, so raise its limit "
    "(docs/how-to/tune-the-servers.md#redis-is-full)."
)


def read(values: Settings) -> list[Result]:
    """Name each node that does not answer, and measure the fullest of the others."""
    replies = asyncio.run(ask_every_node(values, _ask))
    infos = {name: reply for name, reply in replies.items() if isinstance(reply, dict)}
    is_whole = any(map(sees_every_master, infos.values()))
    level: Level = "warning" if is_whole else "problem"
    found = [
        Finding("Redis", level, f"The node at {name} does not answer ({replies[name]}). {_START}")
        for name in sorted(replies.keys() - infos.keys())
    ]
    if not is_whole:
        text = "A master cannot be reached, so people may be unable to sign in."
        found.append(Finding("Redis", "problem", text))
    return [*(found or [Finding("Redis", "ok", "every node answers")]), *_fullest(infos)]


def sees_every_master(info: dict[str, Any]) -> bool:
    """Count the slots, because our clusters keep the state "ok" while they serve only some."""
    return (
        not info.get("cluster_enabled") or int(info["cluster_slots_ok"]) == REDIS_CLUSTER_HASH_SLOTS
    )


def _fullest(infos: dict[str, dict[str, Any]]) -> list[Result]:
    """Measure only the fullest node, because one full node keeps its share of people out."""
    fills = [
        (info["used_memory"] - info.get("mem_not_counted_for_evict", 0), limit, name)
        for name, info in infos.items()
        if (limit := info.get("maxmemory"))
    ]
    if not fills:
        return [Finding("Redis memory", "ok", "Redis reports no memory limit")] if infos else []
    used, limit, name = max(fills, key=lambda each: each[0] / each[1])
    text = f"{name} uses {min(used / limit, 1):.0%} of its {limit / 2**20:,.0f} MB"
    return [Measurement("Redis memory", name, text, _RAISE, used, limit)]


async def _ask(node: ClusterNode) -> dict[str, Any] | str:
    """Return a node's INFO with the state of its cluster, or the reason why it gave none."""
    try:
        info: dict[str, Any] = await node.execute_command("INFO")
        if info.get("cluster_enabled"):
            info |= await node.execute_command("CLUSTER INFO")
    except (OSError, RedisError) as error:
        return describe(error)
    return info
