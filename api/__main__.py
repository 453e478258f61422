"""`python -m api`: run an API process. `python -m api sos` runs the lane for alarms."""

import asyncio
import sys
from functools import partial

import uvicorn
import uvloop

from api.app import create_app
from api.backend import Backend
from api.catalogue.cache import Catalogue
from api.http.connection import Connection
from api.http.process import AdminServer, allow_files, check_connections, check_ports
from api.http.server import HttpServer
from api.http.traffic import Traffic
from api.monitoring.admin import Admin
from api.monitoring.sign_in import SignIn
from api.shared import alarm_lane
from api.shared.errors import RequestError
from api.streams.events import Events
from common.providers import providers_file
from common.security import tls
from common.settings import Settings, faults, settings
from common.system import heap, logs


def _refusal(catalogue: Catalogue, code: str) -> RequestError:
    """Return the error of this code, or a 503 error if the catalogue is not loaded yet."""
    try:
        return catalogue.contents.error(code)
    except RequestError as unknown:
        return unknown


async def _serve(known: Settings) -> None:
    allow_files(known.api_connections)
    backend = Backend(known, "sos" if isinstance(known, alarm_lane.LaneSettings) else "api")
    servers, catalogue, redis = backend.servers, backend.catalogue, backend.redis
    events = Events(backend.live, known.api_connections // 2)
    traffic = Traffic(partial(_refusal, catalogue), known.api_connections, events.end)
    identity = tls.identity(known)
    api = HttpServer(
        uvicorn.Config(
            create_app(known, backend, events),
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
        traffic,
        known.drain_s,
    )
    sign_in = SignIn(known, backend.signing, redis, servers)
    health = Admin(servers, catalogue, redis, traffic, backend.route_engine, sign_in)
    admin = AdminServer(health.application(), known)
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
    faults.log(providers_file.all_faults(known))
    if sys.argv[1:] == ["sos"]:
        known = alarm_lane.LaneSettings.model_construct(known.model_fields_set, **dict(known))
        alarm_lane.raise_own_priority()
    check_connections(known)
    tls.check(known)
    check_ports(known, "api")
    uvloop.run(_serve(known))


if __name__ == "__main__":
    main()
