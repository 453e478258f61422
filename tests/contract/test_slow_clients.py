"""Clients that send too much, too slowly or nothing, and clients that read nothing."""

import contextlib
import socket
import time
from collections.abc import Iterator

import pytest

from api.http import connection
from tests.support.fronts import Fronted, answers, fronted, read_all
from tests.support.waiting import eventually

pytestmark = pytest.mark.servers
GET = b"GET /first HTTP/1.1\r\nHost: x\r\n"
POST = b"POST /first HTTP/1.1\r\nHost: x\r\nContent-Length: 1000\r\n\r\n"


@pytest.fixture(scope="module")
def front() -> Iterator[Fronted]:
    """Run a server whose timeouts are half a second."""
    with pytest.MonkeyPatch.context() as patch:
        for name in ("HEAD_S", "BODY_S", "WRITE_S", "KEEP_ALIVE_S", "LINGER_S"):
            patch.setattr(connection, name, 0.5)
        patch.setattr(connection, "RATE", 1e9)
        with fronted(limit=20) as running:
            yield running


@pytest.fixture(autouse=True)
def forget(front: Fronted) -> None:
    front.recorder.seen.clear()
    eventually(lambda: not front.traffic.connections)


def trickle(client: socket.socket, piece: bytes) -> bytes:
    """Send the piece repeatedly until a response arrives, and return the response."""
    client.settimeout(0.02)
    deadline = time.monotonic() + 10
    while time.monotonic() < deadline:
        # Ignore a failed send: even if the server has closed the connection, its response can still
        # be read.
        with contextlib.suppress(ConnectionError):
            client.sendall(piece)
        with contextlib.suppress(TimeoutError):
            return client.recv(65536) + read_all(client)
    raise AssertionError("nobody minds")


def test_a_connection_that_says_nothing_is_closed(front: Fronted) -> None:
    with front.connect() as client:
        assert client.recv(1) == b""


def test_a_connection_that_goes_quiet_is_closed(front: Fronted) -> None:
    with front.connect() as client:
        client.sendall(GET + b"\r\n")
        (answer,) = answers(read_all(client))
        assert (answer.status, "connection" in answer.headers) == (200, False)


@pytest.mark.parametrize(
    ("begin", "piece"),
    [
        (b"GET /", b"x"),
        (GET + b"X-Long: ", b"x"),
        (GET, b"A: b\r\n"),
        (POST, b"x"),
        (POST.replace(b"Content-Length: 1000", b"Transfer-Encoding: chunked"), b"1\r\nx\r\n"),
    ],
    ids=["address", "header", "headers", "body", "chunks"],
)
def test_a_request_that_takes_too_long_is_refused(
    front: Fronted, begin: bytes, piece: bytes
) -> None:
    with front.connect() as client:
        client.sendall(begin)
        (answer,) = answers(trickle(client, piece))
    assert (answer.status, answer.code) == (408, "SR035")
    assert answer.headers["connection"] == "close"
    assert front.recorder.seen == []


def test_a_client_that_reads_nothing_is_cut_off(front: Fronted) -> None:
    with front.connect() as client:
        client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
        client.sendall(b"GET /large HTTP/1.1\r\nHost: x\r\n\r\n")
        eventually(lambda: front.recorder.seen != [])
        eventually(lambda: not front.traffic.connections)


def test_an_endless_body_is_cut_off_after_an_early_response(front: Fronted) -> None:
    early = b"POST /early HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n"
    with front.connect() as client:
        client.sendall(early)
        assert client.recv(65536).startswith(b"HTTP/1.1 200")
        trickle(client, b"1\r\nx\r\n")
