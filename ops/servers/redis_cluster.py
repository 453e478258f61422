"""Create and run a Redis Cluster, for local installations and the tests.

If we are root, every node runs as the user `redis`, which Debian's package creates.
"""

import getpass
import os
import re
import shlex
import shutil
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

from common.system import edited_files
from ops.servers import private, programs, templates
from ops.servers.identity import Identity
from ops.servers.waiting import wait
from ops.shared.errors import OperatorError

# redis-py takes as long to import as psycopg, and most commands only need the nodes' addresses.
if TYPE_CHECKING:
    import redis

SLOTS = 16384
OPTIONS = {
    # This is the limit of the tests' nodes. An installation sets its own (see sizing.py).
    "maxmemory": "16mb",
    # Keep a person's sessions in the compact encoding. A session is longer than the default of 64
    # bytes, beyond which Redis builds a whole hash table for each person.
    "hash-max-listpack-value": "1024",
    # Disconnect a live gateway that has stopped reading, once 1 MB of messages is buffered for it.
    # It reconnects later. The buffer counts towards maxmemory, so with the default limit of 32 MB
    # it could fill Redis, and nobody could sign in.
    "client-output-buffer-limit": "pubsub 1mb 0 0",
    # Never evict: losing a session signs somebody out, and losing a counter resets a rate limit. A
    # full node rejects writes, which callers see as RedisUnavailableError.
    "maxmemory-policy": "noeviction",
    # Use the append-only file, so that sessions survive a reboot. At most one second is lost.
    "appendonly": "yes",
    "appendfsync": "everysec",
    "save": "",
    # Rewrite the append-only file once it reaches 1 MB, instead of the default 64 MB. This removes
    # deleted data from the disk sooner: an erased person's sessions, for example, stay in that file
    # until it is rewritten.
    "auto-aof-rewrite-min-size": "1mb",
    # Compression would double the CPU time of a rewrite, and save only a tenth of the file.
    "rdbcompression": "no",
    "cluster-node-timeout": "2000",
    # If a shard has no master, keep serving the keys of the other shards.
    "cluster-require-full-coverage": "no",
    # Promote a replica however stale it is, because stale data are better than no master.
    "cluster-replica-validity-factor": "0",
    "repl-diskless-sync-delay": "0",
}
"""The settings of every node, apart from its ports, folder and password."""
OWN_SETTINGS = "redis.local.conf"
_OWN_SETTINGS_TEXT = """\
# Your own settings for every Redis node here, such as `maxmemory 2gb`. Safe Route never changes
# this file, and it overrides redis.conf. Run `saferoute stack up` after an edit, to check and
# apply it.
"""


def user() -> str:
    """Return the system user that runs Redis: the current one, or `redis` for root."""
    return "redis" if os.geteuid() == 0 else getpass.getuser()


def program() -> Path:
    """Return the path of redis-server."""
    found = shutil.which("redis-server", path=f"/usr/bin:{os.environ['PATH']}")
    if not found:
        raise OperatorError("Redis is not installed. Install the package redis-server.")
    return Path(found)


@dataclass(frozen=True)
class NodeState:
    """A node's role (master or replica) and health.

    `is_whole` is true if the node sees all hash slots served. A replica must also be connected to
    its master.
    """

    role: str
    is_whole: bool


@dataclass(frozen=True)
class RedisNode:
    """A Redis node, with its data folder, client port, cluster bus port and address."""

    data: Path
    port: int
    bus_port: int | None
    """The port of the cluster bus. None for a standalone Redis, without cluster mode."""
    host: str = "127.0.0.1"
    identity: Identity | None = None
    """If set, all client and cluster connections use TLS."""
    settings: Mapping[str, str] = field(default_factory=dict, hash=False)
    """The installation's settings, such as the memory limit. They override `OPTIONS`."""
    own_file: Path | None = None
    """The operator's file of settings, which is read last."""

    @property
    def name(self) -> str:
        """The node's program name in supervisord, which is also the name of its data folder."""
        return self.data.name

    @property
    def configuration(self) -> Path:
        """The configuration file. It holds the password, so only the node's user may read it."""
        return self.data / "redis.conf"

    def configure(self, password: str, options: Mapping[str, str] = OPTIONS) -> bool:
        """Write the settings, which apply from the next start. Return whether they changed."""
        self.data.mkdir(parents=True, exist_ok=True)
        # Redis gives its files the process's umask, and they hold sessions and positions.
        self.data.chmod(0o700)
        if os.geteuid() == 0:
            shutil.chown(self.data, "redis", "redis")
        if self.own_file:
            private.create(self.own_file, _OWN_SETTINGS_TEXT, "redis")
        return private.write(self.configuration, self.render(password, options), "redis")

    def apply(self, password: str) -> bool:
        """Apply the settings to the running node. Return False if it does not answer.

        Raises OperatorError if Redis rejects a setting, because it would not start with it either.
        """
        from redis import RedisError

        wanted = {**OPTIONS, **self.settings, **self._own_settings()}
        try:
            with self.connect(password) as client:
                for name, value in wanted.items():
                    self._set(client, name, value)
        except RedisError:
            return False
        return True

    def _set(self, client: redis.Redis, name: str, value: str) -> None:
        from redis import ResponseError

        try:
            client.config_set(name, value)
        except ResponseError as error:
            # Redis takes a few valid settings only when it starts.
            if "can't set immutable" not in str(error) and "can't set protected" not in str(error):
                raise OperatorError(
                    f"Redis rejects the setting {name}, so correct "
                    f"{self.own_file or 'the inventory'}: {error}"
                ) from error

    def mistake(self) -> str | None:
        """Describe the first line of the operator's file that Redis would not start with, if any.

        The line is not quoted, because it may hold a password.
        """
        if not self.own_file or not self.own_file.exists():
            return None
        # Redis has no option that only checks a file. An invalid last line makes it exit after it
        # has parsed all the others.
        last = "end-of-the-check"
        errors = subprocess.run(
            [program(), "-"],
            input=f"{edited_files.read_text(self.own_file)}\n{last}\n",
            capture_output=True,
            text=True,
            check=False,
            cwd=self.data,
            user=programs.owner(self.data),
            timeout=10,
        ).stderr
        found = re.search(r"at (line \d+)\n>>> '(.*)'\n(.*)", errors)
        return f"{found[1]} of {self.own_file}: {found[3]}" if found and found[2] != last else None

    def _own_settings(self) -> dict[str, str]:
        """Parse the operator's file."""
        lines = edited_files.read_text(self.own_file).split("\n") if self.own_file else []
        try:
            found = [shlex.split(line) for line in lines if not line.lstrip().startswith("#")]
        except ValueError as error:
            raise OperatorError(
                f"{self.own_file} has an unbalanced quotation mark. Correct the file."
            ) from error
        return {words[0].lower(): " ".join(words[1:]) for words in found if words}

    def render(self, password: str, options: Mapping[str, str] = OPTIONS) -> str:
        """Return the text of redis.conf."""
        fixed = {
            "bind": self.host,
            "port": str(self.port),
            "cluster-enabled": "yes",
            "cluster-port": str(self.bus_port),
            "dir": str(self.data),
            "requirepass": password,
            "masterauth": password,
        }
        text = {**fixed, **options, **self.settings, **self._encryption()}
        if self.bus_port is None:
            text = {name: value for name, value in text.items() if not name.startswith("cluster-")}
        if self.own_file:
            text["include"] = str(self.own_file)
        place = self.own_file or "the table [redis] of the inventory"
        header = templates.header(f"Put your own settings into {place}.")
        return header + "".join(f'{name} "{value}"\n' for name, value in text.items())

    def _encryption(self) -> dict[str, str]:
        if self.identity is None:
            return {}
        return {
            "port": "0",
            "tls-port": str(self.port),
            "tls-cluster": "yes",
            "tls-replication": "yes",
            "tls-ca-cert-file": str(self.identity.authority),
            "tls-cert-file": str(self.identity.certificate),
            "tls-key-file": str(self.identity.key),
            "tls-protocols": "TLSv1.2 TLSv1.3",
            # Do not require certificates from clients, which use a password. The nodes still verify
            # each other's certificates.
            "tls-auth-clients": "no",
        }

    def empty(self) -> None:
        """Remove the node's data and cluster state."""
        shutil.rmtree(self.data, ignore_errors=True)

    def forget(self, password: str) -> None:
        """Make a running node delete its keys and leave the cluster."""
        with self.connect(password) as client:
            if client.info("replication")["role"] == "master":
                client.flushall()
            client.execute_command("CLUSTER RESET", "HARD")

    def connect(self, password: str) -> redis.Redis:
        """Return a client for this node only."""
        import redis

        authority = str(self.identity.authority) if self.identity else None
        return redis.Redis(
            self.host,
            self.port,
            password=password,
            socket_timeout=5,
            ssl=authority is not None,
            ssl_ca_certs=authority,
        )

    def answers(self, password: str) -> bool:
        """Return whether the node has loaded its data and accepts the password."""
        return self.state(password) is not None

    def state(self, password: str) -> NodeState | None:
        """Return the node's state, or None if it does not respond."""
        from redis import RedisError
        from redis.backoff import NoBackoff
        from redis.retry import Retry

        try:
            with self.connect(password) as client:
                # With redis-py's retries, a frozen node would hold up the caller for a minute.
                client.set_retry(Retry(NoBackoff(), 0))
                if self.bus_port is None:
                    return NodeState("master", bool(client.ping()))
                cluster = client.execute_command("CLUSTER INFO")
                replication = client.info("replication")
        except RedisError:
            return None
        is_in_step = replication.get("master_link_status", "up") == "up"
        is_whole = cluster["cluster_state"] == "ok" and int(cluster["cluster_slots_ok"]) == SLOTS
        role = "master" if replication["role"] == "master" else "replica"
        return NodeState(role, is_whole and is_in_step)


def create(nodes: Sequence[RedisNode], password: str) -> None:
    """Form a cluster from running, empty nodes: half become masters and half replicas."""
    addresses = [f"{node.host}:{node.port}@{node.bus_port}" for node in nodes]
    identity = nodes[0].identity
    tls = ("--tls", "--cacert", str(identity.authority)) if identity else ()
    create = ("--cluster-yes", "--cluster", "create", *addresses, "--cluster-replicas", "1")
    programs.run(
        ["redis-cli", *tls, *create],
        "Could not create the Redis Cluster",
        env={"PATH": os.environ["PATH"], "REDISCLI_AUTH": password},
    )


def wait_until_whole(nodes: Sequence[RedisNode], password: str, seconds: float = 30) -> None:
    """Wait until every node sees all slots served, and every replica is linked to its master."""

    def is_whole(node: RedisNode) -> bool:
        state = node.state(password)
        return state is not None and state.is_whole

    def why_not(node: RedisNode) -> str:
        missing = "reach a master for all keys" if node.answers(password) else "answer"
        return f"The Redis node {node.name} does not {missing}. Check the logs of the Redis nodes."

    for node in nodes:
        wait(partial(is_whole, node), seconds, partial(why_not, node))
