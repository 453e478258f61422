"""A corrupted request gets a status below 500, or its connection is closed."""

import contextlib
import socket
from collections.abc import Iterator
from typing import Any

import httpx
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.fronts import Fronted, answers, fronted, read_all
from tests.support.fuzzing import fuzz
from tests.support.serving import Api
from tests.support.waiting import MAX_WAIT_S

REQUEST = (
    b"POST /rpc/my_journeys HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\n"
    b'Content-Length: 13\r\n\r\n{"limit": 10}'
)
PIECES = st.sampled_from(
    [
        *(
            b"\r\n",
            b"\n",
            b"\r",
            b"\0",
            b" ",
            b"\t",
            b":",
            b"\xff",
            b"\x80",
            b"%00",
            b"%",
            b"?",
            b"//",
        ),
        *(b"Content-Length: 5\r\n", b"Transfer-Encoding: chunked\r\n", b"Connection: close\r\n"),
        *(b"Content-Encoding: gzip\r\n", b"Content-Encoding: br\r\n", b"Expect: 100-continue\r\n"),
        *(b"Upgrade: h2c\r\nConnection: upgrade\r\n", b"Authorization: Bearer \xff\r\n"),
        *(b"X-API-Key: \x80\r\n", b"X-Consistency-Token: \xff\r\n", b"Idempotency-Key: \xe9\r\n"),
        *(b"traceparent: 00-\xff\r\n", b"X-Request-Id: \xe9'--\r\n", b"X-Forwarded-For: x\r\n"),
        *(
            b"Accept-Profile: \xff\r\n",
            b"Prefer: x\r\n",
            b"5;a=b\r\nhello\r\n0\r\n\r\n",
            b"Host: y\r\n",
        ),
        *(
            b"GET ",
            b"PUT ",
            b"OPTIONS ",
            b"HTTP/1.0",
            b"HTTP/2.0",
            b"{",
            b"]",
            b'"',
            b"../",
            b"x" * 9000,
        ),
    ]
)


@st.composite
def mangled(draw: Any) -> bytes:
    """Generate a request with some bytes replaced, removed or inserted."""
    request = REQUEST
    for _ in range(draw(st.integers(1, 4))):
        at = draw(st.integers(0, len(request)))
        gone = draw(st.integers(0, 3))
        request = request[:at] + draw(PIECES | st.binary(max_size=3)) + request[at + gone :]
    return request


def exchange(port: int, request: bytes) -> bytes:
    """Send the request, and return all bytes received until the connection closes."""
    with socket.create_connection(("127.0.0.1", port), timeout=MAX_WAIT_S) as client:
        with contextlib.suppress(ConnectionError):
            client.sendall(request)
        with contextlib.suppress(OSError):
            client.shutdown(socket.SHUT_WR)
        return read_all(client)


@fuzz(300)
@given(request=mangled())
def test_mangled_requests_cause_no_server_error(api: Api, request: bytes) -> None:
    port = httpx.URL(api.url).port
    assert port is not None
    for answer in answers(exchange(port, request)):
        assert answer.status < 500, (request, answer)
        if answer.status >= 400 and answer.body:
            assert answer.code


@pytest.fixture(scope="module")
def front() -> Iterator[Fronted]:
    with fronted() as running:
        yield running


@fuzz(300)
@given(st.lists(mangled() | st.just(REQUEST) | st.binary(max_size=50), min_size=1, max_size=4))
def test_no_pipelined_request_is_answered_after_a_corrupted_one(
    front: Fronted, requests: list[bytes]
) -> None:
    """A refused request closes the connection without further responses, and the server
    survives.
    """
    found = answers(exchange(front.port, b"".join(requests)))
    refused = [number for number, answer in enumerate(found) if answer.status != 200]
    assert refused in ([], [len(found) - 1])
    assert [answer.status for answer in front.exchange(REQUEST)] == [200]
