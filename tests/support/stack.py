"""Run a local installation (`saferoute stack`) for tests, in its own folder and on free ports."""

import re
import subprocess
from dataclasses import dataclass, field
from pathlib import Path

import psycopg
import redis

from ops.servers.ports import is_free, listens
from ops.servers.processes import FURTHER_PORTS
from tests.support.command import saferoute
from tests.support.leftovers import remember_installation
from tests.support.ports import free_port
from tests.support.waiting import eventually

REDIS = [f"redis-{number}" for number in range(1, 7)]
WORKERS = [f"worker-{name}" for name in ("alarm-1", "alarm-2", "default", "bulk", "beat")]
OURS = ["routing", "api-1", "api-2", "sos", "live-1", "live-2", *WORKERS]
OURS += ["model-stand-in", "playground"]
EVERYTHING = ["primary", "replica", "analysts", *REDIS, *OURS, "gateway"]
BUS = 10_000
"""The offset from a Redis node's port to its cluster bus port."""


@dataclass
class Stack:
    """The folder and ports of a local installation, which may or may not be running."""

    folder: Path
    ports: tuple[int, int, int, int]
    admin_port: int = field(default_factory=lambda: free_port(6, FURTHER_PORTS))
    api_port: int = field(default_factory=lambda: free_port(2))
    live_port: int = field(default_factory=lambda: free_port(2))
    redis_ports: list[int] = field(default_factory=lambda: ports_with_a_bus())
    models_port: int = field(default_factory=free_port)

    @property
    def environment(self) -> dict[str, str]:
        primary, replica, analysts, gateway = self.ports
        settings = self.folder / "saferoute.env"
        hosts = {"SAFEROUTE_DATABASE_HOSTS": f"127.0.0.1:{primary},127.0.0.1:{replica}"}
        return {
            "SAFEROUTE_ENV_FILE": str(settings),
            # Set SAFEROUTE_DATABASE_HOSTS only until the settings file exists. Commands that add or
            # remove a replica edit the host list in that file, and the environment variable would
            # override their changes.
            **({} if settings.exists() else hosts),
            "SAFEROUTE_ANALYST_ADDRESS": f"127.0.0.1:{analysts}",
            "SAFEROUTE_GATEWAY_PORT": str(gateway),
            "SAFEROUTE_API_PORT": str(self.api_port),
            "SAFEROUTE_LIVE_PORT": str(self.live_port),
            "SAFEROUTE_ADMIN_PORT": str(self.admin_port),
            "SAFEROUTE_AI_URL": f"http://127.0.0.1:{self.models_port}",
            "SAFEROUTE_REDIS_HOSTS": ",".join(f"127.0.0.1:{port}" for port in self.redis_ports),
        }

    @property
    def playground(self) -> str:
        return f"http://127.0.0.1:{self.ports[3] + 1}"

    def run(self, *arguments: object) -> subprocess.CompletedProcess[str]:
        return saferoute("stack", *arguments, **self.environment)

    def up(self, *arguments: object) -> str:
        remember_installation(self.folder / "saferoute.env")
        result = self.run("up", *arguments)
        assert result.returncode == 0, result.stderr
        return result.stdout

    def processes(self) -> dict[str, int]:
        """Return the process id of each running program, by name."""
        found = re.findall(
            r"^ *([\w-]+) +(?:running|starting) +\S+ +(\d+)", self.run("status").stdout, re.M
        )
        return {name: int(pid) for name, pid in found}

    def setting(self, name: str) -> str:
        """Return a value from the installation's settings file, saferoute.env."""
        text = (self.folder / "saferoute.env").read_text()
        return re.search(rf"^{name}='(.*)'$", text, re.MULTILINE)[1]

    def conninfo(self, role: str, server: str) -> str:
        port = self.ports[EVERYTHING.index(server)]
        users = {"admin": "postgres", "owner": "saferoute_owner"}
        password = self.setting(f"SAFEROUTE_{role.upper()}_PASSWORD")
        return (
            f"host=127.0.0.1 port={port} dbname=saferoute user={users.get(role, role)} "
            f"password={password}"
        )

    def connect(self, role: str, server: str) -> psycopg.Connection:
        return psycopg.connect(self.conninfo(role, server))

    def wait_for_standbys(self) -> None:
        with (
            self.connect("admin", "primary") as primary,
            self.connect("admin", "replica") as replica,
            self.connect("admin", "analysts") as analysts,
        ):
            written = primary.execute("select pg_current_wal_flush_lsn()").fetchone()
            query, standbys = "select pg_last_wal_replay_lsn() >= %s", (replica, analysts)
            eventually(lambda: all(one.execute(query, written).fetchone()[0] for one in standbys))

    def redis(self, number: int) -> redis.Redis:
        """Connect to the Redis Cluster node with this number, from 1 to 6."""
        password = self.setting("SAFEROUTE_REDIS_PASSWORD")
        return redis.Redis("127.0.0.1", self.redis_ports[number - 1], password=password)

    def redis_roles(self) -> list[str]:
        """Return each Redis node's role, as `make status` shows it."""
        return re.findall(r"^ *redis-\d .* (master|replica) *$", self.run("status").stdout, re.M)

    def listening(self) -> list[bool]:
        return [listens("127.0.0.1", port) for port in self.ports]


def four_ports() -> tuple[int, int, int, int]:
    return free_port(), free_port(), free_port(), free_port(2)  # The playground follows nginx.


def ports_with_a_bus() -> list[int]:
    """Return six free ports for Redis nodes whose cluster bus ports (port + 10,000) are free too.

    Each bus port is allocated with `free_port`, and the node's port is derived from it.
    """
    found: list[int] = []
    while len(found) < 6:
        port = free_port() - BUS
        if port < 20_000 and is_free(port):
            found.append(port)
    return sorted(found)


def lets_in(stack: Stack, role: str, server: str) -> bool:
    try:
        stack.connect(role, server).close()
    except psycopg.OperationalError as error:
        if "pg_hba.conf rejects connection" in str(error):
            return False
        raise
    return True
