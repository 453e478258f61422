"""A private local installation (profile) on free ports, so that it can run beside others."""

import os
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from ops.servers.ports import is_free
from ops.servers.processes import FURTHER_PORTS
from tests.support.ports import free_port

_COMMAND = "from ops.command import main; main()"
_TO_BUS = 10_000  # A Redis node's cluster bus port is its client port plus this.


@dataclass(frozen=True)
class Platform:
    """Runs `saferoute` commands with the environment variables that select this profile."""

    environment: dict[str, str]

    def saferoute(self, *words: str) -> str:
        """Run a command and return its standard output. Its standard error is passed through."""
        return subprocess.run(
            [sys.executable, "-c", _COMMAND, *words],
            env={**os.environ, **self.environment},
            stdout=subprocess.PIPE,
            text=True,
            check=True,
        ).stdout


@contextmanager
def platform() -> Iterator[Platform]:
    """Start the profile with the demo city, and remove it afterwards."""
    with tempfile.TemporaryDirectory(prefix="saferoute-plan-") as folder:
        Path(folder).chmod(0o755)
        found = Platform(_settings(Path(folder) / "state" / "saferoute.env"))
        try:
            found.saferoute("stack", "up")
            yield found
        finally:
            found.saferoute("stack", "clean", "--yes")


def _settings(file: Path) -> dict[str, str]:
    at = "127.0.0.1:{}".format
    return {
        "SAFEROUTE_ENV_FILE": str(file),
        "SAFEROUTE_DATABASE_HOSTS": f"{at(free_port())},{at(free_port())}",
        "SAFEROUTE_ANALYST_ADDRESS": at(free_port()),
        "SAFEROUTE_GATEWAY_PORT": str(free_port()),
        "SAFEROUTE_API_PORT": str(free_port(2)),
        "SAFEROUTE_LIVE_PORT": str(free_port(2)),
        "SAFEROUTE_ADMIN_PORT": str(free_port(6, FURTHER_PORTS)),
        "SAFEROUTE_REDIS_HOSTS": ",".join(map(at, _redis_ports())),
    }


def _redis_ports() -> list[int]:
    found: set[int] = set()
    while len(found) < 6:
        port = free_port() - _TO_BUS
        if is_free(port):
            found.add(port)
    return sorted(found)
