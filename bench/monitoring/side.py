"""Measure one commit's monitoring. `run.py` copies this module into the clone of the other commit.

It prints an hour's database CPU by part, and the time of `saferoute check`, for each line of input.
"""

import json
import subprocess
import sys
import time
from collections.abc import Sequence
from socket import gethostname

from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import exact_cpu_seconds
from bench.harness.servers import bench_redis, settings_for
from bench.towns import data

TOWNS = {"one town": 1, "100 towns": 100}
CHECK_S = "check"
_REPEATS = 20
_FIGURES = [
    f"tasks.{name}()"
    for name in (
        *("queue_state", "outside_state", "unreached_alerts"),
        *("overdue_work", "self_test", "vacuum_holders"),
    )
]
_REDIS = [{"subject": "Redis memory", "text": "x", "used": 1, "capacity": 9}]
_READING = json.dumps([{"probe": "Redis nodes", "every_s": 15, "findings": _REDIS}])
_PROGRAMS = 11
_SLOW_IN_1_5 = (
    *("schema", "own changes", "server log", "backups", "retention"),
    *("crime data", "maps", "emergency", "pages"),
)


class Site:
    """One database, and the settings with which `saferoute check` reaches it."""

    def __init__(self, server: BenchServer, name: str, settings: dict[str, str]) -> None:
        self._server, self._name, self._settings = server, name, settings

    def hour(self) -> dict[str, float]:
        """Return the CPU seconds of each part, as its cost times its runs in an hour."""
        with self._server.connect(dbname=self._name) as db:
            has_verdict = db.execute("select to_regproc('ops.verdict')").fetchone() != (None,)
        whole_cpu, whole_s = self._check()
        parts = {"metrics": 240 * self._calls(_FIGURES), "slow probes": whole_cpu, CHECK_S: whole_s}
        return parts | (self._with_verdict() if has_verdict else self._in_1_5())

    def _with_verdict(self) -> dict[str, float]:
        beat = "tasks.note_heartbeat('a', 'api-1', 'api', null, false)"
        return {
            "Redis": 240 * self._calls([f"tasks.note_readings('{gethostname()}', '{_READING}')"]),
            "quick probes": 11 * self._check("--scheduled")[0],
            "verdict": 210 * self._calls(["tasks.verdict(true)"])
            + 30 * self._calls(["tasks.verdict(false)"]),
            "e-mail": 60 * self._calls(["tasks.find_concern_news()"]),
            "heartbeats": 600 * _PROGRAMS * self._calls([beat]),
        }

    def _in_1_5(self) -> dict[str, float]:
        """The metrics ran `check` 30 times an hour and the e-mails 6 times, each once in full."""
        quick = self._check("--json", *(f"--skip={name}" for name in _SLOW_IN_1_5))[0]
        return {
            "quick probes": 34 * quick + self._check()[0],
            "e-mail": 60 * self._calls(["tasks.note_concerns('a', null)"]),
        }

    def _calls(self, calls: Sequence[str]) -> float:
        """Return the CPU seconds of these calls on a worker's warm connection."""
        with self._server.connect("worker", self._name) as db:
            used = []
            for _ in range(2):
                for call in list(calls) * _REPEATS:
                    db.execute(f"select {call}".encode())
                time.sleep(0.002)  # The kernel adds a process's last time slice when it sleeps.
                used.append(exact_cpu_seconds(db.info.backend_pid))
        return (used[1] - used[0]) / _REPEATS

    def _check(self, *options: str) -> tuple[float, float]:
        """Run `saferoute check`, and return the database's CPU seconds and the elapsed seconds."""
        command = [sys.executable, "-c", "from ops.command import main; main()", "check", *options]
        before, begun = self._server.cpu_of_ended_sessions(), time.monotonic()
        done = subprocess.run(command, env=self._settings, capture_output=True, check=False)
        elapsed_s = time.monotonic() - begun
        if done.returncode > 1 or b"Traceback" in done.stderr:
            sys.exit(done.stderr.decode())
        return self._server.cpu_of_ended_sessions() - before, elapsed_s


def main() -> None:
    """Build the databases, and measure one round for each line of input."""
    with bench_server({"fsync": "off", "autovacuum": "off"}) as server, bench_redis() as redis:
        sites = {}
        for title, towns in TOWNS.items():
            name = f"towns_{towns}"
            data.build(server, name, towns, has_fine_regions=False)
            sites[title] = Site(server, name, settings_for(server, redis, database=name))
        print("ready", flush=True)
        for _ in sys.stdin:
            print(json.dumps({title: site.hour() for title, site in sites.items()}), flush=True)


if __name__ == "__main__":
    main()
