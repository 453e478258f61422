"""Start the whole platform for a benchmark: durable servers, Redis Cluster, processes and provider
stand-ins.
"""

import json
import os
import subprocess
import sys
import uuid
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
import psycopg

from bench.consistency.servers import pair
from bench.redis import bench_redis
from bench.report import REPOSITORY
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


class Helper:
    """A helper process that exchanges lines of text with the benchmark over stdin and stdout."""

    def __init__(self, module: str, *words: str) -> None:
        self._process = subprocess.Popen(
            [sys.executable, "-m", module, *words],
            cwd=REPOSITORY,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        )

    def say(self, what: Any) -> None:
        """Send one line of JSON to the process."""
        assert self._process.stdin is not None
        self._process.stdin.write(json.dumps(what) + "\n")
        self._process.stdin.flush()

    def heard(self) -> str:
        """Wait for the next line of output and return it."""
        assert self._process.stdout is not None
        return self._process.stdout.readline()

    def told(self) -> Any:
        """Wait for the next line of output and parse it as JSON."""
        return json.loads(self.heard())

    def result(self) -> Any:
        """Close the process's input and return its final output."""
        told, _ = self._process.communicate()
        return json.loads(told)

    def kill(self) -> None:
        """Kill the process if it is still running."""
        self._process.kill()
        self._process.wait()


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
            journeys = walks(db)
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
    process = subprocess.Popen(
        [
            *(sys.executable, "-m", "tests.fixtures"),
            *("--port", str(described.port), "--smtp-port", str(described.smtp_port)),
        ],
        cwd=REPOSITORY,
        env=os.environ,
        stdout=subprocess.PIPE,
        text=True,
    )
    assert process.stdout is not None
    process.stdout.readline()
    try:
        yield described
    finally:
        process.kill()
        process.wait()


def walks(db: psycopg.Connection) -> list[tuple[str, str]]:
    """Create users who have one journey each."""
    found = [(str(uuid.uuid4()), str(uuid.uuid4())) for _ in range(500)]
    db.cursor().executemany(
        "insert into core.journeys (journey_id, user_id, cell, started_at, origin)"
        " select %s, %s, st_geohash(p, 5), now(), p from st_point(%s, %s, 4326) as p",
        [(journey, person, LON, LAT) for person, journey in found],
    )
    return found


def percentile(values: Sequence[float], share: float) -> float:
    """Return a percentile of the values. `share` is from 0 to 1, so 0.99 gives the p99."""
    ordered = sorted(values)
    return ordered[min(len(ordered) - 1, int(len(ordered) * share))]
