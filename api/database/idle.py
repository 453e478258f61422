"""The idle connections of a pool, and which of them a call gets.

Each PostgreSQL backend compiles and plans the functions of an SOS for itself, so its first SOS
costs many times as much as a later one. Priority calls therefore keep to one connection, which
ordinary calls leave to them. An SOS then need not open a connection just when all others are busy.
"""

import asyncpg


class IdleConnections:
    """Two stacks of idle connections: one for ordinary calls, and one for priority calls."""

    def __init__(self, *, is_pooled: bool) -> None:
        """Behind a pooler (`is_pooled`), the stacks lead to different pools, and never mix."""
        self.stacks: tuple[list[asyncpg.Connection], list[asyncpg.Connection]] = ([], [])
        """The connections, indexed by `is_priority`. The most recently used one is last."""
        self._is_pooled = is_pooled
        self._reserved: asyncpg.Connection | None = None

    def take(self, is_priority: bool, *, is_last: bool) -> asyncpg.Connection | None:
        """Return a connection, or None if the caller should open one.

        `is_last` means that the call has the pool's last place. It then takes even the reserved
        connection, because a new one would exceed the pool's size.
        """
        stack = self.stacks[is_priority]
        if not stack and not self._is_pooled and (is_priority or is_last):
            stack = self.stacks[not is_priority]
        return stack.pop() if stack else None

    def put(self, connection: asyncpg.Connection, is_priority: bool) -> None:
        """Take a connection back after a call."""
        if is_priority and (self._reserved is None or self._reserved.is_closed()):
            self._reserved = connection
        is_kept = is_priority if self._is_pooled else connection is self._reserved
        self.stacks[is_kept].append(connection)
