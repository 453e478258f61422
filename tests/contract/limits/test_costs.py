"""Expensive anonymous requests count more towards the rate limit, and the size of their input is
limited.
"""

from collections.abc import Iterator

import httpx
import pytest

from tests.contract.limits.conftest import api_key, person, set_limits, two_processes
from tests.support.answers import assert_error


@pytest.fixture(scope="module")
def clients(functions, redis_cluster, primary, standby) -> Iterator[list[httpx.Client]]:
    with two_processes(redis_cluster, (primary, standby), awaits_redis=True) as found:
        yield found


@pytest.mark.parametrize("is_hard", [False, True])
def test_a_60_minute_reachable_area_counts_as_fifty_calls(clients, database, is_hard: bool) -> None:
    _, with_key = api_key(database, "routes")
    change = "update core.rate_limits set amount = 120, is_hard = %s and class = 'routes'"
    set_limits(database, clients, f"{change} where class in ('reads', 'routes')", [is_hard])

    def status(minutes: float, **headers: str) -> int:
        headers["x-forwarded-for"] = f"198.51.100.{is_hard:d}"
        given = {"lon": 0, "lat": 0, "minutes": minutes}
        return clients[0].get("/rpc/reachable_safely", params=given, headers=headers).status_code

    # No city is loaded, so a call that is admitted gets 422.
    assert [status(60) for _ in range(3)] == [422, 422, 429]
    assert [status(15) for _ in range(6)] == [422] * 5 + [429]
    for known in (person(), with_key):
        assert [status(60, **known) for _ in range(3)] == [422] * 3
    database.execute("update core.rate_limits set is_hard = false where class = 'routes'")


def test_requests_with_a_link_token_accept_only_a_small_body(client: httpx.Client) -> None:
    refused = assert_error(
        client.post("/rpc/alert_by_link", json={"token": "x" * 5000}), 413, "SR030"
    )
    assert refused["hint"] == "Send at most 4,096 bytes to this endpoint."
    assert client.post("/rpc/alert_by_link", json={"token": "x" * 43}).status_code == 404


def test_an_error_does_not_repeat_a_long_argument(client: httpx.Client) -> None:
    answer = client.post("/rpc/journey_track", json={"journey_id": "x" * 10**6}, headers=person())
    assert_error(answer, 400, "22P02")
    assert len(answer.content) < 700
