"""Restore a local installation: replace the primary's data folder and recreate the standbys.

Some recent changes, such as the erasure of a person's data, must not be undone by a restore. They
are saved in a file next to the backups (see unfinished.py) and applied again afterwards. If a
restore finds the note file of an interrupted restore, it puts the old data back and starts over.
"""

import shutil
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

import psycopg
import typer

from ops.database.backups import carry_over, pgbackrest, recovery
from ops.database.backups import command as backup
from ops.database.backups.recovery import Way
from ops.deployment.local import databases, preflight, services, startup
from ops.deployment.local.profile import Profile
from ops.deployment.local.unfinished import changes, forget, note, read_note, write_note
from ops.people import deletions
from ops.servers import heartbeats, passwords
from ops.servers.postgres import Server
from ops.shared import console, maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import step


def save_changes(
    profile: Profile, way: Way, servers: Sequence[str], file: Path, *, may_start: bool
) -> None:
    """Check that the restore can work, and write what it would carry over to `file`."""
    if note(profile).exists() and changes(profile).exists():
        # The server that runs now may be the half-restored one.
        shutil.copy(changes(profile), file)
        if not may_start:
            typer.echo("A restore was interrupted. The rows below are those of its plan.")
            return
        with profile.lock():
            _put_back(profile)
    if may_start:
        with profile.lock():
            shutil.rmtree(_staging(profile).data, ignore_errors=True)
    preflight.check_restart(profile)
    recovery.require_room(profile.servers, way)
    if may_start and not profile.supervisor.runs and profile.primary.server.exists:
        with profile.lock(), suppress(OperatorError, OSError):
            startup.start_supervisor(profile)
            databases.start_primary(profile)
    carry_over.save(servers, way.since, file)


def _staging(profile: Profile) -> Server:
    """Return the place where the backup waits until the platform has stopped."""
    return Server(profile.servers / "primary.fetched", profile.primary.server.port)


def _fetch(profile: Profile, way: Way) -> None:
    """Fetch the backup while the platform still serves, so that a bad one costs no downtime."""
    staging = _staging(profile)
    shutil.rmtree(staging.data, ignore_errors=True)
    try:
        with step(f"Restoring {way.backup.label}"):
            recovery.fetch(pgbackrest.open_repository(), staging, way)
        recovery.archive_up_to(pgbackrest.open_repository(), way)
    except BaseException:
        shutil.rmtree(staging.data, ignore_errors=True)
        raise


def _place_for_old(profile: Profile) -> Path:
    """Return the folder in which to keep the data from before the restore."""
    return profile.primary.server.data.with_name(
        f"primary.before-{datetime.now(UTC):%Y%m%dT%H%M%SZ}"
    )


def discard(profile: Profile, *, yes: bool) -> None:
    """Delete the old data kept by earlier restores, after confirmation."""
    kept = sorted(profile.servers.glob("primary.before-*"))
    kept += profile.servers.glob(_staging(profile).data.name)
    if note(profile).exists():
        raise OperatorError(
            "An interrupted restore still needs the old data. Run that restore again before you "
            "use --discard-old."
        )
    if not kept:
        typer.echo("No data from earlier restores are kept, so there is nothing to delete.")
        return
    names = ", ".join(str(path) for path in kept)
    console.confirm(f"Delete {names}?", yes)
    with profile.lock():
        for path in kept:
            shutil.rmtree(path)
    typer.echo(f"Deleted {names}.")


def restore(
    profile: Profile,
    way: Way,
    servers: Sequence[str] = (),
    planned: Path | None = None,
    without: Sequence[str] = (),
) -> None:
    """Restore the primary from a backup, and recreate the standbys.

    The changes to carry over are read from `servers` once the writers have stopped. If that fails,
    those in the file `planned` are used.
    """
    with profile.lock():
        if note(profile).exists():
            _put_back(profile)
        startup.start_supervisor(profile)
        _fetch(profile, way)
        with step("Stopping the programs that write to the database"):
            services.stop(profile)
        if planned:
            shutil.copy(planned, changes(profile))
            carry_over.save(servers, way.since, changes(profile))
        old = _place_for_old(profile) if profile.primary.server.data.exists() else None
        write_note(profile, way.moment, old)
        try:
            _replace(profile, way, old)
            changed = startup.start_database(profile)
            refused = 0
            if planned:
                with step("Replaying decisions and alarms"), maintenance.exclusive() as connection:
                    refused = carry_over.replay(connection, changes(profile), without)
        except OperatorError as error:
            raise OperatorError(
                f"{str(error).rstrip('.')}. The restore failed, and the data are unchanged. "
                f"{_resume_with_old_data(profile)}"
            ) from error
        _finish(profile, changed)
    carry_over.exit_if_refused(refused, old)
    if old:
        typer.echo(
            f"The old data are in {old}. When you no longer need them, run `saferoute restore "
            "--discard-old`."
        )


def _replace(profile: Profile, way: Way, old: Path | None) -> None:
    """Replace the data folder with the fetched backup, and recover to the target time."""
    name, primary, supervisor = profile.primary.name, profile.primary.server, profile.supervisor
    todays = passwords.of_logins()
    _stop_servers(profile)
    if old:
        primary.data.rename(old)
    recovery.move(_staging(profile), primary)
    primary.adopt()
    # A new machine may have a newer PostgreSQL as well, which supervisord was told to run.
    startup.start_supervisor(profile)
    with step("Replaying the WAL up to the requested time"):
        databases.configure(profile, profile.primary)
        primary.override(recovery.REPLAY_OPTIONS)
        primary.admit(recovery.REPLAY_HBA)
        log = supervisor.log(name)
        begin = log.stat().st_size if log.exists() else 0
        supervisor.start_process(name)
        try:
            recovery.wait_until_recovered(
                primary,
                way,
                lambda: log.read_bytes()[begin:].decode(errors="replace"),
                lambda: not supervisor.has_failed(name),
            )
        except OperatorError as error:
            raise OperatorError(f"{error} (see {log})") from error
    with step("Giving the roles today's passwords"):
        supervisor.stop_process(name)
        warning = recovery.finish(primary, todays)
    if warning:
        typer.echo(f"Warning: {warning}", err=True)


def _finish(profile: Profile, changed: bool) -> None:
    """Start the other programs, and then finish the erasures that the replay has begun."""
    with maintenance.connect() as connection:
        heartbeats.forget_all(connection)
    # Delete the note before the first new SOS, which another run would otherwise throw away with
    # this database. If the command is interrupted from here on, `saferoute stack up` starts the
    # remaining programs, and the daily maintenance finishes the erasures.
    forget(profile)
    services.run_each(
        partial(services.start, profile, schema_changed=changed),
        deletions.finish_after_restore,
        _back_up,
    )


def _back_up() -> None:
    try:
        with step("Backing up the restored database"):
            backup.make(pgbackrest.open_repository())
    except OperatorError as error:
        typer.echo(
            f"Warning: The restore is complete, but has no backup yet. {str(error).rstrip('.')}. "
            "Correct that, and run `saferoute backup`.",
            err=True,
        )


def _resume_with_old_data(profile: Profile) -> str:
    """Undo a failed restore, and return a sentence on the state of the platform."""
    _put_back(profile)
    forget(profile)
    state = "The platform is DOWN. Try `saferoute stack up`, and then run `saferoute backup`."
    with suppress(OperatorError, psycopg.Error):
        services.start(profile)
        state = "The platform runs again. Run `saferoute backup` now."
        # The attempt may have archived a new timeline. Until the old data have a newer backup,
        # later restores would follow that timeline, and miss all that is written from now on.
        with step("Backing up the data that were put back"):
            backup.make(pgbackrest.open_repository())
        state = "The platform runs again."
    return state


def _put_back(profile: Profile) -> None:
    """Undo an unfinished restore by moving the primary's old data folder back."""
    found = read_note(profile)
    with step("Putting back the data from before the restore"):
        if profile.supervisor.runs:
            services.stop(profile)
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
            # The old primary may be too damaged to start.
            with suppress(OperatorError, OSError):
                databases.start_primary(profile)


def _stop_servers(profile: Profile) -> None:
    with step("Stopping the servers"):
        for node in (*reversed(profile.standbys), profile.primary):
            profile.supervisor.stop_process(node.name)
