"""A call gets through although one of nginx's workers hangs, or has very many watchers."""

import select
import socket
from contextlib import ExitStack

import httpx
import psutil
import pytest

from ops.servers import nginx
from tests.contract.gateway.conftest import Apis
from tests.support.nginx import running_gateway
from tests.support.ports import free_port
from tests.support.waiting import MAX_WAIT_S, eventually

FILES = 256
"""The open files of a worker. A watcher takes two."""


@pytest.mark.parametrize("which", [0, 1])
def test_new_connections_avoid_a_worker_that_hangs(started: Apis, which: int) -> None:
    with running_gateway(api=started.ports, workers=2) as front:
        # nginx starts its workers before the processes that look after its cache.
        eventually(lambda: len(front.workers) > 2)
        hung = psutil.Process(front.workers[which])
        hung.suspend()
        try:
            eventually(lambda: hung.status() == psutil.STATUS_STOPPED)
            for _ in range(10):
                assert httpx.get(f"{front.url}/rpc/echo?words=x", timeout=MAX_WAIT_S).is_success
        finally:
            hung.resume()


def test_watchers_leave_room_for_calls(started: Apis, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(nginx, "_MOST_FILES", FILES)
    port = free_port()
    with (
        socket.create_server(("127.0.0.1", port), backlog=FILES),
        running_gateway(api=started.ports, live=[port], workers=1) as front,
        httpx.Client(base_url=front.url, headers={"connection": "close"}) as client,
        ExitStack() as watchers,
    ):
        for _ in range(FILES // 2):
            watcher = socket.create_connection(("127.0.0.1", front.gateway.port), MAX_WAIT_S)
            watchers.enter_context(watcher).sendall(b"GET /live HTTP/1.1\r\nHost: a\r\n\r\n")
            assert client.get("/rpc/echo?words=x").is_success
        assert watcher.recv(12) == b"HTTP/1.1 429"


@pytest.mark.parametrize(
    ("path", "header"),
    [("/live", ""), ("/rpc/echo", ""), ("/rpc/echo", f"X-API-Key: sr_{'a' * 40}\r\n")],
)
def test_a_killed_worker_leaves_nobody_locked_out(path: str, header: str) -> None:
    port = free_port()
    with (
        socket.create_server(("127.0.0.1", port)) as upstream,
        running_gateway(api=[port], live=[port], workers=1, connections=1, watchers=1) as front,
        ExitStack() as opened,
    ):

        def call() -> socket.socket:
            caller = socket.create_connection(("127.0.0.1", front.gateway.port), MAX_WAIT_S)
            request = f"GET {path} HTTP/1.1\r\nHost: a\r\n{header}\r\n"
            opened.enter_context(caller).sendall(request.encode())
            return caller

        upstream.settimeout(MAX_WAIT_S)
        call()
        opened.enter_context(upstream.accept()[0])
        assert call().recv(12) == b"HTTP/1.1 429"
        worker = psutil.Process(front.workers[0])
        worker.kill()
        worker.wait(MAX_WAIT_S)
        caller = call()
        assert select.select([upstream, caller], [], [], MAX_WAIT_S)[0] == [upstream]
