"""The work for one alert does not grow with the number of other messages that wait."""

import psycopg

from tests.support import alert_calls
from tests.support.queries import scalar

BACKLOG = 2000
COPIES = """
with others as (
    insert into core.alerts (alert_id, cause)
    select gen_random_uuid(), 'sos' from generate_series(1, %s) returning alert_id
)
insert into core.alert_deliveries (
    delivery_id, alert_id, channel, address, address_digest, language, tier, due_at,
    next_attempt_at, state, claim_id)
select
    gen_random_uuid(), alert_id, 'sms', '+442079460999', '', 'en', 1, now(), now(), %s,
    gen_random_uuid()
from others
"""
WARNINGS = """
insert into core.outbound_messages
    (message_id, channel, address, prefix, template, language, kind, cost, not_after)
select
    gen_random_uuid(), 'sms', '+442079460999', '', 'pre_warning', 'en',
    'warning', 0, now() + interval '1 hour'
from generate_series(1, %s)
"""


def test_sending_a_message_does_not_read_a_backlog_that_the_statistics_lack(
    db: psycopg.Connection,
) -> None:
    db.autocommit = True
    alert_calls.add_contact(db, alert_calls.MUM)
    alert_calls.raise_sos(db)
    [(delivery_id,)] = db.execute("select core.due_deliveries(1)")
    db.execute(COPIES, [BACKLOG, "sent"])
    db.execute("update core.alert_deliveries set state = 'sent'")
    db.execute("vacuum analyze core.alert_deliveries")
    with db.transaction():
        db.execute(COPIES, [BACKLOG, "queued"])
        db.execute(
            "update core.alert_deliveries set state = 'queued' where delivery_id = %s",
            [delivery_id],
        )
        before = alert_calls.deliveries_read(db)
        [(claim,)] = db.execute("select tasks.claim_deliveries(%s) -> 0", [delivery_id])
        [(is_sent,)] = db.execute("select tasks.note_sent(%s, 'acme', '1')", [claim["claim_id"]])
        db.execute(
            "select core.queue_deliveries(a) from core.alerts as a where user_id is not null"
        )
        after = alert_calls.deliveries_read(db)
    assert is_sent
    assert after - before < 100


def test_choosing_the_next_messages_reads_only_the_head_of_the_backlog(
    db: psycopg.Connection,
) -> None:
    db.execute(COPIES, [BACKLOG, "queued"])
    db.execute("insert into core.senders (channel, provider, per_second) values ('sms', 'acme', 1)")
    before = alert_calls.deliveries_read(db)
    db.execute("select core.assign_slots(s) from core.senders as s")
    assert alert_calls.deliveries_read(db) - before < 200
    assert db.execute("select count(*) from core.send_slots").fetchone() == (2,)


def test_a_sweep_judges_only_the_head_of_a_backlog_of_warnings(db: psycopg.Connection) -> None:
    db.execute("insert into core.senders (channel, provider, per_second) values ('sms', 'acme', 1)")
    db.execute(WARNINGS, [BACKLOG])
    db.execute("set local role saferoute_tasks")
    read = (
        "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables"
        " where relname = 'outbound_messages'"
    )
    before = scalar(db, read)
    db.execute("select core.drop_outdated_messages()")
    db.execute("select core.assign_slots(s) from core.senders as s")
    db.execute("select ops.joins_backlog(gen_random_uuid(), null, 'sms', '+442079460123')")
    assert scalar(db, read) - before < 400
    assert scalar(db, "select count(*) from core.send_slots") == 3
