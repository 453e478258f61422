"""The e-mail channel, which sends by SMTP."""

import re
import smtplib
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime, parseaddr
from urllib.parse import urlsplit

import idna

from common import smtp
from common.settings import Settings
from worker.channels import Message, RefusedError, Sent, TakenLaterError, TryAgainError
from worker.outside.outbound import Service, turn
from worker.outside.outgoing import CONNECT_S

PROVIDER = "smtp"
_SERVICE = Service(PROVIDER)
_FINAL_REPLY_S = 600.0
"""Timeout for the reply to the e-mail's body, as in RFC 5321, 4.5.3.2.6. If we gave up sooner, the
server might still deliver the e-mail, and our retry would be a duplicate.
"""
_NOT_AVAILABLE = 421
# Encode non-ASCII content, because not every server accepts 8-bit data.
_POLICY = SMTP.clone(cte_type="7bit")


class Mail:
    """The SMTP client. It opens a new connection for each message."""

    def __init__(self, settings: Settings) -> None:
        """Raises RefusedError if the server or the sender is missing or invalid."""
        if settings.smtp_url is None or settings.mail_from is None:
            raise RefusedError("channel not configured")
        self._url = urlsplit(settings.smtp_url.get_secret_value())
        # Reject an unknown scheme: treating it as smtp:// would send the password unencrypted.
        if self._url.scheme not in smtp.SCHEMES:
            schemes = ", ".join(smtp.SCHEMES)
            raise RefusedError(f"SAFEROUTE_SMTP_URL begins with none of {schemes}")
        address = parseaddr(settings.mail_from)[1]
        if "@" not in address:
            raise RefusedError("SAFEROUTE_MAIL_FROM holds no address")
        self._sender = _deliverable(address)
        self._from = settings.mail_from.replace(address, self._sender)

    def send(self, message: Message) -> Sent:
        """Send the e-mail. Raises TryAgainError or RefusedError.

        It counts as sent once the server has accepted it, even if the connection then fails.
        """
        recipient = _deliverable(message.address)
        mail = self._mail(message, recipient)
        with turn(_SERVICE, within_s=_FINAL_REPLY_S, is_alarm=message.is_alarm):
            self._send(recipient, mail)
        return Sent(PROVIDER, str(mail["Message-ID"]))

    def _send(self, recipient: str, mail: EmailMessage) -> None:
        try:
            server = smtp.connect(self._url, CONNECT_S)
            try:
                _transmit(server, self._sender, recipient, mail)
            finally:
                smtp.close(server)
        # It is safe to store this error's text, because smtplib writes it and it contains no e-mail
        # address. The text of the other errors is not stored.
        except smtplib.SMTPNotSupportedError as error:
            raise RefusedError(f"smtp: {error}") from None
        except smtplib.SMTPAuthenticationError as error:
            raise TryAgainError(f"smtp: {error.smtp_code}, not signed in") from None
        except smtplib.SMTPResponseException as error:
            raise _error(error.smtp_code) from None
        except TimeoutError:
            raise TryAgainError("no answer in time") from None
        except (OSError, smtplib.SMTPException) as error:
            raise TryAgainError(f"the connection broke: {type(error).__name__}") from None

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
        mail["From"] = self._from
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


def _deliverable(address: str) -> str:
    """Return the address with its domain in punycode, which every server understands."""
    local, _, domain = address.rpartition("@")
    if domain.isascii():
        return address
    try:
        return f"{local}@{idna.encode(domain, uts46=True).decode()}"
    except idna.IDNAError:
        raise RefusedError("the domain of the address cannot exist") from None


def _transmit(server: smtp.Connection, sender: str, recipient: str, mail: EmailMessage) -> None:
    """Run the SMTP transaction, and return once the server has accepted the e-mail."""
    server.ehlo_or_helo_if_needed()
    policy, options = _POLICY, []
    if not (sender + recipient).isascii():
        if not server.has_extn("smtputf8"):
            raise RefusedError("smtp: without SMTPUTF8 the server takes only ASCII before the @")
        policy, options = _POLICY.clone(utf8=True), ["SMTPUTF8", "BODY=8BITMIME"]
    _expect(250, server.mail(sender, options))
    _expect(250, server.rcpt(recipient))
    _expect(354, server.docmd("DATA"))
    server.send(re.sub(rb"(?m)^\.", b"..", mail.as_bytes(policy=policy)) + b".\r\n")
    server.reply_timeout_s = _FINAL_REPLY_S
    _expect(250, server.getreply())


def _expect(code: int, reply: tuple[int, bytes]) -> None:
    # 251 ("will forward") is a success too.
    if reply[0] != code and (code, reply[0]) != (250, 251):
        raise _error(reply[0])


def _error(code: int) -> TryAgainError | RefusedError:
    """Map a reply code to an error: 5xx is permanent, and the rest is temporary (RFC 5321).

    The reply's text is left out because it may contain the address.
    """
    reason = f"smtp: {code}"
    if 500 <= code < 600:
        return RefusedError(reason)
    # Only 421 means that the whole server is unavailable, so only it counts for the circuit
    # breaker. Other codes concern a single e-mail, sender or mailbox.
    return TryAgainError(reason) if code == _NOT_AVAILABLE else TakenLaterError(reason)
