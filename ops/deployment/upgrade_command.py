"""`saferoute upgrade`: bring a running platform to the version of this code."""

import shlex
import subprocess
import sys
from pathlib import Path
from typing import Annotated

import psycopg
import typer

from common import browser_libraries
from common.settings import environment_file, settings
from ops.database.schema import migrations, older_programs
from ops.database.schema import upgrade as schema
from ops.deployment import target, upgrade_plan
from ops.deployment.local import interruptions, service
from ops.deployment.local.profile import find_profile
from ops.deployment.stack_command import Restart
from ops.deployment.target import Kind
from ops.deployment.upgrade_plan import Step
from ops.shared import settings_file
from ops.shared.console import DryRun
from ops.shared.errors import OperatorError

_PAGE = "docs/how-to/upgrade.md"


def upgrade(
    dry_run: DryRun = False,
    no_backup: Annotated[
        bool, typer.Option("--no-backup", help="Skip the backup, because you have just made one.")
    ] = False,
    restart: Restart = None,
) -> None:
    """Back up, install, migrate and replace the processes, after you have fetched a new version.

    The platform keeps serving if it runs the previous release. An older one must be stopped first.
    Steps that this machine cannot perform are printed with their commands. If the upgrade is
    interrupted, run it again.
    """
    kind = target.current().kind
    backup = None if no_backup else upgrade_plan.backup(kind)
    steps = [*([backup] if backup else []), *upgrade_plan.after_backup(kind, restart)]
    _check(kind, needs_backup=backup is not None)
    if dry_run:
        _show(steps)
        _show_effects(kind)
        return
    browser_libraries.fetch()
    again = "saferoute upgrade --no-backup" if no_backup else "saferoute upgrade"
    for number, step in enumerate(steps, 1):
        if not step.is_manual:
            _run(number, step, again)
        elif step is backup:
            _confirm_backup(step)
        else:
            typer.echo("\nThe upgrade is not finished. Do these steps yourself:")
            _show(steps[number - 1 :], number)
            break
    typer.echo(f"\nAfterwards, follow the steps for your previous version in {_PAGE}.")


def _check(kind: Kind | None, *, needs_backup: bool) -> None:
    """Raise OperatorError if the upgrade cannot begin here, or else print its notices."""
    settings_file.refuse_faults(environment_file())
    if kind is Kind.SERVER and service.runs_other_code():
        raise OperatorError(
            "The public server was installed from another clone. Run the upgrade in that clone."
        )
    if kind in (Kind.LOCAL, Kind.SERVER) and not find_profile().supervisor.runs:
        if needs_backup:
            raise OperatorError(
                "The platform is stopped, so it cannot be backed up. Start it with the previous "
                "version first, or add --no-backup."
            )
        return
    # Reading the state also refuses a database that is newer than the code, or too old to roll.
    state = _schema_state()
    if not upgrade_plan.migrates_here(kind) and schema.due(state, "pre"):
        raise OperatorError(
            "The database is not ready for this version. First run `saferoute upgrade` on the "
            "machine whose settings have SAFEROUTE_ADMIN_PASSWORD."
        )
    for notice in state.notices:
        typer.secho(notice, fg="yellow")


def _schema_state() -> schema.State:
    values = settings()
    conninfo = values.admin_conninfo if values.admin_password else values.owner_conninfo
    with psycopg.connect(conninfo, autocommit=True) as connection:
        state = schema.state_of(connection, migrations.known())
        older_programs.refuse(connection, state.pending)
    return state


def _show(steps: list[Step], first: int = 1) -> None:
    for number, step in enumerate(steps, first):
        typer.echo(f"{number}. {step.title}{' (by hand)' if step.is_manual else ''}")
        if step.command:
            typer.echo(f"     {step.command}")


def _show_effects(kind: Kind | None) -> None:
    """Print what the upgrade would do to the database, and who relies on the platform now."""
    is_profile = kind in (Kind.LOCAL, Kind.SERVER)
    if not is_profile or find_profile().supervisor.runs:
        due = ", ".join(step.name for step in schema.due(_schema_state(), None))
        typer.echo(f"\nChanges to the database: {due or 'none'}.")
    if is_profile and (stake := interruptions.at_stake(find_profile())):
        typer.echo(f"{stake} The upgrade asks before any restart that would interrupt the service.")
    typer.echo("Nothing was changed.")


def _run(number: int, step: Step, again: str) -> None:
    """Run a step in a new process, which imports the packages that earlier steps installed."""
    typer.secho(f"\n{number}. {step.title}: {step.command}", bold=True)
    program, *arguments = shlex.split(step.command)
    if program == "saferoute":
        program = str(Path(sys.executable).with_name(program))
    try:
        has_failed = subprocess.run([program, *arguments], check=False).returncode != 0
    except KeyboardInterrupt:
        raise OperatorError(
            f"Upgrade step {number} was interrupted, and a program may be stopped. Run `{again}` "
            "again."
        ) from None
    except OSError as error:
        raise OperatorError(
            f"Upgrade step {number} cannot run {program}: {error.strerror}. Check that it is "
            "installed."
        ) from error
    if has_failed:
        raise OperatorError(
            f"Upgrade step {number} failed. Correct the error above, and run `{again}` again "
            f"({_PAGE})."
        )


def _confirm_backup(step: Step) -> None:
    _show([step])
    if not sys.stdin.isatty() or not typer.confirm("Has the backup finished?", err=True):
        raise OperatorError(
            "The upgrade needs a backup, so nothing was changed. Make one, and then run "
            "`saferoute upgrade --no-backup`."
        )
