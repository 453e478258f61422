"""Tests the e-mail channel against an SMTP stand-in."""

import re
import ssl
import subprocess
from email.utils import getaddresses

import pytest
from pydantic import SecretStr

from tests.fixtures.smtp import PASSWORD, USER
from tests.fixtures.stand_ins import StandIns
from tests.integration.messaging.providers.messages import MAILBOX, a_message, settings_of
from tests.support.mail_replies import ABOUT_US, NO_MAILBOX, UNCLEAR, refuse_recipients
from worker.channels import Sent
from worker.channels.clients import channels_of
from worker.outside.errors import DeadAddressError, RefusedError, TryAgainError


def test_an_email_arrives_as_it_was_written(stand_ins, channels) -> None:
    message = a_message("email", MAILBOX, language="pt", text="Não é\n.\numa linha\n")
    sent = channels.send(message)
    [record] = stand_ins.recorder.records("email")
    assert (record["address"], record["subject"]) == (MAILBOX, "Zoë calls for help.")
    assert record["text"].splitlines() == ["Não é", ".", "uma linha"]
    assert sent == Sent("smtp", f"<{message.idempotency_key}@saferoute.example>")
    headers = record["headers"]
    assert headers["Message-ID"] == sent.provider_id
    assert headers["From"] == "Safe Route <alerts@saferoute.example>"
    assert (headers["Content-Language"], headers["Auto-Submitted"]) == ("pt", "auto-generated")


@pytest.mark.parametrize(
    ("setting", "shown"),
    [("{}", None), ("Safe Route <{}>", None), ("Campus Security <{}>", "Campus Security")],
)
def test_the_sender_has_the_services_name_unless_it_has_its_own(stand_ins, setting, shown) -> None:
    name, address = 'Zoë\'s "Walks", <a@b.org>', "alerts@saferoute.example"
    channels = channels_of(settings_of(stand_ins, mail_from=setting.format(address)))
    channels.send(a_message("email", MAILBOX, sender_name=name))
    [record] = stand_ins.recorder.records("email")
    assert getaddresses([record["headers"]["From"]]) == [(shown or name, address)]


def test_a_retried_email_has_the_same_headers_as_the_first_attempt(stand_ins, channels) -> None:
    message = a_message("email", MAILBOX)
    stand_ins.recorder.behave("drop", times=1)
    with pytest.raises(TryAgainError):
        channels.send(message)
    channels.send(message)
    first, second = stand_ins.recorder.records("email")
    assert first["headers"] == second["headers"]


@pytest.mark.parametrize(
    "goodbye",
    [
        {"name": "refuse", "status": 500},
        {"name": "refuse", "status": 421},
        {"name": "drop"},
        {"name": "hang"},
    ],
)
def test_an_accepted_email_counts_as_sent_even_if_quit_fails(stand_ins, channels, goodbye) -> None:
    stand_ins.recorder.behave(**goodbye, service="email_quit")
    assert channels.send(a_message("email", MAILBOX))
    assert len(stand_ins.recorder.records("email")) == 1


@pytest.mark.servers
def test_a_server_that_takes_half_a_minute_gets_the_email_once(stand_ins, channels) -> None:
    stand_ins.recorder.behave("slow", seconds=31)
    assert channels.send(a_message("email", MAILBOX))
    assert len(stand_ins.recorder.records("email")) == 1


@pytest.mark.parametrize("server", ["old", "new"])
def test_an_international_domain_is_sent_as_punycode_to_old_and_new_servers(
    stand_ins, channels, server
) -> None:
    if server == "old":
        stand_ins.recorder.behave("old", service="email_server")
    channels.send(a_message("email", "zoe@münchen.example"))
    channels.send(a_message("email", "zoe@straße.example"))
    munich, street = stand_ins.recorder.records("email")
    assert munich["address"] == munich["headers"]["To"] == "zoe@xn--mnchen-3ya.example"
    assert street["address"] == "zoe@xn--strae-oqa.example", "which is not strasse.example"


def test_a_non_ascii_local_part_needs_smtputf8(stand_ins, channels) -> None:
    message = a_message("email", "zoë@münchen.example")
    channels.send(message)
    [record] = stand_ins.recorder.records("email")
    assert record["address"] == "zoë@xn--mnchen-3ya.example"
    assert record["subject"] == message.subject
    stand_ins.recorder.behave("old", service="email_server")
    with pytest.raises(RefusedError, match="lacks SMTPUTF8"):
        channels.send(message)
    assert len(stand_ins.recorder.records("email")) == 1


def test_a_sender_may_have_an_international_domain(stand_ins) -> None:
    stand_ins.recorder.behave("old", service="email_server")
    values = settings_of(stand_ins, mail_from="Zoë & Ben <alerts@münchen.example>")
    sent = channels_of(values).send(a_message("email", MAILBOX))
    [record] = stand_ins.recorder.records("email")
    assert record["headers"]["From"] == "Zoë & Ben <alerts@xn--mnchen-3ya.example>"
    assert sent.provider_id.endswith("@xn--mnchen-3ya.example>")


def test_a_sender_without_an_address_is_rejected(stand_ins) -> None:
    values = settings_of(stand_ins).model_copy(update={"mail_from": "Safe Route"})
    with pytest.raises(RefusedError, match="SAFEROUTE_MAIL_FROM"):
        channels_of(values).send(a_message("email", MAILBOX))


@pytest.mark.parametrize(
    ("url", "said"),
    [
        ("smtp+tls://zoe:secret@HOST", "SAFEROUTE_SMTP_URL must begin with one of smtp+starttls, "),
        ("HOST", "SAFEROUTE_SMTP_URL must begin with one of smtp+starttls, "),
        ("smtp+starttls://HOST", "smtp: STARTTLS extension not supported"),
    ],
)
def test_nothing_is_sent_unencrypted_by_mistake(stand_ins, url: str, said: str) -> None:
    url = url.replace("HOST", f"127.0.0.1:{stand_ins.smtp_port}")
    # `model_copy` skips the validation of settings, which would refuse a wrong scheme first.
    values = settings_of(stand_ins).model_copy(update={"smtp_url": SecretStr(url)})
    with pytest.raises((RefusedError, TryAgainError), match=re.escape(said)):
        channels_of(values).send(a_message("email", "zoe@example.org"))
    assert stand_ins.recorder.records("email") == []


def test_a_7bit_server_gets_7bit_content(stand_ins, channels) -> None:
    channels.send(a_message("email", MAILBOX, subject="Zoë", text="Não é\n"))
    [record] = stand_ins.recorder.records("email")
    assert record["text"].rstrip() == "Não é"
    assert record["headers"]["Content-Transfer-Encoding"] in ("quoted-printable", "base64")


@pytest.mark.parametrize(
    ("behaviour", "error", "reason"),
    [
        ({"name": "broken"}, TryAgainError, "smtp: 451"),
        ({"name": "too_many"}, TryAgainError, "smtp: 450"),
        ({"name": "refuse", "text": "5.6.0 Bad content"}, RefusedError, "smtp: 554 5.6.0"),
        ({"name": "refuse", "service": "email_rcpt"}, RefusedError, "smtp: 550"),
        (
            {"name": "refuse", "service": "email_rcpt", "text": "5.1.1 User unknown"},
            RefusedError,
            "smtp: 550 5.1.1",
        ),
        (
            {"name": "refuse", "service": "email_rcpt", "status": 452},
            TryAgainError,
            "smtp: 452",
        ),
    ],
)
def test_the_reply_code_decides_whether_to_retry(
    stand_ins, channels, behaviour, error, reason
) -> None:
    stand_ins.recorder.behave(**behaviour)
    with pytest.raises(error, match=f"^{reason}$"):
        channels.send(a_message("email", MAILBOX))


@pytest.mark.parametrize(
    ("service", "status", "text", "remedy"),
    [
        ("email", 550, "5.4.5 Daily limit exceeded", "quota is used up"),
        ("email", 454, "Throttling failure: Daily message quota exceeded", "quota is used up"),
        ("email_rcpt", 530, "Authentication required", "correct the user, the password"),
        ("email_sender", 553, "Sender rejected", "check SAFEROUTE_MAIL_FROM"),
        ("email", 550, "5.7.26 Unauthenticated sender", "SPF and DKIM"),
        ("email", 554, "Message rejected: Email address is not verified.", "SAFEROUTE_MAIL_FROM"),
    ],
)
def test_a_problem_of_our_account_is_retried_and_names_the_remedy(
    stand_ins, channels, caplog, service, status, text, remedy
) -> None:
    stand_ins.recorder.behave("refuse", service=service, status=status, text=text, times=1)
    message = a_message("email", MAILBOX)
    with pytest.raises(TryAgainError, match=remedy) as raised:
        channels.send(message)
    assert raised.value.is_account_problem
    assert "SAFEROUTE_SMTP_URL" in caplog.text
    assert MAILBOX not in caplog.text
    assert channels.send(message)


@pytest.mark.parametrize("reply", ABOUT_US + UNCLEAR)
def test_a_refusal_that_does_not_blame_the_mailbox_is_retried(stand_ins, channels, reply) -> None:
    refuse_recipients(stand_ins, reply)
    with pytest.raises(TryAgainError) as raised:
        channels.send(a_message("email", MAILBOX))
    assert raised.value.is_account_problem


@pytest.mark.parametrize("reply", NO_MAILBOX)
def test_a_mailbox_is_dead_whatever_its_name(stand_ins, channels, reply) -> None:
    refuse_recipients(stand_ins, reply)
    with pytest.raises(DeadAddressError):
        channels.send(a_message("email", "sender@relay.example"))


def test_no_header_can_be_injected(stand_ins, channels) -> None:
    with pytest.raises(ValueError, match=r"newline|linefeed"):
        channels.send(a_message("email", MAILBOX, subject="Hello\r\nBcc: all@example.org"))
    assert stand_ins.recorder.records("email") == []


@pytest.fixture(scope="module")
def certificate(tmp_path_factory) -> str:
    """Create a certificate for a local mail server."""
    folder = tmp_path_factory.mktemp("tls")
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1"
    names = ["-subj", "/CN=localhost", "-addext", "subjectAltName=DNS:localhost"]
    files = ["-keyout", folder / "key", "-out", folder / "cert"]
    subprocess.run([*command.split(), *names, *files], check=True, capture_output=True)
    return str(folder)


def test_tls_is_used_if_the_server_requires_it(certificate: str, monkeypatch) -> None:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(f"{certificate}/cert", f"{certificate}/key")
    with StandIns(tls=context) as stand_ins:

        def send(url: str) -> Sent:
            where = f"localhost:{stand_ins.smtp_port}"
            values = settings_of(stand_ins, smtp_url=url.replace("HOST", where))
            return channels_of(values).send(a_message("email", MAILBOX))

        with pytest.raises(TryAgainError, match=r"^smtp: 530, login failed"):
            send("smtp://HOST")
        with pytest.raises(TryAgainError, match="SSLCertVerificationError"):
            send(f"smtp+starttls://{USER}:{PASSWORD}@HOST")
        monkeypatch.setenv("SSL_CERT_FILE", f"{certificate}/cert")
        with pytest.raises(TryAgainError, match=r"^smtp: 535, login failed: correct"):
            send(f"smtp+starttls://{USER}:wrong@HOST")
        send(f"smtp+starttls://{USER}:{PASSWORD}@HOST")
        [record] = stand_ins.recorder.records("email")
        assert record["is_encrypted"]
