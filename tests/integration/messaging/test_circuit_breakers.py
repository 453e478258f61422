"""Tests the rate limiter, concurrency limit and circuit breaker that all processes share."""

import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from http.server import BaseHTTPRequestHandler
from typing import Any

import psycopg
import pytest
from pytest_postgresql.executors import NoopExecutor

from tests.support.http_server import respond, serve_http
from tests.support.outbound import as_worker, forget_calls
from tests.support.postgres import Primary
from tests.support.threads import in_background
from worker.outside.breakers import Service, turn
from worker.outside.errors import HeldBackError, TakenLaterError, TryAgainError
from worker.outside.http import Outgoing

PROCESSES = 8
ASK = "select tasks.begin_outbound('gemini', %s, false, '9 s', '0', %s, %s, 1, %s)"
END = "select tasks.end_outbound('gemini', %s, %s, %s, 'HTTP 503')"


@pytest.fixture(scope="module")
def turns(
    primary: Primary, renew_template: Callable[[], NoopExecutor]
) -> Iterator[psycopg.Connection]:
    with (
        primary.copy(renew_template(), "outbound"),
        psycopg.connect(primary.conninfo("outbound"), autocommit=True) as connection,
        as_worker(primary, "outbound"),
    ):
        yield connection


@pytest.fixture(autouse=True)
def _all_is_well(turns: psycopg.Connection) -> None:
    forget_calls(turns)


def in_processes(primary: Primary, work: Callable[[psycopg.Connection], Any]) -> list[Any]:
    """Run the work in several sessions at the same moment, and return the results."""
    start = threading.Barrier(PROCESSES)

    def one(_: int) -> Any:
        with psycopg.connect(primary.conninfo("outbound"), autocommit=True) as session:
            session.execute("set role worker")
            start.wait()
            return work(session)

    with ThreadPoolExecutor(PROCESSES) as threads:
        return list(threads.map(one, range(PROCESSES)))


def refusals(primary: Primary, *limits: float | None, times: int = 1) -> Counter[str | None]:
    """Request permission for an outbound call from every session, and count the rejections by
    reason.
    """

    def ask(session: psycopg.Connection) -> list[str | None]:
        found = [session.execute(ASK, ["", *limits]).fetchone() for _ in range(times)]
        return [row[0].get("refused") for row in found if row is not None]

    return Counter(why for each in in_processes(primary, ask) for why in each)


def test_concurrent_sessions_cannot_exceed_the_rate_limit_or_the_concurrency_limit(
    primary: Primary,
) -> None:
    assert refusals(primary, 0.001, 20, None, times=10) == {None: 20, "limit": 60}
    assert refusals(primary, None, 1, 5, times=2) == {None: 5, "busy": 11}


def test_only_one_process_may_probe_a_service_after_its_circuit_breaker_opened(
    primary: Primary, turns: psycopg.Connection
) -> None:
    for _ in range(5):
        turns.execute(END, ["", None, "failed"])
    turns.execute("update core.outbound_services set open_until = opened_at")
    assert refusals(primary, None, 1, None) == {None: 1, "down": 7}


def test_concurrent_calls_do_not_deadlock(primary: Primary) -> None:
    """A deadlock must not happen, because PostgreSQL takes a second to detect one, which would
    delay alerts.
    """

    def call(session: psycopg.Connection) -> None:
        for number in range(60):
            account = f"host {number % 2}"
            row = session.execute(ASK, [account, 1000, 10, 3]).fetchone()
            assert row is not None
            outcome = ("failed", "failed", "answered", "unused", "limited")[number % 5]
            session.execute(END, [account, row[0].get("call_id"), outcome])
            if number % 20 == 0:
                session.execute("select tasks.tidy(100)")

    in_processes(primary, call)


def test_the_exception_determines_the_recorded_outcome(turns: psycopg.Connection) -> None:
    def state_after(error: Exception) -> tuple[Any, ...] | None:
        forget_calls(turns)
        with pytest.raises(type(error)), turn(Service("routes"), "x", within_s=1):
            raise error
        query = "select state, failures, error from ops.outbound_health"
        return turns.execute(query).fetchone()

    assert state_after(TryAgainError("HTTP 503")) == ("failing", 1, "HTTP 503")
    limited = ("limited", 0, "HTTP 429")
    assert state_after(TryAgainError("HTTP 429", 30, is_limit=True)) == limited
    assert state_after(TakenLaterError("the mailbox is full")) is None
    assert state_after(HeldBackError("no call was made")) is None
    assert state_after(ValueError("ours")) is None


def test_an_alarm_goes_out_though_the_database_hangs(
    primary: Primary, turns: psycopg.Connection
) -> None:
    went = []
    with psycopg.connect(primary.conninfo("outbound")) as other:
        other.execute("lock table core.outbound_services")
        with turn(Service("twilio"), within_s=1, is_alarm=True):
            went.append("alarm")
    assert went == ["alarm"]


@pytest.mark.servers
def test_calls_resume_within_ten_seconds_after_an_outage() -> None:
    """Under load, the provider is down, hangs and sends invalid responses in turn. No call may
    exceed its deadline.
    """
    deadline_s, outage_s = 2.0, 12.0
    outgoing, stop = Outgoing(), threading.Event()
    calls: list[tuple[str, float, float, str]] = []
    is_out, is_back = threading.Event(), threading.Event()

    class Provider(BaseHTTPRequestHandler):
        """Responds with the text `well`. During the outage, the path selects a fault."""

        def do_GET(self) -> None:
            if not is_out.is_set():
                respond(self, 200, b"well")
            elif self.path == "/hung":
                is_back.wait(60)
            elif self.path == "/down":
                respond(self, 503)
            else:
                respond(self, 200, b"<html>")

    def load(kind: str) -> None:
        service = Service(kind)
        while not stop.wait(0.05):
            begun, outcome = time.monotonic(), "answered"
            try:
                with turn(service, within_s=deadline_s):
                    url = f"{origin}/{kind}"
                    if outgoing.request("GET", url, within_s=deadline_s).body != b"well":
                        raise TryAgainError("nonsense")
            except HeldBackError:
                outcome = "held back"
            except TryAgainError:
                outcome = "failed"
            calls.append((kind, begun, time.monotonic() - begun, outcome))

    kinds = ("down", "hung", "lying")
    is_out.set()
    callers = [partial(load, kind) for kind in kinds * 4]
    with serve_http(Provider) as origin, in_background(callers, stop):
        out_at = time.monotonic()
        time.sleep(outage_s)
        is_out.clear()
        is_back.set()
        back_at = time.monotonic()
        time.sleep(13)
    assert max(took for _, _, took, _ in calls) < deadline_s + 1
    for kind in kinds:
        during = [call for call in calls if call[0] == kind and out_at < call[1] < back_at]
        after = [call for call in calls if call[0] == kind and call[1] > back_at + 10]
        assert sum(outcome == "failed" for *_, outcome in during) < 40, "it was left alone"
        assert after
        assert {outcome for *_, outcome in after} == {"answered"}
