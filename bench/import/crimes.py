"""`python -m bench.import.crimes [ROUNDS [ROWS]]`: what the import of a large crime file costs."""

import sys
import time
from concurrent.futures import ProcessPoolExecutor, wait
from multiprocessing import get_context
from pathlib import Path
from statistics import median

from bench.harness.cities import load_map
from bench.harness.figures import seconds_of
from bench.harness.postgres import bench_server
from bench.harness.processes import megabytes, temporary_folder
from bench.report import Result, update_result

from .run import ROWS, import_crimes, write_crimes

MEASURES = {
    "cpu": ("CPU of the command and PostgreSQL", "s"),
    "wall": ("time", "s"),
    "python_mb": ("peak memory of the command", "MB"),
    "session_mb": ("peak private memory of its session", "MB"),
}
_SESSIONS = "select pid from pg_stat_activity where application_name = 'saferoute import'"


def timed_import(conninfo: str, crimes: Path) -> dict[str, float]:
    """Import the file. Run this in a new process, whose peak memory is then the import's."""
    cpu = time.process_time()
    return {
        "wall": seconds_of(import_crimes, conninfo, crimes),
        "cpu": time.process_time() - cpu,
        "python_mb": megabytes("self", "VmHWM"),
    }


def one_round(crimes: Path) -> dict[str, float]:
    """Import the file into Porto on a new server, and return the figures of MEASURES."""
    # Autovacuum would run during some rounds and not others, and distort the CPU time.
    with bench_server({"autovacuum": "off"}) as server:
        load_map(server.owner, "Porto")
        before, peak = server.cpu_of_ended_sessions(), 0.0
        with server.connect() as db, ProcessPoolExecutor(1, get_context("spawn")) as command:
            importing = command.submit(timed_import, server.owner, crimes)
            while wait([importing], timeout=0.25).not_done:
                peak = max([peak, *(megabytes(pid, "RssAnon") for (pid,) in db.execute(_SESSIONS))])
            figures = importing.result()
            figures["cpu"] += server.cpu_of_ended_sessions() - before
    return figures | {"session_mb": peak}


def main(rounds: int = 3, rows: int = ROWS) -> None:
    """Record the median of each figure."""
    with temporary_folder() as folder:
        write_crimes(folder / "crimes.csv", rows)
        found = [one_round(folder / "crimes.csv") for _ in range(rounds)]
    results = [
        Result(f"{rows:,} crimes: {what}", median(each[key] for each in found), unit, rounds=rounds)
        for key, (what, unit) in MEASURES.items()
    ]
    update_result(Path(__file__).parent, "Import of a large crime file", results)


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
