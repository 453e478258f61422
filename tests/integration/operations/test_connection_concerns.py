"""Used-up connections are a concern, and each of its two remedies lets a new session in."""

from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress

import psycopg
import pytest

from tests.support import remedies
from tests.support.postgres import Primary
from tests.support.waiting import wait_for


@contextmanager
def all_taken(conninfo: str) -> Iterator[None]:
    with ExitStack() as stack:
        with suppress(psycopg.OperationalError):
            for _ in range(1000):
                stack.enter_context(closing(psycopg.connect(conninfo, application_name="Bo's")))
        yield


@pytest.mark.parametrize(
    ("limit", "words", "remedy"),
    [
        ("alter role worker connection limit 5", "The role worker has used up its 5", 0),
        ("alter role worker connection limit 5", "The role worker has used up its 5", 1),
        ('alter database "{}" connection limit 5', "The database ", 1),
        ("alter role worker connection limit -1", "The server has used up", 0),
    ],
)
def test_the_sessions_that_took_all_connections_are_named(
    own_db: psycopg.Connection, primary: Primary, limit: str, words: str, remedy: int
) -> None:
    db, own_db.autocommit = own_db, True
    primary.let_in("worker")
    conninfo = f"{primary.conninfo(db.info.dbname)} user=worker"
    [(usual,)] = db.execute("select rolconnlimit from pg_roles where rolname = 'worker'")
    try:
        db.execute(limit.format(db.info.dbname))
        wait_for(lambda: not remedies.concerns(db, "connections"), "room for connections")
        with all_taken(conninfo):
            [says] = remedies.concerns(db, "connections")
            assert "belong to worker, with the application name 'Bo''s'" in says
            remedies.run(db, remedies.commands(db, "connections", words)[remedy])
            wait_for(lambda: not remedies.concerns(db, "connections"), "the end of the concern")
            psycopg.connect(conninfo).close()
    finally:
        db.execute(f"alter role worker connection limit {usual}")
