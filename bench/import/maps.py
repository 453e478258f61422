"""`python -m bench.import.maps FILE [ROUNDS]`: what a map's import costs, against osm2pgsql."""

import os
import subprocess
import sys
import tempfile
import time
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

import psutil

from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import megabytes
from bench.report import Result, update_result
from common.system.paths import REPOSITORY

CUT = """
import pathlib, sys, ops.command
from ops.loading.feeds.cutting import cut
cut(pathlib.Path(sys.argv[1]), (-180, -90, 180, 90), pathlib.Path(sys.argv[2]))
"""
IMPORT = """
import pathlib, sys, ops.command
from ops.loading.streets.command import load
load(sys.argv[1], pathlib.Path(sys.argv[2]), "City")
"""
SIZES = """
select pg_database_size(current_database()) / 1e6::float8,
    (pg_current_wal_lsn() - '0/0') / 1e6::float8, (select count(*) from core.road_edges)
"""


@dataclass(frozen=True)
class Cost:
    """The sums over a command, its subprocesses and its database sessions."""

    cpu_s: float
    peak_mb: float


def measure(server: BenchServer, *command: str) -> Cost:
    """Run a command. Sample its resident memory, and the private memory of its sessions."""
    postmaster = server.postmaster
    others = set(postmaster.children())
    before, peak = sum(os.times()[2:4]) + server.cpu_of_ended_sessions(), 0.0
    with psutil.Popen(command, cwd=REPOSITORY) as process:
        while process.poll() is None:
            with suppress(psutil.NoSuchProcess):
                ours = sum(megabytes(each.pid, "VmRSS") for each in (process, *process.children()))
                sessions = set(postmaster.children()) - others
                peak = max(peak, ours + sum(megabytes(each.pid, "RssAnon") for each in sessions))
            time.sleep(0.2)
    if process.returncode:
        raise subprocess.CalledProcessError(process.returncode, command[0])
    return Cost(sum(os.times()[2:4]) + server.cpu_of_ended_sessions() - before, peak)


def one_round(file: Path) -> list[Result]:
    """Cut and import the file on a new server, and then let osm2pgsql import it there."""
    with (
        bench_server({"autovacuum": "off", "shared_buffers": "256MB"}) as server,
        server.connect() as connection,
        tempfile.TemporaryDirectory() as folder,
    ):
        cutting = measure(server, sys.executable, "-c", CUT, str(file), f"{folder}/city.osm.pbf")
        importing = (sys.executable, "-c", IMPORT, server.owner, str(file))
        [(empty_mb, old_wal_mb, _)] = connection.execute(SIZES)
        ours = measure(server, *importing)
        [(full_mb, wal_mb, edges)] = connection.execute(SIZES)
        again = measure(server, *importing)
        peer = measure(server, "osm2pgsql", "--log-level=error", "-d", server.conninfo(), str(file))
    name, against = f"map of {edges:,} edges", "osm2pgsql"
    return [
        Result(f"{name}: file", file.stat().st_size / 1e6, "MB"),
        Result(f"{name}: CPU", ours.cpu_s, "s", against, ours.cpu_s / peer.cpu_s, "<= 4"),
        Result(f"{name}: CPU of osm2pgsql", peer.cpu_s, "s"),
        Result(f"{name}: peak memory", ours.peak_mb, "MB", goal="<= 1200"),
        Result(f"{name}: tables and indexes", full_mb - empty_mb, "MB"),
        Result(f"{name}: WAL", wal_mb - old_wal_mb, "MB"),
        Result(f"{name}: CPU if it is unchanged", again.cpu_s, "s"),
        Result(f"{name}: CPU of cutting", cutting.cpu_s, "s"),
        Result(f"{name}: peak memory of cutting", cutting.peak_mb, "MB", goal="<= 300"),
    ]


def main(file: Path, rounds: int = 3) -> None:
    """Record the median round of each figure."""
    results = [
        replace(sorted(same, key=lambda r: r.ratio or r.value)[rounds // 2], rounds=rounds)
        for same in zip(*(one_round(file) for _ in range(rounds)), strict=True)
    ]
    update_result(Path(__file__).parent, "What a map costs", results)


if __name__ == "__main__":
    main(Path(sys.argv[1]).resolve(), *map(int, sys.argv[2:]))
