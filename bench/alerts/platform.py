"""Start the whole platform for a benchmark: durable servers, Redis Cluster, processes and provider
stand-ins.
"""

from collections.abc import Callable, Iterator
from contextlib import aclosing, contextmanager
from dataclasses import dataclass
from typing import Any

import httpx
import psycopg

from bench.harness.load import start_walks
from bench.harness.platform import all_processes, stand_ins
from bench.harness.processes import temporary_folder
from bench.harness.servers import bench_redis, pair
from tests.fixtures.stand_ins import StandIns
from tests.ha.people import LAT, LON, Caller, People, settle
from tests.ha.stack import Stack
from tests.support.redis_cluster import TestCluster

WALKERS, ACCOUNTS = 200, 100
CHANNELS = ["live", "sms", "email"]
CONTACTS = [("sms", 0), ("email", 1), ("sms", None)]


@dataclass
class Platform:
    """The running platform and its simulated users."""

    db: psycopg.Connection
    redis: TestCluster
    stack: Stack
    people: People
    services: StandIns
    """The addresses of the provider stand-ins, which run in a separate process."""
    journeys: list[tuple[str, str]]
    """The (user, journey) pairs of the walkers who only send positions."""

    def caller(self) -> aclosing[Caller]:
        """Return a client that calls for help through the lane, for `async with`."""
        return aclosing(Caller(self.stack.apis, self.stack.lane))

    def records(self) -> list[dict[str, Any]]:
        """Return the requests that the stand-ins have received."""
        found: list[dict[str, Any]] = httpx.get(f"{self.services.url}/records", timeout=120).json()
        return found


@contextmanager
def platform(providers: Callable[[str], str] | None = None) -> Iterator[Platform]:
    """Start the platform, and kill and remove it on exit.

    `providers` is given the stand-ins' URL, and returns the text of a providers file.
    """
    with (
        stand_ins() as services,
        temporary_folder() as folder,
        bench_redis() as redis,
        pair() as servers,
        servers.primary.connect() as db,
    ):
        settings = services.settings
        if providers is not None:
            (file := folder / "providers.toml").write_text(providers(services.url))
            settings["SAFEROUTE_PROVIDERS_FILE"] = str(file)
        people = settle(db, WALKERS, ACCOUNTS, channels=CHANNELS, contacts=CONTACTS)
        journeys = start_walks(db, 500, LON, LAT)
        with all_processes(servers, redis, settings) as stack:
            yield Platform(db, redis, stack, people, services, journeys)
