"""Publish positions as an API process does after a commit.

`python -m bench.live.publisher` reads the same commands as socketio/publisher.mjs.
"""

import asyncio
import json
import sys
import time
from datetime import UTC, datetime

import uvloop

from api.rpc.publications import Publications
from common.redis.client import Redis
from common.settings import settings


async def main() -> None:
    """Run each command from standard input."""
    redis = Redis(settings())
    assert await redis.warm()
    publications = Publications(redis)
    print("ready", flush=True)
    while line := await asyncio.to_thread(sys.stdin.readline):
        order = json.loads(line)
        topics = order["topics"]
        begun = time.monotonic()
        for number in range(order["messages"]):
            early = begun + number / order["per_second"] - time.monotonic()
            # Yield even when behind schedule, so that Redis's replies are read. Publications are
            # dropped if too many are pending.
            await asyncio.sleep(early if early > 0.001 else 0)
            topic, now = topics[number % len(topics)], datetime.now(UTC)
            message = {
                "type": "position",
                "topic": topic,
                "seq": round(now.timestamp() * 1_000_000),
                "recorded_at": now.isoformat(),
                "lon": -77.03654,
                "lat": 38.89768,
                "speed_mps": 1.3,
                "accuracy_m": None,
            }
            publications.publish_all(json.dumps([{"topic": topic, "message": message}]))
        await publications.close()
        print("done", flush=True)


if __name__ == "__main__":
    uvloop.run(main())
