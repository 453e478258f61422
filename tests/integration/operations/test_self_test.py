"""Tests the self-test of the alarm with nginx, the API, Celery beat and the workers."""

from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any

import httpx
import pytest

from common.security import own_tokens, signing_keys
from common.settings import Settings
from tests.support.http_server import respond, serve_http
from tests.support.nginx import running_gateway
from tests.support.ports import free_port
from tests.support.postgres import Primary
from tests.support.serving import Api, serve
from tests.support.workers import Workers, wait_until


@pytest.fixture
def heartbeats() -> Iterator[tuple[str, list[str]]]:
    """Yield the URL of an outside monitor, and the list of the paths that it was called at."""
    calls: list[str] = []

    class Monitor(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            calls.append(self.path)
            respond(self, 200)

    with serve_http(Monitor) as url:
        yield f"{url}/ping/secret", calls


@pytest.fixture
def api(workers: Workers, primary: Primary, tmp_path: Path) -> Iterator[Api]:
    """Yield an API on the workers' database, and give both the same signing keys."""
    signing_keys.add(tmp_path / "keys")
    keys = {"SAFEROUTE_SIGNING_KEYS_DIRECTORY": str(tmp_path / "keys")}
    workers.environment |= keys | {"SAFEROUTE_WORKER_METRICS_PORT": str(free_port())}
    primary.let_in("authenticator")
    with serve([primary.port], workers.db.info.dbname, primary.password, **keys) as served:
        yield served


def result(workers: Workers) -> dict[str, Any]:
    return workers.db.execute("select to_json(t) from ops.self_test as t").fetchone()[0]


def next_test(workers: Workers) -> None:
    workers.db.execute("update core.self_test set started_at = started_at - interval '2 minutes'")
    workers.enqueue("default", "self_test")


def test_a_started_platform_tests_itself_once_and_again_with_a_new_key(
    workers: Workers, api: Api, heartbeats: tuple[str, list[str]], tmp_path: Path
) -> None:
    monitor, calls = heartbeats
    with running_gateway([httpx.URL(api.url).port]) as gateway:
        known = {"SAFEROUTE_PUBLIC_URL": gateway.url, "SAFEROUTE_HEARTBEAT_URL": monitor}
        for queue in ("alarm", "default", "beat", "beat"):
            workers.start(queue, **known)
        wait_until(lambda: calls)
        port = workers.environment["SAFEROUTE_WORKER_METRICS_PORT"]
        lines = httpx.get(f"http://127.0.0.1:{port}/metrics").text.splitlines()
        metrics = dict(line.rsplit(" ", 1) for line in lines)
        assert 0 < float(metrics["saferoute_self_test_age_seconds"]) < 60
        assert 0 < float(metrics["saferoute_self_test_duration_seconds"]) < 60
        assert float(metrics['saferoute_overdue_seconds{work="watches"}']) == 0
        assert calls == ["/ping/secret"]

        for key in (tmp_path / "keys").iterdir():
            key.unlink()
        signing_keys.add(tmp_path / "keys")
        next_test(workers)
        wait_until(lambda: len(calls) == 2)
    assert workers.db.execute("select count(*) from core.alerts").fetchone() == (0,)
    assert "secret" not in workers.logs()
    assert "Traceback" not in workers.logs()


def test_workers_without_a_public_address_call_nobody(workers: Workers) -> None:
    workers.start("default")
    next_test(workers)
    wait_until(lambda: result(workers)["failures"])
    assert "Set SAFEROUTE_PUBLIC_URL" in result(workers)["problem"]


@pytest.mark.servers
@pytest.mark.parametrize(
    ("broken", "said"),
    [
        ("gateway", "Check that the gateway (nginx) runs"),
        ("api", "Check that the API processes run"),
        ("keys", "the same signing keys"),
        ("alarm worker", "Start the workers of the queue alarm"),
    ],
)
def test_a_failed_test_names_its_step_and_sends_no_heartbeat(
    workers: Workers,
    api: Api,
    heartbeats: tuple[str, list[str]],
    tmp_path: Path,
    broken: str,
    said: str,
) -> None:
    monitor, calls = heartbeats
    with running_gateway([httpx.URL(api.url).port]) as gateway:
        known = {"SAFEROUTE_PUBLIC_URL": gateway.url, "SAFEROUTE_HEARTBEAT_URL": monitor}
        if broken == "gateway":
            gateway.process.terminate()
            gateway.process.wait()
        elif broken == "api":
            api.process.terminate()
            api.process.wait()
        elif broken == "keys":
            signing_keys.add(tmp_path / "other")
            known["SAFEROUTE_SIGNING_KEYS_DIRECTORY"] = str(tmp_path / "other")
        workers.start("default", **known)
        next_test(workers)
        wait_until(lambda: result(workers)["failures"])
    assert said in result(workers)["problem"]
    assert calls == []


def test_a_test_that_cannot_begin_has_failed_with_its_sql_error(workers: Workers) -> None:
    workers.db.execute("drop table core.contacts cascade")
    workers.start("default")
    next_test(workers)
    wait_until(lambda: result(workers)["failures"])
    assert 'relation "core.contacts" does not exist' in result(workers)["problem"]
    workers.db.execute("select tasks.fail_self_test('asked by a second scheduler')")
    assert result(workers)["failures"] == 1


def test_an_sos_into_a_broken_schema_is_a_server_error(workers: Workers, api: Api) -> None:
    keys = workers.environment["SAFEROUTE_SIGNING_KEYS_DIRECTORY"]
    ((test,),) = workers.db.execute("select tasks.begin_self_test()")
    claims = {"role": "authenticated", "sub": test["user_id"]}
    token = own_tokens.sign(Settings(signing_keys_directory=keys), claims, 60)
    for code, damage in {
        "42703": "alter table core.contacts drop state cascade",
        "42P01": "drop table core.contacts cascade",
        "42883": "drop function core.raise_alert",
    }.items():
        workers.db.execute(damage)
        answer = httpx.post(
            f"{api.url}/rpc/raise_sos",
            json={"alert_id": test["alert_id"]},
            headers={"Authorization": f"Bearer {token}"},
        )
        assert (answer.status_code, answer.json()["code"]) == (500, code)
