"""A minimal copy of the repository to which tests add migrations, with helpers to apply them."""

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

from common.system.paths import REPOSITORY
from ops.database.schema import migrations
from ops.database.schema import sources as schema
from ops.database.schema.upgrade import DEFAULT_RETRY_POLICY, RetryPolicy, bring_up_to_date
from ops.shared.errors import OperatorError
from tests.support.command import saferoute_here
from tests.support.postgres import Primary


@dataclass
class Checkout:
    """A folder with sql/ and migrations/, and the name of the database to migrate, which need not
    exist yet.
    """

    folder: Path
    primary: Primary
    database: str

    def add(self, title: str, text: str, flags: str = "pre") -> Path:
        """Add a migration with the next number, or overwrite the one with this title."""
        (self.folder / "migrations").mkdir(exist_ok=True)
        there = sorted((self.folder / "migrations").glob("*.sql"))
        again = [path for path in there if path.stem[5:] == title]
        name = f"{len(there) + 1:04}_{title}.sql"
        path = again[0] if again else self.folder / "migrations" / name
        path.write_text(f"-- migration: {flags}\n{text}\n")
        return path

    def write(self, path: str, text: str) -> None:
        """Write a file under sql/."""
        file = self.folder / "sql" / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)

    def known(self) -> list[migrations.Migration]:
        """Return the checkout's migrations in order."""
        return migrations.known(self.folder / "migrations")

    def status(self) -> list[str]:
        """Return each migration's state, as `saferoute migrate status` reports it."""
        return [entry["state"] for entry in json.loads(self.run("status", "--json").stdout)]

    def run(self, *arguments: object) -> subprocess.CompletedProcess[str]:
        """Run `saferoute migrate` with these arguments, in this process."""
        with pytest.MonkeyPatch.context() as patch:
            known = self.known()
            patch.setattr(migrations, "known", lambda: known)
            return saferoute_here("migrate", *arguments, **self._environment)

    def start(self) -> subprocess.Popen[bytes]:
        """Start `saferoute migrate` in a separate process, from a copy of the source code."""
        for name in ("common", "ops"):
            shutil.copytree(REPOSITORY / name, self.folder / name)
        # The code recognises a repository checkout by its pyproject.toml.
        shutil.copy(REPOSITORY / "pyproject.toml", self.folder)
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

    def migrate(
        self, phase: str | None = None, retry_policy: RetryPolicy = DEFAULT_RETRY_POLICY
    ) -> list[str]:
        """Migrate as `saferoute migrate` does, and return the names of the applied steps."""
        conninfo = self.primary.conninfo(self.database)
        schema.create_database(conninfo, self.database)
        return [done.name for done in bring_up_to_date(conninfo, self.known(), phase, retry_policy)]

    def refused(
        self, phase: str | None = None, retry_policy: RetryPolicy = DEFAULT_RETRY_POLICY
    ) -> str:
        """Migrate, expect a one-line OperatorError, and return its message."""
        with pytest.raises(OperatorError) as caught:
            self.migrate(phase, retry_policy)
        assert "\n" not in str(caught.value)
        return str(caught.value)

    @contextmanager
    def locked(self, table: str) -> Iterator[None]:
        """Lock the table in another session, in the mode that a write takes (ROW EXCLUSIVE)."""
        with psycopg.connect(self.primary.conninfo(self.database)) as connection:
            connection.execute(f"lock table {table} in row exclusive mode")
            yield
            connection.rollback()

    def query(self, query: str) -> Sequence[tuple[object, ...]]:
        """Run a statement as the superuser, and return its rows."""
        with psycopg.connect(self.primary.conninfo(self.database)) as connection:
            cursor = connection.execute(query)
            return cursor.fetchall() if cursor.description else []
