"""A read with a write's consistency token sees that write, however far the standby lags."""

import itertools
import time
import uuid
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest

from tests.support.answers import assert_error
from tests.support.pair import Pair, serve_pair
from tests.support.serving import bearer
from tests.support.waiting import eventually

pytestmark = pytest.mark.servers

TOKEN = "x-consistency-token"
MAX_LAG = 1.5


@pytest.fixture(scope="module")
def pair(cluster_directory: Path) -> Iterator[Pair]:
    with serve_pair(cluster_directory, SAFEROUTE_MAX_READ_LAG_S=str(MAX_LAG)) as served:
        yield served


@pytest.fixture(autouse=True)
def caught_up(pair: Pair) -> Iterator[None]:
    """Start each test with a standby that has caught up, has no replay delay, and serves reads."""
    pair.replayed()
    eventually(pair.reads_on_standby)
    yield
    delay_replay(pair, 0)


def delay_replay(pair: Pair, milliseconds: int) -> None:
    pair.ask(pair.standby, f"alter system set recovery_min_apply_delay = {milliseconds}")
    pair.ask(pair.standby, "select pg_reload_conf()")
    shown = "select setting from pg_settings where name = 'recovery_min_apply_delay'"
    eventually(lambda: pair.ask(pair.standby, shown) == str(milliseconds))


def write(pair: Pair, value: int) -> str:
    answer = pair.client.post("/rpc/write_note", json={"value": value})
    assert answer.status_code == 204
    return answer.headers[TOKEN]


def read(pair: Pair, token: str | None) -> dict[str, object]:
    headers = {TOKEN: token} if token else {}
    answer = pair.client.get("/rpc/read_note", headers=headers)
    assert answer.status_code == 200, answer.text
    return answer.json()


@pytest.mark.parametrize("delay", [20, 1000])
def test_a_read_with_the_token_sees_the_write(pair: Pair, delay: int) -> None:
    delay_replay(pair, delay)
    values = itertools.count(100)

    def is_late() -> bool:
        """Return whether the replay delay has taken effect."""
        value = next(values)
        write(pair, value)
        return read(pair, None)["written"] != value

    eventually(is_late)
    stale, waited = 0, 0
    for value in itertools.islice(values, 50):
        token = write(pair, value)
        stale += read(pair, None)["written"] != value
        seen = read(pair, token)
        assert seen["written"] == value
        waited += seen["is_standby"] is True
    assert stale > 0
    # A read waits up to 50 ms for the standby to catch up, so waiting succeeds only with the 20 ms
    # replay delay.
    assert (waited > 0) == (delay == 20)
    eventually(lambda: read(pair, token)["is_standby"] is True)


def test_while_standby_replay_is_paused_a_read_with_a_token_goes_to_the_primary(pair: Pair) -> None:
    with pair.paused(pair.standby):
        token = write(pair, 1000)
        assert read(pair, token) == {"written": 1000, "is_standby": False}
        assert read(pair, None)["written"] != 1000
    eventually(lambda: read(pair, token)["is_standby"] is True)


def test_not_found_on_a_standby_is_retried_on_the_primary(pair: Pair) -> None:
    """The retry matters because a contact who opens an alert's link has no consistency token."""
    with pair.paused(pair.standby):
        write(pair, 1500)
        found = pair.client.get("/rpc/find_note", params={"value": 1500})
        # The function returns false if it ran on the primary.
        assert (found.status_code, found.json()) == (200, False)
        assert_error(pair.client.get("/rpc/find_note", params={"value": 1501}), 404, "SR054")


def test_an_empty_track_is_retried_on_the_primary(pair: Pair) -> None:
    person, walk = bearer(sub=str(uuid.uuid4())), {"journey_id": str(uuid.uuid4())}
    start = {**walk, "from_lon": -1.99, "from_lat": 51.213}
    began = pair.client.post("/rpc/start_journey", json=start, headers=person)
    eventually(lambda: read(pair, began.headers[TOKEN])["is_standby"] is True)
    point = {"recorded_at": began.json()["started_at"], "lon": -1.99, "lat": 51.213}
    with pair.paused(pair.standby):
        sent = {**walk, "points": [point]}
        assert pair.client.post("/rpc/record_points", json=sent, headers=person).is_success
        track = pair.client.post("/rpc/journey_track", json=walk, headers=person)
        assert track.json()["properties"]["points"] == 1


def test_a_lagging_replica_gets_no_reads_until_it_catches_up(pair: Pair) -> None:
    with pair.paused(pair.standby):
        write(pair, 2000)
        began = time.monotonic()
        assert pair.reads_on_standby()
        eventually(lambda: not pair.reads_on_standby())
        assert time.monotonic() - began > MAX_LAG / 2
        ready = httpx.get(f"{pair.api.admin}/ready")
        assert ready.status_code == 200
    eventually(pair.reads_on_standby)


def test_a_write_completes_if_the_client_disconnects(pair: Pair) -> None:
    arguments = {"value": 3000, "seconds": 1}
    with pytest.raises(httpx.ReadTimeout):
        httpx.post(f"{pair.api.url}/rpc/write_note", json=arguments, timeout=0.3)
    eventually(lambda: read(pair, None)["written"] == 3000)
