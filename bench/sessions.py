"""`python -m bench.sessions [PEOPLE [DEVICES]]`: fill the default Redis of 8 GB with sessions.

The API's own code begins and refreshes each session, so the records are real. A person with two
devices takes 949 bytes.
"""

import asyncio
import sys
import tempfile
import uuid
from pathlib import Path
from typing import Any, cast

import redis

from api.endpoints.accounts.sessions import Sessions
from common.redis.client import Redis
from ops.servers.redis_cluster import OPTIONS
from ops.servers.sizing import Machine
from tests.support.plain_redis import connect, plain_redis

EIGHT_GB = Machine(memory_mb=7800, disk_mb=80_000)
"""A machine that is sold with 8 GB. The kernel keeps the rest."""
DEVICE = "Safari 18 on an iPhone 15 Pro"


class Batch:
    """Sends the scripts of `Sessions` in pipelines, instead of one at a time."""

    def __init__(self, client: redis.Redis) -> None:
        self._client, self._pipeline = client, client.pipeline(transaction=False)
        self._digests: dict[str, Any] = {}

    async def eval(self, script: str, *arguments: Any) -> bytes:
        if script not in self._digests:
            self._digests[script] = self._client.script_load(script)
        self._pipeline.evalsha(self._digests[script], *arguments)
        if len(self._pipeline) >= 2000:
            self.flush()
        return b"rotated"

    def flush(self) -> None:
        assert set(self._pipeline.execute()) <= {None, b"rotated"}


async def fill(folder: Path, people: int, devices: int) -> tuple[int, int]:
    """Sign people in. Return the bytes that their sessions take, and Redis's limit."""
    settings = {**OPTIONS, **EIGHT_GB.redis()}
    names = ("maxmemory", "maxmemory-policy", "hash-max-listpack-value")
    options = [word for name in names for word in (f"--{name}", settings[name])]
    with plain_redis(folder, *options) as port, connect(port) as client:
        empty = cast("dict[str, int]", client.info("memory"))
        batch = Batch(client)
        sessions = Sessions(cast("Redis", batch), b"a secret for measuring")
        for _ in range(people):
            user_id = str(uuid.uuid4())
            for _ in range(devices):
                _, token = await sessions.begin(user_id, DEVICE)
                await sessions.refresh(token)  # A refreshed session also holds its previous digest.
        batch.flush()
        assert client.dbsize() == people
        full = cast("dict[str, int]", client.info("memory"))
    return full["used_memory"] - empty["used_memory"], full["maxmemory"]


def main(people: int = 1_000_000, devices: int = 1) -> None:
    """Print the memory that the sessions take."""
    with tempfile.TemporaryDirectory() as folder:
        used, limit = asyncio.run(fill(Path(folder), people, devices))
    print(
        f"{people:,} people with {devices} sessions each take {used / 2**20:.0f} MB "
        f"of {limit / 2**20:.0f} MB, or {used / people:.0f} bytes each."
    )


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
