"""Child processes of a benchmark: control them by lines of text, and read their resource use."""

import json
import os
import re
import resource
import signal
import socket
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import psutil

from common.system.paths import REPOSITORY
from ops.servers.waiting import wait

PYTHON = (sys.executable, "-m")
SAFEROUTE = (sys.executable, "-c", "from ops.command import main; main()")


@dataclass(frozen=True)
class Cores:
    """The CPU cores assigned to the service, the load generator and PostgreSQL.

    On a machine with only two cores, the load generator and PostgreSQL share one.
    """

    service: set[int]
    load: set[int]
    database: set[int]


@contextmanager
def divided_cores() -> Iterator[Cores]:
    """Divide up the cores. Servers that are started in the block inherit those of PostgreSQL."""
    mine = sorted(os.sched_getaffinity(0))
    assert len(mine) >= 2, "the measurement needs two cores"
    cores = Cores({mine[0]}, {mine[1]}, set(mine[2:] or mine[1:]))
    os.sched_setaffinity(0, cores.database)
    try:
        yield cores
    finally:
        os.sched_setaffinity(0, mine)


class Process(subprocess.Popen[str]):
    """A child process that talks through standard input and output. `with` kills it at the end."""

    def __init__(
        self,
        command: Sequence[str | Path],
        environment: Mapping[str, str] | None = None,
        cores: set[int] | None = None,
        **streams: int,
    ) -> None:
        super().__init__(
            command,
            cwd=REPOSITORY,
            env={**os.environ, **(environment or {})},
            text=True,
            preexec_fn=(lambda: os.sched_setaffinity(0, cores)) if cores else None,
            **{"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, **streams},
        )

    def __exit__(self, *error: Any) -> None:
        self.kill()
        super().__exit__(*error)

    def tell(self, order: Any) -> None:
        """Send a line. Anything but a string is encoded as JSON."""
        assert self.stdin is not None
        self.stdin.write((order if isinstance(order, str) else json.dumps(order)) + "\n")
        self.stdin.flush()

    def hear(self) -> str:
        """Return the next line of output."""
        assert self.stdout is not None
        line = self.stdout.readline()
        assert line, f"{self.args!r} has ended"
        return line.strip()

    def expect(self, line: str) -> None:
        """Read the next line of output, and assert that it equals `line`."""
        heard = self.hear()
        assert heard == line, f"{self.args!r} said {heard}"

    def cpu(self) -> float:
        """Return the user and system CPU seconds that the process has used."""
        return cpu_seconds(self.pid)

    def memory(self) -> int:
        """Return the process's resident memory in bytes."""
        return int(psutil.Process(self.pid).memory_info().rss)

    def result(self) -> Any:
        """Close the process's input, and return its remaining output, parsed as JSON."""
        return json.loads(self.communicate()[0])


class Service(Process):
    """A server process that accepts connections on `port`."""

    port: int


@contextmanager
def service(
    command: Sequence[str | Path], settings: Mapping[str, str], port: int, cores: set[int] | None
) -> Iterator[Service]:
    """Run a server until the block ends. The block begins once the server listens on `port`."""

    def listens() -> bool:
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", port)) == 0

    with Service(command, settings, cores, stdout=subprocess.DEVNULL) as process:
        process.port = port
        wait(listens, 60, f"{command} did not start", lambda: process.poll() is not None)
        yield process


@contextmanager
def started(*processes: Process) -> Iterator[tuple[Process, ...]]:
    """Kill the processes when the block ends."""
    with ExitStack() as stack:
        yield tuple(map(stack.enter_context, processes))


def cpu_seconds(pid: int) -> float:
    """Return the user and system time of a process so far."""
    return float(sum(psutil.Process(pid).cpu_times()[:2]))


def exact_cpu_seconds(pid: int) -> float:
    """Return the CPU time of a process's threads from schedstat, which is finer than 10 ms."""
    threads = Path(f"/proc/{pid}/task").iterdir()
    return sum(int((each / "schedstat").read_text().split()[0]) for each in threads) / 1e9


def megabytes(process: int | str, field: str) -> float:
    """Return a field of /proc/PID/status, or 0 if the process has ended."""
    try:
        found = re.search(rf"{field}:\s*(\d+)", Path(f"/proc/{process}/status").read_text())
    except OSError:
        return 0
    return int(found[1]) / 1000 if found else 0


def saferoute(environment: Mapping[str, str], *words: str | Path) -> str:
    """Run `saferoute` with these further variables, and return its standard output."""
    return subprocess.check_output(
        [*SAFEROUTE, *words], env={**os.environ, **environment}, text=True
    )


def interrupt_on_sigterm() -> None:
    """Treat SIGTERM like Ctrl-C, so that the clean-up code stops the servers."""
    signal.signal(signal.SIGINT, signal.default_int_handler)  # A background job ignores SIGINT.
    signal.signal(signal.SIGTERM, lambda *_: signal.raise_signal(signal.SIGINT))


def allow_open_files() -> None:
    """Raise the limit on open files to its maximum, for child processes too."""
    _, most = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))


@contextmanager
def temporary_folder() -> Iterator[Path]:
    """Yield a folder that the system users of PostgreSQL and Redis can enter too."""
    with tempfile.TemporaryDirectory(prefix="saferoute-bench-") as folder:
        Path(folder).chmod(0o755)
        yield Path(folder)
