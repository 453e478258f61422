"""Configure pgBackRest and the primary's WAL archiving, for a cluster or a local installation."""

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from common.settings import settings
from common.system.paths import FILES
from ops.database.backups.destination import Destination
from ops.database.backups.passphrase import PAGE, fits, refuse_malformed
from ops.database.backups.pgbackrest import STANZA, BackupError, Repository
from ops.servers import private, sizing, templates
from ops.servers.postgres import Server
from ops.shared import logins
from ops.shared.errors import OperatorError

_TEMPLATE = FILES / "deploy" / "pgbackrest" / "pgbackrest.conf.j2"
_LOCAL = Destination()
_ACCESS = ("repo1-path=", "repo1-s3-bucket=", "repo1-s3-endpoint=", "repo1-cipher-pass=")
"""The lines of the configuration that name a repository and its passphrase."""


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


def configure(servers: Path, primary: Server, destination: Destination = _LOCAL) -> None:
    """Write pgBackRest's configuration, without ever losing a passphrase.

    If `check_passphrase` refuses the settings' passphrase, the active one stays. The platform thus
    starts after a reboot, and goes on archiving.
    """
    make_folders(servers)
    config, wanted = configuration(servers), logins.password("backup_passphrase")
    if config.exists() and (active := Repository(config).passphrase) not in ("", wanted):
        try:
            check_passphrase(servers, primary, destination)
        except OperatorError:
            wanted = active
        else:
            # The earlier backups still need it, in their old place or on an unmounted disk.
            kept = config.with_suffix(f".before-{datetime.now(UTC):%Y%m%dT%H%M%SZ}")
            private.write(kept, config.read_text(), "postgres")
    private.write(config, _text(servers, primary, destination, wanted), "postgres")


def check_passphrase(servers: Path, primary: Server, destination: Destination = _LOCAL) -> None:
    """Raise OperatorError if the passphrase or the destination is new, and the two do not fit."""
    config, wanted = configuration(servers), logins.password("backup_passphrase")
    with draft(servers, primary, destination) as repository:
        if config.exists() and _access(config) == _access(repository.config):
            return
        refuse_malformed(wanted)
        try:
            if fits(repository, wanted):
                return
        except BackupError as error:
            raise OperatorError(
                f"Cannot try SAFEROUTE_BACKUP_PASSPHRASE on the backups: {error}"
            ) from error
        where = f" The one in use is in {config}." if config.exists() else ""
        raise OperatorError(
            f"{repository.location} does not open with SAFEROUTE_BACKUP_PASSPHRASE, so nothing was "
            f"changed.{where} Put the old passphrase back, or change to the new one with "
            f"`saferoute backup --new-passphrase` ({PAGE})."
        )


@contextmanager
def draft(servers: Path, primary: Server, destination: Destination) -> Iterator[Repository]:
    """Yield the repository of the settings, while the server goes on using the active one."""
    make_folders(servers)
    file = configuration(servers).with_name(f"draft-{os.getpid()}.conf")
    text = _text(servers, primary, destination, logins.password("backup_passphrase"))
    private.write(file, text, "postgres")
    try:
        yield Repository(file)
    finally:
        file.unlink()


def _access(config: Path) -> list[str]:
    return [line for line in config.read_text().splitlines() if line.startswith(_ACCESS)]


def _text(servers: Path, primary: Server, destination: Destination, passphrase: str) -> str:
    home = configuration(servers).parent
    paths = Paths(destination.path or home / "repository", home / "lock", primary.data)
    queue_mb = sizing.this_machine(servers).retained_wal_mb
    return render(paths, primary.port, passphrase, queue_mb, destination)
