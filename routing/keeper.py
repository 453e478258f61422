"""The process that loads networks and computes cost sets.

A thread would not do, because RoutingKit holds the GIL. Its objects cannot be sent to another
process either. So after each change the keeper forks new searchers, and hands their sockets to the
server. Until then, the previous searchers answer from the previous data.
"""

import logging
import os
import select
import socket
import time
from contextlib import ExitStack, suppress
from functools import partial

import orjson
import psycopg

from common.settings import Settings, sessions
from common.system import heap
from common.system.memory import total_memory
from routing import reader, searchers
from routing.cost_sets import Key
from routing.engine import Engine

_POLL_INTERVAL = 1.0
"""Seconds between queries that ask the standby database whether a street network has changed."""

logger = logging.getLogger("saferoute.routing")


class Keeper:
    """Keeps the searchers in sync with the standby database and the clock."""

    def __init__(self, known: Settings, server: socket.socket) -> None:
        """Store the connection settings. The database connection is opened on first use."""
        self._conninfo = known.conninfo(
            "authenticator", known.authenticator_password, primary=False
        )
        self._connection: psycopg.Connection | None = None
        self._server = server
        megabytes = known.routing_memory_mb
        self._engine = Engine(megabytes * 2**20 if megabytes else total_memory() // 8)
        self._engine.on_miss = self._report_miss
        self._misses, self._reports = socket.socketpair(type=socket.SOCK_SEQPACKET)
        self._searchers: list[int] = []
        self._is_published = True
        self._next_poll = 0.0

    def keep(self) -> None:
        """Poll the database until the server ends. During an outage, the loaded networks stay."""
        has_failed = False
        while self._count_misses():
            try:
                self._reap()
                if not self._is_published:
                    self._publish()
                self._follow()
                has_failed = False
            # Catch every error and keep polling. If this loop ended, the engine would restart, and
            # lose the networks that it has.
            except Exception as error:
                if not has_failed:  # log once per outage
                    logger.warning(
                        "[routing.load_failed] Could not load streets from PostgreSQL (%s). Will "
                        "retry. The cities that are already loaded still work.",
                        type(error).__name__,
                    )
                has_failed = True
                if self._connection is not None:
                    self._connection.close()
                self._connection = None
            self._next_poll = time.monotonic() + _POLL_INTERVAL

    def _follow(self) -> None:
        """Load new and changed networks, remove deleted ones, and prepare the expected costs."""
        found, known = reader.versions(self._connect()), self._engine.versions
        for city_id in known.keys() - found.keys():
            self._engine.remove(city_id)
            self._is_published = False
        self._prepare()  # Do this first, so that a city that fails to load cannot prevent it.
        for city_id, version in found.items():
            if known.get(city_id) != version:
                self._load(city_id, version)

    def _load(self, city_id: int, version: str) -> None:
        earlier = self._engine.get(city_id)
        # Ask before reading, so that later searchers inherit the time limit if reading fails.
        is_served = earlier is not None and self._engine.is_usable(earlier, version)
        network = reader.read(self._connect(), city_id, earlier)
        del earlier  # Otherwise the new searchers would keep it in memory.
        if network is None:
            return
        self._engine.put(network)
        heap.trim()
        self._is_published = False
        if not is_served:
            self._publish()  # Even without cost sets, the engine is faster than PostgreSQL.
        self._prepare()
        logger.info(
            "[routing.city_loaded] Loaded city %s, with %s street segments.",
            city_id,
            len(network.edge_ids),
        )

    def _prepare(self) -> None:
        """Compute the missing cost sets of this hour, or else of the next, and publish all changes.

        The next hour waits for another poll. By then, this hour's sets are in use, and the previous
        searchers have released their memory.
        """
        current, coming = reader.expected_costs(self._connect())
        missing = self._engine.costs.pin(current + coming)
        for key in [key for key in missing if key in current] or missing:
            self._engine.costs.prepare(key)
            self._is_published = False
        if not self._is_published:
            self._publish()

    def _count_misses(self) -> bool:
        """Read the searchers' reports until a poll is due. Return False if the server has ended."""
        while (seconds := self._next_poll - time.monotonic()) > 0:
            readable, _, _ = select.select([self._server, self._misses], [], [], seconds)
            if self._server in readable:
                return False
            if readable:
                key, links = orjson.loads(self._misses.recv(4096))
                if self._engine.costs.count_miss(Key(**key), links):
                    self._is_published = False
        return True

    def _report_miss(self, key: Key, links: int) -> None:
        """Report a miss from a searcher to the keeper. If the keeper is busy, drop the report."""
        with suppress(OSError):
            self._reports.send(orjson.dumps([key, links]), socket.MSG_DONTWAIT)

    def _publish(self) -> None:
        """Fork a searcher for each lane, and wait until the server uses them."""
        costs = self._engine.costs
        figures = {
            "networks": len(self._engine.versions),
            "cost_sets": len(costs.ready),
            "cost_bytes": costs.size,
            "cost_bytes_limit": costs.limit,
        }
        self._searchers = []
        heap.trim()  # The searchers would otherwise inherit the freed pages, and keep them.
        with ExitStack() as opened:
            lines: list[int] = []
            for links in searchers.LANES:
                for_server, line = socket.socketpair()
                lines.append(opened.enter_context(for_server).fileno())
                with line:
                    search = partial(self._search, line, links, lines)
                    self._searchers.append(searchers.fork(search))
            socket.send_fds(self._server, [orjson.dumps([self._searchers, figures])], lines)
        self._server.recv(1)
        self._is_published = True

    def _search(self, line: socket.socket, links: float, inherited: list[int]) -> None:
        """Run a searcher. It closes the inherited sockets, or their peers would never see EOF."""
        if self._connection is not None:
            os.close(self._connection.fileno())
        for descriptor in (*inherited, self._server.fileno()):
            os.close(descriptor)
        searchers.serve(self._engine, line, links)

    def _reap(self) -> None:
        """Collect the searchers that have ended, and notice if one of them was still needed."""
        with suppress(ChildProcessError):
            while pid := os.waitpid(-1, os.WNOHANG)[0]:
                if pid in self._searchers:
                    logger.warning(
                        "[routing.searcher_died] A search process of the route engine has died, "
                        "and is replaced. If this recurs, check the machine's free memory."
                    )
                    self._is_published = False

    def _connect(self) -> psycopg.Connection:
        if self._connection is None:
            self._connection = psycopg.connect(
                self._conninfo,
                autocommit=True,
                application_name="saferoute-routing",
                # Raise the timeout, because loading a large city can take longer than the role's
                # usual 15 s.
                options=sessions.options(statement_timeout="5min"),
            )
        return self._connection
