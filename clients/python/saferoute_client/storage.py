"""Store the session, the queue, and the current walk and alert across restarts of the app."""

import contextlib
import json
import sqlite3
import threading
import weakref
from collections.abc import Iterator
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
    order: NotRequired[int]
    """Sorts the calls by when they were made. A storage that has failed gives out ids later."""
    name: str
    given: dict[str, Any]
    person: str
    """The call is sent only in this person's name."""
    key: str | None
    """The Idempotency-Key of every attempt."""
    subject: str | None
    """The walk or alert that made the call."""
    held_until: NotRequired[float]
    """An SOS is not sent before this time, while the token function may name another person."""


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
    """An SQLite file that only its owner can read. Several clients may share it."""

    def __init__(self, path: str | Path) -> None:
        """Open or create the file. With `:memory:`, nothing outlives the program."""
        self.is_in_memory = path == ":memory:"
        self._path = path
        self._database: sqlite3.Connection | None = None
        self._lock = threading.RLock()
        self._has_tables = False
        with contextlib.suppress(OSError, sqlite3.Error):  # Each use tries again, and raises.
            self._database = self._connect()

    def read(self, key: str) -> Any:
        with self._open() as database:
            row = database.execute("select value from kept where key = ?", [key]).fetchone()
        return row and json.loads(row[0])

    def write(self, key: str, value: Any) -> None:
        with self._open() as database:
            database.execute(
                "replace into kept (key, value) values (?, ?)", [key, json.dumps(value)]
            )

    def remove(self, key: str) -> None:
        with self._open() as database:
            database.execute("delete from kept where key = ?", [key])

    def put(self, call: QueuedCall) -> int:
        row = (call.get("id"), json.dumps(call))
        with self._open() as database:
            stored = database.execute("replace into outbox (id, call) values (?, ?)", row)
        assert stored.lastrowid is not None
        return stored.lastrowid

    def all(self) -> list[QueuedCall]:
        calls = []
        with self._open() as database:
            for call_id, call in database.execute("select id, call from outbox order by id"):
                with contextlib.suppress(ValueError, TypeError):  # Damage must hide no other call.
                    calls.append(json.loads(call) | {"id": call_id})
        return calls

    def drop(self, call_id: int) -> None:
        with self._open() as database:
            database.execute("delete from outbox where id = ?", [call_id])

    def drop_all(self, call_ids: list[int]) -> None:
        """Remove calls with one commit."""
        with self._open() as database, database:
            database.execute("begin immediate")
            for call_id in call_ids:
                self.drop(call_id)

    def _connect(self) -> sqlite3.Connection:
        if not self.is_in_memory:
            Path(self._path).parent.mkdir(0o700, parents=True, exist_ok=True)
            Path(self._path).touch(0o600)
        database = sqlite3.connect(self._path, isolation_level=None, check_same_thread=False)
        weakref.finalize(self, database.close)
        return database

    @contextlib.contextmanager
    def _open(self) -> Iterator[sqlite3.Connection]:
        """Create the tables at first use, so that an app can start with a damaged file."""
        with self._lock:
            self._database = self._database or self._connect()
            if not self._has_tables:
                self._database.executescript(_SCHEMA)
                self._has_tables = True
            yield self._database
