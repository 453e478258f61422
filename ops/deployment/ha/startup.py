"""Start and remove a simulated cluster, and finish the installation of any cluster."""

import contextlib
import fcntl
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import psycopg
from psycopg import sql

from common import signing_keys
from common.places import FILES, REPOSITORY
from common.settings import settings
from ops.database.backups.pgbackrest import Repository
from ops.database.schema import installation, sources
from ops.deployment.ha import checks, files, identities, inventory, namespaces, place
from ops.deployment.ha.cluster import CLONE, Cluster, is_whole, members, use
from ops.servers import redis_cluster
from ops.servers.ports import listens
from ops.servers.postgres import make_parent
from ops.servers.processes import answers
from ops.servers.programs import run
from ops.servers.waiting import wait
from ops.shared import logins
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_LOCK = FILES / "requirements" / "ha.lock"
WHOLE_S = 120.0
"""Seconds to wait for PostgreSQL to start on all hosts."""


def up(cluster: Cluster) -> None:
    """Create and start the missing parts of a simulated cluster, and wait until it is ready."""
    checks.refuse_too_little_memory(cluster.inventory)
    with held(cluster):
        checks.refuse_taken_ports(cluster.inventory, lambda host: cluster.supervisor(host).runs)
        _prepare(cluster)
        with step(
            f"Starting the hosts {', '.join(host.name for host in cluster.inventory.everyone)}"
        ):
            namespaces.create(cluster.inventory)
            for host in cluster.inventory.everyone:
                cluster.start(host)
        finish(cluster)


def finish(cluster: Cluster) -> None:
    """Install the schema and roles, create the Redis Cluster, and wait until all services respond.

    The hosts, simulated or real, must already be running.
    """
    with step("Waiting for PostgreSQL's primary and standbys"):
        wait(partial(is_whole, cluster), WHOLE_S, partial(_diagnosis, cluster))
    use(cluster)
    _bring_up_to_date(cluster)
    _join_redis(cluster)
    with step("Waiting for the API, live gateways and workers"):
        for host in cluster.inventory.hosts:
            for port in (inventory.API_ADMIN_PORT, inventory.LIVE_ADMIN_PORT):
                url = f"http://{host.at(port)}/ready"
                wait(
                    partial(answers, url),
                    60,
                    f"The process at {url} did not become ready. See its log on that host.",
                )
    with step(f"Waiting for a gateway at {cluster.inventory.public}"):
        silent = (
            f"No gateway answers at {cluster.url}. See the logs of nginx and keepalived on the "
            "gateway hosts."
        )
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
                f"The simulated hosts {name}-... are running, but their files are not in "
                f"{cluster.state}. They were started from another clone or with another "
                "SAFEROUTE_ENV_FILE. Run `saferoute ha down` there."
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
    mark = cluster.state / CLONE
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
            run(command, "Could not install Patroni with pip")
        mark.write_text(wanted)


def _bring_up_to_date(cluster: Cluster) -> None:
    cluster.patroni.configure(files.dcs(cluster.inventory))
    _prepare_backups(cluster)
    installation.install()
    analyst = logins.password("analyst_password")
    sources.set_passwords(settings().admin_conninfo, {"analyst": analyst})
    _raise_worker_connection_limit(files.worker_connections(cluster.inventory))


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
    with step("Preparing the backup repository"):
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
            silent = (
                f"The Redis node {node.name} at {node.host} does not answer. Check its log and "
                "the firewall."
            )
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
            raise OperatorError(
                "Another command is changing this cluster. Try again when it has finished."
            ) from error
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
            return "Patroni does not answer. Run `systemctl status saferoute-patroni` on each host."
        log = cluster.supervisor(host).log("patroni")
        last = log.read_text(errors="replace").splitlines()[-1:] if log.exists() else []
        return f"Patroni does not answer: {last[0] if last else 'its log is empty'} (see {log})"
    told = ", ".join(f"{member.name} {member.role} {member.state}" for member in found)
    wanted = [host.name for host in cluster.inventory.hosts]
    wanted += ["analysts"] if cluster.inventory.analysts else []
    silent = ", ".join(name for name in wanted if name not in [each.name for each in found])
    return (
        f"Not all PostgreSQL servers are ready: {told}{f'; missing: {silent}' if silent else ''}. "
        "See Patroni's log on those hosts."
    )
