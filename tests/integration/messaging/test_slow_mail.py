"""Tests a mail server that takes half a minute to accept each e-mail."""

from collections import Counter

import pytest

from tests.fixtures.stand_ins import StandIns
from tests.support import alert_calls
from tests.support.workers import Workers, wait_until

LOOKS_S = 31
CONTACTS = 9
"""More contacts than an alarm worker has threads, so that slow e-mails could occupy them all."""


@pytest.mark.servers
def test_a_slow_mail_server_gets_each_email_once_and_delays_no_sms(workers: Workers) -> None:
    for number in range(CONTACTS):
        alert_calls.add_contact(workers.db, f"ben{number}@mail.example", "email")
    alert_calls.add_contact(workers.db, alert_calls.MUM)
    with StandIns() as stand_ins:
        workers.environment |= stand_ins.settings
        stand_ins.recorder.behave("slow", service="email", seconds=LOOKS_S)
        alert_id = alert_calls.raise_sos(workers.db)
        for queue in ("alarm", "alarm", "beat"):
            workers.start(queue)
        stand_ins.recorder.wait(CONTACTS, "email")
        wait_until(lambda: ("sms", "sent", 1) in alert_calls.deliveries(workers.db, alert_id))
        assert Counter(alert_calls.deliveries(workers.db, alert_id)) == {
            ("sms", "sent", 1): 1,
            ("email", "queued", 1): CONTACTS,
        }
        wait_until(
            lambda: (
                Counter(alert_calls.deliveries(workers.db, alert_id))
                == {("sms", "sent", 1): 1, ("email", "sent", 1): CONTACTS}
            )
        )
        mails = Counter(record["address"] for record in stand_ins.recorder.records("email"))
    assert set(mails.values()) == {1}
    assert len(mails) == CONTACTS
