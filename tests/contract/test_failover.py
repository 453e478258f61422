"""Calls while database servers fail and return. Each test has its own primary and standby."""

import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from uuid import uuid4

import httpx
import psycopg
import pytest

from ops.servers.postgres import Server, run
from tests.support.answers import assert_error
from tests.support.pair import Pair, serve_pair, set_standbys
from tests.support.ports import free_port
from tests.support.postgres import OPTIONS, Primary, wait_for_replay
from tests.support.serving import bearer, serve
from tests.support.waiting import eventually

pytestmark = pytest.mark.servers

TOKEN = "x-consistency-token"


@pytest.fixture
def pair(cluster_directory: Path) -> Iterator[Pair]:
    with serve_pair(cluster_directory) as served:
        yield served


def test_reads_continue_while_the_standby_is_down_and_return_to_it_afterwards(pair: Pair) -> None:
    assert pair.reads_on_standby()
    pair.standby.stop("immediate")
    pair.assert_reads()
    assert not pair.reads_on_standby()
    assert pair.write().status_code == 200
    pair.standby.start()
    eventually(pair.reads_on_standby)


def test_without_a_primary_reads_continue_and_writes_get_503(pair: Pair) -> None:
    assert pair.write().status_code == 200
    pair.primary.stop("immediate")
    for _ in range(20):
        response = pair.write()
        assert_error(response, 503, "PGRST000")
        assert response.headers["retry-after"] == "1"
    pair.assert_reads()
    assert pair.ready() == 200

    pair.ask(pair.standby, "select pg_promote()")
    # The API learns of the promotion from the server's response to this read, so the write below
    # succeeds without waiting for the next health check.
    assert not pair.reads_on_standby()
    assert pair.write().status_code == 200
    assert pair.write().headers[TOKEN].startswith("2-")

    pair.standby.stop("immediate")
    for response in (pair.client.get("/rpc/where_read"), pair.write()):
        assert_error(response, 503, "PGRST000")
        assert response.headers["retry-after"] == "1"
    assert httpx.get(f"{pair.api.admin}/live").status_code == 200
    eventually(lambda: pair.ready() == 503)


@pytest.mark.core
def test_a_promotion_under_calls_loses_no_acknowledged_sos(pair: Pair) -> None:
    """Commits wait for the standby, as in a cluster. `tests/ha` lets Patroni do the promotion."""
    where = Primary(pair.primary, pair.password).conninfo("postgres")
    with psycopg.connect(where, autocommit=True) as database:
        set_standbys(database, "*")
    acknowledged: list[str] = []
    refused: list[int] = []
    is_over = threading.Event()

    def is_acknowledged(walker: str, alert: str) -> bool:
        sos = {"alert_id": alert}
        response = pair.client.post("/rpc/raise_sos", json=sos, headers=bearer(sub=walker))
        if not response.is_success:
            refused.append(response.status_code)
        return response.is_success

    def call_for_help() -> None:
        while not is_over.is_set():
            walker, alert = str(uuid4()), str(uuid4())
            eventually(partial(is_acknowledged, walker, alert))
            acknowledged.append(alert)

    with ThreadPoolExecutor() as pool:
        callers = [pool.submit(call_for_help) for _ in range(4)]
        try:
            eventually(lambda: len(acknowledged) > 50)
            pair.primary.stop("immediate")
            eventually(lambda: refused)
            before = len(acknowledged)
            assert pair.ask(pair.standby, "select pg_promote()")
            eventually(lambda: len(acknowledged) > before + 50)
        finally:
            is_over.set()
    assert [caller.exception() for caller in callers] == [None] * 4
    assert set(refused) == {503}
    stored = "select array_agg(alert_id::text order by alert_id) from core.alerts"
    assert pair.ask(pair.standby, stored) == sorted(acknowledged)


def test_the_api_starts_without_its_database_and_responds_with_503(cluster_directory: Path) -> None:
    with (
        serve([free_port()], "postgres", "none") as api,
        httpx.Client(base_url=api.url) as client,
    ):
        response = client.get("/rpc/where_read")
        assert_error(response, 503, "PGRST002")
        assert response.headers["retry-after"] == "1"
        assert httpx.get(f"{api.admin}/ready").status_code == 503


def test_a_read_with_a_new_timelines_token_avoids_replicas_on_the_old_timeline(pair: Pair) -> None:
    """A replica that stays on the old timeline can have a higher WAL position than a consistency
    token from the new primary, even though it lacks that token's write.
    """
    other = Server(pair.standby.data.parents[1] / "other" / "data", free_port())
    other.create_standby(pair.primary, pair.password, "other", OPTIONS)
    other.start()
    hosts = [pair.primary.port, pair.standby.port, other.port]
    try:
        pair.ask(pair.standby, "alter system set primary_conninfo = ''")
        pair.ask(pair.standby, "select pg_reload_conf()")
        receivers = "select count(*) from pg_stat_wal_receiver"
        eventually(lambda: pair.ask(pair.standby, receivers) == 0)
        pair.ask(pair.primary, "select pg_logical_emit_message(false, 'x', repeat('x', 1000000))")
        wait_for_replay(Primary(pair.primary, pair.password), Primary(other, pair.password))
        with (
            serve(hosts, "postgres", pair.password) as api,
            httpx.Client(base_url=api.url) as client,
        ):
            pair.primary.stop("immediate")
            run("pg_ctl", "-D", pair.standby.data, "-w", "promote")
            write = {"value": 5}
            eventually(lambda: client.post("/rpc/write_note", json=write).status_code == 204)
            token = client.post("/rpc/write_note", json=write).headers[TOKEN]
            for _ in range(20):
                answer = client.get("/rpc/read_note", headers={TOKEN: token})
                assert answer.json() == {"written": 5, "is_standby": False}
            # Soon the API sends no reads at all to the old replica, because that replica does not
            # follow the new primary.
            eventually(lambda: not client.get("/rpc/read_note").json()["is_standby"])
    finally:
        other.stop("immediate")
