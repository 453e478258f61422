"""Tests in-flight and new API requests while the primary or the standby is unavailable."""

import time
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any

import httpx
import psutil
import psycopg
import pytest

from ops.servers.postgres import Server, run
from tests.support.answers import assert_error
from tests.support.metrics import in_flight
from tests.support.pair import Pair, serve_pair, set_standbys, waiting_for
from tests.support.postgres import Primary
from tests.support.serving import bearer
from tests.support.waiting import eventually
from tests.support.walks import Walk, point, start

pytestmark = pytest.mark.servers

MAX_WAIT = 8
"""Seconds that a write waits for a primary."""


@pytest.fixture
def pair(cluster_directory: Path) -> Iterator[Pair]:
    with serve_pair(cluster_directory) as served:
        yield served


@pytest.fixture(scope="module")
def lasting_pair(cluster_directory: Path) -> Iterator[Pair]:
    """Yield servers that are shared by the tests that leave them intact."""
    with serve_pair(cluster_directory) as served:
        yield served


class Callers:
    """Concurrent API callers."""

    def __init__(self, pair: Pair) -> None:
        self._pair = pair
        self._pool = ThreadPoolExecutor(64)
        self.client = httpx.Client(base_url=pair.api.url, limits=httpx.Limits(max_connections=64))

    def post(
        self, name: str, body: object, headers: dict[str, str] | None = None
    ) -> Future[httpx.Response]:
        return self._pool.submit(self.client.post, f"/rpc/{name}", json=body, headers=headers)

    def order(self, item: str) -> Future[httpx.Response]:
        key = {"Idempotency-Key": str(uuid.uuid4())}
        return self.post("place_order", {"item": item}, bearer(sub=str(uuid.uuid4())) | key)

    def help(self, alert_id: uuid.UUID, person: str) -> Future[httpx.Response]:
        return self.post("raise_sos", {"alert_id": str(alert_id)}, bearer(sub=person))

    def under_way(self, count: int) -> None:
        """Wait until the API has this many calls in flight."""
        eventually(lambda: in_flight(self._pair.api) == count)

    def close(self) -> None:
        self._pool.shutdown(cancel_futures=True)
        self.client.close()


@contextmanager
def callers(pair: Pair) -> Iterator[Callers]:
    found = Callers(pair)
    try:
        yield found
    finally:
        found.close()


@contextmanager
def superuser(pair: Pair, server: Server) -> Iterator[psycopg.Connection]:
    where = Primary(server, pair.password).conninfo("postgres")
    with psycopg.connect(where, autocommit=True) as connection:
        yield connection


def processes(server: Server) -> list[psutil.Process]:
    postmaster = psutil.Process(int((server.data / "postmaster.pid").read_text().split()[0]))
    return [postmaster, *postmaster.children(recursive=True)]


@contextmanager
def frozen(*stopped: psutil.Process) -> Iterator[None]:
    """Stop these processes for the block. Their connections stay open, but never respond."""
    try:
        for process in stopped:
            with suppress(psutil.NoSuchProcess):
                process.suspend()
        yield
    finally:
        for process in stopped:
            with suppress(psutil.NoSuchProcess):
                process.resume()


def timed(future: Callable[[], Any]) -> float:
    began = time.monotonic()
    future()
    return time.monotonic() - began


def test_retryable_calls_wait_for_the_new_primary(pair: Pair) -> None:
    walk = Walk()
    with superuser(pair, pair.primary) as database:
        start(database, [walk])
        database.execute("insert into core.endpoints values ('write_note', 'writes', true)")
        # The API learns of that row with its next catalogue, which this function makes visible.
        database.execute("create function api.marker() returns integer return 1")
        database.execute("grant execute on function api.marker() to web_anon")
        database.execute("notify saferoute_catalogue")
    eventually(lambda: httpx.post(pair.api.rpc("marker"), json={}).status_code != 404)
    pair.replayed()
    points = {"journey_id": walk.journey_id, "points": [point()]}
    with callers(pair) as people:
        # This call is in flight when the primary dies, so its outcome is unknown.
        lost = people.post("write_note", {"value": 7, "seconds": 20})
        people.under_way(1)
        pair.primary.stop("immediate")
        orders = [people.order(f"item {number}") for number in range(20)]
        alert_id, person = uuid.uuid4(), str(uuid.uuid4())
        helped = [people.help(alert_id, person) for _ in range(2)]
        stored = [people.post("record_points", points, bearer(sub=walk.person)) for _ in range(5)]
        people.under_way(28)
        for _ in range(5):  # Calls that cannot be retried fail at once.
            assert timed(lambda: assert_error(pair.write(), 503, "PGRST000")) < 1
        run("pg_ctl", "-D", pair.standby.data, "-w", "promote")
        assert {answer.result().status_code for answer in (*orders, *helped, *stored)} == {200}
        assert helped[0].result().json()["alert_id"] == str(alert_id)
        # The API retries this write on the new primary, where the function sleeps for 20 s again
        # and exceeds the total time allowed for a write.
        assert_error(lost.result(), 503, "57014")
    assert pair.ask(pair.standby, "select count(*) from api.orders") == 20
    assert pair.ask(pair.standby, "select count(*) from core.alerts") == 1
    assert pair.ask(pair.standby, "select count(*) from core.journey_points") == 1


def test_a_retryable_call_survives_a_lost_connection(lasting_pair: Pair) -> None:
    pair = lasting_pair
    with superuser(pair, pair.primary) as database, callers(pair) as people:
        database.execute("select pg_advisory_lock(174174)")
        key = {"Idempotency-Key": str(uuid.uuid4())}
        headers = bearer(sub=str(uuid.uuid4())) | key
        again = people.post("place_slowly", {"item": "again"}, headers)
        once = people.post("place_slowly", {"item": "once"}, bearer(sub=str(uuid.uuid4())))
        eventually(lambda: len(waiting_for(database, "advisory")) == 2)
        for pid in waiting_for(database, "advisory"):
            database.execute("select pg_terminate_backend(%s)", [pid])
        assert_error(once.result(), 503, "PGRST000")
        eventually(lambda: len(waiting_for(database, "advisory")) == 1)
        database.execute("select pg_advisory_unlock(174174)")
        assert again.result().status_code == 200
        items = "select array_agg(item) from api.orders where item in ('once', 'again')"
        assert pair.ask(pair.primary, items) == ["again"]


def test_without_a_primary_a_waiting_write_gets_503_at_the_time_limit(pair: Pair) -> None:
    pair.primary.stop("immediate")
    with callers(pair) as people:
        began = time.monotonic()
        answers = [people.order("late") for _ in range(3)]
        for answer in answers:
            assert_error(answer.result(), 503, "PGRST000")
            assert answer.result().headers["retry-after"] == "1"
        assert MAX_WAIT - 0.5 < time.monotonic() - began < MAX_WAIT + 1


def test_an_unreplicated_write_is_not_acknowledged(lasting_pair: Pair) -> None:
    """PostgreSQL reports success, with a warning, if the wait for a standby is cancelled."""
    pair, alert_id, person = lasting_pair, uuid.uuid4(), str(uuid.uuid4())
    with superuser(pair, pair.primary) as database, callers(pair) as people:
        set_standbys(database, "absent")
        try:
            cut_short = people.post("write_note", {"value": 3})
            helped = people.help(alert_id, person)
            eventually(lambda: len(waiting_for(database, "SyncRep")) == 2)
            for pid in waiting_for(database, "SyncRep"):
                database.execute("select pg_cancel_backend(%s)", [pid])
            assert_error(cut_short.result(), 503, "PGRST000")
            # The API retries the SOS. The retry finds the alert stored, but still waits for a
            # standby.
            alerts = "select count(*) from core.alerts where alert_id = %s"
            eventually(lambda: database.execute(alerts, [alert_id]).fetchone() == (1,))
            eventually(lambda: len(waiting_for(database, "SyncRep")) == 1)
            # A later SOS waits behind the first, because the SOS requests of one walker are
            # serialised.
            later = people.help(alert_id, person)
            eventually(lambda: len(waiting_for(database, "advisory")) == 1)
            assert not helped.done()
            assert not later.done()
        finally:
            set_standbys(database, "")
        for answer in (helped, later):
            assert answer.result().json()["alert_id"] == str(alert_id)
        # The connections are usable again afterwards.
        for _ in range(30):
            assert people.client.post("/rpc/write_note", json={"value": 4}).status_code == 204


def test_replaying_an_idempotent_write_waits_for_the_synchronous_standbys(
    lasting_pair: Pair,
) -> None:
    pair = lasting_pair
    headers = bearer(sub=str(uuid.uuid4())) | {"Idempotency-Key": str(uuid.uuid4())}
    with superuser(pair, pair.primary) as database, callers(pair) as people:
        assert people.post("place_order", {"item": "x"}, headers).result().status_code == 200
        set_standbys(database, "absent")
        try:
            again = people.post("place_order", {"item": "x"}, headers)
            eventually(lambda: len(waiting_for(database, "SyncRep")) == 1)
            assert not again.done()
        finally:
            set_standbys(database, "")
        assert again.result().headers["idempotency-replayed"] == "true"


@contextmanager
def replay_waits_for_nobody(pair: Pair) -> Iterator[None]:
    with superuser(pair, pair.standby) as database:
        set_delays(database, "0")
        yield
        set_delays(database, "30000")


def set_delays(database: psycopg.Connection, milliseconds: str) -> None:
    """Set how long WAL replay on the standby waits for conflicting queries before it cancels them.

    The delay applies both while streaming and after the primary is gone.
    """
    names = ["max_standby_streaming_delay", "max_standby_archive_delay"]
    for name in names:
        database.execute(f"alter system set {name} = {milliseconds}".encode())
    database.execute("select pg_reload_conf()")
    shown = "select count(*) from pg_settings where name = any(%s) and setting = %s"
    eventually(lambda: database.execute(shown, [names, milliseconds]).fetchone() == (2,))


def reading(pair: Pair) -> bool:
    """Return whether a slow read is running on the standby."""
    with superuser(pair, pair.standby) as database:
        return bool(waiting_for(database, "PgSleep"))


def test_a_read_cancelled_by_a_recovery_conflict_is_retried_on_the_primary(
    lasting_pair: Pair,
) -> None:
    pair = lasting_pair
    with replay_waits_for_nobody(pair), callers(pair) as people:
        read = people.post("read_note_slowly", {"seconds": 1})
        eventually(lambda: reading(pair))
        pair.ask(pair.primary, "truncate api.empty_note")
        assert read.result().json() == {"is_standby": False}


def test_a_read_cancelled_by_a_recovery_conflict_gets_503_without_a_primary(pair: Pair) -> None:
    with replay_waits_for_nobody(pair), callers(pair) as people:
        with pair.paused(pair.standby):
            pair.ask(pair.primary, "truncate api.empty_note")
            received = "select pg_last_wal_receive_lsn() >= %s"
            with superuser(pair, pair.primary) as primary, superuser(pair, pair.standby) as standby:
                [lsn] = primary.execute("select pg_current_wal_flush_lsn()").fetchone() or [None]
                eventually(lambda: standby.execute(received, [lsn]).fetchone() == (True,))
            read = people.post("read_note_slowly", {"seconds": 5})
            eventually(lambda: reading(pair))
            pair.primary.stop("immediate")
        assert_error(read.result(), 503, "40001")
        assert read.result().headers["retry-after"] == "1"


def test_reads_move_to_the_primary_if_the_standby_stops_responding(lasting_pair: Pair) -> None:
    """This simulates a paused or partitioned standby host, whose connections stay open but never
    respond.
    """
    pair = lasting_pair
    eventually(pair.reads_on_standby)
    with callers(pair) as people, frozen(*processes(pair.standby)):
        answers = [people.post("where_read", {}) for _ in range(20)]
        # The reads should move to the primary within seconds: the health check starts within
        # half a second, and times out after one more.
        took = timed(lambda: [answer.result() for answer in answers])
        assert {answer.result().json()["is_standby"] for answer in answers} == {False}
        assert took < 4
        assert timed(lambda: pair.write().raise_for_status()) < 1
    eventually(pair.reads_on_standby)


def test_calls_wait_out_a_short_stall_of_all_servers(pair: Pair) -> None:
    """The pools are still empty, so the stall also delays the opening of connections."""
    with callers(pair) as people:
        with frozen(*processes(pair.primary), *processes(pair.standby)):
            answers = [people.post(name, {}) for name in ("where_read", "where_written") * 30]
            time.sleep(2.8)
        assert {answer.result().status_code for answer in answers} == {200}


def test_a_write_to_a_frozen_primary_is_given_up_before_its_statement_timeout(
    lasting_pair: Pair,
) -> None:
    pair = lasting_pair
    pair.write().raise_for_status()
    with frozen(*processes(pair.primary)):
        assert_error(pair.write(), 503, "PGRST000")
    eventually(lambda: pair.write().is_success)


def test_a_process_keeps_its_connections_after_a_pause_of_its_own(lasting_pair: Pair) -> None:
    pair = lasting_pair
    sessions = "select array_agg(pid) from pg_stat_activity where usename = 'authenticator'"
    eventually(lambda: pair.write().is_success)
    before = pair.ask(pair.primary, sessions)
    with frozen(*processes(pair.primary)):
        time.sleep(1)  # A poll is now waiting for its answer.
        with frozen(psutil.Process(pair.api.process.pid)):
            time.sleep(5)
        time.sleep(0.2)  # The overdue timers fire before the answer arrives.
    assert pair.write().is_success
    assert set(before) <= set(pair.ask(pair.primary, sessions))
