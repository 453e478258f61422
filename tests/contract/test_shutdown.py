"""After SIGTERM, the API answers every request that it has accepted."""

import contextlib
import http.client
import signal
import socket
import subprocess
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from urllib.parse import urlsplit

import httpx
import psycopg
import pytest

from api.http import server as api_front
from tests.support.fronts import Fronted, answers, fronted, read_all
from tests.support.postgres import Primary
from tests.support.serving import Api, serve
from tests.support.waiting import MAX_WAIT_S, eventually

GET = b"GET /first HTTP/1.1\r\nHost: x\r\n\r\n"
SLOW = b"GET /slow HTTP/1.1\r\nHost: x\r\n\r\n"


@contextlib.contextmanager
def slow_call(front: Fronted, request: bytes = SLOW) -> Iterator[socket.socket]:
    """Yield a client whose call runs until the test releases it."""
    with front.connect() as client:
        client.sendall(request)
        assert front.recorder.started.wait(MAX_WAIT_S)
        yield client


def stop(front: Fronted) -> None:
    front.front.handle_exit(signal.SIGTERM, None)
    eventually(lambda: front.traffic.is_draining)


def is_refused(front: Fronted) -> bool:
    try:
        try_to_connect(front)
    except ConnectionRefusedError:
        return True
    except TimeoutError:  # The server has stopped accepting, but its socket is still open.
        pass
    return False


def try_to_connect(front: Fronted) -> None:
    """Open a connection and close it again.

    The timeout is 0.2 s, so that a dropped SYN packet raises TimeoutError before TCP retransmits it
    after one second.
    """
    socket.create_connection(("127.0.0.1", front.port), timeout=0.2).close()


def test_a_running_call_finishes_with_connection_close() -> None:
    with fronted() as front, slow_call(front) as client:
        stop(front)
        eventually(lambda: is_refused(front))
        front.recorder.released.set()
        (answer,) = answers(read_all(client))
        assert (answer.status, answer.headers["connection"]) == (200, "close")


def test_pipelined_calls_finish_too() -> None:
    with fronted() as front, slow_call(front, SLOW + GET) as client:
        stop(front)
        front.recorder.released.set()
        first, second = answers(read_all(client))
        assert (first.status, "connection" in first.headers) == (200, False)
        assert (second.status, second.headers["connection"]) == (200, "close")


def test_new_and_idle_connections_are_served_while_draining() -> None:
    with fronted(drain_s=60) as front, front.connect() as quiet:
        eventually(lambda: len(front.traffic.connections) == 1)
        stop(front)
        assert not is_refused(front)
        (new,) = front.exchange(GET)
        quiet.sendall(GET)
        (old,) = answers(read_all(quiet))
        for answer in (new, old):
            assert (answer.status, answer.headers["connection"]) == (200, "close")


@pytest.mark.servers
def test_an_open_connection_is_served_after_the_listener_closes() -> None:
    with fronted() as front, front.connect() as fresh:
        stop(front)
        eventually(lambda: is_refused(front))
        fresh.sendall(GET)
        (answer,) = answers(read_all(fresh))
        assert (answer.status, answer.headers["connection"]) == (200, "close")


@pytest.mark.servers
def test_no_new_connection_is_established_after_the_server_stops_accepting(monkeypatch) -> None:
    """During shutdown, no TCP handshake may complete after the server's last `accept`, because that
    connection would never be served.
    """
    monkeypatch.setattr(api_front, "HANDSHAKE_S", 0.5)
    with fronted() as front, front.connect() as before:
        stop(front)
        with pytest.raises(TimeoutError):
            try_to_connect(front)
        before.sendall(GET)
        (answer,) = answers(read_all(before))
        assert (answer.status, answer.headers["connection"]) == (200, "close")


def test_an_idle_connection_is_eventually_closed() -> None:
    with fronted() as front, front.connect() as quiet:
        quiet.sendall(GET)
        # This may read only part of the response; the rest is read below.
        begun = quiet.recv(65536)
        stop(front)
        (answer,) = answers(begun + read_all(quiet))
        assert answer.status == 200
        eventually(lambda: not front.traffic.connections)


def test_a_second_sigterm_stops_the_server_at_once() -> None:
    with fronted(drain_s=60) as front, slow_call(front) as client:
        stop(front)
        front.front.handle_exit(signal.SIGTERM, None)
        (answer,) = answers(read_all(client))
        assert (answer.status, answer.code) == (503, "PGRST000")
        front.recorder.released.set()
        # The server must close its side, although this client stays connected.
        eventually(lambda: not front.traffic.connections)


def test_a_call_that_never_ends_gets_503_at_the_deadline(monkeypatch) -> None:
    monkeypatch.setattr(api_front, "END_S", 0.5)
    with fronted() as front, slow_call(front) as client:
        stop(front)
        (answer,) = answers(read_all(client))
        assert (answer.status, answer.code) == (503, "PGRST000")
        front.recorder.released.set()


@dataclass
class Hammer:
    """A client that calls over keep-alive connections until the server refuses to connect."""

    api: Api
    answered: int = 0
    closed: int = 0
    lost: list[str] = field(default_factory=list)

    def run(self) -> None:
        where = urlsplit(self.api.url)
        client = http.client.HTTPConnection(where.hostname or "", where.port, timeout=MAX_WAIT_S)
        deadline = time.monotonic() + 2 * MAX_WAIT_S
        while time.monotonic() < deadline:
            try:
                client.connect()
            except OSError:
                return
            try:
                self._call(client)
            except (OSError, http.client.HTTPException) as error:
                self.lost.append(repr(error))
            client.close()

    def _call(self, client: http.client.HTTPConnection) -> None:
        """Keep calling until a response has `Connection: close`."""
        while True:
            client.request("POST", "/rpc/echo", b'{"words":"x"}')
            answer = client.getresponse()
            if answer.status != 200 or answer.read() != b'"x"':
                self.lost.append(str(answer.status))
            self.answered += 1
            if answer.will_close:
                self.closed += 1
                return


@pytest.mark.servers
def test_nothing_is_lost_under_load(database: psycopg.Connection, primary: Primary) -> None:
    settings = {"SAFEROUTE_DRAIN_S": "0.5"}
    with (
        serve([primary.port], "contract", primary.password, **settings) as api,
        httpx.Client(base_url=api.admin) as admin,
    ):
        hammers = [Hammer(api) for _ in range(16)]
        threads = [threading.Thread(target=hammer.run) for hammer in hammers]
        for thread in threads:
            thread.start()
        eventually(lambda: all(hammer.answered > 20 for hammer in hammers))
        slow: list[int] = []
        threads.append(
            threading.Thread(
                target=lambda: slow.append(
                    httpx.get(api.rpc("wait"), params={"seconds": 3}).status_code
                )
            )
        )
        threads[-1].start()  # Start the slow call last, so that it is still running at SIGTERM.
        running = "select 1 from pg_stat_activity where wait_event = 'PgSleep'"
        eventually(lambda: database.execute(running).fetchone() is not None)
        api.process.send_signal(signal.SIGTERM)
        eventually(lambda: admin.get("/ready").status_code == 503)
        assert admin.get("/live").status_code == 200
        for thread in threads:
            thread.join()
        assert slow == [204]
        assert [hammer.lost for hammer in hammers] == [[]] * len(hammers)
        assert all(hammer.closed for hammer in hammers)
        with contextlib.suppress(subprocess.TimeoutExpired):
            api.process.wait(5)
        assert api.process.returncode is not None
