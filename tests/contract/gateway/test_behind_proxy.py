"""nginx behind another proxy finds the client's address, and the manual's own nginx has a lane."""

import ssl
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread

import httpx
import pytest

from common.system.paths import REPOSITORY
from ops.servers.alarm_calls import BUILT_IN
from ops.servers.nginx import Certificate, Gateway
from tests.support.certificates import write_certificate
from tests.support.nginx import Front, running_gateway
from tests.support.ports import free_port


class _Echo(BaseHTTPRequestHandler):
    """Answers with its port, the forwarded client and scheme, and the request's body."""

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response_only(200)
        self.send_header("Port", str(self.server.server_address[1]))
        self.send_header("Client", self.headers["X-Forwarded-For"])
        self.send_header("Scheme", self.headers["X-Forwarded-Proto"])
        self.end_headers()
        self.wfile.write(body)


@contextmanager
def _echo() -> Iterator[int]:
    with HTTPServer(("127.0.0.1", free_port()), _Echo) as server:
        Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


def _logged_network(front: Front, forwarded_for: str) -> str:
    answer = httpx.get(f"{front.url}/walk", headers={"X-Forwarded-For": forwarded_for})
    return front.logged(answer.headers["X-Request-Id"])["network"]


def test_the_client_is_the_last_forwarded_address_that_is_not_a_proxy() -> None:
    with running_gateway([1], proxies=("127.0.0.1", "10.0.0.0/24")) as front:
        assert _logged_network(front, "192.0.2.1, 198.51.100.7, 10.0.0.5") == "198.51.100.0/24"


def test_without_a_proxy_the_header_is_ignored() -> None:
    with running_gateway([1]) as front:
        assert _logged_network(front, "198.51.100.7") == "127.0.0.0/24"


def test_connections_that_bypass_the_proxy_are_refused() -> None:
    with (
        running_gateway([1], proxies=("127.0.0.2",), admits_only_proxies=True) as front,
        httpx.Client(transport=httpx.HTTPTransport(local_address="127.0.0.2")) as proxy,
        httpx.Client(transport=httpx.HTTPTransport(local_address="127.0.0.3")) as stranger,
    ):
        assert proxy.get(f"{front.url}/walk").status_code == 503
        with pytest.raises(httpx.TransportError):
            stranger.get(f"{front.url}/walk")


@pytest.mark.parametrize("scheme", ["http", "https"])
def test_an_open_gateway_serves_everybody_but_believes_only_its_proxy(
    cluster_directory: Path, scheme: str
) -> None:
    folder = write_certificate(cluster_directory / f"origin-{scheme}", "walks.example")
    files = Certificate(folder / "fullchain.pem", folder / "privkey.pem")
    trust = ssl.create_default_context(cafile=files.chain)
    trust.check_hostname = False
    headers = {"X-Forwarded-For": "192.0.2.1, 198.51.100.7:4711", "X-Forwarded-Proto": "https"}
    with (
        _echo() as api,
        running_gateway(
            [api], proxies=("127.0.0.2",), certificate=files if scheme == "https" else None
        ) as front,
    ):
        for sender, wanted in {
            "127.0.0.2": ("198.51.100.7", "https"),
            "127.0.0.3": ("127.0.0.3", scheme),
        }.items():
            with httpx.Client(transport=httpx.HTTPTransport(trust, local_address=sender)) as client:
                seen = client.post(f"{front.url}/auth/codes", headers=headers).headers
            assert (seen["Client"], seen["Scheme"]) == wanted


def test_the_manuals_nginx_sends_alarms_to_the_lane_or_else_to_the_api() -> None:
    page = (REPOSITORY / "docs/how-to/run-behind-a-proxy.md").read_text()
    block = page.partition("```nginx")[2].partition("```")[0]

    def text(gateway: Gateway) -> str:
        head = gateway.render().partition("    # Map tiles.")[0]
        ours = block.replace(":18010", f":{api}").replace(":18440", f":{lane}")
        return f"{head} access_log off; server {{ listen {gateway.listen[0]}; {ours} }} }}"

    def answered_by(function: str) -> int:
        answer = client.post(f"{front.url}/rpc/{function}", content="help")
        assert answer.text == "help"
        return int(answer.headers["Port"])

    with _echo() as api, ExitStack() as running_lane, httpx.Client() as client:
        lane = running_lane.enter_context(_echo())
        with running_gateway([api], text=text) as front:
            assert {answered_by(function) for function in BUILT_IN} == {lane}
            assert answered_by("safe_routes") == api
            running_lane.close()
            assert answered_by("raise_sos") == api
