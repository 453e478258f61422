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
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from ctypes import c_int
from functools import partial

import orjson
import psycopg

from common.settings import Settings, sessions
from common.system import heap
from common.system.memory import total_memory
from routing import reader, searchers
from routing.backoff import Backoff
from routing.cost_sets import Key
from routing.engine import Engine

_POLL_INTERVAL = 1.0
"""Seconds between queries that ask the standby database whether a street network has changed."""
_LONGEST_REPORT = 65_536
"""In bytes. The report of a miss grows with the number of different hours of lamps."""

logger = logging.getLogger("saferoute.routing")


class Keeper:
    """Keeps the searchers in sync with the standby database and the clock."""

    def __init__(
        self, known: Settings, server: socket.socket, busy_with: c_int, crashes: Backoff
    ) -> None:
        """Store the connection settings. The database connection is opened on first use.

        `busy_with` is shared with the server, which reads from it the city that has killed this
        process. `crashes` has the cities that killed earlier keepers.
        """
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
        self._is_published = not crashes.retries
        self._next_poll = 0.0
        self._busy_with = busy_with
        self._loads, self._costs = Backoff(retries=dict(crashes.retries)), Backoff()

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
        for city_id in self._loads.retries.keys() - found.keys():
            self._forget_failure(city_id)
        changed = [city_id for city_id in found if known.get(city_id) != found[city_id]]
        try:
            self._prepare()  # Do this first, so that a city that loads slowly cannot delay it.
        finally:  # A city can be searched without prepared costs.
            for city_id in sorted(changed, key=lambda each: (each in self._loads.retries, each)):
                if self._loads.is_due(city_id):
                    self._load(city_id, found[city_id])

    def _load(self, city_id: int, version: str) -> None:
        earlier = self._engine.get(city_id)
        # Ask before reading, so that later searchers inherit the time limit if reading fails.
        is_served = earlier is not None and self._engine.is_usable(earlier, version)
        connection, network = self._connect(), None
        with self._attempt(city_id, "load the streets", self._loads):
            network = reader.read(connection, city_id, earlier)
            self._forget_failure(city_id)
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
        pinned = self._engine.costs.pin(current + coming)
        missing = [key for key in pinned if self._costs.is_due(key.city_id)]
        for key in [key for key in missing if key in current] or missing:
            self._change_costs(key, self._engine.costs.prepare)
        if not self._is_published:
            self._publish()

    def _change_costs(self, key: Key, prepare: Callable[[Key], bool]) -> None:
        """Call `prepare`, which returns whether it has added a set, unless the city must wait."""
        if self._costs.is_due(key.city_id):
            with self._attempt(key.city_id, "prepare the costs", self._costs):
                if prepare(key):
                    self._is_published = False

    @contextmanager
    def _attempt(self, city_id: int, work: str, backoff: Backoff) -> Iterator[None]:
        """Confine any error of the block to this city: log it, and postpone the next attempt."""
        self._busy_with.value = city_id
        try:
            yield
        except Exception as error:
            logger.warning(
                "[routing.city_failed] Could not %s of city %s (%s), so its routes may be slow. "
                "Will retry in %s s. If this recurs, check the free memory and PostgreSQL's log.",
                work,
                city_id,
                type(error).__name__,
                backoff.postpone(city_id),
            )
            self._is_published = False
        finally:
            self._busy_with.value = 0

    def _forget_failure(self, city_id: int) -> None:
        if self._loads.retries.pop(city_id, None):
            self._is_published = False

    def _count_misses(self) -> bool:
        """Read the searchers' reports until a poll is due. Return False if the server has ended."""
        while (seconds := self._next_poll - time.monotonic()) > 0:
            readable, _, _ = select.select([self._server, self._misses], [], [], seconds)
            if self._server in readable:
                return False
            if readable:
                key, links = orjson.loads(self._misses.recv(_LONGEST_REPORT))
                self._change_costs(Key(**key), partial(self._engine.costs.count_miss, links=links))
        return True

    def _report_miss(self, key: Key, links: int) -> None:
        """Report a miss from a searcher to the keeper. If the keeper is busy, drop the report."""
        if len(report := orjson.dumps([key, links])) <= _LONGEST_REPORT:
            with suppress(OSError):
                self._reports.send(report, socket.MSG_DONTWAIT)

    def _publish(self) -> None:
        """Fork a searcher for each lane, and wait until the server uses them."""
        costs = self._engine.costs
        figures = {
            "networks": len(self._engine.versions),
            "failed_networks": len(self._loads.retries),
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
        if self._connection is not None and not self._connection.closed:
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
        if self._connection is None or self._connection.closed:
            self._connection = psycopg.connect(
                self._conninfo,
                autocommit=True,
                application_name="saferoute-routing",
                # Raise the timeout, because loading a large city can take longer than the role's
                # usual 15 s.
                options=sessions.options(statement_timeout="5min"),
            )
        return self._connection
