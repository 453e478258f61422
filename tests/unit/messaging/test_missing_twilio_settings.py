"""A worker warns at start-up about missing Twilio settings."""

import logging

import pytest
from celery import signals
from pydantic import ValidationError

from common.settings import Settings
from worker.channels import clients

ACCOUNT = {"account_sid": "AC" + "5afe" * 8, "auth_token": "secret"}
NUMBER, SHORT_CODE, SERVICE = "+15005550006", "12345", "MG" + "5afe" * 8
NO_CALLS = "SAFEROUTE_TWILIO_VOICE_NUMBER is not set, so Twilio makes no calls"


@pytest.mark.parametrize(
    ("known", "said"),
    [
        ({}, []),
        ({**ACCOUNT, "number": NUMBER}, []),
        ({**ACCOUNT, "number": SHORT_CODE, "voice_number": NUMBER}, []),
        ({**ACCOUNT, "number": SHORT_CODE}, [NO_CALLS]),
        ({**ACCOUNT, "number": SERVICE}, [NO_CALLS]),
        (
            ACCOUNT,
            ["SAFEROUTE_TWILIO_NUMBER is not set, so Twilio sends no SMS about alerts", NO_CALLS],
        ),
        (
            {**ACCOUNT, "auth_token": "", "number": NUMBER},
            ["SAFEROUTE_TWILIO_AUTH_TOKEN is not set, so Twilio sends no SMS and makes no calls"],
        ),
        (
            {"auth_token": "secret", "number": NUMBER},
            ["SAFEROUTE_TWILIO_ACCOUNT_SID is not set, so Twilio sends no SMS and makes no calls"],
        ),
    ],
)
def test_a_worker_logs_the_missing_settings_at_start_up(
    known: dict[str, str],
    said: list[str],
    monkeypatch: pytest.MonkeyPatch,
    caplog: pytest.LogCaptureFixture,
) -> None:
    values = Settings(**{f"twilio_{name}": value for name, value in known.items()})  # type: ignore[arg-type]
    monkeypatch.setattr(clients, "settings", lambda: values)
    with caplog.at_level(logging.WARNING, "saferoute.worker"):
        signals.worker_ready.send(sender=None)
    assert caplog.messages == [f"[twilio.not_configured] {each}" for each in said]


@pytest.mark.parametrize("number", ["+1 500 555 0006", "0015005550006", "MG123", ""])
def test_the_error_for_an_invalid_sender_shows_an_example(number: str) -> None:
    with pytest.raises(ValidationError) as refused:
        Settings(twilio_number=number)
    [error] = refused.value.errors()
    assert "+15005550006, a short code, as 12345" in error["msg"]
