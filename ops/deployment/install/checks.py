"""Checks of Redis, of this machine's programs and of PostgreSQL's log settings.

Each check reports a failure as a `Finding` instead of raising. `saferoute install` runs the checks
before it installs, and `saferoute check` runs them on a finished installation.
"""

import asyncio
import time
from contextlib import suppress
from typing import Any

import psycopg
from redis import exceptions
from redis.asyncio.cluster import ClusterNode

from common.graphs import processor
from common.redis import refusals
from common.redis.client import BUDGET_S
from common.redis.every_node import ask_every_node
from common.redis.failures import describe
from common.redis.keys import last_key, sessions_key
from common.redis.readings import sees_every_master
from common.security.tls import TlsError
from common.settings import Settings
from common.system.findings import Finding
from ops.database.partitions import client_programs
from ops.deployment.install import needs
from ops.shared import maintenance
from ops.shared.errors import OperatorError

_REDIS_MAJOR = 7
"""The oldest supported Redis version. We need sharded pub/sub, which came with Redis 7."""
_PINGS = 5
_REDIS_FAILURES = (OSError, RuntimeError, exceptions.RedisError)


def redis(settings: Settings) -> list[Finding]:
    """Check that Redis responds and supports what sessions and live positions need."""
    try:
        return asyncio.run(_redis(settings))
    except TlsError as error:
        return [Finding("Redis", "problem", str(error))]


def pg_dump(_: Settings) -> list[Finding]:
    """Check that this machine's pg_dump can archive partitions of the installed database."""
    try:
        with maintenance.connect_urgently() as connection:
            return pg_dump_for(connection.info.server_version // 10000)
    except psycopg.Error:
        return [
            Finding(
                "pg_dump",
                "warning",
                "its version was not checked, because the database does not answer",
            )
        ]


def pg_dump_for(major: int) -> list[Finding]:
    """Check that this machine's pg_dump can read a server of this major version."""
    try:
        found = client_programs.newest().major
    except OperatorError:
        found = 0
    if found >= major:
        return [Finding("pg_dump", "ok", f"version {found}, for PostgreSQL {major}")]
    text = (
        f"{f'version {found} cannot read PostgreSQL {major}' if found else 'it is not installed'}, "
        f"so expired positions cannot be archived and deleted: install postgresql-client-{major} "
        "on the host of the worker `bulk`"
    )
    return [Finding("pg_dump", "problem", text)]


def route_engine() -> list[Finding]:
    """Report whether the route engine can use RoutingKit on this CPU, or must use slower SciPy."""
    if notice := processor.notice():
        return [Finding("route engine", "warning", notice)]
    return [
        Finding(
            "route engine", "ok", "this processor supports the route engine's library, RoutingKit"
        )
    ]


def server_log(_: Settings) -> list[Finding]:
    """Check that PostgreSQL is configured not to write walkers' positions to its log."""
    try:
        with maintenance.connect_urgently() as connection:
            return log_findings(unset_log_settings(connection))
    except psycopg.Error:
        return [Finding("server log", "warning", "not checked: the database does not answer")]


def unset_log_settings(connection: psycopg.Connection) -> dict[str, str]:
    """Return the log parameters that still have to be set, with their required values.

    A parameter counts as set if it has the required value either on our role or server-wide.
    """
    query = """
        select coalesce(
            (select %(name)s || '=' || %(value)s = any(rolconfig) from pg_roles
             where rolname = %(role)s),
            false
        ) or exists (
            select from pg_settings
            where name = %(name)s and setting = %(value)s and source <> 'user'
        )
    """
    return {
        name: value
        for role, name, value in needs.read().log_settings
        if connection.execute(query, {"role": role, "name": name, "value": value}).fetchone()
        != (True,)
    }


def log_findings(unset: dict[str, str]) -> list[Finding]:
    """Return an "ok" finding, or a warning if `unset` lists any log parameters.

    The warning says that walkers' positions may reach the server's log until these are set.
    """
    if not unset:
        return [Finding("server log", "ok", "PostgreSQL does not log people's positions")]
    wanted = ", ".join(f"{name} = {value}" for name, value in unset.items())
    text = (
        f"PostgreSQL may log people's positions: set {wanted} in the server's parameters, or have "
        "a superuser run the output of `saferoute install --sql`"
    )
    return [Finding("server log", "warning", text)]


async def _redis(settings: Settings) -> list[Finding]:
    is_alone, failures = len(set(settings.redis_nodes)) == 1, []

    async def examine(node: ClusterNode) -> list[Finding]:
        try:
            return await _examine(node, is_alone=is_alone)
        except _REDIS_FAILURES as error:
            failures.append(f"{node.name}: {_redis_failure(error, settings)}")
            return []

    found = filter(None, (await ask_every_node(settings, examine)).values())
    return next(found, None) or [Finding("Redis", "problem", min(failures))]


def _redis_failure(error: BaseException, settings: Settings) -> str:
    url = settings.parsed_redis_url
    if url and isinstance(error, exceptions.AuthenticationError):
        return "the server refuses the user or the password of the URL"
    if isinstance(error, exceptions.ResponseError):
        return f"the server refuses a command that Safe Route needs: {error}"
    if url and isinstance(error, exceptions.ConnectionError | exceptions.TimeoutError):
        scheme = "rediss:// if it wants TLS" if url.sslmode == "disable" else "redis:// for no TLS"
        return f"{describe(error)}: check the address, and use {scheme}"
    return describe(error)


async def _examine(node: ClusterNode, *, is_alone: bool) -> list[Finding]:
    info: dict[str, Any] = await node.execute_command("INFO")
    version = str(info.get("redis_version", "0"))

    def problem(text: str) -> list[Finding]:
        return [Finding("Redis", "problem", f"{node.name} {text}")]

    if int(version.partition(".")[0]) < _REDIS_MAJOR:
        return problem(f"is version {version}: Redis {_REDIS_MAJOR} or Valkey is needed")
    if info.get("cluster_enabled"):
        kind = "a cluster"
        if not sees_every_master(info | await node.execute_command("CLUSTER INFO")):
            return problem(
                "belongs to a cluster in which some slots have no working master: check it with "
                "`redis-cli --cluster check`"
            )
    else:
        kind = "one server"
        if not is_alone:
            return problem("has no cluster mode, so it must be the only address")
        if info.get("role") == "slave":
            return problem("is a replica: use the address of its primary")
    await node.execute_command("COMMAND COUNT")  # redis-py needs COMMAND to find a command's keys.
    # Each master has its own ACL. Of its ranges of slots, keep the largest.
    shards = sorted(await node.execute_command("CLUSTER SLOTS"), key=lambda each: each[1] - each[0])
    masters = {
        (host.decode() or node.host, port): range(first, last + 1)
        for first, last, (host, port, *_), *_ in shards
    }
    tried = await asyncio.gather(*(_refusal(node, *master) for master in masters.items()))
    if refusal := next(filter(None, tried), None):
        return [Finding("Redis", "problem", refusal)]
    found = [Finding("Redis", "ok", f"version {version}, {kind}, at {node.name}")]
    if (policy := info.get("maxmemory_policy", "noeviction")) != "noeviction":
        text = f"with maxmemory-policy {policy}, a full Redis signs people out: set noeviction"
        found.append(Finding("Redis", "warning", text))
    quickest = min([await _round_trip(node) for _ in range(_PINGS)])
    if quickest > BUDGET_S / 2:
        text = (
            f"Redis answers in {quickest * 1000:.0f} ms, and sign-in fails after "
            f"{BUDGET_S * 1000:.0f} ms: use a Redis in the same region"
        )
        found.append(Finding("Redis", "warning", text))
    return found


async def _refusal(known: ClusterNode, address: tuple[str, int], slots: range) -> str | None:
    """Say what the master at `address` refuses, if anything. Connect to it as to `known`."""
    if (tag := refusals.tag_for(lambda slot: slot in slots)) is None:
        return None
    host, port = address
    options: dict[str, Any] = {**known.connection_kwargs, "host": host, "port": port}
    master = ClusterNode(connection_class=known.connection_class, **options)
    channel = f"live:{{{tag}}}"
    probes = {
        sessions_key(tag): refusals.FOR_SIGN_IN,
        last_key(tag): refusals.FOR_THE_REST,
        channel: refusals.FOR_CHANNELS,
    }
    try:
        with suppress(exceptions.AskError):  # The slot is just moving to another master.
            for key, commands in probes.items():
                if refused := await refusals.first_refused(master, key, commands):
                    return (
                        f"{master.name} refuses a command that Safe Route needs: allow {refused}, "
                        "or use another Redis"
                    )
            await master.execute_command("SSUBSCRIBE", channel)
    except (OSError, exceptions.ConnectionError, exceptions.TimeoutError) as error:
        return f"the master {master.name} cannot be used: {describe(error)}"
    finally:
        await master.disconnect()
    return None


async def _round_trip(node: ClusterNode) -> float:
    begun = time.monotonic()
    await node.execute_command("PING")
    return time.monotonic() - begun
