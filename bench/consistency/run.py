"""Check read-your-writes consistency on a standby, and measure what it costs."""

import asyncio
import itertools
import time
import uuid
from collections import defaultdict
from collections.abc import Awaitable, Callable
from pathlib import Path
from statistics import median, quantiles

import asyncpg
import uvloop

from api.database.consistency import Position
from api.database.servers import Servers
from bench.consistency.pairs import Outcome, write_and_read
from bench.harness.postgres import claims
from bench.harness.servers import Pair, api, bench_redis, pair
from bench.report import Result, write_result

PAIRS = 10_000
DELAY_MS = 30
ROUNDS = 15
READS, WRITES = 2000, 1000  # calls per variant in each round
IN_FLIGHT = (1, 16)
CLAIMS = claims(uuid.uuid4())
CALL = "select * from core.call($1, $2, $3, $4, $5, $6, $7, $8, $9)"
LIST = (
    *("authenticated", True, CLAIMS, "GET", "/rpc/my_journeys", "{}", "bench"),
    *("select api.my_journeys()::text", "{}"),
)
Way = Callable[[], Awaitable[object]]


def start_journey() -> tuple[object, ...]:
    """Return the arguments of `core.call` that start a new journey."""
    statement = "select api.start_journey(($1->>'id')::uuid, -1.98, 51.22)::text"
    return (
        *("authenticated", False, CLAIMS, "POST", "/rpc/start_journey", "{}", "bench"),
        *(statement, f'{{"id":"{uuid.uuid4()}"}}'),
    )


async def timed(way: Way, count: int, in_flight: int) -> tuple[float, float]:
    """Return the elapsed time and this process's CPU per call, in µs."""
    numbers = itertools.count()

    async def drive() -> None:
        while next(numbers) < count:
            await way()

    cpu, began = time.process_time(), time.perf_counter()
    await asyncio.gather(*(drive() for _ in range(in_flight)))
    return (time.perf_counter() - began) / count * 1e6, (time.process_time() - cpu) / count * 1e6


async def alternate(ways: dict[str, Way], count: int, in_flight: int) -> dict[str, list[float]]:
    """Time the variants alternately, and return the µs per call of each round.

    The elapsed times are under the variant's name, and the CPU times under that name plus " cpu".
    """
    figures: dict[str, list[float]] = defaultdict(list)
    for _ in range(ROUNDS):
        for name, way in ways.items():
            elapsed, cpu = await timed(way, count, in_flight)
            figures[name].append(elapsed)
            figures[f"{name} cpu"].append(cpu)
    return figures


async def in_this_process(servers: Pair) -> list[Result]:
    """Measure the cost of routing and of tokens in the API's connection router, without HTTP."""
    routed = Servers(servers.settings, lambda: None)
    await routed.open()
    # `reads` takes 16 of this pool's connections for its baseline without pooling. The other 16
    # serve its baseline with pooling.
    direct = await asyncpg.create_pool(
        servers.standby.url("authenticator"), min_size=16, max_size=32, reset=_no_reset
    )
    try:
        return [*await reads(routed, direct), *await writes(routed)]
    finally:
        direct.terminate()
        await routed.close()


async def _no_reset(_connection: asyncpg.Connection) -> None:
    pass


async def reads(routed: Servers, direct: asyncpg.Pool) -> list[Result]:
    """Compare reads through the API's router with reads that go directly to the standby."""
    token = await seen_by_all(routed)
    free = [await direct.acquire() for _ in range(max(IN_FLIGHT))]

    async def by_pool() -> None:
        async with direct.acquire() as connection:
            await connection.fetch(CALL, *LIST)

    async def by_connection() -> None:
        connection = free.pop()
        await connection.fetch(CALL, *LIST)
        free.append(connection)

    ways: dict[str, Way] = {
        "direct": by_connection,
        "pool": by_pool,
        "routed": lambda: routed.read(CALL, LIST, 5),
        "routed, token": lambda: routed.read(CALL, LIST, 5, after=token),
    }
    results = []
    for in_flight in IN_FLIGHT:
        figures = await alternate(ways, READS, in_flight)
        for name, what in (("routed", "without"), ("routed, token", "with")):
            for peer, against, goal in (
                ("direct", "bare connection to the standby", "<= 1.35"),
                ("pool", "asyncpg's pool to the standby", None),
            ):
                value = median(figures[name])
                ratio = value / median(figures[peer])
                measure = f"read {what} token, {in_flight} in flight"
                results.append(Result(measure, value, "µs", against, ratio, goal, ROUNDS))
    return results


async def seen_by_all(routed: Servers) -> Position:
    """Return a WAL position that the standby has already replayed."""
    position = await routed.position()
    assert position is not None
    while not all(report.reads for report in routed.reports() if report.state == "standby"):
        await asyncio.sleep(0.1)
    await asyncio.sleep(2)
    return position


async def writes(routed: Servers) -> list[Result]:
    """Compare writes that fetch a consistency token with writes that do not."""

    async def write() -> None:
        await routed.write(CALL, start_journey(), 5)

    async def write_with_token() -> None:
        await write()
        assert await routed.position() is not None

    results = []
    for in_flight in IN_FLIGHT:
        ways: dict[str, Way] = {"without": write, "with": write_with_token}
        figures = await alternate(ways, WRITES, in_flight)
        for suffix, what in (("", "write with token"), (" cpu", "CPU of a write with token")):
            value = median(figures[f"with{suffix}"])
            ratio = value / median(figures[f"without{suffix}"])
            measure = f"{what}, {in_flight} in flight"
            results.append(Result(measure, value, "µs", "without", ratio, None, ROUNDS))
    return results


def staleness_results(outcome: Outcome, what: str, goal: str | None) -> list[Result]:
    """Return the number of stale reads and their latency."""
    of = f"stale of {outcome.pairs:,} reads after a write, {what}"
    percentiles = quantiles(outcome.read_ms, n=100)
    return [
        Result(of, outcome.stale, "reads", goal=goal),
        Result(f"read {what}, median", percentiles[49], "ms"),
        Result(f"read {what}, 99 %", percentiles[98], "ms"),
    ]


def main() -> None:
    """Measure and write the result."""
    with pair() as servers, bench_redis() as redis:
        results = uvloop.run(in_this_process(servers))
        with servers.standby.connect() as standby:
            standby.execute(f"alter system set recovery_min_apply_delay = {DELAY_MS}")
            standby.execute("select pg_reload_conf()")
        with api(servers, redis) as port:
            for with_token, goal in ((False, None), (True, "<= 0")):
                outcome = uvloop.run(write_and_read(port, PAIRS, with_token=with_token))
                results += staleness_results(
                    outcome, f"{'with' if with_token else 'without'} token", goal
                )
    write_result(Path(__file__).parent, "Reading one's own writes", results)


if __name__ == "__main__":
    main()
