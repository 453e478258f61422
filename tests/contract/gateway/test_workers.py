"""nginx's workers share the connections, so that none is full while another has room."""

import re
import socket
from contextlib import ExitStack

import httpx

from ops.servers.nginx import Gateway
from tests.contract.gateway.conftest import Apis
from tests.support.nginx import running_gateway

ROOM = 200
"""The connections that each worker can hold."""


def with_little_room(gateway: Gateway) -> str:
    return re.sub(r"worker_connections \d+", f"worker_connections {ROOM}", gateway.render())


def test_calls_get_through_beside_more_connections_than_one_worker_holds(started: Apis) -> None:
    with (
        running_gateway(api=started.ports, text=with_little_room, workers=2) as front,
        httpx.Client(base_url=front.url, headers={"connection": "close"}) as client,
        ExitStack() as held,
    ):
        for _ in range(ROOM + 20):
            slow = held.enter_context(socket.create_connection(("127.0.0.1", front.gateway.port)))
            # nginx can close an idle connection to make room, but not one with a request.
            slow.sendall(b"GET / HTTP/1.1\r\n")
            assert client.get("/.gateway/nothing").status_code == 404
        assert client.get("/rpc/echo?words=x").status_code == 200
