"""A walker sees and ends somebody else's access, and his tokens stop working at once."""

import time
import uuid

import httpx
import pytest

from tests.contract.people.person import OTHER_PASSWORD, PASSWORD, Person, signed
from tests.support.answers import assert_error
from tests.support.serving import bearer
from tests.support.walks import at, point

HERE = {"from_lon": -77.03, "from_lat": 38.9, "to_lon": -77.02, "to_lat": 38.91}


def new_id() -> str:
    return str(uuid.uuid4())


def rpc(person: Person, tokens: dict, name: str, /, **arguments) -> httpx.Response:
    return person.client.post(f"/rpc/{name}", json=arguments, headers=signed(tokens))


def delete(person: Person, tokens: dict, path: str, **body) -> httpx.Response:
    return person.client.request("DELETE", f"/auth/{path}", json=body, headers=signed(tokens))


def listed(person: Person, tokens: dict) -> list[tuple[str, bool]]:
    items = rpc(person, tokens, "safety_check").json()["items"]
    return sorted((item["kind"], item["is_current"]) for item in items)


def intrude(person: Person) -> tuple[dict, dict]:
    """Sign in as her and as him, each with a device. Return her tokens and his."""
    hers, his = person.sign_up(), person.sign_in(device="His laptop").json()
    for tokens in (hers, his):
        rpc(person, tokens, "add_device", endpoint_id=new_id(), token=new_id()).raise_for_status()
    return hers, his


def add_mailbox(person: Person, tokens: dict) -> str:
    email = f"{new_id()}@mail.example"
    body = {"email": email, "purpose": "verify"}
    person.client.post("/auth/codes", json=body, headers=signed(tokens))
    body = {"email": email, "code": person.text(email)[1], "password": PASSWORD}
    person.client.post("/auth/verify", json=body, headers=signed(tokens)).raise_for_status()
    return email


def test_after_a_reset_his_token_can_only_call_for_help(person: Person):
    _, his = intrude(person)
    walk = {"journey_id": new_id()}
    rpc(person, his, "start_journey", **walk, **HERE).raise_for_status()
    code = person.code("reset_password")
    person.post("reset-password", phone=person.phone, code=code, password=OTHER_PASSWORD)
    hers = person.sign_in(OTHER_PASSWORD).json()

    assert listed(person, hers) == [("address", False), ("session", True)]
    refused = [
        rpc(person, his, "share_journey", **walk),
        rpc(person, his, "add_tracker", tracker_id=new_id(), name="Mine"),
        rpc(person, his, "set_alert_settings", cancel_code="4321"),
        rpc(person, his, "end_all_alerts"),
        rpc(person, his, "journey_track", **walk),
        rpc(person, his, "safety_check"),
        rpc(person, his, "alerts_since"),
        person.client.get(f"/reports/{new_id()}", headers=signed(his)),
        person.client.get("/auth/me", headers=signed(his)),
        delete(person, his, "sessions"),
        delete(person, his, "access", password=OTHER_PASSWORD),
    ]
    for answer in refused:
        assert_error(answer, 401, "SR041")
    live = {"topic": f"journey:{walk['journey_id']}", "once": "true"}
    assert person.client.get("/live/events", params=live, headers=signed(hers)).status_code == 200
    assert person.client.get("/live/events", params=live, headers=signed(his)).status_code == 401
    assert person.refresh(hers["refresh_token"]).status_code == 200
    # It could be her own phone that was signed out.
    assert rpc(person, his, "record_points", **walk, points=[point(at())]).status_code == 200
    assert rpc(person, his, "raise_sos").status_code == 200


@pytest.mark.parametrize("how", ["one", "others", "password", "sign-out", "all"])
def test_a_session_takes_its_devices_with_it(person: Person, how: str):
    hers, his = intrude(person)
    [other] = rpc(person, hers, "who_can_see_me").json()["sessions"]
    assert other["device"] == "His laptop"
    changed = {"password": PASSWORD, "new_password": OTHER_PASSWORD}
    answer = {
        "one": lambda: delete(person, hers, f"sessions/{other['session_id']}"),
        "others": lambda: delete(person, hers, "sessions"),
        "password": lambda: person.client.post(
            "/auth/password", json=changed, headers=signed(hers)
        ),
        "sign-out": lambda: person.post("sign-out", refresh_token=his["refresh_token"]),
        "all": lambda: delete(person, hers, "access", **changed),
    }[how]()
    assert answer.status_code == 204, answer.text
    assert listed(person, hers) == [("address", False), ("device", True), ("session", True)]


def test_an_undo_link_needs_a_new_password_and_works_once(person: Person):
    hers, his = intrude(person)
    mailbox = add_mailbox(person, his)
    [link] = person.database.execute(
        "select parameters ->> 'link' from core.outbound_messages"
        " where address = %s and template = 'new_address'",
        [person.phone],
    ).fetchone()
    token = link.partition("#")[2]
    # A mail scanner may load the page, run its script and press its button.
    assert person.post("undo-preview", token=token).json()["email"] is None
    assert_error(person.post("undo", token=token, password=""), 400, "SR044")
    assert_error(person.post("undo", token=token[:20], password=OTHER_PASSWORD), 404, "SR240")
    assert ("session", False) in listed(person, hers)

    new = person.post("undo", token=token, password=OTHER_PASSWORD).json()
    assert listed(person, new) == [("address", False), ("session", True)]
    assert_error(person.post("sign-in", email=mailbox, password=OTHER_PASSWORD), 401, "SR040")
    assert_error(person.sign_in(PASSWORD), 401, "SR040")
    assert_error(person.post("undo", token=token, password=PASSWORD), 404, "SR240")
    assert person.refresh(new["refresh_token"]).status_code == 200


def test_a_refused_call_ends_nothing(person: Person):
    hers, his = intrude(person)
    mailbox = add_mailbox(person, his)
    before = listed(person, hers)
    right = {"password": PASSWORD, "phone": person.phone}
    for wrong, status, code in [
        ({"password": OTHER_PASSWORD}, 401, "SR040"),
        ({"phone": None}, 400, "SR018"),
        ({"phone": "+351919999999"}, 404, "SR242"),
        ({"new_password": "short"}, 400, "SR044"),
        ({"keep_contacts": ["Mum"]}, 400, "SR018"),
        ({"keep_contacts": new_id()}, 400, "SR018"),
    ]:
        assert_error(delete(person, hers, "access", **{**right, **wrong}), status, code)
    assert_error(delete(person, hers, "address", email=mailbox, password="?"), 401, "SR040")
    assert listed(person, hers) == before
    assert delete(person, hers, "address", email=mailbox, password=PASSWORD).status_code == 204
    assert_error(delete(person, hers, "address", **right), 409, "SR241")


def test_somebody_who_signs_in_elsewhere_can_end_access_too(person: Person):
    user_id = new_id()
    old, recent = (
        {"access_token": bearer(sub=user_id, auth_time=when)["Authorization"].split()[1]}
        for when in (time.time() - 3600, time.time())
    )
    rpc(person, old, "add_tracker", tracker_id=new_id(), name="Phone").raise_for_status()
    assert rpc(person, old, "safety_check").json()["has_password"] is False
    assert_error(delete(person, old, "access"), 401, "SR232")
    assert_error(delete(person, recent, "address", phone=person.phone, password="x"), 404, "SR048")
    assert delete(person, recent, "access").status_code == 204
    assert listed(person, old) == []
