"""The verdict names the session at the root of a lock's queue, and its remedy frees our work."""

from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import ExitStack, closing

import psycopg
import pytest

from tests.support import alert_calls, remedies
from tests.support.postgres import Primary
from tests.support.waiting import wait_for

Connect = Callable[..., psycopg.Connection]
WAITING = "select from pg_locks where pid = %s and not granted"


@pytest.fixture
def db(own_db: psycopg.Connection) -> psycopg.Connection:
    own_db.autocommit = True
    own_db.execute("update ops.thresholds set amount = 0 where name ^@ 'lock_'")
    own_db.execute("create table public.things as select 1 as n; grant all on things to worker")
    return own_db


@pytest.fixture
def pool() -> Iterator[ThreadPoolExecutor]:
    with ThreadPoolExecutor() as threads:
        yield threads


@pytest.fixture
def connect(db: psycopg.Connection, primary: Primary, pool: object) -> Iterator[Connect]:
    """Yield a function that opens a session. All are ended before the pool waits for them."""
    primary.let_in("worker")
    with ExitStack() as stack:

        def session(**options: str) -> psycopg.Connection:
            opened = psycopg.connect(primary.conninfo(db.info.dbname), **options)
            stack.enter_context(closing(opened))
            stack.callback(
                db.execute, "select pg_terminate_backend(%s, 5000)", [opened.info.backend_pid]
            )
            return opened

        yield session


def queue(
    db: psycopg.Connection, pool: ThreadPoolExecutor, session: psycopg.Connection, statement: str
) -> Future[object]:
    pid, done = session.info.backend_pid, pool.submit(session.execute, statement)
    wait_for(lambda: db.execute(WAITING, [pid]).rowcount, "a session that waits")
    return done


def end_the_root(db: psycopg.Connection, root: psycopg.Connection, locked: str) -> None:
    [says] = remedies.concerns(db, "locks")
    assert says.startswith(f"The session {root.info.backend_pid} of postgres has locked {locked}")
    remedies.run(db, *remedies.commands(db, "locks", locked))


@pytest.mark.parametrize(
    ("held", "wanted", "locked"),
    [
        ("update things set n = 2", "update things set n = 3", "a row of public.things"),
        ("select from things for share", "delete from things", "a row of public.things"),
        ("insert into things values (5)", "insert into things values (5)", "a row"),
        ("select pg_advisory_lock(7); commit", "select pg_advisory_xact_lock(7)", "a key"),
        ("create index on things (n)", "insert into things values (2)", "public.things"),
        ("lock table things in exclusive mode", "select from things for update", "public.things"),
    ],
)
def test_a_lock_of_any_kind_is_named_once_our_session_waits(
    db, connect, pool, held: str, wanted: str, locked: str
) -> None:
    db.execute("create unique index on things (n)")
    (dba := connect()).execute(held)
    assert not remedies.concerns(db, "locks")
    done = queue(db, pool, connect(user="worker"), wanted)
    end_the_root(db, dba, locked)
    done.result(10)
    assert not remedies.concerns(db, "locks")


def test_only_the_root_of_a_queue_is_named(db, connect, pool) -> None:
    (reader := connect()).execute("select from things")
    queue(db, pool, connect(autocommit=True), "alter table things add column m integer")
    assert not remedies.concerns(db, "locks"), "a DBA's own queue is not ours"
    done = queue(db, pool, connect(user="worker"), "select from things")
    end_the_root(db, reader, "public.things")
    done.result(10)


def test_a_reader_is_named_if_a_change_behind_it_blocks_the_verdict(db, connect, pool) -> None:
    (reader := connect()).execute("select from core.watches")
    done = queue(db, pool, connect(autocommit=True), "alter table core.watches add column m int")
    end_the_root(db, reader, "core.watches")
    done.result(10)


def test_an_uncommitted_index_on_alerts_is_named_before_an_sos_waits(db, connect) -> None:
    (dba := connect()).execute("create index on core.alerts (raised_at)")
    db.execute("update ops.thresholds set amount = 600 where name = 'lock_red_s'")
    assert not remedies.concerns(db, "locks"), "a migration may hold it briefly"
    db.execute("update ops.thresholds set amount = 0 where name = 'lock_red_s'")
    end_the_root(db, dba, "core.alerts")
    alert_calls.raise_sos(db)


def test_the_workers_are_not_blamed_for_a_message_that_is_locked(db, connect) -> None:
    alert_calls.add_contact(db, alert_calls.MUM)
    alert_calls.raise_sos(db)
    db.execute("update ops.thresholds set amount = 0 where name ~ '^(delivery|alarm_queue)_red_s'")

    def advice() -> list[str]:
        found = remedies.concerns(db, "workers") | remedies.concerns(db, "undelivered_alerts")
        return [f"{says} {remedy}" for says, remedy in found.items()]

    assert ["worker-alarm" in each for each in advice()] == [True, True]
    (dba := connect()).execute("update core.alert_deliveries set error = error")
    ending = f"pg_terminate_backend({dba.info.backend_pid})"
    assert [ending in each and "worker" not in each for each in advice()] == [True, True]
    end_the_root(db, dba, "a row of core.alert_deliveries")
    wait_for(lambda: not remedies.concerns(db, "locks"), "the end of the concern")
