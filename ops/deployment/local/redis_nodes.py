"""Start the Redis nodes of a local installation, and set aside files that they cannot read."""

import shutil
from functools import partial
from pathlib import Path

import typer

from common.system import listings
from ops.deployment.local import databases
from ops.deployment.local.profile import Profile
from ops.servers import redis_cluster
from ops.servers.redis_cluster import RedisNode
from ops.shared import logins
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_DATA_FILES = ("appendonly*", "*.rdb")
_BAD_MEMBERSHIP = "cluster config file"
"""Part of the error with which Redis refuses its nodes.conf."""


def launch(profile: Profile) -> None:
    """Start the nodes without waiting for them. Empty them first if they never have served."""
    if not listings.exists(_mark(profile)):
        for node in profile.redis:
            profile.supervisor.stop_process(node.name)
            node.empty()
    databases.configure_redis(profile)
    for node in profile.redis:
        profile.supervisor.start_process(node.name)


def start(profile: Profile) -> None:
    """Start the nodes, and wait until they serve all keys. Raise OperatorError if they do not."""
    password = logins.password("redis_password")
    first, last = profile.redis[0], profile.redis[-1]
    title = f"Redis Cluster on 127.0.0.1:{first.port} to {last.port}"
    with step(title if first.bus_port else f"Redis on 127.0.0.1:{first.port}"):
        launch(profile)
        for node in profile.redis:
            try:
                _wait(profile, node, password)
            except OperatorError:
                if not _set_aside(profile, node):
                    raise
                launch(profile)
        for node in profile.redis:
            _wait(profile, node, password)
        if not _mark(profile).exists() and first.bus_port:
            redis_cluster.create(profile.redis, password)
        _mark(profile).touch()
        try:
            redis_cluster.wait_until_whole(profile.redis, password)
        except OperatorError as error:
            raise OperatorError(
                f"{error} See docs/how-to/look-after-replicas.md#redis-cluster."
            ) from error


def notices(profile: Profile) -> list[str]:
    """Return a sentence for each node whose unreadable files are still set aside."""
    return [_notice(node) for node in profile.redis if _aside(node).exists()]


def _notice(node: RedisNode) -> str:
    return (
        f"{node.name} could not read its files and has started without them, so people may have "
        f"to sign in again. Check the disk, and delete {_aside(node)}, which holds personal "
        "data."
    )


def _aside(node: RedisNode) -> Path:
    return node.data.with_suffix(".unreadable")


def _mark(profile: Profile) -> Path:
    return profile.servers / "redis.ready"


def _wait(profile: Profile, node: RedisNode, password: str) -> None:
    profile.supervisor.wait(node.name, partial(node.answers, password))


def _set_aside(profile: Profile, node: RedisNode) -> bool:
    """Move a node's files away if it has exited while reading them. Return whether it had.

    Nothing is salvaged. The readable part of a file, or an older snapshot, would bring back the
    sessions that were ended afterwards.
    """
    supervisor = profile.supervisor
    said = supervisor.log(node.name).read_text(errors="replace").rpartition("Redis is starting")[2]
    was_loading = "Server initialized" in said and "Ready to accept connections" not in said
    if not supervisor.has_failed(node.name) or not (was_loading or _BAD_MEMBERSHIP in said):
        return False
    supervisor.stop_process(node.name)
    aside = _aside(node)
    shutil.rmtree(aside, ignore_errors=True)
    aside.mkdir(mode=0o700)
    for path in [path for pattern in _DATA_FILES for path in node.data.glob(pattern)]:
        path.rename(aside / path.name)
    if not was_loading:
        _mark(profile).unlink(missing_ok=True)  # The cluster is formed anew.
    typer.echo(f"Warning: {_notice(node)}", err=True)
    return True
