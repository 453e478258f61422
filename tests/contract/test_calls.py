"""Requests get an id and are counted. Failed, refused and slow requests are logged."""

import uuid
from concurrent.futures import ThreadPoolExecutor

import httpx
import psycopg
import pytest

from tests.support.held import holding
from tests.support.metrics import answered, in_flight
from tests.support.postgres import Primary
from tests.support.serving import Api, bearer
from tests.support.waiting import eventually

TRACE = "0af7651916cd43dd8448eb211c80319c"
PARENT = f"00-{TRACE}-b7ad6b7169203331-01"


def logged(api: Api, request_id: str) -> dict[str, object] | None:
    """Return the request's log line, or None."""
    return next((line for line in api.lines() if line.get("request_id") == request_id), None)


@pytest.mark.parametrize("path", ["/rpc/rows", "/rpc/nosuch", "/nosuch"])
def test_every_response_has_a_request_id(client: httpx.Client, path: str) -> None:
    assert client.get(path, headers={"x-request-id": "mine"}).headers["x-request-id"] == "mine"
    assert client.get(path, headers={"traceparent": PARENT}).headers["x-request-id"] == TRACE
    made = {client.get(path).headers["x-request-id"] for _ in range(2)}
    assert len(made) == 2


def test_a_response_names_the_server_that_answered(client: httpx.Client) -> None:
    eventually(lambda: client.get("/rpc/rows").headers["server-timing"] == "db;desc=standby")
    volatile = client.post("/rpc/operator_concerns", json={}, headers=bearer("web_operator"))
    assert volatile.headers["server-timing"] == "db;desc=primary"


def test_the_database_sees_the_request_id(client: httpx.Client, standby: Primary) -> None:
    """The request id shows in pg_stat_activity while the call runs."""
    query = "select query from pg_stat_activity where application_name = 'saferoute_api/tell-me'"
    with (
        psycopg.connect(standby.conninfo("contract"), autocommit=True) as watcher,
        ThreadPoolExecutor(1) as pool,
        holding(standby) as held,
    ):
        headers = bearer() | {"x-request-id": "tell-me"}
        waiting = pool.submit(client.get, "/rpc/wait_for_test", headers=headers)
        eventually(lambda: watcher.execute(query).fetchone() is not None)
        held.release()
        assert waiting.result().status_code == 204
        eventually(lambda: watcher.execute(query).fetchone() is None)


def test_the_sql_statement_has_a_comment_with_the_function_name_and_trace_id(
    client: httpx.Client,
) -> None:
    seen = client.get("/rpc/statement", headers={"traceparent": PARENT}).json()
    assert f"/*action='statement',traceparent='{PARENT}'*/\"" in seen
    for hostile in ("x'*/; drop schema api cascade; --", "x*/ or 1=1 /*"):
        headers = {"traceparent": hostile, "x-request-id": hostile}
        assert hostile not in client.get("/rpc/statement", headers=headers).json()


def test_a_function_name_is_escaped_in_the_sql_comment(client: httpx.Client) -> None:
    assert "/*action='Odd%2A%27--',traceparent='00-" in client.get("/rpc/Odd*'--").json()


def test_calls_are_counted_by_function_and_status(api: Api, client: httpx.Client) -> None:
    before = {status: answered(api, "echo", status) for status in ("2xx", "4xx")}
    client.get("/rpc/echo", params={"words": "x"})
    client.get("/rpc/echo", params={"words": "x", "times": "many"})
    assert answered(api, "echo", "2xx") == before["2xx"] + 1
    assert answered(api, "echo", "4xx") == before["4xx"] + 1


def test_unknown_function_names_do_not_become_metric_labels(api: Api, client: httpx.Client) -> None:
    before = answered(api, "unknown", "4xx")
    for name in ("nosuch1", "nosuch2", "a/b"):
        assert client.get(f"/rpc/{name}").status_code == 404
    assert client.get("/nosuch3").status_code == 404
    assert answered(api, "unknown", "4xx") == before + 4
    assert "nosuch" not in httpx.get(f"{api.admin}/metrics").text


def test_calls_in_flight_are_counted(api: Api, client: httpx.Client, standby: Primary) -> None:
    with ThreadPoolExecutor(3) as pool, holding(standby) as held:
        waiting = [
            pool.submit(client.get, "/rpc/wait_for_test", headers=bearer()) for _ in range(3)
        ]
        eventually(lambda: in_flight(api) == 3)
        held.release()
        assert [call.result().status_code for call in waiting] == [204] * 3
    assert in_flight(api) == 0


def test_failed_refused_and_slow_calls_are_logged(api: Api, client: httpx.Client) -> None:
    def call(name: str, **parameters: object) -> dict[str, object] | None:
        request_id = f"log-{name}-{uuid.uuid4()}"
        headers = {"x-request-id": request_id} | parameters.pop("headers", {})
        client.get(f"/rpc/{name}", params=parameters, headers=headers)
        return logged(api, request_id)

    for name in ("rows", "nosuch"):
        eventually(lambda: call(name) is None)  # noqa: B023 - a busy machine may make one slow
    failed = call("fail_with", state="XX000")
    assert failed is not None
    assert failed["level"] == "ERROR"
    assert (failed["status"], failed["code"], failed["error"]) == (500, "XX000", "failed")
    assert (failed["function"], len(str(failed["trace_id"]))) == ("fail_with", 32)
    refused = call("members_only")
    assert refused is not None
    assert (refused["event"], refused["status"], refused["code"]) == (
        "request.refused",
        401,
        "42501",
    )
    assert "error" not in refused
    assert call("where_read", headers=bearer() | {"Authorization": "Bearer x.y.z"}) is not None
    slow = call("wait", seconds=1.1)
    assert slow is not None
    assert (slow["event"], slow["status"]) == ("request.slow", 204)
    assert float(str(slow["duration_ms"])) > 1000
