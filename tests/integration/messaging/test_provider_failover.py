"""Real workers send an alert through the next provider."""

from collections.abc import Iterator

import pytest

from tests.fixtures import vonage
from tests.fixtures.stand_ins import StandIns
from tests.fixtures.twilio import NUMBER
from tests.support import alert_calls
from tests.support.workers import Workers, wait_until

SMS = """
select state, provider from core.alert_deliveries
where alert_id = %s and channel = 'sms' and tier = 1
"""


@pytest.fixture
def stand_ins(workers: Workers) -> Iterator[StandIns]:
    """Give the workers Twilio first, and Vonage second."""
    with StandIns() as running:
        (file := workers.folder / "providers.toml").write_text(vonage.entry(running.url))
        workers.environment |= running.settings | {
            "SAFEROUTE_PROVIDERS_FILE": str(file),
            "SAFEROUTE_PUBLIC_URL": running.url,
        }
        alert_calls.add_contact(workers.db, alert_calls.MUM)
        yield running


def wait_for(workers: Workers, alert_id: str, state: str, provider: str | None) -> None:
    wait_until(lambda: workers.db.execute(SMS, [alert_id]).fetchone() == (state, provider))


def ledger(workers: Workers, alert_id: str) -> list[tuple[str, str]]:
    query = (
        "select event, content ->> 'provider' from core.alert_events"
        " where alert_id = %s and content ? 'provider' order by number"
    )
    return workers.db.execute(query, [alert_id]).fetchall()


def test_the_next_provider_sends_after_a_refusal_or_silence_but_not_after_a_stop(
    workers: Workers, stand_ins: StandIns
) -> None:
    workers.start("alarm")
    stand_ins.recorder.behave("refuse", code=21211, service="sms", times=1)
    refused = alert_calls.raise_sos(workers.db)
    wait_for(workers, refused, "sent", "vonage")
    assert ledger(workers, refused) == [("failed", "twilio"), ("sent", "vonage")]

    silent = alert_calls.raise_sos(workers.db)
    wait_for(workers, silent, "sent", "twilio")
    workers.db.execute(
        "update core.delivery_providers set receipt_due_at = receipt_due_at - interval '1 min'"
    )
    workers.enqueue("alarm", "sweep")
    wait_for(workers, silent, "sent", "vonage")
    assert ledger(workers, silent) == [("sent", "twilio"), ("failed", "twilio"), ("sent", "vonage")]
    assert workers.logs().count("twilio has not confirmed the delivery") == 1

    workers.db.execute("select tasks.note_blocked_number(%s, %s)", [alert_calls.MUM, NUMBER])
    stand_ins.recorder.behave("broken", service="sms", times=1)
    blocked = alert_calls.raise_sos(workers.db)
    wait_until(lambda: ("failed", "twilio") in ledger(workers, blocked))
    wait_until(lambda: alert_calls.events(workers.db, blocked).count("failed") == 2)
    assert len(stand_ins.recorder.records("vonage")) == 2, "even while Twilio is down"


def test_a_hanging_provider_holds_up_no_other_sms_and_a_stopping_worker_finishes_them(
    workers: Workers, stand_ins: StandIns
) -> None:
    stand_ins.recorder.behave("hang", service="sms")
    # These are more messages than the worker has threads for tasks.
    alerts = [alert_calls.raise_sos(workers.db) for _ in range(12)]
    worker = workers.start("alarm")
    records = stand_ins.recorder.records
    wait_until(lambda: len(records("sms")) == len(alerts) or records("vonage"))
    assert not records("vonage"), "some messages waited until the first ones had timed out"

    worker.terminate()
    worker.wait()
    for alert_id in alerts:
        assert ledger(workers, alert_id) == [("failed", "twilio"), ("sent", "vonage")]
        assert ("sms", "sent", 1) in alert_calls.deliveries(workers.db, alert_id)


def test_sweeps_that_are_stuck_leave_room_for_an_sos(workers: Workers, stand_ins: StandIns) -> None:
    for _ in range(10):
        workers.enqueue("alarm", "sweep")
    alert_id = alert_calls.raise_sos(workers.db)
    with workers.db.transaction():
        workers.db.execute("lock table core.watches")
        workers.start("alarm")
        wait_for(workers, alert_id, "sent", "twilio")


def test_a_worker_reports_bad_settings_and_still_sends(
    workers: Workers, stand_ins: StandIns
) -> None:
    text = vonage.entry("http://127.0.0.1:1", more='request.fields.text = "{body}"')
    (workers.folder / "providers.toml").write_text(text)
    workers.start("alarm", SAFEROUTE_OPERATOR_EMAIL="ops.example.org")
    wait_for(workers, alert_calls.raise_sos(workers.db), "sent", "twilio")
    assert "SAFEROUTE_OPERATOR_EMAIL: write one address" in workers.logs()
    assert "[[sms]] number 1: request: a placeholder is unknown: use only {to}" in workers.logs()
