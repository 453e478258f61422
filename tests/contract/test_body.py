"""Compressed and incomplete request bodies."""

import gzip
import itertools
import json
import socket
import struct
import zlib

import httpx
import psycopg
import pytest

from tests.support.answers import assert_error
from tests.support.serving import Api
from tests.support.waiting import MAX_WAIT_S

GZIP = {"Content-Encoding": "gzip"}
LIMIT = 2 * 1024 * 1024


def gigabyte() -> bytes:
    """Return gzip data that decompresses to a gigabyte.

    The data repeats one compressed block, because compressing a whole gigabyte would take 12 s.
    """
    packer, megabyte, checksum = zlib.compressobj(9, wbits=31), bytes(2**20), 0
    head = packer.flush(zlib.Z_FULL_FLUSH)
    part = packer.compress(megabyte) + packer.flush(zlib.Z_FULL_FLUSH)
    for _ in range(1024):
        checksum = zlib.crc32(megabyte, checksum)
    return head + 1024 * part + b"\x03\x00" + struct.pack("<II", checksum, 2**30)


def post(client: httpx.Client, body: bytes, **headers: str) -> httpx.Response:
    return client.post("/rpc/echo", content=body, headers={**GZIP, **headers})


@pytest.mark.parametrize("encoding", ["gzip", "GZip", "x-gzip"])
def test_a_gzipped_body_is_decompressed(client: httpx.Client, encoding: str) -> None:
    packed = gzip.compress(json.dumps({"words": "Zürich"}).encode())
    assert (
        client.post("/rpc/echo", content=packed, headers={"Content-Encoding": encoding}).json()
        == "Zürich"
    )


def test_5000_points_fit_with_and_without_gzip(client: httpx.Client) -> None:
    point = {"recorded_at": "2026-11-23T18:03:21.250Z", "lon": -8.61, "lat": 41.15}
    body = json.dumps({"points": [point] * 5000, "journey_id": None}).encode()
    for answer in (
        client.post("/rpc/record_points", content=body),
        client.post("/rpc/record_points", content=gzip.compress(body), headers=GZIP),
    ):
        # This permission error comes from the database, so the API accepted the whole body.
        assert_error(answer, 401, "42501")


@pytest.mark.parametrize(
    "body",
    [
        b"",
        b"no gzip",
        b'{"words":"x"}',
        gzip.compress(b'{"words":"x"}')[:-1],
        gzip.compress(b'{"words":"x"}')[:10],
        gzip.compress(b'{"words":"x"}') + b"more",
        gzip.compress(b'{"words":') + gzip.compress(b'"x"}'),
        gzip.compress(b'{"words":"x"}')[:-8] + bytes(8),
        zlib.compress(b'{"words":"x"}'),
        gzip.compress(gzip.compress(b"x") * 3)[:-2],
    ],
    # Number the cases, because gzip output contains a timestamp and would give unstable test ids.
    ids=itertools.count(),
)
def test_invalid_gzip_is_refused(client: httpx.Client, body: bytes) -> None:
    assert_error(post(client, body), 400, "SR031")


def test_a_gzip_bomb_is_refused_with_413(client: httpx.Client) -> None:
    bomb = gigabyte()
    assert len(bomb) < LIMIT
    assert_error(post(client, bomb), 413, "SR030")


def test_the_limit_applies_to_the_decompressed_size(client: httpx.Client) -> None:
    fits = b'{"words":"%s"}' % (b"x" * (LIMIT - 12))
    assert len(fits) == LIMIT
    assert len(post(client, gzip.compress(fits)).content) == LIMIT - 10
    assert_error(post(client, gzip.compress(fits + b" ")), 413, "SR030")


def test_gzipped_invalid_json_is_refused(client: httpx.Client) -> None:
    assert_error(post(client, gzip.compress(b"\xff{")), 400, "PGRST102")


@pytest.mark.parametrize("encoding", ["br", "deflate", "gzip, gzip", "chunked"])
def test_other_encodings_are_refused(client: httpx.Client, encoding: str) -> None:
    response = post(client, gzip.compress(b'{"words":"x"}'), **{"Content-Encoding": encoding})
    assert_error(response, 415, "SR032")
    assert response.headers["accept-encoding"] == "gzip"


def test_a_request_with_a_truncated_body_is_not_run(api: Api, database: psycopg.Connection) -> None:
    """The function needs no arguments, so it would run successfully if the API ignored the missing
    part of the body.
    """
    before = database.execute("select last_value, is_called from api.calls").fetchone()
    url = httpx.URL(api.url)
    for part in (b"", b"{}"):
        with socket.create_connection((url.host, url.port), timeout=MAX_WAIT_S) as client:
            client.sendall(
                b"POST /rpc/count_call HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n" + part
            )
            client.shutdown(socket.SHUT_WR)
            assert client.recv(100) == b""
    # Make another request first, so that the API has had time to process the truncated ones.
    assert httpx.get(f"{api.url}/rpc/nothing").status_code == 200
    assert database.execute("select last_value, is_called from api.calls").fetchone() == before
