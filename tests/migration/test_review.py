"""A DBA can read a migration beforehand, and sees what holds it up."""

import json
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest

from ops.database.schema import blockers, ordering
from ops.database.schema.migrations import known
from ops.database.schema.upgrade import RetryPolicy, bring_up_to_date
from tests.migration.checkout import Checkout
from tests.migration.test_gate import NOTES, TABLES, checkout, write_second_release
from tests.support.waiting import eventually, wait_for

__all__ = ["checkout"]
NOTE_DDL = """
create table public.ran (place serial, tag text, behind_gate boolean);
create function public.note() returns event_trigger language plpgsql security definer as $$
begin
    insert into public.ran (tag, behind_gate) select lower(tg_tag), exists (
        select from pg_locks where pid = pg_backend_pid() and mode = 'AccessExclusiveLock'
            and relation = 'core.endpoints'::regclass
    );
end $$;
create event trigger note on ddl_command_end execute function public.note();
"""


def test_the_printed_statements_are_those_of_the_real_run(checkout: Checkout) -> None:
    write_second_release(checkout)
    checkout.query(NOTE_DDL)
    printed = json.loads(checkout.run("--dry-run", "--statements", "--json").stdout)
    assert "BEHIND THE GATE: migrations/" in checkout.run("--dry-run", "--statements").stdout
    assert checkout.query("table public.ran") == []
    checkout.migrate()
    planned = [
        (" ".join(each["statement"].replace("or replace ", "").split()[:2]), each["behind_gate"])
        for each in printed
        if each["statement"].startswith(("create", "alter", "drop"))
    ]
    ran = checkout.query(
        "select * from public.ran where tag !~ 'comment|revoke|alter view' order by place"
    )
    # `alter view` is how the gate locks a view.
    # The real run first tries the function, and postpones it when it finds the view in its way.
    assert planned == [(tag, gate) for _, tag, gate in ran if gate or tag != "create function"]


@pytest.mark.parametrize(
    ("phase", "text"),
    [
        ("pre", "alter table core.alerts drop state;\nalter table core.alerts add state text;"),
        ("pre", "drop index core.one;\nalter table core.alerts add constraint one unique (state);"),
        (
            "data",
            "do $$ begin raise warning '%', (select count(*) from core.alerts); end $$;\n"
            "delete from core.alerts;",
        ),
    ],
)
def test_a_file_that_depends_on_its_order_is_refused(checkout: Checkout, phase, text) -> None:
    checkout.add("swapped", text, phase)
    assert "line 3 would run before line 2" in checkout.refused()
    assert checkout.query("table core.alerts") == [(1, "old")]


def test_two_files_that_depend_on_their_order_keep_it(checkout: Checkout) -> None:
    checkout.add("drop", "alter table core.walks drop walk_id;")
    checkout.add("add", "alter table core.walks add if not exists walk_id text;")
    checkout.migrate()
    assert checkout.query("insert into core.walks values ('a') returning walk_id") == [("a",)]


def test_the_upgrade_from_release_1_2_keeps_the_gate_for_last() -> None:
    joined = [each for each in known() if each.number > 85 and each.in_transaction]
    assert ordering.overtaking(joined, "pre") is None


def test_a_migration_that_gives_up_names_its_blocker(checkout: Checkout) -> None:
    checkout.add("paint", "alter table core.walks add colour text;")
    with psycopg.connect(checkout.primary.conninfo(checkout.database)) as reader:
        reader.execute("table core.walks")
        said = checkout.refused(retry_policy=RetryPolicy(0.5, 2))
        assert f"process {reader.info.backend_pid} (user postgres, " in said


def test_an_index_that_waits_for_a_snapshot_names_it(checkout: Checkout, monkeypatch) -> None:
    monkeypatch.setattr(blockers, "_QUIET_S", 0)
    checkout.write("schema/100_tables.sql", TABLES.format("") + NOTES)
    conninfo, said = checkout.primary.conninfo(checkout.database), list[str]()
    with ThreadPoolExecutor(1) as thread, psycopg.connect(conninfo) as dump:
        dump.execute("set transaction isolation level repeatable read; select 1")
        steps = bring_up_to_date(conninfo, checkout.known(), on_wait=said.append)
        applied = thread.submit(list, steps)
        eventually(lambda: any(f"process {dump.info.backend_pid} " in each for each in said))
        dump.rollback()
        assert applied.result(60)


@pytest.mark.servers
def test_a_migration_gets_past_autovacuum(checkout: Checkout) -> None:
    checkout.query(
        "alter table core.walks set (autovacuum_vacuum_cost_delay = 100,"
        " autovacuum_vacuum_cost_limit = 1, autovacuum_vacuum_threshold = 0);"
        "insert into core.walks select generate_series(1, 500000); delete from core.walks"
    )
    checkout.add("paint", "alter table core.walks add colour text;")
    vacuums = "select from pg_stat_progress_vacuum where relid = 'core.walks'::regclass"
    with psycopg.connect(checkout.primary.conninfo(checkout.database), autocommit=True) as admin:
        try:
            admin.execute("alter system set autovacuum = on")
            admin.execute("alter system set autovacuum_naptime = 1")
            admin.execute("select pg_reload_conf()")
            wait_for(lambda: admin.execute(vacuums).rowcount, "an autovacuum")
            assert checkout.migrate(retry_policy=RetryPolicy(0.1, 3))
        finally:
            admin.execute("alter system reset autovacuum")
            admin.execute("alter system reset autovacuum_naptime")
            admin.execute("select pg_reload_conf()")
