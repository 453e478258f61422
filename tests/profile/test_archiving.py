"""A quiet server archives its WAL on time, also just after it has started."""

import pytest

from ops.servers.supervision import Supervisor
from tests.support.stack import Stack
from tests.support.waiting import ask_until

pytestmark = pytest.mark.servers


def test_a_write_after_a_clean_restart_is_archived(stack: Stack) -> None:
    with stack.connect("admin", "primary") as db:
        db.autocommit = True
        db.execute("alter system set archive_timeout = '1s'")
    Supervisor(stack.folder).stop_process("primary")
    stack.up()
    with stack.connect("admin", "primary") as db:
        db.autocommit = True
        try:
            write = "select pg_walfile_name(pg_logical_emit_message(true, 'test', ''))"
            segment = db.execute(write).fetchone()
            is_archived = "select last_archived_wal >= %s from pg_stat_archiver"
            ask_until(
                lambda: db.execute(is_archived, segment).fetchone()[0], seconds=20, pause_s=0.2
            )
        finally:
            db.execute("alter system reset archive_timeout")
            db.execute("select pg_reload_conf()")
