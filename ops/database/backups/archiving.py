"""Configure pgBackRest and the primary's WAL archiving, for a cluster or a local installation."""

import os
import shutil
from dataclasses import dataclass
from pathlib import Path

from common.settings import settings
from common.system.paths import FILES
from ops.database.backups.destination import Destination
from ops.database.backups.pgbackrest import STANZA
from ops.servers import private, sizing, templates
from ops.servers.postgres import Server
from ops.shared import logins

_TEMPLATE = FILES / "deploy" / "pgbackrest" / "pgbackrest.conf.j2"
_LOCAL = Destination()


def configuration(servers: Path) -> Path:
    """Return the path of pgbackrest.conf, given the `servers` folder of a local installation."""
    return servers / "backup" / "pgbackrest.conf"


def options(config: Path) -> dict[str, str]:
    """Return the PostgreSQL settings that turn on WAL archiving."""
    return {
        "archive_mode": "on",
        "archive_command": f'pgbackrest --config="{config}" --stanza={STANZA} archive-push "%p"',
        # Archive at least every minute, to limit the data lost if the primary's disk fails: a quiet
        # server needs hours to fill a 16 MB segment. This is cheap, because a nearly empty segment
        # takes 2 kB in the archive.
        "archive_timeout": "60s",
    }


@dataclass(frozen=True)
class Paths:
    """The paths in pgBackRest's configuration: its repository, its lock folder, and PostgreSQL's
    data directory.
    """

    repository: Path
    lock: Path
    data: Path


def render(
    paths: Paths, port: int, passphrase: str, queue_mb: int, destination: Destination = _LOCAL
) -> str:
    """Render pgBackRest's configuration, which contains the passphrase.

    If more than `queue_mb` of WAL waits to be archived, pgBackRest drops it to save the disk.
    """
    return templates.render(
        _TEMPLATE,
        paths=paths,
        port=port,
        options=destination.options,
        passphrase=passphrase,
        days=settings().backup_days,
        queue=f"{queue_mb}MiB",
        stanza=STANZA,
    )


def make_folders(servers: Path) -> None:
    """Create pgBackRest's folders under the `servers` folder of a local installation."""
    home = configuration(servers).parent
    home.parent.mkdir(parents=True, exist_ok=True)
    for folder in (home, home / "repository", home / "lock"):
        folder.mkdir(exist_ok=True)
        folder.chmod(0o700)
        if os.geteuid() == 0:
            shutil.chown(folder, "postgres", "postgres")


def configure(
    servers: Path, primary: Server, destination: Destination = _LOCAL, file: Path | None = None
) -> bool:
    """Write pgBackRest's configuration, and return whether the file changed.

    If `file` is given, write there instead and leave the active configuration as it is.
    """
    make_folders(servers)
    config = configuration(servers)
    repository = destination.path or config.with_name("repository")
    paths = Paths(repository, config.with_name("lock"), primary.data)
    queue_mb = sizing.this_machine(servers).retained_wal_mb
    text = render(paths, primary.port, logins.password("backup_passphrase"), queue_mb, destination)
    return private.write(file or config, text, "postgres")
