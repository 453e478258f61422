"""Simulate walkers in a separate process: `python -m bench.alerts.walkers RATE URL...`.

It posts RATE positions per second, ten per call, until its input closes. Then it prints the number
stored, the elapsed seconds, and the p99 of a call in seconds. The first line of standard input is a
JSON array of [user, journey].
"""

import itertools
import json
import sys
import time
from datetime import UTC, datetime, timedelta
from statistics import quantiles

import aiohttp
import uvloop

from bench.harness.load import until_input_ends
from tests.ha.people import LAT, LON, token

_POINTS = 10  # Positions per call.
_ANSWERED_S = 10


async def main(rate: float, urls: list[str]) -> dict[str, float]:
    """Post positions for each walker in turn, without waiting for the responses."""
    walks = [
        (journey, {"Authorization": f"Bearer {token(person)}"})
        for person, journey in json.loads(sys.stdin.readline())
    ]
    numbers = itertools.count()
    found = {"stored": 0, "failed": 0}
    times: list[float] = []

    async def post(_due: float) -> None:
        number = next(numbers)
        journey, headers = walks[number % len(walks)]
        at = datetime.now(UTC) - timedelta(hours=1)
        points = [
            {"recorded_at": (at + timedelta(milliseconds=n)).isoformat(), "lon": LON, "lat": LAT}
            for n in range(_POINTS)
        ]
        url = f"{urls[number % len(urls)]}/rpc/record_points"
        began = time.perf_counter()
        try:
            body = {"journey_id": journey, "points": points}
            async with client.post(url, json=body, headers=headers) as answer:
                answer.raise_for_status()
                await answer.read()
        except aiohttp.ClientError, TimeoutError:
            found["failed"] += 1
        else:
            found["stored"] += _POINTS
        times.append(time.perf_counter() - began)

    async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=_ANSWERED_S)) as client:
        print("ready", flush=True)
        began = time.perf_counter()
        await until_input_ends(rate / _POINTS, post)
    return {**found, "seconds": time.perf_counter() - began, "p99": quantiles(times, n=100)[98]}


if __name__ == "__main__":
    print(json.dumps(uvloop.run(main(float(sys.argv[1]), sys.argv[2:]))))
