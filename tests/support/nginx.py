"""The tests' gateway: a real nginx on a free port, in its own folder."""

import os
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from ops.servers import nginx as gateway
from ops.servers.nginx import Gateway
from tests.support.logs import records
from tests.support.ports import free_port
from tests.support.waiting import MAX_WAIT_S, wait_for


class Front:
    """A running nginx."""

    def __init__(self, gateway: Gateway, process: subprocess.Popen[bytes]) -> None:
        self.gateway = gateway
        self.process = process
        scheme = "https" if gateway.certificate else "http"
        self.url = f"{scheme}://127.0.0.1:{gateway.port}"

    @property
    def workers(self) -> list[int]:
        """Return the process ids of nginx's workers."""
        children = Path(f"/proc/{self.process.pid}/task/{self.process.pid}/children")
        return [int(pid) for pid in children.read_text().split()]

    @property
    def log(self) -> list[dict[str, Any]]:
        """The access log so far."""
        return records(self.gateway.access_log)

    def logged(self, request_id: str) -> dict[str, Any]:
        """Wait for a request's log line, which nginx writes after it has sent the response."""
        found = wait_for(
            lambda: [line for line in self.log if line["request_id"] == request_id],
            f"a line of {request_id}",
            pause_s=0.01,
        )
        return found[-1]

    def errors(self) -> str:
        return (self.gateway.data / "errors.log").read_text()


@contextmanager
def running_gateway(
    api: Iterable[int],
    live: Iterable[int] = (1,),
    text: Callable[[Gateway], str] | None = None,
    **settings: Any,
) -> Iterator[Front]:
    """Run nginx in front of these API and live gateway ports until the `with` block ends.

    If `text` is given, its return value replaces the generated nginx configuration. Keyword
    arguments set fields of `Gateway`.
    """
    with tempfile.TemporaryDirectory(prefix="saferoute-gateway-") as folder:
        Path(folder).chmod(0o755)
        known = Gateway(
            Path(folder) / "gateway",
            (f"127.0.0.1:{free_port()}",),
            tuple(f"127.0.0.1:{port}" for port in api),
            tuple(f"127.0.0.1:{port}" for port in live),
            **settings,
        )
        known.configure()
        if text is not None:
            known.configuration.write_text(text(known))
        as_user = gateway.user() if os.geteuid() == 0 else None
        with (known.data / "errors.log").open("w") as errors:
            process = subprocess.Popen(
                known.command,
                stderr=errors,
                cwd=known.data,
                user=as_user,
                group=as_user,
                extra_groups=[] if as_user else None,
            )
            try:
                _wait_for(known, process)
                yield Front(known, process)
            finally:
                process.terminate()
                process.wait()


def _wait_for(known: Gateway, process: subprocess.Popen[bytes]) -> None:
    deadline = time.monotonic() + MAX_WAIT_S
    while process.poll() is None and time.monotonic() < deadline:
        try:
            socket.create_connection(("127.0.0.1", known.port), timeout=MAX_WAIT_S).close()
        except ConnectionRefusedError:
            time.sleep(0.01)
        else:
            return
    raise AssertionError((known.data / "errors.log").read_text())
