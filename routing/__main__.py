"""`python -m routing`: run the route engine for the API processes of this host.

One engine serves all API processes, over a Unix socket whose latency is small compared with a
search. If each API process had its own engine, each would hold a copy of the street networks.

This process is the server. Its child, the keeper, loads the data and forks the searchers.
"""

import asyncio
import logging
import os
import signal
import socket
import sys

import uvloop
from prometheus_client import Gauge, start_http_server

from common.graphs import processor
from common.settings import Settings, settings
from common.system import logs
from routing.keeper import Keeper
from routing.searchers import fork
from routing.server import Server

logger = logging.getLogger("saferoute.routing")


async def _serve(known: Settings, keeper: socket.socket) -> bool:
    """Serve until a signal arrives or the keeper ends. Return whether it was a signal."""
    Gauge(
        "saferoute_routing_portable",
        "1 if this processor cannot run RoutingKit, so that SciPy searches.",
    ).set(processor.missing_feature() is not None)
    server = Server()
    listening = await server.listen(known.route_engine)
    start_http_server(known.admin_port, known.admin_host)
    following = asyncio.create_task(server.follow(keeper))
    for sign in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(sign, following.cancel)
    try:
        await following
    except asyncio.CancelledError:
        return True
    finally:
        listening.close()
        keeper.shutdown(socket.SHUT_RDWR)  # This wakes the thread that reads from it.
    return False


def main() -> None:
    """Serve on the configured socket until SIGTERM or SIGINT."""
    logs.configure()
    if notice := processor.notice():
        logger.warning("[routing.slow_processor] %s", notice)
    known = settings()
    to_keeper, to_server = socket.socketpair(type=socket.SOCK_SEQPACKET)

    def keep() -> None:
        to_keeper.close()
        # A supervisor may signal all processes at once. The others end when the server does.
        for sign in (signal.SIGTERM, signal.SIGINT):
            signal.signal(sign, signal.SIG_IGN)
        Keeper(known, to_server).keep()

    with to_server:
        keeper = fork(keep)
    try:
        was_stopped = uvloop.run(_serve(known, to_keeper))
    finally:
        os.kill(keeper, signal.SIGKILL)
        os.waitpid(keeper, 0)
    if not was_stopped:
        logger.error(
            "[routing.keeper_died] The process that loads the streets has died, so the route "
            "engine exits to be restarted. If this recurs, check the machine's free memory."
        )
        sys.exit(1)


if __name__ == "__main__":
    main()
