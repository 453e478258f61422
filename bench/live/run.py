"""Compare our live gateways with socket.io's, two of each: CPU, latency and memory per watcher."""

import json
import os
import time
from collections import defaultdict
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from bench.harness.figures import percentile
from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import PYTHON, Process, allow_open_files, started
from bench.harness.servers import access_token, bench_redis
from bench.live import peers
from bench.live.peers import OURS, PEER, Cores, Peer
from bench.report import Result, write_result
from tests.support.redis_cluster import TestCluster

ROUNDS = 5
SECONDS = 3
IDLE = 5000
PROCESSES = 2  # watcher processes, which share one core
_LATE_S = 10


@dataclass(frozen=True)
class Shape:
    """A workload: walks, watchers per walk, and positions per second of all walks together."""

    walks: int
    watchers: int
    per_second: int

    def __str__(self) -> str:
        """Return a label such as `1,000 x 3`."""
        return f"{self.walks:,} x {self.watchers:,}"


SHAPES = (Shape(1000, 3, 1000), Shape(100, 10, 500), Shape(1, 1000, 10))


@dataclass(frozen=True)
class Round:
    """The measurements of one contender in one round."""

    per_message: float
    """The gateways' CPU per delivered message, in µs."""
    per_position: float
    p50: float
    """Milliseconds from publication to delivery."""
    p99: float
    load: float
    """The share of a core that the watcher processes used."""


class Audience:
    """The connected watchers of one contender."""

    def __init__(self, peer: Peer, processes: tuple[Process, ...]) -> None:
        self._peer = peer
        self._processes = processes

    def round(self, shape: Shape, topics: list[str]) -> Round:
        """Publish positions, and wait until every watcher has received all of them."""
        positions = shape.per_second * SECONDS
        order = {"topics": topics, "messages": positions, "per_second": shape.per_second}
        before, load, begun = self._peer.cpu(), self._load(), time.monotonic()
        self._peer.publisher.tell(order)
        self._peer.publisher.expect("done")
        delays = self._delays(positions * shape.watchers)
        used, elapsed = self._peer.cpu() - before, time.monotonic() - begun
        return Round(
            used / len(delays) * 1e6,
            used / positions * 1e6,
            percentile(delays, 0.5) / 1000,
            percentile(delays, 0.99) / 1000,
            (self._load() - load) / elapsed,
        )

    def open(self) -> int:
        """Count the watchers that are still connected."""
        return sum(report["open"] for report in self._reports())

    def _load(self) -> float:
        return sum(process.cpu() for process in self._processes)

    def _delays(self, expected: int) -> list[int]:
        delays: list[int] = []
        deadline = time.monotonic() + _LATE_S
        while len(delays) < expected:
            assert time.monotonic() < deadline, f"{len(delays)} of {expected} arrived"
            for report in self._reports():
                delays += report["delays"]
        assert len(delays) == expected, f"{len(delays)} arrived, {expected} were sent"
        return delays

    def _reports(self) -> list[dict[str, list[int]]]:
        for process in self._processes:
            process.tell("report")
        return [json.loads(process.hear()) for process in self._processes]


@contextmanager
def audience(peer: Peer, watchers: list[dict[str, object]], cores: Cores) -> Iterator[Audience]:
    """Connect the watchers, divided among several processes."""
    command = [*PYTHON, "bench.live.watchers"]
    with started(*(Process(command, {}, cores.watchers) for _ in range(PROCESSES))) as processes:
        for number, process in enumerate(processes):
            process.tell(
                {
                    "is_socket_io": peer.name == PEER,
                    "address": f"127.0.0.{number + 2}",
                    "watchers": watchers[number::PROCESSES],
                }
            )
        for process in processes:
            process.expect("ready")
        yield Audience(peer, processes)


def fan_out(bench: BenchServer, redis: TestCluster, cores: Cores) -> list[Result]:
    """Measure each workload, with the contenders taking turns."""
    # Each workload needs new walks, because a new watcher is sent the last known position at once.
    walks = peers.walks(bench, sum(shape.walks for shape in SHAPES))
    tokens = [access_token(peers.person(number)) for number in range(len(walks))]
    begin = 0
    results = []
    for shape in SHAPES:
        topics = walks[begin : begin + shape.walks]
        # One person may open only a few connections, so the 1,000 watchers use share links.
        bearers = [[token] for token in tokens[begin : begin + shape.walks]]
        if shape.walks == 1:
            bearers = [peers.shares(bench, topics[0], begin)]
        begin += shape.walks
        with peers.both(bench, redis, cores) as running, ExitStack() as stack:
            audiences = {}
            for peer in running:
                watchers = [
                    # Spread the watchers of each walk, and of each share link, over both gateways.
                    peer.watcher(walk + place + place // peers.SHARES, topic, bearer)
                    for walk, topic in enumerate(topics)
                    for place in range(shape.watchers)
                    for bearer in [bearers[walk][place % len(bearers[walk])]]
                ]
                audiences[peer.name] = stack.enter_context(audience(peer, watchers, cores))
            results += _compare(shape, topics, audiences)
            for peer in running:
                peer.end()
    return results


def _compare(shape: Shape, topics: list[str], audiences: dict[str, Audience]) -> list[Result]:
    found: defaultdict[str, list[Round]] = defaultdict(list)
    for watching in audiences.values():
        watching.round(shape, topics)  # warm-up
    for _ in range(ROUNDS):
        for name, watching in audiences.items():
            found[name].append(watching.round(shape, topics))

    def of(name: str, what: str) -> float:
        return median(getattr(one, what) for one in found[name])

    for name, rounds in found.items():
        spread = sorted(one.per_message for one in rounds)
        busiest = max(one.load for one in rounds)
        print(
            f"{shape}, {name}: {spread[0]:.1f} to {spread[-1]:.1f} µs per message,"
            f" load client {busiest:.0%} of a core"
        )
    message, position = of(OURS, "per_message"), of(OURS, "per_position")
    by_message, by_position = message / of(PEER, "per_message"), position / of(PEER, "per_position")
    p50, p99 = of(OURS, "p50"), of(OURS, "p99")
    goal = "<= 50" if shape.watchers == max(one.watchers for one in SHAPES) else None
    return [
        Result(f"CPU per message, {shape}", message, "µs", PEER, by_message, "<= 1", ROUNDS),
        Result(f"CPU per position, {shape}", position, "µs", PEER, by_position, None, ROUNDS),
        Result(f"p50 until it is there, {shape}", p50, "ms", rounds=ROUNDS),
        Result(f"p99 until it is there, {shape}", p99, "ms", goal=goal, rounds=ROUNDS),
        Result(f"p50, {shape}, {PEER}", of(PEER, "p50"), "ms", rounds=ROUNDS),
        Result(f"p99, {shape}, {PEER}", of(PEER, "p99"), "ms", rounds=ROUNDS),
    ]


def idle(bench: BenchServer, redis: TestCluster, cores: Cores) -> list[Result]:
    """Measure the memory of an idle watcher, and check that two gateways hold 10,000."""
    watchers = [
        (f"user:{peers.person(number)}", access_token(peers.person(number)))
        for number in range(peers.GATEWAYS * IDLE)
    ]
    taken = {}
    with ExitStack() as stack:
        for of_peer in (peers.theirs(redis, cores), peers.ours(bench, redis, cores)):
            peer = stack.enter_context(of_peer)
            before = peer.gateways[0].memory()
            # Connect these watchers only to the first gateway, whose memory is measured.
            first = [peer.watcher(0, *watcher) for watcher in watchers[:IDLE]]
            stack.enter_context(audience(peer, first, cores))
            taken[peer.name] = (peer.gateways[0].memory() - before) / IDLE / 1024
        rest = [peer.watcher(1, *watcher) for watcher in watchers[IDLE:]]
        begun = time.monotonic()
        others = stack.enter_context(audience(peer, rest, cores))
        elapsed = time.monotonic() - begun
        connected = IDLE + others.open()
    ratio = taken[OURS] / taken[PEER]
    return [
        Result("memory of an idle watcher", taken[OURS], "kB", goal="<= 35"),
        Result("memory of an idle watcher", taken[OURS], "kB", PEER, ratio),
        Result("watchers of two gateways", connected, "watchers", goal=f">= {2 * IDLE}"),
        Result("connecting the second half", IDLE / elapsed, "1/s"),
    ]


def main() -> None:
    """Measure and write the result."""
    allow_open_files()
    cores = Cores.of_this_machine(sorted(os.sched_getaffinity(0)))
    os.sched_setaffinity(0, cores.rest)
    with bench_server() as bench, bench_redis() as redis:
        results = [*fan_out(bench, redis, cores), *idle(bench, redis, cores)]
    write_result(Path(__file__).parent, "Watchers of walks", results)


if __name__ == "__main__":
    main()
