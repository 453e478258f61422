"""Remembers how long each access to a walk is valid, so that polls need not check them all."""

import math
from collections.abc import Callable, Iterable
from uuid import UUID

from api.database.servers import Servers
from api.streams.hub import id_suffix
from api.streams.metrics import READINGS

_TIMEOUT = 5.0
_AT_ONCE = 1000  # After a failover all leases are due, and one query for all could time out.

_Lease = tuple[UUID, UUID]
"""The id of the holder, which is a share link or a user, and the id of the walk."""


class Leases:
    """Checks an access when it is new, when its walk has changed, and when its time is up."""

    def __init__(
        self, servers: Servers, kind: str, statement: str, ended: Callable[[UUID, UUID], None]
    ) -> None:
        """`statement` takes arrays of holders and walks, and returns an array of expiry times.
        `ended` is called with the holder and the walk of each access that is over.
        """
        self._servers = servers
        self._kind = kind
        self._statement = statement
        self._ended = ended
        self._until: dict[_Lease, float] = {}
        self._by_suffix: dict[str, set[_Lease]] = {}
        self._earliest = math.inf

    @property
    def is_empty(self) -> bool:
        """Whether there is no access to check."""
        return not self._until

    def add(self, holder: UUID, walk: UUID) -> None:
        """Add an access. The next poll checks it, because a lagging standby may have granted it."""
        self._by_suffix.setdefault(id_suffix(walk), set()).add((holder, walk))
        self._until[holder, walk] = self._earliest = 0

    def remove(self, holder: UUID, walk: UUID) -> None:
        """Forget an access, if it is known."""
        if self._until.pop((holder, walk), None) is not None:
            suffix = id_suffix(walk)
            self._by_suffix[suffix].remove((holder, walk))
            if not self._by_suffix[suffix]:
                del self._by_suffix[suffix]

    def remove_walk(self, walk: UUID) -> None:
        """Forget every access to a walk."""
        for holder, _ in tuple(self._by_suffix.get(id_suffix(walk), ())):
            self.remove(holder, walk)

    def invalidate(self, suffixes: Iterable[str] | None) -> None:
        """Make the leases due of the walks with these id suffixes, or of all walks for None."""
        for suffix in self._by_suffix if suffixes is None else suffixes:
            for lease in self._by_suffix.get(suffix, ()):
                self._until[lease] = self._earliest = 0

    async def renew(self, now: float) -> None:
        """Renew or end the leases that are due at `now`, which is the database's Unix time."""
        if now < self._earliest:
            return
        due = [lease for lease, until in self._until.items() if until <= now]
        for first in range(0, len(due), _AT_ONCE):
            leases = due[first : first + _AT_ONCE]
            READINGS.labels(self._kind).inc()
            [[times]] = await self._servers.write(
                self._statement, list(zip(*leases, strict=True)), _TIMEOUT, is_priority=True
            )
            for lease, until in zip(leases, times, strict=True):
                if until is None or until <= now:
                    self._ended(*lease)
                    self.remove(*lease)
                elif lease in self._until:
                    self._until[lease] = until
        self._earliest = min(self._until.values(), default=math.inf)
