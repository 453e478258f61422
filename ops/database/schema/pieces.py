"""The units in which a migration runs SQL, each with its place in a file for error messages."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

import psycopg

from ops.database.schema.migrations import Migration
from ops.database.schema.sources import Source
from ops.database.schema.statements import Statement, made, statements


@dataclass(frozen=True, order=True)
class Piece:
    """One statement, or a whole file of functions or texts. Pieces sort in install order."""

    rank: int
    line: int
    file: str
    role: str
    text: str

    @property
    def makes(self) -> tuple[str, str]:
        """The kind and name of the first object that the piece creates, or two empty texts."""
        return made(next(statements(self.text), Statement(1, "")).text) or ("", "")

    @property
    def script(self) -> str:
        """The text, run as its role. The role is set on the first line, so line numbers stay."""
        return f"set local role {self.role}; {self.text}\n; reset role;"

    def execute(self, connection: psycopg.Connection, script: str | None = None) -> None:
        """Run the piece, or a `script` that contains it. Note the file and line on an error."""
        script = script or self.script
        try:
            connection.execute(script.encode())
        except psycopg.Error as error:
            position = int(error.diag.statement_position or 1) - 1
            line = self.line + script.count("\n", 0, position)
            error.add_note(f"{self.file} line {line}")
            raise


def of_source(source: Source, rank: int) -> Iterator[Piece]:
    """Split a file of `sql/`. `rank` is its position in the install order."""
    is_split = source.has_tables or source.is_last
    for each in statements(source.text) if is_split else [Statement(1, source.text)]:
        yield Piece(rank, each.line, f"sql/{source.name}", source.role, each.text)


def of_migration(migration: Migration) -> Sequence[Piece]:
    """Split a migration. Its pieces sort before those of `sql/`."""
    role = "none" if migration.as_superuser else "saferoute_owner"
    file, rank = f"migrations/{migration.name}.sql", migration.number - 10_000
    return [Piece(rank, each.line, file, role, each.text) for each in migration.statements]
