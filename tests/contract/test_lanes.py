"""An SOS request succeeds even while other requests occupy all non-reserved database
connections.
"""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from uuid import uuid4

import httpx
import psycopg
import pytest

from tests.support.answers import assert_error
from tests.support.held import holding
from tests.support.metrics import in_flight
from tests.support.postgres import Primary
from tests.support.serving import bearer, serve
from tests.support.waiting import eventually

FIVE_CONNECTIONS = {"SAFEROUTE_DATABASE_CONNECTIONS": "13", "SAFEROUTE_API_PROCESSES": "2"}


@pytest.fixture
def client(
    database: psycopg.Connection, primary: Primary, standby: Primary
) -> Iterator[httpx.Client]:
    """Yield a client of an API with five connections per server, one reserved for
    priority calls.
    """
    ports = [primary.port, standby.port]
    with (
        serve(ports, "contract", primary.password, **FIVE_CONNECTIONS) as api,
        httpx.Client(base_url=api.url) as connected,
    ):
        yield connected


@pytest.mark.parametrize(
    ("slow", "urgent", "method"),
    [
        ("wait_for_test", "look_at_help", "GET"),
        ("wait_for_test_writing", "call_for_help", "POST"),
    ],
)
def test_calls_for_help_succeed_while_all_other_connections_are_busy(
    client: httpx.Client,
    primary: Primary,
    standby: Primary,
    slow: str,
    urgent: str,
    method: str,
) -> None:
    asked = standby if method == "GET" else primary
    with ThreadPoolExecutor(20) as pool, holding(asked) as held:
        # Send a user's token, because signed-in users have a statement timeout of 10 s instead of 5
        # s.
        headers = bearer(sub=str(uuid4()))
        calls = [pool.submit(client.post, f"/rpc/{slow}", headers=headers) for _ in range(20)]
        eventually(lambda: held.count() == 4)
        for _ in range(10):
            answer = client.request(method, f"/rpc/{urgent}")
            assert (answer.status_code, answer.json()) == (200, method == "GET")
        assert held.count() == 4
        eventually(lambda: sum(call.done() for call in calls) == 16)
        held.release()
        answers = [call.result() for call in calls]
    refused = [answer for answer in answers if answer.status_code != 204]
    assert len(refused) == 16
    for answer in refused:
        assert_error(answer, 503, "PGRST003")
        assert answer.headers["retry-after"] == "1"
    assert client.post(f"/rpc/{slow}").status_code == 204


@pytest.mark.usefixtures("database")
def test_a_flood_of_searches_for_help_leaves_connections_to_writes(primary: Primary) -> None:
    with (
        serve([primary.port], "contract", primary.password, **FIVE_CONNECTIONS) as api,
        httpx.Client(base_url=api.url, headers=bearer(sub=str(uuid4())), timeout=30) as client,
        ThreadPoolExecutor(8) as pool,
        psycopg.connect(primary.conninfo("contract")) as blocker,
    ):
        blocker.execute("lock table core.cities")
        calls = [pool.submit(client.get, "/rpc/help_nearby?lon=1&lat=1") for _ in range(8)]
        eventually(lambda: in_flight(api) == 8)
        assert client.post("/rpc/count_call", json={}).is_success
        assert not any(call.done() for call in calls)


def test_searches_and_tiles_are_shed_while_reads_queue_and_come_back_afterwards(
    client: httpx.Client, standby: Primary
) -> None:
    def is_shed(path: str) -> bool:
        try:
            answer = client.get(path, timeout=0.2)
        # The request was queued instead of rejected, so load shedding has not begun yet.
        except httpx.ReadTimeout:
            return False
        if answer.status_code != 503:
            return False
        assert answer.json()["message"] == "The server is overloaded"
        assert answer.headers["retry-after"] == "2"
        return True

    search = "/rpc/safe_routes?from_lon=1&from_lat=1&to_lon=1&to_lat=1.01"
    headers, walk = bearer(sub=str(uuid4())), {"journey_id": str(uuid4())}
    point = {"recorded_at": datetime.now(UTC).isoformat(), "lon": 1, "lat": 1}
    with ThreadPoolExecutor(8) as pool, holding(standby) as held:
        for _ in range(8):
            pool.submit(client.post, "/rpc/wait_for_test", headers=headers)
        eventually(lambda: is_shed(search))
        eventually(lambda: is_shed("/tiles/risk/16/1/1.mvt"))
        unverified = client.get(search, headers={"authorization": "Bearer a.b.c"})
        assert unverified.status_code == 503, "a refusal must not cost a check of the token"
        for function, arguments in (
            ("start_journey", {**walk, "from_lon": 1, "from_lat": 1}),
            ("record_points", {**walk, "points": [point]}),
            ("raise_sos", walk),
        ):
            assert client.post(f"/rpc/{function}", json=arguments, headers=headers).is_success
        held.release()
    eventually(lambda: client.get("/tiles/risk/16/1/1.mvt").status_code == 200)
