"""nginx routes all WebSocket connections with the same token to the same live gateway process, as
long as that process is running.
"""

import contextlib
from collections.abc import Iterator
from uuid import uuid4

import httpx
import pytest
from websockets.sync.client import connect

from tests.contract.gateway.conftest import Apis
from tests.support.nginx import Front, running_gateway
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.serving import bearer, serve
from tests.support.waiting import MAX_WAIT_S


@pytest.fixture(scope="module")
def lives(database, primary: Primary, standby: Primary) -> Iterator[Apis]:
    def start_one(port: int):
        return serve(
            [primary.port, standby.port],
            "contract",
            primary.password,
            module="api.live",
            SAFEROUTE_API_PORT=str(port),
            SAFEROUTE_API_PROCESSES="6",
            SAFEROUTE_DATABASE_CONNECTIONS="31",
        )

    processes = Apis(start_one, (free_port(), free_port()))
    try:
        processes.heal()
        yield processes
    finally:
        processes.close()


@pytest.fixture(scope="module")
def front(started: Apis, lives: Apis) -> Iterator[Front]:
    limits = {"calls_per_s": 10_000, "burst": 10_000, "watchers": 3}
    with running_gateway(api=started.ports, live=lives.ports, workers=1, **limits) as running:
        yield running


def greeted_by(front: Front, tokens: list[dict[str, str]]) -> list[int]:
    """Connect once with each token, and return the port of the process that served each."""
    url, names = f"ws://127.0.0.1:{front.gateway.port}/live", []
    for token in tokens:
        names.append(f"watch-{uuid4()}")
        with connect(url, additional_headers={**token, "X-Request-Id": names[-1]}) as watcher:
            assert '"hello"' in str(watcher.recv(MAX_WAIT_S))
    # Read the log only after all connections, because nginx flushes it once a second.
    lines = [front.logged(name) for name in names]
    assert {(line["path"], line["status"]) for line in lines} == {("/live", 101)}
    return [int(line["process"].rpartition(":")[2]) for line in lines]


def test_a_token_always_reaches_the_same_process(front: Front, lives: Apis) -> None:
    tokens = [bearer(sub=str(uuid4())) for _ in range(12)]
    homes = greeted_by(front, tokens)
    assert set(homes) == set(lives.ports)
    assert greeted_by(front, tokens) == homes


@pytest.mark.servers
def test_a_token_is_routed_to_another_process_if_its_usual_one_dies(
    front: Front, lives: Apis
) -> None:
    token = bearer(sub=str(uuid4()))
    [home] = greeted_by(front, [token])
    lives.kill(home)
    [other] = set(lives.ports) - {home}
    assert greeted_by(front, [token]) == [other]
    lives.heal()


def test_a_token_sent_as_a_websocket_subprotocol_is_accepted_and_not_logged(front: Front) -> None:
    token = bearer(sub=str(uuid4()))["Authorization"].removeprefix("Bearer ")
    url, name = f"ws://127.0.0.1:{front.gateway.port}/live", {"X-Request-Id": "a-page"}
    with connect(url, subprotocols=["bearer", token], additional_headers=name) as watcher:  # type: ignore[list-item]
        assert '"hello"' in str(watcher.recv(MAX_WAIT_S))
        assert watcher.subprotocol == "bearer"
    assert front.logged("a-page")["path"] == "/live"
    assert token[:20] not in front.gateway.access_log.read_text() + front.errors()


def test_websocket_connections_are_limited_per_ip_address(front: Front) -> None:
    url = f"ws://127.0.0.1:{front.gateway.port}/live"
    headers = bearer(sub=str(uuid4()))
    with contextlib.ExitStack() as watchers:
        for _ in range(3):
            watchers.enter_context(connect(url, additional_headers=headers))
        refused = httpx.get(f"{front.url}/live", headers=headers)
    assert (refused.status_code, refused.json()["code"]) == (429, "SR070")


def test_server_sent_events_are_not_buffered(front: Front) -> None:
    person = str(uuid4())
    url = f"{front.url}/live/events?topic=user:{person}"
    with httpx.stream("GET", url, headers=bearer(sub=person)) as stream:
        assert stream.status_code == 200
        assert "subscribed" in next(line for line in stream.iter_lines() if line)
