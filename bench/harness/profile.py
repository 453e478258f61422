"""A private local installation (profile) on free ports, so that it can run beside others."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from bench.harness.processes import saferoute, temporary_folder
from ops.servers.ports import is_free
from ops.servers.processes import FURTHER_PORTS
from tests.support.ports import free_port

_TO_BUS = 10_000  # A Redis node's cluster bus port is its client port plus this.


@contextmanager
def local_profile(settings: Mapping[str, str] | None = None) -> Iterator[dict[str, str]]:
    """Start a profile with the demo city, and yield the environment variables that select it."""
    at = "127.0.0.1:{}".format
    with temporary_folder() as folder:
        environment = process_ports() | {
            "SAFEROUTE_ENV_FILE": str(folder / "state" / "saferoute.env"),
            "SAFEROUTE_DATABASE_HOSTS": f"{at(free_port())},{at(free_port())}",
            "SAFEROUTE_ANALYST_ADDRESS": at(free_port()),
            "SAFEROUTE_AI_URL": f"http://{at(free_port())}",
            "SAFEROUTE_REDIS_HOSTS": ",".join(map(at, _redis_ports())),
            **(settings or {}),
        }
        try:
            saferoute(environment, "stack", "up")
            yield environment
        finally:
            saferoute(environment, "stack", "clean", "--yes")


def process_ports() -> dict[str, str]:
    """Return the settings that give an installation's own processes free ports."""
    return {
        "SAFEROUTE_GATEWAY_PORT": str(free_port(2)),
        "SAFEROUTE_API_PORT": str(free_port(2)),
        "SAFEROUTE_LIVE_PORT": str(free_port(2)),
        "SAFEROUTE_ADMIN_PORT": str(free_port(6, FURTHER_PORTS)),
    }


def _redis_ports() -> list[int]:
    found: set[int] = set()
    while len(found) < 6:
        port = free_port() - _TO_BUS
        if is_free(port):
            found.add(port)
    return sorted(found)
