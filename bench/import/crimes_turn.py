"""Run and measure one import for `crimes.py`, and print the figures as JSON.

PYTHONPATH selects the checkout whose code is measured.
"""

import json
import re
import sys
import time
from concurrent.futures import ProcessPoolExecutor, wait
from importlib import import_module
from multiprocessing import get_context
from pathlib import Path

import psycopg

from bench.cluster import bench_server

try:
    from ops.streets import command as osm  # before 1.0
except ImportError:
    from ops.loading.streets import command as osm

run = import_module("bench.import.run")


def timed_import(conninfo: str, crimes: Path) -> dict[str, float]:
    began, cpu = time.monotonic(), time.process_time()
    run.import_crimes(conninfo, crimes)
    return {
        "wall": time.monotonic() - began,
        "cpu": time.process_time() - cpu,
        "python_mb": megabytes("self", "VmHWM"),
    }


def megabytes(process: int | str, field: str) -> float:
    try:
        found = re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{process}/status").read_text())
    except OSError:  # The process has just exited.
        return 0
    return int(found[1]) / 1000 if found else 0


def main(streets: str, crimes: str, options: str) -> None:
    sessions = "select pid from pg_stat_activity where application_name = 'saferoute import'"
    # Autovacuum would run during some turns and not others, and distort the CPU time.
    with bench_server({**json.loads(options), "autovacuum": "off"}) as server:
        osm.load(run.owner(server), Path(streets), "Porto")
        time.sleep(run.SETTLE_SECONDS)
        before, peak = run.reaped(server), 0.0
        with (
            psycopg.connect(server.conninfo(), autocommit=True) as watcher,
            ProcessPoolExecutor(1, get_context("spawn")) as command,
        ):
            importing = command.submit(timed_import, run.owner(server), Path(crimes))
            while wait([importing], timeout=0.25).not_done:
                peak = max(
                    [peak, *(megabytes(pid, "RssAnon") for (pid,) in watcher.execute(sessions))]
                )
            figures = importing.result()
            time.sleep(run.SETTLE_SECONDS)
            figures["cpu"] += run.reaped(server) - before
    print(json.dumps({**figures, "session_mb": peak}))


if __name__ == "__main__":
    main(*sys.argv[1:])
