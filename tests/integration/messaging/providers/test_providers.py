"""Behaviour that all message providers share: timeouts and missing configuration."""

import json
import time
from concurrent.futures import ThreadPoolExecutor

import httpx
import pytest

from tests.fixtures.recorder import SERVICES
from tests.fixtures.twilio import ACCOUNT, NUMBER
from tests.integration.messaging.providers.messages import PHONE, a_message, settings_of, to
from worker.channels import Message
from worker.channels.clients import channels_of
from worker.outside.errors import RefusedError, TryAgainError


@pytest.mark.servers
def test_a_hung_provider_times_out_within_seconds(stand_ins, tmp_path) -> None:
    channels = channels_of(settings_of(stand_ins, stand_ins.fcm.settings(stand_ins.url, tmp_path)))
    # E-mail is left out, because it may take minutes and runs in its own threads (see
    # worker.channels.sending_pools).
    messages = [to(stand_ins, channel) for channel in SERVICES if channel != "email"]
    stand_ins.recorder.behave("hang")

    def outcome(message: Message) -> str:
        with pytest.raises(TryAgainError) as raised:
            channels.send(message)
        return raised.value.reason

    began = time.monotonic()
    with ThreadPoolExecutor(len(messages)) as threads:
        assert list(threads.map(outcome, messages)) == ["the request timed out"] * len(messages)
    assert time.monotonic() - began < 9


def test_a_channel_that_is_not_configured_fails_clearly(stand_ins) -> None:
    nothing = {"twilio_auth_token": None, "smtp_url": None, "vapid_private_key": None}
    channels = channels_of(settings_of(stand_ins, **nothing))
    for channel in ("sms", "voice", "email", "web_push"):
        with pytest.raises(RefusedError, match=r"^channel not configured$"):
            channels.send(to(stand_ins, channel))
    channels.send(to(stand_ins, "webhook"))


def test_the_stand_ins_list_their_records_over_http(stand_ins, channels) -> None:
    channels.send(a_message("sms", PHONE))
    [record] = httpx.get(f"{stand_ins.url}/records", params={"service": "sms"}).json()
    assert record["address"] == PHONE
    assert json.loads(httpx.get(f"{stand_ins.url}/behaviours").text)["behaviours"] == []
    assert NUMBER.startswith("+")
    assert ACCOUNT.startswith("AC")
