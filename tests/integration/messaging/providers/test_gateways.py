"""SMS through HTTP gateways, and the order of providers within one attempt."""

import json
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler
from typing import Any

import pytest

from tests.fixtures import vonage
from tests.fixtures.stand_ins import StandIns
from tests.integration.messaging.providers.messages import MAILBOX, PHONE, a_message, settings_of
from tests.support.http_server import respond, serve_http
from tests.support.ports import free_port
from worker.channels import Channels, Sent
from worker.channels.clients import channels_of
from worker.outside.errors import BlockedError, RefusedError, TryAgainError, UnavailableError

NO_TWILIO = {"twilio_account_sid": None, "twilio_auth_token": None, "twilio_number": None}
US = "+12025550123"


@pytest.fixture
def listing(stand_ins, tmp_path) -> Callable[..., Channels]:
    """Return a function that creates the channels for the text of a providers file."""

    def create(text: str, **others: Any) -> Channels:
        (file := tmp_path / "providers.toml").write_text(text)
        return channels_of(settings_of(stand_ins, providers_file=file, **others))

    return create


@pytest.fixture
def alone(stand_ins, listing) -> Channels:
    return listing(vonage.entry(stand_ins.url, more='response.blocked = "99"'), **NO_TWILIO)


@pytest.fixture
def two(stand_ins, listing) -> Channels:
    text = vonage.entry(stand_ins.url, "first") + vonage.entry(stand_ins.url, "second")
    return listing(text, **NO_TWILIO)


@pytest.mark.parametrize(
    ("text", "kind"), [('a&to=1 {password} %d "}\n<b>+', None), ("मदद चाहिए 😟", "unicode")]
)
def test_the_text_arrives_as_it_was_written(stand_ins, alone, text, kind) -> None:
    message = a_message("sms", PHONE, text=text)
    assert alone.send(message) == Sent("vonage", message.idempotency_key)
    [record] = stand_ins.recorder.records("vonage")
    assert (record["address"], record["text"], record["form"].get("type")) == (PHONE, text, kind)
    assert (record["form"]["from"], record["form"]["ttl"]) == ("447700900000", "1800000")


@pytest.mark.parametrize(
    ("fault", "error", "is_account_problem"),
    [
        ({"name": "refuse", "code": 5}, TryAgainError, False),
        ({"name": "refuse", "code": 9}, TryAgainError, True),
        ({"name": "refuse", "code": 7}, RefusedError, False),
        ({"name": "refuse", "code": 99}, BlockedError, False),
        ({"name": "broken"}, TryAgainError, False),
        ({"name": "nonsense", "text": "<html>Sign in to this Wi-Fi"}, TryAgainError, False),
        ({"name": "nonsense", "text": '{"messages": []}'}, TryAgainError, False),
        (
            {"name": "nonsense", "text": '{"messages": [{"status": "0"}, {"status": "1"}]}'},
            TryAgainError,
            False,
        ),
        (
            {"name": "nonsense", "text": f'{{"messages": [{{"status": "to {PHONE}"}}]}}'},
            TryAgainError,
            False,
        ),
    ],
)
def test_only_the_described_response_is_a_success(
    stand_ins, alone, fault, error, is_account_problem
) -> None:
    stand_ins.recorder.behave(**fault, service="vonage")
    with pytest.raises(error) as raised:
        alone.send(a_message("sms", PHONE))
    assert type(raised.value) is error
    assert getattr(raised.value, "is_account_problem", False) == is_account_problem
    assert PHONE[1:] not in str(raised.value)


def test_a_json_gateway_gets_nested_fields_and_its_id_is_kept(listing) -> None:
    received = []

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            received.append((self.headers["X-Key"], body))
            respond(self, 200, b'{"ok": true, "sms": [{"id": 7}]}')

    entry = """
    [[sms]]
    name = "own"
    url = "URL/send"
    sender = "SafeRoute"
    password = "hunter2"
    request.encoding = "json"
    request.headers.X-Key = "{password}"
    request.fields = { to = ["{to}"], sms = { text = "{text}", flash = false } }
    response = { status_field = "ok", accepted = "true", id_field = "sms.id" }
    """
    text = '", "flash": true, "x": "\\\n{password}'
    with serve_http(Handler) as url:
        channels = listing(entry.replace("URL", url), **NO_TWILIO)
        assert channels.send(a_message("sms", PHONE, text=text)) == Sent("own", "7")
    assert received == [("hunter2", {"to": [PHONE], "sms": {"text": text, "flash": False}})]


def test_each_country_goes_to_its_provider(stand_ins, listing) -> None:
    text = vonage.entry(stand_ins.url, more='countries = ["+44"]')
    channels = listing(text + '[[sms]]\nname = "twilio"\ncountries = ["+1"]')
    assert channels.send(a_message("sms", PHONE)).provider == "vonage"
    assert channels.send(a_message("sms", US)).provider == "twilio"
    with pytest.raises(RefusedError, match="add it to `countries`"):
        channels.send(a_message("sms", "+919876543210"))


@pytest.mark.parametrize("code", [5, 7, 9])
def test_the_second_provider_sends_what_the_first_does_not(stand_ins, two, code) -> None:
    stand_ins.recorder.behave("refuse", code=code, service="first")
    assert two.send(a_message("sms", PHONE)).provider == "second"


@pytest.mark.parametrize(
    ("first", "second", "error"),
    [(7, 7, RefusedError), (7, 5, TryAgainError), (5, 7, TryAgainError)],
)
def test_a_refusal_is_final_only_if_all_refuse(stand_ins, two, first, second, error) -> None:
    stand_ins.recorder.behave("refuse", code=first, service="first")
    stand_ins.recorder.behave("refuse", code=second, service="second")
    with pytest.raises(error, match=f"first: .*status {first}.*; second: .*status {second}"):
        two.send(a_message("sms", PHONE))


def test_a_gateway_that_only_queues_the_sms_does_not_hold_it_up(stand_ins, listing, caplog) -> None:
    requests = []

    class KannelWithoutModem(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            requests.append(self.path)
            respond(self, 202, b"3: Queued for later delivery")

    with serve_http(KannelWithoutModem) as url:
        kannel = f"""
        [[sms]]
        preset = "kannel"
        url = "{url}/"
        user = "saferoute"
        password = "hunter2"
        sender = "+447700900000"
        """

        def provider_of(text: str) -> str:
            return listing(text, **NO_TWILIO).send(a_message("sms", PHONE)).provider

        both = kannel + vonage.entry(stand_ins.url)
        assert provider_of(both) == "vonage"
        assert "check its modem" in caplog.text
        # If no other provider takes the SMS, a retry would only queue a copy.
        stand_ins.recorder.behave("broken", service="vonage")
        assert provider_of(both) == provider_of(kannel) == "kannel"
    assert "dlr-mask" not in requests[0], "Kannel logs errors for a receipt without an address"


@pytest.mark.parametrize("channel", ["ntfy", "telegram"])
def test_a_wrong_login_of_a_messenger_is_logged_as_an_error(stand_ins, caplog, channel) -> None:
    values = settings_of(
        stand_ins,
        ntfy_url=f"{stand_ins.url}/wrong",
        telegram_url=stand_ins.url,
        telegram_bot_token="123456:" + "x" * 35,
    )
    with pytest.raises(TryAgainError):
        channels_of(values).send(a_message(channel, "42"))
    [error] = [record.message for record in caplog.records if record.levelname == "ERROR"]
    assert f"SAFEROUTE_{channel.upper()}" in error


def test_a_stop_is_not_bypassed(stand_ins, listing) -> None:
    stand_ins.recorder.behave("refuse", code=21610, service="sms")
    with pytest.raises(BlockedError):
        listing(vonage.entry(stand_ins.url)).send(a_message("sms", PHONE))
    assert stand_ins.recorder.records("vonage") == []


def test_a_call_for_help_tests_a_broken_provider_only_as_a_last_resort(
    stand_ins, two, turns
) -> None:
    def open_breaker() -> None:
        turns.execute(
            "insert into core.outbound_services (service, failures, opened_at, open_until)"
            " values ('first', 5, now() - interval '1 min', now() - interval '50 s')"
        )

    open_breaker()
    assert two.send(a_message("sms", PHONE, is_urgent=True)).provider == "second"
    assert stand_ins.recorder.records("first") == []
    assert two.send(a_message("sms", PHONE)).provider == "first", "an all-clear is the trial"
    assert two.send(a_message("sms", PHONE, is_urgent=True)).provider == "first"
    turns.execute("delete from core.outbound_services")
    open_breaker()
    stand_ins.recorder.behave("broken", service="second")
    assert two.send(a_message("sms", PHONE, is_urgent=True)).provider == "first"


def test_a_second_mail_server_sends_while_the_first_is_down(stand_ins, listing, caplog) -> None:
    down = f"127.0.0.1:{free_port()}"
    channels = listing(
        f'[[email]]\nname = "backup"\nurl = "smtp://127.0.0.1:{stand_ins.smtp_port}"',
        smtp_url=f"smtp://zoe:hunter2@{down}",
    )
    assert channels.send(a_message("email", MAILBOX)).provider == "backup"
    warning = caplog.records[0]
    assert warning.levelname == "WARNING"
    assert (
        f"mail server {down} (ConnectionRefusedError). Check SAFEROUTE_SMTP_URL" in warning.message
    )
    assert "cannot connect to the mail server: connection refused" in caplog.text
    assert "hunter2" not in caplog.text


def test_a_short_code_is_not_used_abroad(stand_ins) -> None:
    values = settings_of(stand_ins, twilio_number="12345", twilio_codes_number="+15005550007")
    channels = channels_of(values)
    for number in (US, PHONE, "+14165550123"):
        channels.send(a_message("sms", number))
    stand_ins.recorder.behave("refuse", code=21659, service="sms", times=1)
    channels.send(a_message("sms", US))
    senders = [record["sender"] for record in stand_ins.recorder.records("sms")]
    assert senders == ["12345", "+15005550007", "+15005550007", "12345", "+15005550007"]


def test_a_short_code_without_another_sender_names_the_remedy(stand_ins: StandIns) -> None:
    stand_ins.recorder.behave("refuse", code=21659, service="sms")
    with pytest.raises(TryAgainError, match=r"cannot reach GB .*set SAFEROUTE_TWILIO_CODES_NUMBER"):
        channels_of(settings_of(stand_ins, twilio_number="12345")).send(a_message("sms", PHONE))


@pytest.mark.parametrize(("status", "is_outage"), [(502, True), (503, True), (504, False)])
def test_an_outage_differs_from_an_sms_that_may_have_been_sent(listing, status, is_outage) -> None:
    class Failing(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            self.send_error(status)

    closed = vonage.entry(f"http://127.0.0.1:{free_port()}", "second")
    with serve_http(Failing) as url, pytest.raises(TryAgainError) as caught:
        listing(vonage.entry(url, "first") + closed, **NO_TWILIO).send(a_message("sms", PHONE))
    assert isinstance(caught.value, UnavailableError) == is_outage
