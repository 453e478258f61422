"""Backups that are dated in the future, because they were made while the clock was ahead.

pgBackRest refuses a backup whose label is not later than all others, so they must make way.
"""

import shutil
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

import typer

from ops.database.backups.pgbackrest import STANZA, Backup, Repository
from ops.shared.errors import OperatorError

SKEW = timedelta(minutes=1)
"""The clocks of a cluster's hosts may differ by this much."""
_ASIDE = "aside."


def among(backups: Sequence[Backup]) -> list[Backup]:
    """Return the backups that are dated in the future."""
    latest = datetime.now(UTC) + SKEW
    return [each for each in backups if each.ended > latest]


def are_dispensable(backups: Sequence[Backup]) -> bool:
    """Return whether an earlier full backup remains, from which the WAL leads to the same data.

    If none does, it may be today's date that is wrong.
    """
    ahead = among(backups)
    return any(each.kind == "full" and each not in ahead for each in backups)


def advice(backups: Sequence[Backup]) -> str:
    """Return what an operator can do about the future backups among these."""
    if are_dispensable(backups):
        return "Check this machine's clock. If it is right, run `saferoute backup --full`"
    return (
        "This machine's clock is probably behind, so correct it. If it is right, move all files "
        "of the backup repository elsewhere, and then run `saferoute backup`"
    )


def protect(backups: Sequence[Backup]) -> None:
    """Raise OperatorError if a new backup would have to replace the only ones that exist."""
    if among(backups) and not are_dispensable(backups):
        raise OperatorError(
            "Every full backup is dated in the future, so none was made or deleted. "
            f"{advice(backups)}."
        )


@contextmanager
def replaced(repository: Repository, backups: Sequence[Backup]) -> Iterator[None]:
    """Take the future backups out of the repository, while the block makes a full one.

    In a folder, they are put back if the block fails. Other stores cannot rename files.
    """
    paths = [path for each in among(backups) for path in _paths(repository, each)]
    if repository.folder is None:
        for path in paths:
            repository.run("repo-rm", "--recurse", path)
        _report_deleted(backups)
        yield
        return
    files = [file for path in paths if (file := repository.folder / path).exists()]
    for file in files:
        file.rename(_aside(file))
    try:
        yield
    except BaseException:
        for file in files:
            _aside(file).rename(file)
        raise
    # This also finds what a killed run has left.
    home = repository.folder / "backup" / STANZA
    for folder in home.glob(f"{_ASIDE}*"):
        shutil.rmtree(folder)
    for file in home.glob(f"backup.history/*/{_ASIDE}*"):
        file.unlink()
    _report_deleted(backups)


def _report_deleted(backups: Sequence[Backup]) -> None:
    for each in among(backups):
        typer.echo(f"The backup {each.label} was dated in the future, and has been deleted.")


def _paths(repository: Repository, backup: Backup) -> list[str]:
    """Return a backup's folder, and the copy of its manifest in pgBackRest's history."""
    year = f"backup/{STANZA}/backup.history/{backup.label[:4]}"
    names = repository.run("repo-ls", year).split()
    history = [f"{year}/{name}" for name in names if name.startswith(f"{backup.label}.")]
    return [f"backup/{STANZA}/{backup.label}", *history]


def _aside(file: Path) -> Path:
    return file.with_name(_ASIDE + file.name)
