"""Tests how a worker sends SMS from the database to Twilio, and records Twilio's rejections."""

import pytest

from tests.fixtures import vonage
from tests.fixtures.recorder import Recorder
from tests.support import alert_calls
from tests.support.workers import Workers, wait_until

CODES = "+15005550007"


def test_a_verification_code_is_sent_from_its_own_number_with_a_validity_period(
    workers: Workers, recorder: Recorder
) -> None:
    workers.db.execute(
        "select auth.request_code('sign_up', 'sms', %s, 'en', null)", [alert_calls.MUM]
    )
    workers.start("default", SAFEROUTE_TWILIO_CODES_NUMBER=CODES)
    (code,) = recorder.wait(1, "sms")
    assert code["sender"] == CODES
    assert 0 < int(code["valid_s"]) <= 600


def test_the_walker_sees_that_a_contact_has_blocked_our_number(
    workers: Workers, recorder: Recorder
) -> None:
    recorder.behave("refuse", service="sms", status=400, code=21610)
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_id = alert_calls.raise_sos(workers.db)
    workers.start("alarm")
    wait_until(lambda: alert_calls.call(workers.db, "my_contacts")[0]["texts_blocked"])
    assert alert_calls.deliveries(workers.db, alert_id) == [("sms", "failed", 1)]


@pytest.mark.parametrize(
    ("status", "code", "remedy"), [(400, 21408, "Geo"), (401, 20003, "credit")]
)
def test_an_sms_stays_queued_during_a_twilio_account_error_while_other_channels_deliver(
    workers: Workers, recorder: Recorder, status: int, code: int, remedy: str
) -> None:
    db = workers.db
    db.execute("update core.delivery_policies set attempts = 1")
    recorder.behave("refuse", service="sms", status=status, code=code)
    alert_calls.add_contact(db, alert_calls.MUM)
    alert_calls.add_contact(db, "ben@mail.example", "email")
    alert_id = alert_calls.raise_sos(db)
    workers.start("alarm")
    errors = "select error from core.alert_deliveries where error is not null"
    wait_until(lambda: remedy in str(db.execute(errors).fetchone()))
    waiting = [("email", "sent", 1), ("sms", "queued", 0)]
    wait_until(lambda: alert_calls.deliveries(db, alert_id) == waiting)

    db.execute("select tests.pass('61 seconds')")
    workers.enqueue("alarm", "escalate")
    wait_until(lambda: alert_calls.deliveries(db, alert_id, tier=2) == [("voice", "sent", 1)])

    recorder.behaviours.clear()
    # A refused attempt that is still on its way would begin its wait after that minute.
    in_flight = "select from core.alert_deliveries where state = 'queued' and claimed_until > now()"
    wait_until(lambda: not db.execute(in_flight).rowcount)
    db.execute("select tests.pass('61 seconds')")
    workers.enqueue("alarm", "sweep")
    wait_until(lambda: ("sms", "sent", 1) in alert_calls.deliveries(db, alert_id))


def test_an_alert_asks_for_a_reply_only_where_one_can_arrive(
    workers: Workers, recorder: Recorder
) -> None:
    india = "+919876543210"
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_calls.add_contact(workers.db, india)
    alert_calls.raise_sos(workers.db)
    workers.start("alarm")
    texts = {sms["address"]: sms["text"] for sms in recorder.wait(2, "sms")}
    assert "Reply OK" in texts[alert_calls.MUM]
    assert "Reply" not in texts[india]
    assert "/alert#" in texts[india]


def test_an_alert_asks_for_no_reply_if_its_provider_takes_none(
    workers: Workers, recorder: Recorder
) -> None:
    file = workers.folder / "providers.toml"
    gateway = vonage.entry(workers.environment["SAFEROUTE_TWILIO_URL"])
    file.write_text(f'[[sms]]\nname = "twilio"\ncountries = ["+44"]\n{gateway}')
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    alert_calls.add_contact(workers.db, "+12025550144")
    alert_calls.raise_sos(workers.db)
    workers.start("alarm", SAFEROUTE_PROVIDERS_FILE=str(file))
    assert "Reply OK" in recorder.wait(1, "sms")[0]["text"]
    recorder.wait(1, "vonage")

    recorder.behave("refuse", service="sms", code=21211)
    alert_calls.raise_sos(workers.db)
    texts = [sms["text"] for sms in recorder.wait(3, "vonage")]
    assert all("open the link" in text and "Reply" not in text for text in texts)
