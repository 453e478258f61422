"""Run every pgTAP file in this folder.

The files share one database, so each runs in a transaction that is rolled back. A file only
states its plan and its assertions.
"""

import re
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from datetime import UTC, date, datetime
from functools import cache
from pathlib import Path

import psycopg
import pytest

from ops.database.schema.migrations import statements

HERE = Path(__file__).parent
FILES = sorted(path for path in HERE.glob("**/*.sql") if path.parent.name != "helpers")


def connect(conninfo: str) -> psycopg.Connection:
    """Open a session for pgTAP files."""
    # Turn JIT off, as on our servers, because it spends 2 s compiling queries that run in 2 ms.
    options = "-c jit=off -c client_min_messages=warning"
    return psycopg.connect(conninfo, options=options, prepare_threshold=None)


@pytest.fixture(scope="module")
def session_on(primary, renew_template) -> Iterator[Callable[[date], psycopg.Connection]]:
    """A function that returns a session in a database with the partitions of the current day."""
    with ExitStack() as stack:

        @cache
        def session_on(day: date) -> psycopg.Connection:
            name = f"pgtap_{day:%Y%m%d}"
            stack.enter_context(primary.copy(renew_template(), name))
            return stack.enter_context(connect(primary.conninfo(name)))

        yield session_on


@pytest.fixture
def session(session_on) -> psycopg.Connection:
    """The session of all files. Like one of the API's pool, it keeps its compiled functions."""
    return session_on(datetime.now(UTC).date())


def lines(session: psycopg.Connection, path: Path) -> Iterator[str]:
    """Run a file's statements and return their output."""
    with session.transaction(force_rollback=True):
        session.execute("deallocate all")
        for statement in statements(path.read_text()):
            try:
                found = session.execute(statement.text.encode())
            except psycopg.Error as error:
                error.add_note(f"in {path.relative_to(HERE)} line {statement.line}")
                raise
            for row in found.fetchall() if found.description else []:
                yield from str(row[0]).splitlines()


@pytest.mark.parametrize("path", FILES, ids=lambda path: path.relative_to(HERE).as_posix())
def test_pgtap(path: Path, session: psycopg.Connection) -> None:
    said = list(lines(session, path))
    plans = [int(line[3:]) for line in said if re.fullmatch(r"1\.\.\d+", line)]
    passed = [line for line in said if re.match(r"ok \d+", line)]
    assert not [line for line in said if line.startswith("not ok")], "\n".join(said)
    assert len(plans) == 1, "the file printed no plan"
    assert len(passed) == plans[0] > 0, "\n".join(said)
