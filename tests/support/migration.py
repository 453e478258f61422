"""Moves a Redis Cluster slot to a new master, as when a cluster grows."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from typing import Any

from redis._parsers.helpers import str_if_bytes
from redis.crc import key_slot

from ops.servers.redis_cluster import OPTIONS, RedisNode
from tests.support.ports import free_port
from tests.support.redis_cluster import LATE_MS, TestCluster
from tests.support.waiting import MAX_WAIT_S, ask_until

_wait_until = partial(ask_until, seconds=MAX_WAIT_S, pause_s=0.01)


@dataclass
class Migration:
    """The migration of one slot, in the steps of `redis-cli --cluster reshard`."""

    cluster: TestCluster
    slot: int
    source: RedisNode
    target: RedisNode

    def ask(self, node: RedisNode, *command: Any) -> Any:
        with node.connect(self.cluster.password) as client:
            return client.execute_command(*command)

    def begin(self, *keys: str) -> None:
        """Start the migration, and move these keys."""
        self._start_migration(self.source, self.target, *keys)

    def end(self) -> None:
        """Move the remaining keys, and assign the slot to the new master."""
        self._finish(self.source, self.target)

    def undo(self) -> None:
        """Move the slot back to its original master, and delete the slot's keys."""
        self.end()
        self._start_migration(self.target, self.source)
        self._finish(self.target, self.source)
        keys = self._keys(self.source)
        if keys:
            self.ask(self.source, "DEL", *keys)

    def _start_migration(self, source: RedisNode, target: RedisNode, *keys: str) -> None:
        self.ask(target, "CLUSTER SETSLOT", self.slot, "IMPORTING", self.id_of(source))
        self.ask(source, "CLUSTER SETSLOT", self.slot, "MIGRATING", self.id_of(target))
        self._move(source, target, keys)

    def _finish(self, source: RedisNode, target: RedisNode) -> None:
        self._move(source, target, self._keys(source))
        for node in (target, source):
            self.ask(node, "CLUSTER SETSLOT", self.slot, "NODE", self.id_of(target))

    def _move(self, source: RedisNode, target: RedisNode, keys: Any) -> None:
        if keys:
            where = (target.host, target.port, "", 0, 5000)
            how = ("AUTH", self.cluster.password, "KEYS", *keys)
            self.ask(source, "MIGRATE", *where, *how)

    def _keys(self, node: RedisNode) -> Any:
        return self.ask(node, "CLUSTER GETKEYSINSLOT", self.slot, 1000)

    def id_of(self, node: RedisNode) -> str:
        return str(str_if_bytes(self.ask(node, "CLUSTER MYID")))


@contextmanager
def growing(cluster: TestCluster, key: str) -> Iterator[Migration]:
    """Add an empty master to the cluster for the duration of the `with` block.

    Yield a `Migration` that can move the slot of `key` to the new master.
    """
    node = RedisNode(cluster.nodes[0].data.with_name("redis-7"), free_port(), free_port())
    own = {
        "cluster-node-timeout": str(LATE_MS),
        # Disable replica migration, which would turn a master without slots into a replica.
        "cluster-allow-replica-migration": "no",
    }
    node.configure(cluster.password, {**OPTIONS, **own})
    cluster.start(node)
    source = cluster.master_of(key)
    migration = Migration(cluster, key_slot(key.encode()), source, node)
    name = migration.id_of(node)
    try:
        migration.ask(node, "CLUSTER MEET", source.host, source.port, source.bus_port)
        _wait_until(lambda: all(name in nodes(migration, one) for one in cluster.nodes))
        _wait_until(lambda: migration.ask(node, "CLUSTER INFO")["cluster_state"] == "ok")
        yield migration
        migration.undo()
        _wait_until(lambda: cluster.master_of(key) == source)
    finally:
        cluster.kill(node)
        for one in cluster.nodes:
            migration.ask(one, "CLUSTER FORGET", name)
        node.empty()


def nodes(migration: Migration, node: RedisNode) -> str:
    """Return a node's output of CLUSTER NODES."""
    return str(migration.ask(node, "CLUSTER NODES"))
