"""SMS and voice calls through Twilio: the requests that we send, and how failures are handled."""

import hashlib
import json
from contextlib import suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from email.utils import format_datetime
from xml.etree import ElementTree

import pytest

from tests.fixtures.twilio import NUMBER
from tests.integration.messaging.providers.messages import PHONE, PUBLIC, a_message, settings_of
from worker.channels import Message, Sent
from worker.channels.clients import channels_of
from worker.outside.errors import BlockedError, RefusedError, TryAgainError

RETRIES = "#rc=5&rp=all"
CODES, CALLS, SERVICE = "+15005550007", "+15005550008", "MG" + "5afe" * 8


def link_of(message: Message) -> str:
    """Return the hash of the token in the message's link, as the database stores it."""
    return hashlib.sha256(message.text.rpartition("#")[2].encode()).hexdigest()


@pytest.mark.parametrize(("channel", "prefix"), [("sms", "SM"), ("voice", "CA")])
def test_twilio_gets_the_number_text_key_and_callback_url(
    stand_ins, channels, channel, prefix
) -> None:
    message = a_message(channel, PHONE)
    sent = channels.send(message)
    assert sent.provider == "twilio"
    assert sent.provider_id.startswith(prefix)
    [record] = stand_ins.recorder.records(channel)
    assert record["address"] == PHONE
    assert record["key"].strip('"') == message.idempotency_key
    where = f"{PUBLIC}/callbacks/twilio/status?id={message.idempotency_key}"
    assert record["callback"] == where + RETRIES, "else Twilio calls only once"
    assert message.text in record["text"]


def test_a_voice_call_uses_the_messages_language_and_asks_for_a_key_press(
    stand_ins, channels
) -> None:
    message = a_message("voice", PHONE, language="hi", text="मदद <&> चाहिए")
    channels.send(message)
    [record] = stand_ins.recorder.records("voice")
    assert 'language="hi-IN"' in record["text"]
    assert "मदद &lt;&amp;&gt; चाहिए" in record["text"]
    gather = ElementTree.fromstring(record["text"]).find("Gather")
    assert gather is not None
    where = f"{PUBLIC}/callbacks/twilio/voice?id={message.idempotency_key}"
    assert gather.attrib["action"] == where + RETRIES


def test_without_a_public_url_no_callback_is_requested(stand_ins) -> None:
    channels = channels_of(settings_of(stand_ins, public_url=None))
    channels.send(a_message("sms", PHONE))
    channels.send(a_message("voice", PHONE))
    [sms], [voice] = (stand_ins.recorder.records(each) for each in ("sms", "voice"))
    assert sms["callback"] == voice["callback"] == ""
    assert "<Gather" not in voice["text"]


def test_an_sms_with_a_verification_code_requests_no_status_callback(stand_ins, channels) -> None:
    channels.send(a_message("sms", PHONE, is_alarm=False))
    [record] = stand_ins.recorder.records("sms")
    assert record["callback"] == ""


@pytest.mark.parametrize(
    ("settings", "alert", "code", "call"),
    [
        ({}, NUMBER, NUMBER, NUMBER),
        ({"twilio_codes_number": CODES}, NUMBER, CODES, NUMBER),
        ({"twilio_number": "12345", "twilio_voice_number": CALLS}, "12345", "12345", CALLS),
        (
            {
                "twilio_number": SERVICE,
                "twilio_codes_number": "12345",
                "twilio_voice_number": CALLS,
            },
            SERVICE,
            "12345",
            CALLS,
        ),
    ],
    ids=["one for all", "codes apart", "short code", "messaging service"],
)
def test_alerts_verification_codes_and_voice_calls_use_separate_senders(
    stand_ins, settings, alert, code, call
) -> None:
    channels = channels_of(settings_of(stand_ins, **settings))
    channels.send(a_message("sms", PHONE))
    channels.send(a_message("sms", PHONE, is_alarm=False))
    channels.send(a_message("voice", PHONE))
    records = [*stand_ins.recorder.records("sms"), *stand_ins.recorder.records("voice")]
    assert [record["sender"] for record in records] == [alert, code, call]


@pytest.mark.parametrize("sender", ["12345", SERVICE])
def test_without_a_voice_number_only_texts_are_sent(stand_ins, sender) -> None:
    channels = channels_of(settings_of(stand_ins, twilio_number=sender))
    with pytest.raises(RefusedError, match="set SAFEROUTE_TWILIO_VOICE_NUMBER"):
        channels.send(a_message("voice", PHONE))
    message = a_message("sms", PHONE)
    sent = channels.send(message)
    assert channels.find(message) == sent


def test_alerts_and_codes_have_a_validity_period(stand_ins, channels) -> None:
    now = datetime.now(UTC)
    channels.send(a_message("sms", PHONE))
    for left in (timedelta(minutes=7), timedelta(seconds=1), timedelta(days=1)):
        channels.send(a_message("sms", PHONE, is_alarm=False, not_after=now + left))
    channels.send(a_message("sms", PHONE, is_alarm=False))
    alert, code, late, early, invitation = (
        record["valid_s"] for record in stand_ins.recorder.records("sms")
    )
    assert 180 < int(alert) <= 3600
    assert 300 < int(code) <= 420
    assert int(late) >= 5, "Twilio advises against less"
    assert int(early) == 36_000, "Twilio takes no more"
    assert invitation == ""


def test_a_burst_of_verification_codes_cannot_delay_alerts(stand_ins) -> None:
    """Verification codes are throttled if they are sent from the same ordinary phone number as
    alerts.

    Such a number sends only one SMS part per second, in order of arrival, so a burst of codes would
    delay alerts.
    """

    def sent(**settings: str) -> int:
        stand_ins.forget()
        channels = channels_of(settings_of(stand_ins, twilio_per_second=10_000, **settings))
        for _ in range(40):
            with suppress(TryAgainError):
                channels.send(a_message("sms", PHONE, text="384756", is_alarm=False))
        for _ in range(40):
            channels.send(a_message("sms", PHONE))
        return len(stand_ins.recorder.records("sms")) - 40

    assert sent() == 30
    assert sent(twilio_codes_number=CODES) == 40
    assert sent(twilio_number="12345") == 40


@pytest.mark.parametrize("channel", ["sms", "voice"])
@pytest.mark.parametrize(
    ("behaviour", "error", "after"),
    [
        ({"name": "too_many", "retry_after": 7}, "twilio: error 20429", 7),
        ({"name": "too_many"}, "twilio: error 20429", None),
        ({"name": "broken"}, "twilio: error 20500", None),
        ({"name": "refuse", "status": 401, "code": 20003}, "twilio: error 20003: .*credit.*", None),
        ({"name": "refuse", "status": 400, "code": 21611}, "twilio: error 21611", None),
        ({"name": "drop"}, "lost the connection to the provider: RemoteProtocolError", None),
    ],
    ids=lambda value: value["name"] if isinstance(value, dict) else None,
)
def test_temporary_failures_are_retryable(
    stand_ins, channels, channel, behaviour, error, after
) -> None:
    stand_ins.recorder.behave(**behaviour, times=1)
    message = a_message(channel, PHONE)
    with pytest.raises(TryAgainError, match=f"^{error}$") as raised:
        channels.send(message)
    assert raised.value.retry_after_s == after
    assert channels.send(message).provider_id, "and then it works"


@pytest.mark.parametrize("code", [21211, 21610])
def test_the_error_for_a_refused_phone_number_does_not_contain_the_number(
    stand_ins, channels, code
) -> None:
    stand_ins.recorder.behave("refuse", status=400, code=code)
    with pytest.raises(RefusedError, match=f"^twilio: error {code}$"):
        channels.send(a_message("sms", PHONE))


@pytest.mark.parametrize(
    ("channel", "code", "told"),
    [
        ("sms", 21408, r"SMS to GB \(\+44\) are blocked: .* Messaging Geo Permissions"),
        ("voice", 21215, r"calls to GB \(\+44\) are blocked: .* Voice Geo Permissions"),
        ("sms", 20005, "not active: add credit"),
        ("sms", 63038, "daily limit"),
    ],
)
def test_a_problem_of_the_account_is_named_with_its_remedy(
    stand_ins, channels, caplog, channel, code, told
) -> None:
    stand_ins.recorder.behave("refuse", status=400, code=code, times=1)
    message = a_message(channel, "+442079460018")
    with pytest.raises(TryAgainError, match=told) as raised:
        channels.send(message)
    assert raised.value.retry_after_s == 60
    assert raised.value.reason in caplog.text
    assert "2079460018" not in raised.value.reason
    assert channels.send(message).provider_id, "it goes out once the account is mended"


def test_an_opt_out_error_names_the_blocked_sender(stand_ins) -> None:
    stand_ins.recorder.behave("refuse", status=400, code=21610)
    channels = channels_of(settings_of(stand_ins, twilio_codes_number=CODES))
    for is_alarm, sender in ((True, NUMBER), (False, CODES)):
        with pytest.raises(BlockedError) as raised:
            channels.send(a_message("sms", PHONE, is_alarm=is_alarm))
        assert raised.value.sender == sender


def test_a_duplicate_response_is_not_matched_to_the_next_message(stand_ins, channels) -> None:
    stand_ins.recorder.behave("twice", times=1)
    sent = [channels.send(a_message("sms", PHONE)) for _ in range(3)]
    known = [record["provider_id"] for record in stand_ins.recorder.records("sms")]
    assert [each.provider_id for each in sent] == known
    assert len(set(known)) == 3


def test_a_lookup_finds_an_sms_that_twilio_accepted(stand_ins, channels) -> None:
    """If the worker died or the connection broke after Twilio accepted an SMS, the retry must find
    that SMS at Twilio instead of sending it again.
    """
    first = a_message("sms", PHONE)
    assert channels.find(first) is None
    stand_ins.recorder.behave("drop", times=1)
    with pytest.raises(TryAgainError):
        channels.send(first)
    again = a_message(
        "sms",
        PHONE,
        idempotency_key=first.idempotency_key,
        queued_at=first.queued_at,
        links=frozenset({link_of(first)}),
    )
    assert again.text != first.text, "each attempt has a link of its own"
    [record] = stand_ins.recorder.records("sms", PHONE)[:1]
    assert channels.find(again) == Sent("twilio", record["provider_id"])


def test_a_lookup_ignores_an_sms_that_could_not_be_delivered(stand_ins, channels) -> None:
    """A failed SMS stays in Twilio's list. Treating it as sent would lose the alert."""
    message = a_message("sms", PHONE)
    stand_ins.recorder.behave("fail", times=1)
    channels.send(message)
    assert channels.find(message) is None
    again = channels.send(message)
    assert channels.find(message) == again


@pytest.mark.parametrize(
    ("state", "is_on_its_way"),
    [
        *((state, True) for state in ("accepted", "scheduled", "queued", "sending", "sent")),
        *((state, True) for state in ("delivered", "read")),
        *((state, False) for state in ("undelivered", "failed", "canceled")),
    ],
)
def test_the_status_of_an_sms_at_twilio_decides_whether_it_is_sent_again(
    stand_ins, channels, state, is_on_its_way
) -> None:
    message = a_message("sms", PHONE)
    listed = {
        "sid": "SM1",
        "body": message.text,
        "status": state,
        "date_created": format_datetime(message.queued_at),
    }
    answer = json.dumps({"messages": [listed]})
    stand_ins.recorder.behave("nonsense", service="sms_list", status=200, text=answer)
    assert channels.find(message) == (Sent("twilio", "SM1") if is_on_its_way else None)


def test_a_malformed_list_of_sent_messages_is_not_treated_as_empty(stand_ins, channels) -> None:
    stand_ins.recorder.behave("nonsense", service="sms_list", status=200, text='{"messages": null}')
    with pytest.raises(TryAgainError):
        channels.find(a_message("sms", PHONE, is_alarm=False))


def test_a_lookup_ignores_an_sms_that_is_known_to_have_failed(channels) -> None:
    """A callback has reported the failure, but Twilio's list does not show it yet."""
    message = a_message("sms", PHONE)
    sent = channels.send(message)
    assert channels.find(message) == sent
    assert channels.find(replace(message, failed_id=sent.provider_id)) is None


def test_a_lookup_does_not_match_another_text(channels) -> None:
    message = a_message("sms", PHONE)
    channels.send(message)
    for other in (
        {"text": message.text.replace("22:51", "22:52")},
        {"text": a_message("sms", PHONE).text},
        {"address": "+442079460001"},
        {"queued_at": datetime.now(UTC) + timedelta(minutes=3)},
    ):
        assert channels.find(replace(message, **other)) is None
    assert channels.find(message) is not None


def test_a_lookup_does_not_match_the_same_words_about_another_alert(channels) -> None:
    first, second = a_message("sms", PHONE), a_message("sms", PHONE)
    channels.send(first)
    asked = a_message("sms", PHONE, text=second.text, links=frozenset({link_of(second)}))
    assert channels.find(asked) is None
    assert channels.find(replace(asked, links=frozenset({link_of(first)}))) is not None


def test_after_a_failed_lookup_only_an_alarm_risks_a_duplicate(stand_ins, channels) -> None:
    message = a_message("sms", PHONE)
    stand_ins.recorder.behave("broken", service="sms_list")
    with pytest.raises(TryAgainError):
        channels.find(replace(message, is_alarm=False))
    for _ in range(6):  # So many failures must not open the breaker either.
        assert channels.find(message) is None
    assert channels.send(message)


def test_only_alarms_skip_the_fraud_filter(stand_ins, channels) -> None:
    for is_alarm in (True, False):
        channels.send(a_message("sms", PHONE, is_alarm=is_alarm))
    assert [each["risk_check"] for each in stand_ins.recorder.records("sms")] == ["disable", ""]


def test_a_lookup_never_finds_a_voice_call_so_that_a_retry_calls_again(stand_ins, channels) -> None:
    message = a_message("voice", PHONE)
    channels.send(message)
    assert channels.find(message) is None
