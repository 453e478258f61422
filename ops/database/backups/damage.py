"""Find the damaged WAL segments and backups.

What `verify` finds is noted in the repository, so that every host knows it without a database.
"""

import re
from collections.abc import Iterable

from ops.database.backups.pgbackrest import STANZA, Backup, BackupError, Repository

_NOTE = f"archive/{STANZA}/damaged.txt"
_EXIT_FILE_MISSING = 55
_DAMAGED = re.compile(
    r"/([0-9A-F]{24})-[0-9a-f]{40}|backup: (\S+), status: (?:invalid|manifest missing)"
)
"""Matches a segment in the log of `pgbackrest verify`, or a backup in its report."""
_REPORT = re.compile(r"stanza: .*(?:\n\D.*)*")
"""Matches the report, which ends where the next line of the log begins with its date."""


def verify(repository: Repository) -> str:
    """Read every file, note the damaged ones, and return pgBackRest's report."""
    said = repository.run("verify", "--output=text", "--verbose", "--log-level-console=info")
    names = {segment or label for segment, label in _DAMAGED.findall(said)}
    if names != _noted(repository):
        repository.run("repo-put", "--raw", _NOTE, stdin="\n".join(sorted(names)))
    return "".join(_REPORT.findall(said)[-1:]).strip()


def known(repository: Repository, backups: Iterable[Backup]) -> set[str]:
    """Return the names that `verify` has noted, and those of the backups that lack a folder."""
    folders = set(repository.run("repo-ls", f"backup/{STANZA}").split())
    lost = {each.label for each in backups if {each.label, *each.builds_on} - folders}
    return lost | _noted(repository)


def _noted(repository: Repository) -> set[str]:
    try:
        return set(repository.run("repo-get", "--raw", _NOTE).split())
    except BackupError as error:
        if error.code != _EXIT_FILE_MISSING:
            raise
        return set()
