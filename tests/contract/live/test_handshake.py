"""The gateway admits valid clients, and tells the others why they are rejected."""

import time
from collections.abc import Callable

import httpx
import pytest
from websockets.exceptions import InvalidStatus

from tests.contract.live.conftest import Client, Town
from tests.support.serving import bearer

Join = Callable[..., Client]
PAGE = "https://app.example"


def token(headers: dict[str, str]) -> str:
    return headers["Authorization"].partition(" ")[2]


def test_a_browser_can_send_its_token_as_a_websocket_subprotocol(
    town: Town, join: Join, person: str
) -> None:
    offered = ["bearer", token(bearer(sub=person))]
    client = join(subprotocols=offered, origin=PAGE)
    assert client.connection.subprotocol == "bearer"
    assert client.next()["user_id"] == person


def test_the_servers_own_origin_is_accepted(town: Town, join: Join, person: str) -> None:
    """React Native sends it."""
    client = join(person, origin=town.gateways[0].url.replace("ws:", "http:"))
    assert client.next()["user_id"] == person


def test_firefoxs_keep_alive_upgrade_connection_header_is_accepted(town: Town, person: str) -> None:
    headers = {
        **bearer(sub=person),
        "Connection": "keep-alive, Upgrade",
        "Upgrade": "websocket",
        "Sec-WebSocket-Version": "13",
        "Sec-WebSocket-Key": "dGhlIHNhbXBsZSBub25jZQ==",
    }
    url = town.gateways[0].url.replace("ws:", "http:")
    with httpx.stream("GET", f"{url}/live", headers=headers) as answer:
        assert answer.status_code == 101


@pytest.mark.parametrize(
    ("path", "headers", "status", "code"),
    [
        ("/live", {}, 401, "PGRST302"),
        ("/live?token=eyJ", {}, 401, "PGRST302"),
        ("/other", {"Authorization": "Bearer x"}, 404, "PGRST125"),
        ("/live", {"Origin": "https://evil.example", "Authorization": "Bearer x"}, 403, "42501"),
    ],
)
def test_an_invalid_handshake_is_rejected(
    town: Town, path: str, headers: dict[str, str], status: int, code: str
) -> None:
    url = town.gateways[0].url.replace("ws:", "http:")
    answer = httpx.get(f"{url}{path}", headers=headers)
    assert (answer.status_code, answer.json()["code"]) == (status, code)


@pytest.mark.parametrize(
    ("headers", "code"),
    [
        ({"Authorization": "Bearer a.b.c"}, 4401),
        ({"Authorization": f"{bearer(sub='x')['Authorization'][:-3]}abc"}, 4401),
        (bearer(exp=int(time.time()) - 60), 4401),
        (bearer("web_anon"), 4403),
        (bearer(sub="nobody"), 4403),
        ({"Authorization": "Bearer forged-token-of-a-share"}, 4404),
        ({"Authorization": "Basic eDp5"}, 4401),
    ],
)
def test_an_invalid_token_closes_the_connection(
    join: Join, headers: dict[str, str], code: int
) -> None:
    assert join(headers=headers).code() == code


def test_a_persons_eleventh_connection_closes_their_oldest(join: Join, person: str) -> None:
    clients = [join(person) for _ in range(11)]
    assert clients[0].code() == 4409
    for client in clients[1:]:
        client.next()
        client.send(ping=1)
        assert client.next() == {"type": "pong", "ping": 1}


def test_a_full_gateway_rejects_new_connections(town: Town, join: Join, person: str) -> None:
    gateway = town.run(SAFEROUTE_LIVE_CONNECTIONS="2")
    for _ in range(2):
        join(person, gateway=gateway)
    with pytest.raises(InvalidStatus) as refusal:
        join(person, gateway=gateway)
    assert refusal.value.response.status_code == 503
    assert refusal.value.response.headers["retry-after"] == "1"
    assert httpx.get(f"{gateway.admin}/ready").json()["ready"]
