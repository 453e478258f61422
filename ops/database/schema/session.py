"""The session of a migration: its transactions, retries and progress.

If a lock is not granted within `lock_timeout`, the work is rolled back and retried. Other queries
therefore never queue behind a waiting migration for longer than that.
"""

import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import count

import psycopg
from tenacity import Retrying, retry_if_exception_type, stop_after_attempt, wait_random

from ops.database.schema import locks, migrations, pieces, sources
from ops.database.schema.migrations import Migration
from ops.database.schema.pieces import Piece
from ops.shared.errors import OperatorError

LOCK_ERRORS = (psycopg.errors.LockNotAvailable, psycopg.errors.DeadlockDetected)
OnProgress = Callable[[str], None]


@dataclass(frozen=True)
class RetryPolicy:
    """How long a migration waits for locks: the seconds per attempt, and the number of attempts.

    Keep the timeout short: while a migration waits for a table's lock, queries that read the table
    queue behind it.
    """

    lock_timeout: float = 0.1
    attempts: int = 50


@dataclass(frozen=True)
class Done:
    """A finished step and its duration. A full install is reported as one step named `schema`."""

    name: str
    seconds: float
    warnings: Sequence[str] = ()
    """What the step has told the operator with RAISE WARNING."""


class Session:
    """Runs steps on a connection in autocommit, and collects their durations and warnings."""

    def __init__(
        self, connection: psycopg.Connection, retry_policy: RetryPolicy, on_progress: OnProgress
    ) -> None:
        self.connection, self.retry_policy, self.on_progress = connection, retry_policy, on_progress
        self.current = ""
        self._seconds: dict[str, float] = defaultdict(float)
        self._warnings: dict[str, list[str]] = defaultdict(list)

    @contextmanager
    def step(self, name: str, detail: str = "") -> Iterator[None]:
        """Count the block as a part of this step."""
        self.current, begun = name, time.monotonic()
        self.on_progress(f"{name}: {detail}" if detail else name)
        with migrations.warnings_of(self.connection) as warnings:
            yield
        self._seconds[name] += time.monotonic() - begun
        self._warnings[name] += [each for each in warnings if each not in self._warnings[name]]

    def done(self, name: str) -> Done:
        return Done(name, self._seconds[name], self._warnings[name])

    def retry[T](self, act: Callable[[], T], attempts: int | None = None, pause_s: float = 2) -> T:
        """Call `act`, and again after lock timeouts, with random pauses of up to `pause_s`."""
        return Retrying(
            retry=retry_if_exception_type(LOCK_ERRORS),
            stop=stop_after_attempt(attempts or self.retry_policy.attempts),
            wait=wait_random(pause_s / 4, pause_s),
            before_sleep=lambda state: self.on_progress(
                f"{self.current}: timed out waiting for a lock, attempt {state.attempt_number + 1}"
            ),
            reraise=True,
        )(act)

    def commit[T](self, act: Callable[[], T], attempts: int | None = None) -> T:
        """Call `act` in a transaction, and again after lock timeouts."""

        earlier_attempts = count()

        def attempt() -> T:
            with self.connection.transaction():
                sources.prepare(self.connection)
                if next(earlier_attempts):
                    locks.hold_off_autovacuum(self.connection)
                timeout_ms = round(self.retry_policy.lock_timeout * 1000)
                self.connection.execute(f"set local lock_timeout = {timeout_ms}")
                return act()

        return self.retry(attempt, attempts)

    def announce(self) -> None:
        """Make the API reload its list of functions."""
        self.connection.execute("notify saferoute_catalogue")

    def take_gate(self, found: Sequence[Piece]) -> None:
        """Take the gate and the locks of these pieces. A timeout names a single piece."""
        try:
            locks.take(self.connection, (piece.text for piece in found))
        except LOCK_ERRORS as error:
            if len(found) == 1:
                error.add_note(f"{found[0].file} line {found[0].line}")
            raise

    def apply(self, migration: Migration, found: Sequence[Piece] | None = None) -> None:
        """Run a migration, or only these pieces of it, and record it as applied."""
        connection = self.connection
        found = pieces.of_migration(migration) if found is None else found
        _begin(connection, migration)
        if migration.in_transaction:
            blocking = [piece for piece in found if locks.is_blocking(piece.text)]
            if blocking and migration.phase == "post":
                self.take_gate(blocking)
            for piece in found:
                piece.execute(connection)
        else:
            for piece in found:
                self.run_alone(piece)
            _refuse_invalid_indexes(connection, migration)
        connection.execute(
            "update core.migrations set finished_at = clock_timestamp() where number = %s",
            [migration.number],
        )

    def run_alone(self, piece: Piece, text: str | None = None) -> None:
        """Run a piece, or `text` in its place, outside any transaction."""
        self.connection.execute(f"set role {piece.role}".encode())
        try:
            piece.execute(self.connection, text or piece.text)
        finally:
            if not self.connection.closed:
                self.connection.execute("reset role")


def _begin(connection: psycopg.Connection, migration: Migration) -> None:
    """Record the migration in `core.migrations` before it runs.

    Raise OperatorError if another session has already applied it. If another session is applying it
    in an open transaction, the insert waits until that transaction ends.
    """
    noted = connection.execute(
        "insert into core.migrations as m (number, name, checksum) values (%s, %s, %s)"
        " on conflict (number) do update"
        " set checksum = excluded.checksum, began_at = excluded.began_at"
        " where m.finished_at is null",
        [migration.number, migration.name, migration.checksum],
    )
    if noted.rowcount == 0:
        raise OperatorError(
            f"the migration {migration.name} has just been applied by another session: check "
            "`saferoute migrate status`"
        )


def _refuse_invalid_indexes(connection: psycopg.Connection, migration: Migration) -> None:
    row = connection.execute(
        "select i.indexrelid::regclass::text from pg_index as i"
        " inner join pg_class as c on c.oid = i.indexrelid"
        " where not i.indisvalid and c.relkind = 'i' and position(c.relname in %s) > 0 limit 1",
        [migration.text],
    ).fetchone()
    if row is not None:
        raise OperatorError(
            f"migrations/{migration.name}.sql left the index {row[0]} invalid, as an interrupted "
            "CREATE INDEX CONCURRENTLY does: begin the file with "
            "`drop index concurrently if exists`, then migrate again"
        )
