"""nginx in front of two API processes, which can be killed and started again."""

import contextlib
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field

import httpx
import pytest

from ops.servers.identity import NOBODY
from tests.fixtures.twilio import TOKEN
from tests.support.nginx import Front, running_gateway
from tests.support.ports import free_port
from tests.support.postgres import Primary, wait_for_replay
from tests.support.serving import Api, serve
from tests.support.waiting import eventually

BURST, CALLS_AT_ONCE = 20, 8
PUBLIC = "https://walks.example"
ME = "6a2f41a3-c54c-4be8-8a2f-41a3c54cfbe8"


@dataclass
class Apis:
    """API processes that a test can kill and restart, keyed by port."""

    start_one: Callable[[int], contextlib.AbstractContextManager[Api]]
    ports: tuple[int, ...]
    running: dict[int, Api] = field(default_factory=dict)
    _stack: contextlib.ExitStack = field(default_factory=contextlib.ExitStack)

    def start(self, port: int) -> None:
        self.running[port] = self._stack.enter_context(self.start_one(port))

    def kill(self, port: int) -> None:
        """Kill the process with SIGKILL, like a crash."""
        process = self.running.pop(port).process
        process.kill()
        process.wait()

    def heal(self) -> None:
        for port in set(self.ports) - self.running.keys():
            self.start(port)

    def close(self) -> None:
        self._stack.close()


@pytest.fixture(scope="package")
def started(database, primary: Primary, standby: Primary) -> Iterator[Apis]:
    wait_for_replay(primary, standby)

    def start_one(port: int) -> contextlib.AbstractContextManager[Api]:
        return serve(
            [primary.port, standby.port],
            "contract",
            primary.password,
            SAFEROUTE_API_PORT=str(port),
            # Three API processes share the connection budget: the two started here and the one from
            # tests/contract/conftest.py.
            SAFEROUTE_API_PROCESSES="3",
            SAFEROUTE_TRUSTED_PROXIES="127.0.0.1",
            SAFEROUTE_PUBLIC_URL=PUBLIC,
            SAFEROUTE_TWILIO_AUTH_TOKEN=TOKEN,
        )

    apis = Apis(start_one, (free_port(), free_port()))
    try:
        apis.heal()
        yield apis
    finally:
        apis.close()


@pytest.fixture
def apis(started: Apis) -> Iterator[Apis]:
    """Yield the two API processes, and afterwards restart any that the test killed."""
    yield started
    started.heal()


@pytest.fixture(scope="package")
def front(started: Apis) -> Iterator[Front]:
    """Run nginx with rate limits so high that no test reaches them."""
    with running_gateway(api=started.ports, calls_per_s=10_000, burst=10_000) as running:
        yield running


@pytest.fixture(scope="package")
def strict_front(started: Apis) -> Iterator[Front]:
    """Run nginx with low rate limits that refill slowly, so that a test reaches them quickly."""
    limits = {"calls_per_s": 1, "burst": BURST, "connections": CALLS_AT_ONCE}
    with running_gateway(api=started.ports, workers=1, **limits) as running:
        yield running


@pytest.fixture
def caller(front: Front) -> Iterator[httpx.Client]:
    with httpx.Client(base_url=front.url) as client:
        yield client


def wait_for_more(answers: list[object], number: int = 40) -> None:
    wanted = len(answers) + number
    eventually(lambda: len(answers) >= wanted)


def refilled_since(began: float) -> float:
    """Return an upper bound for the number of requests that nginx has admitted since `began`.

    nginx admits `BURST` + 1 requests immediately, and then one more per second.
    """
    return BURST + 1 + (time.monotonic() - began)


def client(front: Front, address: str) -> httpx.Client:
    """Return a client that connects from this loopback address."""
    transport = httpx.HTTPTransport(local_address=address, verify=NOBODY)
    return httpx.Client(base_url=front.url, transport=transport)
