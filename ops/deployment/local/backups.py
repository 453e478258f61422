"""Set up the backups of a local installation: check the destination and make the first backup."""

import hashlib
import os
from contextlib import suppress
from pathlib import Path

import psycopg

from ops.database.backups import archiving, pgbackrest
from ops.database.backups import command as backup
from ops.database.backups.destination import Mirror
from ops.database.backups.pgbackrest import STANZA, BackupError
from ops.deployment.local.profile import Profile
from ops.shared import logins
from ops.shared.errors import OperatorError
from ops.shared.progress import step


def mirror(profile: Profile) -> Mirror:
    """Return the `Mirror`, which copies the backups to another machine.

    The object is returned even if no such copying is configured.
    """
    return Mirror(archiving.configuration(profile.servers).parent)


def try_destination(profile: Profile, ssh_key: Path | None, *, restores: bool) -> None:
    """Test the backup destination if it has changed, and raise an error if it cannot be used.

    The destination must not hold another server's backups, unless `restores` is true, which means
    that we are about to restore from them.
    """
    destination = profile.destination
    if not profile.makes_backups:
        return
    if profile.remembered("destination") == _digest(profile) and not ssh_key and not restores:
        return
    if destination.path is None:  # The repository is on this disk, and may hold earlier backups.
        archiving.check_passphrase(profile.servers, profile.primary.server, destination)
    if destination.url != "local":
        with step(f"Checking the backup destination {destination.url}"):
            archiving.make_folders(profile.servers)
            if destination.is_mirrored:
                mirror(profile).connect(destination.url, ssh_key, fetch=restores)
            elif _holds_foreign_backups(profile) and not restores:
                raise OperatorError(
                    f"{destination.url} holds the backups of another server. Choose an empty "
                    "path, or restore from them with --from-backup."
                )
    if not destination.is_mirrored:
        mirror(profile).disconnect()
    profile.remember("destination", _digest(profile))


def refuse_to_start_empty(profile: Profile) -> None:
    """Raise OperatorError if the primary's data folder is missing although backups exist.

    Starting would create an empty database, when the operator should restore the lost one.
    """
    primary = profile.primary.server
    if primary.exists or not profile.makes_backups:
        return
    archiving.configure(profile.servers, primary, profile.destination)
    if pgbackrest.open_repository().has_backups():
        raise OperatorError(
            "The database's files are missing, but its backups exist. Run `saferoute restore --to "
            "latest`."
        )


def prepare(profile: Profile) -> None:
    """Initialize the pgBackRest repository for this primary, so that WAL can be archived there."""
    primary = logins.server_conninfo(profile.primary.server.port)
    with psycopg.connect(primary) as connection:
        query = "select system_identifier, version() from pg_control_system()"
        wanted = f"{connection.execute(query).fetchone()} {profile.destination.url}"
    if profile.remembered("backups") == wanted or not profile.makes_backups:
        return
    with step("Preparing the backup repository"):
        pgbackrest.open_repository().prepare()
        profile.remember("backups", wanted)


def make_first(profile: Profile) -> None:
    """Make a backup if none exists, and copy the backups to the mirror if one is configured.

    A failure does not stop the platform from starting.
    """
    repository = pgbackrest.open_repository()
    # Ignore a failed backup or copy here, because the backup health summary reports it.
    with suppress(OperatorError):
        if not repository.backups():
            with step("First backup"):
                backup.make(repository)
        if profile.destination.is_mirrored:
            with step(f"Copying the backups to {profile.destination.url}"):
                mirror(profile).run("copy", "Could not copy the backups to the other machine")


def _holds_foreign_backups(profile: Profile) -> bool:
    """Return whether the new destination holds another server's backups."""
    destination, primary = profile.destination, profile.primary.server
    if not destination.options and not (destination.path and destination.path.is_dir()):
        raise OperatorError(
            f"The backup destination {destination.url} is not a folder. Mount or create it first."
        )
    if not destination.options and os.geteuid() != 0 and not os.access(destination.url, os.W_OK):
        raise OperatorError(
            f"The backup folder {destination.url} must belong to the user "
            f"{os.environ.get('USER')}. Change its owner with chown."
        )
    try:
        with archiving.draft(profile.servers, primary, destination) as repository:
            if not repository.run("repo-ls", "--io-timeout=10", f"backup/{STANZA}").strip():
                return False
            # Compare system identifiers, because two servers may well have the same passphrase.
            return not (primary.exists and repository.knows_database())
    except BackupError as error:
        raise OperatorError(f"Cannot store backups at {destination.url}: {error}") from error


def _digest(profile: Profile) -> str:
    destination = profile.destination
    return hashlib.sha256(f"{destination.url} {destination.options}".encode()).hexdigest()
