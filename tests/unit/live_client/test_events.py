"""`watch_events` waits out an outage of the API."""

import json
from contextlib import aclosing
from http.server import BaseHTTPRequestHandler

import httpx
import pytest

from saferoute_client import RefusedError, events, watch_events
from tests.support.http_server import respond, serve_http
from tests.unit.live_client.gateway import USER, alert


async def first_message_after(status, body, monkeypatch, token="new"):
    answers = [(status, body), (200, f"data: {json.dumps(alert(1))}\n\n".encode())]

    class Api(BaseHTTPRequestHandler):
        def do_GET(self):
            is_valid = len(answers) == 2 or self.headers["Authorization"] == "Bearer new"
            respond(self, *(answers.pop(0) if is_valid else (401,)))

    monkeypatch.setattr(events, "pause", lambda _failures: 0)
    with serve_http(Api) as url:
        async with aclosing(watch_events(url, USER, token=token)) as messages:
            return await anext(messages)


@pytest.mark.parametrize(
    ("status", "body"),
    [(500, b'{"code": "XX000", "message": "Failed."}'), (500, b"<html>"), (521, b""), (429, b"")],
)
async def test_an_alert_arrives_after_a_failure_of_the_server(status, body, monkeypatch):
    assert (await first_message_after(status, body, monkeypatch)).seq == 1


async def test_a_proxys_refusal_names_its_status(monkeypatch):
    with pytest.raises(RefusedError, match="answered 403"):
        await first_message_after(403, b"<html>Forbidden</html>", monkeypatch)


@pytest.mark.parametrize("ending", [b"", b'data: {"code": 4401, "reason": "Expired."}\n\n'])
async def test_a_token_is_renewed_even_if_the_first_renewal_fails(ending, monkeypatch):
    tokens = ["old", None, "new"]

    async def fresh():
        if (token := tokens.pop(0)) is None:
            raise httpx.ConnectError("The API is down.")
        return token

    assert (await first_message_after(200, ending, monkeypatch, fresh)).seq == 1
