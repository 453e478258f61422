"""Tracker apps behind nginx: it never answers them 429, and never logs their keys."""

import uuid

from tests.contract.gateway.conftest import BURST, client
from tests.support.nginx import Front
from tests.support.serving import bearer


def test_a_tracker_is_not_rate_limited_and_its_key_is_not_logged(strict_front: Front) -> None:
    arguments = {"tracker_id": str(uuid.uuid4()), "name": "Phone"}
    with client(strict_front, "127.0.5.40") as phone:
        added = phone.post(
            "/rpc/add_tracker", json=arguments, headers=bearer(sub=str(uuid.uuid4()))
        )
        key = added.json()["key"]
        assert phone.get(f"/track/gpslogger.properties?id={key}").status_code == 200
        assert phone.post(f"/track?id={key}", content=b" " * 10_000_000).status_code == 413
        answers = [phone.post(f"/track?id={key}&lat=1&lon=2") for _ in range(BURST + 5)]
    assert {answer.status_code for answer in answers} == {200}
    assert strict_front.logged(answers[-1].headers["x-request-id"])["path"] == "/track"
    assert key not in strict_front.gateway.access_log.read_text() + strict_front.errors()
