"""Checks before a simulated cluster starts: free memory and free ports."""

import re
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

from ops.deployment.ha import inventory as ports
from ops.deployment.ha import namespaces
from ops.deployment.ha.inventory import Host, Inventory
from ops.shared.errors import OperatorError

LEAST_MEMORY = 3 * 2**30
MAX_WAIT_S = 20
"""Seconds to wait for the programs of a killed supervisor to release their ports."""
_BUS_OFFSET = 10_000  # Redis's default cluster bus port is the client port plus this.


def refuse_too_little_memory(inventory: Inventory) -> None:
    """Raise OperatorError if the cluster does not exist yet and too little memory is free."""
    if namespaces.existing(inventory):
        return
    for line in Path("/proc/meminfo").read_text().splitlines():
        if line.startswith("MemAvailable:"):
            available = int(line.split()[1]) * 1024
            if available < LEAST_MEMORY:
                raise OperatorError(
                    f"A simulated cluster of {len(inventory.hosts)} hosts needs about "
                    f"{LEAST_MEMORY / 2**30:.0f} GB of memory, but only {available / 2**30:.1f} "
                    "GB are free. Stop other programs first."
                )


def refuse_taken_ports(inventory: Inventory, is_running: Callable[[Host], bool]) -> None:
    """Raise OperatorError if another program listens on a port that a stopped host will need."""
    there = namespaces.existing(inventory)
    deadline = time.monotonic() + MAX_WAIT_S
    for host in inventory.everyone:
        if host.name not in there or is_running(host):
            continue
        while taken := _taken(inventory, host):
            if time.monotonic() > deadline:
                raise OperatorError(
                    f"Port {taken[0]} of host {host.name} is taken by another program "
                    f"({taken[1]}), so nothing was started. Stop that program first."
                )
            time.sleep(0.2)


def _taken(inventory: Inventory, host: Host) -> tuple[int, str] | None:
    """Return a port that the host needs but that is in use, with a description of its process.

    Return None if all of the host's ports are free.
    """
    command = (
        *namespaces.inside(inventory, host),
        "ss",
        "--no-header",
        "--listening",
        "--tcp",
        "-np",
    )
    listed = subprocess.run(command, capture_output=True, text=True, check=False).stdout
    for line in listed.splitlines():
        port = int(line.split()[3].rpartition(":")[2])
        if port in _ours(inventory, host):
            who = re.search(r'"([^"]+)",pid=(\d+)', line)
            return port, f"{who[1]}, process {who[2]}" if who else "name unknown"
    return None


def _ours(inventory: Inventory, host: Host) -> set[int]:
    postgres = {ports.POSTGRES_PORT, ports.ANALYSTS_PORT}
    if host in inventory.gateways:
        statistics = {ports.HAPROXY_STATISTICS_PORT, ports.NGINX_STATUS_PORT}
        return postgres | statistics | {80, 443, ports.REPLICAS_PORT}
    redis = {port + offset for port in ports.REDIS_PORTS for offset in (0, _BUS_OFFSET)}
    processes = inventory.processes_of(host)
    ours = {port for each in processes for port in (each.port, each.admin_port) if port}
    patroni = {ports.PATRONI_PORT, ports.ANALYSTS_PATRONI_PORT}
    etcd = {ports.ETCD_PORT, ports.ETCD_PEER_PORT}
    return ours | (postgres | redis | patroni | etcd if host in inventory.hosts else set())
