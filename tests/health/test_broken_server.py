"""Break a running public server in one way after another: `saferoute check` must name each fault.

Run with `-s` to see what the command prints.
"""

import os
import signal
import time
from subprocess import CompletedProcess

import httpx
import pytest

from ops.servers.supervision import Supervisor
from tests.health.conftest import WITHIN_S, Server
from tests.support.command import saferoute
from tests.support.ports import free_port
from tests.support.waiting import wait_for

pytestmark = pytest.mark.servers


def test_a_healthy_server_with_e_mail_only_exits_with_0(server: Server) -> None:
    def passed() -> CompletedProcess[str] | None:
        done = saferoute("check", **server.environment)
        return done if "the last test alarm arrived" in done.stdout else None

    done = wait_for(passed, "a passed self-test", WITHIN_S, pause_s=5)
    print(done.stdout)
    assert done.returncode == 0


def test_a_wrong_mail_port(server: Server) -> None:
    address = f"127.0.0.1:{free_port()}"
    server.expect("e-mail: ", address, "SAFEROUTE_SMTP_URL", SAFEROUTE_SMTP_URL=f"smtp://{address}")


def test_a_missing_backup_folder(server: Server) -> None:
    folder = server.folder / "disk/backups"
    elsewhere = folder.rename(folder.with_name("elsewhere"))
    try:
        server.expect("backups: ", f"{folder} does not exist")
    finally:
        elsewhere.rename(folder)


def test_a_certificate_with_ten_days_left(server: Server) -> None:
    server.serve_certificate("10-days")
    try:
        trusted = str(server.folder / "10-days/fullchain.pem")
        server.expect("certificate: ", "in 10 days", SSL_CERT_FILE=trusted)
    finally:
        server.serve_certificate("90-days")


def test_stopped_workers(server: Server) -> None:
    with server.stopped("worker-alarm-1", "worker-default", "worker-bulk"):
        server.expect("programs: The program worker-bulk ", "has been stopped")
        server.expect("workers: ", "queue alarm")


def test_a_stopped_beat(server: Server) -> None:
    with server.stopped("worker-beat"):
        server.expect("programs: The program worker-beat ", "has been stopped")
        # The self-test shows it too, as it would if beat were frozen.
        server.expect("self-test: ", "worker-beat")


def test_a_dead_gateway(server: Server) -> None:
    with server.stopped("gateway"):
        server.expect("public address: ", "does not answer")
        server.expect("programs: The program gateway ", "has been stopped")


@pytest.mark.parametrize("name", ["api-2", "routing"])
def test_a_frozen_process(server: Server, name: str) -> None:
    with server.frozen(name):
        server.expect(f"programs: The program {name} ", "has been silent")


def test_a_frozen_redis(server: Server) -> None:
    with server.frozen("redis"):
        begun = time.monotonic()
        done = saferoute("status", **server.environment)
        assert time.monotonic() - begun < 20
        assert done.returncode == 1
        server.expect("Redis: 127.0.0.1:", "did not respond")


def test_up_revives_a_frozen_beat(server: Server) -> None:
    os.kill(Supervisor(server.stack.folder).process("worker-beat").pid, signal.SIGSTOP)
    server.run("stack", "up")
    assert httpx.get(f"http://127.0.0.1:{server.stack.admin_port + 4}/metrics").is_success


def test_a_restart_that_was_put_off_is_a_warning(server: Server) -> None:
    change = "alter system set max_files_per_process = 999"
    server.run("psql", "-U", "postgres", "-c", change, "-c", "select pg_reload_conf()")
    assert "max_files_per_process" in saferoute("check", "--json", **server.environment).stdout


def test_prometheus_gets_the_results_from_beat(server: Server) -> None:
    url = f"http://127.0.0.1:{server.stack.admin_port + 4}/metrics"
    wanted = ('check_state{subject="e-mail"} 0', 'check_state{subject="crime data"} 1')

    def has_results() -> bool:
        page = httpx.get(url).text
        return all(line in page for line in wanted)

    wait_for(has_results, "the results in /metrics", WITHIN_S, pause_s=2)
