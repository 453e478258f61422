"""A standby that has reached the flushed WAL position has our write, whatever the DBA's default."""

import pytest

from ops.shared import maintenance

WRITE = "select pg_logical_emit_message(true, 'test', '')::text"
IS_FLUSHED = "select lsn > %s::pg_lsn from ops.wal_position()"


def test_a_consistency_token_covers_its_write(db):
    db.autocommit = True
    db.execute("set synchronous_commit = off")
    call = "select body from core.call('none', false, '', 'POST', '/', '{}', 'test', %s, '{}')"
    for _ in range(5):
        written = db.execute(call, [f"{WRITE}, 1, 1"]).fetchone()
        assert db.execute(IS_FLUSHED, written).fetchone() == (True,)


@pytest.mark.parametrize(
    "upload", ["record_points_together('{}', '[]')", "route_reports('{}', '{}', '{}', '[]')"]
)
@pytest.mark.parametrize(("default", "used"), [("off", "local"), ("on", "on")])
def test_a_group_of_uploads_commits_like_a_call(db, upload, default, used):
    db.execute(f"set synchronous_commit = {default}")
    db.execute(f"select core.{upload}")
    assert db.execute("show synchronous_commit").fetchone() == (used,)


@pytest.mark.usefixtures("environment")
@pytest.mark.parametrize(("default", "used"), [("off", "local"), ("remote_apply", "remote_apply")])
def test_the_position_that_a_command_waits_for_covers_its_write(db, default, used):
    db.execute(f'alter database "{db.info.dbname}" set synchronous_commit = {default}')
    db.commit()
    with maintenance.connect() as session:
        for _ in range(5):
            written = session.execute(WRITE).fetchone()
            assert session.execute(IS_FLUSHED, written).fetchone() == (True,)
        assert session.execute("show synchronous_commit").fetchone() == (used,)
