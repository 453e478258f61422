"""Two real gateway hosts (nginx, HAProxy, keepalived) in front of stand-in database hosts."""

import contextlib
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from functools import partial
from ipaddress import IPv4Address, IPv4Network
from pathlib import Path

import httpx

from common.system.paths import REPOSITORY
from ops.deployment.ha import namespaces
from ops.deployment.ha.cluster import Cluster
from ops.deployment.ha.inventory import Host, Inventory
from ops.shared.errors import OperatorError
from tests.support.waiting import ask_until

wait_until = partial(ask_until, seconds=30, pause_s=0.02)

ROLES = {"a": "primary", "b": "replica", "c": "replica", "analysts": "replica"}


@dataclass
class Site:
    """A running pair of gateways with their stand-in hosts."""

    cluster: Cluster
    _hosts: dict[str, subprocess.Popen[str]] = field(default_factory=dict)

    @property
    def inventory(self) -> Inventory:
        return self.cluster.inventory

    @property
    def url(self) -> str:
        """The public URL."""
        return f"http://{self.inventory.public}"

    def say(self, **roles: str) -> None:
        """Set the role that the Patroni stand-ins report for each cluster member."""
        path = self.cluster.state / "roles.json"
        draft = path.with_suffix(".draft")
        draft.write_text(json.dumps(ROLES | roles))
        draft.replace(path)

    def start_host(self, host: Host) -> None:
        """Start the stand-in for a host."""
        words = [host.name, str(host.address), str(self.cluster.state / "roles.json")]
        process = subprocess.Popen(
            [*self.cluster.inside(host), sys.executable, "-m", "tests.ha.stand_in_host", *words],
            cwd=REPOSITORY,
            stdout=subprocess.PIPE,
            text=True,
        )
        self._hosts[host.name] = process
        assert process.stdout is not None
        assert process.stdout.readline() == "ready\n"

    def stop_hosts(self) -> None:
        for process in self._hosts.values():
            process.kill()
            process.communicate()  # Unlike `wait`, this also closes the process's pipe.

    def holder(self) -> Host | None:
        """Return the gateway that holds the public address."""
        for host in self.inventory.gateways:
            command = [*self.cluster.inside(host), "ip", "-4", "-o", "address"]
            shown = subprocess.run(command, capture_output=True, text=True, check=False).stdout
            if f" {self.inventory.public}/" in shown:
                return host
        return None

    def other(self, host: Host) -> Host:
        [found] = [each for each in self.inventory.gateways if each != host]
        return found

    def answers(self, seconds: float = 1) -> bool:
        """Return whether a request on a new connection gets a response."""
        try:
            return httpx.get(f"{self.url}/rpc/echo", timeout=seconds).status_code == 200
        except httpx.HTTPError:
            return False

    def greeted_by(self, port: int) -> str:
        """Connect to a port of the public address, and return the name of the host that responds,
        or "" if no host does.
        """
        try:
            with socket.create_connection((str(self.inventory.public), port), 2) as session:
                return session.recv(100).decode().strip()
        except OSError:
            return ""


@contextmanager
def running_site(name: str, third: int) -> Iterator[Site]:
    """Run two gateways and their stand-in hosts until the `with` block ends. This needs root.

    `third` is the third octet of their subnet, 10.78.x.0/24.
    """
    network = f"10.78.{third}"
    names = ("a", "b", "c", "g1", "g2")
    hosts = [
        Host(name=name, address=IPv4Address(f"{network}.{number}"))
        for number, name in enumerate(names, 11)
    ]
    inventory = Inventory(
        name=name,
        network=IPv4Network(f"{network}.0/24"),
        public=IPv4Address(f"{network}.20"),
        hosts=tuple(hosts[:3]),
        gateways=tuple(hosts[3:]),
        analysts="c",
    )
    state = Path(tempfile.mkdtemp(prefix="saferoute-site-"))
    state.chmod(0o755)
    site = Site(Cluster(inventory, state))
    try:
        namespaces.create(inventory)
        site.say()
        for host in inventory.hosts:
            site.start_host(host)
        for host in inventory.gateways:
            site.cluster.start(host)
        wait_until(site.answers)
        yield site
    finally:
        site.stop_hosts()
        for host in inventory.everyone:
            site.cluster.kill(host)
        namespaces.remove(inventory)
        shutil.rmtree(state, ignore_errors=True)


def why_not() -> str | None:
    """Return the reason why this machine cannot simulate hosts, or None if it can."""
    if os.geteuid() != 0:
        return "simulated hosts are network namespaces, which only root can make"
    for program in ("keepalived", "haproxy", "nginx", "curl"):
        if not shutil.which(program, path=f"/usr/sbin:{os.environ['PATH']}"):
            return f"{program} is not installed"
    probe = f"srprobe{os.getpid()}"
    with contextlib.suppress(OSError, OperatorError):
        made = subprocess.run(["ip", "netns", "add", probe], capture_output=True, check=False)
        if made.returncode == 0:
            subprocess.run(["ip", "netns", "delete", probe], check=False)
            return None
    return "this machine makes no network namespaces"
