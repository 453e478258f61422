"""`python -m routing`: run the route engine for the API processes of this host.

One engine serves all API processes, over a Unix socket whose latency is small compared with a
search. If each API process had its own engine, each would hold a copy of the street networks. Each
would also stall its requests whenever it recomputed the costs of the streets.
"""

import asyncio
import logging
import signal

import psycopg
import uvloop
from prometheus_client import Gauge, start_http_server

from common import logs, processor
from common.settings import Settings, settings
from routing import reader, server
from routing.engine import Engine

_POLL_INTERVAL = 1.0
"""Seconds between queries that ask the standby database whether a street network has changed."""

logger = logging.getLogger("saferoute.routing")


class Keeper:
    """Keeps the engine's street networks in sync with the standby database."""

    def __init__(self, known: Settings, engine: Engine) -> None:
        """Store the connection settings. The database connection is opened on first use."""
        self._conninfo = known.conninfo(
            "authenticator", known.authenticator_password, primary=False
        )
        self._engine = engine
        self._connection: psycopg.Connection | None = None

    async def keep(self) -> None:
        """Poll the database for changes forever. During an outage, the engine keeps using the
        networks that it has already loaded.
        """
        has_failed = False
        while True:
            try:
                await self.follow()
                has_failed = False
            # Catch every error and keep polling. If this loop ended, the engine would never load a
            # changed network again.
            except Exception as error:
                if not has_failed:  # log once per outage
                    logger.warning(
                        "[routing.load_failed] Could not load streets from PostgreSQL (%s). Will "
                        "retry. The cities that are already loaded still work.",
                        type(error).__name__,
                    )
                has_failed = True
                self._close()
            await asyncio.sleep(_POLL_INTERVAL)

    async def follow(self) -> None:
        """Load each new or changed network in a thread and give it to the engine. Remove the
        networks of cities that no longer exist.
        """
        found = await asyncio.to_thread(self._versions)
        known = self._engine.versions
        for city_id in known.keys() - found.keys():
            self._engine.remove(city_id)
        for city_id, version in found.items():
            if known.get(city_id) == version:
                continue
            earlier = self._engine.get(city_id)
            network = await asyncio.to_thread(reader.read, self._connect(), city_id, earlier)
            if network is not None:
                self._engine.put(network)
                logger.info(
                    "[routing.city_loaded] Loaded city %s, with %s street segments.",
                    city_id,
                    len(network.edge_ids),
                )

    def _versions(self) -> dict[int, str]:
        return reader.versions(self._connect())

    def _connect(self) -> psycopg.Connection:
        if self._connection is None:
            self._connection = psycopg.connect(
                self._conninfo,
                autocommit=True,
                application_name="saferoute-routing",
                # Raise the timeout, because loading a large city can take longer than the role's
                # usual 15 s.
                options="-c statement_timeout=5min",
            )
        return self._connection

    def _close(self) -> None:
        if self._connection is not None:
            self._connection.close()
        self._connection = None


def _register_gauges(engine: Engine, limit: int) -> None:
    gauges = {
        "saferoute_routing_networks": (
            "Cities that can be searched.",
            lambda: len(engine.versions),
        ),
        "saferoute_routing_cost_sets": (
            "Costs in memory: one set for each city, hour, aversion and what is closed.",
            lambda: engine.sets,
        ),
        "saferoute_routing_portable": (
            "1 if this processor cannot run RoutingKit, so that SciPy searches.",
            lambda: processor.missing_feature() is not None,
        ),
        "saferoute_routing_cost_bytes": ("Memory that they take.", lambda: engine.size),
        "saferoute_routing_cost_bytes_limit": ("Memory that they may take.", lambda: limit),
    }
    for name, (meaning, value) in gauges.items():
        Gauge(name, meaning).set_function(value)


async def _serve(known: Settings) -> None:
    memory = known.routing_memory_mb * 2**20
    engine = Engine(memory)
    _register_gauges(engine, memory)
    stopped = asyncio.Event()
    loop = asyncio.get_running_loop()
    for sign in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(sign, stopped.set)
    listening = await server.listen(engine, known.route_engine)
    start_http_server(known.admin_port, known.admin_host)
    keeping = asyncio.create_task(Keeper(known, engine).keep())
    await stopped.wait()
    keeping.cancel()
    listening.close()


def main() -> None:
    """Serve on the configured socket until SIGTERM or SIGINT."""
    logs.configure()
    if notice := processor.notice():
        logger.warning("[routing.slow_processor] %s", notice)
    uvloop.run(_serve(settings()))


if __name__ == "__main__":
    main()
