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
from typing import Any

import aiohttp
import uvloop

from bench.harness.load import until_input_ends
from tests.ha.people import LAT, LON, token

_POINTS = 10  # Positions per call.
_ANSWERED_S = 10


class Walkers:
    """Posts positions for each walker in turn."""

    def __init__(self, urls: list[str], walks: list[list[str]]) -> None:
        self._urls = urls
        self._walks = [
            (journey, {"Authorization": f"Bearer {token(person)}"}) for person, journey in walks
        ]
        self._numbers = itertools.count()
        self._since = datetime.now(UTC) - timedelta(hours=1)
        self._client = aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=_ANSWERED_S))
        self.stored = 0
        self.failed = 0
        self.times: list[float] = []

    async def post(self, _due: float) -> None:
        number = next(self._numbers)
        journey, headers = self._walks[number % len(self._walks)]
        at = self._since + timedelta(milliseconds=100 * number)
        points: list[dict[str, Any]] = [
            {"recorded_at": (at + timedelta(milliseconds=n)).isoformat(), "lon": LON, "lat": LAT}
            for n in range(_POINTS)
        ]
        url = f"{self._urls[number % len(self._urls)]}/rpc/record_points"
        began = time.perf_counter()
        try:
            body = {"journey_id": journey, "points": points}
            async with self._client.post(url, json=body, headers=headers) as answer:
                answer.raise_for_status()
                await answer.read()
        except (aiohttp.ClientError, TimeoutError):
            self.failed += 1
        else:
            self.stored += _POINTS
        self.times.append(time.perf_counter() - began)

    async def aclose(self) -> None:
        await self._client.close()


async def main(rate: float, urls: list[str]) -> None:
    """Post positions at this rate without waiting for the responses."""
    walkers = Walkers(urls, json.loads(sys.stdin.readline()))
    print("ready", flush=True)
    began = time.perf_counter()
    await until_input_ends(rate / _POINTS, walkers.post)
    await walkers.aclose()
    seconds = time.perf_counter() - began
    p99 = quantiles(walkers.times, n=100)[98]
    found = {
        "stored": walkers.stored,
        "failed": walkers.failed,
        "seconds": seconds,
        "p99": p99,
    }
    print(json.dumps(found))


if __name__ == "__main__":
    uvloop.run(main(float(sys.argv[1]), sys.argv[2:]))
