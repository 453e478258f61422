"""nginx limits how many uploads of positions each API process works on at the same time."""

import socket
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from datetime import UTC, datetime
from uuid import uuid4

import httpx
import psycopg
import pytest

from tests.support.nginx import running_gateway
from tests.support.ports import free_port
from tests.support.serving import bearer
from tests.support.waiting import eventually

UPLOADS = 4
LIMITS = {"uploads": UPLOADS, "workers": 1}


@pytest.fixture
def walker(started):
    """Yield a signed-in client behind a gateway with a low limit."""
    with (
        running_gateway(api=started.ports, **LIMITS) as front,
        httpx.Client(base_url=front.url, headers=bearer(sub=str(uuid4()))) as client,
    ):
        yield client


def start_walk(client):
    walk = {"journey_id": str(uuid4())}
    trip = {"from_lon": -8.61, "from_lat": 41.15, "to_lon": -8.6, "to_lat": 41.15}
    client.post("/rpc/start_journey", json=walk | trip).raise_for_status()
    point = {"recorded_at": datetime.now(UTC).isoformat(), "lon": -8.61, "lat": 41.15}
    return walk | {"points": [point]}


@pytest.mark.parametrize("path", ["/rpc/record_points", "/rest/v1/rpc/record_points"])
def test_uploads_over_the_limit_are_refused_at_once_and_an_sos_is_not(
    walker, started, primary, path
):
    upload, admitted = start_walk(walker), UPLOADS * len(started.ports)
    with (
        ThreadPoolExecutor(admitted + 3) as phones,
        psycopg.connect(primary.conninfo("contract")) as blocker,
    ):
        blocker.execute("lock table core.journey_points in share mode")
        calls = [phones.submit(walker.post, path, json=upload) for _ in range(admitted + 3)]
        eventually(lambda: sum(call.done() for call in calls) >= 3)
        refused = [call.result() for call in calls if call.done()]
        sos = walker.post("/rpc/raise_sos", json={"alert_id": str(uuid4())})
    assert [(each.status_code, each.headers["retry-after"]) for each in refused] == [(503, "2")] * 3
    assert refused[0].json()["code"] == "PGRST003"
    assert sos.status_code == 200
    assert sum(call.result().status_code == 200 for call in calls) == admitted
    assert walker.post(path, json=upload).status_code == 200


def test_phones_that_upload_slowly_do_not_use_up_the_limit(walker, started):
    upload = start_walk(walker)
    begun = b"POST /rpc/record_points HTTP/1.1\r\nHost: a\r\nContent-Length: 100\r\n\r\n{"
    with ExitStack() as slow:
        for _ in range(3 * UPLOADS * len(started.ports)):
            address = (walker.base_url.host, walker.base_url.port)
            slow.enter_context(socket.create_connection(address)).sendall(begun)
        assert walker.post("/rpc/record_points", json=upload).status_code == 200


def test_an_upload_reaches_the_only_process_that_is_alive(walker, started):
    upload = start_walk(walker)
    ports = [free_port(), free_port(), free_port(), started.ports[0]]
    with running_gateway(api=ports, **LIMITS) as front:
        answer = httpx.post(f"{front.url}/rpc/record_points", json=upload, headers=walker.headers)
    assert answer.status_code == 200


def test_an_outage_of_all_processes_is_not_reported_as_overload():
    with running_gateway(api=[free_port(), free_port()], **LIMITS) as front:
        codes = {httpx.post(f"{front.url}/rpc/record_points").json()["code"] for _ in range(6)}
    assert codes == {"PGRST000"}
