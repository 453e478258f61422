"""Estimate the memory, disk and time of an import, and refuse one that the machine cannot hold.

The rates come from the table of sizes in docs/how-to/add-a-city.md.
"""

import math
import os
import shutil
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

import psycopg
from typer import echo

from common.system.memory import free_memory, total_memory
from ops.shared import priority
from ops.shared.errors import OperatorError

_ALREADY_HELD = 100e6
"""The part of an estimate's memory that the command has taken by the time it checks."""
_BYTES_PER_STREET = 260
"""The size of a map with all tags for each way tagged `highway`, as in central Helsinki."""
_NOTICEABLE_S = 30
_EDGES_PER_CRIME = 500
EDGES_PER_UPDATE = 50
"""The edges that one crime of a small update rewrites. Its effect on the others is deferred."""
_EDGES = """
select count(*) from (
    select from core.road_edges
    where city_id = (select city_id from core.cities where name = core.city_name(%s))
    limit %s
) as e
"""
_LOCAL_STANDBYS = """
select count(*) from pg_stat_replication inner join ops.standbys() using (pid)
where client_port = -1 or client_addr in ('127.0.0.1', '::1', inet_server_addr())
"""


@dataclass(frozen=True)
class Needs:
    """The memory, disk and CPU time that an import needs. Sizes are in bytes."""

    what: str
    memory: float
    tables: float
    """The growth of each copy of the database."""
    transient: float
    """WAL and temporary files."""
    cpu_s: float
    download: float = 0

    def without_writing(self) -> Needs:
        """Return the needs of a run that stores nothing."""
        return replace(self, tables=0, transient=0)


def of_map(pbf_bytes: float, streets: float, *, has_risk: bool = False) -> Needs:
    """Estimate a map from its size as PBF and its number of ways tagged `highway`.

    The size alone says little: six maps had 26 to 112 bytes for each edge, but 1.8 to 2.4 edges
    for each such way. `has_risk` adds the work of calculating the risk for the new streets.
    """
    rated = 2.4 * streets if has_risk else 0
    return Needs(
        "the map",
        memory=250e6 + 900 * streets + 2 * pbf_bytes,
        tables=2450 * streets + 5.5 * pbf_bytes + 600 * rated,
        transient=4800 * streets + 12 * pbf_bytes + 1400 * rated,
        cpu_s=7e-4 * streets + 7e-6 * pbf_bytes + 8e-5 * rated,
    )


def of_download(pbf_bytes: float, extract_bytes: float) -> Needs:
    """Estimate a map that has yet to be cut out of an extract."""
    city = of_map(pbf_bytes, pbf_bytes / _BYTES_PER_STREET)
    cutting_s = 1.2e-6 * extract_bytes + 2e-6 * pbf_bytes
    return replace(city, cpu_s=city.cpu_s + cutting_s, download=extract_bytes + pbf_bytes)


def of_crimes(rows: int, stored: int = 0, edges: int | None = None) -> Needs:
    """Estimate an import of this many crimes, of which `stored` are in the database already.

    `edges` is the size of the city's map. If it is not known yet, it is guessed from the crimes.
    """
    new = max(0, rows - stored)
    reached = new * (_EDGES_PER_CRIME if new > stored / 100 else EDGES_PER_UPDATE)
    rated = min(1.5 * rows if edges is None else edges, reached)
    return Needs(
        "the crimes",
        memory=200e6 + 250 * min(rows, 1e6) + 150 * rated,
        tables=1200 * new + 600 * rated,
        transient=600 * rows + 1500 * new + 1400 * rated,
        cpu_s=1e-4 * rows + 5e-5 * new + 8e-5 * rated,
        download=200 * rows,
    )


def edges_of(connection: psycopg.Connection, city: str, most: int | None = None) -> int:
    """Return the number of edges in a city's map, counting no further than `most`."""
    [(edges,)] = connection.execute(_EDGES, [city, most])
    return int(edges)


def check_crimes(
    connection: psycopg.Connection, needs: Needs, downloads: Path | None = None
) -> None:
    """Like `require`, but first print the estimate if the import takes a noticeable time."""
    if needs.cpu_s >= _NOTICEABLE_S:
        echo(describe(connection, needs))
    require(connection, needs, downloads)


def describe(connection: psycopg.Connection, needs: Needs) -> str:
    """Return the estimate as a line for the operator."""
    disk = _database_bytes(connection, needs) + needs.download
    unseen = "" if database_folder(connection) else " The database's disk cannot be checked here."
    return (
        f"Estimate for {needs.what}: {_size(needs.memory)} of memory, {_size(disk)} of disk and "
        f"{math.ceil(needs.cpu_s / 60)} min of CPU.{unseen}"
    )


def require(connection: psycopg.Connection, needs: Needs, downloads: Path | None = None) -> None:
    """Raise OperatorError if the memory, the database's disk or that of `downloads` is too full."""
    if needs.memory > (free := min(free_memory() + _ALREADY_HELD, total_memory())):
        raise OperatorError(
            f"importing {needs.what} needs about {_size(needs.memory)} of memory, but only "
            f"{_size(free)} are available, so nothing was changed. Add memory, or import less"
        )
    by_device: dict[int, float] = {}
    for folder, size, remedy in (
        (downloads, needs.download, "Free some space, or name another folder in TMPDIR"),
        (database_folder(connection), _database_bytes(connection, needs), "Free some space"),
    ):
        if folder is None:
            continue
        device = folder.stat().st_dev
        by_device[device] = total = by_device.get(device, 0) + size
        if total > (free := shutil.disk_usage(folder).free):
            raise OperatorError(
                f"importing {needs.what} needs about {_size(total)} on the disk of {folder}, but "
                f"only {_size(free)} are free, so nothing was changed. {remedy}"
            )


def database_folder(connection: psycopg.Connection) -> Path | None:
    """Return the server's data directory, or its nearest parent that we may see.

    Return None if the server is not visible on this machine. The path comes from the postmaster's
    command line, because the owner may not read the setting `data_directory`.
    """
    with suppress(OSError, ValueError):
        if priority.is_local(connection):
            stat = Path(f"/proc/{connection.info.backend_pid}/stat").read_text()
            postmaster = stat.rpartition(")")[2].split()[1]
            words = Path(f"/proc/{postmaster}/cmdline").read_text().split("\0")
            if (data := Path(words[words.index("-D") + 1])).is_absolute():
                return next(path for path in (data, *data.parents) if os.access(path, os.F_OK))
    return None


def _database_bytes(connection: psycopg.Connection, needs: Needs) -> float:
    """Return the space on the primary's machine, where standbys are taken to share its disk."""
    [(standbys,)] = connection.execute(_LOCAL_STANDBYS)
    return float(needs.tables * (1 + standbys) + needs.transient)


def _size(size: float) -> str:
    if size < 1e6:
        return f"{math.ceil(size / 1e3)} kB"
    return f"{size / 1e9:,.1f} GB" if size >= 1e9 else f"{math.ceil(size / 1e6)} MB"
