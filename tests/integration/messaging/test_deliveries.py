"""Tests the delivery of alerts end to end, while workers, the broker or providers fail."""

import signal
import socket
import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager

import psycopg
import pytest

from tests.fixtures.recorder import Recorder
from tests.fixtures.stand_ins import StandIns
from tests.support import alert_calls
from tests.support.postgres import conninfo
from tests.support.workers import Workers, end_sessions, wait_until

BEN = "ben@mail.example"
JOE = "+442079460125"


def states(workers: Workers, alert_id: str) -> dict[str, str]:
    return {channel: state for channel, state, _ in alert_calls.deliveries(workers.db, alert_id)}


def test_each_message_is_sent_once_despite_a_purged_queue_and_two_beats(
    workers: Workers, recorder: Recorder
) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_calls.add_contact(workers.db, BEN, "email")
    for queue in ("beat", "beat", "alarm", "alarm"):
        workers.start(queue)
    alerts = [alert_calls.raise_sos(workers.db, f"call {number}") for number in range(5)]
    recorder.wait(3)
    alerts += [alert_calls.raise_sos(workers.db, f"call {number}") for number in range(5, 20)]
    workers.db.execute("select pgmq.purge_queue('alarm')")

    wait_until(lambda: all(set(states(workers, one).values()) == {"sent"} for one in alerts))
    keys = Counter(record["key"] for record in recorder.records("sms"))
    assert len(keys) == 20
    assert set(keys.values()) == {1}
    assert len(recorder.records("email")) == 20
    texts = {record["text"] for record in recorder.records("sms")}
    assert all(" is asking for help" in text and "/alert#" in text for text in texts)
    assert alert_calls.events(workers.db, alerts[0]) == ["raised", "queued", "sent", "sent"]
    assert workers.db.execute("select * from ops.verify_alert_chain()").fetchall() == []
    assert alert_calls.MUM not in workers.logs()


@pytest.mark.servers
@pytest.mark.core
def test_an_sms_is_not_sent_twice_if_its_worker_is_killed_after_sending(
    workers: Workers, recorder: Recorder
) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_calls.add_contact(workers.db, BEN, "email")
    alert_id = alert_calls.raise_sos(workers.db)
    with locked_chain(workers.db, alert_id):
        first = workers.start("alarm")
        recorder.wait(2)
        first.kill()
        first.wait()
        end_sessions(workers.db)
    assert states(workers, alert_id) == {"sms": "queued", "email": "queued"}

    workers.start("alarm")
    let_leases_end(workers)
    wait_until(lambda: set(states(workers, alert_id).values()) == {"sent"})
    posts = [record for record in recorder.records() if record["service"] == "sms"]
    assert len(posts) == 1, "the provider was asked whether it has it"
    mails = [record["key"] for record in recorder.records("email")]
    assert len(mails) == 2, "a mail server cannot be asked: once more, with the same key"
    assert len(set(mails)) == 1


@pytest.mark.servers
@pytest.mark.core
def test_an_sms_is_retried_if_its_worker_is_killed_before_sending(
    workers: Workers, recorder: Recorder
) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_id = alert_calls.raise_sos(workers.db)
    # The provider never responds, so the worker hangs after it has claimed the delivery.
    with nobody_answers() as url:
        first = workers.start("alarm", SAFEROUTE_TWILIO_URL=url)
        wait_until(lambda: alert_calls.deliveries(workers.db, alert_id) == [("sms", "queued", 1)])
        first.kill()
        first.wait()
    workers.start("alarm")
    let_leases_end(workers)
    wait_until(lambda: states(workers, alert_id) == {"sms": "sent"})
    assert len([record for record in recorder.records() if record["service"] == "sms"]) == 1


@pytest.mark.servers
def test_a_wrong_number_and_a_busy_provider_affect_nobody_else(
    workers: Workers, recorder: Recorder
) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_calls.add_contact(workers.db, JOE)
    alert_calls.add_contact(workers.db, BEN, "email")
    recorder.behave("refuse", service="sms", address=JOE, status=400, code=21211)
    recorder.behave("too_many", service="sms", address=alert_calls.MUM, times=1, retry_after=1)
    alert_id = alert_calls.raise_sos(workers.db)
    process = workers.start("alarm")
    wait_until(
        lambda: (
            sorted(alert_calls.deliveries(workers.db, alert_id))
            == [("email", "sent", 1), ("sms", "failed", 1), ("sms", "sent", 2)]
        )
    )
    refused, taken = (
        record["at"] for record in recorder.records("sms", alert_calls.MUM) if record["key"]
    )
    assert taken - refused >= 1, "as the provider has asked"
    dead = workers.db.execute("select channel, error from ops.dead_letters").fetchall()
    assert dead == [("sms", "twilio: error 21211")]
    process.send_signal(signal.SIGTERM)
    assert process.wait(10) == 0


@pytest.mark.servers
def test_hanging_webhooks_do_not_delay_an_sms(workers: Workers, recorder: Recorder) -> None:
    url = workers.environment["SAFEROUTE_TWILIO_URL"]
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    workers.db.execute("update core.contacts set contact_user_id = gen_random_uuid()")
    for number in range(10):
        recorder.behave("hang", service="webhook", address=f"slow{number}")
        workers.db.execute(
            "insert into core.notification_endpoints (endpoint_id, user_id, channel, url, secret)"
            " select gen_random_uuid(), contact_user_id, 'webhook', %s, 's' from core.contacts",
            [f"{url}/hooks/slow{number}"],
        )
    workers.start("alarm")
    for _ in range(3):
        alert_calls.raise_sos(workers.db)
    recorder.wait(4)
    with StandIns() as another_host:
        workers.db.execute("delete from core.notification_endpoints where url not like '%/slow9'")
        workers.db.execute(
            "update core.notification_endpoints set url = %s", [f"{another_host.url}/hooks/quick"]
        )
        begun = time.monotonic()
        alert_id = alert_calls.raise_sos(workers.db)
        another_host.recorder.wait(1, "webhook")
        wait_until(lambda: states(workers, alert_id)["sms"] == "sent")
    assert time.monotonic() - begun < 4, "all thirty would take half a minute"


@pytest.mark.servers
def test_a_provider_that_was_down_gets_each_text_once_it_is_back(
    workers: Workers, recorder: Recorder
) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_calls.add_contact(workers.db, BEN, "email")
    recorder.behave("broken", service="sms")
    for queue in ("beat", "alarm", "alarm"):
        workers.start(queue)
    alerts = [alert_calls.raise_sos(workers.db, f"call {number}") for number in range(20)]
    health = "select error from ops.outbound_health where service = 'twilio' and state = 'down'"
    wait_until(lambda: workers.db.execute(health).fetchone() == ("twilio: error 20500",))
    wait_until(lambda: all(states(workers, one)["email"] == "sent" for one in alerts))
    time.sleep(10)
    refused = len(recorder.records("sms"))
    assert refused < 40, "one call tries at a time; all twenty would ask a hundred times"

    recorder.behaviours.clear()
    before = len(recorder.records())
    begun = time.monotonic()
    wait_until(lambda: all(states(workers, one)["sms"] == "sent" for one in alerts))
    assert time.monotonic() - begun < 20
    taken = Counter(record["key"] for record in recorder.records("sms", after=before))
    assert set(taken.values()) == {1}
    assert workers.db.execute("select count(*) from ops.dead_letters").fetchone() == (0,)


def test_a_verification_code_is_erased_after_it_is_sent(
    workers: Workers, recorder: Recorder
) -> None:
    workers.db.execute(
        "select core.enqueue_message(null, 'sms', %s, 'verify', 'en', %s)",
        [alert_calls.MUM, '{"code": "384756"}'],
    )
    workers.start("default")
    (record,) = recorder.wait(1)
    assert "384756" in record["text"]
    query = "select status, parameters from core.outbound_messages"
    wait_until(lambda: workers.db.execute(query).fetchone() == ("sent", {}))
    assert "384756" not in workers.logs()


@contextmanager
def locked_chain(db: psycopg.Connection, alert_id: str) -> Iterator[None]:
    """Lock the alert's ledger, so that no worker can record an outcome."""
    with psycopg.connect(conninfo(db)) as other:
        other.execute("select from core.alert_chains where alert_id = %s for update", [alert_id])
        yield


@contextmanager
def nobody_answers() -> Iterator[str]:
    """Yield the URL of a server that accepts connections but never responds."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield f"http://127.0.0.1:{server.getsockname()[1]}"


def let_leases_end(workers: Workers) -> None:
    """Expire the workers' leases on all deliveries, and queue the periodic task that retries
    expired deliveries.
    """
    workers.db.execute("update core.alert_deliveries set claimed_until = now()")
    workers.enqueue("alarm", "sweep")
