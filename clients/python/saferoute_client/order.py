"""Decide which queued call goes next, and how many positions go with it."""

import time
from dataclasses import dataclass, field
from enum import IntEnum
from typing import Any

from saferoute_client.calls import ALL_CLEARS, SOS
from saferoute_client.errors import SafeRouteError
from saferoute_client.provider import ASK_S
from saferoute_client.storage import QueuedCall

_MOST_POINTS = {"record_points": 1000, "record_alert_points": 100}
_FEWEST_POINTS = 10
"""This many new positions are sent before the backlog. They take 0.2 s at 64 kbit/s."""
_BATCH_S = 3
"""A batch should take this long, because a more urgent request must share the link with it."""
_STUCK_AFTER = 3
"""After this many error responses in a row, a call fails for a reason of its own."""
_DEADLINES = {"watch_journey", "extend_watch"}


class Lane(IntEnum):
    """Each lane sends one request at a time, so one that hangs holds up nothing more urgent."""

    SOS = 0
    ANSWERS = 1
    WATCH = 2
    REST = 3


class Entry:
    """A queued call, with what this run knows about it."""

    def __init__(self, call: QueuedCall) -> None:
        given = call["given"].items()
        self.ids = {
            name: str(each).lower() for name, each in given if name.endswith("_id") and each
        }
        self.call, self.name, self.walk = call, call["name"], self.ids.get("journey_id")
        self.age = (call.get("order", 0), call.get("id", 0))
        has_points = isinstance(call["given"].get("points"), list)
        self.is_positions = has_points and self.name in _MOST_POINTS
        self.group: object = f"{self.name} {self.walk}" if self.is_positions else object()
        """After a failure, a round skips the whole group. A walk's positions are one group."""
        self.is_made_here = False
        self.errors = 0
        self.lane = Lane.WATCH if self.walk or self.is_positions else Lane.REST
        if self.name == SOS:
            self.lane = Lane.SOS
        elif self.name in (*ALL_CLEARS, "acknowledge_alert"):
            self.lane = Lane.ANSWERS

    def is_ended_by(self, end: Entry) -> bool:
        """Return whether `end` is the end of the walk whose deadline this call sets."""
        return end.name == "end_journey" and self.name in _DEADLINES and self.walk == end.walk


@dataclass(slots=True)
class Batch:
    """One request, which may combine several queued calls."""

    first: Entry
    call: QueuedCall
    parts: list[Entry]
    """These queued calls are sent in full."""
    split: tuple[Entry, list[Any]] | None = None
    """Only the newest positions of this call are sent. The listed ones stay in the queue."""
    passed: list[Entry] = field(default_factory=list)
    """These positions move to the last lane once the request has been answered."""


def _combined(track: list[Entry], most: int) -> Batch:
    """Combine the newest `most` positions of these calls."""
    points: list[Any] = []
    call = track[0].call
    batch = Batch(track[0], {**call, "given": {**call["given"], "points": points}}, [])
    for entry in reversed(track):
        own, room = entry.call["given"]["points"], most - len(points)
        if not room:
            break
        points[:0] = own[-room:]
        if len(own) > room:
            batch.split = (entry, own[:-room])
        else:
            batch.parts.append(entry)
    return batch


class Order:
    """The order of one client's queue."""

    def __init__(self) -> None:
        self._limited_until: dict[tuple[str, str], float] = {}
        self._batch_size = 100

    def next(self, lane: Lane, waiting: list[Entry], failed: set[object]) -> Batch | None:
        """Return a lane's next request. `failed` has the groups that failed in this round."""
        actions = [each for each in waiting if not each.is_positions]
        own = [each for each in waiting if each.lane == lane and each.group not in failed]
        first = next((each for each in own if self._may_go(each, actions)), None)
        if first is None:
            return None
        if not first.is_positions:
            return Batch(first, first.call, [first])
        track = [each for each in own if each.group == first.group]
        if lane == Lane.REST:
            return _combined(track, min(self._batch_size, _MOST_POINTS[first.name]))
        batch = _combined(track, _FEWEST_POINTS)
        batch.passed = track
        return batch

    def note(self, batch: Batch, is_final: bool, error: Exception | None, took_s: float) -> None:
        """Update the rate limits, the error counts and the batch size after an attempt."""
        first = batch.first
        first.errors = first.errors + 1 if getattr(error, "status", 0) else 0
        if isinstance(error, SafeRouteError) and error.status == 429:
            until = time.monotonic() + (error.retry_after or 0)
            self._limited_until[first.call["person"], first.name] = until
            first.errors = _STUCK_AFTER
        for entry in batch.passed if is_final else ():
            entry.lane = Lane.REST
        if first.is_positions and not batch.passed:
            factor = min(10, _BATCH_S / max(0.001, took_s)) if is_final else 0.25
            self._batch_size = max(_FEWEST_POINTS, int(len(batch.call["given"]["points"]) * factor))

    def _may_go(self, entry: Entry, actions: list[Entry]) -> bool:
        if entry.name == SOS:
            # A clock that has stepped back must not hold an SOS for longer.
            return not 0 < entry.call.get("held_until", 0) - time.time() <= ASK_S
        earlier = actions if entry.is_positions else actions[: actions.index(entry)]
        is_held = self._is_limited(entry) or any(self._depends(entry, each) for each in earlier)
        return not is_held

    def _is_limited(self, entry: Entry) -> bool:
        return time.monotonic() < self._limited_until.get((entry.call["person"], entry.name), 0)

    def _depends(self, entry: Entry, earlier: Entry) -> bool:
        """Return whether a call must wait for an earlier one.

        Nothing waits for positions, which an overloaded server refuses first.
        """
        if earlier.name == SOS:
            # An all-clear must not overtake an SOS, and the server discards positions without one.
            return entry.name in (*ALL_CLEARS, "end_journey", "record_alert_points")
        if entry.name in ALL_CLEARS:
            return earlier.name in ALL_CLEARS  # The last code that she entered counts.
        if entry.walk:
            return entry.walk == earlier.walk and self._depends_in_walk(entry, earlier)
        ids = entry.ids.items()
        return bool(ids & earlier.ids.items()) if ids else entry.name == earlier.name

    def _depends_in_walk(self, entry: Entry, earlier: Entry) -> bool:
        if earlier.name == "start_journey":
            return True
        if entry.is_positions:
            return False
        if earlier.is_ended_by(entry):
            return not self._is_limited(earlier) and earlier.errors < _STUCK_AFTER
        are_deadlines = {entry.name, earlier.name} <= _DEADLINES
        return are_deadlines or earlier.name in (entry.name, "watch_journey")
