"""Connections to single Redis servers, for the client in `common.redis.client`.

Only this module uses private members of redis-py, which has no public way to reach a connection's
socket (`_writer`) or to list a node's connections (`_connections` and `_free`).
"""

import asyncio
import ssl
from typing import Any

from redis import exceptions
from redis.asyncio.cluster import ClusterNode, NodesManager
from redis.asyncio.connection import SSLConnection
from redis.cluster import PRIMARY
from redis.crc import REDIS_CLUSTER_HASH_SLOTS

from common.redis.failures import CHECK_ERRORS


class TlsConnection(SSLConnection):
    """A TLS connection with our own SSL context.

    redis-py's own class would load the system's certificate authorities for each connection, which
    takes 15 ms, and would trust them in addition to ours.
    """

    def __init__(self, *, tls: ssl.SSLContext, **options: Any) -> None:
        """Use the SSL context `tls`, and pass `options` on to redis-py."""
        super().__init__(**options)
        self.ssl_context.context = tls

    async def disconnect(self, *args: Any, **options: Any) -> None:
        """Close the socket at once. TLS's closing handshake would wait 30 s for a hung node."""
        if self._writer is not None and not self._writer.is_closing():
            self._writer.transport.abort()
        await super().disconnect(*args, **options)


class OnlyNode(ClusterNode):
    """The node class for when only one Redis address is configured.

    That server may run without cluster mode. If so, this class presents it as a cluster of one
    master that owns every slot. The client and `api.streams.subscriber` then need no separate code
    for standalone servers.
    """

    is_standalone = False
    """Whether the server has turned out to run without cluster mode."""

    async def execute_command(self, *args: Any, **options: Any) -> Any:
        """Run a command. If the server has no cluster mode, emulate the reply to CLUSTER SLOTS."""
        if args[0] != "CLUSTER SLOTS":
            return await super().execute_command(*args, **options)
        if not self.is_standalone:
            try:
                return await super().execute_command(*args, **options)
            except exceptions.ResponseError:
                # Use INFO to find out whether cluster mode is off. The error text is unreliable:
                # providers word it differently, and a real cluster may also refuse CLUSTER SLOTS
                # because of an ACL.
                if (await super().execute_command("INFO", "cluster")).get("cluster_enabled"):
                    raise
                self.is_standalone = True
        return [[0, REDIS_CLUSTER_HASH_SLOTS - 1, [self.host.encode(), self.port]]]


def greeting(node: ClusterNode) -> list[tuple[Any, ...]]:
    """Return the AUTH and SELECT commands that a raw connection to this node must send first."""
    options = node.connection_kwargs
    login = [options[key] for key in ("username", "password") if options.get(key)]
    commands: list[tuple[Any, ...]] = [("AUTH", *login)] if options.get("password") else []
    if options.get("db"):
        commands.append(("SELECT", options["db"]))
    return commands


def redirect_target(manager: NodesManager, ask: exceptions.AskError) -> ClusterNode:
    """Return the node that an ASK redirect names, without changing the slot map."""
    node = manager.get_node(host=ask.host, port=ask.port)
    # Add the node to redis-py's cache if it is missing, as it is while it owns no slots.
    if node is None:
        node = ClusterNode(ask.host, ask.port, PRIMARY, **manager.connection_kwargs)
        manager.set_nodes(manager.nodes_cache, {node.name: node})
    return node


def has_shard(manager: NodesManager, first: int, last: int, master: list[Any], *_: Any) -> bool:
    """Return whether the slot map agrees with an entry of CLUSTER SLOTS."""
    address = master[0].decode(), master[1]
    owners = [manager.slots_cache.get(slot) for slot in (first, last)]
    return all(nodes and (nodes[0].host, nodes[0].port) == address for nodes in owners)


async def ask_for_shards(nodes: list[ClusterNode]) -> list[Any]:
    """Return CLUSTER SLOTS from the first of the nodes that replies."""
    failures: list[Exception] = []
    for node in nodes:
        try:
            shards: list[Any] = await node.execute_command("CLUSTER SLOTS")
        except CHECK_ERRORS as error:
            failures.append(error)
        else:
            if shards:
                return shards
    raise failures[0] if failures else exceptions.ClusterError("the cluster is not set up")


def keep_connections(nodes: list[ClusterNode]) -> None:
    """Stop redis-py from reopening all connections, including healthy ones, after a reload.

    redis-py reopens them to reset their READONLY mode, which we never use.
    """
    for node in nodes:
        for connection in node._connections:
            connection.reset_should_reconnect()  # type: ignore[no-untyped-call]


async def close_idle(node: ClusterNode) -> None:
    """Remove a node's idle connections from its pool, and close them.

    redis-py's `disconnect_free_connections` leaves them in the pool, so it can close one that a
    command has just taken.
    """
    idle = list(node._free)
    node._free.clear()
    node._connections[:] = [each for each in node._connections if each not in idle]
    await asyncio.gather(*(each.disconnect() for each in idle), return_exceptions=True)
