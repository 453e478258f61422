"""Start the whole platform for a benchmark: durable servers, Redis Cluster, processes and provider
stand-ins.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
import psycopg

from bench.harness.load import start_walks
from bench.harness.processes import PYTHON, Process
from bench.harness.servers import bench_redis, pair
from ops.database.schema import sources
from tests.fixtures.stand_ins import StandIns
from tests.ha.people import LAT, LON, People, settle
from tests.ha.stack import Stack, stack_on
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

    def records(self) -> list[dict[str, Any]]:
        """Return the requests that the stand-ins have received."""
        found: list[dict[str, Any]] = httpx.get(f"{self.services.url}/records", timeout=120).json()
        return found


@contextmanager
def platform(folder: Path, providers: Callable[[str], str] | None = None) -> Iterator[Platform]:
    """Start the platform, and kill and remove it on exit.

    `providers` is given the stand-ins' URL, and returns the text of a providers file.
    """
    with stand_ins() as services, bench_redis() as redis, pair() as servers:
        settings = services.settings
        if providers is not None:
            (file := folder / "providers.toml").write_text(providers(services.url))
            settings["SAFEROUTE_PROVIDERS_FILE"] = str(file)
        primary = servers.primary
        sources.set_passwords(primary.conninfo(), {"worker": primary.password})
        with psycopg.connect(primary.conninfo(), autocommit=True) as db:
            people = settle(db, WALKERS, ACCOUNTS, channels=CHANNELS, contacts=CONTACTS)
            journeys = start_walks(db, 500, LON, LAT)
            # This benchmark measures the cost of a call, so rate limits must not interfere.
            db.execute("delete from core.rate_limits")
            db.execute("vacuum analyze")
            ports = [primary.port, servers.standby_port]
            with stack_on(ports, "saferoute", primary.password, redis, folder, **settings) as stack:
                yield Platform(db, redis, stack, people, services, journeys)


@contextmanager
def stand_ins() -> Iterator[StandIns]:
    """Run the stand-ins in a separate process, so that they do not block the benchmark's event
    loop.
    """
    described = StandIns()
    ports = ("--port", str(described.port), "--smtp-port", str(described.smtp_port))
    with Process([*PYTHON, "tests.fixtures", *ports]) as process:
        process.hear()
        yield described


def percentile(values: Sequence[float], share: float) -> float:
    """Return a percentile of the values. `share` is from 0 to 1, so 0.99 gives the p99."""
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(len(ordered) * share))]
