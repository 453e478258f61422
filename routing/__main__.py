"""`python -m routing`: run the route engine for the API processes of this host.

One engine serves all API processes, over a Unix socket whose latency is small compared with a
search. If each API process had its own engine, each would hold a copy of the street networks.

This process is the server. Its child, the keeper, loads the data and forks the searchers.
"""

import asyncio
import logging
import mmap
import os
import signal
import socket
import sys
from ctypes import c_int, sizeof

import uvloop
from prometheus_client import Gauge, start_http_server

from common.graphs import processor
from common.heartbeat import Heartbeat
from common.settings import Settings, faults, settings
from common.system import logs
from routing.backoff import Backoff
from routing.heartbeat import Reporter
from routing.keeper import Keeper
from routing.searchers import fork
from routing.server import Server

logger = logging.getLogger("saferoute.routing")


async def _serve(known: Settings, keeper: socket.socket) -> bool:
    """Serve until a signal arrives or the keeper ends. Return whether it was a signal."""
    server = Server()
    listening = await server.listen(known.route_engine)
    metrics, thread = start_http_server(known.admin_port, known.admin_host)
    reporter = Reporter(known)
    heartbeat = Heartbeat(reporter.send)
    heartbeat.start()
    following = asyncio.create_task(server.follow(keeper))
    for sign in (signal.SIGTERM, signal.SIGINT):
        asyncio.get_running_loop().add_signal_handler(sign, following.cancel)
    try:
        await following
    except asyncio.CancelledError:
        return True
    finally:
        listening.close()
        server.close()
        keeper.shutdown(socket.SHUT_RDWR)  # This wakes the thread that reads from it.
        await heartbeat.stop(on_purpose=following.cancelled())
        await reporter.close()
    # The next keeper is forked from this process, which must have no other threads by then.
    metrics.shutdown()
    metrics.server_close()
    thread.join()
    return False


def _run(known: Settings, busy_with: c_int, crashes: Backoff) -> bool:
    """Fork a keeper, and serve until a signal arrives or it ends. Return True for a signal."""
    to_keeper, to_server = socket.socketpair(type=socket.SOCK_SEQPACKET)

    def keep() -> None:
        to_keeper.close()
        # A supervisor may signal all processes at once. The others end when the server does.
        for sign in (signal.SIGTERM, signal.SIGINT):
            signal.signal(sign, signal.SIG_IGN)
        Keeper(known, to_server, busy_with, crashes).keep()

    with to_server:
        keeper = fork(keep)
    try:
        return uvloop.run(_serve(known, to_keeper))
    finally:
        os.kill(keeper, signal.SIGKILL)
        os.waitpid(keeper, 0)
        to_keeper.close()


def main() -> None:
    """Serve on the configured socket until SIGTERM or SIGINT."""
    logs.configure()
    faults.log(settings().faults)
    if notice := processor.notice():
        logger.warning("[routing.slow_processor] %s", notice)
    Gauge(
        "saferoute_routing_portable",
        "1 if this processor cannot run RoutingKit, so that SciPy searches.",
    ).set(processor.missing_feature() is not None)
    busy_with = c_int.from_buffer(mmap.mmap(-1, sizeof(c_int)))
    # After each crash, all other cities must be loaded again, so these retries soon become rare.
    crashes = Backoff(factor=6, longest_s=6 * 3600)
    while not _run(settings(), busy_with, crashes):
        city_id, busy_with.value = busy_with.value, 0
        if not city_id:
            logger.error(
                "[routing.keeper_died] The process that loads the streets has died, so the route "
                "engine exits to be restarted. If this recurs, check the machine's free memory."
            )
            sys.exit(1)
        logger.error(
            "[routing.city_crashed] The process that loads the streets died while it worked on "
            "city %s. The engine goes on without that city for %s s. Check the free memory.",
            city_id,
            crashes.postpone(city_id),
        )


if __name__ == "__main__":
    main()
