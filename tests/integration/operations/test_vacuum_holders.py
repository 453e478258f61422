"""Whatever holds back vacuum is named, and following the advice frees the dead rows."""

import re
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest

from ops.deployment.checklist import verdict
from ops.servers.postgres import Server
from tests.support.maintenance import maintenance_of
from tests.support.ports import free_port
from tests.support.postgres import GIVEN_SERVER, OPTIONS, TEMPLATE, Primary, installed_server
from tests.support.waiting import wait_for

pytestmark = pytest.mark.skipif(bool(GIVEN_SERVER), reason="it needs a server of its own")
SETTINGS = OPTIONS | {
    "max_prepared_transactions": "1",
    "wal_receiver_status_interval": "1s",
    "wal_level": "logical",
    "autovacuum": "off",
}
SNAPSHOT = "begin isolation level repeatable read; select 1"


@pytest.fixture(scope="module")
def server(cluster_directory: Path) -> Iterator[Primary]:
    own, _ = installed_server(cluster_directory / "vacuum_holders" / "primary")
    own.server.configure(SETTINGS)
    own.server.start()
    yield own
    own.server.stop("immediate")


@pytest.fixture
def admin(server: Primary) -> Iterator[psycopg.Connection]:
    with connect(server) as connection:
        yield connection


def connect(server: Primary, dbname: str = TEMPLATE) -> psycopg.Connection:
    return psycopg.connect(server.conninfo(dbname), autocommit=True, application_name="report")


def pass_transactions(admin: psycopg.Connection, count: int = 100_001) -> None:
    loop = f"for n in 1..{count} loop perform pg_current_xact_id(); commit; end loop"
    admin.execute(f"do $$ begin {loop}; end $$")


def holders(admin: psycopg.Connection, limits: str = "") -> dict[str, str]:
    return dict(admin.execute(f"select holder, says from ops.vacuum_holders({limits})").fetchall())


def follow(admin: psycopg.Connection, advice: str) -> psycopg.Cursor:
    return admin.execute(re.search("`(.*)`", advice)[1])


def test_check_the_page_and_the_metric_name_an_old_snapshot(
    server: Primary, admin: psycopg.Connection, tmp_path: Path
) -> None:
    def vacuumed_size() -> int:
        admin.execute("vacuum dead")
        return admin.execute("select pg_relation_size('dead')").fetchone()[0]

    def checked() -> tuple[str, str]:
        with maintenance_of(admin, tmp_path):
            (found,) = (verdict.as_finding(v) for v in verdict.rows() if v["subject"] == "vacuum")
        return found.level, found.text

    admin.execute("create table dead as select 1")
    with connect(server) as reader, connect(server, "postgres") as elsewhere:
        for session in (reader, elsewhere):
            session.execute(SNAPSHOT)
        name = f"process {reader.info.backend_pid}"
        admin.execute("delete from dead")
        assert checked()[0] == "ok"
        assert list(holders(admin, "'0'")) == [name], "time alone is enough"
        pass_transactions(admin)
        level, text = checked()
        assert level == "warning"
        assert f"{name} (postgres, report, idle in transaction)" in text
        assert name in admin.execute("select json_agg(c)::text from ops.concerns() c").fetchone()[0]
        assert admin.execute("select tasks.vacuum_holders()").fetchone()[0][name] > 100_000
        with admin.transaction(force_rollback=True):
            admin.execute("update ops.thresholds set amount = 0 where name = 'vacuum_held_red_s'")
            assert admin.execute("select state from ops.vacuum_holders()").fetchall() == [("red",)]
        assert vacuumed_size() > 0
        follow(admin, text)
        wait_for(lambda: not holders(admin), "the end of the session")
        assert vacuumed_size() == 0
        reader.close()


def test_a_prepared_transaction_is_named_but_not_the_snapshots_that_wait_for_it(
    server: Primary, admin: psycopg.Connection
) -> None:
    admin.execute("begin; select pg_current_xact_id(); prepare transaction 'Ann''s'")
    pass_transactions(admin)
    with connect(server) as bystander:
        bystander.execute(SNAPSHOT)
        ((name, advice),) = holders(admin).items()
    assert name == "prepared transaction Ann's"
    follow(admin, advice)
    assert holders(admin) == {}


def test_an_unread_logical_slot_is_named(admin: psycopg.Connection) -> None:
    admin.execute("select pg_create_logical_replication_slot('warehouse', 'pgoutput')")
    pass_transactions(admin)
    follow(admin, holders(admin)["slot warehouse"])
    assert holders(admin) == {}


def test_a_standby_with_an_old_snapshot_is_named_and_then_the_slot_that_it_leaves(
    server: Primary, admin: psycopg.Connection
) -> None:
    standby = Primary(Server(server.server.data.with_name("standby"), free_port()), server.password)
    server.let_in("replicator")
    standby.server.create_standby(server.server, server.password, "far", SETTINGS)
    standby.server.start()
    try:
        with connect(standby) as reader, connect(standby) as there:
            reader.execute(SNAPSHOT)
            pass_transactions(admin)
            admin.execute("create table flushed ()")
            advice = wait_for(lambda: holders(admin).get("standby far"), "the standby's feedback")
            (advice,) = wait_for(lambda: follow(there, advice).fetchone(), "the standby's replay")
            follow(there, advice)
            wait_for(lambda: not holders(admin), "newer feedback")
            reader.close()
    finally:
        standby.server.stop("immediate")
    pass_transactions(admin)
    follow(admin, wait_for(lambda: holders(admin).get("slot far"), "an unused slot"))
    assert holders(admin) == {}
