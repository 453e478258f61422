"""`saferoute alerts`: close open alerts, resend undelivered messages, and verify the ledger."""

from typing import Annotated, Any
from uuid import UUID

import typer
from psycopg.rows import dict_row

from ops.shared import console, maintenance
from ops.shared.errors import OperatorError

app = typer.Typer(
    help="Manage open alerts and their undelivered messages, and verify the alert ledger.",
    no_args_is_help=True,
)
_DEAD = """
select
    delivery_id::text, alert_id::text, cause, alert_state, is_drill, kind, channel, attempts,
    error, queued_at
from ops.dead_letters
where %s::uuid is null and (not %s or alert_state in ('active', 'acknowledged')) or delivery_id = %s
order by queued_at
"""
_OPEN = """
select alert_id::text, cause, state, is_duress, is_drill, raised_at, lapses_at
from ops.open_alerts
order by raised_at
"""
_EXIT_TAMPERED = 1


@app.command("list")
def list_open(as_json: console.AsJson = False) -> None:
    """List the open alerts, and when each would lapse.

    The list names no person and no place.
    """
    with (
        maintenance.connect_urgently() as connection,
        connection.cursor(row_factory=dict_row) as cursor,
    ):
        console.show(cursor.execute(_OPEN).fetchall(), as_json)


@app.command()
def resolve(
    alert: Annotated[UUID, typer.Argument(metavar="ALERT_ID", help="An id from `list`.")],
) -> None:
    """Close an open alert. This cannot be undone.

    Its contacts are told that the staff have closed it, and are asked to check on the walker.
    """
    with maintenance.connect_urgently() as connection:
        answer = connection.execute("select ops.resolve_alert(%s)", [alert]).fetchone()
    if answer != (True,):
        raise OperatorError(f"{alert} is not an open alert: `saferoute alerts list` lists them")
    typer.echo("The alert is closed. The workers will notify the walker's contacts.")


@app.command("dead-letters")
def dead_letters(as_json: console.AsJson = False) -> None:
    """List messages that could not be delivered.

    The list shows why each failed, but not its recipient.
    """
    console.show(_dead_letters(None, are_open=False), as_json)


@app.command()
def replay(
    delivery: Annotated[
        UUID | None, typer.Argument(metavar="DELIVERY_ID", help="An id from `dead-letters`.")
    ] = None,
    everything: Annotated[
        bool,
        typer.Option("--all", help="All messages of open alerts. Only lists them without --yes."),
    ] = False,
    yes: Annotated[bool, typer.Option("--yes", help="With --all: send them.")] = False,
    as_json: console.AsJson = False,
) -> None:
    """Resend messages that could not be delivered.

    Each message is first checked with the provider, so that it is not sent twice. It then gets as
    many attempts as a new message. A message about an alert that has ended is sent only if you give
    its delivery id.
    """
    if (delivery is None) != everything:
        raise OperatorError("give either the id of one undelivered message or --all")
    found = _dead_letters(delivery, are_open=True)
    if delivery is not None and not found:
        raise OperatorError(
            f"{delivery} is not a dead letter (a message that could not be delivered): "
            "`saferoute alerts dead-letters` lists them"
        )
    if everything and not yes:
        console.show(found, as_json)
        if found:
            typer.echo("Nothing was sent. Add --yes to send these messages again.", err=True)
        return
    with maintenance.connect_urgently() as connection:
        sent = [
            {"delivery_id": row["delivery_id"], "queued": answer[0]}
            for row in found
            for answer in connection.execute(
                "select ops.replay_dead_letter(%s)", [row["delivery_id"]]
            )
        ]
    console.show(sent, as_json)


@app.command()
def verify(
    alert: Annotated[
        UUID | None, typer.Argument(metavar="ALERT_ID", help="One alert. Default: all.")
    ] = None,
    as_json: console.AsJson = False,
) -> None:
    """Check that the alert ledger has not been tampered with.

    Exits with 1 if an event was changed, inserted or removed.
    """
    with maintenance.connect() as connection, connection.cursor(row_factory=dict_row) as cursor:
        known = "select from core.alerts where alert_id = %s"
        if alert and not connection.execute(known, [alert]).rowcount:
            raise OperatorError(f"There is no alert {alert}. Omit the id to verify all alerts.")
        query = "select alert_id::text, number, problem from ops.verify_alert_chain(%s)"
        problems = cursor.execute(query, [alert]).fetchall()
    if problems or as_json:
        console.show(problems, as_json)
    if problems:
        raise typer.Exit(_EXIT_TAMPERED)
    if not as_json:
        typer.echo("The history of alerts is intact: no event has been altered.")


def _dead_letters(delivery: UUID | None, are_open: bool) -> list[dict[str, Any]]:
    with (
        maintenance.connect_urgently() as connection,
        connection.cursor(row_factory=dict_row) as cursor,
    ):
        return cursor.execute(_DEAD, [delivery, are_open, delivery]).fetchall()
