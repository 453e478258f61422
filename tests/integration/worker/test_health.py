"""Tests the workers' health check and metrics."""

import re
import urllib.error
import urllib.request
from collections.abc import Callable, Iterator

import pytest

from common.settings import settings
from tests.fixtures import vonage
from tests.support import alert_calls
from tests.support.ports import free_port
from tests.support.workers import Workers, wait_until
from worker.__main__ import main
from worker.runtime import database


@pytest.fixture
def check(
    workers: Workers, monkeypatch: pytest.MonkeyPatch, capfd: pytest.CaptureFixture[str]
) -> Iterator[Callable[[], tuple[int, str]]]:
    """Yield a function that runs `python -m worker check` and returns its exit code and output."""
    for name, value in workers.environment.items():
        monkeypatch.setenv(name, value)

    # Do not let the command configure logging, because that would replace pytest's logging setup
    # for the whole process.
    monkeypatch.setattr("common.system.logs.configure", lambda: None)

    def run() -> tuple[int, str]:
        settings.cache_clear()
        database._opened.cache_clear()
        try:
            return main(["check"]) or 0, "".join(capfd.readouterr())
        finally:
            database._pool().close()

    yield run
    settings.cache_clear()
    database._opened.cache_clear()


def test_an_unsent_alert_shows_in_the_health_check_and_metrics(
    workers: Workers, check: Callable[[], tuple[int, str]]
) -> None:
    port = free_port()
    workers.start("beat", SAFEROUTE_WORKER_METRICS_PORT=str(port))
    assert check()[0] == 0
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_calls.raise_sos(workers.db)
    workers.db.execute(
        "update core.alert_deliveries set next_attempt_at = now() - interval '1 min' where tier = 1"
    )
    code, said = check()
    assert code == 1
    assert re.search(r"Messages are late: calls for help \(1\)", said)

    wait_until(lambda: "saferoute_deliveries_due 1.0" in page(port))
    assert 'saferoute_check_state{subject="alerts"} 2.0' in page(port)
    assert 'saferoute_queue_tasks{queue="alarm"}' in page(port)
    workers.db.execute("alter role worker nologin")
    try:
        code, said = check()
    finally:
        workers.db.execute("alter role worker login")
    assert code == 1
    assert "Cannot read the queues" in said


def test_the_health_check_names_a_gateway_that_is_down(
    workers: Workers, check: Callable[[], tuple[int, str]], monkeypatch: pytest.MonkeyPatch
) -> None:
    (file := workers.folder / "providers.toml").write_text(vonage.entry("http://127.0.0.1", "acme"))
    monkeypatch.setenv("SAFEROUTE_PROVIDERS_FILE", str(file))
    workers.db.execute(
        "insert into core.outbound_services (service, failures, failing_since, opened_at,"
        " open_until) values ('acme', 5, now(), now(), now())"
    )
    code, said = check()
    assert (code, said[:15]) == (1, "acme has failed")


@pytest.mark.servers
def test_the_scheduler_reports_a_dead_redis_node(workers: Workers, redis_cluster) -> None:
    port, node = free_port(), redis_cluster.master_of("any key")
    hosts = ",".join(f"127.0.0.1:{each.port}" for each in redis_cluster.nodes)
    with redis_cluster.killed(node):
        workers.start("beat", SAFEROUTE_WORKER_METRICS_PORT=str(port), SAFEROUTE_REDIS_HOSTS=hosts)
        query = "select says::text from ops.concerns() where concern = 'redis'"
        wait_until(lambda: f"{node.port} does not" in workers.db.execute(query).fetchone()[0])


def page(port: int) -> str:
    """Return the text of /metrics, or "" if the server is not up yet."""
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/metrics") as answer:
            return answer.read().decode()
    except urllib.error.URLError:
        return ""
