"""Backup health: the age of the newest backup, the room for the next one, and WAL archiving."""

import shutil
from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import Any

import psycopg

from common.settings import settings
from ops.database.backups import damage, future, notes, passphrase, pgbackrest, timelines
from ops.database.backups.destination import Mirror
from ops.database.backups.pgbackrest import Backup, Repository
from ops.shared.errors import OperatorError

_TOO_OLD = timedelta(days=2)
"""The health check fails if the newest backup or verification is older than this. Both are made
daily, so this allows for one missed night.
"""
_MIRROR_TOO_OLD = timedelta(minutes=30)
"""The health check fails if the copy on the other machine is older than this. The copy is updated
every minute, but transferring a full backup can take much longer.
"""
_PENDING_WAL_WARNING = 16
"""Warn that archiving is falling behind if this many WAL files (256 MB) are waiting."""
_ARCHIVER = """
select a.last_archived_time, substring(a.last_archived_wal from '^[0-9A-F]{24}$'),
    a.last_failed_wal, a.last_failed_time,
    coalesce(a.last_failed_time > coalesce(a.last_archived_time, '-infinity'), false),
    (select count(*) from pg_ls_archive_statusdir() where name like '%.ready'),
    current_setting('archive_mode'),
    (select system_identifier from pg_control_system()),
    pg_walfile_name(pg_current_wal_lsn()),
    (select sum(pg_database_size(oid))::bigint from pg_database)
from pg_stat_archiver as a
"""
_ASSUMED_COMPRESSION = 0.5
"""The size of a full backup as a share of the database's size, until there is one to measure."""
_MARGIN = 1.2


@dataclass
class Health:
    """The result of the health check: the values to display, and one sentence per problem."""

    facts: dict[str, Any]
    problems: list[str] = field(default_factory=list)
    state: str = "green"
    newest: Backup | None = None
    needs_backup: bool = False
    """Whether a backup is called for now, and has a chance to succeed."""
    needs_verification: bool = False

    def add_problem(self, state: str, sentence: str) -> None:
        """Record a problem whose severity `state` is "yellow" or "red". The overall state is the
        worst severity recorded.
        """
        self.problems.append(sentence)
        self.state = "red" if "red" in (self.state, state) else state


def read(repository: Repository) -> Health:
    """Check the backups in the repository and the primary's WAL archiving."""
    # Ask the primary first, so that the listing has every segment that it calls archived.
    with psycopg.connect(settings().admin_conninfo) as connection:
        (row,) = connection.execute(_ARCHIVER)
    last_at, last_wal, failed_wal, failed_at, is_failing, waiting, mode, identifier, *rest = row
    segment, size = rest
    archive, timeline = timelines.read(repository), int(segment[:8], 16)
    newest = archive.backups[-1] if archive.backups else None
    now = datetime.now(UTC)
    found = Health(
        {
            "state": "",
            "backups": len(archive.backups),
            "newest backup ended": newest and newest.ended,
            "restorable from": archive.backups[0].ended if newest else None,
            "verified": archive.verification.at,
            "damaged files": len(archive.verification.damaged),
            "WAL archived last": last_at,
            "WAL files that wait": waiting,
            "free bytes": free_bytes(repository),
            "next full backup bytes": full_backup_bytes(archive.backups, size),
        },
        newest=newest,
    )
    if missing := missing_folder(repository):
        found.add_problem("red", missing)
    elif newest is None and repository.backups():
        found.add_problem("red", "Every backup is damaged or deleted. Run `saferoute backup`.")
        found.needs_backup = repository.knows_database()
    elif newest is None:
        mount = (
            f"If {repository.folder} should contain backups, check that it is mounted. Otherwise "
            "run"
        )
        advice = mount if repository.folder else "Run"
        found.add_problem("red", f"There is no backup. {advice} `saferoute backup`.")
        # A repository that was never prepared may be the empty folder below a lost mount.
        found.needs_backup = bool(repository.owners()) and repository.knows_database()
    elif repository.owners()[-1].identifier != identifier % 2**64:
        found.add_problem(
            "red",
            f"{repository.location} belongs to another database. If PostgreSQL was just upgraded, "
            "run `saferoute backup`. Otherwise send this server's backups to an empty path.",
        )
    elif newest.timeline > timeline:
        found.add_problem(
            "red",
            f"{repository.location} is also used by a server that was restored from it, so a "
            "restore may bring back that server's data. Give each server a path of its own.",
        )
    else:
        _check_newest(found, archive, timeline, last_wal)
        _check_verification(found, archive)
        _check_dates(found, archive.backups)
    _check_room(found, repository)
    if mismatch := passphrase.mismatch(repository):
        found.add_problem("red", mismatch)
    if mode != "on":
        found.add_problem(
            "red",
            "The primary archives no WAL, so new changes are not backed up. Restart PostgreSQL to "
            "turn archive_mode on.",
        )
    if is_failing:
        found.add_problem(
            "red",
            f"WAL {failed_wal} could not be archived at {failed_at.astimezone(UTC):%H:%M:%S} UTC. "
            "The backup destination may be full or unreachable. See PostgreSQL's log.",
        )
    elif waiting >= _PENDING_WAL_WARNING:
        found.add_problem(
            "yellow", f"{waiting} WAL files are not backed up yet. Check the backup destination."
        )
    found.needs_backup &= mode == "on" and not is_failing
    if (mirror := Mirror(repository.config.parent)).is_set_up:
        found.facts["copied to the other machine"] = copied = mirror.copied_at
        if copied is None or now - copied > _MIRROR_TOO_OLD:
            when = f"was {_ago(now - copied)}" if copied else "has not been made"
            found.add_problem(
                "red", f"The last copy to the other machine {when}. See logs/mirror.log."
            )
    found.facts["state"] = found.state
    return found


def _check_newest(
    found: Health, archive: timelines.Archive, timeline: int, last_wal: str | None
) -> None:
    """Check the newest backup, and that a restore reaches the primary's last archived segment."""
    newest, now = archive.backups[-1], datetime.now(UTC)
    if newest.is_damaged:
        found.add_problem(
            "red",
            "The newest backup contains damaged pages. Look for checksum errors in PostgreSQL's "
            "log, and check the database's disk.",
        )
    reasons = []
    if now - newest.ended > _TOO_OLD:
        reasons.append(f"The newest backup is {_days(now - newest.ended)} old")
    if (failure := notes.failure()) and not future.among(archive.backups):
        reasons.append(f"The last attempt to back up failed ({failure})")
    try:
        base, followed, _ = archive.way_to(max(now, newest.ended))
        if followed != timeline:
            reasons.append(
                f"A restore would follow timeline {followed}, but the primary is on {timeline}"
            )
        elif gap := archive.gap(base, timeline, last_wal):
            reasons.append(str(gap))
    except OperatorError:
        reasons.append("No backup leads to the primary's present data")
    for reason in reasons:
        found.add_problem("red", f"{reason}. Run `saferoute backup`.")
    # A new primary does not archive what the old one had left waiting. Damaged pages would be in
    # the next backup too, so they are no reason to repeat it.
    is_mendable = bool(reasons) and (not newest.is_damaged or now - newest.ended > _TOO_OLD)
    found.needs_backup = is_mendable or newest.timeline < timeline


def is_unread(archive: timelines.Archive) -> bool:
    """Return whether the nightly verification is overdue, or is dated in the future."""
    if not archive.backups:
        return False
    age = datetime.now(UTC) - (archive.verification.at or archive.backups[0].ended)
    return not -future.SKEW <= age <= _TOO_OLD


def calls_for_full(archive: timelines.Archive) -> bool:
    """Return whether the files that the next backup would build on cannot be trusted.

    An overdue verification asks for one full backup a day, or a lasting cause would fill the disk.
    """
    yesterday = datetime.now(UTC) - timedelta(days=1)
    has_new_full = any(each.kind == "full" and each.ended > yesterday for each in archive.backups)
    return bool(archive.verification.new) or (is_unread(archive) and not has_new_full)


def _check_verification(found: Health, archive: timelines.Archive) -> None:
    if new := archive.verification.new:
        found.add_problem(
            "red",
            f"The verification has found damage in {damage.listed(new)}. Check the backups' disk, "
            "and run `saferoute backup --full`.",
        )
    # `_check_dates` has the advice for backups from the future.
    found.needs_verification = is_unread(archive) and not future.among(archive.backups)
    if found.needs_verification:
        found.add_problem(
            "red", "The nightly verification of the backups is overdue. Run `saferoute backup`."
        )
    found.needs_backup |= calls_for_full(archive)


def _check_dates(found: Health, backups: Sequence[Backup]) -> None:
    if ahead := future.among(backups):
        text = f"The backup {ahead[-1].label} is dated in the future. {future.advice(backups)}."
        found.add_problem("red", text)
        found.needs_backup, found.needs_verification = future.are_dispensable(backups), False


def missing_folder(repository: Repository) -> str | None:
    """Return a sentence if the repository's folder does not exist, as after a lost mount."""
    if repository.folder is None or repository.folder.is_dir():
        return None
    return f"{repository.location} does not exist. Mount it again, or create it."


def free_bytes(repository: Repository) -> int | None:
    """Return the free space of the repository's disk, or None if it is remote or missing."""
    folder = repository.folder
    return shutil.disk_usage(folder).free if folder and folder.is_dir() else None


def full_backup_bytes(backups: Sequence[Backup], database_bytes: int) -> int:
    """Estimate the next full backup from the database's size and the last one's compression."""
    shares = [each.stored_bytes / each.database_bytes for each in backups if each.kind == "full"]
    return int(database_bytes * (shares[-1] if shares else _ASSUMED_COMPRESSION) * _MARGIN)


def _check_room(found: Health, repository: Repository) -> None:
    """Report a disk without room for two more full backups.

    pgBackRest deletes old backups only after a new one is complete, so their space does not count.
    """
    free, needed = found.facts["free bytes"], found.facts["next full backup bytes"]
    if free is None or free >= 2 * needed:
        return
    verdict = "will not fit" if free < needed else "fits, but a second one would not"
    found.add_problem(
        "red" if free < needed else "yellow",
        f"{repository.location} has {megabytes(free)} free. The next full backup needs about "
        f"{megabytes(needed)} and {verdict}. Make room, or lower SAFEROUTE_BACKUP_DAYS.",
    )


def megabytes(size: int) -> str:
    """Format a number of bytes."""
    return f"{size / 1e6:,.1f} MB"


def summary() -> str:
    """Return the backups' health in one line."""
    try:
        found = read(pgbackrest.open_repository())
    except OperatorError as error:
        return f"Backups: red, {error} (saferoute backup health)"
    newest = found.facts["newest backup ended"]
    age = f", the newest {_ago(datetime.now(UTC) - newest)}" if newest else ""
    return f"Backups: {found.state}{age} (saferoute backup health)"


def _days(age: timedelta) -> str:
    return f"{age.total_seconds() / 86400:.1f} days"


def _ago(age: timedelta) -> str:
    if age < -future.SKEW:
        return "dated in the future"
    minutes = int(age.total_seconds() / 60)
    return f"{minutes} min ago" if minutes < 120 else f"{minutes // 60} h ago"
