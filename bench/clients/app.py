"""Queue positions offline, then send them: app.py URL TOKEN FILE POSITIONS SECONDS."""

import asyncio
import sys
import time

import httpx

from saferoute_client import FileStorage, SafeRoute
from saferoute_client.schemas import Fix


class Network(httpx.AsyncHTTPTransport):
    """A network that can be switched off."""

    is_online = True

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        """Send a request, or fail at once."""
        if not self.is_online:
            raise httpx.ConnectError("offline")
        return await super().handle_async_request(request)


def fix(n: int, at: str) -> Fix:
    """Return the nth position of the walk."""
    lon, lat = -1.98 + n / 712345, 51.22 + n / 912345
    return Fix(lon=lon, lat=lat, accuracy_m=8.5, speed_mps=1.3, battery_pct=60, recorded_at=at)


async def main(url: str, token: str, file: str, count: int, seconds: int) -> None:
    """Print the CPU seconds of queuing and of sending. With `seconds`, walk on after an SOS."""
    network = Network()
    async with SafeRoute(url, token=token, storage=FileStorage(file), transport=network) as api:
        at = api.time(-5 * count)
        walk = await api.start_walk({"from_lon": -1.98, "from_lat": 51.22, "started_at": at})
        await walk.received()
        network.is_online, began = False, time.process_time()
        for n in range(1, count + 1):
            await walk.record(**fix(n, api.time(5 * (n - count))))
            await asyncio.sleep(0)
        network.is_online, queued = True, time.process_time()
        if seconds:
            await api.sos()
        for n in range(seconds // 5):
            await asyncio.sleep(5)
            await walk.record(**fix(count + n, api.time()))
        while not await api.outbox.flush():
            pass
        print(queued - began, time.process_time() - queued)


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], sys.argv[2], sys.argv[3], *map(int, sys.argv[4:])))
