"""Break a running public server in one way after another: `saferoute check` must name each fault.

The server's domain is this machine's own name, and its only provider is a stand-in mail server.
Run with `-s` to see what the command prints.
"""

import ipaddress
import json
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from subprocess import CompletedProcess

import httpx
import pytest

from ops.servers.supervision import Supervisor
from tests.fixtures.stand_ins import StandIns
from tests.support.certificates import write_certificate
from tests.support.command import saferoute, start_saferoute
from tests.support.ports import free_port
from tests.support.small_map import GRID, write_map
from tests.support.stack import Stack, four_ports
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.servers,
    pytest.mark.skipif(os.geteuid() != 0, reason="mounting the backup disk needs root"),
]
HOST = socket.gethostname().lower()
WITHIN_S = 300


@dataclass
class Server:
    stack: Stack
    folder: Path
    environment: dict[str, str]

    def run(self, *words: object) -> None:
        done = saferoute(*words, **self.environment)
        assert done.returncode == 0, done.stderr

    def problems(self, **changes: str) -> list[str]:
        done = saferoute("check", "--json", **(self.environment | changes))
        found = [each for each in json.loads(done.stdout) if each["level"] == "problem"]
        assert done.returncode == (1 if found else 0)
        return [f"{each['subject']}: {each['text']}" for each in found]

    def expect(self, *parts: str, **changes: str) -> None:
        """Wait until a problem contains all `parts`, or without `parts` until there is none."""
        begun, found = time.monotonic(), []

        def is_so() -> bool:
            found[:] = self.problems(**changes)
            return any(all(p in line for p in parts) for line in found) if parts else not found

        wait_for(is_so, lambda: f"{parts or 'health'}, but {found}", WITHIN_S, pause_s=2)
        print(f"\nafter {time.monotonic() - begun:.1f} s:", *found or ["exit 0"], sep="\n  ")

    @contextmanager
    def stopped(self, *programs: str) -> Iterator[None]:
        supervisor = Supervisor(self.stack.folder)
        for name in programs:
            supervisor.stop_process(name)
        try:
            yield
        finally:
            for name in programs:
                supervisor.start_process(name)

    @contextmanager
    def frozen(self, prefix: str) -> Iterator[None]:
        found = [p for p in Supervisor(self.stack.folder).processes() if p.name.startswith(prefix)]
        for process in found:
            os.kill(process.pid, signal.SIGSTOP)
        try:
            yield
        finally:
            for process in found:
                os.kill(process.pid, signal.SIGCONT)

    def serve_certificate(self, name: str) -> None:
        shutil.copytree(self.folder / name, self.folder / "certificate", dirs_exist_ok=True)
        self.run("stack", "daily")


@contextmanager
def small_disk(folder: Path) -> Iterator[None]:
    folder.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=200m", "tmpfs", folder], check=True)
    try:
        yield
    finally:
        subprocess.run(["umount", folder], check=True)


@pytest.fixture(scope="module")
def running() -> Iterator[Server]:
    if HOST == "localhost" or not ipaddress.ip_address(socket.gethostbyname(HOST)).is_loopback:
        pytest.skip(f"{HOST} must be a name of its own for a loopback address")
    with (
        tempfile.TemporaryDirectory() as name,
        small_disk(Path(name, "disk")),
        StandIns() as stand_ins,
    ):
        folder = Path(name)
        folder.chmod(0o755)
        (folder / "disk/backups").mkdir()
        shutil.chown(folder / "disk/backups", "postgres")
        made = [write_certificate(folder / f"{days}-days", HOST, days) for days in (90, 10)]
        shutil.copytree(made[0], folder / "certificate")
        stack = Stack(folder / "state", four_ports())
        first = {
            **stack.environment,
            "SAFEROUTE_DATABASE_HOSTS": f"127.0.0.1:{stack.ports[0]}",
            "SAFEROUTE_ANALYST_ADDRESS": f"127.0.0.1:{stack.ports[0]}",
            "SAFEROUTE_REDIS_HOSTS": f"127.0.0.1:{stack.redis_ports[0]}",
            "SAFEROUTE_SMTP_URL": stand_ins.settings["SAFEROUTE_SMTP_URL"],
            "SAFEROUTE_MAIL_FROM": "alerts@saferoute.example",
        }
        environment = {
            "SAFEROUTE_OWN_MONITORING": "true",
            "SAFEROUTE_ENV_FILE": first["SAFEROUTE_ENV_FILE"],
            "SSL_CERT_FILE": str(made[0] / "fullchain.pem"),
        }
        server, foreground = Server(stack, folder, environment), None
        try:
            Server(stack, folder, first | environment).run(
                *("stack", "up", "--public", f"https://{HOST}:{free_port()}"),
                *("--certificate", folder / "certificate", "--backup-to", folder / "disk/backups"),
                *("--osm", write_map(folder / "gridtown.osm.pbf", GRID)),
            )
            server.run("cities", "set", "gridtown", "--emergency-number", "112")
            # Run it as a container does. It is a problem if nothing starts it after a reboot.
            server.run("stack", "down")
            foreground = start_saferoute("run", "all", **environment)
            yield server
        finally:
            if foreground:
                os.kill(foreground.pid, signal.SIGTERM)
                foreground.wait()
            server.run("stack", "clean", "--yes")


@pytest.fixture
def server(running: Server) -> Server:
    """The server, once it has recovered from the previous fault."""
    running.expect()
    return running


def test_a_healthy_server_with_e_mail_only_exits_with_0(server: Server) -> None:
    def passed() -> CompletedProcess[str] | None:
        done = saferoute("check", **server.environment)
        return done if "the last test alarm arrived" in done.stdout else None

    done = wait_for(passed, "a passed self-test", WITHIN_S, pause_s=5)
    print(done.stdout)
    assert done.returncode == 0


def test_a_full_redis(server: Server) -> None:
    with server.stack.redis(1) as redis:
        limit = redis.config_get("maxmemory")["maxmemory"]
        redis.config_set("maxmemory", "8mb")
        try:
            with pytest.raises(Exception, match="maxmemory"):  # noqa: PT012
                for _ in range(1000):
                    redis.rpush("filling", os.urandom(20_000))
            server.expect("Redis memory: ", "Nobody can sign in")
        finally:
            redis.delete("filling")
            redis.config_set("maxmemory", limit)


def test_a_wrong_mail_port(server: Server) -> None:
    address = f"127.0.0.1:{free_port()}"
    server.expect("e-mail: ", address, "SAFEROUTE_SMTP_URL", SAFEROUTE_SMTP_URL=f"smtp://{address}")


def test_a_full_backup_disk(server: Server) -> None:
    filling = server.folder / "disk/filling"
    filling.write_bytes(bytes(shutil.disk_usage(filling.parent).free - 1_000_000))
    try:
        server.expect("backups: ", "will not fit")
    finally:
        filling.unlink()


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
        server.expect(
            "availability: these programs are down: worker-alarm-1, worker-default, worker-bulk"
        )
        # The queue shows it too, which an installation without our supervisord depends on.
        server.expect("workers: ", "queue alarm")


def test_a_stopped_beat(server: Server) -> None:
    with server.stopped("worker-beat"):
        server.expect("availability: these programs are down: worker-beat")
        # The self-test shows it too, as it would if beat were frozen.
        server.expect("self-test: ", "worker-beat")


def test_a_dead_gateway(server: Server) -> None:
    with server.stopped("gateway"):
        server.expect("public address: ", "does not answer")
        server.expect("availability: these programs are down: gateway")


@pytest.mark.parametrize("name", ["api-2", "routing"])
def test_a_frozen_process(server: Server, name: str) -> None:
    with server.frozen(name):
        server.expect(f"availability: running, but not ready: {name}")


def test_a_frozen_redis(server: Server) -> None:
    with server.frozen("redis"):
        begun = time.monotonic()
        done = saferoute("status", **server.environment)
        assert time.monotonic() - begun < 20
        assert done.returncode == 1
        server.expect("Redis: 127.0.0.1:", "did not respond")


def test_up_replaces_a_frozen_beat(server: Server) -> None:
    supervisor = Supervisor(server.stack.folder)
    pid = supervisor.process("worker-beat").pid
    os.kill(pid, signal.SIGSTOP)
    server.run("stack", "up")
    assert supervisor.process("worker-beat").pid != pid


def test_a_restart_that_was_put_off_is_a_warning(server: Server) -> None:
    change = "alter system set max_files_per_process = 999"
    server.run("psql", "-U", "postgres", "-c", change, "-c", "select pg_reload_conf()")
    assert "max_files_per_process" in saferoute("check", "--json", **server.environment).stdout


def test_prometheus_gets_the_results_from_beat(server: Server) -> None:
    url = f"http://127.0.0.1:{server.stack.admin_port + 4}/metrics"
    wanted = ('saferoute_check_state{subject="e-mail"} 0', 'saferoute_check_state{subject="SMS"} 1')

    def has_results() -> bool:
        page = httpx.get(url).text
        return all(line in page for line in wanted)

    wait_for(has_results, "the results in /metrics", WITHIN_S, pause_s=2)
