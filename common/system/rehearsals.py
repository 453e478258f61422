"""The schedule on which database connections rehearse an SOS.

A new PostgreSQL backend must first load, compile and plan all that an SOS runs, which makes the
call ten times slower. Calls for help are too rare to keep a backend warm by themselves.

Through PgBouncer, the lane warms only the backend that the next call would get. If the priority
pool has just that one, an SOS can wait for a rehearsal to end.
"""

import logging
import time
from weakref import WeakKeyDictionary

PAUSE_S = 0.2
"""The pause between two rehearsals of a process, which leaves a new primary time for real work."""
TIMEOUT_S = 5
RECONNECT_S = 2
"""The pause after a failed attempt to connect."""
TO_WARM = 6
"""PostgreSQL plans a statement for each of its first five runs, and then keeps a plan."""
_REPEAT_S = 60
"""A warm connection rehearses again after this time, because ANALYZE discards plans unannounced."""

logger = logging.getLogger("saferoute")


class Rehearsals:
    """Remembers how often each connection of a pool has rehearsed, and when it is due again."""

    def __init__(self) -> None:
        self._counts: WeakKeyDictionary[object, int] = WeakKeyDictionary()
        self._due_at: WeakKeyDictionary[object, float] = WeakKeyDictionary()
        self._obstacle: str | None = None

    def warmth(self, connection: object) -> int:
        """Return the number of the connection's rehearsals, up to `TO_WARM`."""
        return self._counts.get(connection, 0)

    def is_due(self, connection: object) -> bool:
        """Return whether the connection should rehearse now."""
        return self._due_at.get(connection, 0) <= time.monotonic()

    def note(self, connection: object, outcome: str) -> None:
        """Record the result of `core.rehearse_sos` or `tasks.rehearse_alarm`, or name an error."""
        if outcome == "busy":
            return
        if outcome == "done":
            self._obstacle = None
            self._counts[connection] = min(self.warmth(connection) + 1, TO_WARM)
            if self.warmth(connection) < TO_WARM:
                return
        elif outcome != self._obstacle:
            self._obstacle = outcome
            logger.info(
                "[rehearsal.skipped] Cannot rehearse an SOS because of %s. The first one on each "
                "connection will be slower. See docs/how-to/scale-out.md#warm-connections.",
                outcome,
            )
        self._due_at[connection] = time.monotonic() + _REPEAT_S
