"""Request routes from a separate process: `python -m bench.import.walkers RATE URL`.

It sends RATE requests per second, without waiting for the responses, until its input closes. Then
it prints the response times and the failures. The first line of standard input is a JSON array of
arguments for safe_routes.
"""

import asyncio
import itertools
import json
import sys
import time

import aiohttp
import uvloop


async def main(rate: float, url: str) -> dict[str, list[object]]:
    """Send the requests, and measure the latency of each from its scheduled start."""
    trips = itertools.cycle(json.loads(sys.stdin.readline()))
    ended = asyncio.create_task(asyncio.to_thread(sys.stdin.readline))
    seconds: list[object] = []
    failures: list[object] = []

    async def ask(client: aiohttp.ClientSession, trip: dict[str, float], due: float) -> None:
        try:
            async with client.post(f"{url}/rpc/safe_routes", json=trip) as answer:
                text = await answer.text()
                if answer.status != 200:
                    failures.append(f"{answer.status} {text}")
        except (aiohttp.ClientError, TimeoutError) as error:
            failures.append(repr(error))
        seconds.append(time.perf_counter() - due)

    patience = aiohttp.ClientTimeout(total=60)
    async with aiohttp.ClientSession(timeout=patience) as client, asyncio.TaskGroup() as calls:
        due = time.perf_counter()
        while not ended.done():
            calls.create_task(ask(client, next(trips), due))
            due += 1 / rate
            await asyncio.sleep(max(0, due - time.perf_counter()))
    return {"seconds": seconds, "failures": failures}


if __name__ == "__main__":
    print(json.dumps(uvloop.run(main(float(sys.argv[1]), sys.argv[2]))))
