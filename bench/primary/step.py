"""One step of load on the primary, in a process of its own, so that it can run an older commit.

The process reads a pickled server and `Order` from its standard input, and prints JSON.
"""

import asyncio
import gc
import itertools
import json
import pickle
import random
import subprocess
import sys
import time
from collections import Counter
from collections.abc import AsyncIterator, Iterator, Mapping
from contextlib import asynccontextmanager, contextmanager, suppress
from dataclasses import asdict, dataclass, field
from pathlib import Path

import asyncpg
import psutil
import uvloop

from api.backend import Backend
from api.shared.alarm_lane import LaneSettings
from api.shared.metrics import GROUP_SIZES
from bench.capacity import attribution, forecast
from bench.harness import year
from bench.harness.figures import percentile
from bench.harness.measured import Measured
from bench.harness.platform import stand_ins
from bench.harness.postgres import BenchServer
from bench.harness.processes import PYTHON, SAFEROUTE, Process, started
from bench.harness.servers import SECRET, settings_for
from bench.primary.data import Rates, Town
from bench.primary.load import Load
from bench.report import Result
from common.settings import Settings
from common.system.paths import REPOSITORY
from ops.plan import model
from ops.servers.waiting import wait
from tests.support import aged
from tests.support.ports import free_port

_SOS_P99_MS, _SWEEP_DELAY_S = 250, 5
_CONNECTIONS = 6
"""The pool of each API process, as on a public server with two cores."""

_SPREAD_CHECKS = """
update core.watches set next_look_at = now() + interval '10 s' + random() * interval '15 s'
where next_look_at is not null
"""
_POLLING = "select from pg_stat_activity where wait_event = 'PgSleep'"
_SWEEP_DELAY = "select date_part('epoch', now() - min(next_look_at)) from core.watches"
_POSITIONS = "select count(*) from core.journey_points where recorded_at > to_timestamp($1)"
_COUNTERS = """
select (pg_current_wal_lsn() - '0/0')::float8 as wal, archived_count, failed_count,
    pg_stat_get_autovacuum_count('core.watches'::regclass) as vacuums
from pg_stat_archiver
"""
_UNSENT = """
select 2 * cardinality($1::uuid[]) - count(distinct (alert_id, kind))
from core.alert_deliveries
where alert_id = any($1) and channel = 'sms' and kind in ('alert', 'resolved')
    and sent_at is not null
"""
_STORED = {
    "start_journey": "select journey_id from core.journeys",
    "watch_journey": "select journey_id from core.watches",
    "share_journey": "select journey_id from core.journey_shares",
    "check_in": "select journey_id from core.watches where checked_in_at is not null",
    "end_journey": "select journey_id from core.journeys where ended_at is not null",
    "raise_sos": "select alert_id from core.alerts",
    "resolve_alert": "select alert_id from core.alerts where state = 'resolved'",
}
"""For each function, the walks or alerts on which a call has had its effect."""


@dataclass(frozen=True)
class Order:
    """The load of a step."""

    history: int
    """The number of people in the database."""
    users: int
    seconds: float
    warm_up_s: float = 25
    """Every watched walk has uploaded and been checked by then."""
    given: Mapping[str, float] = field(default_factory=dict)
    """The planner's inputs that differ from the scenario."""
    phase: str | None = None
    """A phase of `saferoute migrate` to run under the load. The step lasts until it has ended."""
    migrator: Path = REPOSITORY


@contextmanager
def workers(server: BenchServer) -> Iterator[None]:
    """Run two alarm workers, the scheduler, and a stand-in for the SMS provider."""
    with stand_ins() as providers:
        settings = settings_for(server, worker_metrics_port=free_port()) | providers.settings
        processes = [
            Process([*PYTHON, "worker", name], settings, stdout=2)
            for name in ("alarm", "alarm", "beat")
        ]
        with started(*processes), server.connect() as db:
            wait(lambda: db.execute(_POLLING).rowcount >= 2, 120, "the workers did not start")
            yield


@asynccontextmanager
async def api_processes(server: BenchServer, count: int) -> AsyncIterator[list[Backend]]:
    """Open the pools of a lane for alarms, which comes first, and of `count` API processes."""
    settings = {
        "_env_file": None,
        "database_hosts": f"127.0.0.1:{server.port}",
        "database": "saferoute",
        "authenticator_password": server.password,
        "jwt_secret": SECRET,
        "api_processes": count,
        "database_connections": count * (_CONNECTIONS + 1) + 1,
    }
    processes = [Backend(kind(**settings)) for kind in [LaneSettings, *[Settings] * count]]
    try:
        for process in processes:
            process.publications.publish_all = lambda _: None  # There is no Redis.
            await process.servers.open()
            await process.catalogue.reload()
        yield processes
    finally:
        for process in processes:
            await process.servers.close()


async def measure(server: BenchServer, order: Order) -> Measured:
    """Apply the load, and return the figures of the time after the warm-up."""
    rates = forecast.planned(model.read(server.conninfo()), order.users, order.given)
    town = Town(server.conninfo(), rates, [*map(aged.user_id, year.walkers(order.history))])
    callers = [*map(aged.user_id, year.callers(order.history))]
    random.shuffle(callers)
    # The updates of sessions with other names are audited.
    address = f"{server.url()}?application_name=saferoute+bench"
    async with (
        asyncpg.create_pool(address, min_size=2, max_size=2) as db,
        api_processes(server, round(rates["api_processes"])) as processes,
    ):
        positions = await db.fetchval(_POSITIONS, since := time.time() - 60)
        await db.execute("checkpoint")
        load = Load(town, itertools.cycle(callers), processes, db)
        await db.execute(_SPREAD_CHECKS)
        gc.disable()  # A collection would pause the generator, and count as latency.
        with workers(server), server.connect() as statistics:
            running = asyncio.create_task(load.run())
            await asyncio.sleep(order.warm_up_s)
            statements = await asyncio.to_thread(attribution.read, statistics)
            before = await _counters(server, db)
            load.latencies.clear()
            warm_up_failures, load.failures = load.failures, Counter()
            migration = asyncio.create_task(asyncio.to_thread(_migrate, server, order))
            delays = await _observe(db, load, order.seconds, migration)
            used = await _counters(server, db)
            used.subtract(before)
            work, cores = _work(rates, load, used), used["CPU: PostgreSQL"] / used["seconds"]
            load.is_stopped = True
            after = await asyncio.to_thread(attribution.read, statistics)
            await running
        used["unsent"] = await db.fetchval(_UNSENT, load.acknowledged["raise_sos"])
        lost = max(positions + load.positions - await db.fetchval(_POSITIONS, since), 0)
        for name, stored in _STORED.items():
            missing = f"select unnest($1::uuid[]) except select * from ({stored}) as s (id)"
            lost += len(await db.fetch(f"{missing} where id = any($1)", load.acknowledged[name]))
    results = _results(rates, load, delays, lost, used)
    return {
        "users": order.users,
        "given": order.given,
        "has_passed": all(each.reached is not False for each in results),
        "failures": load.failures,
        "warm_up_failures": warm_up_failures,
        "primary_cores": cores,
        "idle_cores": used["CPU: idle"] / used["seconds"],
        "all_wal_mb_second": used["wal"] / used["seconds"] / 1e6,
        "work": work,
        "migration": await migration,
        "results": [asdict(each) for each in results],
        **attribution.between(statements, after, used["seconds"], cores),
    }


async def _observe(
    db: asyncpg.Pool, load: Load, seconds: float, migration: asyncio.Future[Measured]
) -> list[float]:
    """Return samples of the sweep's delay. End early if the step can no longer pass."""
    delays, began = [], time.monotonic()
    most_slow = 1 + 0.011 * forecast.SOS_A_SECOND * seconds
    while time.monotonic() < began + seconds or not migration.done():
        delays.append(await db.fetchval(_SWEEP_DELAY))
        slow = sum(1000 * took > _SOS_P99_MS for took in load.latencies["raise_sos"])
        if load.failures or slow > most_slow or delays[-1] > _SWEEP_DELAY_S:
            seconds = min(seconds, 20)
        await asyncio.sleep(0.45)  # This does not divide the sweep's period.
    return delays


def _migrate(server: BenchServer, order: Order) -> Measured:
    if order.phase is None:
        return {}
    began, settings = time.monotonic(), settings_for(server, admin_password=server.password)
    done = subprocess.run(
        [*SAFEROUTE, "migrate", "--phase", order.phase],
        cwd=order.migrator,
        env=settings | {"PYTHONPATH": str(order.migrator)},
        capture_output=True,
        text=True,
    )
    seconds, output = round(time.monotonic() - began, 1), done.stdout + done.stderr
    return {"seconds": seconds, "exit_code": done.returncode, "output": output.splitlines()}


def _work(rates: Rates, load: Load, used: Counter[str]) -> dict[str, float]:
    """Return the work that was done in a second, by the planner's names."""
    calls = Counter({name: len(took) for name, took in load.latencies.items()})
    messages = calls["raise_sos"] + calls["resolve_alert"]
    counts = {
        "ingest_commits": used["batches"],
        "ingest_calls": used["uploads"],
        "positions": used["uploads"] * rates["positions_a_post"],
        "write_calls": calls.total() - calls["record_points"] - messages,
        "messages": messages,
    }
    return {name: n / used["seconds"] for name, n in counts.items()} | {"watched": rates["watched"]}


async def _counters(server: BenchServer, db: asyncpg.Pool) -> Counter[str]:
    """Read the running totals. CPU is in seconds, and PostgreSQL's includes pgBackRest."""
    machine, generator = psutil.cpu_times(), time.process_time()
    database, ours = _cpu_of_tree(server.postmaster), _cpu_of_tree(psutil.Process())
    idle = machine.idle + machine.iowait
    [sizes] = GROUP_SIZES.collect()
    totals = {sample.name.rpartition("_")[2]: sample.value for sample in sizes.samples}
    return Counter(
        {
            "seconds": time.monotonic(),
            "uploads": totals["sum"],
            "batches": totals["count"],
            "CPU: PostgreSQL": database,
            "CPU: generator": generator,
            "CPU: workers and SMS stand-in": ours - generator,
            "CPU: other processes and kernel": sum(machine[:7]) - idle - database - ours,
            "CPU: stolen": machine.steal,
            "CPU: idle": idle,
            **await db.fetchrow(_COUNTERS),
        }
    )


def _cpu_of_tree(root: psutil.Process) -> float:
    """Return the CPU seconds of a process and its descendants, including those that have ended."""
    seconds = 0.0
    for process in (root, *root.children(recursive=True)):
        with suppress(psutil.NoSuchProcess):
            seconds += sum(process.cpu_times()[:4])
    return seconds


def _results(
    rates: Rates, load: Load, delays: list[float], lost: int, used: Counter[str]
) -> list[Result]:
    seconds, sos = used["seconds"], load.latencies["raise_sos"]
    return [
        Result("SOS, p99", percentile(sos, 0.99) * 1000, "ms", goal=f"<= {_SOS_P99_MS}"),
        Result("delay of the sweep, longest", max(delays), "s", goal=f"<= {_SWEEP_DELAY_S}"),
        Result("calls refused or failed", load.failures.total(), "calls", goal="<= 0"),
        Result("acknowledged writes lost", lost, "writes", goal="<= 0"),
        Result("SMS not sent by the end", used["unsent"], "messages", goal="<= 0"),
        Result("failures to archive WAL", used["failed_count"], "attempts", goal="<= 0"),
        Result("duration", seconds, "s"),
        Result("SOS calls", len(sos), "calls"),
        Result("SOS, p50", percentile(sos, 0.5) * 1000, "ms"),
        Result("SOS, slowest", max(sos) * 1000, "ms"),
        Result("delay of the sweep, p50", percentile(delays, 0.5), "s"),
        *(
            Result(f"{name}, p99", percentile(took, 0.99) * 1000, "ms")
            for name, took in sorted(load.latencies.items())
            if took is not sos
        ),
        Result("API processes", rates["api_processes"], "processes"),
        Result("uploads", used["uploads"] / seconds, "1/s"),
        Result("mean batch", used["uploads"] / used["batches"], "uploads"),
        Result("WAL", used["wal"] / seconds / 1e6, "MB/s"),
        Result("WAL archived", used["archived_count"], "segments"),
        Result("autovacuum of the watches", used["vacuums"], "runs"),
        *(Result(name, used[name] / seconds, "cores") for name in used if name.startswith("CPU")),
    ]


if __name__ == "__main__":
    print(json.dumps(uvloop.run(measure(*pickle.load(sys.stdin.buffer)))))
