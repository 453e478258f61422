"""The views of bloat, locks and slow calls, as an operator sees them."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest

from tests.support.postgres import conninfo
from tests.support.waiting import wait_for


@pytest.fixture
def operator(own_db: psycopg.Connection) -> Iterator[psycopg.Connection]:
    with psycopg.connect(conninfo(own_db), autocommit=True) as connection:
        connection.execute("set role operator; set lock_timeout = '5s'")
        yield connection


def test_the_wasted_space_is_what_a_rewrite_frees(own_db, operator) -> None:
    own_db.autocommit = True
    own_db.execute("""
        set role saferoute_owner;
        create table core.notes with (fillfactor = 80, autovacuum_enabled = off)
        as select n, md5(n::text) from generate_series(1, 20000) as n;
        delete from core.notes where n % 4 > 0;
        select pg_stat_force_next_flush()
    """)
    own_db.execute("analyze core.notes")
    query = "select relation, table_bytes, wasted_bytes, dead_percent from ops.bloat limit 1"
    [(name, size, wasted, dead_percent)] = operator.execute(query).fetchall()
    assert (name, dead_percent) == ("core.notes", 75)
    own_db.execute("vacuum full core.notes")
    [[rewritten]] = own_db.execute("select pg_relation_size('core.notes')").fetchall()
    assert wasted == pytest.approx(size - rewritten, rel=0.05)
    own_db.execute("reset role; select pg_stat_reset()")
    query = "select live_rows from ops.bloat where relation::text = 'core.notes'"
    assert operator.execute(query).fetchone() == (5000,)


def test_a_queue_of_locks_names_its_cause(own_db, operator) -> None:
    def run(statement: str) -> None:
        with psycopg.connect(conninfo(own_db)) as session:
            session.execute(statement)

    def waits() -> list[tuple]:
        columns = "waiting_query, locked, blocking_state, is_root"
        return operator.execute(f"select {columns} from ops.blocking_locks").fetchall()

    own_db.execute("table core.alerts")
    with ThreadPoolExecutor() as pool:
        try:
            pool.submit(run, "lock core.alerts")
            wait_for(waits, "a waiting session")
            pool.submit(run, "table core.alerts")
            wait_for(lambda: len(waits()) == 2, "a second one")
            assert waits() == [
                ("lock core.alerts", "core.alerts", "idle in transaction", True),
                ("table core.alerts", "core.alerts", "active", False),
            ]
            assert operator.execute("table ops.bloat").fetchall()
        finally:
            own_db.rollback()
    assert not waits()


def test_the_slowest_calls_say_why_they_are_empty(operator) -> None:
    notices = []
    operator.add_notice_handler(lambda notice: notices.append(notice.message_primary))
    assert not operator.execute("table ops.slowest_calls").fetchall()
    assert notices == ["No calls are recorded, because pg_stat_statements is not set up."]
