"""Many alerts that are due at once must not hold up a new call for help."""

import uuid

import psycopg
import pytest

from tests.support import alert_calls
from tests.support.waiting import wait_for

SLOW_LEDGER = """
create table public.transactions (id xid8);
create function public.slowly() returns trigger language plpgsql security definer as $$
begin
    insert into public.transactions select pg_current_xact_id() from pg_sleep(0.3);
    return null;
end $$;
create trigger slowly after insert on core.alert_events
for each row when (new.event = 'queued') execute function public.slowly()
"""


def owe_repeats(db: psycopg.Connection, number: int) -> list[str]:
    """Raise alerts that Mum has received but not answered, and make their repeats due."""
    db.autocommit = True
    db.execute("delete from core.escalation_steps where tier > 1")
    alert_calls.add_contact(db, alert_calls.MUM)
    alerts = [alert_calls.raise_sos(db) for _ in range(number)]
    db.execute("update core.alert_deliveries set state = 'sent', attempts = 1")
    db.execute("select pgmq.purge_queue('alarm'), tests.pass('21 minutes')")
    return alerts


def end_countdowns(db: psycopg.Connection, number: int) -> list[str]:
    """Raise alerts whose countdown has just ended."""
    alerts = [str(uuid.uuid4()) for _ in range(number)]
    for alert_id in alerts:
        db.execute(
            "select core.raise_alert(%s, %s, null, 'sos', -77.03, 38.9, null, null, false,"
            " p_countdown_s => 30)",
            [alert_id, alert_calls.ZOE],
        )
    db.execute("select pgmq.purge_queue('alarm'), tests.pass('31 seconds')")
    return alerts


def test_a_first_message_overtakes_older_repeats(db):
    owe_repeats(db, 3)
    [alert_id] = end_countdowns(db, 1)
    db.execute("select core.escalate(1)")
    assert alert_calls.deliveries(db, alert_id) == [("sms", "queued", 0)]


@pytest.mark.parametrize(("countdowns", "further_tasks"), [(0, 0), (1, 0), (2, 1)])
def test_repeats_wait_for_the_next_regular_run_but_first_messages_do_not(
    db, countdowns, further_tasks
):
    owe_repeats(db, 3)
    end_countdowns(db, countdowns)
    db.execute("select core.escalate(1)")
    query = "select count(*) from pgmq.q_alarm where message::text like '%escalate%'"
    assert db.execute(query).fetchone() == (further_tasks,)


@pytest.mark.parametrize(
    "relief",
    ["state = 'sent'", "queued_at = queued_at - interval '11 seconds'"],
    ids=["sent", "stuck"],
)
def test_runs_that_piled_up_in_an_outage_do_not_queue_all_repeats_at_once(db, relief):
    owe_repeats(db, 105)
    [alert_id] = end_countdowns(db, 1)
    db.execute("update core.owed_messages set due_at = 'infinity' where kind = 'tier'")
    assert db.execute("select tasks.escalate()").fetchone() == (100,)
    db.execute("update core.alert_deliveries set queued_at = now()")  # However long that run took.
    assert db.execute("select tasks.escalate()").fetchone() == (0,)
    db.execute("update core.owed_messages set due_at = now() where kind = 'tier'")
    db.execute("select tasks.escalate()")
    assert alert_calls.deliveries(db, alert_id) == [("sms", "queued", 0)]
    db.execute(f"update core.alert_deliveries set {relief}")
    assert db.execute("select tasks.escalate()").fetchone() == (5,)


def test_a_repeat_does_not_read_all_the_other_alerts_of_its_walker(db):
    alerts = owe_repeats(db, 80)
    with db.transaction():
        before = alert_calls.deliveries_read(db)
        assert db.execute("select core.escalate(1)").fetchone() == (1,)
        after = alert_calls.deliveries_read(db)
    assert after - before < len(alerts) / 2


def test_a_slow_worker_releases_the_walker_between_alerts_and_skips_none(workers, recorder):
    db = workers.db
    alert_calls.add_contact(db, alert_calls.MUM)
    db.execute("update core.site set sos_joins_within = '0'")
    alerts = end_countdowns(db, 3)
    db.execute(SLOW_LEDGER)
    workers.start("alarm")

    def has_escalated() -> bool:
        workers.enqueue("alarm", "escalate")  # Celery beat would do this.
        return all(alert_calls.deliveries(db, alert_id) for alert_id in alerts)

    wait_for(has_escalated, "the messages of every alert", pause_s=0.5)
    recorder.wait(len(alerts), "sms")
    assert db.execute("select count(distinct id) from public.transactions").fetchone() == (3,)
