"""A rehearsal runs what an SOS runs, leaves nothing behind, and is in nobody's way."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import psycopg
import pytest

from tests.support.waiting import eventually

FUNCTIONS = {"authenticator": "core.rehearse_sos()", "worker": "tasks.rehearse_alarm()"}
CONTENTS = """
select oid::regclass::text, query_to_xml(
    format('select t::text from (table %s) as t', oid::regclass), true, false, ''
)::text
from pg_class
where relkind in ('r', 'S') and relnamespace::regnamespace::text in ('core', 'ops', 'pgmq')
"""
LIMIT = "insert into core.senders (channel, provider, per_second) values ('sms', 'twilio', 1)"
AUDIT = """
create sequence audit;
create function audit() returns trigger language plpgsql security definer
as $$begin perform nextval('public.audit'), pg_advisory_xact_lock(1); return null; end$$;
"""
SOS = """
insert into core.contacts (
    contact_id, user_id, name, from_name, channel, address, language, priority, state
)
select id, id, 'Ben', 'Zoe', 'sms', '+442070000001', 'en', 1, 'accepted'
from gen_random_uuid() as id;
select set_config('request.jwt.claims', json_build_object('sub', user_id)::text, true)
from core.contacts;
select api.raise_sos(null, null, 1, 1);
select tasks.claim_deliveries(delivery_id) from core.alert_deliveries;
select tasks.begin_outbound('twilio', '', true, '1 s', '1 s', 1);
select tasks.note_sent(claim_id, 'twilio', 'SM1', 1) from core.alert_deliveries
"""


@pytest.fixture(params=FUNCTIONS)
def session(request, db, primary) -> Iterator[psycopg.Connection]:
    """A session of the lane, or of a worker."""
    db.autocommit = True
    with psycopg.connect(primary.conninfo(db.info.dbname), autocommit=True) as connection:
        connection.execute("set track_functions = 'all'; set statement_timeout = '60s'")
        connection.execute(f"set session authorization {request.param}")
        yield connection


def rehearse(session: psycopg.Connection) -> str:
    role = session.info.parameter_status("session_authorization")
    return session.execute(f"select {FUNCTIONS[role]}").fetchone()[0]


def test_a_rehearsal_without_a_city_leaves_nothing_behind(db, session):
    db.execute(LIMIT)
    before = dict(db.execute(CONTENTS).fetchall())
    with session.transaction():
        assert rehearse(session) == "done"
        [left] = session.execute(
            """select concat(
                current_setting('response.publications', true),
                current_setting('request.is_dry_run', true),
                current_setting('request.jwt.claims', true)
            ), current_user = session_user, current_setting('synchronous_commit')"""
        )
        assert left == ("", True, "off")
        written = session.execute(
            """select schemaname || '.' || relname from pg_stat_xact_user_tables
            where n_tup_ins + n_tup_upd + n_tup_del > 0"""
        ).fetchall()
    guarded = db.execute("select unnest(core.rehearsed_tables())::text").fetchall()
    assert {("core.alert_deliveries",)} < set(written) <= set(guarded)
    assert dict(db.execute(CONTENTS).fetchall()) == before
    assert session.execute("show synchronous_commit").fetchone() == ("on",)


def test_the_rehearsals_run_every_function_of_an_sos_but_the_queue(db):
    def calls() -> set[tuple[str, int]]:
        query = "select funcid::regproc::text, calls from pg_stat_xact_user_functions"
        return set(db.execute(query))

    db.execute("set track_functions = 'pl'")
    for function in FUNCTIONS.values():
        db.execute(f"savepoint own; select {function}; rollback to own")
    rehearsed = calls()
    db.execute(SOS)
    real = dict(calls() - rehearsed)
    assert "core.delivery_message" in real
    assert real.keys() - dict(rehearsed).keys() == {"pgmq.send", "pgmq.format_table_name"}


def test_a_rehearsal_gives_way_to_locks_and_migrations(db, session):
    for table in ("endpoints", "alerts", "escalation_steps"):
        with db.transaction():
            db.execute(f"lock table core.{table}")
            assert rehearse(session) == "busy"
    db.execute("set application_name = 'saferoute migrate'")
    assert rehearse(session) == "busy"
    db.execute("reset application_name")
    assert rehearse(session) == "done"


def test_an_sos_is_sent_while_a_rehearsal_hangs_at_its_last_step(db, session):
    is_worker = session.info.parameter_status("session_authorization") == "worker"
    db.execute(
        f"""{LIMIT}; {AUDIT} alter function audit set lock_timeout = 0;
        create trigger hang after insert on core.{"alert_charges" if is_worker else "inbox_entries"}
        for each row when (core.is_dry_run()) execute function audit();
        select pg_advisory_lock(1); set lock_timeout = '1ms'"""
    )
    blockers = f"select unnest(pg_blocking_pids({session.info.backend_pid}))"
    with ThreadPoolExecutor() as threads:
        outcome = threads.submit(rehearse, session)
        try:
            eventually(lambda: outcome.done() or db.execute(blockers).rowcount)
            db.execute(SOS)
            assert not outcome.done()
        finally:
            db.execute("select pg_advisory_unlock(1)")
    assert outcome.result() == "done"
    assert db.execute("select state from core.alert_deliveries").fetchall() == [("sent",)]


def test_a_rehearsal_sets_off_nothing_that_a_dba_has_added(db, session):
    db.execute(AUDIT)
    trigger = "create trigger page after insert on core.alerts {} execute function audit()"
    column = "the sequence of column n of table alerts", "alter table core.alerts drop n"
    for addition, outcome, removal in (
        (trigger.format(""), "trigger page on table alerts", "drop trigger page on core.alerts"),
        ("alter table core.alerts add n bigint default nextval('audit')", *column),
        ("alter table core.alerts add n bigint generated always as identity", *column),
        (
            "create rule page as on insert to core.contacts do also select nextval('audit')",
            "rule page on table contacts",
            "drop rule page on core.contacts",
        ),
    ):
        db.execute(addition)
        assert rehearse(session) == outcome
        db.execute(removal)
    condition = "when (current_setting('request.is_dry_run', true) is distinct from 'on')"
    db.execute(trigger.format(condition))
    assert rehearse(session) == "done"
    assert db.execute("select is_called from audit").fetchone() == (False,)
    db.execute(SOS)
    assert db.execute("select is_called from audit").fetchone() == (True,)
