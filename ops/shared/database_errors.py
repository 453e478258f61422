"""Read the errors of PostgreSQL for an operator. A failed connection has no SQLSTATE, only text."""

import re

_ATTEMPT = re.compile(r"^- host: '(.*?)', port: '?(\d+)'?, hostaddr: \S+: (.*)$", re.MULTILINE)
"""psycopg lists each host's error in this form, below that of the last host that it tried."""
_ADDRESS = re.compile(r"^.*failed: +(FATAL: +)?")
_STANDBY = ("session is read-only", "server is in hot standby mode")
_NO_PRIMARY = "the primary database is down or read-only. Look at its disks and its log"
_WRONG_PASSWORD = re.compile(r'password authentication failed for user "(.+?)"')
_NO_CONNECTION_LEFT = re.compile(
    "too many connections for|too many clients already|connection slots are reserved"
)


def reason(error: Exception) -> str:
    """Return an error's cause in one line.

    If several hosts were tried, give the errors of all that may be the primary. That a standby
    accepts no writes is no news.
    """
    text = str(error).strip()
    attempts = _ATTEMPT.findall(text)
    if not attempts:
        line = text.partition("\n")[0] or type(error).__name__
        return _NO_PRIMARY if line.endswith(_STANDBY) else line
    causes = [
        f"{host}:{port}: {without_address(line)}"
        for host, port, line in attempts
        if not line.endswith(_STANDBY)
    ]
    return "; ".join(dict.fromkeys(causes)) or _NO_PRIMARY


def without_address(line: str) -> str:
    """Return a connection's error without libpq's repetition of the address."""
    return _ADDRESS.sub("", line)


def rejected_role(error: BaseException) -> str | None:
    """Return the role whose password the server has rejected, if that is the error."""
    return found[1] if (found := _WRONG_PASSWORD.search(str(error))) else None


def has_no_connection_left(error: BaseException) -> bool:
    """Return whether the server runs, but the role, the database or the server is at its limit."""
    return _NO_CONNECTION_LEFT.search(str(error)) is not None
