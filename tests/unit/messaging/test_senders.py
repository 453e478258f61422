"""The providers file, and the providers that each channel and country has."""

import re
from pathlib import Path
from typing import Any

import pytest

from common.providers import providers_file
from common.providers.senders import Sender, senders
from common.settings import Settings

TWILIO = {
    "twilio_account_sid": "AC" + "5afe" * 8,
    "twilio_auth_token": "token",
    "twilio_number": "+15005550006",
}
VONAGE = """
[[sms]]
preset = "vonage"
user = "key"
password = "hunter2"
sender = "+447700900000"
"""
SECRET = f'callback_secret = "{"s" * 32}"\n'


def settings_with(folder: Path, text: str, **more: Any) -> Settings:
    (folder / "providers.toml").write_text(text)
    return Settings(providers_file=folder / "providers.toml", **more)


def names(values: Settings, channel: str, address: str) -> list[str]:
    return [sender.provider for sender in senders(values, channel, address)]


def test_without_settings_only_webhooks_have_a_provider() -> None:
    assert senders(Settings()) == [Sender("webhook", "webhook")]


def test_the_outbox_serves_only_channels_without_a_provider(tmp_path) -> None:
    values = settings_with(tmp_path, VONAGE, outbox_directory=tmp_path)
    assert names(values, "sms", "+44") == ["vonage"]
    assert names(values, "voice", "+44") == names(values, "email", "a@b") == ["outbox"]


def test_twilio_comes_first_unless_the_file_places_it(tmp_path) -> None:
    assert names(settings_with(tmp_path, VONAGE, **TWILIO), "sms", "+44") == ["twilio", "vonage"]


def test_providers_serve_their_countries_in_the_order_of_the_file(tmp_path) -> None:
    text = VONAGE + 'countries = ["+44"]\n[[sms]]\nname = "twilio"\ncountries = ["+1", "+44"]'
    values = settings_with(tmp_path, text, **TWILIO)
    assert names(values, "sms", "+442079460123") == ["vonage", "twilio"]
    assert names(values, "sms", "+12025550123") == ["twilio"]
    assert names(values, "sms", "+919876543210") == []


@pytest.mark.parametrize(
    ("text", "replies", "receipts"),
    [
        (VONAGE, False, False),
        (VONAGE + SECRET, True, True),
        (VONAGE + SECRET + "receipts = false", True, False),
        (VONAGE + SECRET + "replies = false", False, True),
        (VONAGE.replace("+447700900000", "SafeRoute") + SECRET, False, True),
    ],
)
def test_replies_and_receipts_need_a_way_back(tmp_path, text, replies, receipts) -> None:
    [sender] = senders(settings_with(tmp_path, text, public_url="https://walks.example"), "sms")
    assert (sender.has_replies, sender.has_receipts) == (replies, receipts)


@pytest.mark.parametrize(
    ("text", "remedy"),
    [
        (VONAGE + 'request.fields.text = "{txet}"', "use only {to}, {to_digits}, {text}"),
        (VONAGE + 'request.fields.text = "{text"', "write placeholders as {text}"),
        (VONAGE + 'request.fields.text = "help"', "must contain {text}, and {to} or {to_digits}"),
        (VONAGE + 'request.headers.X = "{text}"', "move it to the fields"),
        (VONAGE + 'request.method = "GET"', 'set encoding = "query"'),
        (VONAGE + 'response.accepted = "("', "response.accepted: write a regular expression"),
        (VONAGE + 'url = "https://a.example/?t={text}"', "put its parameters into request.fields"),
        (VONAGE + 'countries = ["GB"]', 'countries.0: write a calling code, as "+44"'),
        (VONAGE + 'pasword = "hunter2"', "pasword: remove this key, or correct its name"),
        (VONAGE + 'callback_secret = "hunter2"', "openssl rand -hex 16"),
        (VONAGE.replace("+447700900000", "12345"), "a short code works in one country"),
        (VONAGE.replace('user = "key"', ""), "set user"),
        (VONAGE.replace("vonage", "kannel"), "[[sms]] number 1: url: add this key"),
        (VONAGE.replace("vonage", "other"), "preset: write kannel or vonage"),
        (VONAGE * 2, "the name vonage is taken"),
        ("[sms]", "write [[sms]], with two pairs of brackets"),
        ("password = hunter2", "correct its TOML"),
        ('[[email]]\nname = "b"\nurl = "smtp+tls://a:hunter2@b"', "write an address as smtp+"),
        ('[[email]]\nname = "b"\nurl = "smtp://b"', "set SAFEROUTE_MAIL_FROM"),
    ],
)
def test_a_wrong_file_is_reported_with_the_remedy(tmp_path, text, remedy) -> None:
    said = providers_file.problem(settings_with(tmp_path, text))
    assert re.fullmatch(r"SAFEROUTE_PROVIDERS_FILE \(.*\): .*", said)
    assert remedy in said
    assert "hunter2" not in said
