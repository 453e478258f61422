"""Find the damaged WAL segments and backups.

What `verify` finds is noted in the repository, so that every host knows it without a database. The
note is an annotation of the newest backup, and the newest note replaces all earlier ones.
"""

import json
import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from ops.database.backups.pgbackrest import STANZA, Backup, BackupError, Repository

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
_MOST_NAMES = 1500
"""An annotation is an argument of a command, which Linux limits to 128 kB."""


@dataclass(frozen=True)
class Verification:
    """What the last reading of all files has found. `at` is None if there was none."""

    at: datetime | None
    damaged: frozenset[str]
    new: frozenset[str] = frozenset()
    """The damage that was found after the newest full backup."""


def verify(repository: Repository, on_report: Callable[[str], object]) -> Verification:
    """Read every file at low priority, pass on pgBackRest's report, and note what is damaged."""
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
        found = Verification(datetime.now(UTC), kept, kept - (before.damaged - before.new))
        if backups:
            _note(repository, backups[-1], found)
    return found


def last(repository: Repository, backups: Sequence[Backup]) -> Verification:
    """Return the newest note. `backups` are the repository's, oldest first."""
    has_later_full = False
    for backup in reversed(backups):
        if text := backup.annotations.get(_KEY):
            note = json.loads(text)
            at, damaged = datetime.fromisoformat(note["at"]), frozenset(note["old"] + note["new"])
            return Verification(at, damaged, frozenset(() if has_later_full else note["new"]))
        has_later_full |= backup.kind == "full"
    return Verification(None, _old_note(repository))


def lost(repository: Repository, backups: Iterable[Backup]) -> set[str]:
    """Return the backups that lack their own folder, or one that they build on."""
    folders = set(repository.run("repo-ls", f"backup/{STANZA}").split())
    return {each.label for each in backups if {each.label, *each.builds_on} - folders}


def listed(names: Iterable[str]) -> str:
    """Name the first few of these backups and segments."""
    first, *others = sorted(names)
    return ", ".join([first, *others]) if len(others) < 3 else f"{first} and {len(others)} others"


def _note(repository: Repository, backup: Backup, found: Verification) -> None:
    old, new = sorted(found.damaged - found.new), sorted(found.new)
    text = json.dumps({"at": str(found.at), "old": old, "new": new})
    repository.run("annotate", f"--set={backup.label}", f"--annotation={_KEY}={text}")


def _old_note(repository: Repository) -> frozenset[str]:
    try:
        return frozenset(repository.run("repo-get", "--raw", _OLD_NOTE).split())
    except BackupError as error:
        if error.code != _EXIT_FILE_MISSING:
            raise
        return frozenset()
