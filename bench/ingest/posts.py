"""Measure single-position posts over HTTP, with and without group commit."""

import datetime
import itertools
import os
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from statistics import median, quantiles

import uvloop

from bench.harness.load import drive, start_walks
from bench.harness.postgres import BenchServer, bench_server
from bench.harness.processes import Service, divided_cores
from bench.harness.servers import access_token, bench_redis, pinned_api
from bench.report import Result
from bench.rpc.run import POOL

PEER = "straightforward"
MODULES = {"grouped": "api", PEER: "bench.ingest.straightforward"}
SETTINGS = {"api_processes": len(MODULES), "database_connections": (POOL + 4) * len(MODULES)}
REQUESTS = {"grouped": 12000, PEER: 4000}  # Requests per round.
CLIENTS = {32: None, 256: "<= 0.3"}  # Maps the number of clients to the goal for p99.
ROUNDS = 5
JOURNEYS = 2000
LON, LAT = -8.61, 41.15

Measured = dict[tuple[str, int], list[float]]


class Posts:
    """Builds requests of one position each, cycling through one journey per user."""

    def __init__(self, bench: BenchServer) -> None:
        with bench.connect() as connection:
            people = start_walks(connection, JOURNEYS, LON, LAT)
            connection.execute("vacuum analyze core.journeys")
            # Remove the rate limit, which would hide the cost of storing positions. bench/limits
            # measures rate limiting separately.
            connection.execute("delete from core.rate_limits where class = 'ingest'")
            connection.execute("notify saferoute_catalogue")
        self._heads = [request_head(person) for person, _ in people]
        self._bodies = [
            f'{{"journey_id":"{journey}","points":[{{"recorded_at":"%s","lon":{LON},"lat":{LAT},'
            '"speed_mps":1.3,"accuracy_m":5,"battery_pct":80}]}'
            for _, journey in people
        ]
        self._numbers = itertools.count()
        self._since = datetime.datetime.now(datetime.UTC) - datetime.timedelta(hours=8)

    def __call__(self, _number: int) -> bytes:
        """Return the next request, with a position that was never sent before."""
        number = next(self._numbers)
        at = self._since + datetime.timedelta(milliseconds=20 * number)
        body = self._bodies[number % JOURNEYS] % at.isoformat(timespec="milliseconds")
        return f"{self._heads[number % JOURNEYS]}{len(body)}\r\n\r\n{body}".encode()


def request_head(person: str) -> str:
    """Return the headers of this user's `record_points` call, up to the Content-Length value."""
    return (
        "POST /rpc/record_points HTTP/1.1\r\nHost: 127.0.0.1\r\nUser-Agent: bench\r\n"
        f"Accept: application/json\r\nAuthorization: Bearer {access_token(person)}\r\n"
        "Content-Type: application/json\r\nContent-Length: "
    )


@dataclass(frozen=True)
class Rounds:
    """The results of every round, keyed by API variant and number of clients."""

    rates: Measured
    """Posts per second."""
    slowest: Measured
    """The 99th percentile of the response time, in seconds."""
    cpu: Measured
    """The API's CPU seconds per post."""


async def _measure(posts: Posts, started: dict[str, Service]) -> Rounds:
    rounds = Rounds(defaultdict(list), defaultdict(list), defaultdict(list))
    for served in started.values():
        await drive([served.port], posts, 2 * JOURNEYS, 64)
    for _ in range(ROUNDS):
        for clients in CLIENTS:
            for name, served in started.items():
                before, count = served.cpu(), REQUESTS[name]
                elapsed, latencies = await drive([served.port], posts, count, clients)
                rounds.rates[name, clients].append(count / elapsed)
                rounds.slowest[name, clients].append(quantiles(latencies, n=100)[-1])
                rounds.cpu[name, clients].append((served.cpu() - before) / count)
    return rounds


def results() -> list[Result]:
    """Run both variants in turns. Return throughput, p99 and CPU for each number of clients."""
    with divided_cores() as cores, bench_server() as bench, bench_redis() as redis:
        # Both variants run on the same core. Only one is under load at a time.
        ours, peer = (pinned_api(bench, redis, cores, m, **SETTINGS) for m in MODULES.values())
        with ours as grouped, peer as plain:
            os.sched_setaffinity(0, cores.load)
            rounds = uvloop.run(_measure(Posts(bench), {"grouped": grouped, PEER: plain}))
    return [line for clients in CLIENTS for line in _lines(clients, rounds)]


def _lines(clients: int, rounds: Rounds) -> Iterator[Result]:
    for what, unit, factor, measured, goal in (
        ("posts of one point", "1/s", 1, rounds.rates, ">= 1.7"),
        ("their 99th percentile", "ms", 1e3, rounds.slowest, CLIENTS[clients]),
        ("CPU of the API for one", "µs", 1e6, rounds.cpu, None),
    ):
        value, peer = (median(measured[name, clients]) * factor for name in MODULES)
        what = f"{what}, {clients} clients"
        yield Result(what, value, unit, PEER, value / peer, goal, ROUNDS)
