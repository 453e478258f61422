"""Measure analyses during a minute in which the model provider fails.

The provider is down, hangs and gives false answers.
"""

import asyncio
import random
import time
import uuid

import httpx

from bench.ai.platform import Platform, headers
from bench.harness.figures import percentile
from bench.report import Result

_FAULTS = ("down", "hang", "lies")
_FAULT_S = 20.0
_RATE = 3.0


async def measure(running: Platform) -> list[Result]:
    """Measure the errors and latency that users see, and how soon after the outage the model's
    texts are generated again.
    """
    times: list[float] = []
    errors = 0
    tasks: set[asyncio.Task[None]] = set()
    pick = random.Random(3)

    async with httpx.AsyncClient(base_url=running.api, timeout=60) as client:

        async def ask() -> None:
            nonlocal errors
            # Random hours and languages miss the cache, so a model has to be called.
            asked = {
                "analysis_id": str(uuid.uuid4()),
                "route": pick.choice(running.walks),
                "at": f"2017-06-{pick.randrange(10, 28)}T{pick.randrange(24):02}:00:00-04:00",
                "language": pick.choice(["en", "es", "fr", "de", "pt", "hi"]),
            }
            began = time.perf_counter()
            answer = await client.post("/rpc/analyze_route", json=asked, headers=headers())
            times.append(time.perf_counter() - began)
            errors += answer.status_code != 200

        async def people(seconds: float) -> None:
            until = time.monotonic() + seconds
            while time.monotonic() < until:
                tasks.add(asyncio.create_task(ask()))
                await asyncio.sleep(pick.expovariate(_RATE))

        for kind in _FAULTS:
            httpx.post(f"{running.provider}/faults", json={"kind": kind})
            await people(_FAULT_S)
            httpx.delete(f"{running.provider}/faults")
        before = running.texts("ready")
        ended = time.monotonic()
        while running.texts("ready") == before:
            assert time.monotonic() < ended + 120, "no model writes again"
            await asyncio.sleep(0.1)
        back_s = time.monotonic() - ended
        await asyncio.gather(*tasks)
    what = "provider down, hung and lying for 60 s"
    longest = running.stats()["longest_s"]
    return [
        Result(f"{what}: analyses asked for", len(times), "calls"),
        Result(f"{what}: errors to people", errors, "calls", goal="<= 0"),
        Result(f"{what}: their answers, p99", percentile(times, 0.99) * 1e3, "ms"),
        Result(f"{what}: longest call to a model", longest, "s", goal="<= 31"),
        Result("until a model writes again", back_s, "s", goal="<= 10"),
    ]
