"""`saferoute backup`: make, list and check backups for point-in-time recovery."""

import re
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime, timedelta
from typing import Annotated

import psycopg
import typer

from ops.database.backups import damage, future, notes, passphrase, pgbackrest, timelines
from ops.database.backups import health as backup_health
from ops.database.backups.health import megabytes
from ops.database.backups.pgbackrest import Backup, BackupError, Repository
from ops.database.backups.timelines import shown
from ops.shared import console, logins
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

FULL_EVERY = timedelta(days=7)
"""The interval between full backups. Backups made in between are incremental."""
_PARTS = 1000
_DONE = re.compile(r", ([\d.]+)%\)")

app = typer.Typer(
    help="Back up the database, and check its backups. They are encrypted. With the WAL archive "
    "between them, `saferoute restore --to` brings back any moment."
)


@app.callback(invoke_without_command=True)
def backup(
    context: typer.Context,
    full: Annotated[
        bool,
        typer.Option("--full", help="Make a full backup, even if the last one is recent."),
    ] = False,
    new_passphrase: Annotated[
        bool,
        typer.Option(
            "--new-passphrase",
            help="First change the passphrase of all backups to SAFEROUTE_BACKUP_PASSPHRASE.",
        ),
    ] = False,
    due: Annotated[
        bool,
        typer.Option(
            "--due",
            help="Only make a backup if one is needed, as after a promotion. The platform runs "
            "this by itself.",
        ),
    ] = False,
) -> None:
    """Make a backup: a full one once a week, otherwise an incremental one.

    The platform keeps running. Afterwards, backups that are not needed to restore the last
    SAFEROUTE_BACKUP_DAYS days are deleted, and all others are verified. Backups that are dated in
    the future are deleted too, but only if an older full backup remains. The command does nothing
    on a standby's host, so it is safe to schedule it on every database host.
    """
    if context.invoked_subcommand:
        return
    repository = pgbackrest.open_repository()
    if new_passphrase:
        old = repository.passphrase
        passphrase.change(repository, logins.password("backup_passphrase"))
        typer.echo(
            "All backups now open with the new passphrase only. Replace your copy of it."
            if repository.passphrase != old
            else "The passphrase is UNCHANGED: SAFEROUTE_BACKUP_PASSPHRASE was already in use."
        )
    if repository.is_standby():
        typer.echo("No backup was made: this server is a standby, and backups run on the primary.")
        return
    made = catch_up(repository) if due else _attempt(repository, full=full, prepares=True)
    if made is None:
        return
    typer.echo(
        f"Backup {made.label}, {made.kind}: {megabytes(made.stored_bytes)} "
        f"of {megabytes(made.database_bytes)}, {(made.ended - made.began).total_seconds():.0f} s."
    )
    if not due:
        _verify_quietly(repository, made)


@app.command("list")
def list_backups(as_json: console.AsJson = False) -> None:
    """List the backups.

    It also shows the period that can be restored.
    """
    repository = pgbackrest.open_repository()
    archive = timelines.read(repository)
    rows = [
        {
            "backup": each.label,
            "kind": each.kind,
            "ended": each.ended if as_json else f"{each.ended:%Y-%m-%d %H:%M:%S}",
            "database": each.database_bytes if as_json else megabytes(each.database_bytes),
            "stored": each.stored_bytes if as_json else megabytes(each.stored_bytes),
            "timeline": each.timeline,
            "state": "damaged" if each.is_damaged or each not in archive.backups else "whole",
        }
        for each in repository.backups()
    ]
    console.show(rows, as_json)
    if not as_json and archive.backups:
        last, first = archive.newest_segment_at, shown(archive.backups[0].ended)
        periods = _unreachable(archive)
        typer.echo(
            f"You can restore to any time from {first} on{periods and ', except ' + periods}. "
            + (f"WAL was last archived at {shown(last)}." if last else "No WAL is archived.")
        )


def _unreachable(archive: timelines.Archive) -> str:
    now = datetime.now(UTC)
    return " and ".join(
        f"after {shown(start)}" if end == now else f"between {shown(start)} and {shown(end)}"
        for start, end in archive.unreachable(now).items()
    )


@app.command()
def verify() -> None:
    """Verify the checksum of every backup file, and look for missing WAL.

    The exit code is 1 if a new backup is needed. The other commands then know what is damaged.
    Intact files do not prove that a server can start from them, so test a restore now and then.
    """
    repository = pgbackrest.open_repository()
    if mismatch := passphrase.mismatch(repository):
        raise OperatorError(mismatch)
    try:
        found = _verify(repository, typer.echo)
    except OperatorError as error:
        typer.echo(error, err=True)
        raise typer.Exit(1) from error
    archive, listed = timelines.read(repository), repository.backups()
    if damaged := found.damaged | damage.lost(repository, listed):
        typer.echo(f"Damaged, and of no use for a restore: {', '.join(sorted(damaged))}.")
    if periods := _unreachable(archive):
        typer.echo(f"WAL is missing, so you cannot restore to a time {periods}.")
    problems = []
    if found.new or _is_newest_damaged(listed, archive):
        problems.append("The backups are damaged. Run `saferoute backup --full`.")
    with suppress(OperatorError):  # No backup is usable, which has been said.
        if gap := archive.way_to(datetime.now(UTC))[2]:
            problems.append(f"{gap}. Run `saferoute backup`.")
    if problems:
        typer.echo(" ".join(problems), err=True)
        raise typer.Exit(1)


def _verify(
    repository: Repository, on_report: Callable[[str], object], replacement: Backup | None = None
) -> damage.Verification:
    """Verify the backups, and record the outcome at once. Raises OperatorError if it breaks off."""
    try:
        found = damage.verify(repository, on_report, replacement)
    except (OperatorError, OSError) as error:
        reason = str(error).rstrip(".")
        notes.note_failed_verification(reason)
        raise OperatorError(
            f"The verification failed, so the backups may be useless ({reason}). Check the "
            "backups' disk, and run `saferoute backup --full`."
        ) from error
    else:
        notes.write(
            verification_failure=None, verification_failing_since=None, verification_failed_at=None
        )
        return found
    finally:
        with suppress(psycopg.OperationalError):  # A verification needs no primary.
            backup_health.record(repository)


def _verify_quietly(repository: Repository, made: Backup | None) -> None:
    """Verify the backups, and speak only of new damage. The next `--due` then replaces them."""
    is_replacement = made and made.kind == "full" and notes.has_verification_failed()
    replacement = made if is_replacement else None
    if replacement:
        for name in damage.remove_unreadable_start(repository, replacement):
            typer.echo(f"The oldest WAL file, {name}, was unreadable, and has been deleted.")
    if new := _verify(repository, lambda _: None, replacement).new:
        typer.echo(
            f"Warning: The verification has found damage in {damage.listed(new)}. The platform "
            "makes a full backup within minutes. Check the backups' disk.",
            err=True,
        )


def _is_newest_damaged(listed: list[Backup], archive: timelines.Archive) -> bool:
    """Return whether the newest backup is known to be damaged, or one that it builds on."""
    return bool(listed) and listed[-1] not in archive.backups


@app.command()
def health(as_json: console.AsJson = False) -> None:
    """Show the health of the backups.

    It records new readings, and shows what `ops.backup_findings` makes of them. Each problem comes
    with advice. For monitoring, the exit code is 0 if no problem is rated red, 1 if one is, and 2
    if the check itself failed. Red means that some point in time cannot be restored, now or soon.
    """
    found = backup_health.read(pgbackrest.open_repository())
    if as_json:
        console.show([{**found.facts, "problems": found.problems}], as_json)
    else:
        console.show([{"": key, "is": value} for key, value in found.facts.items()], as_json)
        for sentence in found.problems:
            typer.echo(sentence)
    if found.state == "red":
        raise typer.Exit(1)


def catch_up(repository: Repository) -> Backup | None:
    """Examine the backups, and make a backup or verify them if `ops.backups` asks for it.

    Do nothing on a standby's host, or while another backup runs.
    """
    try:
        with repository.lock():
            if repository.is_standby():
                return None
    except OperatorError:
        return None
    backup_health.record(repository)
    notes.write(examined_at="now")
    kind, needs_verification = notes.needed_backup(), notes.needs_verification()
    if not (kind or needs_verification):
        return None
    try:
        made = _attempt(repository) if kind else None
        if needs_verification or (made and made.kind == "full"):
            _verify_quietly(repository, made)
        return made
    finally:
        notes.write(examined_at="now")


def _attempt(repository: Repository, *, full: bool = False, prepares: bool = False) -> Backup:
    """Make a backup. Note a failure, so that the operator is told and the backup is repeated."""
    try:
        # Refuse to create the folder, because after a lost mount it would be on the wrong disk.
        if missing := backup_health.missing_folder(repository):
            raise OperatorError(missing)
        if prepares:
            repository.prepare()
        return make(repository, full=full)
    except OperatorError as error:
        notes.write(failure=str(error).rstrip("."))
        raise


def make(repository: Repository, *, full: bool = False) -> Backup:
    """Make a full or incremental backup, whichever is due, and return it.

    Wait for a running backup, because the platform starts some by itself.
    """
    with repository.lock(waits=True):
        _run(repository, full=full)
        made = repository.backups()[-1]
        notes.write(ended_at=made.ended, timeline=made.timeline, failure=None)
        backup_health.record(repository)
    # Its end is rounded up to a whole second. Wait for that, so that every later moment is covered.
    time.sleep(min(1, max(0, made.ended.timestamp() - time.time())))
    return made


def _run(repository: Repository, *, full: bool) -> None:
    known, archive = repository.backups(), timelines.read(repository)
    ahead = future.among(known)
    future.protect(known)
    week_ago = datetime.now(UTC) - FULL_EVERY
    is_due = not any(each.kind == "full" and each.ended > week_ago for each in known)
    is_damaged = _is_newest_damaged(known, archive) or archive.verification.new
    is_in_doubt = is_damaged or notes.needed_backup() == "full"
    kind = "full" if full or ahead or is_due or is_in_doubt else "incr"
    may_expire = not notes.has_clock_leapt()
    if kind == "full" and known:
        _require_room(repository, known, may_expire=may_expire)
    options = [f"--type={kind}", "--log-level-console=detail"]
    options += [] if may_expire else ["--no-expire-auto"]
    with (
        future.replaced(repository, known),
        watched(f"Backing up ({'full' if kind == 'full' else 'what has changed'})") as watch,
    ):
        try:
            repository.run("backup", *options, watch=watch)
        except BackupError as error:
            # Name the free space, because pgBackRest may report a full disk as a missing file.
            if (free := backup_health.free_bytes(repository)) is None:
                raise
            room = f"{repository.location} has {megabytes(free)} free"
            raise BackupError(f"The backup failed. {room}. {error}", error.code) from error


def _require_room(repository: Repository, known: list[Backup], *, may_expire: bool) -> None:
    """Refuse a full backup that would fill the disk, because WAL archiving would then fail too."""
    needed = backup_health.full_backup_bytes(known, known[-1].database_bytes)
    if (free := backup_health.free_bytes(repository)) is None or free >= needed:
        return
    if may_expire:  # A shorter retention would otherwise apply only after a backup.
        repository.run("expire")
    if (free := backup_health.free_bytes(repository) or 0) < needed:
        raise OperatorError(
            f"The backup was not begun. {repository.location} has {megabytes(free)} free, and it "
            f"needs about {megabytes(needed)}. Make room, or lower SAFEROUTE_BACKUP_DAYS."
        )


@contextmanager
def watched(title: str) -> Iterator[Callable[[str], None]]:
    """Show a progress bar, and yield a callback that advances it from pgBackRest's output lines."""
    done = 0
    with bar(title, _PARTS) as advance:

        def watch(line: str) -> None:
            nonlocal done
            if found := _DONE.search(line):
                now = int(float(found[1]) * _PARTS / 100)
                advance(max(0, now - done))
                done = max(now, done)

        yield watch
