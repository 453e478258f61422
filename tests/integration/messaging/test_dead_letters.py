"""Tests dead letters, which are deliveries that failed permanently, and the `saferoute alerts`
commands.
"""

import json
import subprocess
from collections.abc import Callable, Iterator

import psycopg
import pytest

from tests.fixtures.recorder import Recorder
from tests.fixtures.stand_ins import StandIns
from tests.support import alert_calls
from tests.support.command import owners_environment, saferoute_here
from tests.support.workers import Workers, wait_until

Run = Callable[..., "subprocess.CompletedProcess[str]"]


@pytest.fixture
def run(db: psycopg.Connection) -> Run:
    environment = owners_environment(db)
    db.autocommit = True
    return lambda *words: saferoute_here("alerts", *words, **environment)


@pytest.fixture
def letter(db: psycopg.Connection, run: Run) -> str:
    """Create an SMS that the provider rejected permanently, and return its delivery id."""
    alert_calls.add_contact(db, alert_calls.MUM)
    alert_id = alert_calls.raise_sos(db)
    query = "select delivery_id::text from core.alert_deliveries where alert_id = %s and tier = 1"
    (delivery,) = db.execute(query, [alert_id]).fetchone()
    db.execute(
        "select tasks.note_failed("
        "(tasks.claim_delivery(%s) ->> 'claim_id')::uuid, 'HTTP 400', null, true)",
        [delivery],
    )
    db.execute("select pgmq.purge_queue('alarm')")
    return str(delivery)


@pytest.fixture
def recorder(workers: Workers) -> Iterator[Recorder]:
    """Start an alarm worker, and yield the recorder of its requests to the provider stand-ins. No
    API runs, so the stand-ins' callbacks are not received.
    """
    with StandIns() as stand_ins:
        workers.environment |= stand_ins.settings
        workers.start("alarm")
        yield stand_ins.recorder


def queued_alarm_tasks(db: psycopg.Connection) -> int:
    return db.execute("select count(*) from pgmq.q_alarm").fetchone()[0]


def test_dead_letters_are_listed_and_replayed(
    run: Run, letter: str, db: psycopg.Connection
) -> None:
    (row,) = json.loads(run("dead-letters", "--json").stdout)
    assert (row["delivery_id"], row["error"], row["attempts"]) == (letter, "HTTP 400", 1)
    assert alert_calls.MUM not in run("dead-letters").stdout

    shown = run("replay", "--all")
    assert letter in shown.stdout
    assert "--yes" in shown.stderr
    assert queued_alarm_tasks(db) == 0, "nothing is sent before it was looked at"

    assert run("replay", "--all", "--yes").returncode == 0
    assert queued_alarm_tasks(db) == 1
    assert json.loads(run("dead-letters", "--json").stdout) == []
    none = run("replay", "--all")
    assert (none.stdout, none.stderr) == ("There are none.\n", ""), "nothing to say --yes to"
    assert "no event has been altered" in run("verify").stdout


def test_a_dead_letter_of_an_ended_alert_is_replayed_only_by_id(
    run: Run, letter: str, db: psycopg.Connection
) -> None:
    db.execute("update core.alerts set state = 'resolved', ended_at = now()")
    assert json.loads(run("replay", "--all", "--yes", "--json").stdout) == []
    assert json.loads(run("replay", letter, "--json").stdout) == [
        {"delivery_id": letter, "queued": False}
    ], "nobody is called to an alert that is over"
    assert letter in run("dead-letters", "--json").stdout

    db.execute("update core.alert_deliveries set kind = 'resolved' where is_dead")
    assert json.loads(run("replay", letter, "--json").stdout) == [
        {"delivery_id": letter, "queued": True}
    ]
    again = run("replay", letter)
    assert again.returncode == 2
    assert "is not a dead letter" in again.stderr
    assert run("replay").returncode == 2


def test_an_operator_lists_and_closes_an_open_alert(run: Run, db: psycopg.Connection) -> None:
    alert_calls.add_contact(db, alert_calls.MUM)
    alert_id = str(alert_calls.raise_sos(db))
    (row,) = json.loads(run("list", "--json").stdout)
    assert (row["alert_id"], row["state"]) == (alert_id, "active")
    assert run("resolve", alert_id).returncode == 0
    assert json.loads(run("list", "--json").stdout) == []
    again = run("resolve", alert_id)
    assert (again.returncode, "is not an open alert" in again.stderr) == (2, True)


def test_alerts_verify_detects_a_tampered_ledger(
    run: Run, letter: str, db: psycopg.Connection
) -> None:
    db.execute("update core.alert_events set event = 'delivered' where event = 'failed'")
    result = run("verify")
    assert result.returncode == 1
    assert "changed" in result.stdout
    unknown = run("verify", letter)
    assert (unknown.returncode, "There is no alert" in unknown.stderr) == (2, True)


def state(db: psycopg.Connection) -> tuple[str, bool]:
    """Return the state of the first tier's SMS, and whether it is a dead letter."""
    query = "select state, is_dead from core.alert_deliveries where tier = 1 and channel = 'sms'"
    return db.execute(query).fetchone()


def test_a_text_that_was_not_delivered_is_sent_again(
    run: Run, workers: Workers, recorder: Recorder
) -> None:
    db = workers.db
    recorder.behave("fail", times=1)
    alert_calls.add_contact(db, alert_calls.MUM)
    alert_calls.raise_sos(db)
    (lost,) = recorder.wait(1, "sms")
    wait_until(lambda: state(db) == ("sent", False))
    db.execute("select tasks.note_provider_status('twilio', %s, 'failed')", [lost["provider_id"]])
    assert state(db) == ("failed", True)

    assert run("replay", "--all", "--yes").returncode == 0
    _, again = recorder.wait(2, "sms")
    wait_until(lambda: state(db) == ("sent", False))
    (known,) = db.execute(
        "select provider_id from core.alert_deliveries where state = 'sent' and channel = 'sms'"
    ).fetchone()
    assert known == again["provider_id"] != lost["provider_id"]


def test_a_replay_does_not_resend_an_sms_if_only_the_providers_response_was_lost(
    run: Run, workers: Workers, recorder: Recorder
) -> None:
    db = workers.db
    recorder.behave("drop", times=1)
    db.execute("update core.delivery_policies set attempts = 1 where channel = 'sms'")
    alert_calls.add_contact(db, alert_calls.MUM)
    alert_calls.raise_sos(db)
    wait_until(lambda: state(db) == ("failed", True))

    db.execute("update core.delivery_policies set attempts = 8 where channel = 'sms'")
    assert run("replay", "--all", "--yes").returncode == 0
    wait_until(lambda: state(db) == ("sent", False))
    assert len(recorder.records("sms", alert_calls.MUM)) == 1


def test_an_sos_outlasts_an_outage_of_the_provider(workers: Workers, recorder: Recorder) -> None:
    db = workers.db
    recorder.behave("broken", times=4)
    db.execute("update core.delivery_policies set attempts = 2, first_wait = '10 ms'")
    alert_calls.add_contact(db, alert_calls.MUM)
    alert_calls.raise_sos(db)
    wait_until(lambda: state(db) in (("sent", False), ("failed", True)))
    assert state(db) == ("sent", False)


def test_the_walker_sees_the_addresses_that_do_not_exist(workers: Workers, recorder) -> None:
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_calls.add_contact(workers.db, "ben@mail.example", "email")
    recorder.behave("refuse", service="sms", code=21211)
    recorder.behave("refuse", service="email_rcpt", status=550, text="5.1.1 No such user")
    workers.start("alarm")
    alert_calls.raise_sos(workers.db)
    wait_until(lambda: len(alert_calls.call(workers.db, "my_unreachable_addresses")) == 2)


@pytest.mark.parametrize("text", ["5.1.0 Sender address rejected", "5.7.1 Access denied"])
def test_a_refused_sender_blames_no_contact_and_is_shown(workers: Workers, recorder, text) -> None:
    db = workers.db
    alert_calls.add_contact(db, "ben@mail.example", "email")
    recorder.behave("refuse", service="email_rcpt", status=550, text=text, times=1)
    workers.start("alarm")
    alert_calls.raise_sos(db)
    failed = "select 1 from core.alert_deliveries where error is not null"
    wait_until(lambda: db.execute(failed).fetchone())
    health = "select state, next_try_at, error from ops.outbound_health where service = 'smtp'"
    ((shown, paused_until, error),) = db.execute(health)
    assert (shown, paused_until, "SAFEROUTE_MAIL_FROM" in error) == ("failing", None, True)
    assert not alert_calls.call(db, "my_unreachable_addresses")
    retried = "select next_attempt_at > now() from core.alert_deliveries where channel = 'email'"
    assert db.execute(retried).fetchall() == [(True,)]
