"""A running public server with one database, one Redis, and its backups on a small disk.

Its domain is this machine's own name, and its only provider is a stand-in mail server.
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

import pytest

from ops.servers.supervision import Supervisor
from tests.fixtures.stand_ins import StandIns
from tests.support.certificates import write_certificate
from tests.support.command import saferoute, start_saferoute
from tests.support.ports import free_port
from tests.support.small_map import GRID, write_map
from tests.support.stack import Stack, four_ports
from tests.support.waiting import wait_for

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


@pytest.fixture(scope="package")
def running() -> Iterator[Server]:
    if os.geteuid() != 0:
        pytest.skip("mounting the backup disk needs root")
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
