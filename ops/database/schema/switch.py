"""Switches a database from one release's functions to the next, and holds up calls only briefly.

1. Each added column or check commits by itself, and so does each new table. The running release
   does not notice them.
2. One transaction installs the functions, rows and new views, which blocks nobody.
3. That transaction then takes the gate (see `locks`), runs the rest of the `pre` migrations, the
   views, policies and triggers, and the quick `data` migrations, and commits.
4. The files' new indexes on existing tables are built concurrently.

If the run is killed, the database has either the old functions or the new ones, and the next run
goes on. A `pre` statement that fits neither step 1 nor step 3, such as a renaming, must precede the
files. Then the transaction takes the gate at its start, and contains every `pre` migration whole.
It does the same if step 1 would overtake a statement of an earlier migration about the same object.
"""

import hashlib
import re
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property, partial

import psycopg

from ops.database.schema import ordering, pieces, sources
from ops.database.schema.migrations import Migration
from ops.database.schema.ordering import holds_calls_throughout
from ops.database.schema.pieces import Piece
from ops.database.schema.rerun import Rerun
from ops.database.schema.session import Session
from ops.database.schema.sources import Source

_GATE_ATTEMPTS = 5
"""After these, the whole transaction starts again, because a call may be waiting for it."""


def concurrently(index: str, piece: Piece) -> list[str]:
    """Return the statements that build the index of a piece while calls go on."""
    build = piece.text.replace("index", "index concurrently", 1)
    return [f"drop index concurrently if exists {index};", build]


@dataclass
class Switch:
    """The `pre` migrations, changed files and quick `data` migrations that belong together."""

    session: Session
    migrations: Sequence[Migration]
    name: str
    """The name of the step that runs the files."""
    changed: Sequence[Source]
    every: Sequence[Source]
    deferred: Collection[str]
    """The indexes that pending migrations build."""

    def run(self) -> None:
        """Apply all changes. Raise psycopg.Error or OperatorError if one fails."""
        session, connection = self.session, self.session.connection
        old = {oid for (oid,) in connection.execute("select oid from pg_class")}
        is_gate_first = self.is_gate_first()
        if not is_gate_first:
            self._change_tables()
        indexes = session.commit(partial(self._switch, old, is_gate_first))
        session.announce()
        for index, piece in indexes.items():
            with session.step(self.name, f"index {index}"):
                for text in concurrently(index, piece):
                    session.run_alone(piece, text)
        with connection.transaction():
            sources.note(connection, self._files_of(indexes.values()))
        for migration in self._of_phase("data"):
            for piece in pieces.of_migration(migration):
                if ordering.only_warns(piece.text):
                    with session.step(migration.name, "advice"):
                        session.run_alone(piece)

    @cached_property
    def files(self) -> list[Piece]:
        """The pieces of the changed files."""
        changed = {source.name for source in self.changed}
        ranked = ((each, rank) for rank, each in enumerate(self.every) if each.name in changed)
        return [piece for each in ranked for piece in pieces.of_source(*each)]

    @cached_property
    def data(self) -> list[Piece]:
        """The statements of the `data` migrations."""
        return [piece for each in self._of_phase("data") for piece in pieces.of_migration(each)]

    @cached_property
    def pre(self) -> list[Piece]:
        """The statements of the `pre` migrations."""
        return [piece for each in self._of_phase("pre") for piece in pieces.of_migration(each)]

    def _of_phase(self, phase: str) -> list[Migration]:
        return [migration for migration in self.migrations if migration.phase == phase]

    def _files_of(self, found: Collection[Piece]) -> list[Source]:
        names = {piece.file for piece in found}
        return [source for source in self.every if f"sql/{source.name}" in names]

    def new_tables(self) -> list[Piece]:
        """Return the pieces that create a table which does not exist yet."""
        tables = (each for each in self.files if each.makes[0] == "table" and each.role != "none")
        return [each for each in tables if not self._exists(each.makes[1])]

    def is_gate_first(self) -> bool:
        """Return whether everything runs behind the gate, in the order in which it is written."""
        if ordering.overtaking(self.migrations, "pre"):
            return True
        # The files would create a missing type in its new form, which could then not be altered.
        types = [name for each in self.pre for name in re.findall(r"alter type (\S+)", each.text)]
        query = "select from unnest(%s::text[]) as name where to_regtype(name) is null"
        lacks_type = bool(self.session.connection.execute(query, [types]).rowcount)
        return lacks_type or any(map(holds_calls_throughout, self.migrations))

    def _change_tables(self) -> None:
        """Commit each addition to a table, and each new table, by itself."""
        for migration in self._of_phase("pre"):
            for piece in pieces.of_migration(migration):
                if ordering.only_adds(piece.text):
                    with self.session.step(migration.name, f"line {piece.line}"):
                        self.session.commit(partial(self._alter_once, piece))
        # A new table's foreign key keeps writers from the table that it refers to.
        for piece in self.new_tables():
            # If the table needs something else from the files, it is created with them.
            with self.session.step(self.name, piece.makes[1]), suppress(psycopg.ProgrammingError):
                self.session.commit(partial(self._create, piece))

    def _alter_once(self, piece: Piece) -> None:
        """Run a statement unless an interrupted run has committed it.

        The note is not in core.migrations, or the old release would refuse the database as newer.
        """
        digest = hashlib.sha256(piece.text.encode()).hexdigest()
        noted = self.session.connection.execute(
            "insert into core.installed_files (path, digest, makes) values (%s, '', '{}')"
            " on conflict do nothing",
            [f"{piece.file} {digest}"],
        )
        if noted.rowcount:
            self.session.take_gate([piece])
            piece.execute(self.session.connection)

    def _create(self, piece: Piece) -> None:
        if "references " in piece.text:
            self.session.take_gate([piece])
        piece.execute(self.session.connection)

    def _exists(self, table: str) -> bool:
        query = "select to_regclass(%s)"
        return self.session.connection.execute(query, [table]).fetchone() != (None,)

    def _switch(self, old: set[int], is_gate_first: bool) -> dict[str, Piece]:
        """Do the work of the one transaction. Return the indexes that remain to be built."""
        session, connection = self.session, self.session.connection
        if is_gate_first:
            session.take_gate([*self.pre, *self.files])
        for migration in self._of_phase("pre"):
            with session.step(migration.name):
                session.apply(migration, None if is_gate_first else [])
        with session.step(self.name):
            rerun = Rerun(connection, self.every, old, self.deferred)
            for piece in self.pre:
                if not is_gate_first and not ordering.only_adds(piece.text):
                    rerun.postpone(piece)
            rerun.run(self.files, has_gate=is_gate_first)
            sources.note(connection, self.changed)
            connection.execute("delete from core.installed_files where path ^@ 'migrations/'")
        if self.changed or rerun.postponed or self._of_phase("data"):
            attempts = min(_GATE_ATTEMPTS, session.retry_policy.attempts)
            session.retry(partial(self._finish, rerun), attempts, pause_s=0.4)
        return rerun.indexes

    def _finish(self, rerun: Rerun) -> None:
        """Do the work behind the gate. A lock timeout releases the gate, and keeps the rest."""
        session, connection = self.session, self.session.connection
        with connection.transaction():
            with session.step(self.name, "calls wait"):
                rerun.run_postponed()
            for migration in self._of_phase("data"):
                found = pieces.of_migration(migration)
                with session.step(migration.name):
                    session.apply(migration, [p for p in found if not ordering.only_warns(p.text)])
            # A file counts as changed until its indexes are built, so that the next run resumes.
            if rerun.indexes:
                unfinished = [each.file.removeprefix("sql/") for each in rerun.indexes.values()]
                query = "update core.installed_files set digest = '' where path = any(%s)"
                connection.execute(query, [unfinished])
