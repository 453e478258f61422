"""Take the readings of the backups. The database judges them, in `ops.backup_findings`."""

import shutil
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

import psycopg
from psycopg.types.json import Jsonb

from common.settings import settings
from ops.database.backups import damage, future, notes, passphrase, pgbackrest, timelines
from ops.database.backups.destination import Mirror
from ops.database.backups.pgbackrest import Backup, Repository
from ops.shared.errors import OperatorError

_PRIMARY = """
select a.last_archived_time, substring(a.last_archived_wal from '^[0-9A-F]{24}$'),
    (select count(*) from pg_ls_archive_statusdir() where name like '%.ready'),
    (select system_identifier from pg_control_system()),
    pg_walfile_name(pg_current_wal_lsn()),
    (select sum(pg_database_size(oid))::bigint from pg_database)
from pg_stat_archiver as a
"""
_FINDINGS = """
select state, concat_ws(' ', says, remedy) from ops.backup_findings
order by core.severity(state) desc, place
"""
_ASSUMED_COMPRESSION = 0.5
"""The size of a full backup as a share of the database's size, until there is one to measure."""
_MARGIN = 1.2


@dataclass(frozen=True)
class Health:
    """The database's verdict: a state, one sentence for each problem, and the values to display."""

    state: str
    problems: list[str]
    facts: dict[str, Any]


def read(repository: Repository) -> Health:
    """Record new readings, and return the verdict. Raises OperatorError if there can be none."""
    facts = record(repository)
    with psycopg.connect(settings().admin_conninfo) as connection:
        try:
            findings = connection.execute(_FINDINGS).fetchall()
        except psycopg.errors.UndefinedTable:
            raise OperatorError("The schema is old. Run `saferoute migrate`.") from None
    state = findings[0][0] if findings else "green"
    return Health(state, [sentence for _, sentence in findings], {"state": state, **facts})


def record(repository: Repository) -> dict[str, Any]:
    """Record the readings of the repository and of WAL archiving, and return values to display.

    A repository that cannot be read is a reading too, and gives no values.
    """
    try:
        readings, facts = _measure(repository)
    except (OperatorError, OSError) as error:
        readings, facts = {"faults": Jsonb({"unreadable": str(error).rstrip(".")})}, {}
    notes.write(read_at="now", **readings)
    return facts


def _measure(repository: Repository) -> tuple[dict[str, Any], dict[str, Any]]:
    """Return the columns of `core.last_backup`, and the values to display."""
    # Ask the primary first, so that the listing has every segment that it calls archived.
    with psycopg.connect(settings().admin_conninfo) as connection:
        ((last_at, last_wal, waiting, identifier, segment, size),) = connection.execute(_PRIMARY)
    archive, timeline = timelines.read(repository), int(segment[:8], 16)
    faults = _unusable(repository, archive, identifier, timeline) or _faults(
        archive, timeline, last_wal
    )
    if passphrase.mismatch(repository):
        faults["passphrase"] = str(repository.config)
    ends = [each.ended for each in archive.backups]
    full_ends = [each.ended for each in archive.backups if each.kind == "full"]
    readings: dict[str, Any] = {
        "faults": Jsonb(faults),
        "full_ended_at": max(full_ends, default=None),
        "verified_at": archive.verification.at or min(ends, default=None),
        "place": repository.location,
        "free_bytes": free_bytes(repository),
        "full_bytes": full_backup_bytes(archive.backups, size),
        "waiting_wal_files": waiting,
        "mirrored_at": None,
    }
    if ends:  # A restore takes these back too, and an older release noted no timeline.
        readings |= {"ended_at": ends[-1], "timeline": archive.backups[-1].timeline}
    facts = {
        "backups": len(ends),
        "newest backup ended": max(ends, default=None),
        "restorable from": min(ends, default=None),
        "verified": archive.verification.at,
        "damaged files": len(archive.verification.damaged),
        "WAL archived last": last_at,
        "WAL files that wait": waiting,
        "free bytes": readings["free_bytes"],
        "next full backup bytes": readings["full_bytes"],
    }
    if (mirror := Mirror(repository.config.parent)).is_set_up:
        facts["copied to the other machine"] = mirror.copied_at
        readings["mirrored_at"] = mirror.copied_at or "-infinity"
    return readings, facts


def _unusable(
    repository: Repository, archive: timelines.Archive, identifier: int, timeline: int
) -> dict[str, str]:
    """Return the fault that leaves this database without any backup of its own, if there is one."""
    if missing_folder(repository):
        return {"missing_folder": repository.location}
    owners = repository.owners()
    is_ours = bool(owners) and owners[-1].identifier == identifier % 2**64
    if not archive.backups and not repository.backups():
        return {"no_backup" if is_ours else "unprepared": repository.location}
    if not is_ours:
        return {"other_database": repository.location}
    if not archive.backups:
        return {"all_damaged": repository.location}
    return {"shared": repository.location} if archive.backups[-1].timeline > timeline else {}


def _faults(archive: timelines.Archive, timeline: int, last_wal: str | None) -> dict[str, str]:
    """Return the faults of backups that belong to this database, each with its detail."""
    faults = {}
    if archive.backups[-1].is_damaged:
        faults["damaged_pages"] = archive.backups[-1].label
    if gap := _gap(archive, timeline, last_wal):
        faults["gap"] = gap
    if archive.verification.new:
        faults["new_damage"] = damage.listed(archive.verification.new)
    if ahead := future.among(archive.backups):
        kind = "future" if future.are_dispensable(archive.backups) else "all_future"
        faults[kind] = ahead[-1].label
    return faults


def _gap(archive: timelines.Archive, timeline: int, last_wal: str | None) -> str | None:
    """Say why a restore would not reach the primary's last archived segment, if it would not."""
    try:
        base, followed, _ = archive.way_to(max(datetime.now(UTC), archive.backups[-1].ended))
    except OperatorError:
        return "No backup leads to the primary's present data"
    if followed != timeline:
        return f"A restore would follow timeline {followed}, but the primary is on {timeline}"
    gap = archive.gap(base, timeline, last_wal)
    return str(gap) if gap else None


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


def megabytes(size: int) -> str:
    """Format a number of bytes."""
    return f"{size / 1e6:,.1f} MB"


def summary() -> str:
    """Return the backups' health in one line."""
    try:
        found = read(pgbackrest.open_repository())
    except OperatorError as error:
        return f"Backups: red, {error} (saferoute backup health)"
    newest = found.facts.get("newest backup ended")
    age = f", the newest {_ago(datetime.now(UTC) - newest)}" if newest else ""
    return f"Backups: {found.state}{age} (saferoute backup health)"


def _ago(age: timedelta) -> str:
    if age < -future.SKEW:
        return "dated in the future"
    minutes = int(age.total_seconds() / 60)
    return f"{minutes} min ago" if minutes < 120 else f"{minutes // 60} h ago"
