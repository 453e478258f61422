"""Calls about alerts have a process of their own, and never depend on it."""

import os
import signal
import uuid
from contextlib import contextmanager

import httpx
import pytest

from common.system.priority import URGENT
from ops.servers import alarm_calls
from tests.contract.gateway.conftest import client
from tests.support.nginx import running_gateway
from tests.support.ports import free_port
from tests.support.serving import bearer, serve
from tests.support.waiting import eventually


@pytest.fixture(scope="module")
def lane(started, primary):
    """Start a lane, although other processes have taken all of SAFEROUTE_API_PROCESSES."""
    with serve([primary.port], "contract", primary.password, "api", "sos") as running:
        yield running


def gateway(lane, api=(1,), **more):
    """Run nginx. By default its other API process is down, so only the lane can answer."""
    return running_gateway(api, lanes=(lane.url.removeprefix("http://"),), **more)


def sos(phone, path="/rpc/raise_sos", **body):
    return phone.post(path, json=body, headers=bearer(sub=str(uuid.uuid4())), timeout=30)


def tracker_key(lane):
    arguments = {"tracker_id": str(uuid.uuid4()), "name": "Phone"}
    return sos(httpx, lane.rpc("add_tracker"), **arguments).json()["key"]


@contextmanager
def frozen(process):
    os.kill(process.pid, signal.SIGSTOP)
    try:
        yield
    finally:
        os.kill(process.pid, signal.SIGCONT)


def test_an_sos_needs_no_other_process_and_other_calls_stay_out(lane):
    with gateway(lane) as front, client(front, "127.0.6.1") as phone:
        for path in ("/rpc/raise_sos", "/rest/v1/rpc/raise_sos", "/rpc/raise_sos/"):
            assert sos(phone, path).json()["alert_id"]
        assert sos(phone, "/rpc/my_contacts").status_code == 503


def test_a_trackers_sos_takes_the_lane_and_its_positions_do_not(lane):
    key = tracker_key(lane)
    position = {"id": key, "lat": 51.2, "lon": -1.9}
    location = {"coords": {"latitude": 51.2, "longitude": -1.9}, "extras": {"alarm": "sos"}}
    with gateway(lane) as front, client(front, "127.0.6.2") as phone:
        answers = [
            phone.get("/track", params={**position, "alarm": "sos"}),
            phone.post("/track/", data={**position, "alarm": "SOS"}),
            phone.post("/track", json={"device_id": key, "location": location}),
            phone.post("/track", data=position),
        ]
    assert [each.status_code for each in answers] == [200, 200, 200, 503]


@pytest.mark.parametrize(
    ("path", "headers"),
    [
        ("/rpc/raise_sos", {}),
        ("/rpc/raise_sos", {"Authorization": f"Bearer a.b.{'c' * 43}"}),
        ("/rpc/acknowledge_by_link", {}),
        ("/track?id=none&alarm=sos", {}),
    ],
)
def test_calls_without_a_valid_token_do_not_keep_a_neighbour_out(lane, path, headers):
    with gateway(lane) as front, client(front, "127.0.6.3") as shared:
        statuses = [shared.post(path, json={}, headers=headers).status_code for _ in range(80)]
        assert 503 in statuses
        assert sos(shared).status_code == 200


def test_the_others_take_what_the_lane_does_not_admit(lane, started):
    me = bearer(sub=str(uuid.uuid4()))
    with gateway(lane, started.ports) as front, client(front, "127.0.6.4") as phone:
        answers = [phone.post("/rpc/raise_sos", json={}, headers=me) for _ in range(25)]
        answers.append(sos(phone, message="Help! " * 5000))
    assert {each.status_code for each in answers} == {200}


def test_the_others_take_over_from_a_dead_lane(lane, started):
    with (
        running_gateway(started.ports, lanes=(f"127.0.0.1:{free_port()}",)) as front,
        client(front, "127.0.6.5") as phone,
    ):
        alert = str(uuid.uuid4())
        assert sos(phone, alert_id=alert).json()["alert_id"] == alert
        assert phone.post("/track", data={"id": tracker_key(lane), "alarm": "sos"}).is_success


def test_the_others_take_over_from_a_lane_without_a_database(started):
    with (
        serve([free_port()], "contract", "none", "api", "sos") as lost,
        gateway(lost, started.ports) as front,
        client(front, "127.0.6.6") as phone,
    ):
        assert sos(phone).status_code == 200


def test_only_the_first_call_waits_for_a_frozen_lane(lane, started):
    with gateway(lane, started.ports) as front, client(front, "127.0.6.7") as phone:
        with frozen(lane.process):
            answers = [sos(phone), sos(phone)]
        tried = [front.logged(each.headers["x-request-id"])["process_status"] for each in answers]
    assert [each.status_code for each in answers] == [200, 200]
    assert ["504" in each for each in tried] == [True, False]


def test_a_call_waits_for_only_one_of_several_frozen_lanes(lane, started):
    lanes = 2 * (lane.url.removeprefix("http://"),)
    with running_gateway(started.ports, lanes=lanes) as front, client(front, "127.0.6.9") as phone:
        with frozen(lane.process):
            answer = sos(phone)
        tried = front.logged(answer.headers["x-request-id"])["process_status"]
    assert (answer.status_code, tried.count("504")) == (200, 1)


def test_an_operators_own_endpoint_joins_the_lane_by_its_class(lane, db):
    with db.transaction(force_rollback=True):
        db.execute(
            "insert into core.endpoints (endpoint, class) values ('my_journeys', 'sos')"
            " on conflict (endpoint) do update set class = 'sos'"
        )
        calls = alarm_calls.read(db)
    with gateway(lane, alarm_calls=calls) as front, client(front, "127.0.6.8") as phone:
        assert sos(phone, "/rpc/my_journeys").status_code == 200


def test_the_lane_and_its_backends_run_before_other_processes(lane, database):
    if any("may not raise its CPU priority" in line["message"] for line in lane.lines()):
        pytest.skip("this user may not raise a CPU priority")
    assert sos(httpx, lane.rpc("raise_sos")).status_code == 200
    query = (
        "select pid from pg_stat_activity where usename = 'authenticator' and datname = 'contract'"
    )
    pids = [pid for (pid,) in database.execute(query)]
    assert os.getpriority(os.PRIO_PROCESS, lane.process.pid) == URGENT
    eventually(lambda: URGENT in map(niceness, pids))


def niceness(pid):
    try:
        return os.getpriority(os.PRIO_PROCESS, pid)
    except ProcessLookupError:
        return None
