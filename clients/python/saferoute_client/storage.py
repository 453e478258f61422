"""Store the session, the queue, and the current walk and alert across restarts of the app."""

import json
import sqlite3
import weakref
from pathlib import Path
from typing import Any, NotRequired, Protocol, TypedDict

_SCHEMA = """
pragma secure_delete = on; -- A queued call may contain her code.
create table if not exists kept (key text primary key, value text not null);
create table if not exists outbox (id integer primary key autoincrement, call text not null);
"""


class QueuedCall(TypedDict):
    """A call in the queue."""

    id: NotRequired[int]
    name: str
    given: dict[str, Any]
    person: str
    """The call is sent only in this person's name."""
    key: str | None
    """The Idempotency-Key of every attempt."""
    subject: str | None
    """The walk or alert that made the call."""


class Storage(Protocol):
    """All values can be written as JSON. A change must be durable when its method returns."""

    def read(self, key: str) -> Any:
        """Return a value, or None."""

    def write(self, key: str, value: Any) -> None:
        """Set a value."""

    def remove(self, key: str) -> None:
        """Remove a value, if it exists."""

    def put(self, call: QueuedCall) -> int:
        """Replace the call with this id, or append one that has none. Never use an id again."""

    def all(self) -> list[QueuedCall]:
        """Return the queued calls with their ids, oldest first."""

    def drop(self, call_id: int) -> None:
        """Remove a call, if it exists."""


class FileStorage(Storage):
    """An SQLite file that only its owner can read. One client at a time may use it."""

    def __init__(self, path: str | Path) -> None:
        """Open or create the file. With `:memory:`, nothing outlives the program."""
        if path != ":memory:":
            Path(path).touch(0o600)
        self._database = sqlite3.connect(path, isolation_level=None, check_same_thread=False)
        weakref.finalize(self, self._database.close)
        self._database.executescript(_SCHEMA)

    def read(self, key: str) -> Any:
        row = self._database.execute("select value from kept where key = ?", [key]).fetchone()
        return row and json.loads(row[0])

    def write(self, key: str, value: Any) -> None:
        self._database.execute(
            "replace into kept (key, value) values (?, ?)", [key, json.dumps(value)]
        )

    def remove(self, key: str) -> None:
        self._database.execute("delete from kept where key = ?", [key])

    def put(self, call: QueuedCall) -> int:
        row = (call.get("id"), json.dumps(call))
        stored = self._database.execute("replace into outbox (id, call) values (?, ?)", row)
        assert stored.lastrowid is not None
        return stored.lastrowid

    def all(self) -> list[QueuedCall]:
        rows = self._database.execute("select id, call from outbox order by id")
        return [json.loads(call) | {"id": call_id} for call_id, call in rows]

    def drop(self, call_id: int) -> None:
        self._database.execute("delete from outbox where id = ?", [call_id])
