"""The limits that requests to providers, routing engines and token issuers share."""

import asyncio
import contextlib
import gzip
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler

import pytest

from api.callers import key_sets
from api.endpoints.outside import http as engines
from api.endpoints.outside.breakers import NoAnswerError
from common.http_client import fetch, new_transport
from tests.support.http_server import respond, serve_http
from worker.outside import http as providers
from worker.outside.errors import TryAgainError

NO_KEYS = b'{"keys": []}'
BOMB = gzip.compress(bytes(10_000_000))


class Server(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        with contextlib.suppress(ConnectionError):
            if self.path == "/large":
                respond(self, 200, NO_KEYS + b" " * 2_000_000)
            elif self.path == "/compressed":
                respond(self, 200, BOMB, {"content-encoding": "gzip"})
            elif self.path == "/slow":
                respond(self, 200, NO_KEYS)
                for _ in range(40):
                    time.sleep(0.05)
                    self.wfile.write(b" ")
            else:
                respond(self, 302, headers={"location": "/large"})


@pytest.fixture
def url() -> Iterator[str]:
    with serve_http(Server) as found:
        yield found


async def test_a_compressed_response_is_not_expanded(url: str) -> None:
    _, body = await fetch(new_transport(), "GET", f"{url}/compressed", max_bytes=100_000)
    assert body == BOMB


async def test_a_large_response_of_a_provider_or_an_engine_is_refused(url: str) -> None:
    with pytest.raises(TryAgainError, match="exceeds 256 kB"):
        await asyncio.to_thread(providers.Outgoing().request, "GET", f"{url}/large")
    with pytest.raises(NoAnswerError, match="exceeds 1 MB"):
        await engines.Outgoing().ask("GET", f"{url}/large")


@pytest.mark.parametrize(
    ("path", "cause"),
    [("/large", "exceeds 262144 bytes"), ("/slow", "within 1 s"), ("/moved", "redirects")],
)
async def test_the_log_says_why_an_issuers_response_is_refused(
    url, monkeypatch, caplog, path, cause
) -> None:
    monkeypatch.setattr(key_sets, "_TIMEOUT", 1 if path == "/slow" else 30)
    with pytest.raises(key_sets.NoKeysError):
        await key_sets.KeySet.at(url + path).key("1", "ES256")
    assert cause in caplog.text
