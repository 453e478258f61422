"""Injects faults into the simulated hosts of a cluster, and undoes them.

Targets are chosen by process id or host address, never by a name that other processes may share.
"""

import contextlib
import os
import signal
import subprocess
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import httpx
import psutil

from ops.deployment.ha import namespaces
from ops.deployment.ha.cluster import Cluster
from ops.deployment.ha.inventory import ETCD_PEER_PORT, ETCD_PORT, POSTGRES_PORT, REDIS_PORTS, Host
from ops.servers.identity import NOBODY
from tests.support.waiting import wait_for

_TABLE = "faults"
_BUS = 10_000
REDIS = [port + more for port in REDIS_PORTS for more in (0, _BUS)]
ETCD = [ETCD_PORT, ETCD_PEER_PORT]
POSTGRES = [POSTGRES_PORT]


@dataclass(frozen=True)
class Faults:
    """The fault injector for one cluster."""

    cluster: Cluster

    # --- Roles of the hosts

    def primary(self) -> Host:
        """Return the host of the PostgreSQL primary."""
        found = wait_for(self.cluster.patroni.primary, "a primary")
        return self.cluster.inventory.host(found.name)

    def standbys(self) -> list[Host]:
        """Return the hosts of the PostgreSQL standbys."""
        primary = self.primary()
        return [host for host in self.cluster.inventory.hosts if host != primary]

    def etcd_leader(self) -> Host:
        """Return the host of the etcd leader."""
        return wait_for(self._etcd_leader, "a leader of etcd")

    def let_lead_etcd(self, host: Host) -> None:
        """Make the etcd member on this host the leader."""
        leader, base = self.etcd_leader(), "v3/maintenance"
        if leader != host:
            told = ask(self.cluster, f"{host.at(ETCD_PORT)}/{base}/status", say={}).json()
            url = f"{leader.at(ETCD_PORT)}/{base}/transfer-leadership"
            target = {"targetID": told["header"]["member_id"]}
            ask(self.cluster, url, say=target).raise_for_status()

    def gateway(self) -> Host:
        """Return the gateway that holds the public address."""
        return wait_for(lambda: next(iter(self.gateways_with_address()), None), "a gateway")

    def gateways_with_address(self) -> list[Host]:
        """Return all gateways that hold the public address. There should be exactly one."""
        address = f" {self.cluster.inventory.public}/"
        return [
            host
            for host in self.cluster.inventory.gateways
            if address in self._inside(host, "ip", "-o", "-4", "addr", "show")
        ]

    def masters(self, host: Host) -> int:
        """Return the number of Redis Cluster masters on a host."""
        states = [node.state(self.cluster.secrets.redis) for node in self.cluster.redis(host)]
        return sum(state is not None and state.role == "master" for state in states)

    def all_lead_redis(self) -> bool:
        """Return whether each host has exactly one Redis master."""
        return all(self.masters(host) == 1 for host in self.cluster.inventory.hosts)

    def let_lead_redis(self, host: Host) -> None:
        """Ask both Redis nodes of a host to become master. Check the result afterwards, because
        Redis replies OK even if the failover fails.
        """
        for node in self.cluster.redis(host):
            with node.connect(self.cluster.secrets.redis) as client:
                if client.info("replication")["role"] == "slave":
                    client.execute_command("CLUSTER FAILOVER")

    def _etcd_leader(self) -> Host | None:
        for host in self.cluster.inventory.hosts:
            with contextlib.suppress(httpx.HTTPError):
                told = ask(self.cluster, f"{host.at(ETCD_PORT)}/metrics", timeout=1).text
                if "\netcd_server_is_leader 1" in told:
                    return host
        return None

    # --- Processes

    def pid(self, host: Host, program: str) -> int:
        """Return the process id of a program that the host's supervisor runs."""
        return self.cluster.supervisor(host).process(program).pid

    def family(self, pid: int) -> list[int]:
        """Return the ids of a process and all its descendants."""
        with contextlib.suppress(psutil.NoSuchProcess):
            parent = psutil.Process(pid)
            return [pid, *(child.pid for child in parent.children(recursive=True))]
        return []

    def postmaster(self, host: Host) -> int:
        """Return the process id of the host's postmaster."""
        path = self.cluster.place(host).data / "patroni" / "pgdata" / "postmaster.pid"
        return int(path.read_text().splitlines()[0])

    def postgres(self, host: Host) -> list[int]:
        """Return the ids of all PostgreSQL processes on a host."""
        return self.family(self.postmaster(host))

    def kill(self, host: Host, *programs: str) -> None:
        """SIGKILL these programs and their descendants. The supervisor restarts them."""
        _signal((pid for name in programs for pid in self.family(self.pid(host, name))), "KILL")

    def kill_postgres(self, host: Host) -> None:
        """SIGKILL PostgreSQL but not Patroni."""
        _signal(self.postgres(host), "KILL")

    def kill_patroni(self, host: Host, *, with_postgres: bool) -> None:
        """SIGKILL Patroni, and optionally PostgreSQL too."""
        pids = [self.pid(host, "patroni")]
        _signal(pids + (self.postgres(host) if with_postgres else []), "KILL")

    @contextmanager
    def stopped(self, pids: Sequence[int]) -> Iterator[None]:
        """Freeze these processes with SIGSTOP for the duration of the block."""
        _signal(pids, "STOP")
        try:
            yield
        finally:
            _signal(pids, "CONT")

    @contextmanager
    def without(self, hosts: Iterable[Host], program: str) -> Iterator[None]:
        """Kill a program on these hosts and keep it from restarting."""
        hosts = list(hosts)
        for host in hosts:
            pids = self.family(self.pid(host, program))
            # Tell the supervisor first, or it would restart the program.
            self.cluster.supervisor(host).stop_process(program, wait=False)
            _signal(pids, "KILL")
        try:
            yield
        finally:
            for host in hosts:
                wait_for(lambda h=host: not self.pid(h, program), f"the end of {program}")
                self.cluster.supervisor(host).start_process(program)

    def reload_nginx(self, host: Host) -> None:
        """Reload nginx, as after a change of its configuration."""
        self.cluster.supervisor(host).signal_process("nginx", "HUP")

    def replication(self) -> list[int]:
        """Return the process ids of the primary's WAL senders.

        Tests pause these to keep WAL from the standbys. Pausing the WAL receivers would not work,
        because the WAL would wait in their socket buffers and be read when they resume.
        """
        return [pid for pid in self.postgres(self.primary()) if "walsender" in _title(pid)]

    # --- Hosts

    @contextmanager
    def dead(self, host: Host) -> Iterator[None]:
        """Cut a host's power for the duration of the block."""
        self.die(host)
        try:
            yield
        finally:
            self.come_back(host)

    @contextmanager
    def unplugged(self, host: Host) -> Iterator[None]:
        """Cut a host's link for the duration of the block. Its programs still reach each other."""
        namespaces.connect(self.cluster.inventory, host, is_up=False)
        try:
            yield
        finally:
            namespaces.connect(self.cluster.inventory, host, is_up=True)

    def psql(self, host: Host, conninfo: str, statement: str) -> str:
        """Run a statement from inside a host, which may be unplugged, and return its output."""
        psql = self.cluster.place(host).postgres_bin / "psql"
        return self._inside(host, str(psql), "-XqAt", "-c", statement, conninfo).strip()

    def die(self, host: Host) -> None:
        """Kill a host. The network goes down first, so that peers get no FIN or RST."""
        namespaces.connect(self.cluster.inventory, host, is_up=False)
        self.cluster.kill(host)

    def come_back(self, host: Host) -> None:
        """Restart a host as if it had rebooted. On a gateway, this removes the IP addresses that
        keepalived had added.
        """
        if host in self.cluster.inventory.gateways:
            interface = self.cluster.inventory.interface
            address = f"{self.cluster.inventory.public}/{self._width(host)}"
            self._inside(host, "ip", "addr", "del", address, "dev", interface, may_fail=True)
        namespaces.connect(self.cluster.inventory, host, is_up=True)
        self.cluster.start(host)

    def _width(self, host: Host) -> str:
        """Return the prefix length of the public address on a host, or 32 if it is not set."""
        shown = self._inside(host, "ip", "-o", "-4", "addr", "show")
        words = [
            word for word in shown.split() if word.startswith(f"{self.cluster.inventory.public}/")
        ]
        return words[0].partition("/")[2] if words else "32"

    @contextmanager
    def cut_off(
        self,
        host: Host,
        *,
        others: Iterable[Host] | None = None,
        incoming: bool = True,
        outgoing: bool = True,
        ports: Iterable[int] = (),
    ) -> Iterator[None]:
        """Block the traffic between a host and `others`, by default the other database hosts.

        The block can be limited to one direction or to some ports.
        """
        if others is None:
            others = [each for each in self.cluster.inventory.hosts if each != host]
        rules = _rules(
            [str(each.address) for each in others],
            list(ports),
            incoming=incoming,
            outgoing=outgoing,
        )
        self._nft(host, rules)
        try:
            yield
        finally:
            self._nft(host, f"delete table inet {_TABLE}\n")

    def _nft(self, host: Host, rules: str) -> None:
        subprocess.run(
            [*self.cluster.inside(host), "nft", "-f", "-"], input=rules, text=True, check=True
        )

    def _inside(self, host: Host, *words: str, may_fail: bool = False) -> str:
        command = [*self.cluster.inside(host), *words]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        assert may_fail or done.returncode == 0, f"{' '.join(words)}: {done.stderr}"
        return done.stdout

    # --- Clocks

    @contextmanager
    def wrong_clock(self, host: Host, offset_s: int) -> Iterator[None]:
        """Shift the clock that a host's programs see, by restarting them with a preloaded library.

        etcd is not affected, because Go programs bypass that library.
        """
        library = self.cluster.state / "clock.so"
        source = Path(__file__).parents[1] / "clock" / "clock.c"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, source], check=True)
        self._restart(host, {"LD_PRELOAD": str(library), "CLOCK_OFFSET_S": str(offset_s)})
        try:
            yield
        finally:
            self._restart(host, {})

    def _restart(self, host: Host, variables: dict[str, str]) -> None:
        supervisor, programs = self.cluster.supervisor(host), self.cluster.programs(host)
        configuration = supervisor.configuration
        assert configuration is not None
        supervisor.stop()
        supervisor.start(configuration, variables)
        for program in programs:
            supervisor.start_process(program.name)


def _rules(others: list[str], ports: list[int], *, incoming: bool, outgoing: bool) -> str:
    """Build the nft rules, with one chain for each direction."""
    lines = [f"table inet {_TABLE} {{"]
    for chain, side, wanted in (("input", "saddr", incoming), ("output", "daddr", outgoing)):
        if not wanted:
            continue
        lines.append(f"  chain {chain} {{ type filter hook {chain} priority -10; policy accept;")
        who = f"ip {side} {{ {', '.join(others)} }}"
        if ports:
            listed = ", ".join(str(port) for port in ports)
            lines.append(f"    {who} tcp dport {{ {listed} }} drop")
            lines.append(f"    {who} tcp sport {{ {listed} }} drop")
        else:
            lines.append(f"    {who} drop")
        lines.append("  }")
    return "\n".join([*lines, "}", ""])


def _signal(pids: Iterable[int], name: str) -> None:
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, signal.Signals[f"SIG{name}"])


def _title(pid: int) -> str:
    with contextlib.suppress(OSError):
        return Path(f"/proc/{pid}/cmdline").read_text()
    return ""


def ask(
    cluster: Cluster, address: str, timeout: float = 2, say: dict[str, str] | None = None
) -> httpx.Response:
    """Request a URL of a cluster program, using TLS if enabled. Sends a POST if there is a body."""
    scheme, verify = "http", NOBODY
    if cluster.identity is not None:
        scheme, verify = "https", cluster.identity.context()
    method = "GET" if say is None else "POST"
    return httpx.request(method, f"{scheme}://{address}", json=say, timeout=timeout, verify=verify)
