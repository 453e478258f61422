"""Checks of what can fill up: Redis, the disks and the leaves."""

import asyncio
import glob
import os
import shutil
from pathlib import Path
from typing import Any

from redis.asyncio.cluster import ClusterNode
from redis.exceptions import RedisError

from common.redis.client import Redis
from common.redis.failures import describe
from common.settings import Settings, environment_file
from ops.deployment.checklist.context import (
    OLD_SCHEMA,
    TIMEOUT_S,
    Verdicts,
    connect,
    lacks_function,
    own_profile,
)
from ops.deployment.install.findings import Level
from ops.servers.postgres import SYSTEM_STATE

_REDIS_WARNING, _REDIS_PROBLEM = 0.7, 0.95
_DISK_WARNING, _DISK_PROBLEM = 0.8, 0.9


def redis_memory(values: Settings) -> Verdicts:
    """Report the fullest Redis node, because one full node keeps its share of people out."""
    replies = asyncio.run(_memory_of_nodes(values))
    infos = {name: reply for name, reply in replies.items() if isinstance(reply, dict)}
    if not infos:  # The subject "Redis" says why.
        return
    for name in sorted(replies.keys() - infos.keys()):
        yield (
            "warning",
            (
                f"the memory of {name} cannot be measured ({replies[name]}): check that this "
                "Redis is running"
            ),
        )
    fills = [
        ((info["used_memory"] - info.get("mem_not_counted_for_evict", 0)) / limit, limit, name)
        for name, info in infos.items()
        if (limit := info.get("maxmemory"))
    ]
    if not fills:
        yield "ok", "Redis reports no memory limit"
        return
    share, limit, name = max(fills)
    text = f"{name} uses {min(share, 1):.0%} of its {limit / 2**20:,.0f} MB"
    remedy = "raise its limit (docs/how-to/tune-the-servers.md#redis-is-full)"
    if share >= _REDIS_PROBLEM:
        yield "problem", f"Redis is full, which stops every sign-in. {text}: {remedy}"
    elif share >= _REDIS_WARNING:
        yield "warning", f"{text}, and nobody can sign in once it is full: {remedy}"
    else:
        yield "ok", text


async def _memory_of_nodes(values: Settings) -> dict[str, dict[str, Any] | str]:
    """Return each configured node's INFO about memory, or the reason why it gave none."""

    async def memory(node: ClusterNode) -> dict[str, Any] | str:
        for name in ("socket_timeout", "socket_connect_timeout"):
            node.connection_kwargs[name] = TIMEOUT_S
        try:
            return dict(await node.execute_command("INFO", "memory"))
        except (OSError, RedisError) as error:
            return describe(error)
        finally:
            await node.disconnect()

    client = Redis(values)
    nodes = client.nodes_manager.startup_nodes
    try:
        return dict(zip(nodes, await asyncio.gather(*map(memory, nodes.values())), strict=True))
    finally:
        await client.aclose()


def disks(values: Settings) -> Verdicts:
    """Report each disk of this machine on which the platform keeps files."""
    folders = [environment_file().parent] if environment_file().is_file() else []
    if profile := own_profile():
        folders += [profile.servers, *_database_folders(profile.servers, "*")]
        if profile.destination.url.startswith("/"):
            folders.append(Path(profile.destination.url))
    folders += [SYSTEM_STATE, *_database_folders(SYSTEM_STATE, "*/pgdata")]  # a cluster's host
    by_device: dict[int, Path] = {}
    for folder in (*folders, values.archive_directory):
        if os.path.isdir(folder):  # noqa: PTH112 - Path.is_dir raises if a parent is closed to us
            by_device.setdefault(folder.stat().st_dev, folder)
    for folder in by_device.values():
        usage = shutil.disk_usage(folder)
        # Leave out the blocks that are reserved for root, as `df` does. PostgreSQL cannot use them.
        share = usage.used / max(usage.used + usage.free, 1)
        text = f"the disk of {folder} is {share:.0%} full, with {usage.free / 1e9:,.1f} GB free"
        if share < _DISK_WARNING:
            yield "ok", text
        else:
            level: Level = "problem" if share >= _DISK_PROBLEM else "warning"
            yield level, f"{text}: make room (docs/how-to/troubleshoot.md#the-disk-is-nearly-full)"


def _database_folders(root: Path, pattern: str) -> list[Path]:
    """Return where the data folders that match `pattern` keep tables, WAL and tablespaces.

    This follows links and asks no server, because a full disk may have stopped it.
    """
    return [
        (root / name).resolve()
        for part in ("base", "pg_wal", "pg_tblspc/*")
        # Path.glob can raise an error if a folder is closed to us.
        for name in sorted(glob.glob(f"{pattern}/{part}", root_dir=root))  # noqa: PTH207
    ]


def leaves(_: Settings) -> Verdicts:
    """Count the leaves, compare them with the lock table, and pass on suggested regions."""
    with connect() as connection:
        if lacks_function(connection, "ops.leaf_findings"):
            yield "warning", OLD_SCHEMA
        else:
            yield from connection.execute("select level, says from ops.leaf_findings()").fetchall()
