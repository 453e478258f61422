"""Tests the webhook and Web Push channels against stand-ins."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import httpx
import pytest
from wcwidth import iter_graphemes

from tests.integration.messaging.providers.messages import a_browser, a_hook, a_message, to
from worker.channels import Sent
from worker.outside.errors import RefusedError, TryAgainError


def test_a_webhook_gets_signed_json(stand_ins, channels) -> None:
    message = to(stand_ins, "webhook")
    assert channels.send(message) == Sent("webhook", message.idempotency_key)
    [record] = stand_ins.recorder.records("webhook")
    assert record["is_signed"]
    assert record["key"] == message.idempotency_key
    assert record["content"] == {
        "event": "raised",
        "drill": True,
        "id": message.idempotency_key,
        "text": message.text,
    }


def test_a_signature_with_another_secret_is_rejected(stand_ins, channels) -> None:
    message = a_message("webhook", a_hook(stand_ins)["address"], keys={"secret": "guessed"})
    with pytest.raises(RefusedError, match=r"^the recipient's server returned HTTP 401$"):
        channels.send(message)


def test_a_push_is_encrypted_for_its_browser(stand_ins, channels) -> None:
    message = to(stand_ins, "web_push")
    channels.send(message)
    [record] = stand_ins.recorder.records("web_push")
    assert record["content"] == {
        "title": message.subject,
        "body": message.text,
        "id": message.idempotency_key,
        "event": {"event": "raised"},
    }
    assert record["vapid"]["sub"] == "mailto:ops@example.org"
    assert (record["urgency"], record["topic"]) == (
        "high",
        message.idempotency_key.replace("-", ""),
    )


def test_pushes_share_a_signature_and_expire_with_their_warning(stand_ins, channels) -> None:
    message = to(stand_ins, "web_push")
    channels.send(message)
    channels.send(replace(message, not_after=datetime.now(UTC) + timedelta(minutes=2)))
    alert, warning = stand_ins.recorder.records("web_push")
    assert 0 < int(warning["ttl"]) <= 120 < int(alert["ttl"])
    assert alert["authorization"] == warning["authorization"]


def test_a_push_that_is_throttled_with_406_is_retried(stand_ins, channels) -> None:
    stand_ins.recorder.behave("refuse", status=406)
    with pytest.raises(TryAgainError):
        channels.send(to(stand_ins, "web_push"))


LINK = "https://walks.example/alert#" + "t" * 43
ALERT = {
    "type": "alert",
    "alert_id": "0192f0c1-0000-7000-8000-000000000001",
    "event": "raised",
    "drill": False,
    "cause": "sos",
    "raised_at": "2026-12-20T22:51:07.123456+00:00",
    "lon": -0.12776,
    "lat": 51.50735,
    "from_name": "Zoë",
    "link": LINK,
}
EMERGENCY = "यह आपातकालीन सेवा नहीं है: ख़तरे में स्थानीय आपातकालीन नंबर पर कॉल करें।"
NOTES = {
    "hi": "ज़रा जल्दी आइए, कोई मेरा पीछा कर रहा है। ",
    "ar": "رَجُلٌ يَتْبَعُنِي، أَرْجُوكُم تَعَالَوْا بِسُرْعَة. ",
    "ru": "За мной кто-то идёт, приезжайте скорее. ",
    "en": "Somebody follows me and 👩‍👩‍👧. ",
}


def on_android(stand_ins) -> dict[str, Any]:
    """Create a browser on Android, whose push service has a smaller size limit."""
    given = httpx.post(f"{stand_ins.url}/push/browsers?on=android").json()
    return {"address": given["endpoint"], "keys": given["keys"]}


@pytest.mark.parametrize("language", NOTES)
def test_a_call_for_help_with_a_long_note_is_shown_on_android(
    stand_ins, channels, language
) -> None:
    note = (NOTES[language] * 50)[:1000]
    event = {**ALERT, "message": note}
    channels.send(a_message("web_push", **on_android(stand_ins), text=EMERGENCY, event=event))
    [record] = stand_ins.recorder.records("web_push")
    assert record["size"] <= 2744
    content = record["content"]
    assert (content["title"], content["body"]) == ("Zoë calls for help.", EMERGENCY)
    shown = content["event"].pop("message")
    assert content["event"] == ALERT
    assert (shown != note) == (language == "hi"), "the others fit"
    if shown != note:
        assert record["size"] > 2700, "no more is left out than has to be"
        begin, end = shown.split("…")
        assert note.startswith(begin)
        assert note.endswith(end)
        letters = list(iter_graphemes(note))
        assert list(iter_graphemes(begin)) == letters[: len(list(iter_graphemes(begin)))]
        assert list(iter_graphemes(end)) == letters[-len(list(iter_graphemes(end))) :]


def test_a_shortened_push_keeps_its_first_sentence_link_and_emergency_line(
    stand_ins, channels
) -> None:
    note = (NOTES["hi"] * 50)[:1000]
    text = f"Zoë calls for help. {note} {LINK} {EMERGENCY}"
    event = {**ALERT, "message": note}
    channels.send(a_message("web_push", **on_android(stand_ins), text=text, event=event))
    [record] = stand_ins.recorder.records("web_push")
    assert record["content"]["body"].startswith("Zoë calls for help. ज़रा")
    assert record["content"]["body"].endswith(f" {LINK} {EMERGENCY}")
    assert record["content"]["event"]["link"] == LINK


def test_an_oversized_push_is_retried_without_the_event(stand_ins, channels) -> None:
    stand_ins.recorder.behave("refuse", status=413, times=1)
    message = a_message("web_push", **a_browser(stand_ins), event=ALERT)
    assert channels.send(message)
    first, second = stand_ins.recorder.records("web_push")
    assert second["size"] < first["size"]
    assert second["topic"] == first["topic"]
    assert second["content"] == {
        "title": message.subject,
        "body": message.text,
        "id": message.idempotency_key,
        "link": LINK,
    }


def test_a_push_omits_an_oversized_event_that_has_no_note_to_shorten(stand_ins, channels) -> None:
    message = a_message("web_push", **on_android(stand_ins), event={"route": "x" * 4000})
    channels.send(message)
    [record] = stand_ins.recorder.records("web_push")
    assert record["content"] == {
        "title": message.subject,
        "body": message.text,
        "id": message.idempotency_key,
    }


def test_invalid_browser_keys_are_refused(stand_ins, channels) -> None:
    for keys in ({}, {"p256dh": "AAAA", "auth": "AAAA"}, {"p256dh": "é", "auth": "x"}):
        message = a_message("web_push", a_browser(stand_ins)["address"], keys=keys)
        with pytest.raises(RefusedError, match="push keys are invalid"):
            channels.send(message)


@pytest.mark.parametrize("channel", ["webhook", "web_push"])
@pytest.mark.parametrize(
    ("behaviour", "error", "reason", "after"),
    [
        ({"name": "refuse", "status": 410}, RefusedError, "endpoint gone", None),
        ({"name": "refuse", "status": 404}, RefusedError, "endpoint gone", None),
        ({"name": "refuse", "status": 400}, RefusedError, "HTTP 400", None),
        ({"name": "redirect"}, RefusedError, "HTTP 307", None),
        ({"name": "too_many", "retry_after": 20}, TryAgainError, "HTTP 429", 20),
        ({"name": "too_many", "retry_after": 99999999}, TryAgainError, "HTTP 429", 3600),
        ({"name": "broken"}, TryAgainError, "HTTP 500", None),
        (
            {"name": "drop"},
            TryAgainError,
            "lost the connection to the provider: RemoteProtocolError",
            None,
        ),
    ],
)
def test_the_http_status_decides_whether_to_retry(
    stand_ins, channels, channel, behaviour, error, reason, after
) -> None:
    message = to(stand_ins, channel)
    stand_ins.recorder.behave(**behaviour)
    with pytest.raises(error, match=f"^(the recipient's server returned )?{reason}$") as raised:
        channels.send(message)
    assert getattr(raised.value, "retry_after_s", None) == after
    assert len(stand_ins.recorder.records(channel)) == 1, "nothing was tried again or followed"


@pytest.mark.parametrize(("channel", "posts"), [("webhook", 1), ("web_push", 2)])
def test_a_message_too_large_for_its_endpoint_fails_permanently(
    stand_ins, channels, channel, posts
) -> None:
    message = to(stand_ins, channel)
    stand_ins.recorder.behave("refuse", status=413)
    with pytest.raises(RefusedError, match=r"^the recipient's server returned HTTP 413$"):
        channels.send(message)
    assert len(stand_ins.recorder.records(channel)) == posts


def test_an_endless_response_is_not_read(stand_ins, channels) -> None:
    message = to(stand_ins, "webhook")
    stand_ins.recorder.behave("drip")
    assert channels.send(message), "else it would be given up after eight seconds"
