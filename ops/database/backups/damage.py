"""Find the damaged WAL segments and backups.

What `verify` finds is noted in the repository, so that every host knows it without a database. The
note is an annotation of the newest sound backup, and replaces all earlier notes.
"""

import json
import os
import re
import shutil
import tempfile
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from ops.database.backups.pgbackrest import STANZA, Backup, BackupError, Repository, Stored

UNNAMED = "an unnamed file"
"""Stands for an error in pgBackRest's report that names neither a backup nor a segment."""
_KEY = "verification"
_OLD_NOTE = f"archive/{STANZA}/damaged.txt"
"""The note of release 1.4, which pgBackRest 2.60 can read but not write."""
_EXIT_FILE_MISSING = 55
_DAMAGED = re.compile(
    r"/([0-9A-F]{24})-[0-9a-f]{40}|backup: (\S+), status: (?:invalid|manifest missing)"
)
"""Matches a segment in the log of `pgbackrest verify`, or a backup in its report."""
_REPORT = re.compile(r"stanza: .*(?:\n\D.*)*")
"""Matches the report, which ends where the next line of the log begins with its date."""
_UNDECODABLE = re.compile(r"CryptoError|FormatError")
_MANIFESTS = r"--filter=^[^/]+/backup\.manifest(\.copy)?$"
_MOST_NAMES = 1500
"""An annotation is an argument of a command, which Linux limits to 128 kB."""


@dataclass(frozen=True)
class Verification:
    """What the last reading of all files has found. `at` is None if there was none."""

    at: datetime | None
    damaged: frozenset[str]
    new: frozenset[str] = frozenset()
    """The damage that was found after the newest full backup."""


def verify(
    repository: Repository, on_report: Callable[[str], object], replacement: Backup | None = None
) -> Verification:
    """Read every file at low priority, pass on pgBackRest's report, and note what is damaged.

    `replacement` is a full backup that was made in place of all earlier files, so that their damage
    is not new. Raises OperatorError if the verification breaks off.
    """
    # A backup would delete expired files meanwhile, which would then count as damage.
    with repository.lock(waits=True):
        options = ("--output=text", "--verbose", "--log-level-console=info")
        # By default, pgBackRest would pause for 15 s before it reads a damaged file again.
        said = repository.run("verify", *options, "--job-retry-interval=1", is_idle=True)
        report = "".join(_REPORT.findall(said)[-1:]).strip()
        on_report(report)
        names = {segment or label for segment, label in _DAMAGED.findall(said)}
        if "status: error" in report and not names:
            names = {UNNAMED}
        # The labels of backups sort after the segments, so only the oldest segments are left out.
        kept = frozenset(sorted(names)[-_MOST_NAMES:])
        backups = repository.backups()
        before = last(repository, backups)
        known = before.damaged - before.new
        replaced = {name for name in kept if replacement and _precedes(name, replacement)}
        found = Verification(datetime.now(UTC), kept, kept - known - replaced)
        if backups:
            _note(repository, backups, found)
    return found


def last(repository: Repository, backups: Sequence[Backup]) -> Verification:
    """Return the newest note. `backups` are the repository's, oldest first."""
    places = {each.label: place for place, each in enumerate(backups)}
    notes = []
    for own_place, backup in enumerate(backups):
        if text := backup.annotations.get(_KEY):
            note = json.loads(text)
            place = places.get(note.get("newest"), own_place)
            notes.append((place, datetime.fromisoformat(note["at"]), note["old"], note["new"]))
    if not notes:
        return Verification(None, _old_note(repository))
    place, at, old, new = max(notes)
    has_later_full = any(each.kind == "full" for each in backups[place + 1 :])
    return Verification(at, frozenset(old + new), frozenset(() if has_later_full else new))


def lost(repository: Repository, backups: Iterable[Backup]) -> set[str]:
    """Return the backups that lack their manifest, or build on one that does."""
    home = f"backup/{STANZA}"
    listing = repository.run("repo-ls", "--recurse", "--output=json", _MANIFESTS, home)
    files = json.loads(listing or "{}")
    whole = {name.partition("/")[0] for name, entry in files.items() if entry.get("size")}
    return {each.label for each in backups if {each.label, *each.builds_on} - whole}


def remove_unreadable_start(repository: Repository, full: Backup) -> list[str]:
    """Delete the oldest WAL files if they hold no WAL, and return their names.

    pgBackRest verifies nothing unless it can read the first one. No restore can use such a file,
    and `full`, which has just been made, does not need it.
    """
    removed = []
    with repository.lock(waits=True):
        for segment in sorted(repository.segments(), key=lambda each: each.name):
            if not _precedes(segment.name, full) or not _holds_no_wal(repository, segment):
                break
            repository.run("repo-rm", segment.path)
            removed.append(segment.name)
    return removed


def _holds_no_wal(repository: Repository, segment: Stored) -> bool:
    """Return whether the file's bytes are at fault, and not its permissions or the network."""
    with tempfile.TemporaryDirectory() as folder:
        if os.geteuid() == 0:
            shutil.chown(folder, "postgres")
        try:
            repository.run("archive-get", "--no-archive-async", segment.name, f"{folder}/wal")
        except BackupError as error:
            return bool(_UNDECODABLE.search(str(error)))
    return False


def _precedes(name: str, full: Backup) -> bool:
    """Return whether a backup's label or a segment's name is from before a full backup."""
    return name < (full.label if "-" in name else full.first_segment)


def listed(names: Iterable[str]) -> str:
    """Name the first few of these backups and segments."""
    first, *others = sorted(names)
    return ", ".join([first, *others]) if len(others) < 3 else f"{first} and {len(others)} others"


def _note(repository: Repository, backups: Sequence[Backup], found: Verification) -> None:
    """Annotate the newest backup that is not damaged, because that needs its manifest."""
    old, new = sorted(found.damaged - found.new), sorted(found.new)
    text = json.dumps({"at": str(found.at), "old": old, "new": new, "newest": backups[-1].label})
    unusable = found.damaged | lost(repository, backups)
    bearer = ([each for each in backups if each.label not in unusable] or backups)[-1]
    repository.run("annotate", f"--set={bearer.label}", f"--annotation={_KEY}={text}")


def _old_note(repository: Repository) -> frozenset[str]:
    try:
        return frozenset(repository.run("repo-get", "--raw", _OLD_NOTE).split())
    except BackupError as error:
        if error.code != _EXIT_FILE_MISSING:
            raise
        return frozenset()
