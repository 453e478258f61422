"""A quiet server archives its WAL on time, also after PostgreSQL has restarted by itself."""

import psutil
import pytest

from tests.support.stack import Stack
from tests.support.waiting import ask_until

pytestmark = pytest.mark.servers


def test_a_write_is_archived_while_the_checkpointer_sleeps(stack: Stack) -> None:
    with stack.connect("admin", "primary") as db:
        db.autocommit = True
        db.execute("alter system set archive_timeout = '1s'")
        db.execute("checkpoint")
        # Whether it oversleeps after a restart depends on a race, so the test suspends it.
        find = "select pid from pg_stat_activity where backend_type = 'checkpointer'"
        checkpointer = psutil.Process(db.execute(find).fetchone()[0])
        checkpointer.suspend()
        try:
            db.execute("select pg_reload_conf()")
            write = "select pg_walfile_name(pg_logical_emit_message(true, 'test', ''))"
            segment = db.execute(write).fetchone()
            is_archived = "select last_archived_wal >= %s from pg_stat_archiver"
            ask_until(
                lambda: db.execute(is_archived, segment).fetchone()[0], seconds=60, pause_s=0.2
            )
        finally:
            checkpointer.resume()
            db.execute("alter system reset archive_timeout")
            db.execute("select pg_reload_conf()")
