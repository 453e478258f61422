"""Start-up code shared by the API and the live gateway."""

import contextlib
import resource
import socket
import sys
from collections.abc import Iterator
from typing import Literal

import uvicorn
from starlette.types import ASGIApp

from common.settings import Settings


class AdminServer(uvicorn.Server):
    """The server on the admin port. It leaves signal handling to the public server."""

    def __init__(self, application: ASGIApp, settings: Settings) -> None:
        super().__init__(
            uvicorn.Config(
                application,
                host=settings.admin_host,
                port=settings.admin_port,
                http="httptools",
                ws="none",
                lifespan="off",
                log_config=None,
                access_log=False,
                server_header=False,
                proxy_headers=False,
                timeout_graceful_shutdown=1,
            )
        )

    @contextlib.contextmanager
    def capture_signals(self) -> Iterator[None]:
        """Install no signal handlers: the public server's handlers stop both servers."""
        yield


def allow_files(connections: int) -> None:
    """Raise the open-file limit to twice the number of connections, if the hard limit allows."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    wanted = 2 * connections
    if soft != resource.RLIM_INFINITY and soft < wanted:
        resource.setrlimit(resource.RLIMIT_NOFILE, (min(wanted, hard), hard))


def check_ports(settings: Settings, program: Literal["api", "live"]) -> None:
    """Exit if the program cannot listen on its ports. uvicorn's own error names no port."""
    for name in (program, "admin"):
        host, port = getattr(settings, f"{name}_host"), getattr(settings, f"{name}_port")
        with socket.socket(socket.AF_INET6 if ":" in host else socket.AF_INET) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                probe.bind((host, port))
            except OSError as error:
                prefix = f"SAFEROUTE_{name.upper()}"
                print(
                    f"saferoute: Cannot listen on {host}:{port}: {error.strerror}. Stop the "
                    f"program that uses the port, or change {prefix}_HOST or {prefix}_PORT.",
                    file=sys.stderr,
                )
                raise SystemExit(3) from None  # uvicorn uses this code for a failed start.


def check_connections(settings: Settings) -> None:
    """Exit if the settings leave this process too few database connections."""
    if lack := settings.lack_of_connections:
        print(f"saferoute: {lack}", file=sys.stderr)
        raise SystemExit(2)
