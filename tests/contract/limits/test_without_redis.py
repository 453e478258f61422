"""Rate limits during and after a Redis outage."""

import signal
import time
from collections.abc import Iterator
from contextlib import contextmanager
from uuid import uuid4

import httpx
import pytest

from tests.contract.limits.conftest import WINDOW, call, exhaust, person, two_processes
from tests.support.answers import assert_error
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.serving import bearer
from tests.support.waiting import eventually

pytestmark = pytest.mark.servers


@pytest.fixture(scope="module")
def clients(
    functions: None, redis_cluster: TestCluster, primary: Primary, standby: Primary
) -> Iterator[list[httpx.Client]]:
    with two_processes(redis_cluster, (primary, standby)) as found:
        yield found


def wait_until_counted_in_redis(clients: list[httpx.Client]) -> None:
    """Wait until both API processes can reach every Redis master again.

    The check uses requests of the rate limit class `codes`, because the API refuses them while the
    Redis master that holds their counter is unavailable.
    """
    for client in clients:
        eventually(lambda: {call(client, "codes").status_code for _ in range(30)} == {200})  # noqa: B023


@contextmanager
def gone(cluster: TestCluster, *, is_killed: bool) -> Iterator[None]:
    """Kill or pause all Redis nodes during the block, and restore them afterwards."""
    cluster.wait_until_whole()
    processes = list(cluster.processes.values())
    for node in cluster.nodes:
        if is_killed:
            cluster.kill(node)
    for process in processes:
        if not is_killed:
            process.send_signal(signal.SIGSTOP)
    try:
        yield
    finally:
        for process in processes:
            process.send_signal(signal.SIGCONT)
        cluster.heal()


@pytest.mark.parametrize("is_killed", [True, False])
def test_without_redis_limits_are_per_process_and_requests_for_codes_get_503(
    clients: list[httpx.Client], redis_cluster: TestCluster, is_killed: bool
) -> None:
    client, other = clients
    with gone(redis_cluster, is_killed=is_killed):
        somebody = person()
        exhaust(client, "reads", **somebody)
        # Without Redis, each process counts requests in its own memory, so the other process still
        # admits this caller.
        assert call(other, "reads", **somebody).status_code == 200
        closed = call(client, "codes")
        assert_error(closed, 503, "SR047")
        assert closed.headers["retry-after"] == "1"
        assert call(client, "sos", **somebody).status_code == 200
    wait_until_counted_in_redis(clients)
    somebody = person()
    statuses = [call(clients[n % 2], "reads", **somebody).status_code for n in range(6)]
    assert statuses == [200, 200, 200, 429, 429, 429]


def test_a_rate_limit_counter_survives_a_redis_failover(
    clients: list[httpx.Client], redis_cluster: TestCluster
) -> None:
    redis_cluster.wait_until_whole()
    subject = str(uuid4())
    somebody = bearer(sub=subject)
    assert call(clients[0], "reads", **somebody).status_code == 200
    index = int(time.time() // WINDOW)
    master = redis_cluster.master_of(f"{{limit:reads:user:count{WINDOW}:{subject}}}{index}")
    with redis_cluster.killed(master):
        assert call(clients[0], "reads", **somebody).status_code == 200
        redis_cluster.wait_for_promotion(f"{{limit:reads:user:count{WINDOW}:{subject}}}", master)
        wait_until_counted_in_redis(clients)
        # Two more calls pass, because Redis knows only the call from before the kill. The call that
        # a process counted locally during the outage is forgotten.
        statuses = [call(clients[n % 2], "reads", **somebody).status_code for n in range(4)]
        assert statuses == [200, 200, 429, 429]
