"""Run every pgTAP file in this folder.

The files share one database, so each runs in a transaction that is rolled back. A file only
states its plan and its assertions.
"""

import re
from collections.abc import Iterator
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
def session(shared_database: str) -> Iterator[psycopg.Connection]:
    """The session of all files. Like one of the API's pool, it keeps its compiled functions."""
    with connect(shared_database) as connection:
        yield connection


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
