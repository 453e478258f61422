"""Brings a database to this code's schema, by a full install or by applying pending changes.

An advisory lock allows one run at a time. Migrations run in numeric order within their phase,
except that deferred `data` migrations come after the others. The changed files of `sql/` run
between `pre` and `data`, in the same transaction as both if possible. If a table lock is not
granted within `lock_timeout`, the whole transaction is rolled back and retried. Other queries
therefore never queue behind a waiting migration for longer than `lock_timeout`.
"""

import time
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from itertools import groupby

import psycopg
from psycopg.rows import class_row
from tenacity import (
    RetryCallState,
    Retrying,
    retry_if_exception_type,
    retry_if_result,
    stop_after_attempt,
    wait_fixed,
    wait_random,
)

from common.settings import sessions
from ops.database.schema import drift, installed, migrations, queues, sources
from ops.database.schema.locks import NeededLocks
from ops.database.schema.migrations import Applied, Migration
from ops.database.schema.sources import Source
from ops.shared.errors import OperatorError

PHASES = ("pre", "post")
"""The phases of a rolling deployment: `pre` runs before the new code starts serving, and `post`
runs after the old code has stopped.
"""
_KEY = "saferoute migrate"
_LOCK_ERRORS = (psycopg.errors.LockNotAvailable, psycopg.errors.DeadlockDetected)


@dataclass(frozen=True)
class State:
    """A database's applied and pending changes, in order."""

    is_empty: bool
    applied: list[Applied]
    pending: list[Migration]
    outdated: list[Source]
    """Files of `sql/` that must be run again."""
    obsolete: list[str]
    """Objects that no file of `sql/` creates any more, such as `function core.geohash_box`."""
    files: Sequence[Source] = ()
    """All files of `sql/`, so that they need not be read again while calls wait for a lock."""


@dataclass(frozen=True)
class Patience:
    """How long a migration waits for locks: the seconds per attempt, and the number of attempts.

    Keep the timeout short: while a migration waits for a table's lock, queries that read the table
    queue behind it.
    """

    lock_timeout: float = 0.1
    attempts: int = 50


@dataclass(frozen=True)
class Step:
    """A step of an upgrade: applying a migration, rerunning files of `sql/`, or dropping objects.

    `act` performs the step. `parts` lists its files or objects, for the output of a dry run.
    """

    name: str
    act: Callable[[psycopg.Connection], None]
    parts: Sequence[str]
    in_transaction: bool = True
    joins: bool = False
    """If true, this step runs in the same transaction as the neighbouring steps that also set
    `joins`.

    A table, its rows and the functions that use them are then changed atomically.
    """
    replaces: Sequence[str] = ()
    """The objects that the step defines in full or drops, such as `function core.geohash_box`."""


@dataclass(frozen=True)
class Done:
    """A finished step and its duration. A full install is reported as one step named `schema`."""

    name: str
    seconds: float
    warnings: Sequence[str] = ()
    """What the step has told the operator with RAISE WARNING."""


OnProgress = Callable[[str], None]
PATIENT = Patience()


def bring_up_to_date(
    conninfo: str,
    found: Sequence[Migration],
    phase: str | None = None,
    patience: Patience = PATIENT,
    on_progress: OnProgress = lambda _: None,
) -> Iterator[Done]:
    """Bring the database up to date, or apply only one `phase`. Yield each step as it finishes.

    `conninfo` connects as the admin, and `found` lists all migrations. `on_progress` receives
    progress messages.
    """
    with _locked_session(conninfo, on_progress) as connection:
        state = state_of(connection, found)
        if state.is_empty:
            begun = time.monotonic()
            on_progress("the schema")
            try:
                sources.install(conninfo, found)
            except psycopg.Error as error:
                what = error.diag.message_primary or str(error).strip().partition("\n")[0]
                raise OperatorError(
                    f"{what}; nothing was installed (`saferoute install --check` lists what is "
                    "missing, and `saferoute install --sql` prints what needs a superuser)"
                ) from error
            yield Done("schema", time.monotonic() - begun)
            return
        if not _exists(connection, "core.installed_files"):
            installed.begin_notes(connection)
            state = state_of(connection, found)
        pending = due(state, phase)
        # A changed file would create a dropped table again, empty, and so hide the loss.
        if pending and (missing := drift.missing_tables(connection)):
            raise OperatorError(f"nothing was applied, because {drift.summary(missing)}")
        for steps in _group_by_transaction(pending):
            # A transaction of several steps changes tables, usually together with functions.
            locks = NeededLocks(connection, state.outdated if len(steps) > 1 else [])
            yield from _run_with_retries(connection, steps, locks, patience, on_progress)
        drift.ensure_record(connection, (source.text for source in sources.files()))
        if _has_role(connection, "saferoute_tasks"):
            on_progress("the queues")
            queues.install(connection)


def state_of(connection: psycopg.Connection, found: Sequence[Migration]) -> State:
    """Return the database's state. Raise OperatorError if it cannot be migrated."""
    if not _exists(connection, "core.migrations"):
        if connection.execute("select to_regnamespace('core')").fetchone() == (None,):
            return State(True, [], list(found), sources.files(), [])
        raise OperatorError(
            "the database has a schema core that no release of Safe Route created: install into "
            "an empty database"
        )
    applied = _applied(connection)
    migrations.check_applied(applied, found)
    finished = {entry.number for entry in applied if entry.finished_at}
    pending = [migration for migration in found if migration.number not in finished]
    files = sources.files()
    if not _exists(connection, "core.installed_files"):
        return State(False, applied, pending, files, [], files)
    outdated, obsolete = (
        installed.outdated(connection, files),
        installed.obsolete(connection, files),
    )
    return State(False, applied, pending, outdated, obsolete, files)


def due(state: State, phase: str | None) -> list[Step]:
    """Return the pending steps of a phase in order, or of all phases if `phase` is None."""
    if phase is not None and phase not in PHASES:
        raise OperatorError(f"{phase} is not a phase: set --phase to {' or '.join(PHASES)}")
    steps: dict[str, list[Step]] = {each: [] for each in migrations.PHASES}
    for migration in sorted(state.pending, key=lambda each: each.is_deferred):
        act = partial(_apply, migration=migration)
        joins = migration.phase != "post" and migration.in_transaction and not migration.is_deferred
        step = Step(migration.name, act, [migration.name], migration.in_transaction, joins)
        steps[migration.phase].append(step)
    if state.outdated:
        deferred = {name for migration in state.pending for name in migration.indexes}
        act = partial(installed.run, changed=state.outdated, every=state.files, deferred=deferred)
        names = [f"sql/{source.name}".removeprefix("sql/../") for source in state.outdated]
        made = [each for source in state.outdated for each in source.makes]
        steps["pre"].append(Step(_files_label(names), act, names, joins=True, replaces=made))
    if state.obsolete:
        act = partial(installed.drop, obsolete=state.obsolete)
        names = [f"drop {each}" for each in state.obsolete]
        steps["post"].append(Step("what is no longer used", act, names, replaces=state.obsolete))
    before = steps["pre"] + steps["data"]
    if phase == "post" and before:
        raise OperatorError(
            f"cannot run --phase post before {before[0].name} is applied: run --phase pre first, "
            "or stop the platform and migrate without --phase"
        )
    return {None: before + steps["post"], "pre": before, "post": steps["post"]}[phase]


def _files_label(names: Sequence[str]) -> str:
    folders = dict.fromkeys("languages/" if name.startswith("../") else "sql/" for name in names)
    return names[0] if len(names) == 1 else f"{len(names)} files of {' and '.join(folders)}"


@contextmanager
def _locked_session(conninfo: str, on_progress: OnProgress) -> Iterator[psycopg.Connection]:
    """Yield a session that holds the migration lock."""
    with psycopg.connect(
        conninfo,
        autocommit=True,
        prepare_threshold=None,
        application_name="saferoute migrate",
        options=sessions.options(),
    ) as connection:
        # Poll for the lock instead of blocking on it, to avoid a deadlock. The lock's holder may
        # run CREATE INDEX CONCURRENTLY, which waits for all running statements to finish. That
        # would include our statement, which in turn would be waiting for the lock.
        Retrying(
            retry=retry_if_result(lambda locked: not locked),
            wait=wait_fixed(0.2),
            before_sleep=lambda _: on_progress("another saferoute migrate to end"),
        )(_try_lock, connection)
        yield connection


def _try_lock(connection: psycopg.Connection) -> bool:
    query = "select pg_try_advisory_lock(hashtextextended(%s, 0))"
    return connection.execute(query, [_KEY]).fetchone() == (True,)


def _group_by_transaction(steps: Iterable[Step]) -> Iterator[list[Step]]:
    for joins, found in groupby(steps, key=lambda step: step.joins):
        some = list(found)
        yield from [some] if joins else [[step] for step in some]


def _run_with_retries(
    connection: psycopg.Connection,
    steps: Sequence[Step],
    locks: NeededLocks,
    patience: Patience,
    on_progress: OnProgress,
) -> list[Done]:
    """Run the steps, in one transaction if they allow it, and retry after lock timeouts."""
    current, notes = steps[0], list[str]()

    def report_retry(state: RetryCallState) -> None:
        # Remember the statement that needs the lock, because later attempts fail before it runs.
        notes.extend(getattr(state.outcome and state.outcome.exception(), "__notes__", []))
        on_progress(
            f"{current.name}: timed out waiting for a lock, attempt {state.attempt_number + 1}"
        )

    def attempt() -> list[Done]:
        recording = drift.recording(connection, [name for step in steps for name in step.replaces])
        if not steps[0].in_transaction:
            with recording:
                return list(each())
        with locks.watched(), connection.transaction():
            sources.prepare(connection)
            connection.execute(f"set local lock_timeout = {round(patience.lock_timeout * 1000)}")
            with recording:
                locks.take()
                return list(each())

    def each() -> Iterator[Done]:
        nonlocal current
        for current in steps:
            begun = time.monotonic()
            on_progress(current.name)
            with migrations.warnings_of(connection) as warnings:
                current.act(connection)
            yield Done(current.name, time.monotonic() - begun, warnings)

    try:
        done = Retrying(
            retry=retry_if_exception_type(_LOCK_ERRORS),
            stop=stop_after_attempt(patience.attempts),
            wait=wait_random(0.5, 2),
            before_sleep=report_retry,
            reraise=True,
        )(attempt)
    except psycopg.Error as error:
        if notes and isinstance(error, _LOCK_ERRORS):
            error.add_note(notes[-1])
        raise OperatorError(_failure_message(current, patience, error)) from error
    connection.execute("notify saferoute_catalogue")  # Make the API reload its list of functions.
    return done


def _apply(connection: psycopg.Connection, migration: Migration) -> None:
    _begin(connection, migration)
    local = "local " if migration.in_transaction else ""
    if not migration.as_superuser:
        connection.execute(f"set {local}role saferoute_owner".encode())
    for statement in migration.statements:
        try:
            connection.execute(statement.text.encode())
        except psycopg.Error as error:
            position = int(error.diag.statement_position or 1) - 1
            line = statement.line + statement.text.count("\n", 0, position)
            error.add_note(f"migrations/{migration.name}.sql line {line}")
            raise
    connection.execute("reset role")
    if not migration.in_transaction:
        _refuse_invalid_indexes(connection, migration)
    connection.execute(
        "update core.migrations set finished_at = clock_timestamp() where number = %s",
        [migration.number],
    )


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


def _failure_message(step: Step, patience: Patience, error: psycopg.Error) -> str:
    where = next(iter(getattr(error, "__notes__", [])), step.name)
    what = error.diag.message_primary or str(error).strip().partition("\n")[0]
    if isinstance(error, _LOCK_ERRORS):
        what += (
            f" ({patience.attempts} attempts of {patience.lock_timeout:g} s). Find the blocking "
            "session in pg_stat_activity"
        )
    if step.in_transaction:
        return (
            f"{where}: {what}. This step was rolled back, and earlier steps remain applied. Fix "
            "the cause, then run `saferoute migrate` again"
        )
    return (
        f"{where}: {what}. This step may be partly applied. Fix the cause, then run "
        "`saferoute migrate` to repeat it"
    )


def _applied(connection: psycopg.Connection) -> list[Applied]:
    with connection.cursor(row_factory=class_row(Applied)) as cursor:
        return cursor.execute(
            "select number, name, checksum, began_at, finished_at"
            " from core.migrations order by number"
        ).fetchall()


def _exists(connection: psycopg.Connection, table: str) -> bool:
    return connection.execute("select to_regclass(%s)", [table]).fetchone() != (None,)


def _has_role(connection: psycopg.Connection, name: str) -> bool:
    return connection.execute("select to_regrole(%s)", [name]).fetchone() != (None,)
