"""`python -m api`: run an API process. `python -m api sos` runs the lane for alarms."""

import asyncio
import sys

import uvicorn
import uvloop
from starlette.types import ASGIApp

from api.app import Application
from api.http.connection import Connection
from api.http.process import AdminServer, allow_files, check_connections, check_ports
from api.http.server import HttpServer
from api.shared import alarm_lane
from common.providers import providers_file
from common.security import tls
from common.settings import Settings, settings
from common.system import heap, logs


def _traced(application: Application, otlp_endpoint: str | None) -> ASGIApp:
    """Wrap the application in OpenTelemetry tracing if a collector is configured."""
    if otlp_endpoint is None:
        return application
    from api.monitoring.telemetry import Traced

    return Traced(application, application.servers, otlp_endpoint)


async def _serve(known: Settings) -> None:
    allow_files(known.api_connections)
    application = Application(known)
    identity = tls.identity(known)
    api = HttpServer(
        uvicorn.Config(
            _traced(application, known.otlp_endpoint),
            host=known.api_host,
            port=known.api_port,
            http=Connection,
            ws="none",
            lifespan="on",
            log_config=None,
            # No access log: it would record query strings, which contain people's positions.
            access_log=False,
            server_header=False,
            proxy_headers=bool(known.trusted_proxies),
            forwarded_allow_ips=known.trusted_proxies,
            ssl_context_factory=None if identity is None else lambda *_: identity,
        ),
        application.traffic,
        known.drain_s,
    )
    admin = AdminServer(application.admin, known)
    # Bind both ports first, so that the process exits at once if one is in use.
    sockets = [server.config.bind_socket() for server in (api, admin)]
    watched = asyncio.create_task(admin.serve(sockets=sockets[1:]))
    await api.serve(sockets=sockets[:1])
    admin.should_exit = True
    await watched


def main() -> None:
    """Check the settings and run the server."""
    logs.configure()
    heap.keep_no_large_blocks()  # Hashing a password takes a block of 19 MiB.
    known = settings()
    if sys.argv[1:] == ["sos"]:
        known = alarm_lane.LaneSettings.model_construct(known.model_fields_set, **dict(known))
        alarm_lane.raise_own_priority()
    check_connections(known)
    tls.check(known)
    providers_file.check(known)
    check_ports(known, "api")
    uvloop.run(_serve(known))


if __name__ == "__main__":
    main()
