"""Runs each statement on a PostgreSQL server, and retries it if that server fails.

Each server is polled twice a second for its role and WAL position, so a failover needs no change of
settings. `replica_routing` chooses the servers for a read. Writes use the primary. While there is
none, idempotent writes wait for a while and other writes get 503.
"""

import asyncio
import contextlib
import logging
import time
from collections.abc import Callable, Collection, Sequence
from contextvars import ContextVar
from typing import Any

import asyncpg

from api.database.consistency import Position
from api.database.lane_server import LaneServer
from api.database.monitor import UNREACHABLE
from api.database.outages import LATEST, MAX_WAIT, Outages
from api.database.replica_routing import ReplicaRouting
from api.database.server import Server
from api.database.states import STATES, ReadCancelledError, Report, ServerUnavailableError
from api.shared.alarm_lane import LaneSettings
from api.shared.errors import unavailable
from api.shared.metrics import READS, WRITE_WAITS
from common.heartbeat import Program
from common.settings import Settings

_POLL_EVERY = 0.5  # seconds between two polls of a server
_POLL_EVERY_IN_OUTAGE = 0.1
_CATALOGUE_TIMEOUT = 5.0
# The minimum timeout, in seconds, of a retry on another server, even if the first attempt used up
# all the time.
_LEAST_TIMEOUT = 1.0
_GATE = "with gate as (select from core.endpoints) "
"""Makes a statement wait for a migration before it looks up its function or locks any table.

PostgreSQL locks what an unused WITH query names, but neither runs it nor checks privileges on it.
"""
_ON_PRIMARY, _ON_STANDBY = READS.labels("primary"), READS.labels("standby")

was_read_on_standby = ContextVar("was_read_on_standby", default=False)
"""Whether a standby has answered the current task's last read."""

logger = logging.getLogger("saferoute.api")


class Servers:
    """All configured servers."""

    def __init__(self, settings: Settings, changed: Callable[[], None]) -> None:
        """Set up the servers without connecting.

        `changed` is called when the SQL functions in the database may have changed.
        """
        kind = LaneServer if isinstance(settings, LaneSettings) else Server
        self._all = [kind(address, settings, self._arrange, changed) for address in settings.hosts]
        self._routing = ReplicaRouting(self._all, settings.max_read_lag_s)
        self._outages = Outages(settings.connections_per_process)
        self._watching: list[asyncio.Task[None]] = []

    async def open(self) -> None:
        """Poll every server once, then keep polling in the background."""
        await asyncio.gather(*(server.poll() for server in self._all))
        self._arrange()
        self._watching = [asyncio.create_task(self._watch(server)) for server in self._all]

    async def close(self) -> None:
        """Stop polling and close all connections."""
        for task in self._watching:
            task.cancel()
        with contextlib.suppress(asyncio.CancelledError):
            await asyncio.gather(*self._watching)
        for server in self._all:
            server.close()

    def states(self) -> dict[str, int]:
        """Count the servers in each state."""
        found = [server.state for server in self._all]
        return {state: found.count(state) for state in STATES}

    def reports(self) -> list[Report]:
        """Return the state of each server for operators."""
        return [server.report() for server in self._all]

    def read_delay_s(self) -> float:
        """Return how long a read now waits for a connection to the least busy server."""
        routing = self._routing
        servers = routing.readers or ([routing.primary] if routing.primary else [])
        return min((server.lanes.delay_s for server in servers), default=0.0)

    async def read(
        self,
        statement: str,
        arguments: Sequence[Any],
        timeout: float,
        *,
        after: Position | None = None,
        is_priority: bool = False,
        is_for_help: bool = False,
        absences: Collection[str] = (),
    ) -> list[asyncpg.Record]:
        """Run a read-only statement, on a standby if there is one, and return its rows.

        The statement sees all writes up to the WAL position `after`. With `is_priority` it may use
        the reserved connections.

        A search for help (`is_for_help`) queues with the writes, because reads get hardly any
        connection in an overload. Anybody can send such searches, so they share half of the pool.

        If a server is lost, the statement is retried on another server. If a standby cancels the
        statement because of a conflict with WAL replay, it is retried once. `absences` lists
        SQLSTATEs that mean "not found". If a standby raises one of them, the statement is retried
        on the primary, because the missing row may not have been replicated yet.

        Raises RequestError (503) if no server can run the statement, and asyncpg.PostgresError if
        the statement fails. The statement must not leave a transaction open or a setting changed,
        because connections are not reset before they are reused. It must not begin with WITH.
        """
        until = time.monotonic() + timeout
        refusal: Exception | None = None
        routing = self._routing
        for server in routing.for_read() if after is None else await routing.for_read_after(after):
            # After a standby's error, skip the other standbys, which would probably fail too.
            if refusal is not None and routing.primary not in (None, server):
                continue
            try:
                async with server.help_searches.turn() if is_for_help else contextlib.nullcontext():
                    rows = await server.run(
                        _GATE + statement, arguments, timeout, is_priority, is_read=not is_for_help
                    )
            except ServerUnavailableError:
                timeout = max(until - time.monotonic(), _LEAST_TIMEOUT)
                continue
            except ReadCancelledError as error:
                if isinstance(refusal, ReadCancelledError):
                    break
                refusal = error
                continue
            except asyncpg.PostgresError as error:
                if server is routing.primary or error.sqlstate not in absences:
                    raise
                refusal = error
                continue
            (_ON_PRIMARY if server is routing.primary else _ON_STANDBY).inc()
            was_read_on_standby.set(server is not routing.primary)
            return rows
        if isinstance(refusal, ReadCancelledError):
            raise unavailable("The read conflicted with database replication. Retry it.", "40001")
        if refusal is not None:
            raise refusal
        raise unavailable("Cannot reach any database server. Retry shortly.")

    async def find(self, statement: str, arguments: Sequence[Any], timeout: float) -> Any:
        """Read a single value, from a standby if possible. If the value is null or otherwise falsy,
        repeat the query on the primary, because the standby may lag.
        """
        [[found]] = await self.read(statement, arguments, timeout)
        if not found:
            [[found]] = await self.write(statement, arguments, timeout)
        return found

    async def write(
        self,
        statement: str,
        arguments: Sequence[Any],
        timeout: float,
        *,
        is_priority: bool = False,
        is_repeatable: bool = False,
        is_upload: bool = False,
    ) -> list[asyncpg.Record]:
        """Run a statement on the primary and return its rows. See `read` for the arguments.

        An idempotent statement (`is_repeatable`) waits up to MAX_WAIT seconds for a primary, and is
        retried once if its outcome is unknown, and once after a deadlock. Any other statement
        raises 503 at once if there is no primary or the connection is lost. In the second case it
        may still have committed.

        Uploads of positions queue for half of the pool. They keep their connections while they wait
        for a standby, and would otherwise leave none for check-ins, and only one for all alarms.
        """
        began = time.monotonic()
        runs, deadlocks, ran_at = 0, 0, began
        while True:
            primary = self._routing.primary
            if primary is not None:
                try:
                    async with primary.uploads.turn() if is_upload else contextlib.nullcontext():
                        return await primary.run(_GATE + statement, arguments, timeout, is_priority)
                except ServerUnavailableError:
                    runs += 1
                except asyncpg.DeadlockDetectedError:
                    deadlocks += 1
                    if not is_repeatable or deadlocks > 1:
                        raise
                    continue
                except asyncpg.ReadOnlySQLTransactionError:
                    primary.is_no_primary()
                ran_at = time.monotonic()
            if not is_repeatable or runs > 1:
                break
            has_ended = await self._outages.end(ran_at, began + MAX_WAIT, is_priority=is_priority)
            WRITE_WAITS.labels("ended" if has_ended else "given_up").inc()
            if not has_ended:
                break
            timeout = min(timeout, began + LATEST - time.monotonic())
        raise unavailable("Cannot reach the primary database server. Retry shortly.")

    async def position(self) -> Position | None:
        """Return a WAL position that includes all commits so far, or None if the primary is lost.

        This needs a separate query: a write cannot return the position of its commit, because the
        commit comes after the statement. Concurrent calls share one query.
        """
        if self._routing.primary is not None:
            with contextlib.suppress(*UNREACHABLE):
                return await self._routing.primary.committed()
        return None

    async def send_heartbeat(self, program: Program, is_stopped: bool) -> float:
        """Send a heartbeat, and return the seconds until the next. Raises one of UNREACHABLE."""
        if self._routing.primary is None:
            raise ConnectionError("There is no primary.")
        return await self._routing.primary.monitor.send_heartbeat(program, is_stopped)

    async def fetch_all(self, *queries: tuple[Any, ...]) -> list[list[asyncpg.Record]]:
        """Run all the queries on the same server, and return the rows of each.

        Prefer the primary, because it has the newest function definitions.
        """
        for server in sorted(self._all, key=lambda server: server.state != "primary"):
            if server.state in ("primary", "standby"):
                with contextlib.suppress(ServerUnavailableError):
                    return [
                        await server.run(text, arguments, _CATALOGUE_TIMEOUT, False)
                        for text, *arguments in queries
                    ]
        raise unavailable("Cannot reach any database server. Retry shortly.", "PGRST002")

    async def _watch(self, server: Server) -> None:
        while True:
            await server.idle(_POLL_EVERY_IN_OUTAGE if self._is_outage else _POLL_EVERY)
            try:
                await server.poll()
            # Keep polling after any error, or failover would stop working.
            except Exception as error:
                logger.error(
                    "[database.poll_failed] Unexpected %s while checking PostgreSQL at %s. Will "
                    "retry.",
                    type(error).__name__,
                    server,
                )
            self._arrange()

    @property
    def _is_outage(self) -> bool:
        """Whether there is no primary, in which case the servers are polled more often.

        This is false if any server is in the state `full`. Such a server is up, and is unusable
        only because it already serves the maximum number of API processes.
        """
        return self._routing.primary is None and all(each.state != "full" for each in self._all)

    def _arrange(self) -> None:
        """Update the routing from the latest polls, and wake whatever waits for a primary."""
        had_primary = self._routing.primary is not None
        self._routing.update()
        if self._routing.primary is not None:
            self._outages.wake(self._routing.primary.seen_at)
        elif had_primary:
            for server in self._all:
                server.wake()
