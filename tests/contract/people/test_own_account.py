"""People read, change and delete their own account."""

import time
import uuid
from datetime import UTC, datetime

import httpx
import pytest
import redis

from common.redis.keys import last_key
from tests.contract.people.person import OTHER_PASSWORD, PASSWORD, Person, signed
from tests.support.answers import assert_error
from tests.support.redis_cluster import TestCluster
from tests.support.serving import bearer
from tests.support.waiting import wait_for

ROWS = "select sum(core.count_user_rows(leaf, user_column, %s)) from core.user_tables()"


def delete(client: httpx.Client, headers: dict[str, str], **body: str) -> httpx.Response:
    return client.request("DELETE", "/auth/account", json=body or None, headers=headers)


def test_the_account_is_read_and_its_language_changed(client, person: Person) -> None:
    me = signed(person.sign_up(language="de"))
    account = client.get("/auth/me", headers=me).json()
    assert (account["phone"], account["email"], account["language"]) == (person.phone, None, "de")
    changed = client.patch("/auth/me", json={"language": "pt-BR"}, headers=me).json()
    assert changed == client.get("/auth/me", headers=me).json() == {**account, "language": "pt-BR"}
    for body in ({}, {"language": "German!"}, {"phone": "+351912345678"}):
        assert_error(client.patch("/auth/me", json=body, headers=me), 400, "SR018")
    assert_error(client.get("/auth/me"), 401, "SR001")
    assert_error(client.get("/auth/me", headers=bearer(sub=str(uuid.uuid4()))), 404, "SR048")


def test_changing_the_password_ends_the_other_sessions(client, person: Person) -> None:
    here, there = person.sign_up(), person.sign_in().json()

    def change(password: str, new_password: str) -> httpx.Response:
        body = {"password": password, "new_password": new_password}
        return client.post("/auth/password", json=body, headers=signed(here))

    assert_error(change("a guess of a thief", OTHER_PASSWORD), 401, "SR040")
    assert_error(change(PASSWORD, "short"), 400, "SR044")
    assert change(PASSWORD, OTHER_PASSWORD).status_code == 204
    assert_error(person.sign_in(), 401, "SR040")
    assert person.sign_in(OTHER_PASSWORD).status_code == 200
    assert_error(person.refresh(there["refresh_token"]), 401, "SR041")
    assert person.refresh(here["refresh_token"]).status_code == 200


def test_a_deleted_account_leaves_no_row(client, person: Person, database) -> None:
    tokens = person.sign_up()
    me = signed(tokens)
    walk = {"journey_id": str(uuid.uuid4()), "from_lon": -77, "from_lat": 38}
    assert client.post("/rpc/start_journey", json=walk, headers=me).is_success
    assert_error(delete(client, me), 400, "SR018")
    assert_error(delete(client, me, password=OTHER_PASSWORD), 401, "SR040")
    assert database.execute(ROWS, [tokens["user_id"]]).fetchone()[0] > 0

    assert delete(client, me, password=PASSWORD).status_code == 204
    assert database.execute(ROWS, [tokens["user_id"]]).fetchone() == (0,)
    messages = "select count(*) from core.outbound_messages where address = %s"
    assert database.execute(messages, [person.phone]).fetchone() == (0,)
    assert_error(client.post("/rpc/start_journey", json=walk, headers=me), 401, "SR230")
    assert_error(client.get("/auth/me", headers=me), 401, "SR230")
    assert_error(delete(client, me, password=PASSWORD), 401, "SR230")
    assert_error(person.refresh(tokens["refresh_token"]), 401, "SR041")
    assert_error(person.sign_in(), 401, "SR040")
    assert person.sign_up()["user_id"] != tokens["user_id"]


@pytest.mark.parametrize("what", ["walk", "account"])
def test_a_deletion_takes_the_last_position_out_of_redis(
    client, person: Person, redis_cluster: TestCluster, what: str
) -> None:
    me, walk = signed(person.sign_up()), {"journey_id": str(uuid.uuid4())}
    start = {**walk, "from_lon": -77, "from_lat": 38}
    point = {"recorded_at": datetime.now(UTC).isoformat(), "lon": -77, "lat": 38}
    assert client.post("/rpc/start_journey", json=start, headers=me).is_success
    assert client.post("/rpc/share_journey", json=walk, headers=me).is_success
    assert client.post(
        "/rpc/record_points", json={**walk, "points": [point]}, headers=me
    ).is_success
    key = last_key(f"journey:{walk['journey_id']}")
    with redis.Redis(port=redis_cluster.master_of(key).port, password=redis_cluster.password) as r:
        wait_for(lambda: r.exists(key), "the position in Redis")
        if what == "walk":
            assert client.post("/rpc/remove_journey", json=walk, headers=me).is_success
        else:
            assert delete(client, me, password=PASSWORD).status_code == 204
        wait_for(lambda: not r.exists(key), "the deletion of the position")


def test_an_external_providers_user_needs_a_recent_sign_in_to_delete_the_account(client) -> None:
    user_id = str(uuid.uuid4())
    assert_error(delete(client, bearer(sub=user_id)), 401, "SR232")
    assert_error(delete(client, bearer(sub=user_id, auth_time=time.time() - 600)), 401, "SR232")
    assert delete(client, bearer(sub=user_id, auth_time=time.time())).status_code == 204
    assert_error(client.post("/rpc/my_places", headers=bearer(sub=user_id)), 401, "SR230")


def test_an_sos_asks_for_a_sign_in_if_a_restore_has_dropped_the_account(
    client, person: Person, database
) -> None:
    tokens = person.sign_up()
    database.execute("delete from core.users where user_id = %s", [tokens["user_id"]])
    sos = {"alert_id": str(uuid.uuid4())}
    response = client.post("/rpc/raise_sos", json=sos, headers=signed(tokens))
    assert "no longer exists" in assert_error(response, 401, "SR041")["details"]
