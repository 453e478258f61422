"""Run Safe Route and socket.io on one Redis Cluster, each with two gateways and a publisher."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from uuid import UUID

from bench.harness.postgres import BenchServer, one, sign_in
from bench.harness.processes import PYTHON, Process, started
from bench.harness.servers import settings_for
from tests.support.ports import free_port
from tests.support.redis_cluster import TestCluster

GATEWAYS = 2
OURS, PEER = "saferoute", "socket.io"
SHARES = 10
"""The number of share links to create for a walk. Each admits 100 watchers per gateway."""
_SOCKETIO = Path(__file__).parent / "socketio"


@dataclass(frozen=True)
class Cores:
    """The cores of the gateways, of the watchers, and of everything else."""

    gateways: tuple[set[int], set[int]]
    watchers: set[int]
    rest: set[int]

    @classmethod
    def of_this_machine(cls, cores: Sequence[int]) -> Cores:
        """Divide up the cores that this process may use."""
        assert len(cores) >= 2, "the measurement needs two cores"
        if len(cores) < 4:
            return cls(({cores[0]}, {cores[0]}), {cores[1]}, set(cores[1:]))
        return cls(({cores[0]}, {cores[1]}), {cores[2]}, set(cores[3:]))


@dataclass(frozen=True)
class Peer:
    """The running processes of one contender."""

    name: str
    gateways: tuple[Process, ...]
    ports: tuple[int, ...]
    publisher: Process

    def cpu(self) -> float:
        """Return the CPU seconds that the gateways have used."""
        return sum(gateway.cpu() for gateway in self.gateways)

    def end(self) -> None:
        """Kill the gateways.

        Call this before the watchers disconnect, because a socket.io gateway crashes when its last
        room becomes empty.
        """
        for gateway in self.gateways:
            gateway.kill()
            gateway.wait()

    def watcher(self, number: int, topic: str, token: str) -> dict[str, object]:
        """Return a watcher's connection details. `number` selects the gateway, round robin."""
        at = f"ws://127.0.0.1:{self.ports[number % len(self.ports)]}"
        if self.name == PEER:
            path = f"/socket.io/?EIO=4&transport=websocket&room={topic}"
            return {"topic": topic, "url": at + path, "headers": {}}
        headers = {"Authorization": f"Bearer {token}"}
        return {"topic": topic, "url": f"{at}/live", "headers": headers}


@contextmanager
def both(bench: BenchServer, redis: TestCluster, cores: Cores) -> Iterator[list[Peer]]:
    """Run both contenders on the same cores. Only one gets load at a time."""
    with ours(bench, redis, cores) as mine, theirs(redis, cores) as peer:
        yield [mine, peer]


@contextmanager
def ours(bench: BenchServer, redis: TestCluster, cores: Cores) -> Iterator[Peer]:
    """Run Safe Route's gateways and publisher."""
    settings = partial(settings_for, bench, redis, api_processes=GATEWAYS)
    ports = tuple(free_port() for _ in range(GATEWAYS))
    gateways = tuple(
        Process([*PYTHON, "api.live"], settings(live_port=port), core)
        for port, core in zip(ports, cores.gateways, strict=True)
    )
    publisher = Process([*PYTHON, "bench.live.publisher"], settings(), cores.rest)
    with started(*gateways, publisher):
        for gateway, port in zip(gateways, ports, strict=True):
            gateway.expect(f"listening on ws://127.0.0.1:{port}")
        publisher.expect("ready")
        yield Peer(OURS, gateways, ports, publisher)


@contextmanager
def theirs(redis: TestCluster, cores: Cores) -> Iterator[Peer]:
    """Run socket.io's gateways and publisher."""
    environment = {
        "LIVE_REDIS": ",".join(f"127.0.0.1:{node.port}" for node in redis.nodes),
        "LIVE_REDIS_PASSWORD": redis.password,
    }
    ports = tuple(free_port() for _ in range(GATEWAYS))
    gateways = tuple(
        Process(["node", _SOCKETIO / "gateway.mjs"], environment | {"PORT": str(port)}, core)
        for port, core in zip(ports, cores.gateways, strict=True)
    )
    publisher = Process(["node", _SOCKETIO / "publisher.mjs"], environment, cores.rest)
    with started(*gateways, publisher):
        for process in (*gateways, publisher):
            process.expect("ready")
        yield Peer(PEER, gateways, ports, publisher)


def person(number: int) -> str:
    """Return the id of the person with this number."""
    return str(UUID(int=(4 << 76) + (8 << 60) + number))


def walks(bench: BenchServer, count: int) -> list[str]:
    """Start a walk for each of `count` people, and return the walks' topics."""
    topics = []
    with bench.connect() as connection:
        for number in range(count):
            walk = str(UUID(int=(7 << 76) + (8 << 60) + number))
            sign_in(connection, person(number))
            connection.execute("select api.start_journey(%s, -77.03, 38.9)", [walk])
            topics.append(f"journey:{walk}")
    return topics


def shares(bench: BenchServer, topic: str, number: int) -> list[str]:
    """Create share links for a person's walk, and return their tokens."""
    with bench.connect() as connection:
        sign_in(connection, person(number))
        query = "select split_part(api.share_journey(%s)->>'link', '#', 2)"
        walk = topic.removeprefix("journey:")
        return [one(connection, query, walk) for _ in range(SHARES)]
