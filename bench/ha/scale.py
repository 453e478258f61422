"""Measure how much throughput a second API process and live gateway add on separate CPU."""

import asyncio
import os
import time
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import median

import uvloop
from rich.progress import track

from bench.harness.load import drive
from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import PYTHON, Process, allow_open_files, started
from bench.harness.servers import access_token, bench_redis, settings_for
from bench.live import peers
from bench.report import Result
from tests.support.ports import free_port
from tests.support.redis_cluster import TestCluster

ROUNDS = 10
INSTANCES = 2
SHARE = 1 / 8
"""The share of the machine's CPU for each pair of API process and live gateway. The rest is for
PostgreSQL, Redis and the load generators.
"""
_GROUPS = Path("/sys/fs/cgroup/cpu")
_PERIOD_US = 10_000
CALLED = "my_contacts"
"""The endpoint to call. Of those that every app uses, it has the cheapest SQL."""
CALLS_ALONE = "calls alone"
QUESTIONS = {CALLS_ALONE: (1500, 0), "watchers alone": (0, 2000), "both": (750, 2000)}
"""For each workload: the number of calls and of published positions, per instance and round."""
IN_FLIGHT = 16
"""Concurrent calls to each API process."""
WALKS, WATCHERS = 25, 40
PER_SECOND = 2000
"""The publishing rate, which is more than two gateways can deliver."""
_SILENCE_S = 2.0
"""If no message arrives for this long, the outstanding messages count as dropped."""
CORES = len(os.sched_getaffinity(0))


@contextmanager
def hosts(count: int = INSTANCES, share: float = SHARE) -> Iterator[tuple[Path, ...]]:
    """Create control groups that limit each simulated host to a share of the machine."""
    assert _GROUPS.is_dir(), f"the measurement needs root, and the cpu controller at {_GROUPS}"
    groups = tuple(_GROUPS / f"saferoute-{os.getpid()}-{n}" for n in range(count))
    for group in groups:
        group.mkdir()
        (group / "cpu.cfs_period_us").write_text(str(_PERIOD_US))
        (group / "cpu.cfs_quota_us").write_text(str(int(_PERIOD_US * CORES * share)))
    try:
        yield groups
    finally:
        for group in groups:
            group.rmdir()


@dataclass(frozen=True)
class Services:
    """An API process and a live gateway on each simulated host."""

    apis: tuple[Process, ...]
    api_ports: tuple[int, ...]
    gateways: tuple[Process, ...]
    gateway_ports: tuple[int, ...]
    publisher: Process


@dataclass(frozen=True)
class Watched:
    """The messages that watchers received, and the time until the last one."""

    messages: int
    seconds: float


class Audience:
    """A group of connected watchers. No other group watches the same walks."""

    def __init__(self, watchers: Process, publisher: Process, topics: Sequence[str]) -> None:
        self._watchers = watchers
        self._publisher = publisher
        self._topics = topics

    def watch(self, positions: int) -> Watched:
        """Publish positions, and wait until no more messages arrive.

        As in production, a position that Redis does not accept in time is dropped.
        """
        began = last = time.perf_counter()
        order = {"topics": self._topics, "messages": positions, "per_second": PER_SECOND}
        self._publisher.tell(order)
        got = 0
        while got < positions * WATCHERS and time.perf_counter() - last < _SILENCE_S:
            time.sleep(0.02)
            self._watchers.tell("report")
            arrived = int(self._watchers.hear())
            if arrived:
                got, last = got + arrived, time.perf_counter()
        self._publisher.expect("done")
        return Watched(got, last - began)


def scale() -> list[Result]:
    """Compare the throughput of two instances with that of one.

    There are three workloads: only calls, only watchers, and both.
    """
    allow_open_files()
    with bench_server() as bench, bench_redis() as redis, hosts() as groups:
        topics = peers.walks(bench, INSTANCES * WALKS)
        # All watchers of a walk use the same share link.
        walks = [
            (topic, peers.shares(bench, topic, walker)[0]) for walker, topic in enumerate(topics)
        ]
        with bench.connect() as db:
            # Raise the rate limits, so that calls are still counted but are never rejected.
            db.execute("update core.rate_limits set amount = 1000000 where not is_hard")
            db.execute("vacuum analyze")
        with services(bench, redis, groups) as running, ExitStack() as stack:
            audiences = [
                stack.enter_context(audience(instances, running, walks))
                for instances in range(1, INSTANCES + 1)
            ]
            return results(uvloop.run(measure(running, audiences)))


@contextmanager
def services(bench: BenchServer, redis: TestCluster, groups: Sequence[Path]) -> Iterator[Services]:
    """Start the services, and kill them afterwards."""
    # The live gateways count among the processes that divide the database connections.
    environment = settings_for(bench, redis, api_processes=2 * INSTANCES, database_connections=80)
    api_ports = tuple(free_port() for _ in range(INSTANCES))
    gateway_ports = tuple(free_port() for _ in range(INSTANCES))

    def instances(module: str, setting: str, ports: Sequence[int]) -> tuple[Process, ...]:
        return tuple(
            Process(
                ["sh", "-c", 'echo $$ >"$0/cgroup.procs" && exec "$@"', group, *PYTHON, module],
                {**environment, setting: str(port), "SAFEROUTE_ADMIN_PORT": str(free_port())},
            )
            for port, group in zip(ports, groups, strict=True)
        )

    apis = instances("api", "SAFEROUTE_API_PORT", api_ports)
    gateways = instances("api.live", "SAFEROUTE_LIVE_PORT", gateway_ports)
    publisher = Process([*PYTHON, "bench.live.publisher"], environment)
    with started(*apis, *gateways, publisher):
        for process in (*apis, *gateways):
            heard = process.hear()
            assert heard.startswith("listening on "), heard
        publisher.expect("ready")
        yield Services(apis, api_ports, gateways, gateway_ports, publisher)


@contextmanager
def audience(
    instances: int, running: Services, walks: Sequence[tuple[str, str]]
) -> Iterator[Audience]:
    """Connect the watchers, spreading those of each walk over the first `instances` gateways."""
    first = (instances - 1) * WALKS
    watchers = [
        {"topic": topic, "port": running.gateway_ports[place % instances], "token": share}
        for topic, share in walks[first : first + WALKS]
        for place in range(WATCHERS)
    ]
    with Process([*PYTHON, "bench.ha.crowd"]) as process:
        process.tell({"source": f"127.0.0.{instances + 1}", "watchers": watchers})
        process.expect("ready")
        yield Audience(
            process, running.publisher, [topic for topic, _ in walks[first : first + WALKS]]
        )


@dataclass(frozen=True)
class Round:
    """The work done in one round."""

    calls: int
    messages: int
    seconds: float
    cpu: float
    """CPU seconds of all instances together."""


Measured = dict[tuple[str, int], list[Round]]
"""Rounds by workload and number of instances."""


async def measure(running: Services, audiences: Sequence[Audience]) -> Measured:
    """Run all rounds, after one warm-up round."""
    head = f"Host: 127.0.0.1\r\nAuthorization: Bearer {access_token(peers.person(0))}\r\n"
    asked = f"GET /rpc/{CALLED} HTTP/1.1\r\n{head}\r\n".encode()
    processes = (*running.apis, *running.gateways)

    async def call(calls: int, instances: int) -> float:
        if not calls:
            return 0
        ports = running.api_ports[:instances]
        elapsed, _ = await drive(ports, lambda _number: asked, calls * instances, IN_FLIGHT)
        return elapsed

    async def watch(positions: int, instances: int) -> Watched:
        if not positions:
            return Watched(0, 0)
        return await asyncio.to_thread(audiences[instances - 1].watch, positions * instances)

    found: Measured = defaultdict(list)
    for number in track(range(ROUNDS + 1), description="scale-out"):
        for question, (calls, positions) in QUESTIONS.items():
            for instances in range(1, INSTANCES + 1):
                before = sum(each.cpu() for each in processes)
                called, watched = await asyncio.gather(
                    call(calls, instances), watch(positions, instances)
                )
                cpu = sum(each.cpu() for each in processes) - before
                took = max(called, watched.seconds)
                if number > 0:
                    done = Round(calls * instances, watched.messages, took, cpu)
                    found[question, instances].append(done)
    return found


def results(measured: Measured) -> list[Result]:
    """Return the throughput of two instances relative to one."""
    lines = []
    for question, (calls, positions) in QUESTIONS.items():
        for what, wanted in (("calls", calls), ("messages", positions * WATCHERS)):
            if not wanted:
                continue
            rates = []
            for instances in (1, INSTANCES):
                rounds = measured[question, instances]
                rate = [getattr(each, what) / each.seconds for each in rounds]
                busy = median(each.cpu / each.seconds for each in rounds)
                lost = 1 - median(getattr(each, what) / instances / wanted for each in rounds)
                print(
                    f"{question}, {instances} of each: {min(rate):,.0f} to {max(rate):,.0f} {what}"
                    f" a second, {busy:.2f} cores busy, {lost:.1%} dropped"
                )
                rates.append(median(rate))
            name = f"{question}: {what}, two of each"
            ratio = rates[1] / rates[0]
            goal = None if question == CALLS_ALONE else ">= 1.7"
            lines.append(Result(name, rates[1], "1/s", "one of each", ratio, goal, ROUNDS))
    return lines
