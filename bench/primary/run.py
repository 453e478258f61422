"""Measure the primary alone under the writes of New Year's Eve. See README.md."""

import argparse
import asyncio
import gc
import time
from collections import Counter
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager, contextmanager, suppress
from pathlib import Path

import asyncpg
import psutil
import uvloop

from api.backend import Backend
from api.shared.alarm_lane import LaneSettings
from api.shared.metrics import GROUP_SIZES
from bench.capacity.forecast import SCENARIO
from bench.harness.figures import percentile
from bench.harness.platform import stand_ins
from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import PYTHON, Process, started, temporary_folder
from bench.harness.servers import SECRET, settings_for
from bench.primary.data import Rates, Town
from bench.primary.load import Load
from bench.report import Result, write_result
from common.settings import Settings
from ops.database.backups import archiving
from ops.database.backups.pgbackrest import Repository
from ops.plan import model
from ops.servers import private, sizing
from ops.servers.waiting import wait
from tests.support.ports import free_port

USERS, MINUTES = 1_000_000, 10
WARM_UP_S = 60
_CONNECTIONS = 6
"""The pool of each API process, as on a public server with two cores."""

_SPREAD_CHECKS = """
update core.watches set next_look_at = now() + interval '10 s' + random() * interval '15 s'
where state <> 'ended'
"""
_POLLING = "select from pg_stat_activity where wait_event = 'PgSleep'"
_SWEEP_DELAY = "select date_part('epoch', now() - min(next_look_at)) from core.watches"
_POSITIONS = "select count(*) from core.journey_points"
_COUNTERS = """
select (pg_current_wal_lsn() - '0/0')::float8 as wal, archived_count, failed_count,
    pg_stat_get_autovacuum_count('core.watches'::regclass) as vacuums
from pg_stat_archiver
"""
_UNSENT = """
select 2 * (select count(*) from core.alerts) - count(distinct (alert_id, kind))
from core.alert_deliveries
where channel = 'sms' and kind in ('alert', 'resolved') and sent_at is not null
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


@contextmanager
def primary() -> Iterator[BenchServer]:
    """Run a primary that is sized for this machine and archives its WAL with pgBackRest."""
    with temporary_folder() as folder:
        machine, config = sizing.this_machine(folder), archiving.configuration(folder)
        archiving.make_folders(folder)
        with bench_server(machine.postgres() | archiving.options(config)) as server:
            paths = archiving.Paths(
                config.with_name("repository"), config.with_name("lock"), server.server.data
            )
            text = archiving.render(paths, server.port, SECRET, machine.retained_wal_mb)
            private.write(config, text, "postgres")
            Repository(config, {"PGHOST": "127.0.0.1", "PGPASSWORD": server.password}).prepare()
            yield server


def planned(server: BenchServer, users: int) -> Rates:
    """Return the planner's likeliest values for the busiest hour of the scenario."""
    known = model.read(server.conninfo())
    return model.likeliest(known, users, known.scenarios[SCENARIO], known.providers[0])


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


async def measure(server: BenchServer, town: Town, seconds: float) -> list[Result]:
    """Apply the load, and return the figures of the time after the warm-up."""
    # The updates of sessions with other names are audited.
    address = f"{server.url()}?application_name=saferoute+bench"
    async with (
        asyncpg.create_pool(address, min_size=2, max_size=2) as db,
        api_processes(server, round(town.rates["api_processes"])) as processes,
    ):
        positions = await db.fetchval(_POSITIONS)
        await db.execute("checkpoint")
        await db.execute(_SPREAD_CHECKS)
        load, delays = Load(town, processes, db), []
        gc.disable()  # A collection would pause the generator, and count as latency.
        with workers(server):
            print("The load begins.", flush=True)
            running = asyncio.create_task(load.run(WARM_UP_S + seconds))
            await asyncio.sleep(WARM_UP_S)
            load.latencies.clear()
            load.failures.clear()
            before = await _counters(server, db)
            while time.monotonic() < before["seconds"] + seconds - 1 and not running.done():
                delays.append(await db.fetchval(_SWEEP_DELAY))
                await asyncio.sleep(0.45)  # This does not divide the sweep's period.
            used = await _counters(server, db)
            used.subtract(before)
            await running
        used["unsent"] = await db.fetchval(_UNSENT)
        lost = max(positions + load.positions - await db.fetchval(_POSITIONS), 0)
        for name, stored in _STORED.items():
            missing = f"select unnest($1::uuid[]) except {stored}"
            lost += len(await db.fetch(missing, load.acknowledged[name]))
    for failure, count in load.failures.most_common(10):
        print(f"{count} calls failed: {failure}")
    return _results(town.rates, load, delays, lost, used)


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
    criteria = [
        Result("SOS, p99", percentile(sos, 0.99) * 1000, "ms", goal="<= 250"),
        Result("delay of the sweep, longest", max(delays), "s", goal="<= 5"),
        Result("calls refused or failed", load.failures.total(), "calls", goal="<= 0"),
        Result("acknowledged writes lost", lost, "writes", goal="<= 0"),
        Result("SMS not sent by the end", used["unsent"], "messages", goal="<= 0"),
        Result("failures to archive WAL", used["failed_count"], "attempts", goal="<= 0"),
    ]
    print("Passed." if all(each.reached for each in criteria) else "Failed.")
    return [
        Result("users whose writes were sent", rates["users"], "users", goal=f">= {USERS}"),
        *criteria,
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
        Result("the planner's forecast for the primary", rates["primary_cores"], "cores"),
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--users", type=int, default=USERS)
    parser.add_argument("--minutes", type=float, default=MINUTES, help="a shorter run is not saved")
    given = parser.parse_args()
    with primary() as server:
        town = Town(server.conninfo(), planned(server, given.users))
        results = uvloop.run(measure(server, town, given.minutes * 60))
    title = "The primary on New Year's Eve"
    write_result(Path(__file__).parent, title, results, is_try=given.minutes < MINUTES)


if __name__ == "__main__":
    main()
