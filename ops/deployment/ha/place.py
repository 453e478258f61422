"""The folder layout of a host.

A simulated host keeps its files under the cluster's state folder. A real host uses Debian's usual
locations, such as /etc and /var/lib.
"""

import sys
from dataclasses import dataclass
from pathlib import Path

from common.system.paths import REPOSITORY
from ops.servers.postgres import bin_directory


@dataclass(frozen=True)
class File:
    """A file to be written: its text, owner and mode."""

    text: str
    owner: str = "root"
    mode: int = 0o644


@dataclass(frozen=True)
class Place:
    """A host's folders, and the paths of the programs that are not from Debian packages."""

    etc: Path
    """The folder of the configuration files that `saferoute ha` writes."""
    data: Path
    """The folder with one data subfolder for each server program, such as etcd or Redis."""
    logs: Path
    shared: Path
    """The folder whose subfolders `keys` and `archive` need the same contents on every API host."""
    code: Path
    """The platform's source code."""
    python: Path
    """The platform's Python interpreter."""
    patroni: Path
    """The Patroni executable, in an environment that the user `postgres` can read."""
    postgres_bin: Path
    is_simulated: bool

    @property
    def backups(self) -> Path:
        """The backup repository that all hosts share. A real host mounts it at this path."""
        return self.shared / "backup" if self.is_simulated else Path("/var/lib/pgbackrest")

    @property
    def root(self) -> Path:
        """The top folder of a simulated host, which holds supervisord's files."""
        return self.etc.parent


def simulated(state: Path, name: str) -> Place:
    """Return the layout of a simulated host, under the cluster's folder `state`."""
    root = state / name
    return Place(
        etc=root / "etc",
        data=root / "data",
        logs=root / "logs",
        shared=state / "shared",
        code=REPOSITORY,
        python=Path(sys.executable),
        patroni=state / "patroni" / "bin" / "patroni",
        postgres_bin=bin_directory(),
        is_simulated=True,
    )


def real(major: int) -> Place:
    """Return the layout of a Debian host with this PostgreSQL version (see deploy/README.md)."""
    code = Path("/opt/saferoute")
    return Place(
        etc=Path("/etc/saferoute"),
        data=Path("/var/lib/saferoute"),
        logs=Path("/var/log/saferoute"),
        shared=Path("/var/lib/saferoute/shared"),
        code=code,
        python=code / ".venv" / "bin" / "python",
        patroni=code / "patroni" / "bin" / "patroni",
        postgres_bin=Path(f"/usr/lib/postgresql/{major}/bin"),
        is_simulated=False,
    )
