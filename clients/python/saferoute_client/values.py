"""The stored values, with a copy in memory that stands in while the storage fails."""

import contextlib
from typing import Any

from saferoute_client.errors import SafeRouteError
from saferoute_client.guard import FIRST_READ_S, WAIT_S, Guard
from saferoute_client.storage import Storage

_FIELDS = {
    "session": {"access", "person", "ends"},
    "current-walk": {"subject", "person"},
    "current-alert": {"subject", "person"},
}


def _is_intact(key: str, value: object) -> bool:
    if key in _FIELDS:
        return isinstance(value, dict) and value.keys() >= _FIELDS[key]
    return isinstance(value, int | float if key == "clock-ahead-s" else str)


class Values:
    """The values of one client. No method raises."""

    def __init__(self, storage: Storage, guard: Guard) -> None:
        self._storage = storage
        self._guard = guard
        self._known: dict[str, Any] = {}
        self._unstored: set[str] = set()

    def read(self, key: str) -> Any:
        """Return a value, or the last one known, or None."""
        if key not in self._unstored:
            limit_s = FIRST_READ_S if key == "session" and key not in self._known else WAIT_S
            with contextlib.suppress(SafeRouteError):
                value = self._guard.read(lambda: self._storage.read(key), limit_s)
                if value is None or _is_intact(key, value):
                    self._known[key] = value
        return self._known.get(key)

    def knows(self, key: str) -> bool:
        """Return whether a value was ever read or written."""
        return key in self._known

    def write(self, key: str, value: object) -> bool:
        """Set a value, or remove it if it is None. Return whether that is stored."""
        self._known[key] = value
        self._unstored.add(key)
        if self._guard.write(
            lambda: self._storage.remove(key) if value is None else self._storage.write(key, value)
        ):
            self._unstored.remove(key)
        return key not in self._unstored

    def catch_up(self) -> None:
        """Retry the failed writes."""
        for key in () if self._guard.is_stuck else tuple(self._unstored):
            self.write(key, self._known[key])
