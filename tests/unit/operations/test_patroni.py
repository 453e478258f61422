"""A switchover goes on after a host that does not answer, and is never asked for twice."""

import socket
from collections.abc import Iterator
from contextlib import ExitStack
from http.server import BaseHTTPRequestHandler

import pytest

from ops.deployment.ha import patroni
from ops.shared.errors import OperatorError
from tests.support.http_server import respond, serve_http


@pytest.fixture(params=["frozen", "off"])
def silent(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    """The address of a host that accepts a connection and hangs, or does not even accept it."""
    monkeypatch.setattr(patroni, "_TIMEOUT_S", 1)
    monkeypatch.setattr(patroni, "_SWITCHOVER_S", 2)
    with socket.create_server(("127.0.0.1", 0), backlog=0) as server, ExitStack() as queue:
        if request.param == "off":  # Linux ignores further connections while the queue is full.
            queue.enter_context(socket.create_connection(server.getsockname()))
        yield f"127.0.0.1:{server.getsockname()[1]}"


def member(changes: list[str], *, answers: bool = True) -> type[BaseHTTPRequestHandler]:
    class Member(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            respond(self, 200, b"{}")

        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            changes.append(self.path)
            if answers:
                respond(self, 200, b"switched")

    return Member


def test_the_next_host_is_asked(silent: str) -> None:
    changes: list[str] = []
    with serve_http(member(changes)) as url:
        client = patroni.Patroni([silent, url.removeprefix("http://")])
        assert (client.switch_over("a"), changes) == ("switched", ["/switchover"])


def test_a_change_whose_answer_is_lost_is_not_repeated() -> None:
    changes: list[str] = []
    with serve_http(member(changes, answers=False)) as one, serve_http(member(changes)) as other:
        client = patroni.Patroni([url.removeprefix("http://") for url in (one, other)])
        with pytest.raises(OperatorError, match="before you try again"):
            client.switch_over("a")
    assert changes == ["/switchover"]
