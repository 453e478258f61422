"""Vacuum takes no lock that an alarm would have to wait for."""

import pytest

from ops.database.schema import queues

_FILL = "select pgmq.send(%s, '{}'::jsonb) from generate_series(1, 500)"


@pytest.mark.parametrize("is_upgraded", [False, True])
def test_vacuum_does_not_lock_an_emptied_queue_to_shrink_it(db, is_upgraded):
    db.autocommit = True
    for name in queues.NAMES:
        table = f"pgmq.q_{name}"
        db.execute(_FILL, [name])
        if is_upgraded:
            db.execute(f"alter table {table} reset (vacuum_truncate)")
            queues.install(db)
        assert db.execute(f"delete from {table}").rowcount == 500
        size = f"select pg_relation_size('{table}')"
        before = db.execute(size).fetchone()
        db.execute(f"vacuum {table}")
        assert db.execute(size).fetchone() == before


def test_vacuum_does_not_lock_the_emptied_table_of_watches_to_shrink_it(db):
    db.autocommit = True
    with db.transaction():
        db.execute("select tests.authenticate_as(tests.walker())")
        db.execute("select api.start_journey(tests.walk_id(), -77.03, 38.9)")
        db.execute("select api.watch_journey(tests.walk_id())")
    assert db.execute("delete from core.watches").rowcount == 1
    db.execute("vacuum core.watches")
    assert db.execute("select pg_relation_size('core.watches')").fetchone()[0] > 0
