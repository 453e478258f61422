"""The platform's own processes, which a test can kill and restart.

These are the API, live gateways, workers and beat. PostgreSQL and Redis must already be running.
"""

import base64
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import httpx

from common.system.paths import REPOSITORY
from tests.support.ports import free_port
from tests.support.redis_cluster import TestCluster

SECRET = "the-secret-of-the-tests-that-kill-0123456789"
VAPID_KEY = base64.urlsafe_b64encode(bytes(range(32))).decode().rstrip("=")


@dataclass
class Process:
    """One process of the platform, running or not."""

    name: str
    module: str
    words: Sequence[str]
    environment: Mapping[str, str]
    log: Path
    is_ready: Callable[[], bool] = lambda: True
    running: subprocess.Popen[bytes] | None = None

    def start(self) -> None:
        """Start the process without waiting for it."""
        with self.log.open("ab") as stream:
            self.running = subprocess.Popen(
                [sys.executable, "-m", self.module, *self.words],
                cwd=REPOSITORY,
                env=self.environment,
                stdin=subprocess.DEVNULL,
                stdout=stream,
                stderr=stream,
                # Start a new session and process group, so that `kill` can signal the process's
                # children too.
                start_new_session=True,
            )

    def wait(self, seconds: float = 30) -> None:
        """Wait until the process is ready."""
        deadline = time.monotonic() + seconds
        while not self.is_ready():
            assert self.running is not None
            assert self.running.poll() is None, f"{self.name}: {self.log.read_text()[-2000:]}"
            assert time.monotonic() < deadline, f"{self.name} did not become ready"
            time.sleep(0.02)

    def kill(self) -> None:
        """SIGKILL the process and its children, like a crash."""
        assert self.running is not None
        os.killpg(self.running.pid, signal.SIGKILL)
        self.running.wait()
        self.running = None

    def restart(self) -> None:
        """Restart the killed process and wait until it is ready."""
        self.start()
        self.wait()

    @property
    def pid(self) -> int:
        """The process id. The process must be running."""
        assert self.running is not None
        return self.running.pid


@dataclass
class Stack:
    """All processes by name: api-1, live-1, alarm-1, ..., beat."""

    environment: dict[str, str]
    folder: Path
    processes: dict[str, Process] = field(default_factory=dict)
    apis: list[str] = field(default_factory=list)
    """The URLs of the API processes."""
    gateways: list[str] = field(default_factory=list)
    """The URLs of the live gateways."""
    lane: str | None = None
    """The URL of the lane for alarms, if there is one."""

    def __getitem__(self, name: str) -> Process:
        return self.processes[name]

    def add_api(self) -> None:
        """Add an API process."""
        port = free_port()
        self.apis.append(f"http://127.0.0.1:{port}")
        self._add("api", "api", [], SAFEROUTE_API_PORT=str(port))

    def add_lane(self) -> None:
        """Add the lane for alarms, as sos-1."""
        port = free_port()
        self.lane = f"http://127.0.0.1:{port}"
        self._add("sos", "api", ["sos"], SAFEROUTE_API_PORT=str(port))

    def add_gateway(self) -> None:
        """Add a live gateway."""
        port = free_port()
        self.gateways.append(f"ws://127.0.0.1:{port}/live")
        self._add("live", "api.live", [], SAFEROUTE_LIVE_PORT=str(port))

    def add_worker(self, queue: str) -> None:
        """Add a Celery worker for this queue, or the Celery beat scheduler if `queue` is "beat"."""
        self._add(queue, "worker", [queue])

    def _add(self, kind: str, module: str, words: Sequence[str], **own: str) -> None:
        name = f"{kind}-{1 + sum(name.startswith(f'{kind}-') for name in self.processes)}"
        environment = {**self.environment, **own}
        is_ready: Callable[[], bool] = lambda: True  # noqa: E731
        if module != "worker":
            admin = environment["SAFEROUTE_ADMIN_PORT"] = str(free_port())
            is_ready = lambda: _is_ready(f"http://127.0.0.1:{admin}/ready")  # noqa: E731
        self.processes[name] = Process(
            name, module, words, environment, self.folder / f"{name}.log", is_ready
        )

    def start(self) -> None:
        """Start all processes, and wait until those that serve requests are ready."""
        for process in self.processes.values():
            process.start()
        for process in self.processes.values():
            process.wait()

    def end(self) -> None:
        """Kill all running processes."""
        for process in self.processes.values():
            if process.running is not None:
                process.kill()

    def logs(self) -> str:
        """Return the logs of all processes, for debugging."""
        return "".join(
            f"--- {name}\n{process.log.read_text()[-4000:]}"
            for name, process in self.processes.items()
            if process.log.exists()
        )


@contextmanager
def stack_on(
    servers: Sequence[int],
    database: str,
    password: str,
    redis: TestCluster,
    folder: Path,
    **settings: str,
) -> Iterator[Stack]:
    """Run two API processes, two live gateways, two alarm workers, one default worker and beat.

    `servers` are the ports of the PostgreSQL servers. Every database role must have `password` as
    its password.
    """
    stack = Stack(
        {
            "PATH": os.environ["PATH"],
            "SAFEROUTE_ENV_FILE": os.devnull,
            "SAFEROUTE_DATABASE_HOSTS": ",".join(f"127.0.0.1:{port}" for port in servers),
            "SAFEROUTE_DATABASE": database,
            "SAFEROUTE_DATABASE_CONNECTIONS": "60",
            "SAFEROUTE_API_PROCESSES": "4",
            "SAFEROUTE_AUTHENTICATOR_PASSWORD": password,
            "SAFEROUTE_WORKER_PASSWORD": password,
            "SAFEROUTE_JWT_SECRET": SECRET,
            "SAFEROUTE_DRAIN_S": "0",
            "SAFEROUTE_VAPID_PRIVATE_KEY": VAPID_KEY,
            "SAFEROUTE_VAPID_CONTACT": "mailto:ops@saferoute.example",
            # Messages to the provider stand-ins cost nothing, so the rate limit can be high.
            "SAFEROUTE_TWILIO_PER_SECOND": "1000",
            **redis.settings,
            **settings,
        },
        folder,
    )
    for _ in range(2):
        stack.add_api()
        stack.add_gateway()
        stack.add_worker("alarm")
    stack.add_worker("default")
    stack.add_worker("beat")
    try:
        stack.start()
        yield stack
    finally:
        stack.end()
        sys.stderr.write(stack.logs())


def _is_ready(url: str) -> bool:
    try:
        return httpx.get(url, timeout=1).status_code == 200
    except httpx.TransportError:
        return False
