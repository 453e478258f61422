"""The programs that supervisord runs for a local installation."""

import sys
from collections.abc import Iterator
from pathlib import Path

from common.system.paths import FILES, HOME, IS_CLONE
from ops.database.backups import archiving, destination
from ops.deployment.local.profile import Profile
from ops.servers import nginx, postgres, redis_cluster, supervision
from ops.servers.supervision import Program

_GATEWAY = FILES / "deploy" / "local" / "gateway.sh"


def supervisors_configuration(profile: Profile) -> str:
    """Return supervisord's configuration, which lists the programs and their commands."""
    return supervision.configuration(
        profile.folder, list(_programs(profile)), python=_python(profile)
    )


def _programs(profile: Profile) -> Iterator[Program]:
    command: tuple[str | Path, ...]
    owner, gateway = postgres.postgres_user(), profile.gateway
    for node in profile.databases:
        # INT is PostgreSQL's fast shutdown. A primary sends all its WAL to the standbys before it
        # exits, so the stop order does not matter.
        command = (_postgres_bin(profile) / "postgres", "-D", node.server.data)
        yield Program(node.name, command, owner, stop_signal="INT", stop_s=60, priority=10)
    for redis in profile.redis:
        command = (redis_cluster.program(), redis.configuration)
        yield Program(redis.name, command, redis_cluster.user(), priority=20)
    home = profile.folder if profile.public and not IS_CLONE else HOME
    python = _python(profile)
    for priority, each in enumerate(sorted(profile.processes, key=lambda each: each.is_extra), 31):
        command = (python, "-m", *each.words)
        yield Program(
            each.name,
            command,
            None,
            each.environment,
            directory=home,
            priority=priority,
            is_extra=each.is_extra,
        )
    # QUIT lets running requests finish. The gateway starts last, so it stops first.
    command = (*gateway.privilege, _GATEWAY, *gateway.command)
    user = None if gateway.privilege else nginx.user()
    yield Program("gateway", command, user, stop_signal="QUIT", directory=gateway.data, priority=90)
    if profile.destination.is_mirrored:
        home = archiving.configuration(profile.servers).parent
        yield Program("mirror", (destination.MIRROR, "follow"), owner, directory=home, priority=15)


def _python(profile: Profile) -> Path:
    """Return this interpreter, under the name that supervisord already has for it.

    It may be started as `python3` or as `python`. A new name would restart every program.
    """
    ours, configured = Path(sys.executable), profile.supervisor.configuration or ""
    known = (each for each in ours.parent.glob("python*") if f'"{each}"' in configured)
    return next((each for each in known if each.resolve() == ours.resolve()), ours)


def _postgres_bin(profile: Profile) -> Path:
    """Return the `bin` folder of the PostgreSQL version that created the data directory."""
    made = [node for node in profile.nodes if node.server.exists]
    return postgres.bin_directory_of((made or profile.nodes)[0].server.data)
