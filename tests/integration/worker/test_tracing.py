"""One trace follows an SOS from the API through the queue to the providers."""

import socket
import subprocess
import sys
import uuid
from collections.abc import Iterator
from contextlib import contextmanager

import httpx
import pytest

from tests.fixtures import vonage
from tests.fixtures.stand_ins import StandIns
from tests.support import alert_calls
from tests.support.collector import attributes, collector
from tests.support.postgres import Primary
from tests.support.serving import bearer, serve
from tests.support.workers import Workers, wait_until

POSITION = {"lon": -77.0312, "lat": 38.9045}


@contextmanager
def platform(workers: Workers, primary: Primary, **settings: str) -> Iterator[httpx.Client]:
    """Run an API process and an alarm worker, and stop both so that they export their spans."""
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    primary.let_in("authenticator")
    worker = workers.start("alarm", **settings)
    with (
        serve([primary.port], workers.db.info.dbname, primary.password, **settings) as api,
        httpx.Client(base_url=api.url, timeout=30) as client,
    ):
        yield client
        worker.terminate()
    assert worker.wait(20) == 0


def raise_sos(client: httpx.Client, **headers: str) -> httpx.Response:
    body = {"alert_id": str(uuid.uuid4()), "message": "by the river", **POSITION}
    headers |= bearer(sub=alert_calls.ZOE)
    return client.post("/rpc/raise_sos", json=body, headers=headers).raise_for_status()


def wait_for_tier(workers: Workers, tier: int) -> None:
    query = "select bool_and(state = 'sent') from core.alert_deliveries where tier = %s"
    wait_until(lambda: workers.db.execute(query, [tier]).fetchone()[0])


def test_one_trace_has_the_call_every_provider_the_retry_and_the_next_tier(workers, primary):
    workers.db.execute("update core.delivery_policies set first_wait = '10 ms'")
    with StandIns() as stand_ins, collector() as (address, spans):
        (file := workers.folder / "providers.toml").write_text(vonage.entry(stand_ins.url))
        workers.environment |= stand_ins.settings | {"SAFEROUTE_PROVIDERS_FILE": str(file)}
        stand_ins.recorder.behave("refuse", code=21211, service="sms", times=1)
        stand_ins.recorder.behave("broken", service="vonage", times=1)
        with platform(workers, primary, SAFEROUTE_OTLP_ENDPOINT=address) as client:
            trace_id = raise_sos(client).headers["x-request-id"]
            wait_for_tier(workers, 1)
            workers.db.execute("update core.owed_messages set due_at = now() where kind = 'tier'")
            workers.db.execute(
                "update core.alert_deliveries set due_at = now(), next_attempt_at = now()"
                " where tier = 2"
            )
            workers.db.execute("select tasks.escalate()")
            wait_for_tier(workers, 2)
    trace = {span.span_id: span for span in spans if span.trace_id.hex() == trace_id}
    sends = []
    for span in sorted(trace.values(), key=lambda span: span.start_time_unix_nano):
        if span.name.startswith("send "):
            task = trace[span.parent_span_id]
            queue = trace[task.parent_span_id]
            assert trace[queue.parent_span_id].name == "POST /rpc/raise_sos"
            assert queue.start_time_unix_nano < queue.end_time_unix_nano
            assert queue.end_time_unix_nano == task.start_time_unix_nano
            tier, attempt = (attributes(task)[f"saferoute.{key}"] for key in ("tier", "attempt"))
            sends.append((tier, attempt, span.name, "error.type" in attributes(span)))
    assert sends[:3] == [
        (1, 1, "send twilio", True),
        (1, 1, "send vonage", True),
        (1, 2, "send vonage", False),
    ]
    assert (2, 1, "send voice", False) in sends
    for secret in (
        alert_calls.MUM[1:],
        alert_calls.ZOE,
        "77.03",
        "38.90",
        "river",
        "alert#",
        stand_ins.url,
    ):
        assert secret not in str(spans)


def test_a_trackers_sos_is_traced_until_its_walker_is_erased(workers, primary, recorder):
    key = alert_calls.call(workers.db, "add_tracker", uuid.uuid4(), "Phone")["key"]
    with (
        collector() as (address, spans),
        platform(workers, primary, SAFEROUTE_OTLP_ENDPOINT=address) as client,
    ):
        client.post("/track", params={"id": key, "alarm": "sos", **POSITION}).raise_for_status()
        wait_for_tier(workers, 1)
    traces = {span.name: span.trace_id for span in spans}
    assert traces["send twilio"] == traces["POST /track"]
    assert key not in str(spans)
    workers.db.execute("select core.erase_alerts(%s, 1)", [alert_calls.ZOE])
    assert workers.db.execute("select traceparent from core.alerts").fetchall() == [(None,)]


@pytest.mark.parametrize("queue_size", ["512", "-1"], ids=["hanging collector", "invalid setting"])
def test_broken_tracing_holds_up_neither_an_sos_nor_a_stop(workers, primary, recorder, queue_size):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        settings = {
            "SAFEROUTE_OTLP_ENDPOINT": f"http://127.0.0.1:{silent.getsockname()[1]}",
            "OTEL_EXPORTER_OTLP_TIMEOUT": "600",
            "OTEL_BSP_SCHEDULE_DELAY": "10",
            "OTEL_BSP_MAX_QUEUE_SIZE": queue_size,
        }
        with platform(workers, primary, **settings) as client:
            raise_sos(client, traceparent="nonsense")
            wait_for_tier(workers, 1)
    assert ("tracing.unavailable" in workers.logs()) == (queue_size == "-1")


def test_without_the_extra_tracing_is_off_with_a_warning():
    program = (
        "import sys; sys.modules['opentelemetry'] = None\n"
        "import api.monitoring.telemetry, worker.channels.telemetry, common.system.tracing\n"
        "assert common.system.tracing.start('test', 'http://127.0.0.1:4318') is None"
    )
    done = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=True
    )
    assert "Install the extra `telemetry`" in done.stderr
