"""The traces that an OpenTelemetry collector receives."""

import json
import subprocess
import sys

import httpx
import psycopg
from opentelemetry.proto.trace.v1.trace_pb2 import Span

from tests.support.collector import attributes, collector
from tests.support.postgres import Primary
from tests.support.serving import serve

TRACE = "0af7651916cd43dd8448eb211c80319c"
PARENT = "b7ad6b7169203331"


def test_a_request_produces_a_span_with_child_spans_for_its_sql(
    primary: Primary, standby: Primary, database: psycopg.Connection
) -> None:
    with collector() as (address, spans):
        settings = {"SAFEROUTE_OTLP_ENDPOINT": address}
        ports = [primary.port, standby.port]
        with (
            serve(ports, "contract", primary.password, **settings) as api,
            httpx.Client(base_url=api.url) as client,
        ):
            headers = {"traceparent": f"00-{TRACE}-{PARENT}-01"}
            told = client.get("/rpc/statement", headers=headers)
            client.get("/rpc/447700900461", params={"lon": "7.4205191"})
            client.get("/rpc/fail_with", params={"state": "XX000"})
        # The process has exited and flushed its spans.
    by_name = {span.name: span for span in spans}
    request = by_name["GET /rpc/statement"]
    assert (request.trace_id.hex(), request.parent_span_id.hex()) == (TRACE, PARENT)
    assert attributes(request)["http.response.status_code"] == 200
    assert told.headers["x-request-id"] == TRACE
    # The function returns its own SQL statement, whose comment must contain the span's id.
    assert f"00-{TRACE}-{request.span_id.hex()}-01" in told.json()
    [statement] = [span for span in spans if span.parent_span_id == request.span_id]
    assert (statement.name, statement.kind) == ("postgresql read", Span.SPAN_KIND_CLIENT)
    assert "select * from core.call" in str(attributes(statement)["db.query.text"])
    assert by_name["GET /rpc/fail_with"].status.code == 2
    assert by_name["GET /rpc/{function}"].status.code == 0
    for secret in ("447700900461", "7.4205191"):
        assert not any(secret in str(span) for span in spans)


def test_without_a_collector_the_tracing_modules_are_not_imported() -> None:
    program = "import sys, json, api.__main__, worker.jobs.tasks; print(json.dumps([*sys.modules]))"
    output = subprocess.run(
        [sys.executable, "-c", program], capture_output=True, text=True, check=True
    ).stdout
    # redis-py itself imports the OpenTelemetry API and the SDK's metrics, so check only tracing.
    assert not {"api.monitoring.telemetry", "opentelemetry.sdk.trace"} & {*json.loads(output)}
