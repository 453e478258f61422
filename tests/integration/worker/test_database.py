"""Tests the workers' pool of database connections."""

from psycopg_pool import ConnectionPool

from tests.support.postgres import conninfo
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
