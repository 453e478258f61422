"""Tests the detection of whether a person or voicemail answers a call."""

import pytest

from tests.integration.messaging.providers.messages import PHONE, PUBLIC, a_message
from tests.support.waiting import eventually


@pytest.mark.parametrize(("behaviour", "who"), [("machine", "machine_start"), ("twice", "human")])
def test_a_voice_call_reports_whether_a_person_or_voicemail_answered(
    stand_ins, channels, behaviour: str, who: str
) -> None:
    stand_ins.recorder.behave(behaviour, service="voice", times=1)
    message = a_message("voice", PHONE)
    sent = channels.send(message)

    def told() -> list[str]:
        forms = [record["form"] for record in stand_ins.recorder.records("callback", PUBLIC)]
        about = [form for form in forms if form["CallSid"] == sent.provider_id]
        return [form["AnsweredBy"] for form in about if "AnsweredBy" in form]

    eventually(lambda: who in told())
    [record] = stand_ins.recorder.records("voice", PHONE)
    assert 'loop="3"' in record["text"], "a mailbox greets over the first"
