"""Push to native apps, against a stand-in for FCM and for Google's token endpoint."""

import json
from datetime import UTC, datetime, timedelta

import pytest

from tests.integration.messaging.providers.messages import a_message, settings_of
from worker.channels.clients import channels_of
from worker.outside.errors import RefusedError, TryAgainError

EVENT = {
    "type": "alert",
    "drill": False,
    "lon": -77.03,
    "message": None,
    "link": "https://a.example",
}


@pytest.fixture
def fcm_of(stand_ins, tmp_path):
    def make(**options):
        stand_ins.fcm.access_tokens.clear()
        given = stand_ins.fcm.settings(stand_ins.url, tmp_path, **options)
        return channels_of(settings_of(stand_ins, given))

    return make


@pytest.fixture
def message(stand_ins):
    return a_message("fcm", stand_ins.fcm.install_app(), event=EVENT)


def received(stand_ins):
    return stand_ins.recorder.records("fcm")[-1]["message"]


def test_an_alert_is_pushed_with_high_priority_to_android_and_ios(stand_ins, fcm_of, message):
    assert fcm_of().send(message).provider_id == "projects/night-walks/messages/1"
    sent = received(stand_ins)
    assert sent["notification"] == {"title": message.subject, "body": message.text}
    assert sent["data"] == {
        "id": message.idempotency_key,
        "type": "alert",
        "drill": "false",
        "lon": "-77.03",
        "link": "https://a.example",
    }
    assert sent["android"]["priority"] == "high"
    assert sent["apns"]["headers"]["apns-priority"] == "10"
    assert sent["apns"]["payload"]["aps"]["interruption-level"] == "time-sensitive"
    assert sent["android"]["notification"]["tag"] == sent["apns"]["headers"]["apns-collapse-id"]


def test_a_warning_has_a_short_time_to_live(stand_ins, fcm_of, message):
    not_after = datetime.now(UTC) + timedelta(minutes=5)
    fcm_of().send(a_message("fcm", message.address, is_alarm=False, not_after=not_after))
    assert 0 < int(received(stand_ins)["android"]["ttl"].removesuffix("s")) <= 300


@pytest.mark.parametrize("letter", ["😀", '"'])
def test_an_alert_with_the_longest_allowed_note_fits_into_a_push(
    letter, stand_ins, fcm_of, message
):
    event = EVENT | {"message": letter * 1000}
    fcm_of().send(a_message("fcm", message.address, text="ह" * 900, event=event))
    assert received(stand_ins)["data"]["link"] == EVENT["link"]


def test_the_access_token_is_kept_until_google_refuses_it(stand_ins, fcm_of, message):
    fcm = fcm_of()
    fcm.send(message)
    fcm.send(message)
    assert len(stand_ins.fcm.access_tokens) == 1
    stand_ins.fcm.access_tokens.clear()
    with pytest.raises(TryAgainError, match="401"):
        fcm.send(message)
    fcm.send(message)


def test_a_failure_of_the_token_endpoint_is_tried_again(stand_ins, fcm_of, message):
    stand_ins.recorder.behave("broken", service="google_token")
    with pytest.raises(TryAgainError, match="login failed, HTTP 500"):
        fcm_of().send(message)


@pytest.mark.parametrize("token", ["uninstalled:APA91b", "malformed"])
def test_a_dead_device_token_is_reported_as_gone(token, fcm_of):
    with pytest.raises(RefusedError, match="endpoint gone"):
        fcm_of().send(a_message("fcm", token))


@pytest.mark.parametrize(
    "code", ["SENDER_ID_MISMATCH", "THIRD_PARTY_AUTH_ERROR", "INVALID_ARGUMENT"]
)
def test_an_error_in_our_request_does_not_mark_the_device_token_as_gone(
    code, stand_ins, fcm_of, message
):
    stand_ins.recorder.behave("refuse", service="fcm", text=code)
    with pytest.raises(RefusedError, match=code):
        fcm_of().send(message)


def test_a_wrong_project_does_not_mark_the_token_as_gone(fcm_of, message):
    with pytest.raises(RefusedError, match="HTTP 404"):
        fcm_of(project="another").send(message)


@pytest.mark.parametrize(
    ("code", "asked", "wait_s"), [("UNAVAILABLE", 7, 7), ("QUOTA_EXCEEDED", None, 60)]
)
def test_an_overload_error_is_retried_after_the_delay_that_google_asks_for(
    code, asked, wait_s, stand_ins, fcm_of, message
):
    stand_ins.recorder.behave("refuse", service="fcm", text=code, retry_after=asked)
    with pytest.raises(TryAgainError, match=code) as raised:
        fcm_of().send(message)
    assert raised.value.retry_after_s == wait_s


def test_without_a_usable_key_file_nothing_is_sent(stand_ins, tmp_path, message):
    path = tmp_path / "google-services.json"
    path.write_text(json.dumps({"project_info": {}}))
    for file, reason in [
        (None, "channel not configured"),
        (tmp_path / "missing.json", "cannot be read: No such file"),
        (path, "is not a service account's key file"),
    ]:
        settings = settings_of(stand_ins, fcm_service_account=file, fcm_url=stand_ins.url)
        with pytest.raises(RefusedError, match=reason):
            channels_of(settings).send(message)
