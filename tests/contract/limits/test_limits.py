"""A caller who exceeds a rate limit gets 429, and other callers are unaffected."""

from collections.abc import Iterator
from contextlib import ExitStack
from uuid import uuid4

import httpx
import psycopg
import pytest

from tests.contract.limits.conftest import (
    MANY,
    WINDOW,
    api_key,
    call,
    exhaust,
    person,
    set_limits,
    two_processes,
)
from tests.support.answers import assert_error
from tests.support.nginx import running_gateway
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.serving import bearer, serve
from tests.support.waiting import eventually


@pytest.fixture(scope="module")
def clients(
    functions: None, redis_cluster: TestCluster, primary: Primary, standby: Primary
) -> Iterator[list[httpx.Client]]:
    """Use a long Redis timeout, because after a timeout each process would count requests in its
    own memory instead of in Redis.
    """
    with two_processes(redis_cluster, (primary, standby), awaits_redis=True) as found:
        yield found


def test_a_person_over_the_limit_gets_429_with_retry_after(client: httpx.Client) -> None:
    somebody = person()
    refused = exhaust(client, "reads", **somebody)
    assert refused.headers["ratelimit-policy"] == f'"reads-user";q=3;w={WINDOW}'
    wait = int(refused.headers["retry-after"])
    assert 0 < wait <= 2 * WINDOW
    assert refused.headers["ratelimit"] == f'"reads-user";r=0;t={wait}'
    assert call(client, "reads", **person()).status_code == 200
    assert call(client, "reads").status_code == 200


def test_each_class_has_its_own_limit(client: httpx.Client) -> None:
    somebody = person()
    exhaust(client, "reads", **somebody)
    exhaust(client, "reports", **somebody)


def test_a_caller_without_a_token_is_limited_by_ip_address(client: httpx.Client) -> None:
    exhaust(client, "reads", **{"x-forwarded-for": "192.0.2.1"})
    assert call(client, "reads", **{"x-forwarded-for": "192.0.2.2"}).status_code == 200


def test_ipv6_addresses_are_counted_by_their_64_bit_prefix(client: httpx.Client) -> None:
    exhaust(client, "reads", **{"x-forwarded-for": "2001:db8:1:1::1"})
    same = call(client, "reads", **{"x-forwarded-for": "2001:db8:1:1:ffff::2"})
    assert same.status_code == 429
    assert call(client, "reads", **{"x-forwarded-for": "2001:db8:1:2::1"}).status_code == 200


def test_a_forged_forwarded_address_is_ignored(client: httpx.Client) -> None:
    exhaust(client, "reads", **{"x-forwarded-for": "198.51.100.1, 10.0.0.7"})
    spoofed = {"x-forwarded-for": "203.0.113.9, 198.51.100.1, 10.0.0.7"}
    assert call(client, "reads", **spoofed).status_code == 429


def test_without_trusted_proxies_x_forwarded_for_is_ignored(
    functions: None, redis_cluster: TestCluster, primary: Primary, standby: Primary
) -> None:
    ports = [primary.port, standby.port]
    with (
        serve(ports, "contract", primary.password, **redis_cluster.settings, **MANY) as api,
        httpx.Client(base_url=api.url) as client,
    ):
        codes = {call(client, "reads").status_code for _ in range(4)}
        assert codes == {200, 429}


def test_api_processes_share_one_rate_limit_counter(clients: list[httpx.Client]) -> None:
    somebody = person()
    statuses = [call(clients[n % 2], "reads", **somebody).status_code for n in range(6)]
    assert statuses == [200, 200, 200, 429, 429, 429]


@pytest.mark.parametrize(("window", "is_on_disk"), [(60, False), (3600, True)])
def test_every_counter_reaches_the_replica_but_only_a_lasting_one_the_disk(
    clients: list[httpx.Client],
    database: psycopg.Connection,
    redis_cluster: TestCluster,
    window: int,
    is_on_disk: bool,
) -> None:
    set_limits(database, clients, "update core.rate_limits set window_s = %s", [window])
    subject = str(uuid4())

    def copies() -> list[bytes]:
        found = []
        for node in redis_cluster.nodes:
            with node.connect(redis_cluster.password) as redis:
                found += redis.keys(f"*{subject}*")
        return found

    assert call(clients[0], "reads", **bearer(sub=subject)).status_code == 200
    eventually(lambda: len(copies()) == 2)
    assert redis_cluster.is_appended(copies()[0].decode()) == is_on_disk


def test_api_processes_share_the_counter_of_a_hard_limit(clients: list[httpx.Client]) -> None:
    address = {"x-forwarded-for": "192.0.2.10"}
    exhaust(clients[0], "codes", **address)
    refused = call(clients[1], "codes", **address)
    assert_error(refused, 429, "SR070")
    assert refused.headers["ratelimit-policy"] == f'"codes-ip";q=3;w={WINDOW}'
    assert WINDOW - 60 < int(refused.headers["retry-after"]) <= WINDOW


def test_requests_for_codes_are_limited_by_ip_address_even_when_signed_in(
    client: httpx.Client,
) -> None:
    address = {"x-forwarded-for": "192.0.2.11"}
    for _ in range(3):
        assert call(client, "codes", **address, **person()).status_code == 200
    assert call(client, "codes", **address, **person()).status_code == 429


def test_an_api_key_can_have_its_own_rate_limit(
    clients: list[httpx.Client], database: psycopg.Connection
) -> None:
    (_, usual), (api_key_id, special) = api_key(database), api_key(database)
    query = (
        "insert into core.rate_limits (class, subject, api_key_id, amount, window_s) "
        "values ('reads', 'api_key', %s, 5, 43200)"
    )
    database.execute(query, [api_key_id])
    # The window length differs from the default, so the count starts again at zero.
    policy = '"reads-api-key";q=5;w=43200'
    client = clients[0]
    eventually(lambda: call(client, "reads", **special).headers.get("ratelimit-policy") == policy)
    exhaust(client, "reads", **usual)
    statuses = [call(client, "reads", **special).status_code for _ in range(5)]
    assert statuses.count(429) >= 1
    # Waiting for the new policy above used up one of the five allowed requests.
    assert statuses[:3] == [200] * 3


def test_a_call_for_help_is_never_limited(client: httpx.Client) -> None:
    somebody = person()
    for _ in range(20):
        response = call(client, "sos", **somebody)
        assert response.status_code == 200
        assert "ratelimit" not in response.headers


def test_a_class_with_no_row_in_rate_limits_is_not_limited(
    client: httpx.Client, database: psycopg.Connection
) -> None:
    removed = "delete from core.rate_limits where class = 'reports' returning *"
    rows = database.execute(removed).fetchall()
    try:
        eventually(lambda: "ratelimit" not in call(client, "reports").headers)
        somebody = person()
        assert {call(client, "reports", **somebody).status_code for _ in range(6)} == {200}
    finally:
        with database.cursor() as cursor:
            cursor.executemany("insert into core.rate_limits values (%s, %s, %s, %s, %s, %s)", rows)


def test_an_operator_can_change_a_limit_while_the_api_runs(
    clients: list[httpx.Client], database: psycopg.Connection
) -> None:
    somebody = person()
    exhaust(clients[0], "reads", **somebody)
    database.execute("set role operator")
    try:
        change = "update ops.rate_limits set amount = 5 where class = %s"
        set_limits(database, clients, change, ["reads"])
    finally:
        database.execute("reset role")
    # The three earlier calls still count, so two of the five are left.
    statuses = [call(clients[1], "reads", **somebody).status_code for _ in range(3)]
    assert statuses == [200, 200, 429]


def test_the_apis_limits_hold_across_two_gateways(clients: list[httpx.Client]) -> None:
    """Each nginx gateway keeps its own counters, but the API's limit is shared through Redis and
    covers the requests from both gateways.
    """
    ports = [client.base_url.port or 0 for client in clients]
    with running_gateway(ports) as one, running_gateway(ports) as other, ExitStack() as stack:
        callers = [
            stack.enter_context(
                httpx.Client(
                    base_url=front.url,
                    transport=httpx.HTTPTransport(local_address="127.0.8.1"),
                )
            )
            for front in (one, other)
        ]
        statuses = [callers[number % 2].get("/rpc/of_reads").status_code for number in range(8)]
    assert statuses == [200] * 3 + [429] * 5
