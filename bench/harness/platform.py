"""All of the platform's processes, and stand-ins for its providers."""

from collections.abc import Iterator
from contextlib import contextmanager

from bench.harness.processes import PYTHON, Process, temporary_folder
from bench.harness.servers import Pair
from tests.fixtures.stand_ins import WITHOUT_RATES, StandIns
from tests.ha.stack import Stack, stack_on
from tests.support.redis_cluster import TestCluster


@contextmanager
def all_processes(servers: Pair, redis: TestCluster, settings: dict[str, str]) -> Iterator[Stack]:
    """Run the API, its lane for alarms, the live gateways and the workers, without rate limits."""
    primary = servers.primary
    with primary.connect() as db:
        db.execute("delete from core.rate_limits")
        db.execute(WITHOUT_RATES)
        db.execute("vacuum analyze")
    ports = [primary.port, servers.standby.port]
    with (
        temporary_folder() as folder,
        stack_on(ports, "saferoute", primary.password, redis, folder, **settings) as stack,
    ):
        stack.add_lane()
        stack["sos-1"].restart()
        yield stack


@contextmanager
def stand_ins() -> Iterator[StandIns]:
    """Run the providers' stand-ins in a process that cannot block the benchmark's event loop."""
    described = StandIns()
    ports = ("--port", str(described.port), "--smtp-port", str(described.smtp_port))
    with Process([*PYTHON, "tests.fixtures", *ports]) as process:
        process.hear()
        yield described
