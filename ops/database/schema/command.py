"""`saferoute migrate`: update a database to this code's schema, and show its status."""

from collections.abc import Iterator
from typing import Annotated, Any

import psycopg
import typer
from rich.console import Console

from common.settings import settings
from ops.database.schema import draft, drift, migrations, preview, sources, upgrade
from ops.database.schema.upgrade import PHASES
from ops.shared import public_address
from ops.shared.console import AsJson, DryRun, show
from ops.shared.errors import OperatorError

app = typer.Typer(
    help="Bring the database up to date. If there is none, or it is empty, the whole schema is "
    "installed; others get the migrations they lack, in order. It also writes "
    "SAFEROUTE_PUBLIC_URL to the database, for links in messages. Run again, it does nothing."
)
_NOTHING = "There is nothing to apply."
_progress = Console(stderr=True, highlight=False, soft_wrap=True)


@app.callback(invoke_without_command=True)
def migrate(
    context: typer.Context,
    phase: Annotated[
        str | None,
        typer.Option(
            help="Only these: `pre` before the new code serves, `post` once no old code does. "
            "All if not given."
        ),
    ] = None,
    dry_run: DryRun = False,
    statements: Annotated[
        bool,
        typer.Option(
            "--statements",
            help="With --dry-run: print the SQL in its real order, and what runs behind the gate.",
        ),
    ] = False,
    as_json: AsJson = False,
    lock_timeout: Annotated[
        float, typer.Option(min=0.001, help="Seconds one attempt waits for a lock.")
    ] = upgrade.RetryPolicy.lock_timeout,
    attempts: Annotated[
        int, typer.Option(min=1, help="Attempts for each migration before giving up.")
    ] = upgrade.RetryPolicy.attempts,
) -> None:
    """Apply the pending changes. `saferoute migrate status` lists them."""
    if context.invoked_subcommand:
        return
    if phase is not None and phase not in PHASES:
        raise OperatorError(f"{phase} is not a phase: set --phase to {' or '.join(PHASES)}")
    if statements:
        if not dry_run:
            raise OperatorError("--statements only prints: add --dry-run")
        _print_statements(phase, as_json)
        return
    if dry_run:
        wanted = _wanted(phase)
        if wanted or as_json:
            show([{"would apply": name} for name in wanted], as_json)
        elif not _warn_of_damage():
            typer.echo(_NOTHING)
        return
    values = settings()
    sources.create_database(values.admin_conninfo, values.database)
    retry_policy = upgrade.RetryPolicy(lock_timeout, attempts)
    done = list(apply(values.admin_conninfo, phase, retry_policy))
    has_warned = _warn_of_damage()
    if as_json:
        show([{"name": each.name, "seconds": round(each.seconds, 3)} for each in done], as_json)
    elif not done and not has_warned:
        typer.echo(_NOTHING)


@app.command()
def status(as_json: AsJson = False) -> None:
    """Show which migrations are applied."""
    state = _state()
    noted = {entry.number: entry for entry in state.applied}
    rows: list[dict[str, Any]] = []
    for migration in migrations.known():
        entry = noted.get(migration.number)
        has = "pending" if entry is None else "applied" if entry.finished_at else "interrupted"
        rows.append(
            {
                "migration": migration.name,
                "phase": migration.phase,
                "state": has,
                "finished_at": entry and entry.finished_at,
            }
        )
    for name, what in (("sql/", state.outdated), ("what is no longer used", state.obsolete)):
        if what and not state.is_empty:
            rows.append(
                {
                    "migration": f"{name} ({len(what)})",
                    "phase": "pre" if what is state.outdated else "post",
                    "state": "pending",
                    "finished_at": None,
                }
            )
    show(rows, as_json)


@app.command("new")
def new(
    name: Annotated[str, typer.Argument(help="What it does, as in add_a_thing.")],
    anew: Annotated[
        bool,
        typer.Option(help="Redraft the newest migration, and keep the lines written by hand."),
    ] = False,
) -> None:
    """Draft a migration file for the changed tables.

    This command is for developers. It drafts the migration from the changed tables in sql/.
    Functions, views, policies and triggers need no migration.
    """
    written = draft.write(name, anew)
    typer.echo(f"Wrote migrations/{written.path.name}.")
    for line in written.to_do:
        typer.echo(f"  To write by hand: {line}")


def apply(
    conninfo: str,
    phase: str | None = None,
    retry_policy: upgrade.RetryPolicy = upgrade.DEFAULT_RETRY_POLICY,
) -> Iterator[upgrade.Done]:
    """Apply the pending changes, and print each step's duration to standard error."""
    found = migrations.known()
    with _progress.status("Schema") as shown:
        for done in upgrade.bring_up_to_date(
            conninfo, found, phase, retry_policy, shown.update, on_wait=_warn, on_notice=_warn
        ):
            _progress.print(f"[green]✓[/] {done.name} [dim]{done.seconds:.1f} s[/]")
            for warning in done.warnings:
                _warn(warning)
            yield done
    with psycopg.connect(conninfo) as connection:
        if written := public_address.write(connection):
            _progress.print(f"[green]✓[/] Links in messages begin with {written}")


def _warn(sentence: str) -> None:
    _progress.print(sentence, style="yellow", markup=False, emoji=False, soft_wrap=True)


def _print_statements(phase: str | None, as_json: bool) -> None:
    state = _state()
    if state.is_empty:
        raise OperatorError("the database is empty, so all of sql/ would be installed")
    with psycopg.connect(settings().admin_conninfo, autocommit=True) as connection:
        planned = preview.statements(connection, state, phase)
    rows = [
        {
            "transaction": each.transaction,
            "behind_gate": each.is_behind_gate,
            "file": each.piece.file,
            "line": each.piece.line,
            "statement": each.piece.text.strip(),
        }
        for each in planned
    ]
    if as_json:
        show(rows, as_json)
        return
    for row in rows:
        gate = "BEHIND THE GATE" if row["behind_gate"] else "no gate"
        place = f"{row['file']} line {row['line']}"
        typer.echo(f"-- transaction {row['transaction']}, {gate}: {place}\n{row['statement']}\n")
    if not rows:
        typer.echo(_NOTHING)


def _warn_of_damage() -> bool:
    """Print how the database differs from what was installed. Return whether it does.

    This is no failure, because a DBA's deliberate change must not stop a deployment halfway.
    """
    with psycopg.connect(settings().admin_conninfo) as connection:
        connection.execute("set local lock_timeout = '2s'")
        try:
            found = drift.differences(connection)
        except psycopg.errors.LockNotAvailable:
            typer.echo("A table is locked, so the schema was not checked for damage.", err=True)
            return False
    if found:
        typer.echo(f"Migrating does not repair this damage: {drift.summary(found)}", err=True)
    return bool(found)


def _wanted(phase: str | None) -> list[str]:
    state = _state()
    if state.is_empty:
        return ["schema"]
    for notice in state.notices:
        _warn(notice)
    return [part for step in upgrade.due(state, phase) for part in step.parts]


def _state() -> upgrade.State:
    values = settings()
    found = migrations.known()
    if not sources.has_database(values.admin_conninfo, values.database):
        return upgrade.State(True, [], found, [], [])
    with psycopg.connect(values.admin_conninfo, autocommit=True) as connection:
        return upgrade.state_of(connection, found)
