"""Connections to the mail server, for the workers and for `saferoute check`."""

import smtplib
import ssl
import time
from contextlib import suppress
from functools import lru_cache
from typing import Any
from urllib.parse import SplitResult, unquote

from common.settings.addresses import SMTP_SCHEMES
from common.system.authorities import public_context

SCHEMES = SMTP_SCHEMES
_REPLY_S = 30.0
"""Timeout for each SMTP reply before the e-mail's body is sent. It can be short, because a retry at
that stage cannot cause a duplicate.
"""
_QUIT_S = 1.0


class Connection(smtplib.SMTP):
    """An SMTP connection whose timeout can be changed for each reply."""

    def __init__(self, reply_timeout_s: float, host: str, port: int, **options: Any) -> None:
        """Connect and read the greeting. `options` are those of smtplib."""
        self.reply_timeout_s = reply_timeout_s
        super().__init__(host, port, _own_name(), **options)

    def getreply(self) -> tuple[int, bytes]:
        """Read the next reply. Raises TimeoutError."""
        if self.sock is not None:
            self.sock.settimeout(self.reply_timeout_s)
        try:
            return super().getreply()
        # smtplib reports a timeout as a disconnection, so raise the original TimeoutError instead.
        except smtplib.SMTPServerDisconnected as error:
            if isinstance(error.__context__, TimeoutError):
                raise error.__context__ from None
            raise


class _TlsConnection(Connection, smtplib.SMTP_SSL):
    pass


def port(url: SplitResult) -> int:
    """Return the URL's port, or the usual one of its scheme. Raises ValueError if it is invalid."""
    return url.port or (465 if url.scheme == "smtps" else 587)


def connect(url: SplitResult, timeout_s: float, reply_timeout_s: float = _REPLY_S) -> Connection:
    """Connect within `timeout_s`, start TLS and log in, as the URL specifies."""
    host = url.hostname or "localhost"
    if url.scheme == "smtps":
        server: Connection = _TlsConnection(
            reply_timeout_s, host, port(url), timeout=timeout_s, context=_tls()
        )
    else:
        server = Connection(reply_timeout_s, host, port(url), timeout=timeout_s)
    try:
        if url.scheme == "smtp+starttls":
            server.starttls(context=_tls())
        if url.username is not None:
            server.login(unquote(url.username), unquote(url.password or ""))
    except BaseException:
        server.close()
        raise
    return server


@lru_cache(1)
def _own_name() -> str:
    """Return our name for the greeting. smtplib would ask DNS for it at every connection."""
    return smtplib.SMTP().local_hostname


def _tls() -> ssl.SSLContext:
    return _context(ssl.get_default_verify_paths().cafile, int(time.monotonic() // 60))


@lru_cache(1)
def _context(_authorities: str | None, _minute: int) -> ssl.SSLContext:
    """Load the certificate authorities once a minute. That costs more CPU than an e-mail does."""
    return public_context()


def close(server: Connection) -> None:
    """Send QUIT and close the connection, whatever the server replies."""
    server.reply_timeout_s = _QUIT_S
    with suppress(OSError, smtplib.SMTPException):
        server.quit()
    server.close()
