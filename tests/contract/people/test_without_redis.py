"""Tests of accounts while Redis nodes are down.

They run last, because the shared Redis Cluster needs time to recover from them.
"""

import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

import httpx
import psycopg
import pytest

from tests.contract.people.person import OTHER_PASSWORD, Person, signed
from tests.support.answers import assert_error
from tests.support.postgres import Primary
from tests.support.redis_cluster import TestCluster
from tests.support.serving import Api, serve

pytestmark = pytest.mark.servers


@pytest.fixture(scope="module")
def api(unlimited: None, primary: Primary, settings: dict[str, str]) -> Iterator[Api]:
    """Serve an API with the default Redis timeout."""
    with serve([primary.port], "contract", primary.password, **settings) as served:
        yield served


def test_a_sign_in_and_a_refresh_outwait_a_short_stall_of_redis(person, redis_cluster):
    tokens = person.sign_up()
    master = redis_cluster.master_of(f"sessions:{{{tokens['user_id']}}}")
    with ThreadPoolExecutor() as phones, redis_cluster.stopped(master):
        calls = (
            phones.submit(person.sign_in),
            phones.submit(person.refresh, tokens["refresh_token"]),
        )
        time.sleep(0.4)
    assert [call.result().status_code for call in calls] == [200, 200]


def test_without_redis_sign_in_fails_but_access_tokens_work(
    client: httpx.Client, person: Person, redis_cluster: TestCluster
) -> None:
    tokens = person.sign_up()
    key = f"sessions:{{{tokens['user_id']}}}"
    with redis_cluster.without_failover(), redis_cluster.stopped(redis_cluster.master_of(key)):
        refused = [
            person.sign_in(),
            person.refresh(tokens["refresh_token"]),
            person.post(
                "reset-password",
                phone=person.phone,
                code=person.code("reset_password"),
                password=OTHER_PASSWORD,
            ),
        ]
        for answer in refused:
            assert_error(answer, 503, "SR047")
            assert answer.headers["retry-after"]
        mine = client.get("/rpc/my_journeys", headers=signed(tokens))
        assert mine.status_code == 200
    # Sign in again for fresh tokens. When a paused Redis node resumes, it runs the commands that
    # were sent to it meanwhile, which may change the old session.
    fresh = eventually_200(lambda: person.sign_in()).json()
    assert person.refresh(fresh["refresh_token"]).status_code == 200


def eventually_200(ask: Callable[[], httpx.Response]) -> httpx.Response:
    deadline = time.monotonic() + 20
    while (answer := ask()).status_code != 200:
        assert time.monotonic() < deadline
    return answer


def test_nobody_is_signed_out_if_a_redis_master_dies_during_token_refreshes(
    client: httpx.Client, database: psycopg.Connection, redis_cluster: TestCluster
) -> None:
    people = [Person(client, database) for _ in range(6)]
    known = {person.phone: person.sign_up() for person in people}
    dead = redis_cluster.master_of(f"sessions:{{{known[people[0].phone]['user_id']}}}")
    over = threading.Event()
    wrong: list[str] = []

    def walk(person: Person) -> None:
        """Act as an app: keep the newest refresh token, and retry after a failure."""
        token = known[person.phone]["refresh_token"]
        while True:
            is_last = over.is_set()
            try:
                answer = person.refresh(token)
            except httpx.TransportError:
                continue
            if answer.status_code == 200:
                token = answer.json()["refresh_token"]
                if is_last:
                    return
            elif answer.status_code != 503:
                wrong.append(answer.text)
                return

    with ThreadPoolExecutor(len(people)) as threads:
        walks = [threads.submit(walk, person) for person in people]
        with redis_cluster.killed(dead):
            key = f"sessions:{{{known[people[0].phone]['user_id']}}}"
            redis_cluster.wait_for_promotion(key, dead)
        over.set()
        for finished in walks:
            finished.result(60)
    assert not wrong
