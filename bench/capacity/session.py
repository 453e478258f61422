"""A running server with a crowd on it, and the measurements that every part of the run uses."""

import asyncio
import contextlib
import gc
import re
import time
from collections.abc import AsyncIterator, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx
import numpy as np
import psutil
import psycopg
from psycopg.types.json import Json
from psycopg_pool import AsyncConnectionPool

from bench.capacity import accounts, data, forecast, monitor
from bench.capacity.client import Record
from bench.capacity.crowd import Crowd
from bench.capacity.server import OneServer
from bench.capacity.ways import ways
from bench.harness import year
from bench.harness.processes import allow_open_files
from ops.deployment.local import route_engine
from ops.plan import usage

SOS_P99_MS = 250
_WARM_UP_S = 20
"""Every watched walk posts positions and is checked in this time. The first of each costs more."""
_SWEEP_S = 15
# Randomise the time of each watched walk's next check. Walks that were added together would
# otherwise all be checked at the same moment, whereas the checks of real walks are spread over
# time.
_SPREAD_SWEEPS = f"""
update core.watches set next_look_at = now() + random() * interval '{_SWEEP_S} s'
where journey_id in (
    select journey_id from core.watches where next_look_at is not null for update skip locked
)
"""
# The calls with which an app begins a walk, made for many people in one statement.
_START_WALKS = """
select
    set_config('request.jwt.claims', json_build_object('sub', user_id)::text, true),
    api.start_journey(journey_id, from_lon, from_lat, to_lon, to_lat) is null,
    case when route is not null then
        api.watch_journey(journey_id, now() + interval '30 minutes', route => route) is null
    end,
    case when route is not null then api.share_journey(journey_id) ->> 'link' end
from json_to_recordset(%s) as w (
    user_id uuid, journey_id uuid, route text,
    from_lon float8, from_lat float8, to_lon float8, to_lat float8
)
"""
# A server that has run for a day has these tables and indexes in memory, and one that has just
# started does not. No call of the crowd reads the positions of earlier days.
_FILL_CACHE = """
create extension pg_prewarm schema public;
select sum(pg_prewarm(c.oid))
from pg_class as c left join pg_index as i on i.indexrelid = c.oid
where c.relkind in ('r', 'i', 't') and c.relpersistence <> 't'
    and coalesce(i.indrelid, c.oid) not in (
        select t.relid from ops.partition_periods as p, pg_partition_tree(p.period) as t
        where p.parent = 'core.journey_points'::regclass and p.upper_bound < now()
    )
"""
_SELF_TEST_PROBLEM = """
select problem from core.self_test where failures > 0 and running_id is null and started_at > %s
"""
_STORED = """
select count(*) from core.journey_points
where recorded_at > now() - interval '1 day' and journey_id between %s and %s
"""
_TEXTS = """
select delivery_id::text, alert_id::text from core.alert_deliveries
where channel = 'sms' and alert_id = any(%s::uuid[])
"""


@dataclass(frozen=True)
class Calls:
    """The calls of one kind within a step."""

    answered: int
    p50_ms: float | None
    p99_ms: float | None
    refused: int
    """Calls that got 503 with Retry-After."""
    refused_p50_ms: float | None
    refused_p99_ms: float | None
    slowest_ms: float | None


@dataclass(frozen=True)
class Step:
    """The measurements of one load step, at a fixed number of users."""

    users: int
    seconds: float
    watchers: int
    messages: int
    calls: Mapping[str, Calls]
    failures: Mapping[str, int]
    """Calls that were refused or failed, by kind and reason."""
    cores: Mapping[str, float]
    """The CPU cores used by each component of the server."""
    generator_cores: float
    """The CPU cores used by the load generator and the stand-in for the SMS provider."""
    idle_cores: float
    """The CPU cores of the machine that were idle."""
    stolen_cores: float
    """The CPU cores that the hypervisor gave to other machines."""
    forecast_cores: float
    """The server's total CPU at this number of users, as `forecast.json` predicted it."""
    overdue_s: float | None
    """The longest that a check of a walk, or a step of an alert, was seen to be overdue."""

    @property
    def has_passed(self) -> bool:
        """Whether every call succeeded, and the p99 latency of SOS calls is within SOS_P99_MS."""
        sos = self.calls["sos"].p99_ms
        return not self.failures and sos is not None and sos <= SOS_P99_MS

    def __str__(self) -> str:
        """Summarise the step in a few lines."""
        cores = ", ".join(f"{part} {used:.2f}" for part, used in sorted(self.cores.items()))
        waits = ", ".join(
            f"{kind} {each.answered} x {each.p50_ms}/{each.p99_ms}"
            for kind, each in sorted(self.calls.items())
        )
        return "\n  ".join(
            [
                f"{self.users:,} users: {'passed' if self.has_passed else 'FAILED'} "
                f"after {self.seconds:.0f} s, with the workers up to {self.overdue_s} s behind",
                f"calls x p50/p99 ms: {waits}",
                f"cores: {cores}; generator {self.generator_cores:.2f}, idle {self.idle_cores:.2f}"
                f", stolen {self.stolen_cores:.2f}",
                *(f"{count} x {reason}" for reason, count in self.failures.items()),
            ]
        )


@dataclass(frozen=True)
class Losses:
    """The positions and alerts that the server acknowledged, and how many of them it lost."""

    positions: int
    positions_lost: int
    alerts: int
    alerts_lost: int
    """The number of alerts for which no text message reached the SMS provider."""
    text_p50_ms: float
    text_p99_ms: float
    """The p99 of the time from a scheduled SOS call until the SMS provider had its message."""


@dataclass(frozen=True)
class Session:
    """A running server and the simulated crowd that puts load on it."""

    server: OneServer
    contents: data.Contents
    db: psycopg.Connection
    people: accounts.Accounts
    crowd: Crowd
    programs: Mapping[int, str]
    provider: psutil.Process

    async def load(self, users: int) -> None:
        """Pause the crowd, change the number of users, resume, and wait for the load to settle."""
        self.crowd.is_paused.value = True
        await asyncio.to_thread(self._fill_cache)
        await self.resize(users)
        await asyncio.to_thread(self.db.execute, _SPREAD_SWEEPS)
        # A full garbage collection of the crowd during a step would count as the server's latency.
        gc.unfreeze()
        gc.collect()
        gc.freeze()
        self.crowd.is_paused.value = False
        await asyncio.sleep(_WARM_UP_S)
        self.crowd.record = Record()

    async def resize(self, users: int) -> None:
        """Change the number of users without pausing the crowd.

        The server stops watching the walks that this removes.
        """
        async with AsyncConnectionPool(
            self.db.info.dsn,
            min_size=2,
            open=False,
            kwargs={"password": self.db.info.password, "autocommit": True},
        ) as pool:

            async def start(walks: list[dict[str, Any]]) -> list[str | None]:
                async with pool.connection() as db:
                    return [row[-1] async for row in await db.execute(_START_WALKS, [Json(walks)])]

            surplus = await self.crowd.resize(users, start)
            async with pool.connection() as db:
                await db.execute(f"{year.END_WATCHES} and journey_id = any(%s::uuid[])", [surplus])
        self.crowd.record = Record()

    async def measure(self, seconds: float, *, until_failure: bool = False) -> Step:
        """Measure the server under the current load for `seconds`.

        With `until_failure`, stop early if a call has failed, because the step cannot pass then.
        Calls that ended since the last step at this load count too, so that none escapes.
        """
        gc.freeze()
        before, began = await asyncio.to_thread(self._cpu_s), time.monotonic()
        since = datetime.now(UTC)
        record = self.crowd.record
        if self.crowd.watchers >= 0.99 * self.crowd.most_watchers:
            record.failures["generator: `ulimit -Hn` is too low for all watchers"] += 1
        while (left := began + seconds - time.monotonic()) > 0:
            await asyncio.sleep(min(left, 5))
            if until_failure and record.failures:
                break
        self.crowd.record, seconds = Record(), round(time.monotonic() - began, 1)
        after = await asyncio.to_thread(self._cpu_s)
        elapsed = time.monotonic() - began
        record.failures.update(await asyncio.to_thread(self._self_test_problems, since))
        cores = {part: round((used - before[part]) / elapsed, 4) for part, used in after.items()}
        others = cores.pop("generator"), cores.pop("idle"), cores.pop("stolen")
        calls = {kind: _calls(record, kind) for kind in {"sos", *record.seconds, *record.refused}}
        return Step(
            *(self.crowd.users, seconds, self.crowd.watchers, record.messages),
            *(calls, dict(record.failures), cores, *others),
            round(sum(forecast.cores(self.crowd.users).values()), 4),
            max(record.overdue_s, default=None),
        )

    def memory_mb(self, field: str = "Pss") -> dict[str, float]:
        """Return a field of /proc/PID/smaps_rollup for each component of the server, in MB."""
        found = dict.fromkeys(self.programs.values(), 0.0)
        for pid, part in self.programs.items():
            if not psutil.pid_exists(pid):
                continue
            root = psutil.Process(pid)
            for process in (root, *root.children(recursive=True)):
                with contextlib.suppress(OSError):  # The process has ended.
                    text = Path(f"/proc/{process.pid}/smaps_rollup").read_text()
                    found[part] += sum(map(int, re.findall(rf"\n{field}: +(\d+)", text))) * 1.024e-3
        return {part: round(size, 1) for part, size in found.items()}

    async def losses(self) -> Losses:
        """Check that every acknowledged position was stored, and every acknowledged alert was sent.

        This first pauses the crowd and lets the queues drain. The counts cover the whole session so
        far, unless a part has cleared the crowd's.
        """
        crowd = self.crowd
        crowd.is_paused.value = True
        await asyncio.sleep(8)
        ids = [crowd.run_id.ljust(32, digit) for digit in "0f"]
        [[stored]] = self.db.execute(_STORED, ids).fetchall()
        alert_of = dict(self.db.execute(_TEXTS, [list(crowd.alerts)]).fetchall())
        texted: dict[str, float] = {}
        for text in httpx.get(
            f"{self.server.provider_url}/records?service=sms", timeout=120
        ).json():
            if alert := alert_of.get(text["key"]):
                texted.setdefault(alert, text["at"] - crowd.alerts[alert])
        p50, p99 = np.percentile(list(texted.values()), [50, 99]) * 1000
        return Losses(
            *(crowd.positions, max(0, crowd.positions - stored)),
            *(len(crowd.alerts), len(crowd.alerts) - len(texted), round(p50), round(p99)),
        )

    def _fill_cache(self) -> None:
        with self.server.connect() as db, db.transaction(force_rollback=True):
            db.execute(_FILL_CACHE)

    def _self_test_problems(self, since: datetime) -> list[str]:
        return [f"self-test: {text}" for (text,) in self.db.execute(_SELF_TEST_PROBLEM, [since])]

    def _cpu_s(self) -> dict[str, float]:
        machine = psutil.cpu_times()
        others = self.provider, psutil.Process(self.crowd.probes_pid)
        return {
            **usage.read(self.programs, self.db).cpu_s,
            "generator": time.process_time() + sum(sum(each.cpu_times()[:2]) for each in others),
            "idle": machine.idle + machine.iowait,
            "stolen": machine.steal,
        }


@contextlib.asynccontextmanager
async def session(server: OneServer) -> AsyncIterator[Session]:
    """Start the server and an empty crowd. On exit, end all walks and stop the server."""
    contents = data.contents(server)
    assert contents is not None, "the data has not been built"
    allow_open_files()
    with server.running() as provider, server.connect() as db:
        db.execute(year.END_ALL)  # End any walks and alerts that a killed run has left open.
        server.saferoute("refresh-risk")  # A killed run may have left crimes uncounted.
        people = await accounts.sign_in_all(server, contents.users)
        for _ in range(10):  # Each wait gives up after 30 s, and a million links can take longer.
            route_engine.wait_for_streets(server.profile)
        crowd = Crowd(server.port, forecast.mix(), ways(server), people)
        scraping = asyncio.create_task(monitor.scrape(server, crowd))
        try:
            async with crowd:
                programs = usage.roots(server.profile)
                yield Session(
                    server, contents, db, people, crowd, programs, psutil.Process(provider.pid)
                )
        finally:
            scraping.cancel()
            db.execute(year.END_ALL)


def _calls(record: Record, kind: str) -> Calls:
    def percentile(seconds: list[float], percent: int) -> float | None:
        if not seconds:
            return None
        return round(1000 * float(np.percentile(seconds, percent, method="higher")), 1)

    answered, refused = record.seconds[kind], record.refused[kind]
    return Calls(
        *(len(answered), percentile(answered, 50), percentile(answered, 99)),
        *(len(refused), percentile(refused, 50), percentile(refused, 99)),
        percentile(answered, 100),
    )
