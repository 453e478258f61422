"""`saferoute check` logs in to each provider's stand-in, and sends nothing."""

import os
import shutil
import socket
import ssl
import subprocess
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any

import httpx
import pytest

from common.settings import Settings
from ops.deployment.checklist import probes, providers
from tests.fixtures import telegram
from tests.fixtures.smtp import PASSWORD, USER
from tests.fixtures.stand_ins import StandIns
from tests.integration.messaging.providers.messages import settings_of
from tests.support.certificates import write_certificate
from tests.support.http_server import respond, serve_http
from tests.support.mail_replies import ABOUT_US, NO_MAILBOX, UNCLEAR, refuse_recipients
from tests.support.ports import free_port

NTFY = shutil.which("ntfy")
NO_TWILIO = dict.fromkeys(("twilio_account_sid", "twilio_auth_token", "twilio_number"))
NO_MAIL = dict.fromkeys(("smtp_url", "mail_from"))


def verdict(subject: str, values: Settings) -> str:
    (provider,) = (each for each in providers.PROVIDERS if each.subject == subject)
    ((level, text, *_),) = provider.examine(values)
    return f"{level}: {text}"


def test_working_providers_are_ok_and_get_no_message(stand_ins: StandIns, tmp_path: Path) -> None:
    values = settings_of(stand_ins, stand_ins.fcm.settings(stand_ins.url, tmp_path))
    for subject in ("SMS", "calls", "e-mail", "push", "app push"):
        assert verdict(subject, values).startswith("ok: ")
    assert stand_ins.recorder.records("", "", 0) == []


def test_a_telegram_bot_must_call_us_back(stand_ins: StandIns) -> None:
    bot = {"telegram_url": stand_ins.url, "public_url": "https://walks.example"}
    values = settings_of(stand_ins, telegram_bot_token=telegram.TOKEN, **bot)
    assert "webhook does not point to this platform" in verdict("Telegram", values)
    stand_ins.telegram.webhook = {"url": "https://walks.example/callbacks/telegram/update"}
    assert verdict("Telegram", values).startswith("ok: ")
    wrong = settings_of(stand_ins, telegram_bot_token="1:wrong", **bot)
    assert "check SAFEROUTE_TELEGRAM_BOT_TOKEN" in verdict("Telegram", wrong)


def test_one_channel_is_enough_but_none_is_a_problem(stand_ins: StandIns) -> None:
    only_mail = settings_of(stand_ins, **NO_TWILIO)
    assert verdict("SMS", only_mail).startswith("warning: switched off")
    assert list(providers.channels(only_mail)) == []
    ((level, *_),) = providers.channels(settings_of(stand_ins, **NO_TWILIO, **NO_MAIL))
    assert level == "problem"


@pytest.mark.parametrize(
    ("subject", "changes", "said"),
    [
        ("SMS", {"twilio_auth_token": None}, "half configured: set SAFEROUTE_TWILIO_AUTH_TOKEN"),
        ("SMS", {"twilio_auth_token": "secret"}, "refuses the login (HTTP 401)"),
        ("e-mail", {"mail_from": None}, "half configured: set SAFEROUTE_MAIL_FROM"),
        ("e-mail", {"mail_from": '"Safe@Route" <alerts>'}, "MAIL_FROM holds no address"),
        ("push", {"vapid_private_key": "secret"}, "is not a key"),
        ("app push", {"fcm_service_account": "/nonexistent"}, "cannot be read"),
        ("models", {"ai_key": "secret"}, "half configured: set SAFEROUTE_AI_PROVIDER"),
        ("other routes", {"routes_engine": "osrm"}, "half configured: set SAFEROUTE_ROUTES_URL"),
    ],
)
def test_a_wrong_setting_is_named_without_its_value(
    stand_ins: StandIns, subject: str, changes: dict[str, Any], said: str
) -> None:
    found = verdict(subject, settings_of(stand_ins, **changes))
    assert found.startswith("problem: ")
    assert said in found
    assert "secret" not in found


@pytest.mark.parametrize(
    ("record", "said"), [({"status": "suspended"}, "is suspended"), ({"type": "Trial"}, "trial")]
)
def test_a_twilio_account_that_cannot_reach_everybody_is_a_problem(
    stand_ins: StandIns, record: dict[str, str], said: str
) -> None:
    stand_ins.twilio.account |= record
    found = verdict("SMS", settings_of(stand_ins))
    assert (found.startswith("problem: "), said in found) == (True, True)


def test_a_key_of_another_firebase_project_is_a_problem(
    stand_ins: StandIns, tmp_path: Path
) -> None:
    values = settings_of(stand_ins, stand_ins.fcm.settings(stand_ins.url, tmp_path, "another"))
    assert verdict("app push", values).startswith("problem: Firebase refuses the login (HTTP 404)")


def test_a_closed_or_silent_port_is_a_problem(
    stand_ins: StandIns, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(probes, "TIMEOUT_S", 0.1)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        for port, said in ((free_port(), "refused"), (silent.getsockname()[1], "within 0.1 s")):
            url = f"http://127.0.0.1:{port}"
            values = settings_of(
                stand_ins,
                smtp_url=f"smtp://127.0.0.1:{port}",
                twilio_url=url,
                routes_engine="osrm",
                routes_url=url,
                google_routes_key="key",
                google_routes_url=url,
            )
            found = verdict("e-mail", values)
            assert found.startswith(f"problem: the mail server 127.0.0.1:{port}")
            assert said in found
            for subject in ("SMS", "other routes", "Google Routes"):
                assert "cannot be reached" in verdict(subject, values)


def test_the_providers_file_can_serve_both_channels(stand_ins: StandIns, tmp_path: Path) -> None:
    file = tmp_path / "providers.toml"
    file.write_text(f"""
        [[sms]]
        preset = "kannel"
        url = "{stand_ins.url}/cgi-bin/sendsms"
        sender = "Walks"
        user = "walks"
        password = "secret"
        [[email]]
        name = "first"
        url = "smtp://127.0.0.1:{stand_ins.smtp_port}"
        [[email]]
        name = "second"
        url = "smtp://127.0.0.1:{free_port()}"
    """)
    values = settings_of(stand_ins, **NO_TWILIO, smtp_url=None, providers_file=file)
    found = {each.subject: list(each.examine(values)) for each in providers.PROVIDERS}
    assert found["SMS"] == found["e-mail"] == list(providers.channels(values)) == []
    assert [level for level, _ in found["providers file"]] == ["ok", "ok", "problem"]
    assert "the url of second" in found["providers file"][2][1]
    assert stand_ins.recorder.records("", "", 0) == []


@pytest.mark.parametrize(("provider", "path"), [("gemini", "/v1beta"), ("openai", "/v1")])
def test_the_key_for_models_is_tried_by_listing_them(provider: str, path: str) -> None:
    class Models(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            key = self.headers["x-goog-api-key" if provider == "gemini" else "Authorization"]
            is_right = self.path == f"{path}/models" and key.endswith("right")
            respond(self, 200 if is_right else 401, b"{}")

    with serve_http(Models) as origin:
        url = origin + path
        for key, said in (("right", "accepts the login"), ("wrong", "check SAFEROUTE_AI_KEY")):
            values = Settings(ai_provider=provider, ai_url=url, ai_key=key, ai_light_model="small")
            assert said in verdict("models", values)


def test_the_mail_login_is_tried_over_tls(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    write_certificate(tmp_path, "localhost")
    tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    tls.load_cert_chain(tmp_path / "fullchain.pem", tmp_path / "privkey.pem")
    with StandIns(tls=tls) as secure:

        def said(start: str) -> str:
            url = f"{start}localhost:{secure.smtp_port}"
            return verdict("e-mail", settings_of(secure, smtp_url=url))

        assert "certificate that is refused" in said("smtp+starttls://")
        monkeypatch.setenv("SSL_CERT_FILE", str(tmp_path / "fullchain.pem"))
        assert said(f"smtp+starttls://{USER}:{PASSWORD}@").startswith("ok: ")
        assert "refuses the user or the password (535)" in said(f"smtp+starttls://{USER}:wrong@")
        assert "refuses the sender (530)" in said("smtp+starttls://")
        assert "does not speak TLS" in said("smtps://")


@pytest.mark.parametrize(
    ("replies", "level"), [(ABOUT_US, "problem"), (UNCLEAR, "warning"), (NO_MAILBOX, "ok")]
)
def test_a_refusal_after_the_recipient_is_noticed(stand_ins, replies, level) -> None:
    for reply in replies:
        refuse_recipients(stand_ins, reply)
        assert verdict("e-mail", settings_of(stand_ins)).startswith(level), reply
    assert stand_ins.recorder.records("email") == []


@pytest.mark.parametrize(("status", "body"), [(403, b"{}"), (400, b"{}"), (200, b"<html>")])
def test_a_server_that_takes_no_ntfy_message_is_a_problem(status: int, body: bytes) -> None:
    class Closed(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            respond(self, 200, b"{}")

        def do_POST(self) -> None:
            self.rfile.read(int(self.headers["Content-Length"]))
            respond(self, status, body)

    with serve_http(Closed) as url:
        assert verdict("ntfy", Settings(ntfy_url=url)).startswith("problem: ")


@pytest.mark.servers
@pytest.mark.skipif(not NTFY, reason="needs ntfy; `make test-servers` installs it with micromamba")
@pytest.mark.parametrize(
    ("access", "login", "said"),
    [
        ("read-write", "", "ok: "),
        ("read-only", "walks:secret@", "ok: "),
        ("read-only", "walks:wrong@", "problem: ntfy refuses the login (HTTP 401)"),
        ("read-only", "", "problem: ntfy refuses the login (HTTP 403)"),
        ("deny-all", "walks:secret@", "problem: contacts cannot read"),
    ],
)
def test_ntfy_must_let_us_publish_and_contacts_read(tmp_path, access, login, said) -> None:
    address, config = f"127.0.0.1:{free_port()}", tmp_path / "ntfy.yml"
    config.write_text(
        f"listen-http: {address}\nauth-file: {tmp_path}/users.db\nauth-default-access: {access}\n"
        "visitor-message-daily-limit: 1\n"
    )
    with (
        subprocess.Popen([NTFY, "serve", "--config", config]) as server,
        httpx.Client(transport=httpx.HTTPTransport(retries=8)) as client,
    ):
        try:
            client.get(f"http://{address}/v1/health").raise_for_status()
            add = [NTFY, "user", "--config", config, "add", "--role=admin", "walks"]
            subprocess.run(add, env=os.environ | {"NTFY_PASSWORD": "secret"}, check=True)
            url = f"http://{login}{address}"
            for _ in range(2):
                assert verdict("ntfy", Settings(ntfy_url=url)).startswith(said)
            if said == "ok: ":  # The day's only message is still available.
                client.post(f"{url}/alerts", content="Help").raise_for_status()
        finally:
            server.kill()
