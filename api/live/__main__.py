"""`python -m api.live`: serve watchers until stopped."""

import asyncio
import signal

import uvloop

from api.http.process import AdminServer, allow_files, check_connections, check_ports
from api.live.gateway import Gateway
from api.monitoring.admin import Admin
from common.security import tls
from common.settings import Settings, faults, settings
from common.system import logs


async def _serve(known: Settings) -> None:
    allow_files(known.live_connections)
    gateway = Gateway(known)
    backend = gateway.backend
    routes = Admin(backend.servers, backend.catalogue, backend.redis, gateway, backend.route_engine)
    admin = AdminServer(routes.application(), known)
    stopped = asyncio.Event()
    loop = asyncio.get_running_loop()
    for sign in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(sign, stopped.set)
    watched = asyncio.create_task(admin.serve(sockets=[admin.config.bind_socket()]))
    await gateway.open()
    scheme = "wss" if known.tls_certificate else "ws"
    print(f"listening on {scheme}://{known.live_host}:{known.live_port}", flush=True)
    await stopped.wait()
    await gateway.close()
    admin.should_exit = True
    await watched


def main() -> None:
    """Run the gateway on the configured addresses."""
    logs.configure()
    known = settings()
    faults.log(known.faults)
    check_connections(known)
    tls.check(known)
    check_ports(known, "live")
    uvloop.run(_serve(known))


if __name__ == "__main__":
    main()
