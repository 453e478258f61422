"""nginx limits requests per address and per API key, but never limits an SOS."""

import time
from concurrent.futures import ThreadPoolExecutor
from http.client import HTTPConnection
from uuid import uuid4

import psycopg
import pytest

from ops.servers import alarm_calls
from tests.contract.gateway.conftest import BURST, CALLS_AT_ONCE, ME, Apis, client, refilled_since
from tests.support.held import holding
from tests.support.nginx import Front, running_gateway
from tests.support.postgres import Primary
from tests.support.serving import bearer
from tests.support.waiting import eventually


def test_each_address_has_its_own_burst_limit(strict_front: Front) -> None:
    with client(strict_front, "127.0.5.1") as greedy, client(strict_front, "127.0.5.2") as other:
        began = time.monotonic()
        statuses = []
        while (refused := greedy.get("/rpc/echo?words=x")).status_code != 429:
            statuses.append(refused.status_code)
        assert BURST <= statuses.count(200) == len(statuses) <= refilled_since(began)
        assert refused.headers["retry-after"] == "1"
        assert refused.headers["proxy-status"] == "PostgREST; error=SR070"
        assert refused.json()["code"] == "SR070"
        assert other.get("/rpc/echo?words=x").status_code == 200


def test_a_rate_limited_client_can_still_call_for_help(strict_front: Front) -> None:
    with client(strict_front, "127.0.5.3") as greedy:
        for name in alarm_calls.BUILT_IN:
            while greedy.get("/rpc/echo?words=x").status_code != 429:
                pass
            answers = [greedy.post(f"/rpc/{name}", json={}).status_code for _ in range(BURST + 5)]
            assert 429 not in answers, name


@pytest.mark.parametrize("has_key", [False, True])
def test_others_at_her_address_cannot_block_her_arrival(strict_front: Front, has_key: bool) -> None:
    key = {"Idempotency-Key": str(uuid4())} if has_key else {}
    with client(strict_front, f"127.0.7.{1 + has_key}") as shared:
        for path in ("/rpc/check_in", "/rest/v1/rpc/end_journey", "/auth/refresh"):
            floods = [("/rpc/echo", {})]
            floods += [(path, {}), (path, bearer(sub=str(uuid4())))] * ("rpc" in path)
            for flooded, headers in floods:
                while shared.post(flooded, json={}, headers=headers | key).status_code != 429:
                    pass
            answer = shared.post(path, json={}, headers=bearer(sub=str(uuid4())) | key)
            assert answer.json()["code"] in ("PGRST202", "SR047"), path  # Only the API says these.


def test_a_flood_of_arrivals_waits_and_is_then_refused(started: Apis) -> None:
    with running_gateway(api=started.ports, calls_per_s=1, burst=2) as front:
        connections = [HTTPConnection("127.0.0.1", front.gateway.port) for _ in range(20)]
        for each in connections:
            each.request("POST", "/rpc/end_journey", "{}", bearer(sub=str(uuid4())))
        # Three pass at once, and ten wait for a second each.
        eventually(lambda: len(front.log) >= 11)
        statuses = [line["status"] for line in front.log]
        for each in connections:
            each.close()
    assert 1 <= statuses.count(429) <= 7


def test_nginx_exempts_exactly_the_endpoints_of_class_sos(db: psycopg.Connection) -> None:
    rows = db.execute("select endpoint from core.endpoints where class = 'sos'").fetchall()
    assert {name for (name,) in rows} == set(alarm_calls.BUILT_IN)
    assert alarm_calls.read(db) == alarm_calls.BUILT_IN


def test_an_api_key_is_rate_limited_across_ip_addresses(strict_front: Front) -> None:
    headers = {"X-API-Key": "sr_" + "a" * 40}
    began = time.monotonic()
    statuses: list[int] = []
    while 429 not in statuses:
        with client(strict_front, f"127.0.6.{len(statuses) + 1}") as caller:
            statuses.append(caller.get("/rpc/echo?words=x", headers=headers).status_code)
    # The key is unknown, so an admitted request gets 401.
    assert BURST <= statuses.count(401) <= refilled_since(began)
    with client(strict_front, "127.0.6.254") as caller:
        other = {"X-API-Key": "sr_" + "b" * 40}
        assert caller.get("/rpc/echo?words=x", headers=other).status_code == 401


def test_concurrent_requests_are_limited_per_address(strict_front: Front, standby: Primary) -> None:
    number = CALLS_AT_ONCE + 4
    with (
        client(strict_front, "127.0.5.4") as caller,
        ThreadPoolExecutor(number) as callers,
        holding(standby) as held,
    ):
        headers = bearer(sub=ME)
        calls = [
            callers.submit(caller.get, "/rpc/wait_for_test", headers=headers) for _ in range(number)
        ]
        eventually(lambda: sum(call.done() for call in calls) == 4)
        eventually(lambda: held.count() == CALLS_AT_ONCE)
        held.release()
        statuses = [call.result().status_code for call in calls]
    assert (statuses.count(429), statuses.count(204)) == (4, CALLS_AT_ONCE)


def test_forged_forwarding_headers_do_not_evade_the_limit(strict_front: Front) -> None:
    with client(strict_front, "127.0.5.5") as liar:
        statuses = [
            liar.get(
                "/rpc/echo?words=x",
                headers={"X-Forwarded-For": f"192.0.2.{number}", "Forwarded": "for=192.0.2.1"},
            ).status_code
            for number in range(BURST + 10)
        ]
    assert 429 in statuses
