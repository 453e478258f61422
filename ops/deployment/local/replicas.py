"""Add and remove replicas of a local installation, and switch its primary without Patroni."""

import re
import shutil
import time
from collections.abc import Sequence
from contextlib import ExitStack
from functools import partial

import psycopg

from common.settings import settings
from ops.database.backups import archiving
from ops.deployment.local import databases, services
from ops.deployment.local.profile import Profile, change_nodes, find_profile
from ops.deployment.local.programs import supervisors_configuration
from ops.servers import ports
from ops.servers.nodes import Node
from ops.servers.postgres import Server, run
from ops.shared import logins, maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_CATCH_UP_S = 30
_NAME = re.compile(r"primary|replica\d*")
_SHUT_DOWN = re.compile(r"^Database cluster state: +shut down$", re.MULTILINE)
_CHECKPOINT = re.compile(r"^Latest checkpoint location: +(\S+)$", re.MULTILINE)
_STREAMING = """
select name, is_lag_tolerant from ops.replication_health
where link = 'streaming' order by unreplayed_bytes
"""


def running() -> Profile:
    """Return the local installation's `Profile`. Raise OperatorError if it is not running."""
    profile = find_profile()
    if not profile.supervisor.runs:
        raise OperatorError(
            "The local installation is not running. Start it with `saferoute stack up`."
        )
    return profile


def names() -> dict[str, str]:
    """Map each server's address to its name."""
    profile = find_profile()
    return {f"127.0.0.1:{node.server.port}": node.name for node in profile.databases}


def find(profile: Profile, name: str) -> Node:
    """Return the server with this name, or raise OperatorError."""
    for node in profile.databases:
        if node.name == name:
            return node
    known = ", ".join(node.name for node in profile.databases)
    raise OperatorError(f"There is no database server {name}. Choose one of {known}.")


def add(profile: Profile, port: int | None) -> str:
    """Add a read replica for the API, and return its name.

    If an earlier run was interrupted, its replica is completed instead.
    """
    begun = [node for node in profile.replicas if not node.server.exists]
    there = [node for node in profile.nodes if node.server.port == port]
    if there or begun:
        node = (there or begun)[0]
    else:
        profile, node = _extend(profile, port)
    if node == profile.primary:
        raise OperatorError(f"Port {port} belongs to the primary database. Choose another --port.")
    with maintenance.changing_replica(_admin(profile.primary), node.name):
        profile.supervisor.update(supervisors_configuration(profile))
        databases.start_standby(profile, node)
    services.start_ours(profile)
    return node.name


def _extend(profile: Profile, port: int | None) -> tuple[Profile, Node]:
    """Add a replica to the settings file, and return the updated `Profile` and the new `Node`.

    The replica's data folder is not created yet.
    """
    taken = set(profile.ports_of(profile.programs).values())
    servers = {node.name: node.server.port for node in profile.nodes}
    if port is None:
        port = max(node.server.port for node in profile.databases) + 1
        while port in taken or not ports.is_free(port):
            port += 1
    elif port in taken:
        raise OperatorError(
            f"Port {port} belongs to another program of this installation. Choose another --port."
        )
    else:
        ports.refuse_taken_ports({"the new replica": port}, wait_s=0)
    numbers = [int(found) for name in servers if (found := name.removeprefix("replica")).isdigit()]
    name = f"replica{max([1, *numbers]) + 1}" if list(servers) != ["primary"] else "replica"
    extended = change_nodes({**servers, name: port})
    return extended, find(extended, name)


def refuse_to_remove(profile: Profile, node: Node) -> None:
    """Raise OperatorError if this server must not be removed."""
    if node == profile.analysts:
        raise OperatorError(
            "The analysts' standby cannot be removed. Name another replica from `saferoute "
            "replicas status`."
        )
    if node == profile.primary:
        raise OperatorError(
            f"{node.name} is the primary, so it cannot be removed. Run `saferoute replicas "
            "switchover` first."
        )
    if len(profile.replicas) == 1 and profile.public is None:
        raise OperatorError(
            f"{node.name} is the last replica that could replace the primary. Add another with "
            "`saferoute replicas add` before you remove it."
        )
    with psycopg.connect(_admin(profile.primary)) as connection:
        row = connection.execute("show synchronous_standby_names").fetchone()
    if row and re.search(rf"(?<!\w){re.escape(node.name)}(?!\w)", row[0]):
        raise OperatorError(
            f"Removing {node.name} would block all writes, because PostgreSQL's "
            f"synchronous_standby_names is {row[0]}. Change that setting first."
        )


def remove(profile: Profile, node: Node) -> None:
    """Take a replica off the API's server list, stop it, and delete its slot and data."""
    servers = {each.name: each.server.port for each in profile.nodes if each != node}
    finish_removal(change_nodes(servers), node.name)


def finish_removal(profile: Profile, name: str) -> None:
    """Stop and delete a replica that the settings no longer list. It is safe to repeat."""
    with maintenance.changing_replica(_admin(profile.primary), name):
        services.start_ours(profile)
        profile.supervisor.update(supervisors_configuration(profile))
        clear(profile, name)


def is_leftover(profile: Profile, name: str) -> bool:
    """Return whether a removed replica of this name has left its data behind."""
    known = _names(profile.databases)
    # Accept only valid server names. Other folders, such as the old data that a restore has kept,
    # must never be deleted as leftovers.
    is_a_name = _NAME.fullmatch(name) is not None
    return is_a_name and name not in known and (profile.servers / name / "PG_VERSION").exists()


def is_orphaned_slot(profile: Profile, name: str) -> bool:
    """Return whether the primary keeps WAL in an unused slot that none of our servers owns."""
    if name in _names(profile.databases):
        return False
    query = "select from ops.replication_health where slot = %s and link = 'absent'"
    with psycopg.connect(settings().admin_conninfo) as connection:
        return bool(connection.execute(query, [name]).rowcount)


def drop_slot(profile: Profile, name: str) -> None:
    """Drop a replication slot of the primary. PostgreSQL refuses if it is in use again."""
    with psycopg.connect(_admin(profile.primary)) as connection:
        connection.execute("select pg_drop_replication_slot(%s)", [name])


def clear(profile: Profile, name: str) -> None:
    """Delete a stopped replica's replication slot, data folder and log."""
    removed = Node(name, Server(profile.servers / name, 0), {}, "")
    with step(f"Deleting {removed.server.data}"):
        removed.drop_slot(_admin(profile.primary))
        shutil.rmtree(removed.server.data, ignore_errors=True)
        removed.server.log.unlink(missing_ok=True)
        removed.server.forget()


def candidate(profile: Profile, name: str | None) -> Node:
    """Choose the next primary: `name`, or the replica with the least lag."""
    primary = profile.primary
    if name == primary.name:
        raise OperatorError(f"{name} is the primary already. Name a replica instead.")
    able = [name for name, may_be_behind in _streaming(profile) if not may_be_behind]
    if name is None:
        name = next((each for each in able if each in _names(profile.replicas)), None)
        if name is None:
            raise OperatorError(
                "No replica is replicating, so none can become the primary. See `saferoute "
                "replicas status`."
            )
    node = find(profile, name)
    if node == profile.analysts:
        raise OperatorError(
            "The analysts' standby cannot become the primary. Name another replica."
        )
    if name not in able:
        raise OperatorError(
            f"{name} is not replicating, so it cannot become the primary. See `saferoute replicas "
            "status`."
        )
    with psycopg.connect(_admin(node)) as connection:
        row = connection.execute("select pg_get_wal_replay_pause_state()").fetchone()
    if row != ("not paused",):
        raise OperatorError(
            f"WAL replay is paused on {name}. Run `select pg_wal_replay_resume()` there, and try "
            "again."
        )
    return node


def switch_over(profile: Profile, target: Node) -> float:
    """Make `target` the primary without losing data. Return the seconds without a primary.

    The old primary is stopped, and becomes a standby once `target` has replayed all its WAL. If
    `target` does not catch up, the old primary is restarted.
    """
    old, supervisor = profile.primary, profile.supervisor
    # Only standbys that are streaming now will follow the new primary. A disconnected standby may
    # need WAL that the new primary lacks, so it gets no replication slot and is copied afresh when
    # it next starts.
    there = [name for name, _ in _streaming(profile)]
    others = [node for node in profile.standbys if node != target and node.name in there]
    with step("Writing a checkpoint, and creating replication slots"):
        with psycopg.connect(_admin(old), autocommit=True) as connection:
            connection.execute("checkpoint")
        _make_slots(target, [old, *others])
    began = time.monotonic()
    with step(f"Stopping {old.name}, then waiting until {target.name} has replayed its WAL"):
        supervisor.stop_process(old.name)
        try:
            _wait_for_final_replay(old, target)
        except OperatorError:
            supervisor.start_process(old.name)
            databases.drop_idle_slots(target)
            raise
        # After this point, an interrupted switchover can only be completed, not undone.
        old.server.become_standby()
    with ExitStack() as changes:
        for node in (*others, old):
            changes.enter_context(maintenance.changing_replica(_admin(target), node.name))
        _promote(profile, target)
        seconds = time.monotonic() - began
        _repoint_standbys(profile, [*others, old])
    return seconds


def is_interrupted(profile: Profile) -> bool:
    """Return whether a switchover was interrupted, so that no server is the primary."""
    return all(node.server.is_standby for node in profile.nodes)


def finish_switchover(profile: Profile) -> Node:
    """Complete an interrupted switchover by promoting the server that has replayed the most WAL.

    This loses nothing, because no server has accepted writes since the interruption.
    """
    reached: dict[str, int] = {}
    for node in profile.nodes:
        profile.supervisor.start_process(node.name)
    for node in profile.nodes:
        profile.supervisor.wait(node.name, partial(logins.answers, _admin(node)))
        with psycopg.connect(_admin(node)) as connection:
            row = connection.execute("select pg_last_wal_replay_lsn() - '0/0'::pg_lsn").fetchone()
        reached[node.name] = int(row[0]) if row else 0
    # If several servers have replayed the same amount of WAL, any of them can be promoted.
    target = max(profile.nodes, key=lambda node: reached[node.name])
    alike = [node for node in profile.nodes if reached[node.name] == reached[target.name]]
    _make_slots(target, [node for node in alike if node != target])
    _promote(profile, target)
    _repoint_standbys(profile, profile.standbys)
    return target


def _make_slots(target: Node, followers: Sequence[Node]) -> None:
    """Create a replication slot on `target` for each of the `followers`.

    Call this before promoting `target`, so that it keeps the WAL that the followers will need.
    """
    with psycopg.connect(_admin(target), autocommit=True) as connection:
        connection.execute(
            "select pg_create_physical_replication_slot(name, true) from unnest(%s::text[]) as name"
            " where name not in (select slot_name from pg_replication_slots)",
            [_names(followers)],
        )


def _wait_for_final_replay(old: Node, target: Node) -> None:
    """Wait until `target` has replayed the stopped primary's last WAL record."""
    said = run("pg_controldata", "-D", old.server.data)
    if not _SHUT_DOWN.search(said) or not (found := _CHECKPOINT.search(said)):
        raise OperatorError(
            f"The switchover was cancelled, because {old.name} did not shut down cleanly. It "
            f"stays the primary. See `saferoute stack logs {old.name}`."
        )
    deadline = time.monotonic() + _CATCH_UP_S
    with psycopg.connect(_admin(target), autocommit=True) as connection:
        # The old primary's last WAL record is its shutdown checkpoint, so wait until replay has
        # passed the LSN at which that record starts.
        query = "select pg_last_wal_replay_lsn() > %s::pg_lsn"
        while connection.execute(query, [found[1]]).fetchone() != (True,):
            if time.monotonic() > deadline:
                raise OperatorError(
                    f"The switchover was cancelled, because {target.name} did not catch up within "
                    f"{_CATCH_UP_S} s. {old.name} stays the primary. See `saferoute replicas "
                    "status`."
                )
            time.sleep(0.01)


def _promote(profile: Profile, target: Node) -> None:
    with step(f"Promoting {target.name}"):
        archiving.configure(profile.servers, target.server, profile.destination)
        with psycopg.connect(_admin(target), autocommit=True) as connection:
            if connection.execute("select pg_promote(true, 60)").fetchone() != (True,):
                raise OperatorError(
                    f"{target.name} did not become the primary within 60 s. See `saferoute stack "
                    f"logs {target.name}`."
                )


def _repoint_standbys(profile: Profile, others: Sequence[Node]) -> None:
    """Point the standbys at the new primary, without interrupting their queries."""
    primary, password = profile.primary, logins.password("replicator_password")
    for node in others:
        if profile.supervisor.process(node.name).runs and node.configure(primary.server, password):
            node.server.reload()
    for node in others:
        databases.start_standby(profile, node)
    # Remove the new primary's obsolete standby settings.
    primary.configure(None, password)
    # pgBackRest refuses a backup until the new timeline has a checkpoint, which could take minutes.
    with psycopg.connect(_admin(primary), autocommit=True) as connection:
        connection.execute("checkpoint")


def _streaming(profile: Profile) -> list[tuple[str, bool]]:
    """Return each streaming standby's name and whether it is allowed to lag.

    The standby with the least lag comes first.
    """
    with psycopg.connect(_admin(profile.primary, settings().database)) as connection:
        return connection.execute(_STREAMING).fetchall()


def _names(nodes: Sequence[Node]) -> list[str]:
    return [node.name for node in nodes]


def _admin(node: Node, database: str = "postgres") -> str:
    """Return the superuser's connection string for this server."""
    return psycopg.conninfo.make_conninfo(logins.server_conninfo(node.server.port), dbname=database)
