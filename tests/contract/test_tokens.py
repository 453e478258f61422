"""A write returns a consistency token, and a read with that token sees the write."""

import httpx
import psycopg
import pytest

from tests.support.answers import assert_error
from tests.support.postgres import Primary, wait_for_replay
from tests.support.waiting import eventually

TOKEN = "x-consistency-token"


def test_a_read_with_the_token_sees_a_write_that_no_standby_has_replayed(
    client: httpx.Client, primary: Primary, standby: Primary
) -> None:
    with psycopg.connect(standby.conninfo("postgres"), autocommit=True) as replica:
        replica.execute("select pg_wal_replay_pause()")
        try:
            state = "select pg_get_wal_replay_pause_state()"
            eventually(lambda: replica.execute(state).fetchone() == ("paused",))
            token = client.post("/rpc/write_note", json={"value": 41}).headers[TOKEN]
            seen = client.get("/rpc/read_note", headers={TOKEN: token})
            assert seen.json() == {"written": 41, "is_standby": False}
        finally:
            replica.execute("select pg_wal_replay_resume()")
    wait_for_replay(primary, standby)
    seen = {"written": 41, "is_standby": True}
    eventually(lambda: client.get("/rpc/read_note", headers={TOKEN: token}).json() == seen)


def test_only_writes_answer_with_a_token(client: httpx.Client) -> None:
    assert TOKEN in client.post("/rpc/write_note", json={"value": 42}).headers
    assert TOKEN not in client.get("/rpc/read_note").headers
    assert TOKEN not in client.post("/rpc/read_note").headers
    assert TOKEN not in client.post("/rpc/fail_with", json={"state": "SR018"}).headers


@pytest.mark.parametrize("token", ["", "x", "1", "1-0", "1-0/G", "0-0/1", "1-0/123456789"])
def test_an_invalid_token_is_refused(client: httpx.Client, token: str) -> None:
    answer = client.get("/rpc/read_note", headers={TOKEN: token})
    assert_error(answer, 400, "SR082")


def test_a_token_of_a_future_timeline_gets_503(client: httpx.Client) -> None:
    answer = client.get("/rpc/read_note", headers={TOKEN: "7-0/1"})
    assert_error(answer, 503, "PGRST000")
    assert answer.headers["retry-after"] == "1"
