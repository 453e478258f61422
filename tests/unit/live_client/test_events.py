"""`watch_events` waits out an outage of the API."""

import json
from contextlib import aclosing
from http.server import BaseHTTPRequestHandler

import pytest

from saferoute_client import RefusedError, events, watch_events
from tests.support.http_server import respond, serve_http
from tests.unit.live_client.gateway import USER, alert


async def first_message_after(status, body, monkeypatch):
    answers = [(status, body), (200, f"data: {json.dumps(alert(1))}\n\n".encode())]

    class Api(BaseHTTPRequestHandler):
        def do_GET(self):
            respond(self, *answers.pop(0))

    monkeypatch.setattr(events, "pause", lambda _failures: 0)
    with serve_http(Api) as url:
        async with aclosing(watch_events(url, USER, token="t")) as messages:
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
