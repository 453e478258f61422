"""One of several processes that share a rate limit.

`python -m bench.limits.callers SECONDS` prints the times of its admitted calls and its slowest
check. All processes call in the same bursts, which is the worst case for a sliding-window counter.
"""

import asyncio
import json
import random
import sys
import time
from typing import Any

import uvloop
from prometheus_client import REGISTRY

from api.shared.errors import RequestError
from bench.limits.cost import limits_of, person, row
from common.redis.client import Redis
from common.settings import settings

AMOUNT, WINDOW = 100, 2
KINDS = {"moving window": "routes", "counter": "reads"}
"""Maps each rate-limiting algorithm to the endpoint class that is used to test it."""
_PAUSE = 0.004
_BURST = 0.5  # seconds


async def main(seconds: float) -> dict[str, Any]:
    """Make calls that are checked by each of the two rate-limiting algorithms, concurrently."""
    redis = Redis(settings())
    await redis.warm()
    limits = limits_of(
        redis,
        [
            row(KINDS["moving window"], AMOUNT, WINDOW, is_hard=True),
            row(KINDS["counter"], AMOUNT, WINDOW, is_hard=False),
        ],
    )
    print("ready", flush=True)
    begins = float(await asyncio.to_thread(sys.stdin.readline))
    found = await asyncio.gather(*(_call(limits, kind, begins, seconds) for kind in KINDS.values()))
    await redis.aclose()
    return dict(zip(KINDS, found, strict=True))


async def _call(limits: Any, kind: str, begins: float, seconds: float) -> dict[str, Any]:
    caller, admitted, refused, slowest = person(1), [], 0, 0.0
    await asyncio.sleep(begins - time.time())
    while (now := time.time()) < begins + seconds:
        if random.Random(int(now / _BURST)).random() < 0.5:
            await asyncio.sleep(_PAUSE)
            continue
        began = time.perf_counter()
        try:
            await limits.admit(kind, caller, "127.0.0.1")
            admitted.append((now, time.time()))
        except RequestError:
            refused += 1
        slowest = max(slowest, time.perf_counter() - began)
        await asyncio.sleep(_PAUSE * random.random())
    labels = {"class": kind, "subject": "user", "decision": "admitted", "store": "process"}
    alone = REGISTRY.get_sample_value("saferoute_limit_decisions_total", labels)
    return {"admitted": admitted, "alone": alone, "refused": refused, "slowest": slowest}


if __name__ == "__main__":
    print(json.dumps(uvloop.run(main(float(sys.argv[1])))))
