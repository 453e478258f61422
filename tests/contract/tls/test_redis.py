"""Rate limits and pub/sub work with Redis over TLS, and untrusted nodes are not used."""

import asyncio
import contextlib
import json
import socket
import uuid
from collections.abc import Iterator
from contextlib import ExitStack

import httpx
import pytest
from websockets.asyncio.client import connect

from common.redis.client import Redis
from common.redis.nodes import TlsConnection
from common.settings import Settings
from tests.contract.live.conftest import NOTIFY
from tests.contract.tls.conftest import Town
from tests.support.redis_cluster import TestCluster
from tests.support.serving import Api, bearer
from tests.support.waiting import MAX_WAIT_S, eventually


@pytest.fixture(scope="module")
def pair(town: Town, nodes: TestCluster) -> Iterator[tuple[Api, Api]]:
    """Serve an API and a live gateway that use the cluster."""
    town.database.execute(NOTIFY)
    with ExitStack() as stack:
        yield (
            stack.enter_context(town.serve("api", awaits_redis=True, **nodes.settings)),
            stack.enter_context(town.serve("api.live", awaits_redis=True, **nodes.settings)),
        )


def test_plaintext_commands_get_no_reply(nodes: TestCluster) -> None:
    with (
        socket.create_connection(("127.0.0.1", nodes.nodes[0].port), timeout=MAX_WAIT_S) as plain,
        contextlib.suppress(ConnectionError),
    ):
        plain.sendall(b"PING\r\n")
        # The reply is a TLS alert or the end of the stream, but never a Redis reply.
        assert not plain.recv(100).startswith((b"+", b"-"))


async def test_rate_limits_and_publishing_work(
    town: Town, client: httpx.Client, pair: tuple[Api, Api]
) -> None:
    api, live = pair
    person = str(uuid.uuid4())
    # The synchronous client uses one TLS socket in two threads, which can break its handshake.
    async with connect(
        f"{live.url}/live", ssl=town.context(town.good), additional_headers=bearer(sub=person)
    ) as watcher:
        assert json.loads(await asyncio.wait_for(watcher.recv(), MAX_WAIT_S))["type"] == "hello"
        await watcher.send(json.dumps({"subscribe": f"user:{person}"}))
        assert (
            json.loads(await asyncio.wait_for(watcher.recv(), MAX_WAIT_S))["type"] == "subscribed"
        )
        for number in range(3):
            answer = client.post(
                api.rpc("notify"),
                json={"person": person, "event": f"event {number}"},
                headers=bearer(sub=person),
            )
            assert answer.status_code == 204
            assert "ratelimit" in answer.headers
            assert (
                json.loads(await asyncio.wait_for(watcher.recv(), MAX_WAIT_S))["event"]
                == f"event {number}"
            )
    for served in pair:
        ready, is_up = f"{served.admin}/ready", {"up": True, "troubles": {}}
        eventually(lambda: httpx.get(ready).json()["redis"] == is_up)  # noqa: B023
        assert "Traceback" not in served.log.read_text()


@pytest.mark.servers
def test_after_a_failover_the_api_reaches_the_new_master_over_tls(
    town: Town, client: httpx.Client, pair: tuple[Api, Api], nodes: TestCluster
) -> None:
    api, _ = pair
    victim = nodes.master_of("{x}")
    with nodes.killed(victim):
        nodes.wait_for_promotion("{x}", victim)
        eventually(lambda: httpx.get(f"{api.admin}/ready").json()["redis"]["up"])
        assert client.post(api.rpc("echo"), json={"words": "x"}).status_code == 200


async def test_nodes_with_a_certificate_from_an_untrusted_authority_are_not_used(
    town: Town, nodes: TestCluster
) -> None:
    strange = town.bad["unable to get local issuer certificate"].folder / "ca.crt"
    found = Redis(
        Settings(
            _env_file=None,
            tls_ca=strange,
            redis_hosts=f"127.0.0.1:{nodes.nodes[0].port}",
            redis_password=nodes.password,
        )
    )
    try:
        assert not await found.warm()
        (problem,) = found.problems.values()
        assert problem.startswith("the server's TLS certificate was rejected: ")
    finally:
        await found.aclose()


@pytest.mark.parametrize("nowait", [True, False])
async def test_a_connection_to_a_hung_node_is_closed_at_once(town, nodes, nowait):
    node = nodes.nodes[0]
    connection = TlsConnection(
        tls=town.context(town.good), host="127.0.0.1", port=node.port, password=nodes.password
    )
    await connection.connect()
    opened = connection._writer.get_extra_info("socket")
    with nodes.stopped(node):
        await connection.disconnect(nowait=nowait)
        await asyncio.sleep(0)
        assert opened.fileno() == -1
