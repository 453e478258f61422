"""Tests the workers' pool of database connections."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from psycopg_pool import ConnectionPool

from ops.database.schema import locks
from tests.support.postgres import conninfo
from tests.support.waiting import wait_for
from worker.runtime import database


def test_no_task_fails_on_a_connection_that_a_switchover_has_closed(db, monkeypatch):
    options = {"autocommit": True, "application_name": "idle worker"}
    with ConnectionPool(conninfo(db), min_size=4, kwargs=options) as pool:
        monkeypatch.setattr(database, "_pool", lambda: pool)
        pool.wait()
        closed = db.execute(
            "select pg_terminate_backend(pid, 10000) from pg_stat_activity "
            "where application_name = 'idle worker'"
        )
        assert closed.fetchall() == [(True,)] * 4
        for _ in range(4):
            assert database.call("claim_delivery", "00000000-0000-4000-8000-000000000000") is None


@pytest.fixture
def worker(db, monkeypatch):
    """Give the module one connection as the role worker, and return its process id."""
    options = {"autocommit": True, "options": "-c role=worker"}
    with ConnectionPool(conninfo(db), min_size=1, kwargs=options) as pool:
        monkeypatch.setattr(database, "_pool", lambda: pool)
        with pool.connection() as connection:
            pid = connection.info.backend_pid
        yield pid


@pytest.mark.parametrize("earlier_calls", [0, 12], ids=["new", "prepared"])
def test_a_task_waits_at_the_gate_and_then_calls_the_new_function(db, worker, earlier_calls):
    held = "select relation::regclass::text, granted from pg_locks where pid = %s and relation > 0"
    for _ in range(earlier_calls):
        database.call("nudge", 1)
    with ThreadPoolExecutor(1) as thread:
        try:
            locks.take(db, [])
            answer = thread.submit(database.call, "nudge", 1)
            wait_for(lambda: ("tasks.gate", False) in db.execute(held, [worker]), "a waiting task")
            assert db.execute(held, [worker]).fetchall() == [("tasks.gate", False)]
            db.execute(
                "drop function tasks.nudge; create function tasks.nudge(integer, text default '')"
                " returns integer return 77; grant execute on function tasks.nudge to worker"
            )
        finally:
            db.commit()
        assert answer.result(60) == 77
