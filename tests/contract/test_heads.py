"""Limits on the size of a request's head (request line and headers), and on the number of
connections.
"""

import contextlib
from collections.abc import Iterator

import pytest

from tests.support.fronts import Fronted, answers, fronted, read_all
from tests.support.waiting import eventually

GET = b"GET /first HTTP/1.1\r\nHost: x\r\n"


@pytest.fixture(scope="module")
def front() -> Iterator[Fronted]:
    with fronted(limit=20) as running:
        yield running


@pytest.fixture(autouse=True)
def forget(front: Fronted) -> None:
    front.recorder.seen.clear()
    eventually(lambda: not front.traffic.connections)


def test_unfinished_heads_do_not_block_other_clients(front: Fronted) -> None:
    with contextlib.ExitStack() as stack:
        for _ in range(10):
            client = stack.enter_context(front.connect())
            client.sendall(GET)
        (answer,) = front.exchange(GET + b"\r\n")
        assert answer.status == 200


@pytest.mark.parametrize(
    ("head", "code"),
    [
        (b"GET /%s HTTP/1.1\r\nHost: x\r\n\r\n" % (b"x" * 8191), None),
        (b"GET /%s HTTP/1.1\r\nHost: x\r\n\r\n" % (b"x" * 8192), "SR037"),
        (b"GET /?%s HTTP/1.1\r\nHost: x\r\n\r\n" % (b"x" * 100_000), "SR037"),
        (GET + b"A: b\r\n" * 63 + b"\r\n", None),
        (GET + b"A: b\r\n" * 64 + b"\r\n", "SR034"),
        (GET + b"A: b\r\n" * 100_000 + b"\r\n", "SR034"),
        (GET + b"A: %s\r\n\r\n" % (b"x" * (16 * 1024 - 6)), None),
        (GET + b"A: %s\r\n\r\n" % (b"x" * (16 * 1024 - 5)), "SR034"),
        (GET + b"%s: b\r\n\r\n" % (b"x" * 16 * 1024), "SR034"),
        (GET + b"A: %s" % (b"x" * 1_000_000), "SR034"),
        (GET + b"x" * 1_000_000, "SR034"),
    ],
    ids=[
        *("address", "long address", "long query", "headers", "a header more", "many headers"),
        *("header", "a byte more", "long name", "endless header", "endless name"),
    ],
)
def test_the_size_of_the_head_is_limited(front: Fronted, head: bytes, code: str | None) -> None:
    """A refused client that is still sending gets its response before any TCP reset."""
    (answer,) = front.exchange(head)
    assert answer.status == {None: 200, "SR034": 431, "SR037": 414}[code]
    assert code is None or answer.code == code
    assert len(front.recorder.seen) == (code is None)


def test_the_size_limit_applies_to_a_head_split_over_two_packets(front: Fronted) -> None:
    """The first packet also carries a complete request. The test waits for its response to be sure
    that the server has read that packet before the second is sent.
    """
    head = GET + b"A: %s\r\n\r\n" % (b"x" * 20_000)
    with front.connect() as client:
        client.sendall(GET + b"\r\n" + head[:16_000])
        received = b""
        while not received.endswith(b"\r\n\r\n1"):
            received += client.recv(65536)
        client.sendall(head[16_000:])
        (answer,) = answers(read_all(client))
    assert answer.code == "SR034"


def test_the_head_size_limit_applies_to_each_request_separately(front: Fronted) -> None:
    """Earlier requests on the connection do not count towards the limit."""
    body = b"x" * 100_000
    post = b"POST /first HTTP/1.1\r\nHost: x\r\nContent-Length: 100000\r\n\r\n" + body
    half = GET + b"A: %s\r\n\r\n" % (b"x" * 10_000)
    found = front.exchange(post + half, post + half[:5000], half[5000:])
    assert [answer.status for answer in found] == [200] * 4


def test_connections_over_the_limit_get_503() -> None:
    with fronted(limit=2) as front, contextlib.ExitStack() as stack:
        clients = [stack.enter_context(front.connect()) for _ in range(2)]
        eventually(lambda: len(front.traffic.connections) == 2)
        (answer,) = front.exchange(GET + b"\r\n")
        assert (answer.status, answer.code) == (503, "PGRST003")
        assert answer.headers["retry-after"] == "1"
        assert front.recorder.seen == []
        clients[0].close()
        eventually(lambda: len(front.traffic.connections) == 1)
        (answer,) = front.exchange(GET + b"\r\n")
        assert answer.status == 200
