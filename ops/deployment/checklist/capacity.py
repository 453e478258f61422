"""Checks of what can fill up: Redis, the disks, the leaves and the backups."""

import asyncio
import glob
import os
import shutil
from contextlib import suppress
from pathlib import Path
from typing import Any

import psycopg
from redis.asyncio.cluster import ClusterNode
from redis.exceptions import RedisError

from common.redis.client import Redis
from common.redis.failures import describe
from common.settings import Settings, environment_file
from ops.database.backups import beside, pgbackrest, recovery, unrepaired
from ops.database.backups import health as backup_health
from ops.deployment.checklist.context import (
    FOR_GOING_LIVE,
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
_LEVELS: dict[str, Level] = {"green": "ok", "red": "problem"}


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


def _advice_on(copy: beside.Copy) -> str:
    removal = f"remove it with `{beside.DISCARD}`"
    if copy.moment != recovery.LATEST:
        with suppress(psycopg.OperationalError), connect() as connection:
            if names := ", ".join(unrepaired.tables(connection, copy.moment)):
                return f"first look at the unrepaired manual changes of {names}, and then {removal}"
    return removal


def leaves(_: Settings) -> Verdicts:
    """Count the leaves, compare them with the lock table, and pass on suggested regions."""
    with connect() as connection:
        if lacks_function(connection, "ops.leaf_findings"):
            yield "warning", OLD_SCHEMA
        else:
            yield from connection.execute("select level, says from ops.leaf_findings()").fetchall()


def backups(values: Settings) -> Verdicts:
    """Check that backups are recent and kept elsewhere, and that the next one fits."""
    if values.own_servers:
        yield "warning", "backups are your provider's job: turn them on there, and test a restore"
        return
    if copy := beside.find():
        text = f"a copy of {copy.moment} is in {copy.server.data}, and erasures do not reach it"
        yield "warning", f"{text}: {_advice_on(copy)}"
    if values.backup_config is None and values.patroni_port is not None:
        # Only `postgres` can read a cluster's repository. The primary's host notes what it finds.
        with connect() as connection:
            ((state, says),) = connection.execute("select state, says from ops.backups")
        yield _LEVELS.get(state, "warning"), says
        return
    if values.backup_config is None and own_profile():
        text = "this trial makes no backups: install pgBackRest, and run `saferoute stack up`"
        yield "problem", text, FOR_GOING_LIVE
        return
    health = backup_health.read(pgbackrest.open_repository())
    level: Level = "problem" if health.state == "red" else "warning"
    yield from ((level, sentence) for sentence in health.problems)
    if damaged := health.facts["damaged files"]:
        text = f"the last verification found damage in backups or WAL files ({damaged:,})"
        yield "warning", f"{text}: check their disk, and see `saferoute backup list`"
    if beside.has_old_data():
        text = "the data from before a restore are still kept, and erasures do not reach them"
        advice = "settle any refused rows, and then run `saferoute restore --discard-old`"
        yield "warning", f"{text}: {advice}"
    profile = own_profile()
    if profile and profile.destination.url == "local":
        yield (
            "problem",
            (
                "the backups are on this machine, and would be lost with it: run `saferoute stack "
                "up --backup-to URL`"
            ),
            FOR_GOING_LIVE,
        )
    elif not health.problems:
        newest = health.facts["newest backup ended"]
        place = f", at {profile.destination.url}" if profile else ""
        yield "ok", f"the newest backup is from {newest:%Y-%m-%d %H:%M} UTC{place}"
