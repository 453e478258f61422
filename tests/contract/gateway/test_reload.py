"""nginx reloads its configuration under load."""

import signal
import threading
from functools import partial

import httpx
import psycopg
import pytest

from tests.contract.gateway.conftest import ME, Apis, wait_for_more
from tests.support.nginx import Front, running_gateway
from tests.support.serving import bearer
from tests.support.threads import in_background
from tests.support.waiting import eventually

RELOADS = 4


def reload(front: Front) -> None:
    """Reload nginx, and wait until it has started a new worker."""
    before = set(front.workers)
    front.process.send_signal(signal.SIGHUP)
    eventually(lambda: bool(set(front.workers) - before))


@pytest.mark.servers
def test_a_reload_under_load_loses_and_repeats_no_request(
    started: Apis, database: psycopg.Connection
) -> None:
    """A reload may close a keep-alive connection just as a request is sent on it.

    nginx has not read that request, so the test resends it, as HTTP clients are expected to.
    """
    started.heal()
    answers: list[int] = []
    counted: list[int] = []
    ends = threading.Event()

    def call(front: Front, number: int) -> None:
        with httpx.Client(base_url=front.url, headers=bearer(sub=ME)) as client:
            while not ends.is_set():
                if number % 2:  # Half of the callers open a new connection for each request.
                    answer = httpx.get(f"{front.url}/rpc/wait?seconds=0.05")
                else:
                    answer = _post_with_retry(client)
                    counted.append(answer.status_code)
                answers.append(answer.status_code)

    limits = {"calls_per_s": 10_000, "burst": 10_000}
    with running_gateway(api=started.ports, **limits) as front:
        before = next_counter_value(database)
        with in_background([partial(call, front, number) for number in range(8)], ends):
            for _ in range(RELOADS):
                wait_for_more(answers)
                reload(front)
            wait_for_more(answers)
        after = next_counter_value(database)
    assert set(answers) <= {200, 204}
    assert after - before - 1 == len(counted)


def next_counter_value(database: psycopg.Connection) -> int:
    [value] = database.execute("select nextval('api.calls')").fetchone() or (0,)
    return int(value)


def _post_with_retry(client: httpx.Client) -> httpx.Response:
    """POST without an idempotency key, and retry once if the keep-alive connection was closed."""
    try:
        return client.post("/rpc/count_call", json={})
    except httpx.RemoteProtocolError, httpx.ReadError, httpx.WriteError:
        return client.post("/rpc/count_call", json={})
