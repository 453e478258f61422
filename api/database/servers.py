"""Routes each statement to a PostgreSQL server.

Each server is polled twice a second for its role and WAL position, so a failover needs no change of
settings. Reads use the standbys that do not lag too much, and fall back to the primary. Writes use
the primary. While there is none, idempotent writes wait for a while and other writes get 503.
"""

import asyncio
import contextlib
import logging
import time
from collections.abc import Callable, Collection, Iterator, Sequence
from contextvars import ContextVar
from itertools import count
from typing import Any

import asyncpg

from api.database.consistency import History, Position
from api.database.lane_server import LaneServer
from api.database.monitor import UNREACHABLE
from api.database.outages import LATEST, PATIENCE, Outages
from api.database.server import Server
from api.database.states import STATES, ReadCancelledError, Report, ServerGoneError
from api.shared.alarm_lane import LaneSettings
from api.shared.errors import unavailable
from api.shared.metrics import READS, REPLICA_WAITS, WRITE_WAITS
from common.heartbeat import Program
from common.settings import Settings

_LOOK_EVERY = 0.5  # seconds between two polls of a server
_LOOK_EVERY_IN_OUTAGE = 0.1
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
        self._max_lag_s = settings.max_read_lag_s
        self._history = History()
        self._primary: Server | None = None
        self._readers: list[Server] = []  # standbys with an acceptable lag
        self._others: list[Server] = []  # standbys that lag too much
        self._turn = count()
        self._outages = Outages(settings.connections_per_process)
        self._watching: list[asyncio.Task[None]] = []

    async def open(self) -> None:
        """Poll every server once, then keep polling in the background."""
        await asyncio.gather(*(server.look() for server in self._all))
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
        servers = self._readers or ([self._primary] if self._primary else [])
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
        for server in self._anywhere() if after is None else await self._where_seen(after):
            # After a standby's error, skip the other standbys, which would probably fail too.
            if refusal is not None and self._primary not in (None, server):
                continue
            try:
                async with server.help_searches.turn() if is_for_help else contextlib.nullcontext():
                    rows = await server.run(
                        _GATE + statement, arguments, timeout, is_priority, is_read=not is_for_help
                    )
            except ServerGoneError:
                timeout = max(until - time.monotonic(), _LEAST_TIMEOUT)
                continue
            except ReadCancelledError as error:
                if isinstance(refusal, ReadCancelledError):
                    break
                refusal = error
                continue
            except asyncpg.PostgresError as error:
                if server is self._primary or error.sqlstate not in absences:
                    raise
                refusal = error
                continue
            (_ON_PRIMARY if server is self._primary else _ON_STANDBY).inc()
            was_read_on_standby.set(server is not self._primary)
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

        An idempotent statement (`is_repeatable`) waits up to PATIENCE seconds for a primary, and is
        retried once if its outcome is unknown, and once after a deadlock. Any other statement
        raises 503 at once if there is no primary or the connection is lost. In the second case it
        may still have committed.

        Uploads of positions queue for half of the pool. They keep their connections while they wait
        for a standby, and would otherwise leave none for check-ins, and only one for all alarms.
        """
        began = time.monotonic()
        runs, deadlocks, ran_at = 0, 0, began
        while True:
            primary = self._primary
            if primary is not None:
                try:
                    async with primary.uploads.turn() if is_upload else contextlib.nullcontext():
                        return await primary.run(_GATE + statement, arguments, timeout, is_priority)
                except ServerGoneError:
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
            has_ended = await self._outages.end(ran_at, began + PATIENCE, is_priority=is_priority)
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
        if self._primary is not None:
            with contextlib.suppress(*UNREACHABLE):
                return await self._primary.committed()
        return None

    async def send_heartbeat(self, program: Program, is_stopped: bool) -> float:
        """Send a heartbeat, and return the seconds until the next. Raises one of UNREACHABLE."""
        if self._primary is None:
            raise ConnectionError("There is no primary.")
        return await self._primary.monitor.send_heartbeat(program, is_stopped)

    async def fetch_all(self, *queries: tuple[Any, ...]) -> list[list[asyncpg.Record]]:
        """Run all the queries on the same server, and return the rows of each.

        Prefer the primary, because it has the newest function definitions.
        """
        for server in sorted(self._all, key=lambda server: server.state != "primary"):
            if server.state in ("primary", "standby"):
                with contextlib.suppress(ServerGoneError):
                    return [
                        await server.run(text, arguments, _CATALOGUE_TIMEOUT, False)
                        for text, *arguments in queries
                    ]
        raise unavailable("Cannot reach any database server. Retry shortly.", "PGRST002")

    def _anywhere(self) -> Iterator[Server]:
        """Yield the servers for a read that accepts some lag, the best first."""
        yield from self._in_turn()
        if self._primary is not None:
            yield self._primary
        # Lagging standbys come last: a stale result is better than none.
        yield from list(self._others)

    async def _where_seen(self, position: Position) -> list[Server]:
        """Return the servers for a read that must see this position, the best first."""
        readers = self._in_turn()
        seen = [server for server in readers if server.position.covers(position)]
        if not seen and readers:
            has_reached = await readers[0].reaches(position)
            REPLICA_WAITS.labels("reached" if has_reached else "late").inc()
            seen = readers[:1] if has_reached else []
        primary = self._primary
        # Skip a primary on an older timeline: it has been replaced and does not know it yet.
        if primary is not None and primary.position.timeline >= position.timeline:
            seen.append(primary)
        return seen

    def _in_turn(self) -> list[Server]:
        """Return the standbys that serve reads, the least busy first. Equally busy standbys take
        turns at being first.
        """
        readers = self._readers
        if len(readers) < 2:
            return readers
        first = next(self._turn) % len(readers)
        return sorted(readers[first:] + readers[:first], key=lambda server: server.busy)

    async def _watch(self, server: Server) -> None:
        while True:
            await server.idle(_LOOK_EVERY_IN_OUTAGE if self._is_outage else _LOOK_EVERY)
            try:
                await server.look()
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
        return self._primary is None and all(server.state != "full" for server in self._all)

    def _arrange(self) -> None:
        """Choose the primary and the readable standbys from the latest polls."""
        primaries = [server for server in self._all if server.state == "primary"]
        # After a failover, two servers may claim to be primary. Choose the one on the newer
        # timeline.
        primary = max(primaries, key=lambda server: server.position.timeline, default=None)
        had_primary, self._primary = self._primary is not None, primary
        if primary is not None:
            self._history.add(primary.seen_at, primary.position)
            self._outages.wake(primary.seen_at)
        elif had_primary:
            for server in self._all:
                server.nudge()
        self._readers, self._others = [], []
        for server in self._all:
            was_reader, server.reads = server.reads, False
            if server.state != "standby":
                continue
            server.lag_s = self._history.lag(server.seen_at, server.position)
            # Without a primary, lag cannot grow, so every standby may be read.
            server.reads = primary is None or server.lag_s <= self._max_lag_s
            (self._readers if server.reads else self._others).append(server)
            if was_reader and not server.reads:
                logger.warning(
                    "[database.standby_behind] The PostgreSQL standby %s is %.1f s behind, and "
                    "serves no reads until it catches up. See `saferoute replicas status`.",
                    server,
                    server.lag_s,
                )
