"""A highly available cluster, on simulated or real hosts: its files, programs and state."""

import contextlib
import json
import os
import shutil
import signal
import time
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path

from common.settings import environment_file
from common.system.paths import REPOSITORY
from ops.deployment.ha import files, identities, inventory, namespaces, place
from ops.deployment.ha.inventory import Host, Inventory
from ops.deployment.ha.patroni import Member, Patroni
from ops.deployment.ha.place import Place
from ops.deployment.ha.programs import programs
from ops.deployment.ha.secrets import Secrets, known
from ops.servers import supervision
from ops.servers.alarm_calls import BUILT_IN, AlarmCalls
from ops.servers.identity import Identity
from ops.servers.postgres import SYSTEM_STATE, servers_folder
from ops.servers.redis_cluster import RedisNode
from ops.servers.supervision import Program, Supervisor
from ops.shared import settings_file

CLONE = "clone"
"""The name of the file that records which Git clone created a simulated cluster."""
SOURCE = "inventory-path"
"""The name of the file that records which inventory file `saferoute ha up` last read."""
STARTED, ALARM_CALLS = "inventory.json", "alarm-calls.json"


@dataclass(frozen=True)
class Cluster:
    """A cluster's inventory and files. The hosts are simulated or real, and need not be running.

    The methods and properties that deal with supervisord or network namespaces apply only to
    simulated hosts.
    """

    inventory: Inventory
    state: Path
    """The folder that holds all the cluster's files."""

    @cached_property
    def secrets(self) -> Secrets:
        """The cluster's passwords, generated on first use."""
        return known(self.state)

    @property
    def url(self) -> str:
        """The cluster's public URL."""
        return f"{self.inventory.scheme}://{self.inventory.public}"

    @property
    def settings_file(self) -> Path:
        """The settings file with which the operator runs `saferoute` commands on this cluster."""
        return self.state / "saferoute.env"

    @property
    def environment(self) -> dict[str, str]:
        """Environment variables that point `saferoute` commands at this cluster."""
        return {"SAFEROUTE_ENV_FILE": str(self.settings_file)}

    @property
    def is_up(self) -> bool:
        """Whether supervisord is running on any simulated host."""
        return any(self.supervisor(host).runs for host in self.inventory.everyone)

    @property
    def patroni(self) -> Patroni:
        """A client for the Patroni REST APIs of all hosts."""
        addresses = [host.at(inventory.PATRONI_PORT) for host in self.inventory.hosts]
        return Patroni(addresses, self.secrets.patroni, self.identity)

    @property
    def identity(self) -> Identity | None:
        """The paths of the operator's TLS certificate, key and CA file, or None if TLS is off."""
        return identities.identity(self.operator, "product") if self.inventory.tls else None

    @property
    def operator(self) -> Place:
        """The folder layout for the operator's own files. Its `etc` folder is `self.state`."""
        return replace(place.simulated(self.state, "a"), etc=self.state)

    @property
    def issued(self) -> Path:
        """The folder with all issued certificates and the certificate authority's key."""
        return self.state / "certificates"

    @property
    def alarm_calls(self) -> AlarmCalls:
        """The calls for the lane: the built-in ones, and those that the database last listed."""
        path = self.state / ALARM_CALLS
        return {**(json.loads(path.read_text()) if path.exists() else {}), **BUILT_IN}

    def as_started(self) -> Cluster:
        """Return the simulated cluster with the hosts that `saferoute ha up` last started."""
        path = self.state / STARTED
        if not os.access(path, os.R_OK):
            return self
        return Cluster(Inventory.model_validate_json(path.read_text()), self.state)

    def place(self, host: Host) -> Place:
        """Return the folder layout of a simulated host."""
        return place.simulated(self.state, host.name)

    def programs(self, host: Host) -> tuple[Program, ...]:
        """Return the programs that run on a host."""
        return programs(self.inventory, host, self.place(host))

    def redis(self, host: Host) -> list[RedisNode]:
        """Return a host's Redis nodes, configured with the operator's TLS identity."""
        nodes = files.redis_nodes(self.inventory, host, self.place(host))
        return [replace(node, identity=self.identity) for node in nodes]

    def inside(self, host: Host) -> tuple[str, ...]:
        """Return the command prefix that runs a program in a host's network namespace."""
        return namespaces.inside(self.inventory, host)

    def supervisor(self, host: Host) -> Supervisor:
        """Return the `Supervisor` that controls supervisord on a simulated host."""
        return Supervisor(self.place(host).root, self.inside(host))

    def render(self, host: Host) -> bool:
        """Create a host's folders and write its configuration. Return whether a file changed."""
        there = self.place(host)
        for folder, owner in files.folders(self.inventory, host, there).items():
            folder.mkdir(parents=True, exist_ok=True)
            shutil.chown(folder, owner, owner)
            # Servers' folders get 0700, as PostgreSQL requires. Their parents, which root owns, get
            # 0755 so that the servers can enter them.
            folder.chmod(0o755 if owner == "root" else 0o700)
        return files.write(
            files.render(self.inventory, host, there, self.secrets, self.issued, self.alarm_calls)
        )

    def start(self, host: Host) -> None:
        """Start supervisord on a simulated host, and start each program that is not running.

        Programs whose command has changed are restarted, and nginx reloads changed files.
        """
        has_changed = self.render(host)
        supervisor, wanted = self.supervisor(host), self.programs(host)
        configuration = supervision.configuration(supervisor.folder, wanted, like_systemd=True)
        if supervisor.runs and supervisor.configuration != configuration:
            supervisor.update(configuration)
        if not supervisor.runs:
            supervisor.start(configuration, {})
        for program in wanted:
            was_running = not supervisor.start_process(program.name)
            if was_running and has_changed and program.name == "nginx":
                supervisor.signal_process(program.name, "HUP")

    def kill(self, host: Host) -> None:
        """Kill all of a host's processes at once, to simulate a power failure."""
        while pids := namespaces.processes(self.inventory, host):
            for pid in pids:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, signal.SIGKILL)
            time.sleep(0.02)
        for name in ("supervisor.pid", "supervisor.sock"):
            (self.place(host).root / name).unlink(missing_ok=True)


def of(path: Path) -> Cluster:
    """Return the cluster that an inventory file describes."""
    found, folder = inventory.read(path), environment_file().parent
    if folder.name == found.name and (folder / "shared").is_dir() and not is_anothers(folder):
        # SAFEROUTE_ENV_FILE already points into this cluster's state folder, so use that folder.
        return Cluster(found, folder)
    # Put the cluster's folder next to the data folder of the local installation, because the system
    # user `postgres` can access that location.
    state = servers_folder(folder).parent / "ha" / found.name
    # This Git clone may have created the cluster before it had a local installation. The cluster's
    # folder is then under SYSTEM_STATE (/var/lib/saferoute), so keep using it there.
    elsewhere = SYSTEM_STATE / "ha" / found.name
    is_there = not state.exists() and is_anothers(elsewhere) is False
    return Cluster(found, elsewhere if is_there else state)


def simulated() -> Cluster:
    """Return the simulated cluster that commands without --inventory act on."""
    return of(inventory.DEFAULT).as_started()


def last_inventory() -> Path:
    """Return the inventory file of the simulated cluster's last start, or else the default."""
    record = of(inventory.DEFAULT).state / SOURCE
    return Path(record.read_text()) if os.access(record, os.R_OK) else inventory.DEFAULT


def is_anothers(state: Path) -> bool | None:
    """Return whether the cluster in this folder was created from a different Git clone.

    Return None if the folder has no readable record of the clone that created it.
    """
    with contextlib.suppress(OSError):
        return (state / CLONE).read_text() != str(REPOSITORY)
    return None


def use(cluster: Cluster) -> None:
    """Make this process read its settings from the cluster's `settings_file`."""
    settings_file.read_from(cluster.settings_file)
    if cluster.inventory.url:
        os.environ["SAFEROUTE_PUBLIC_URL"] = cluster.inventory.url


def members(cluster: Cluster) -> list[Member]:
    """Return Patroni's view of every PostgreSQL server."""
    return cluster.patroni.members()


def is_whole(cluster: Cluster) -> bool:
    """Return whether PostgreSQL is fully up on all hosts.

    There must be exactly one primary, and all other servers must stream from it. Every standby must
    also be synchronous, so that it can be promoted. The read-only standby for analysts is exempt
    from that last condition.
    """
    found = members(cluster)
    wanted = len(cluster.inventory.hosts) + (cluster.inventory.analysts is not None)
    return (
        len(found) == wanted
        and sum(member.is_primary for member in found) == 1
        and all(member.is_primary or member.state == "streaming" for member in found)
        and sum(member.may_take_over for member in found) == len(cluster.inventory.hosts) - 1
    )
