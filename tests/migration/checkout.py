"""Migrations that a test may add to, and the command that applies them."""

import json
import os
import shutil
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

import psycopg
import pytest

from common.places import REPOSITORY
from ops.errors import OperatorError
from ops.schema import migrations
from ops.schema import sources as schema
from ops.schema.upgrade import PATIENT, Patience, bring_up_to_date
from tests.support.command import saferoute_here
from tests.support.postgres import Primary


@dataclass
class Checkout:
    """`folder` has sql/ and migrations/; `database` need not exist."""

    folder: Path
    primary: Primary
    database: str

    def add(self, title: str, text: str, flags: str = "pre") -> Path:
        """Add a migration with the next number, or write it again."""
        (self.folder / "migrations").mkdir(exist_ok=True)
        there = sorted((self.folder / "migrations").glob("*.sql"))
        again = [path for path in there if path.stem[5:] == title]
        name = f"{len(there) + 1:04}_{title}.sql"
        path = again[0] if again else self.folder / "migrations" / name
        path.write_text(f"-- migration: {flags}\n{text}\n")
        return path

    def write(self, path: str, text: str) -> None:
        """Write a file of sql/."""
        file = self.folder / "sql" / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def known(self) -> list[migrations.Migration]:
        """All of them, in order."""
        return migrations.known(self.folder / "migrations")

    def status(self) -> list[str]:
        """The state of each migration, by `saferoute migrate status`."""
        return [entry["state"] for entry in json.loads(self.run("status", "--json").stdout)]

    def run(self, *arguments: object) -> subprocess.CompletedProcess[str]:
        """Run `saferoute migrate` with these arguments, in this process."""
        with pytest.MonkeyPatch.context() as patch:
            known = self.known()
            patch.setattr(migrations, "known", lambda: known)
            return saferoute_here("migrate", *arguments, **self._environment)

    def start(self) -> subprocess.Popen[bytes]:
        """Begin `saferoute migrate` in a process of its own, from a copy of its sources."""
        for name in ("common", "ops"):
            shutil.copytree(REPOSITORY / name, self.folder / name)
        shutil.copy(REPOSITORY / "pyproject.toml", self.folder)  # which makes it a clone
        return subprocess.Popen(
            [sys.executable, "-c", "from ops.command import main; main()", "migrate"],
            cwd=self.folder,
            stdout=subprocess.DEVNULL,
            env={**os.environ, "SAFEROUTE_ENV_FILE": os.devnull, **self._environment},
        )

    @property
    def _environment(self) -> dict[str, str]:
        return {
            "SAFEROUTE_DATABASE_HOSTS": f"{self.primary.host}:{self.primary.port}",
            "SAFEROUTE_DATABASE": self.database,
            "SAFEROUTE_ADMIN_PASSWORD": self.primary.password,
        }

    def migrate(self, phase: str | None = None, patience: Patience = PATIENT) -> list[str]:
        """What `saferoute migrate` does; the names of what was applied."""
        conninfo = self.primary.conninfo(self.database)
        schema.create_database(conninfo, self.database)
        return [done.name for done in bring_up_to_date(conninfo, self.known(), phase, patience)]

    def refused(self, phase: str | None = None, patience: Patience = PATIENT) -> str:
        """What it says where it cannot."""
        with pytest.raises(OperatorError) as caught:
            self.migrate(phase, patience)
        assert "\n" not in str(caught.value)
        return str(caught.value)

    @contextmanager
    def locked(self, table: str) -> Iterator[None]:
        """Somebody else writes to the table, and has not committed yet."""
        with psycopg.connect(self.primary.conninfo(self.database)) as connection:
            connection.execute(f"lock table {table} in row exclusive mode")
            yield
            connection.rollback()

    def query(self, query: str) -> Sequence[tuple[object, ...]]:
        """The rows of one statement, as the superuser."""
        with psycopg.connect(self.primary.conninfo(self.database)) as connection:
            cursor = connection.execute(query)
            return cursor.fetchall() if cursor.description else []
