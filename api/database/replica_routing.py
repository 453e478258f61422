"""The choice between the primary and a replica.

A function's volatility decides whether its call is a read. STABLE and IMMUTABLE functions are reads
and go to a replica, while VOLATILE functions are writes and go to the primary. A GET is always a
read. `api/rpc/endpoint.py` sets `Call.reads` accordingly, and `api/rpc/call.py` then calls
`Servers.read` or `Servers.write`, which try the servers that this module chooses.

A read tries these servers, in this order:

- Without a consistency token: the standbys that lag at most SAFEROUTE_MAX_READ_LAG_S, the least
  busy first, then the primary, and then the standbys that lag more.
- With a token: those of the first group that have replayed the token's write, then the primary.
"""

import logging
from collections.abc import Iterator, Sequence
from itertools import count

from api.database.consistency import History, Position
from api.database.server import Server
from api.shared.metrics import REPLICA_WAITS

logger = logging.getLogger("saferoute.api")


class ReplicaRouting:
    """Knows which server takes the writes, and which servers may answer a read."""

    def __init__(self, servers: Sequence[Server], max_lag_s: float) -> None:
        """Start without a usable server. `update` finds them."""
        self._servers = servers
        self._max_lag_s = max_lag_s
        self._history = History()
        self._turn = count()
        self._lagging: list[Server] = []
        self.primary: Server | None = None
        self.readers: list[Server] = []
        """The standbys whose lag is small enough for them to serve reads."""

    def for_read(self) -> Iterator[Server]:
        """Yield the servers for a read that accepts some lag, the best first."""
        yield from self._least_busy_readers()
        if self.primary is not None:
            yield self.primary
        # Lagging standbys come last: a stale result is better than none.
        yield from list(self._lagging)

    async def for_read_after(self, position: Position) -> list[Server]:
        """Return the servers for a read that must see this position, the best first."""
        readers = self._least_busy_readers()
        seen = [server for server in readers if server.position.covers(position)]
        if not seen and readers:
            has_reached = await readers[0].reaches(position)
            REPLICA_WAITS.labels("reached" if has_reached else "late").inc()
            seen = readers[:1] if has_reached else []
        primary = self.primary
        # Skip a primary on an older timeline: it has been replaced and does not know it yet.
        if primary is not None and primary.position.timeline >= position.timeline:
            seen.append(primary)
        return seen

    def update(self) -> None:
        """Choose the primary and the readable standbys from the latest polls."""
        primaries = [server for server in self._servers if server.state == "primary"]
        # After a failover, two servers may claim to be primary. Choose the one on the newer
        # timeline.
        self.primary = max(primaries, key=lambda server: server.position.timeline, default=None)
        if self.primary is not None:
            self._history.add(self.primary.seen_at, self.primary.position)
        self.readers, self._lagging = [], []
        for server in self._servers:
            was_reader, server.reads = server.reads, False
            if server.state != "standby":
                continue
            server.lag_s = self._history.lag(server.seen_at, server.position)
            # Without a primary, lag cannot grow, so every standby may be read.
            server.reads = self.primary is None or server.lag_s <= self._max_lag_s
            (self.readers if server.reads else self._lagging).append(server)
            if was_reader and not server.reads:
                logger.warning(
                    "[database.standby_behind] The PostgreSQL standby %s is %.1f s behind, and "
                    "serves no reads until it catches up. See `saferoute replicas status`.",
                    server,
                    server.lag_s,
                )

    def _least_busy_readers(self) -> list[Server]:
        """Return the standbys that serve reads, the least busy first. Equally busy standbys take
        turns at being first.
        """
        readers = self.readers
        if len(readers) < 2:
            return readers
        first = next(self._turn) % len(readers)
        return sorted(readers[first:] + readers[:first], key=lambda server: server.busy)
