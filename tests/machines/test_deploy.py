"""Follows deploy/README.md on seven bare machines (`make test-machines`).

The commands of steps 1, 8 and 9 are read from the guide and run unchanged. The other steps copy
files with ssh, which these machines lack, so their commands are repeated here.
"""

import os
import re
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

import pytest

from common.system.paths import REPOSITORY
from ops.deployment.ha import inventory, namespaces
from ops.deployment.ha.cluster import Cluster, is_whole
from ops.deployment.ha.inventory import Host
from tests.ha.faults import Faults, ask
from tests.ha.scene import is_well
from tests.machines.machine import Machine, copies, copy
from tests.matrix.chroot import chroot, mirror
from tests.support.command import saferoute
from tests.support.waiting import wait_for

pytestmark = pytest.mark.machines
RELEASE = "bookworm"
GUIDE = (REPOSITORY / "deploy" / "README.md").read_text()
NETWORK = "10.79.251."
"""The test's network prefix, which replaces `10.77.0.` in the guide's commands."""
IS_ENCRYPTED = "SAFEROUTE_TEST_TLS" in os.environ
FIRST = {"a": f"{NETWORK}11", "b": f"{NETWORK}12", "c": f"{NETWORK}13"}
MORE = {"d": f"{NETWORK}14", "e": f"{NETWORK}15"}
GATEWAYS = {"g1": f"{NETWORK}21", "g2": f"{NETWORK}22"}


@dataclass(frozen=True)
class Site:
    """The machines, and the operator's files."""

    folder: Path
    """The output folder of `saferoute ha render`. The inventory is beside it."""
    base: Path
    """The base disk image, on which step 1 of the guide (preparing a host) has been done."""
    machines: dict[str, Machine]

    @property
    def file(self) -> Path:
        """The inventory file."""
        return self.folder.with_suffix(".toml")

    @property
    def cluster(self) -> Cluster:
        """The cluster that the inventory currently describes."""
        return Cluster(inventory.read(self.file), self.folder)

    def name(self, hosts: dict[str, str]) -> None:
        """Write these hosts into the inventory."""
        lines = [
            *('name = "machines"', 'interface = "eth0"', 'analysts = "c"'),
            *(f'network = "{NETWORK}0/24"', f'public = "{NETWORK}20"'),
            f"tls = {str(IS_ENCRYPTED).lower()}",
            *(f'hosts.{name} = "{address}"' for name, address in hosts.items()),
            *(f'gateways.{name} = "{address}"' for name, address in GATEWAYS.items()),
        ]
        self.file.write_text("\n".join(lines))

    def run(self, command: str) -> None:
        """Run `saferoute ha` as the guide does."""
        done = saferoute("ha", command, "--inventory", self.file, "--out", self.folder)
        assert done.returncode == 0, done.stderr

    def render(self, hosts: dict[str, str]) -> None:
        """Do steps 2 to 4 of the guide (files, firewall, watchdog) for these hosts and the
        gateways.
        """
        self.name(hosts)
        self.run("render")
        for name in (*hosts, *GATEWAYS):
            self.unpack(name)

    def unpack(self, name: str) -> None:
        """Install a machine's rendered files."""
        machine = self.machines[name]
        shutil.copy(self.folder / f"{name}.tar", machine.root / "root")
        machine.run(
            f"tar -C / -xpf /root/{name}.tar && rm /root/{name}.tar\n"
            "systemd-tmpfiles --create saferoute.conf\n"
            "systemctl daemon-reload\n"
            "nft -f /etc/saferoute/firewall.nft\n"
            # Turn off Patroni's watchdog, because containers have no watchdog device.
            "sed -i 's/^  mode: required/  mode: off/' /etc/saferoute/*.yaml || true"
        )

    def answers(self) -> bool:
        """Return whether the public address serves requests."""
        cluster = self.cluster
        url = f"{cluster.inventory.public}/.well-known/jwks.json"
        return is_well(lambda: ask(cluster, url, timeout=5))

    def leader(self) -> Host | None:
        """Return the primary's host, or None."""
        found = self.cluster.patroni.primary()
        return found and self.cluster.inventory.host(found.name)


def commands(step: str) -> list[str]:
    """Return the code blocks of a step in the guide, with the test's addresses."""
    text = GUIDE.partition(f"\n## {step}. ")[2].partition("\n## ")[0]
    return re.findall(r"(?ms)^```\n(.*?)^```", text.replace("10.77.0.", NETWORK))


def on_hosts(step: str) -> list[str]:
    """Return a step's code blocks, adapted for TLS if the cluster uses it."""
    found = commands(step)
    if not IS_ENCRYPTED:
        return found
    (tools,) = commands("6")
    return [tools + block.replace("http://", "https://") for block in found]


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    """Seven stopped machines on which step 1 of the guide (preparing a host) has been done."""
    if os.geteuid() != 0:
        pytest.skip("containers, which only root can make")
    with ExitStack() as stack:
        folder = Path(tempfile.mkdtemp(prefix="saferoute-machines-"))
        folder.chmod(0o755)
        stack.callback(shutil.rmtree, folder)
        system = stack.enter_context(chroot(RELEASE))
        system.unpack(RELEASE, mirror())
        system.add("systemd-sysv", "dbus", "iproute2", "ca-certificates")
        prepare(system.root)
        site = Site(folder / "cluster", system.root, {})
        site.name(FIRST | MORE)
        known = site.cluster.inventory
        disks = copies(system.root, folder, [host.name for host in known.everyone])
        found = stack.enter_context(disks)
        namespaces.create(known)
        stack.callback(namespaces.remove, known)
        for host in known.everyone:
            network = f"/run/netns/{namespaces.namespace(known, host)}"
            options = (f"--network-namespace-path={network}", "--capability=CAP_NET_ADMIN")
            site.machines[host.name] = Machine(host.name, found[host.name], options)
            stack.callback(site.machines[host.name].lose_power)
        yield site


def prepare(root: Path) -> None:
    """Do step 1 of the guide on a machine that shares the host's network."""
    # Remove the file that Chroot.add left behind, because it keeps services from starting.
    (root / "usr/sbin/policy-rc.d").unlink()
    trusted = Path("etc/ssl/certs/ca-certificates.crt")
    shutil.copy("/" / trusted, root / trusted)
    (root / "etc/gitconfig").write_text(
        '[url "/mnt"]\n\tinsteadOf = https://example.org/safe-route.git\n[safe]\n\tdirectory = *\n'
    )
    first, second = commands("1")
    machine = Machine("bare", root, (f"--bind-ro={REPOSITORY}:/mnt",))
    machine.boot()
    try:
        machine.run(f"export DEBIAN_FRONTEND=noninteractive\n{first}{second}", 900)
        machine.run("systemctl poweroff --no-block")
    finally:
        machine.lose_power()


def test_the_machines_form_a_cluster(site: Site) -> None:
    machines = [site.machines[name] for name in (*FIRST, *GATEWAYS)]
    for machine in machines:
        machine.boot()
    site.render(FIRST)
    for machine in machines:
        machine.run("systemctl enable --now saferoute.target", 20)
    site.run("install")
    assert site.answers()
    for machine in machines:
        assert machine.run("systemctl list-units --failed --no-legend 'saferoute-*'") == ""


def test_a_rolling_restart_works(site: Site) -> None:
    said = site.machines["a"].run("cd /opt/saferoute && .venv/bin/saferoute roll 2>&1", 120)
    assert "api-1 on a: stopped in" in said


def test_a_primary_that_lost_power_returns_as_a_standby(site: Site) -> None:
    old = site.leader()
    assert old is not None
    namespaces.connect(site.cluster.inventory, old, is_up=False)
    site.machines[old.name].lose_power()
    wait_for(lambda: site.leader() not in (None, old), "another primary", 60)
    wait_for(site.answers, "an answer at the public address", 10)
    namespaces.connect(site.cluster.inventory, old, is_up=True)
    site.machines[old.name].boot()
    wait_for(lambda: is_whole(site.cluster), "everybody follows", 120)


def test_an_empty_machine_takes_the_place_of_a_host(site: Site) -> None:
    machine, faults = site.machines["a"], Faults(site.cluster)
    wait_for(faults.all_lead_redis, "a master on each host", 90)
    machine.lose_power()
    # A container can be replaced within Redis's timeout of 2 s, and then no replica is promoted.
    hosts = site.cluster.inventory.hosts
    wait_for(lambda: sum(faults.masters(h) for h in hosts if h.name != "a") == 3, "a failover")
    copy(site.base, machine.root)
    machine.boot()
    site.unpack("a")
    join_etcd, join_redis = on_hosts("8")
    machine.run(join_etcd, 120)
    wait_for(lambda: is_whole(site.cluster), "everybody follows", 120)
    machine.run(join_redis, 120)
    wait_for(faults.all_lead_redis, "a master on each host", 90)
    site.run("install")


def test_with_two_more_hosts_any_two_may_die(site: Site) -> None:
    for name in MORE:
        site.machines[name].boot()
    site.render(FIRST | MORE)
    join_etcd, join_redis, old_host, gateway = on_hosts("9")
    for name, address in MORE.items():
        own = re.sub("(?m)^NAME=.*", f"NAME={name} ADDRESS={address}", join_etcd)
        site.machines[name].run(own, 120)
    wait_for(lambda: is_whole(site.cluster), "everybody follows", 120)
    site.machines["d"].run(join_redis, 120)
    site.run("install")
    for name in FIRST:
        site.machines[name].run(old_host, 120)
    for name in GATEWAYS:
        site.machines[name].run(gateway)
    for name in FIRST:
        site.machines[name].run("systemctl stop saferoute-api-1")
    wait_for(site.answers, "an answer of the new hosts", 10)
    first = site.leader()
    assert first is not None
    dead = [first, next(host for host in site.cluster.inventory.hosts if host != first)]
    for host in dead:
        site.machines[host.name].lose_power()
    wait_for(lambda: site.leader() not in (None, *dead), "another primary", 60)
    wait_for(site.answers, "an answer at the public address", 10)
