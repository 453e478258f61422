"""Fixtures for two API processes that share their rate limits.

Each rate limit class allows three requests per day.
"""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from uuid import UUID, uuid4

import httpx
import psycopg
import pytest

from tests.support.answers import assert_error
from tests.support.postgres import Primary, wait_for_replay
from tests.support.redis_cluster import TestCluster
from tests.support.serving import bearer, raise_limits, serve
from tests.support.waiting import eventually

CLASSES = ("reads", "reports", "codes", "sos")
WINDOW = 86_400
"""The rate limit window in seconds. It is a whole day, so that no test runs across the end of
a window (midnight UTC), where extra requests would be admitted.
"""
MANY = {"SAFEROUTE_API_PROCESSES": "6"}


@pytest.fixture(scope="package")
def functions(database: psycopg.Connection, primary: Primary, standby: Primary) -> Iterator[None]:
    """Create a function `of_<class>` for each rate limit class."""
    for name in CLASSES:
        database.execute(
            f"create function api.of_{name}() returns integer language sql stable as 'select 1'"
        )
        database.execute("insert into core.endpoints values (%s, %s)", [f"of_{name}", name])
    wait_for_replay(primary, standby)
    yield
    for name in CLASSES:
        database.execute("delete from core.endpoints where endpoint = %s", [f"of_{name}"])
        database.execute(f"drop function api.of_{name}")


@contextmanager
def two_processes(
    cluster: TestCluster, servers: tuple[Primary, Primary], *, awaits_redis: bool = False
) -> Iterator[list[httpx.Client]]:
    """Start two API processes that trust a local proxy, and yield an HTTP client for each.

    `awaits_redis` gives the processes a long Redis timeout; see `serve`.
    """
    settings = {
        **cluster.settings,
        **MANY,
        "SAFEROUTE_TRUSTED_PROXIES": "127.0.0.1,10.0.0.0/8",
    }
    ports = [server.port for server in servers]
    password = servers[0].password
    with ExitStack() as stack:
        served = [
            stack.enter_context(
                serve(ports, "contract", password, awaits_redis=awaits_redis, **settings)
            )
            for _ in range(2)
        ]
        yield [stack.enter_context(httpx.Client(base_url=api.url)) for api in served]


@pytest.fixture(autouse=True)
def limits(database: psycopg.Connection, clients: list[httpx.Client]) -> Iterator[None]:
    """Allow three calls per class and day. Counts are not reset, so each test uses new callers."""
    set_limits(database, clients, "update core.rate_limits set amount = 3, window_s = %s", [WINDOW])
    yield
    database.execute("delete from core.rate_limits where api_key_id is not null")
    raise_limits(database)
    # Wait until both processes have loaded the raised limits. Without this wait, the next test
    # could see the old low limits, assume that its own had been applied, and then run under the
    # raised limits.
    wait_for_limits(database, clients)


def set_limits(
    database: psycopg.Connection, clients: list[httpx.Client], change: str, values: list[object]
) -> None:
    """Change the rate limits, and wait until both processes apply them."""
    database.execute(change, values)
    wait_for_limits(database, clients)


def wait_for_limits(database: psycopg.Connection, clients: list[httpx.Client]) -> None:
    """Wait until both API processes enforce the rate limits that are in the database.

    Wait for the standby to catch up first, because a process that briefly loses its connection to
    the primary loads the limits from the standby.
    """
    [lsn] = database.execute("select pg_current_wal_flush_lsn()::text").fetchone()
    replayed = "select bool_and(replay_lsn >= %s::pg_lsn) from pg_stat_replication"
    eventually(lambda: database.execute(replayed, [lsn]).fetchone() == (True,))
    query = "select amount, window_s from ops.rate_limits where (class, subject) = ('reads', 'ip')"
    amount, window = database.execute(query).fetchone()
    policy = f'"reads-ip";q={amount};w={window}'
    for client in clients:
        eventually(lambda: call(client, "reads").headers.get("ratelimit-policy") == policy)  # noqa: B023


@pytest.fixture
def client(clients: list[httpx.Client]) -> httpx.Client:
    return clients[0]


def call(client: httpx.Client, name: str, **headers: str) -> httpx.Response:
    """Call the test function of a rate limit class with these headers.

    Without headers, the request appears to come from a new IP address.
    """
    if not headers:
        unused = uuid4().hex
        headers = {"x-forwarded-for": f"2001:db8:{unused[:4]}:{unused[4:8]}::1"}
    return client.get(f"/rpc/of_{name}", headers=headers)


def exhaust(client: httpx.Client, name: str, **headers: str) -> httpx.Response:
    """Use up the three allowed calls, and return the 429 response to the fourth."""
    for left in (2, 1, 0):
        response = call(client, name, **headers)
        assert response.status_code == 200, response.text
        assert f";r={left};t=" in response.headers["ratelimit"]
    refused = call(client, name, **headers)
    assert_error(refused, 429, "SR070")
    return refused


def person() -> dict[str, str]:
    return bearer(sub=str(uuid4()))


def api_key(database: psycopg.Connection, scope: str = "reads") -> tuple[UUID, dict[str, str]]:
    query = "select api_key_id, api_key from ops.create_api_key('Maps', 'it@maps.example', %s)"
    api_key_id, key = database.execute(query, [[scope]]).fetchone()
    return api_key_id, {"x-api-key": key}
