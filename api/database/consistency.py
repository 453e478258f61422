"""WAL positions for read-your-writes consistency, and the lag of standbys.

After a failover the WAL continues in a new timeline, so a position is a timeline and an LSN.
"""

import re
from bisect import bisect_right
from collections import deque
from dataclasses import dataclass

HEADER = b"x-consistency-token"
_TOKEN = re.compile(r"([1-9]\d{0,8})-([0-9A-F]{1,8})/([0-9A-F]{1,8})", re.ASCII)
# The number of the primary's WAL positions that are remembered. At two polls a second, they cover
# ten minutes.
_SAMPLES = 1200


@dataclass(frozen=True, slots=True)
class Position:
    """A position in the write-ahead log (WAL)."""

    timeline: int
    lsn: int

    @classmethod
    def of(cls, token: str) -> Position:
        """Parse a consistency token, which is a WAL position as clients receive it and send it back
        in the X-Consistency-Token header.

        Raises ValueError if it is malformed.
        """
        found = _TOKEN.fullmatch(token)
        if found is None:
            raise ValueError("The consistency token is malformed.")
        timeline, high, low = found.groups()
        return cls(int(timeline), int(high, 16) << 32 | int(low, 16))

    def __str__(self) -> str:
        """Format the position as a consistency token."""
        return f"{self.timeline}-{self.lsn >> 32:X}/{self.lsn & 0xFFFFFFFF:X}"

    def covers(self, other: Position) -> bool:
        """Return whether a server at this position has everything that was written up to `other`.

        A server on an older timeline than `other` never does, even with a higher LSN, because its
        WAL may have diverged after the failover. If the server is on the same or a newer timeline,
        only the LSNs are compared. That ignores writes that were lost in the failover, but no
        server has those anyway.
        """
        return self.timeline >= other.timeline and self.lsn >= other.lsn


def headers(position: Position | None) -> list[tuple[bytes, bytes]]:
    """Return the header that lets a client's next read see the writes up to `position`.

    If the position could not be read, there is no header and no error, because the write has
    already succeeded.
    """
    return [] if position is None else [(HEADER, str(position).encode())]


class History:
    """The primary's recent positions with their times, from which a standby's lag is computed.

    We do not use the time of the standby's last replayed transaction. If the primary is idle, that
    transaction is old although the standby is not behind.
    """

    def __init__(self) -> None:
        """Start with no samples, so that no standby counts as lagging."""
        self._timeline = 0
        self._times: deque[float] = deque(maxlen=_SAMPLES)
        self._lsns: deque[int] = deque(maxlen=_SAMPLES)

    def add(self, now: float, position: Position) -> None:
        """Record the primary's position, unless it has not advanced."""
        if position.timeline != self._timeline:
            self._times.clear()
            self._lsns.clear()
            self._timeline = position.timeline
        elif self._lsns and position.lsn <= self._lsns[-1]:
            return
        self._times.append(now)
        self._lsns.append(position.lsn)

    def lag(self, seen_at: float, position: Position) -> float:
        """Return the lag in seconds of a standby that had replayed up to `position` at the time
        `seen_at`. The lag is the age of the oldest recorded primary position that the standby had
        not reached.
        """
        is_behind = position.timeline < self._timeline
        missing = 0 if is_behind else bisect_right(self._lsns, position.lsn)
        if missing == len(self._lsns):
            return 0.0
        return max(0.0, seen_at - self._times[missing])
