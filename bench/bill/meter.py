"""Add up what the platform's backends spend on each step."""

import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager, suppress

import psycopg

from bench.harness.processes import exact_cpu_seconds

Costs = dict[str, float]
Bill = dict[str, Costs]
"""The costs of each step, by its name."""

CPU, API_CPU, WORKER_CPU = "CPU ms", "for the API", "for the worker"
COUNTS = ("transactions", "statements", "buffers", "WAL kB")
_ROLES = {"authenticator": API_CPU, "worker": WORKER_CPU}
_BACKENDS = """
select pid, usename from pg_stat_activity where datname = current_database() and usename = any(%s)
"""
_COUNTS = """
select sum(calls) filter (where toplevel), sum(calls),
    sum(shared_blks_hit + shared_blks_read) filter (where toplevel),
    sum(wal_bytes) filter (where toplevel) / 1000
from pg_stat_statements(false)
where dbid = (select oid from pg_database where datname = current_database())
    and userid <> current_user::regrole
"""


class Meter:
    """Reads the kernel's and PostgreSQL's counters over a superuser's connection."""

    def __init__(self, db: psycopg.Connection) -> None:
        self._db = db
        self.bill: Bill = defaultdict(lambda: defaultdict(float))

    @contextmanager
    def step(self, name: str, count: int) -> Iterator[Costs]:
        """Add the costs of the block, divided by `count`, to the step of this name."""
        costs, counts, cpu = self.bill[name], self._counts(), self._cpu_ms()
        yield costs
        time.sleep(0.002)  # The kernel adds a process's last time slice when it sleeps.
        for (pid, role), ms in self._cpu_ms().items():
            for key in (CPU, _ROLES[role]):
                costs[key] += (ms - cpu.get((pid, role), 0)) / count
        for key, after, before in zip(COUNTS, self._counts(), counts, strict=True):
            costs[key] += (after - before) / count

    def _counts(self) -> list[float]:
        [row] = self._db.execute(_COUNTS)
        return [float(value or 0) for value in row]

    def _cpu_ms(self) -> dict[tuple[int, str], float]:
        used = {}
        for pid, role in self._db.execute(_BACKENDS, [list(_ROLES)]):
            with suppress(OSError):  # The backend has just ended.
                used[pid, role] = exact_cpu_seconds(pid) * 1000
        return used
