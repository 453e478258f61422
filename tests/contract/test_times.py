"""A time needs a zone. The API refuses a time without one instead of assuming UTC."""

from collections.abc import Iterator

import httpx
import psycopg
import pytest

from tests.support.answers import assert_error
from tests.support.serving import bearer

HALF_PAST_THREE = "2026-12-16 15:30:00"


@pytest.mark.parametrize(
    "time",
    [
        *("2026-12-16T15:30Z", "2026-12-16T15:30:00.000Z", "2026-12-16 15:30:00+00"),
        *("2026-12-16T21:00+05:30", "2026-12-16 21:00+5:30", "2026-12-16T21:00:00+0530"),
        *("2026-12-16 15:30:00 UTC", "20261216T153000Z", "2026-12-16T07:30:00 America/Los_Angeles"),
    ],
)
def test_a_time_with_a_zone_is_accepted(client: httpx.Client, time: str) -> None:
    assert client.post("/rpc/time_of", json={"at": time}).json() == HALF_PAST_THREE
    assert client.get("/rpc/time_of", params={"at": time}).json() == HALF_PAST_THREE


def test_an_unencoded_plus_is_understood(client: httpx.Client) -> None:
    """An unencoded plus in a query string arrives as a space."""
    for offset in ("01:00", "0100", "01"):
        for fraction in ("", ".0"):
            query = f"at=2026-12-16T16:30:00{fraction}+{offset}"
            assert client.get(f"/rpc/time_of?{query}").json() == HALF_PAST_THREE
    assert_error(client.get("/rpc/time_of?at=2026-12-16+16:30"), 400, "SR101")


@pytest.mark.parametrize(
    "time",
    [
        *("2026-12-16T15:30", "2026-12-16T15:30:00.000", "2026-12-16 15:30:00", "2026-12-16"),
        *("20261216", "12/16/2026 15:30Z", "2026-12-16 15:30 IST", "2026-12-16 15:30 UTC+1"),
        *("today", "", 1797434400, 1797434400000),
    ],
)
def test_a_time_without_a_zone_is_refused(client: httpx.Client, time: str | int) -> None:
    answer = client.post("/rpc/time_of", json={"at": "now", "until": time})
    assert assert_error(answer, 400, "SR101")["details"] == "until"


def test_the_values_now_null_and_infinity_need_no_zone(client: httpx.Client) -> None:
    assert client.post("/rpc/time_of", json={"at": "now"}).status_code == 200
    assert client.post("/rpc/time_of", json={"at": None}).json() is None
    answer = client.post("/rpc/time_of", json={"at": "now", "until": "infinity"})
    assert answer.json().endswith("to infinity")


def test_an_invalid_time_is_quoted_in_the_error(client: httpx.Client) -> None:
    answer = client.post("/rpc/time_of", json={"at": "half past three"})
    assert "half past three" in str(assert_error(answer, 400, "22007")["message"])


def times_of_the_api(database: psycopg.Connection) -> Iterator[tuple[str, str, list[str], bool]]:
    """Yield the function, argument name, required arguments and read-only flag for each timestamptz
    argument.
    """
    query = """
        select
            p.proname, a.name, p.proargnames[:p.pronargs - p.pronargdefaults],
            p.provolatile <> 'v'
        from pg_proc as p
        cross join unnest(p.proargnames[:p.pronargs], p.proargtypes::oid[]) as a (name, type)
        where p.pronamespace = 'api'::regnamespace and a.type = 'timestamptz'::regtype
            and not coalesce('left_out' = any(p.proargnames), false)
    """
    yield from database.execute(query)


def test_every_time_argument_needs_a_zone(
    client: httpx.Client, database: psycopg.Connection
) -> None:
    found = set()
    for function, name, required, only_reads in times_of_the_api(database):
        sent = dict.fromkeys(required) | {name: "2026-12-16T15:30"}
        ways = [client.post(f"/rpc/{function}", json=sent, headers=bearer())]
        if only_reads:
            texts = {key: value or "now" for key, value in sent.items()}
            ways.append(client.get(f"/rpc/{function}", params=texts, headers=bearer()))
        for answer in ways:
            assert assert_error(answer, 400, "SR101")["details"] == name
        found.add(function)
    assert {"risk_at", "safe_routes", "route_safety", "crimes_near", "my_journeys"} < found
    assert {"watch_journey", "extend_watch", "start_journey", "end_journey"} < found
