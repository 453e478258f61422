"""Measure the wall time and CPU of a rate-limit check, relative to one Redis round trip."""

import asyncio
import contextlib
import gc
import random
import time
from collections import defaultdict
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from statistics import median
from types import SimpleNamespace
from typing import Any, cast

from limits import RateLimitItemPerMinute
from limits.aio.storage import RedisClusterStorage
from limits.aio.strategies import SlidingWindowCounterRateLimiter

from api.callers.limits import Limits
from api.catalogue.cache import Catalogue, Contents
from api.catalogue.policies import by_class
from api.shared.caller import Caller
from common.redis.client import Redis, RedisUnavailableError
from common.settings import Settings
from tests.support.redis_cluster import TestCluster

STOCK = "the library's counter"
CALLS = 400  # calls per contender in each round
CALLERS = 500


def limits_of(redis: Redis, rows: Sequence[dict[str, Any]]) -> Limits:
    """Return the product's limiter, configured with these rows of `core.rate_limits`."""
    contents = Contents(
        statuses={"SR047": 503, "SR070": 429},
        meanings={"SR047": ("Not now.", None), "SR070": ("Too many requests.", None)},
        policies=by_class(rows),
    )
    return Limits(redis, cast(Catalogue, SimpleNamespace(contents=contents)))


def row(kind: str, amount: int, window_s: int, *, is_hard: bool) -> dict[str, Any]:
    """Return a row of `core.rate_limits` for a per-user limit."""
    return {
        "class": kind,
        "subject": "user",
        "api_key_id": None,
        "amount": amount,
        "window_s": window_s,
        "is_hard": is_hard,
    }


def person(number: int) -> Caller:
    """Return a signed-in caller."""
    user_id = f"00000000-0000-4000-8000-{number:012}"
    return Caller("authenticated", "{}", True, float("inf"), user_id)


@dataclass(frozen=True)
class Cost:
    """Microseconds per call."""

    wall: float
    cpu: float


async def measure(cluster: TestCluster, rounds: int, in_flight: int) -> dict[str, list[Cost]]:
    """Measure every contender in each round, in random order."""
    hosts, password = cluster.settings.values()
    redis = Redis(Settings(redis_hosts=hosts, redis_password=password))
    if not await redis.warm():
        raise SystemExit("bench: the Redis Cluster is not up")
    rows = [row("reads", 10**6, 60, is_hard=False), row("codes", 1000, 60, is_hard=True)]
    limits = limits_of(redis, rows)
    stock = SlidingWindowCounterRateLimiter(
        RedisClusterStorage(f"async+redis+cluster://:{password}@{hosts}", implementation="redispy")
    )
    item = RateLimitItemPerMinute(10**6)
    people = [person(number) for number in range(CALLERS)]
    keys = [f"bench:{number}" for number in range(CALLERS)]
    contenders: dict[str, Callable[[int], Awaitable[Any]]] = {
        STOCK: lambda n: stock.hit(item, keys[n % CALLERS]),
        "GET": lambda n: redis.get(keys[n % CALLERS]),
        "INCR": lambda n: redis.incr(keys[n % CALLERS]),
        "counter": lambda n: limits.admit("reads", people[n % CALLERS], "127.0.0.1"),
        "moving window": lambda n: limits.admit("codes", people[n % CALLERS], "127.0.0.1"),
    }
    # Grow the connection pool by one connection at a time, because redis-py 8.1 fails if it opens
    # several at once.
    for ever_more in range(in_flight):
        await asyncio.gather(*(stock.hit(item, "warm") for _ in range(ever_more + 1)))
    found = defaultdict(list)
    gc.freeze()
    for number in range(rounds + 1):
        for name in random.sample(list(contenders), len(contenders)):
            cost = await _undisturbed(redis, contenders[name], in_flight)
            if number:  # The first round is a warm-up.
                found[name].append(cost)
    await redis.aclose()
    return found


async def _undisturbed(
    redis: Redis, contender: Callable[[int], Awaitable[Any]], in_flight: int
) -> Cost:
    """Measure a contender, and repeat if Redis timed out meanwhile, as it may on a busy machine."""
    while True:
        with contextlib.suppress(RedisUnavailableError):
            cost = await _cost(contender, in_flight)
            if redis.is_up:
                return cost
        while not redis.is_up:
            await asyncio.sleep(0.1)


async def _cost(contender: Callable[[int], Awaitable[Any]], in_flight: int) -> Cost:
    async def worker(first: int) -> None:
        for number in range(first, CALLS, in_flight):
            await contender(number)

    began, cpu = time.perf_counter(), time.process_time()
    await asyncio.gather(*(worker(first) for first in range(in_flight)))
    took = (time.perf_counter() - began) * in_flight / CALLS
    return Cost(took * 1e6, (time.process_time() - cpu) / CALLS * 1e6)


def of(costs: Sequence[Cost], what: str) -> float:
    """Return the median of one field over the rounds."""
    return median(getattr(cost, what) for cost in costs)
