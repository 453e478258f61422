"""Restore a local installation: replace the primary's data folder and recreate the standbys.

Some recent changes, such as the erasure of a person's data, must not be undone by a restore. They
are saved in a note file next to the backups (see unfinished.py) and applied again afterwards. If a
restore finds the note file of an interrupted restore, it puts the old data back and starts over.
"""

import shutil
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import psycopg
import typer
from psycopg.types.json import Jsonb

from ops.database.backups import command as backup
from ops.database.backups import pgbackrest, recovery
from ops.database.backups.recovery import Way
from ops.deployment.local import databases, startup
from ops.deployment.local.profile import Profile
from ops.deployment.local.unfinished import note, read_note, write_note
from ops.people import erasure
from ops.shared import console, logins, upkeep
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_SECONDS_FOR_REPLICAS = 60


def check(profile: Profile, way: Way) -> None:
    """Raise OperatorError if the restore cannot safely begin.

    That is the case if disk space is short, or if no server can report which people were erased
    after the target time.
    """
    size = way.backup.database_bytes
    free = shutil.disk_usage(profile.servers).free
    # Require free space for one copy of the database plus 20 %. The new standbys need no extra
    # space, because they replace the old standbys.
    if free < 1.2 * size:
        raise OperatorError(
            f"The restored data need {size / 1e6:,.0f} MB plus a margin of 20 %, but "
            f"{profile.servers} has only {free / 1e6:,.0f} MB free. Make room, or delete the data "
            "kept by earlier restores with --discard-old."
        )
    if (
        way.moment is not None
        and _surviving_changes(profile, way) is None
        and not note(profile).exists()
    ):
        raise OperatorError(
            "No database server answers, so the restore cannot find out which people it must "
            "erase again. Start the servers with `saferoute stack up`. If their data are lost, "
            "run `saferoute restore --to latest` first."
        )


def _place_for_old(profile: Profile) -> Path:
    """Return the folder in which to keep the data from before the restore."""
    return profile.primary.server.data.with_name(
        f"primary.before-{datetime.now(UTC):%Y%m%dT%H%M%SZ}"
    )


def discard(profile: Profile, *, yes: bool) -> None:
    """Delete the old data kept by earlier restores, after confirmation."""
    kept = sorted(profile.servers.glob("primary.before-*"))
    if note(profile).exists():
        raise OperatorError(
            "An interrupted restore still needs the old data. Run that restore again before you "
            "use --discard-old."
        )
    if not kept:
        typer.echo("No data from earlier restores are kept, so there is nothing to delete.")
        return
    names = ", ".join(str(path) for path in kept)
    if not yes:
        console.confirm(f"Delete {names}?")
    for path in kept:
        shutil.rmtree(path)
    typer.echo(f"Deleted {names}.")


def restore(profile: Profile, way: Way) -> None:
    """Restore the primary from a backup, and recreate the standbys.

    People who were erased after the target time are erased again.
    """
    with profile.lock():
        kept = _put_back(profile) if note(profile).exists() else None
        startup.start_supervisor(profile)
        primary = logins.server_conninfo(profile.primary.server.port)
        if logins.answers(primary):
            with step("Archiving the newest WAL"):
                recovery.archive_everything(primary)
        with step("Stopping the programs that write to the database"):
            startup.stop_services(profile)
        kept = _surviving_changes(profile, way) or kept or {}
        old = _place_for_old(profile) if profile.primary.server.data.exists() else None
        write_note(profile, way.moment, old, kept)
        try:
            _replace(profile, old, way)
        except OperatorError as error:
            _put_back(profile)
            note(profile).unlink()
            raise OperatorError(
                f"{str(error).rstrip('.')}. The restore failed, and the data are unchanged. Start "
                "the platform again with `saferoute stack up`."
            ) from error
        _finish(profile)
    if old:
        typer.echo(
            f"The old data are in {old}. When you no longer need them, run `saferoute restore "
            "--discard-old`."
        )


def _replace(profile: Profile, old: Path | None, way: Way) -> None:
    """Replace the data folder with the backup, and recover to the target time."""
    name, primary, supervisor = profile.primary.name, profile.primary.server, profile.supervisor
    _stop_servers(profile)
    if old:
        primary.data.rename(old)
    with step(f"Restoring {way.backup.label}"):
        recovery.fetch(pgbackrest.open_repository(), primary, way)
        primary.adopt()
    with step("Replaying the WAL up to the requested time"):
        databases.configure(profile, profile.primary)
        log = supervisor.log(name)
        begin = log.stat().st_size if log.exists() else 0
        supervisor.start_process(name)
        try:
            recovery.wait_until_recovered(
                logins.server_conninfo(primary.port),
                lambda: log.read_bytes()[begin:].decode(errors="replace"),
            )
        except OperatorError as error:
            raise OperatorError(f"{error} (see {log})") from error


def _finish(profile: Profile) -> None:
    """Reapply the changes that must survive the restore, and start the other programs."""
    changed = startup.start_database(profile)
    kept = read_note(profile)["kept"]
    digests: list[str] = []
    if kept:
        with step("Reapplying alarms, revocations and opt-outs"), upkeep.exclusive() as connection:
            connection.add_notice_handler(recovery.show_warning)
            row = connection.execute("select core.carry_over(%s)", [Jsonb(kept)]).fetchone()
            assert row is not None
            digests = row[0]
    startup.start_followers(profile)
    if digests:
        with step("Repeating later erasures of people"), upkeep.exclusive() as connection:
            for digest in digests:
                user_id = erasure.find(connection, digest)
                if user_id is not None:
                    erasure.erase(connection, user_id, _SECONDS_FOR_REPLICAS)
    # The restore is complete, so delete its note file now. If this command is interrupted after
    # this point, `saferoute stack up` is enough to start the remaining programs.
    note(profile).unlink()
    startup.start_services(profile, changed)
    with step("Backing up the restored database"):
        backup.make(pgbackrest.open_repository())


def _put_back(profile: Profile) -> dict[str, Any]:
    """Undo an unfinished restore by moving the primary's old data folder back.

    Return the changes, such as erasures, that the restore had saved in its note file.
    """
    found = read_note(profile)
    with step("Putting back the data from before the restore"):
        if profile.supervisor.runs:
            startup.stop_services(profile)
            _stop_servers(profile)
        data = profile.primary.server.data
        old = Path(found["old"]) if found["old"] else None
        if old is None or old.exists():
            shutil.rmtree(data, ignore_errors=True)
            # Mark each standby to be copied from the primary again, because it may have been copied
            # from the restored data folder that was just deleted.
            for standby in profile.standbys:
                standby.server.forget()
        if old is not None and old.exists():
            old.rename(data)
        startup.start_supervisor(profile)
        if old is None:
            profile.primary.server.forget()
        else:
            # Ignore a failure to start the old primary. The caller needs the changes that must
            # survive the restore, but can take them from the note file instead of from the
            # database.
            with suppress(OperatorError):
                databases.start_primary(profile)
    return dict(found["kept"])


def _stop_servers(profile: Profile) -> None:
    with step("Stopping the servers"):
        for node in (*reversed(profile.standbys), profile.primary):
            profile.supervisor.stop_process(node.name)


def _surviving_changes(profile: Profile, way: Way) -> dict[str, Any] | None:
    """Return the recent changes that the restore must not undo, such as erasures.

    They are read from the first server that responds. Return None if no server responds.
    """
    for node in (profile.primary, *profile.replicas):
        try:
            with upkeep.connect(("127.0.0.1", node.server.port)) as connection:
                query = "select core.what_outlives_a_restore(%s)"
                row = connection.execute(query, [way.since]).fetchone()
                assert row is not None
                return dict(row[0])
        except psycopg.OperationalError:
            continue
        except psycopg.errors.UndefinedFunction as error:
            raise OperatorError(
                "The database lacks migrations that a restore needs. Run `saferoute stack up` "
                "first."
            ) from error
    return None
