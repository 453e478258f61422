"""The admin port: `/live`, `/ready` and `/metrics`."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import httpx
import psycopg
import pytest

from tests.support.answers import WALKER
from tests.support.held import holding
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.serving import Api, bearer, serve
from tests.support.waiting import eventually


@pytest.fixture
def admin(api: Api) -> Iterator[httpx.Client]:
    with httpx.Client(base_url=api.admin) as client:
        yield client


def test_live_returns_200(admin: httpx.Client) -> None:
    assert (admin.get("/live").status_code, admin.get("/live").json()) == (200, {"live": True})


def test_ready_reports_servers_and_catalogue(admin: httpx.Client) -> None:
    def states() -> list[str]:
        return [server["state"] for server in admin.get("/ready").json()["servers"]]

    eventually(lambda: states() == ["primary", "standby"])
    ready = admin.get("/ready")
    assert ready.status_code == 200
    assert ready.json()["ready"] is True
    assert ready.json()["draining"] is False
    assert [server["reads"] for server in ready.json()["servers"]] == [False, True]
    assert ready.json()["catalogue"]["age_s"] >= 0


def test_the_admin_port_serves_no_calls(admin: httpx.Client) -> None:
    assert admin.get("/rpc/rows").status_code == 404


def test_the_admin_port_responds_while_every_connection_is_taken(
    api: Api, admin: httpx.Client, standby: Primary
) -> None:
    """The test fills all 14 standby connections that reads may use with slow requests, and queues
    ten more requests.
    """
    with (
        httpx.Client(base_url=api.url, headers=bearer(sub=WALKER)) as client,
        ThreadPoolExecutor(24) as pool,
        holding(standby) as held,
    ):
        for _ in range(24):
            pool.submit(client.get, "/rpc/wait_for_test")
        eventually(lambda: held.count() == 14)
        answers = [admin.get(path).status_code for path in ("/live", "/ready", "/metrics")]
        assert held.count() == 14
    assert answers == [200, 200, 200]


def test_without_redis_ready_returns_200_and_reports_the_outage(admin: httpx.Client) -> None:
    ready = admin.get("/ready")
    assert ready.status_code == 200
    assert ready.json()["redis"]["up"] is False
    assert "connection" in ready.json()["redis"]["troubles"]["cluster"]
    assert ready.json()["sign_in"]["possible"] is False
    assert "Redis does not answer" in ready.json()["sign_in"]["obstacles"]
    assert "saferoute_sign_in_possible 0.0" in admin.get("/metrics").text


def test_ready_reports_redis(
    primary: Primary, standby: Primary, database: psycopg.Connection, redis_cluster: TestCluster
) -> None:
    ports = [primary.port, standby.port]
    with serve(ports, "contract", primary.password, **redis_cluster.settings) as served:
        is_up = {"up": True, "troubles": {}}
        eventually(lambda: httpx.get(f"{served.admin}/ready").json()["redis"] == is_up)
