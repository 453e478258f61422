"""Replies of mail servers to RCPT TO, by whom they are about."""

from tests.fixtures.stand_ins import StandIns

ABOUT_US = [
    "550 5.1.0 Sender address rejected: User unknown in virtual mailbox table",
    "550 5.1.1 Sender address rejected: User unknown in local recipient table",
    "553 5.1.8 Domain does not exist",
    "501 5.1.7 Invalid address",
    "450 4.1.8 Sender address rejected: Domain not found",
    "553 5.7.1 Sender address rejected: not owned by user walks",
    "550 Sender verify failed",
    "550 From address is not one of yours",
    "550 relay not permitted",
    "454 4.7.1 Relay access denied",
    "553 sorry, that domain isn't in my list of allowed rcpthosts (#5.7.1)",
    "550 SMTP AUTH is required on this port",
    "554 5.7.1 Recipient address rejected: Access denied",
    "550 Service unavailable; client host blocked",
]
UNCLEAR = ["550 Administrative prohibition", "550 5.1.0 Rejected"]
NO_MAILBOX = [
    "550 5.1.1 Recipient address rejected: User unknown in relay recipient table",
    "556 5.1.10 Domain does not accept mail",
    "550 5.2.1 The account is disabled",
    "550 Unrouteable address",
    "550 Requested action not taken: mailbox unavailable",
    "550 No such user here",
]


def refuse_recipients(stand_ins: StandIns, reply: str) -> None:
    """Give this reply to the next RCPT TO. The stand-in appends the recipient."""
    status, text = reply.split(" ", 1)
    stand_ins.recorder.behave(
        "refuse", service="email_rcpt", status=int(status), text=text, times=1
    )
