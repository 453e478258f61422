"""Checks of what can fill up: the disks and the leaves."""

import glob
import os
import shutil
from collections.abc import Iterator
from pathlib import Path

from common.settings import Settings, environment_file
from common.system.findings import Measurement
from ops.deployment.checklist.context import Verdicts, connect, own_profile
from ops.servers.postgres import SYSTEM_STATE

_MAKE_ROOM = "Make room (docs/how-to/troubleshoot.md#the-disk-is-nearly-full)."


def disks(values: Settings) -> Iterator[Measurement]:
    """Measure each disk of this machine on which the platform keeps files."""
    folders: dict[int, Path] = {}
    contents: dict[int, dict[str, None]] = {}
    for content, folder in _folders(values):
        if os.path.isdir(folder):  # noqa: PTH112 - Path.is_dir raises if a parent is closed to us
            device = folder.stat().st_dev
            folders.setdefault(device, folder)
            contents.setdefault(device, {})[content] = None
    for device, folder in folders.items():
        _, used, free = shutil.disk_usage(folder)
        # Leave out the blocks that are reserved for root, as `df` does. PostgreSQL cannot use them.
        capacity = max(used + free, 1)
        text = (
            f"the disk of {folder} ({', '.join(contents[device])}) is {used / capacity:.0%} full, "
            f"with {free / 1e9:,.1f} GB free"
        )
        yield Measurement("disks", str(folder), text, _MAKE_ROOM, used, capacity)


def _folders(values: Settings) -> Iterator[tuple[str, Path]]:
    """Yield what the platform may keep on this machine, and where."""
    if environment_file().is_file():
        yield "settings", environment_file().parent
    if profile := own_profile():
        yield "data", profile.servers
        yield from _database_folders(profile.servers, "*")
        if profile.destination.url.startswith("/"):
            yield "backups", Path(profile.destination.url)
        elif profile.makes_backups:  # Backups for another machine are made here first.
            yield "backups", profile.servers
    yield "data", SYSTEM_STATE  # a cluster's host
    yield from _database_folders(SYSTEM_STATE, "*/pgdata")
    yield "archives", values.archive_directory


def _database_folders(root: Path, pattern: str) -> Iterator[tuple[str, Path]]:
    """Yield where the data folders that match `pattern` keep tables, WAL and tablespaces.

    This follows links and asks no server, because a full disk may have stopped it.
    """
    for content, part in (("data", "base"), ("WAL", "pg_wal"), ("data", "pg_tblspc/*")):
        # Path.glob can raise an error if a folder is closed to us.
        for name in sorted(glob.glob(f"{pattern}/{part}", root_dir=root)):  # noqa: PTH207
            yield content, (root / name).resolve()


def leaves(_: Settings) -> Verdicts:
    """Count the leaves, compare them with the lock table, and pass on suggested regions."""
    with connect() as connection:
        yield from connection.execute("select level, says from ops.leaf_findings()").fetchall()
