"""Create, start and remove a highly available cluster whose hosts are simulated on this machine.

`Cluster` and `finish` are also used for real hosts, by `saferoute ha render` and `saferoute ha
install`.
"""

import contextlib
import fcntl
import os
import shutil
import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import cached_property, partial
from pathlib import Path

import psycopg
from psycopg import sql

from common import signing_keys
from common.places import FILES, REPOSITORY
from common.settings import environment_file, settings
from ops.database.backups.pgbackrest import Repository
from ops.database.schema import installation, sources
from ops.deployment.ha import checks, files, identities, inventory, namespaces, place
from ops.deployment.ha.inventory import Host, Inventory
from ops.deployment.ha.patroni import Member, Patroni
from ops.deployment.ha.place import Place
from ops.deployment.ha.programs import programs
from ops.deployment.ha.secrets import Secrets, known
from ops.servers import redis_cluster, supervision
from ops.servers.identity import Identity
from ops.servers.ports import listens
from ops.servers.postgres import SYSTEM_STATE, make_parent, servers_folder
from ops.servers.processes import answers
from ops.servers.programs import run
from ops.servers.redis_cluster import RedisNode
from ops.servers.supervision import Program, Supervisor
from ops.servers.waiting import wait
from ops.shared import logins, settings_file
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_LOCK = FILES / "requirements" / "ha.lock"
_CLONE = "clone"
"""The name of the file that records which Git clone created a simulated cluster."""
WHOLE_S = 120.0
"""Seconds to wait for PostgreSQL to start on all hosts."""
_WORKER_CONNECTIONS = 20
"""The number of database connections that the workers of one host may need."""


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
        return files.write(files.render(self.inventory, host, there, self.secrets, self.issued))

    def start(self, host: Host) -> None:
        """Start supervisord on a simulated host, and start each program that is not running.

        A running supervisord is restarted first if its configuration has changed.
        """
        self.render(host)
        supervisor, wanted = self.supervisor(host), self.programs(host)
        configuration = supervision.configuration(supervisor.folder, wanted, like_systemd=True)
        if supervisor.runs and supervisor.configuration != configuration:
            supervisor.stop()
        if not supervisor.runs:
            supervisor.start(configuration, {})
        for program in wanted:
            supervisor.start_process(program.name)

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


def is_anothers(state: Path) -> bool | None:
    """Return whether the cluster in this folder was created from a different Git clone.

    Return None if the folder has no readable record of the clone that created it.
    """
    with contextlib.suppress(OSError):
        return (state / _CLONE).read_text() != str(REPOSITORY)
    return None


def up(cluster: Cluster) -> None:
    """Create and start the missing parts of a simulated cluster, and wait until it is ready."""
    checks.refuse_too_little_memory(cluster.inventory)
    with held(cluster):
        checks.refuse_taken_ports(cluster.inventory, lambda host: cluster.supervisor(host).runs)
        _prepare(cluster)
        with step(f"Hosts {', '.join(host.name for host in cluster.inventory.everyone)}"):
            namespaces.create(cluster.inventory)
            for host in cluster.inventory.everyone:
                cluster.start(host)
        finish(cluster)


def finish(cluster: Cluster) -> None:
    """Install the schema and roles, create the Redis Cluster, and wait until all services respond.

    The hosts, simulated or real, must already be running.
    """
    with step("PostgreSQL: a primary, and standbys that follow it"):
        wait(partial(is_whole, cluster), WHOLE_S, partial(_diagnosis, cluster))
    use(cluster)
    _bring_up_to_date(cluster)
    _join_redis(cluster)
    with step("API, live gateways and workers"):
        for host in cluster.inventory.hosts:
            for port in (inventory.API_ADMIN_PORT, inventory.LIVE_ADMIN_PORT):
                url = f"http://{host.at(port)}/ready"
                wait(partial(answers, url), 60, f"{url} does not say that it is ready")
    with step(f"Gateways, one of them at {cluster.inventory.public}"):
        silent = f"nobody answers at {cluster.url}"
        wait(partial(listens, str(cluster.inventory.public), 80), 30, silent)


def down(cluster: Cluster) -> None:
    """Stop a simulated cluster, and remove its network namespaces and files."""
    if not cluster.state.exists():
        if not namespaces.existing(cluster.inventory):
            return
        _refuse_foreign_cluster(cluster)
    with held(cluster), step("Removing hosts, network and files"):
        for host in cluster.inventory.everyone:
            cluster.kill(host)
        namespaces.remove(cluster.inventory)
        shutil.rmtree(cluster.state, ignore_errors=True)
    with contextlib.suppress(OSError):  # Remove the parent folders only if they are empty.
        for folder in (cluster.state.parent, cluster.state.parent.parent):
            folder.rmdir()


def _refuse_foreign_cluster(cluster: Cluster) -> None:
    """Raise OperatorError if any process runs in the network namespaces of this cluster's hosts.

    Call this if the cluster's state folder is missing: the running hosts then belong to another Git
    clone or settings file, and must not be removed from here.
    """
    name = cluster.inventory.name
    for host in cluster.inventory.everyone:
        if namespaces.processes(cluster.inventory, host):
            raise OperatorError(
                f"the hosts {name}-... run, and their files are not in {cluster.state}: they are "
                "of another clone, or of another SAFEROUTE_ENV_FILE; remove them from there"
            )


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


def _prepare(cluster: Cluster) -> None:
    """Create the folders and files that do not belong to a single host.

    These are the backup folder, Patroni's virtual environment, the token signing key, the TLS
    certificates and the operator's settings file.
    """
    shared = cluster.state / "shared"
    for folder in (cluster.state, shared):
        folder.mkdir(parents=True, exist_ok=True)
        folder.chmod(0o755)
    mark = cluster.state / _CLONE
    mark.write_text(str(REPOSITORY))
    mark.chmod(0o644)
    backups = place.simulated(cluster.state, "a").backups
    backups.mkdir(mode=0o700, exist_ok=True)
    shutil.chown(backups, "postgres", "postgres")
    _install_patroni(cluster.state / "patroni")
    if not signing_keys.read(shared / "keys"):
        signing_keys.add(shared / "keys")
    if cluster.inventory.tls:
        identities.make(cluster.inventory, cluster.issued)
    operator = (cluster.inventory, None, cluster.operator, cluster.secrets, cluster.issued)
    files.write(files.render(*operator))


def _install_patroni(folder: Path) -> None:
    """Install Patroni in its own virtual environment.

    Patroni runs as `postgres`, and that user cannot read the platform's virtual environment if it
    is in root's home folder.
    """
    mark = folder / "installed"
    wanted = _LOCK.read_text()
    if mark.exists() and mark.read_text() == wanted:
        return
    with step("Patroni"):
        pip = (folder / "bin" / "pip", "install", "--quiet", "--disable-pip-version-check")
        for command in (("/usr/bin/python3", "-m", "venv", folder), (*pip, "-r", _LOCK)):
            run(command, "Patroni cannot be installed")
        mark.write_text(wanted)


def _bring_up_to_date(cluster: Cluster) -> None:
    cluster.patroni.configure(files.dcs(cluster.inventory))
    _prepare_backups(cluster)
    installation.install()
    analyst = logins.password("analyst_password")
    sources.set_passwords(settings().admin_conninfo, {"analyst": analyst})
    _raise_worker_connection_limit(_WORKER_CONNECTIONS * len(cluster.inventory.hosts))


def _raise_worker_connection_limit(connections: int) -> None:
    """Raise the connection limit of the role `worker` if it is lower than `connections`."""
    with psycopg.connect(settings().admin_conninfo) as db:
        is_lower = "select rolconnlimit between 0 and %s from pg_roles where rolname = 'worker'"
        if db.execute(is_lower, [connections - 1]).fetchone() == (True,):
            db.execute(sql.SQL("alter role worker connection limit {}").format(connections))


def _prepare_backups(cluster: Cluster) -> None:
    """Initialize the backup repository once, so that the servers can archive WAL into it."""
    mark, primary = cluster.state / "backups.ready", cluster.patroni.primary()
    if mark.exists() or primary is None:
        return
    host = next(each for each in cluster.inventory.hosts if each.name == primary.name)
    config = cluster.place(host).etc / "pgbackrest.conf"
    # On real hosts this file is not in the state folder. Their first backup initializes the
    # repository instead.
    if not config.exists():
        return
    with step("Repository of backups"):
        variables = {"PGHOST": str(host.address), "PGPASSWORD": cluster.secrets.admin}
        Repository(config, variables, cluster.inside(host)).prepare()
        mark.touch()


def _join_redis(cluster: Cluster) -> None:
    password = cluster.secrets.redis
    # List the first node of every host before the second nodes. The first nodes in the list become
    # masters, so each host gets one master.
    groups = zip(*map(cluster.redis, cluster.inventory.hosts), strict=True)
    nodes = [node for group in groups for node in group]
    mark = cluster.state / "redis.ready"
    with step("Redis Cluster"):
        for node in nodes:
            silent = f"{node.name} at {node.host} does not answer"
            wait(partial(node.answers, password), 30, silent)
            node.apply(password)
        if not mark.exists():
            # Do not reset a healthy Redis Cluster just because the marker file `redis.ready` is
            # missing. The Redis Cluster may have been created by a command that used another state
            # folder, and may hold live data.
            states = [node.state(password) for node in nodes]
            if not all(state and state.is_whole for state in states):
                # Reset the nodes first. After an interrupted attempt they already know each other,
                # and a cluster can only be created from fresh nodes.
                for node in nodes:
                    node.forget(password)
                redis_cluster.create(nodes, password)
            mark.touch()
        redis_cluster.wait_until_whole(nodes, password)


@contextmanager
def held(cluster: Cluster) -> Iterator[None]:
    """Lock the cluster, so that two commands cannot change it at the same time."""
    folder = cluster.state.parent
    make_parent(folder)
    folder.mkdir(parents=True, exist_ok=True)
    folder.chmod(0o755)
    path = folder / f"{cluster.inventory.name}.lock"
    with path.open("w") as stream:
        try:
            fcntl.flock(stream, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError as error:
            raise OperatorError("another command is changing this cluster") from error
        try:
            yield
        finally:
            if not cluster.state.exists():
                path.unlink(missing_ok=True)


def _diagnosis(cluster: Cluster) -> str:
    """Return one line that explains why PostgreSQL is not ready."""
    found = members(cluster)
    if not found:
        host = cluster.inventory.hosts[0]
        # If supervisord is not running, assume that the hosts are real ones, which use systemd.
        if not cluster.supervisor(host).runs:
            return "Patroni does not answer: on each host, systemctl status saferoute-patroni"
        log = cluster.supervisor(host).log("patroni")
        last = log.read_text(errors="replace").splitlines()[-1:] if log.exists() else []
        return f"Patroni does not answer: {last[0] if last else 'it said nothing'} (see {log})"
    told = ", ".join(f"{member.name} {member.role} {member.state}" for member in found)
    wanted = [host.name for host in cluster.inventory.hosts]
    wanted += ["analysts"] if cluster.inventory.analysts else []
    silent = ", ".join(name for name in wanted if name not in [each.name for each in found])
    return f"PostgreSQL is not whole: {told}{f'; no word of {silent}' if silent else ''}"
