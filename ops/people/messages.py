"""`saferoute messages`: send a test message, and report how far it gets."""

import time
from dataclasses import dataclass
from typing import Annotated, NoReturn

import psycopg
import typer
from psycopg.rows import class_row

from ops.shared import maintenance
from ops.shared.errors import OperatorError

app = typer.Typer(help="Test that SMS and e-mails go out.", no_args_is_help=True)
_BAD_ADDRESS = "SR045"
_EXIT_NOT_SENT = 1
_POLL_S = 0.1
_PROGRESS = """
select
    status, error, provider, provider_id, claim_id is not null as was_claimed,
    extract(epoch from next_attempt_at - clock_timestamp())::float8 as due_in_s
from core.outbound_messages where message_id = %s
"""
_WAITING = "select count(*) from pgmq.q_alarm where vt <= clock_timestamp()"
_SETTINGS = {
    "sms": "SAFEROUTE_TWILIO_* or the gateways in SAFEROUTE_PROVIDERS_FILE",
    "email": "SAFEROUTE_SMTP_URL and SAFEROUTE_MAIL_FROM",
}
_MANUAL = "docs/how-to/message-providers.md"


@dataclass(frozen=True)
class _Progress:
    """The test message's row in `core.outbound_messages`."""

    status: str
    error: str | None
    provider: str | None
    provider_id: str | None
    was_claimed: bool
    due_in_s: float


@app.command("test")
def send_test(
    to: Annotated[
        str,
        typer.Option(
            metavar="ADDRESS", help="A phone number with + and its country, or a mailbox."
        ),
    ],
    wait: Annotated[
        float, typer.Option(min=0, max=600, metavar="SECONDS", help="How long to wait for it.")
    ] = 30,
) -> None:
    """Send one test message the way an alert goes: database, queue, worker, provider.

    Exits with 0 if a provider accepts it. Otherwise it says where the message stopped and what to
    do, and exits with 1.
    """
    with maintenance.connect() as connection:
        with connection.transaction():
            ((ahead,),) = connection.execute(_WAITING).fetchall()
            message = _enqueue(connection, to)
        _report("ok", "database", f"Stored the test message {message['mark']}.")
        _report("ok", "queue", f"Added its task to the queue alarm. Tasks ahead of it: {ahead}.")
        try:
            progress = _follow(connection, message["message_id"], wait)
        finally:
            # Otherwise the message would be retried, and arrive during a later test.
            connection.execute("select core.withdraw_message(%s)", [message["message_id"]])
    if not progress.was_claimed:
        _stop(
            "worker",
            f"No worker took the message within {wait:g} s.",
            "Start the workers worker-alarm and worker-beat. If `saferoute status` shows them "
            "running, read their logs: they may not reach the database or the broker.",
        )
    if progress.status != "sent":
        _stop("provider", *_failure(progress, message["channel"], wait))
    if progress.provider == "outbox":
        _stop(
            "provider",
            "No provider is set, so the worker wrote the message to SAFEROUTE_OUTBOX_DIRECTORY.",
            f"To send it, set {_SETTINGS[message['channel']]}, and restart the workers.",
        )
    if progress.error:
        _report("warning", "provider", progress.error)
    _report("ok", "provider", f"{progress.provider} accepted it as {progress.provider_id}.")
    typer.echo(
        f"Now check that {message['address']} gets the message with the mark {message['mark']}. "
        "If it does not, look it up in the provider's log."
    )


def _enqueue(connection: psycopg.Connection, address: str) -> dict[str, str]:
    try:
        ((message,),) = connection.execute("select core.enqueue_test_message(%s)", [address])
    except psycopg.Error as error:
        if error.sqlstate != _BAD_ADDRESS:
            raise
        raise OperatorError(
            "--to is neither a phone number nor an e-mail address, so nothing was sent. "
            "Write it as +442079460018 or zoe@example.org."
        ) from None
    return dict(message)


def _follow(connection: psycopg.Connection, message_id: str, wait_s: float) -> _Progress:
    """Report the worker's attempts until the outcome is known, or `wait_s` seconds have passed."""
    begun = time.monotonic()
    was_claimed, error = False, None
    while True:
        with connection.cursor(row_factory=class_row(_Progress)) as cursor:
            (progress,) = cursor.execute(_PROGRESS, [message_id])
        elapsed_s = time.monotonic() - begun
        if progress.was_claimed and not was_claimed:
            _report("ok", "worker", f"A worker took it after {elapsed_s:.1f} s.")
        if progress.status in ("sent", "failed") or elapsed_s + max(progress.due_in_s, 0) > wait_s:
            return progress
        if progress.status == "queued" and progress.error != error:
            error = progress.error
            _report("retry", "provider", str(error))
        was_claimed = progress.was_claimed
        time.sleep(_POLL_S)


def _failure(progress: _Progress, channel: str, wait_s: float) -> tuple[str, str]:
    """Return why no provider accepted the message, and the remedy."""
    restart = f"Restart the workers after a change. See {_MANUAL}."
    if progress.error == "channel not configured":
        return "The worker has no provider for this address.", (
            f"Set {_SETTINGS[channel]}. {restart}"
        )
    problem = progress.error or f"The provider did not answer within {wait_s:g} s."
    return (
        problem,
        f"Check the address, your account with the provider, and {_SETTINGS[channel]}. {restart}",
    )


def _report(verdict: str, step: str, text: str) -> None:
    typer.echo(f"{verdict:<7} {step:<9} {text}")


def _stop(step: str, problem: str, remedy: str) -> NoReturn:
    _report("STOPPED", step, problem)
    typer.echo(remedy)
    raise typer.Exit(_EXIT_NOT_SENT)
