"""Request routes from a separate process: `python -m bench.import.walkers RATE URL`.

It sends RATE requests per second, without waiting for the responses, until its input closes. Then
it prints the response times and the failures. The first line of standard input is a JSON array of
arguments for safe_routes.
"""

import itertools
import json
import sys
import time

import aiohttp
import uvloop

from bench.harness.load import until_input_ends


async def main(rate: float, url: str) -> dict[str, list[object]]:
    """Send the requests, and measure the latency of each from its scheduled start."""
    trips = itertools.cycle(json.loads(sys.stdin.readline()))
    seconds: list[object] = []
    failures: list[object] = []

    async def ask(due: float) -> None:
        try:
            async with client.post(f"{url}/rpc/safe_routes", json=next(trips)) as answer:
                text = await answer.text()
                if answer.status != 200:
                    failures.append(f"{answer.status} {text}")
        except (aiohttp.ClientError, TimeoutError) as error:
            failures.append(repr(error))
        seconds.append(time.perf_counter() - due)

    async with aiohttp.ClientSession(timeout=aiohttp.ClientTimeout(total=60)) as client:
        await until_input_ends(rate, ask)
    return {"seconds": seconds, "failures": failures}


if __name__ == "__main__":
    print(json.dumps(uvloop.run(main(float(sys.argv[1]), sys.argv[2]))))
