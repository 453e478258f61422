"""Refresh tokens rotate, and sessions expire or can be ended."""

import uuid
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest

from tests.contract.people.person import Person, signed
from tests.support.answers import assert_error
from tests.support.redis_cluster import TestCluster
from tests.support.serving import bearer
from tests.support.sessions import set_back


def test_a_refresh_token_can_be_used_only_once(person: Person) -> None:
    tokens = person.sign_up()
    first = tokens["refresh_token"]
    second = person.refresh(first).json()["refresh_token"]
    assert second != first
    # A retry after a lost response gets the same new token every time, and the session stays valid.
    with ThreadPoolExecutor(8) as threads:
        again = list(threads.map(lambda _: person.refresh(first), range(8)))
    assert {answer.json()["refresh_token"] for answer in again} == {second}
    third = person.refresh(second).json()["refresh_token"]
    # Reusing a refresh token that has been replaced twice indicates theft, so the session ends for
    # both the thief and the owner.
    assert_error(person.refresh(first), 401, "SR041")
    assert_error(person.refresh(third), 401, "SR041")
    assert person.sign_in().status_code == 200


@pytest.mark.parametrize("arrived", range(3))
def test_a_refresh_can_be_repeated_after_a_long_gap(
    person: Person, redis_cluster: TestCluster, arrived: int
) -> None:
    """The session goes on with whichever response has reached the phone."""
    tokens, answers = person.sign_up(), []
    for _ in range(3):
        answers.append(person.refresh(tokens["refresh_token"]).raise_for_status())
        set_back(redis_cluster, tokens["user_id"], rotated_at=-86400)
    answer = answers[arrived]
    for _ in range(3):
        answer = person.refresh(answer.json()["refresh_token"]).raise_for_status()
    assert_error(person.refresh(tokens["refresh_token"]), 401, "SR041")


@pytest.mark.parametrize("first", range(2))
def test_two_holders_of_a_token_cannot_refresh_in_step(
    person: Person, redis_cluster: TestCluster, first: int
) -> None:
    tokens, held = person.sign_up(), []
    for _ in range(2):
        held.append(person.refresh(tokens["refresh_token"]).json()["refresh_token"])
        set_back(redis_cluster, tokens["user_id"], rotated_at=-11)
    newest = person.refresh(held[first]).json()["refresh_token"]
    assert_error(person.refresh(held[1 - first]), 401, "SR041")
    assert_error(person.refresh(newest), 401, "SR041")


@pytest.mark.parametrize(
    ("change", "is_over"),
    [
        ({"used_at": -29 * 86400}, False),
        ({"used_at": -31 * 86400}, True),
        ({"created_at": -89 * 86400}, False),
        ({"created_at": -91 * 86400}, True),
    ],
)
def test_sessions_expire_when_idle_or_old(
    person: Person, redis_cluster: TestCluster, change: dict[str, float], is_over: bool
) -> None:
    tokens = person.sign_up()
    set_back(redis_cluster, tokens["user_id"], **change)
    listed = person.client.get("/auth/sessions", headers=signed(tokens)).json()
    assert (listed == []) == is_over
    answer = person.refresh(tokens["refresh_token"])
    assert answer.status_code == (401 if is_over else 200)


def test_a_session_survives_if_redis_loses_a_refresh_token_rotation(
    person: Person, redis_cluster: TestCluster
) -> None:
    tokens = person.sign_up()
    key = f"sessions:{{{tokens['user_id']}}}"
    with redis_cluster.master_of(key).connect(redis_cluster.password) as redis:
        before = redis.hgetall(key)
        second = person.refresh(tokens["refresh_token"]).json()["refresh_token"]
        redis.hset(key, mapping=before)  # Simulate failover to a lagging replica.
    third = person.refresh(second)
    assert third.status_code == 200, third.text
    assert person.refresh(third.json()["refresh_token"]).status_code == 200


@pytest.mark.parametrize(
    "token",
    [
        *("", "x", "1.2.3.4.5", "....", "1" + "." * 4, "a" * 10_000, "💥.💥.💥.💥.💥"),
        *("{whole}x", "2{rest}", "{whole}.x"),
    ],
)
def test_an_invalid_refresh_token_ends_no_session(person: Person, token: str) -> None:
    real = person.sign_up()["refresh_token"]
    answer = person.refresh(token.format(whole=real, rest=real[1:]))
    assert_error(answer, 401, "SR041")
    version, user_id, session_id, secret, tag = real.split(".")
    swapped = ("A" if secret[0] != "A" else "B") + secret[1:]
    forged = ".".join((version, user_id, session_id, swapped, tag))
    assert_error(person.refresh(forged), 401, "SR041")
    elsewhere = ".".join((version, user_id, str(uuid.uuid4()), secret, tag))
    assert_error(person.refresh(elsewhere), 401, "SR041")
    assert person.refresh(real).status_code == 200


def test_only_its_owner_can_end_a_session(client: httpx.Client, person: Person) -> None:
    first = person.sign_up(device="first")
    second = person.sign_in(device="second").json()
    third = person.sign_in(device="third").json()
    stranger = Person(client, person.database).sign_up()
    headers = signed(first)
    by_device = {s["device"]: s for s in client.get("/auth/sessions", headers=headers).json()}
    path = f"/auth/sessions/{by_device['second']['session_id']}"
    assert_error(client.delete(path, headers=signed(stranger)), 404, "SR049")
    assert client.delete(path, headers=headers).status_code == 204
    assert_error(client.delete(path, headers=headers), 404, "SR049")
    assert_error(person.refresh(second["refresh_token"]), 401, "SR041")
    assert client.delete("/auth/sessions", headers=headers).status_code == 204
    assert_error(person.refresh(third["refresh_token"]), 401, "SR041")
    assert person.refresh(first["refresh_token"]).status_code == 200
    assert len(client.get("/auth/sessions", headers=signed(stranger)).json()) == 1
    for method, where in (("GET", ""), ("DELETE", ""), ("DELETE", "/x")):
        assert_error(client.request(method, f"/auth/sessions{where}"), 401, "SR001")
        machine = bearer("authenticated")
        answer = client.request(method, f"/auth/sessions{where}", headers=machine)
        assert_error(answer, 401, "SR001")


def test_a_person_has_at_most_twenty_sessions(person: Person) -> None:
    tokens = person.sign_up(device="oldest")
    for number in range(20):
        assert person.sign_in(device=str(number)).status_code == 200
    sessions = person.client.get("/auth/sessions", headers=signed(tokens)).json()
    assert {session["device"] for session in sessions} == {str(number) for number in range(20)}


def test_an_erased_person_is_signed_out(person: Person, redis_cluster: TestCluster) -> None:
    tokens = person.sign_up()
    person.database.execute("delete from core.users where user_id = %s", [tokens["user_id"]])
    assert_error(person.refresh(tokens["refresh_token"]), 401, "SR041")
    key = f"sessions:{{{tokens['user_id']}}}"
    with redis_cluster.master_of(key).connect(redis_cluster.password) as redis:
        assert redis.exists(key) == 0, "and nothing is left"
