"""The e-mail channel, which sends by SMTP."""

import logging
import re
import smtplib
from email.headerregistry import Address, BaseHeader, HeaderRegistry
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime, parseaddr
from functools import cache, lru_cache
from typing import Any
from urllib.parse import urlsplit

import idna

from common.languages import DEFAULT_NAME
from common.providers import smtp, smtp_refusals
from common.providers.providers_file import MailServer
from common.providers.smtp_refusals import Cause
from common.settings import Settings
from worker.channels import Message, Sent
from worker.outside.breakers import Service, turn
from worker.outside.errors import (
    DeadAddressError,
    RefusedError,
    SenderRefusedError,
    TakenLaterError,
    TryAgainError,
    UnavailableError,
)
from worker.outside.http import CONNECT_S

PROVIDER = "smtp"
_LOG = logging.getLogger("saferoute.worker")
_FINAL_REPLY_S = 600.0
"""Timeout for the reply to the e-mail's body, as in RFC 5321, 4.5.3.2.6. If we gave up sooner, the
server might still deliver the e-mail, and our retry would be a duplicate.
"""
_HURRIED_REPLY_S = 30.0
"""The same timeout if another server can send a call for help. A duplicate is the lesser harm."""
_NOT_AVAILABLE = 421
_THROTTLED = 454
"""Amazon SES gives this code both for its rate and for its daily quota."""
_NOT_SIGNED_IN = (530, 534, 535, 538)
_ACCOUNT_RETRY_S = 60
_LOGIN = "login failed: correct the user, the password and the scheme in the server's address"
_QUOTA = "the account's quota is used up: wait, or have it raised"
_SENDER = "the server rejects our sender: check SAFEROUTE_MAIL_FROM, the account, SPF and DKIM"
_ACCESS = "the server does not let us send there: check the login, and that it relays for this host"
_UNCLEAR = "the server refuses the e-mail: check its log, the login and SAFEROUTE_MAIL_FROM"
_VARYING_HEADERS = ("To", "Subject", "Date", "Message-ID")
_header_class = cache(HeaderRegistry().__getitem__)
_constant_header = lru_cache(64)(HeaderRegistry())


class _Headers(HeaderRegistry):
    """Reuses header classes, and the parsed headers that all e-mails share. The standard registry
    creates two classes for each header of each e-mail.
    """

    def __getitem__(self, name: str) -> type[BaseHeader]:
        return _header_class(name)

    def __call__(self, name: str, value: Any) -> BaseHeader:
        if name in _VARYING_HEADERS:
            return super().__call__(name, value)
        return _constant_header(name, value)


# Encode non-ASCII content, because not every server accepts 8-bit data.
_POLICY = SMTP.clone(cte_type="7bit", header_factory=_Headers())


class Mail:
    """The SMTP client. It opens a new connection for each message."""

    def __init__(self, settings: Settings, server: MailServer | None = None) -> None:
        """Send through `server` of the providers file, or else through `SAFEROUTE_SMTP_URL`.

        Raises RefusedError if the server or the sender is missing or invalid.
        """
        self._name = server.name if server else PROVIDER
        self._setting = (
            f"{server.name} in SAFEROUTE_PROVIDERS_FILE" if server else "SAFEROUTE_SMTP_URL"
        )
        url = server.url if server else settings.smtp_url
        mail_from = (server.mail_from if server else None) or settings.mail_from
        if url is None or mail_from is None:
            raise RefusedError("channel not configured")
        self._url = urlsplit(url.get_secret_value())
        # Reject an unknown scheme: treating it as smtp:// would send the password unencrypted.
        if self._url.scheme not in smtp.SCHEMES:
            raise RefusedError(f"{self._setting} must begin with one of {', '.join(smtp.SCHEMES)}")
        try:
            self._host = f"{self._url.hostname or 'localhost'}:{smtp.port(self._url)}"
        except ValueError:
            raise RefusedError(f"the port of {self._setting} is not a number") from None
        self._own_name, address = parseaddr(mail_from)
        if "@" not in address:
            raise RefusedError("SAFEROUTE_MAIL_FROM must contain an e-mail address")
        self._sender = _deliverable(address)
        self._from = mail_from.replace(address, self._sender)

    def send(self, message: Message) -> Sent:
        """Send the e-mail. Raises TryAgainError or RefusedError.

        It counts as sent once the server has accepted it, even if the connection then fails.
        """
        recipient = _deliverable(message.address)
        mail = self._mail(message, recipient)
        final_s = _HURRIED_REPLY_S if message.is_hurried else _FINAL_REPLY_S
        try:
            with turn(
                Service(self._name),
                within_s=final_s,
                is_alarm=message.is_alarm,
                may_be_trial=not message.is_hurried,
            ):
                self._send(recipient, mail, final_s)
        except TryAgainError as error:
            if error.is_account_problem:
                _LOG.error(
                    "[mail.account_problem] Could not send an e-mail (%s). The server is %s, set "
                    "by %s.",
                    error.reason,
                    self._host,
                    self._setting,
                )
            raise
        return Sent(self._name, str(mail["Message-ID"]))

    def _send(self, recipient: str, mail: EmailMessage, final_s: float) -> None:
        failure: type[TryAgainError] = UnavailableError
        try:
            server = self._connect()
            failure = TryAgainError  # From here on, the server may have taken the e-mail.
            try:
                _transmit(server, self._sender, recipient, mail, final_s)
            finally:
                smtp.close(server)
        # It is safe to store this error's text, because smtplib writes it and it contains no e-mail
        # address. The text of the other errors is not stored.
        except smtplib.SMTPNotSupportedError as error:
            raise _account_problem(f"smtp: {str(error).rstrip('.')}", _LOGIN) from None
        except smtplib.SMTPResponseException as error:
            raise _error((error.smtp_code, b""), self._sender, is_about_us=True) from None
        except ConnectionRefusedError:
            raise failure("cannot connect to the mail server: connection refused") from None
        except TimeoutError:
            raise failure("the mail server timed out") from None
        except (OSError, smtplib.SMTPException) as error:
            raise failure(f"the mail server connection failed: {type(error).__name__}") from None

    def _connect(self) -> smtp.Connection:
        try:
            return smtp.connect(self._url, CONNECT_S)
        except smtplib.SMTPAuthenticationError as error:
            raise _account_problem(f"smtp: {error.smtp_code}", _LOGIN) from None
        except OSError as error:
            _LOG.warning(
                "[mail.connect_failed] Cannot connect to the mail server %s (%s). Check %s.",
                *(self._host, type(error).__name__, self._setting),
            )
            raise

    def find(self, message: Message) -> Sent | None:
        """Return None, because SMTP cannot look up sent e-mails. Mailboxes can detect a duplicate
        by its Message-ID.
        """
        return None

    def _mail(self, message: Message, recipient: str) -> EmailMessage:
        """Build the e-mail. Every attempt gets the same Message-ID and date, so that mailboxes can
        detect duplicates.
        """
        mail = EmailMessage(policy=_POLICY)
        mail["From"] = self._named_sender(message.sender_name)
        mail["To"] = recipient
        mail["Subject"] = message.subject
        mail["Date"] = format_datetime(message.queued_at)
        domain = self._sender.rpartition("@")[2]
        mail["Message-ID"] = f"<{message.idempotency_key}@{domain}>"
        mail["Auto-Submitted"] = "auto-generated"
        mail.set_content(message.text)
        # Set this header after `set_content`, which removes all Content-* headers.
        mail["Content-Language"] = message.language
        return mail

    def _named_sender(self, service: str | None) -> str:
        """Return the sender under the service's name, unless its setting has a name of its own."""
        if service in (None, DEFAULT_NAME) or self._own_name not in ("", DEFAULT_NAME):
            return self._from
        local, _, domain = self._sender.rpartition("@")
        return str(Address(service, local, domain))


def _deliverable(address: str) -> str:
    """Return the address with its domain in punycode, which every server understands."""
    local, _, domain = address.rpartition("@")
    if domain.isascii():
        return address
    try:
        return f"{local}@{idna.encode(domain, uts46=True).decode()}"
    except idna.IDNAError:
        raise RefusedError("the e-mail address has an invalid domain name") from None


def _transmit(
    server: smtp.Connection, sender: str, recipient: str, mail: EmailMessage, final_s: float
) -> None:
    """Run the SMTP transaction, and return once the server has accepted the e-mail."""
    server.ehlo_or_helo_if_needed()
    policy, options = _POLICY, []
    if not (sender + recipient).isascii():
        if not server.has_extn("smtputf8"):
            raise RefusedError("smtp: the address is not ASCII, and the mail server lacks SMTPUTF8")
        policy, options = _POLICY.clone(utf8=True), ["SMTPUTF8", "BODY=8BITMIME"]
    _expect(250, server.mail(sender, options), sender, is_about_us=True)
    _expect(250, server.rcpt(recipient), sender)
    _expect(354, server.docmd("DATA"), sender)
    server.send(re.sub(rb"(?m)^\.", b"..", mail.as_bytes(policy=policy)) + b".\r\n")
    server.reply_timeout_s = final_s
    _expect(250, server.getreply(), sender)


def _expect(code: int, reply: tuple[int, bytes], sender: str, *, is_about_us: bool = False) -> None:
    # 251 ("will forward") is a success too.
    if reply[0] != code and (code, reply[0]) != (250, 251):
        raise _error(reply, sender, is_about_us=is_about_us)


def _account_problem(reason: str, remedy: str) -> TryAgainError:
    return TryAgainError(f"{reason}, {remedy}", _ACCOUNT_RETRY_S, is_account_problem=True)


def _error(
    reply: tuple[int, bytes], sender: str, *, is_about_us: bool
) -> TryAgainError | RefusedError:
    """Map a reply to an error. It is final only if it blames the mailbox or this one e-mail.

    `is_about_us` means that the server does not know the recipient yet.
    """
    refusal = smtp_refusals.read(reply, sender)
    reason = f"smtp: {refusal}"
    if refusal.code in _NOT_SIGNED_IN:
        return _account_problem(reason, _LOGIN)
    if refusal.enhanced == "5.4.5" or (refusal.code == _THROTTLED and b"quota" in reply[1].lower()):
        return _account_problem(reason, _QUOTA)
    if refusal.code == _NOT_AVAILABLE:
        return TryAgainError(reason)
    if refusal.is_permanent and is_about_us:
        return _account_problem(reason, _SENDER)
    remedy = {Cause.SENDER: _SENDER, Cause.ACCESS: _ACCESS}.get(refusal.cause)
    if not refusal.is_permanent and remedy is None:
        # Such a code concerns a single e-mail or mailbox, so it does not count for the breaker.
        return TakenLaterError(reason)
    if refusal.cause is Cause.MAILBOX:
        return DeadAddressError(reason)
    if refusal.cause is Cause.MESSAGE:
        return RefusedError(reason)
    reason = f"{reason}, {remedy or _UNCLEAR}"
    return SenderRefusedError(reason, _ACCOUNT_RETRY_S, is_account_problem=True)
