"""The queued calls. A change takes effect in memory at once, and the storage follows if it can."""

import logging
import time
from collections import Counter
from collections.abc import Iterable
from operator import attrgetter
from typing import Any

from saferoute_client.calls import SOS
from saferoute_client.default_storage import DefaultStorage
from saferoute_client.errors import SafeRouteError
from saferoute_client.guard import Guard
from saferoute_client.order import Entry
from saferoute_client.storage import FileStorage, QueuedCall, Storage

logger = logging.getLogger("saferoute.client")


def _is_intact(row: object) -> bool:
    has_fields = isinstance(row, dict) and row.keys() >= {"id", "name", "person", "key", "subject"}
    return has_fields and isinstance(row, dict) and isinstance(row.get("given"), dict)


def _of(person: str | None, entries: Iterable[Entry]) -> list[Entry]:
    own = (each for each in entries if each.call["person"] == person)
    return sorted(own, key=attrgetter("age"))


class Queue:
    """The calls of all people who have used this storage."""

    def __init__(self, storage: Storage, guard: Guard) -> None:
        self._storage = storage
        self._guard = guard
        self._entries: set[Entry] = set()
        self._actions: set[Entry] = set()  # The calls other than positions. There are only a few.
        self._unstored: set[Entry] = set()
        self._undropped: set[Entry] = set()
        self._last_order = 0
        self.counts: Counter[str | None] = Counter()
        """How many calls of each walk or alert are waiting."""
        self.is_loaded = False
        is_in_memory = isinstance(storage, FileStorage) and storage.is_in_memory
        self.is_resumed = not (is_in_memory or isinstance(storage, DefaultStorage))
        """Whether the app has chosen a durable storage, and so is expected to run again."""

    def __len__(self) -> int:
        return len(self._entries)

    def all(self, person: str | None) -> list[Entry]:
        """Return a person's calls, oldest first."""
        return _of(person, self._entries)

    def actions(self, person: str | None) -> list[Entry]:
        """Return a person's calls other than positions, oldest first."""
        return _of(person, self._actions)

    def at_risk(self) -> set[str]:
        """Return the names of this client's calls that no later run may send, except positions."""
        risked = self._actions & self._unstored if self.is_resumed else self._actions
        return {entry.name for entry in risked if entry.is_made_here}

    def add(self, call: QueuedCall) -> Entry:
        """Append a call."""
        call["order"] = max(self._last_order + 1, time.time_ns() // 1000)
        entry = self._index(call)
        entry.is_made_here = True
        if not self.store(entry) and entry.name == SOS:
            logger.error("[client.sos_not_stored] The storage has failed. The SOS is sent anyway.")
        return entry

    def store(self, entry: Entry) -> bool:
        """Store a new or changed call, and return whether that worked."""

        def put() -> None:
            entry.call["id"] = self._storage.put(entry.call.copy())

        if entry in self._entries:
            self._unstored.add(entry)
            if self._guard.write(put):
                self._unstored.remove(entry)
        return entry not in self._unstored

    def remove(self, entries: list[Entry]) -> None:
        """Remove calls, even if the storage goes on listing them."""

        def drop() -> None:
            ids = [entry.call["id"] for entry in entries if "id" in entry.call]
            if isinstance(self._storage, FileStorage):
                self._storage.drop_all(ids)
                return
            for call_id in ids:
                self._storage.drop(call_id)

        for entry in entries:
            self._forget(entry)
        self._undropped.update(entries)
        if entries and self._guard.write(drop):
            self._undropped.difference_update(entries)

    def load(self) -> list[Entry]:
        """Load the stored calls, and return those that another client has removed."""
        try:
            listed: list[Any] = self._guard.read(lambda: list(self._storage.all()))
        except SafeRouteError:
            return []
        self.is_loaded = True
        rows = {row["id"]: row for row in listed if _is_intact(row)}
        is_whole, removed = len(rows) == len(listed), []
        for entry in self._entries | self._undropped:
            row = rows.pop(entry.call.get("id"), None)
            if entry in self._unstored or entry in self._undropped:
                continue
            if row:
                entry.call["given"] = row["given"]
            elif entry.name == SOS and entry.is_made_here:
                # Only the server can say that an SOS has arrived. The storage may have lost it.
                self._unstored.add(entry)
            elif is_whole:
                self._forget(entry)
                removed.append(entry)
        for row in rows.values():
            self._index(row.copy())
        return removed

    def catch_up(self) -> None:
        """Retry the failed writes, those of positions last."""
        if self._guard.is_stuck:
            return
        self.remove(list(self._undropped))
        for entry in sorted(self._unstored, key=attrgetter("is_positions")):
            if not self.store(entry):
                return

    def _index(self, call: QueuedCall) -> Entry:
        entry = Entry(call)
        self._entries.add(entry)
        if not entry.is_positions:
            self._actions.add(entry)
        self.counts[call["subject"]] += 1
        self._last_order = max(self._last_order, entry.age[0])
        return entry

    def _forget(self, entry: Entry) -> None:
        self.counts[entry.call["subject"]] -= entry in self._entries
        for each in (self._entries, self._actions, self._unstored):
            each.discard(entry)
