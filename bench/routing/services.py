"""Run our route engine and one API process, without Redis, for the comparison with Valhalla."""

import json
import re
import socket
import subprocess
import time
import urllib.request
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from typing import Any

from bench.harness.postgres import BenchServer
from bench.harness.processes import PYTHON, Process
from bench.harness.servers import settings_for
from ops.servers.waiting import wait
from tests.support.ports import free_port

_wait = partial(wait, seconds=180, why_not="the route engine or the API did not start")
_REQUEST = (
    b"POST /rpc/safe_routes HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
    b"Content-Length: %d\r\n\r\n%s"
)
_HEAD = re.compile(rb"HTTP/1.1 (?P<status>\d+).*?content-length: (?P<length>\d+).*?\r\n\r\n", re.S)


@contextmanager
def api(server: BenchServer, folder: Path, **more: object) -> Iterator[socket.socket]:
    """Start the route engine and an API process. Yield a connection once the city is loaded."""
    port, ports = free_port(), {"api": free_port(), "routing": free_port()}
    environment = settings_for(
        server, routing_socket=folder / "routing.sock", api_port=port, **more
    )
    with ExitStack() as stack:
        for module, own in ports.items():
            settings = environment | {"SAFEROUTE_ADMIN_PORT": str(own)}
            quiet = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}
            stack.enter_context(Process([*PYTHON, module], settings, **quiet))
        _wait(lambda: b"saferoute_routing_networks 1.0" in _read(ports["routing"], "metrics"))
        _wait(lambda: json.loads(_read(ports["api"], "ready"))["route_engine"]["up"])
        yield stack.enter_context(socket.create_connection(("127.0.0.1", port)))


def rpc(arguments: dict[str, Any]) -> bytes:
    """Return the HTTP request for a call of `safe_routes`."""
    body = json.dumps(arguments).encode()
    return _REQUEST % (len(body), body)


def get(path: str) -> bytes:
    """Return the HTTP request for a path with its query."""
    return f"GET {path} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n".encode()


def ask(connection: socket.socket, request: bytes) -> tuple[float, Any]:
    """Send an HTTP request, and return the milliseconds taken and the parsed response.

    The response is None if the status is 422. This uses a raw socket, because the overhead of
    http.client would be counted as part of our API's time.
    """
    start = time.perf_counter()
    connection.sendall(request)
    received = _receive(connection)
    while not (head := _HEAD.match(received)) or len(received) < head.end() + int(head["length"]):
        received += _receive(connection)
    milliseconds = 1000 * (time.perf_counter() - start)
    status, content = int(head["status"]), received[head.end() :]
    if status not in (200, 422):
        raise RuntimeError(f"the API answered {status}: {content.decode()}")
    return milliseconds, json.loads(content) if status == 200 else None


def _receive(connection: socket.socket) -> bytes:
    if not (received := connection.recv(65536)):
        raise RuntimeError("the API has closed the connection")
    return received


def _read(port: int, path: str) -> bytes:
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/{path}") as answer:
            found: bytes = answer.read()
    except OSError:
        return b'{"route_engine": {"up": false}}'
    return found
