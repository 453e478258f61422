"""The Redis client, for a Redis Cluster or a single server without cluster mode.

redis-py recovers inside the failing call: it retries, asks every node for the topology, and on
CLUSTERDOWN closes all connections and sleeps 250 ms. Our `Redis` class fails the call instead and
recovers in the background. After a failure it pings the masters, and skips an unresponsive one
until it replies or is replaced. Detecting a hung master takes about 100 ms. Until then, each call
to it times out after 50 ms. Afterwards, such calls fail at once. Calls to other masters are
unaffected.

Every command has the timeout `BUDGET_S`, including scripts from `register_script`. Pub/sub does
not, and `pipeline` is refused. Write multi-step operations as one Lua script whose keys share a
hash tag. Requests that cannot do without Redis wait longer: see `common.redis.timeouts`.

When `RedisUnavailableError` is raised:

- rate limits are counted within this process until Redis is back;
- sign-in, refresh and the sending of codes fail closed, with 503;
- SOS is unaffected, because it never waits for Redis.
"""

import asyncio
import contextlib
import logging
import time
from collections.abc import Awaitable
from functools import partialmethod
from typing import Any, NoReturn

from redis import exceptions
from redis.asyncio.cluster import ClusterNode, RedisCluster
from redis.asyncio.retry import Retry
from redis.backoff import NoBackoff
from redis.typing import KeyT

from common.redis import failures, timeouts
from common.redis.deadline import Deadline
from common.redis.failures import CHECK_ERRORS, FAILURES, Backoff, describe, is_stale
from common.redis.memory import FullNodes
from common.redis.nodes import (
    OnlyNode,
    TlsConnection,
    ask_for_shards,
    close_idle,
    has_shard,
    keep_connections,
    redirect_target,
)
from common.redis.refusals import RefusingNodes
from common.redis.sender import CONNECTIONS, Sender
from common.security import tls
from common.settings import Settings

BUDGET_S = 0.05
"""The total timeout of one Redis command, in seconds."""
_CHECK_INTERVAL_S = 5
_REPAIR_S = 0.1
_PAUSE_S = 0.05
_NODE_TIMEOUT_S = 0.25  # Seconds to wait for a node's reply to a topology query.
# The connection timeout with TLS, in seconds. It is longer than the one without TLS, because
# handshakes that time out are retried, and the retries would overload a busy node.
_TLS_TIMEOUT_S = 1.0
_WARM = 8

_CLUSTER = "cluster"

_log = logging.getLogger(__name__)


class RedisUnavailableError(Exception):
    """Redis is unavailable: slow, unreachable, failing over, full, refusing or undiscovered."""


class Redis(RedisCluster):
    """The client for the configured Redis. Create one per process, and close it with `aclose`."""

    def __init__(self, settings: Settings) -> None:
        """Configure the client. Call `warm` to connect."""
        url = settings.parsed_redis_url
        password = url.password if url else settings.redis_password
        self.tls = tls.for_redis(settings)
        """The TLS context for code that opens its own connections, or None without TLS."""
        self.connect_timeout = _TLS_TIMEOUT_S if self.tls else _NODE_TIMEOUT_S
        """The connection timeout in seconds."""
        super().__init__(
            startup_nodes=[ClusterNode(host, port) for host, port in settings.redis_nodes],
            username=url.username if url else None,
            password=password.get_secret_value() if password else None,
            require_full_coverage=False,
            dynamic_startup_nodes=False,
            reinitialize_steps=0,
            max_connections=2 * CONNECTIONS,
            retry=Retry(NoBackoff(), 0),
            # Disable redis-py's timeout, which creates an asyncio task for every command. We use
            # the cheaper `Deadline` instead.
            socket_timeout=None,
            socket_connect_timeout=self.connect_timeout,
            protocol=2,
            driver_info=None,
        )
        if url and url.db:  # Set the database here: RedisCluster rejects a `db` argument.
            self.connection_kwargs["db"] = url.db
        configured = self.nodes_manager.startup_nodes
        if len(configured) == 1:
            [node] = configured.values()
            configured[node.name] = OnlyNode(node.host, node.port, **self.connection_kwargs)
        for node in configured.values():
            node.connection_kwargs["socket_timeout"] = _NODE_TIMEOUT_S
            if self.tls is not None:
                node.connection_class, node.connection_kwargs["tls"] = TlsConnection, self.tls
        if self.tls is not None:  # Nodes that are discovered later need TLS too.
            self.connection_kwargs |= {"connection_class": TlsConnection, "tls": self.tls}
        self._sender = Sender()
        self._problems: dict[str, str] = {}
        # Full and refusing masters are not in `problems`, because other commands still work.
        self.full, self.refusing = FullNodes(), RefusingNodes()
        self._is_known = False
        self._needs_reconnect: set[str] = set()
        self._check_requested = asyncio.Event()
        self.topology = 0
        """A counter that increases whenever the assignment of slots may have changed."""
        self._watcher: asyncio.Task[None] | None = None

    @property
    def problems(self) -> dict[str, str]:
        """A description of each current problem. The key is the name of an unavailable master, or
        `cluster` if the topology could not be read.
        """
        return dict(self._problems)

    @property
    def is_standalone(self) -> bool:
        """Whether the server runs without cluster mode. False until the server's first reply."""
        nodes = self.nodes_manager.startup_nodes.values()
        return any(isinstance(node, OnlyNode) and node.is_standalone for node in nodes)

    @property
    def is_up(self) -> bool:
        """Whether all masters were reachable at the last check."""
        return self._is_known and not self._problems

    async def warm(self) -> bool:
        """Load the topology and open connections. Return whether all masters are up.

        This also starts the background monitor, which picks up nodes that appear later.
        """
        await self._check_cluster()
        self._watcher = asyncio.create_task(self._watch())
        return self.is_up

    async def aclose(self) -> None:
        """Close every connection."""
        if self._watcher is not None:
            self._watcher.cancel()
            await asyncio.wait([self._watcher])
        await super().aclose()
        # After a failure, redis-py takes the client for closed already, and leaves the nodes open.
        await self.nodes_manager.aclose()
        await self.nodes_manager.aclose("startup_nodes")

    def request_check(self) -> None:
        """Make the background monitor check the cluster now. Call this after a failure on a Redis
        connection that this client does not manage.
        """
        self._check_requested.set()

    def master(self, key: str | bytes) -> ClusterNode | None:
        """Return the master node that holds `key`, or None if it is unknown or unavailable."""
        nodes = self.nodes_manager.slots_cache.get(self.keyslot(key))
        return nodes[0] if nodes and nodes[0].name not in self._problems else None

    async def initialize(self, *args: Any, **options: Any) -> Redis:
        """Initialize the client, unless the topology is already known.

        redis-py calls this method again after each failure. Initializing again each time would
        delay the next command.
        """
        if not self._is_known:
            await super().initialize(*args, **options)
        return self

    def pipeline(self, *_args: Any, **_options: Any) -> NoReturn:
        """Refuse pipelines, because the timeout does not cover them."""
        raise NotImplementedError("several steps are one script: see register_script")

    async def execute_command(self, *args: Any, **options: Any) -> Any:
        """Run a command on the master that holds its key.

        Raises RedisUnavailableError if that master does not reply within `BUDGET_S`, or at once
        if it is known to be down.
        """
        if not self._is_known:
            raise RedisUnavailableError(
                self._problems.get(_CLUSTER, "the connection is not open yet")
            )
        if "target_nodes" in options or args[0] in self.command_flags:
            return await self._within_budget(None, super().execute_command(*args, **options))
        slot = await self._slot_of(args)
        try:
            return await self._ask(slot, args, options)
        except exceptions.MovedError as moved:
            await self.nodes_manager.move_slot(moved)
            self.topology += 1
            self._check_requested.set()
        try:
            return await self._ask(slot, args, options)
        except exceptions.MovedError as moved:
            raise RedisUnavailableError("a failover is in progress") from moved

    async def _run_by_slot(self, command: str, *keys: KeyT) -> int:
        """Run a command of several keys once for each hash slot, and add up the replies.

        redis-py would use a pipeline for this, but this client refuses pipelines.
        """
        slots: dict[int, list[KeyT]] = {}
        for key in keys:
            slots.setdefault(self.keyslot(key), []).append(key)
        return sum([await self.execute_command(command, *alike) for alike in slots.values()])

    delete = partialmethod(_run_by_slot, "DEL")
    exists = partialmethod(_run_by_slot, "EXISTS")
    touch = partialmethod(_run_by_slot, "TOUCH")
    unlink = partialmethod(_run_by_slot, "UNLINK")

    async def _slot_of(self, args: tuple[Any, ...]) -> int:
        """Return the hash slot of a command's first key. Redis refuses keys of different slots."""
        if args[0] in ("EVAL", "EVALSHA"):
            return self.keyslot(args[3]) if args[2] else 0
        keys = await self.commands_parser.get_keys(*args)
        return self.keyslot(keys[0]) if keys else 0

    async def _ask(self, slot: int, args: tuple[Any, ...], options: dict[str, Any]) -> Any:
        nodes = self.nodes_manager.slots_cache.get(slot)
        if not nodes:
            self._check_requested.set()
            raise RedisUnavailableError("no node of the cluster serves this key")
        node = nodes[0]
        self._refuse_if_unavailable(node)
        try:
            return await self._within_budget(node, self._sender.run(node, args, options, BUDGET_S))
        except exceptions.MovedError:  # The next clause would catch this subclass of AskError.
            raise
        except exceptions.AskError as ask:
            importer = redirect_target(self.nodes_manager, ask)
        self._refuse_if_unavailable(importer)
        try:
            answer = self._sender.run_alone(importer, args, options, is_asking=True)
            return await self._within_budget(importer, answer)
        except exceptions.MovedError:
            raise
        except exceptions.AskError as ask:
            raise RedisUnavailableError("the key is moving to another node") from ask

    async def _within_budget(self, node: ClusterNode | None, answer: Awaitable[Any]) -> Any:
        try:
            with Deadline(BUDGET_S + timeouts.extra_s()):
                return await answer
        except exceptions.AskError:
            raise
        except FAILURES as error:
            if isinstance(error, exceptions.ResponseError) and not failures.is_unavailable(error):
                raise
            if failures.is_forbidden(error):
                self.refusing.suspect()
            if node is not None and is_stale(error):
                self._needs_reconnect.add(node.name)
            self._check_requested.set()
            raise RedisUnavailableError(describe(error)) from error

    def _refuse_if_unavailable(self, node: ClusterNode) -> None:
        if self._problems and node.name in self._problems and not timeouts.extra_s():
            raise RedisUnavailableError(self._problems[node.name])

    def _record_problem(self, name: str, reason: str) -> None:
        if self._problems.get(name) != reason:
            _log.warning(
                "[redis.unavailable] Redis (%s) is unavailable: %s. Will retry.", name, reason
            )
        self._problems[name] = reason

    def _clear_problem(self, name: str) -> None:
        if self._problems.pop(name, None) is not None:
            _log.info("[redis.recovered] Redis (%s) is available again.", name)

    async def _watch(self) -> None:
        """Check the cluster every few seconds, and immediately after a failed call."""
        backoff = Backoff()
        while True:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(_REPAIR_S if self._problems else _CHECK_INTERVAL_S):
                    await self._check_requested.wait()
            self._check_requested.clear()
            try:
                await self._check_cluster()
            # Log the error and keep running, because only this loop reconnects after a failure.
            except Exception:
                _log.exception("[redis.check_failed] Could not check Redis's nodes. Will retry.")
            extra_s = backoff.pause_s(time.monotonic()) if self.tls and self._problems else 0
            await asyncio.sleep(_PAUSE_S + extra_s)

    async def _check_cluster(self) -> None:
        """Refresh the topology and ping every master."""
        try:
            await self._follow_slots()
        except CHECK_ERRORS as error:
            self._record_problem(_CLUSTER, describe(error.__cause__ or error))
        else:
            self._clear_problem(_CLUSTER)
        masters = self.get_primaries()
        for name in self._problems.keys() - {_CLUSTER, *(node.name for node in masters)}:
            # This node is no longer a master, so its problem no longer matters.
            self._clear_problem(name)
        self.full.keep_only([node.name for node in masters])
        self.refusing.keep_only([node.name for node in masters])
        await asyncio.gather(*(self._probe(node) for node in masters))
        self._is_known = bool(masters and self.commands_parser.commands)

    async def _follow_slots(self) -> None:
        """Query which master owns which slots, and reload redis-py's slot map if that has changed.

        We avoid needless reloads, because redis-py reconnects to the nodes during a reload.
        """
        nodes = self.nodes_manager.startup_nodes.values()
        shards = await ask_for_shards(sorted(nodes, key=lambda node: node.name in self._problems))
        if self._is_known and all(has_shard(self.nodes_manager, *shard) for shard in shards):
            return
        async with asyncio.timeout(8 * _NODE_TIMEOUT_S):
            if self._is_known:
                await self.nodes_manager.initialize()
                keep_connections(self.get_nodes())
            else:
                await self.initialize()
            self.topology += 1

    async def _probe(self, node: ClusterNode) -> None:
        """Ping a master, and record whether it is available, full or refusing.

        If the master has failed before, or this is the first check, fill its pool first.
        """
        try:
            if node.name in {*self._problems, *self._needs_reconnect} or not self._is_known:
                await self._fill_pool(node)
            if not self.commands_parser.commands:
                # redis-py asks only one master for the table of commands, and that one may be down.
                async with asyncio.timeout(8 * _NODE_TIMEOUT_S):
                    await self.commands_parser.initialize(node)
                self.set_default_node(node)
            with Deadline(BUDGET_S + timeouts.extra_s()):
                await node.execute_command("PING")
        except CHECK_ERRORS as error:
            if is_stale(error):
                self._needs_reconnect.add(node.name)
            self._record_problem(node.name, describe(error))
            return
        self._clear_problem(node.name)
        # Ignore a failure, because a hosted Redis may refuse INFO.
        with contextlib.suppress(*CHECK_ERRORS), Deadline(BUDGET_S):
            self.full.record(node.name, await node.execute_command("INFO", "memory"))
        with contextlib.suppress(*CHECK_ERRORS), Deadline(_NODE_TIMEOUT_S):
            await self.refusing.check(node, self.nodes_manager.slots_cache)

    async def _fill_pool(self, node: ClusterNode) -> None:
        """Open connections to a master until it has `_WARM`, and replace them if they are stale.

        A master that was only slow keeps its connections. New TLS handshakes from every process
        would keep it slow.
        """
        if node.name in self._needs_reconnect:
            await close_idle(node)
        async with asyncio.timeout(self.connect_timeout + timeouts.extra_s()):
            # Ping once first, so that a dead node costs only one attempt. Without a reply, the
            # other connections count as stale.
            self._needs_reconnect.add(node.name)
            await node.execute_command("PING")
            self._needs_reconnect.discard(node.name)
            await asyncio.gather(*(node.execute_command("PING") for _ in range(_WARM)))
