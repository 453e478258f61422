"""The `saferoute` command."""

import sys
from importlib.metadata import version as version_of
from typing import Annotated, NoReturn

import psycopg
import typer

from common.security.tls import TlsError
from ops.ai import command as ai
from ops.cli import cities, partitions
from ops.cli.command_groups import GroupedByTask
from ops.cli.demo import analyze as demo_analyze
from ops.cli.demo import walk as demo_walk
from ops.cli.reference import command as reference
from ops.database import quarantine, risk
from ops.database.analysts import counts as analytics
from ops.database.analysts import export
from ops.database.backups import command as backup
from ops.database.backups import repair
from ops.database.schema import command as migrate
from ops.deployment import (
    checklist,
    psql,
    replicas,
    roll_command,
    run,
    status_command,
    target,
    upgrade_command,
)
from ops.deployment import restore_command as restore_to
from ops.deployment import stack_command as stack
from ops.deployment.ha import command as ha
from ops.deployment.install import command as install
from ops.deployment.install import providers_job
from ops.loading import areas
from ops.loading.crimes import command as crime
from ops.loading.crimes import incidents
from ops.loading.crimes import names as crime_names
from ops.loading.crimes import precision as crime_precision
from ops.loading.demo import command as demo
from ops.loading.feeds import command as feeds
from ops.loading.streets import command as osm
from ops.people import alerts, api_keys, expiry, keys, messages, token
from ops.people import command as users
from ops.plan import command as plan
from ops.servers import pgbouncer as pooler
from ops.shared import logins, upkeep
from ops.shared.console import printable
from ops.shared.errors import OperatorError

OWN = frozenset(
    {
        # These commands always act on the local installation, or on the cluster that an inventory
        # file describes.
        *("stack up", "stack down", "stack status", "stack logs", "stack clean", "demo walk", "ha"),
        *("stack daily", "run", "demo analyze"),
        "migrate new",
        "feeds check",  # It needs no installation.
        "install",
    }
)
"""Commands that decide for themselves which installation to act on, so `target.guard` does not
choose an installation for them.
"""
READS = frozenset(
    {
        *("ai cost", "ai reconcile"),
        *("alerts dead-letters", "alerts verify", "api-keys list", "keys list", "migrate status"),
        *("cities list", "cities sources", "crime-names list", "crime-precision list"),
        *("incidents list", "incidents show", "feeds list"),
        *("backup health", "backup list", "backup verify", "quarantine explain", "quarantine list"),
        *("partitions health", "partitions list", "partitions regions list"),
        *("partitions regions suggest", "pooler", "reference", "replicas status", "token"),
        *("plan traffic", "plan cost", "plan compare", "plan sensitivity", "plan explain"),
        *("plan inputs", "plan limits", "plan optimise", "plan charts", "plan deployment"),
        *("users find", "users receipt", "retention show", "export", "check", "status"),
    }
)
"""Read-only commands. They may run without --on even if the machine has several installations."""

app = typer.Typer(
    name="saferoute",
    cls=GroupedByTask,
    no_args_is_help=True,
    add_completion=False,
    pretty_exceptions_enable=False,
    rich_markup_mode="markdown",  # Markdown mode rewraps the paragraphs of help texts.
)
demo_app = typer.Typer(help="A made-up city, and people who walk in it.")
demo_app.callback(invoke_without_command=True)(demo.command)
demo_app.command("walk")(demo_walk.walk)
demo_app.command("analyze")(demo_analyze.analyze)
import_app = typer.Typer(
    help="Load a map, a crime file, or areas for analysts.", no_args_is_help=True
)
app.add_typer(import_app, name="import")
app.add_typer(stack.app, name="stack")
app.add_typer(ha.app, name="ha")
app.add_typer(migrate.app, name="migrate")
app.add_typer(plan.app, name="plan")
app.add_typer(partitions.app, name="partitions")
app.add_typer(replicas.app, name="replicas")
app.add_typer(users.app, name="users")
app.add_typer(expiry.app, name="retention")
app.add_typer(alerts.app, name="alerts")
app.add_typer(messages.app, name="messages")
app.add_typer(ai.app, name="ai")
app.add_typer(backup.app, name="backup")
app.add_typer(keys.app, name="keys")
app.add_typer(quarantine.app, name="quarantine")
app.add_typer(api_keys.app, name="api-keys")
import_app.command("osm")(osm.import_osm)
app.add_typer(demo_app, name="demo")
import_app.command("crime")(crime.import_crime)
import_app.command("areas")(areas.import_areas)
app.add_typer(crime_names.app, name="crime-names")
app.add_typer(crime_precision.app, name="crime-precision")
app.add_typer(cities.app, name="cities")
app.add_typer(feeds.app, name="feeds")
app.add_typer(incidents.app, name="incidents")
app.command()(roll_command.roll)
# Keep `stack roll`, the former name of `saferoute roll`, as a hidden alias.
stack.app.command("roll", hidden=True, help="The same as `saferoute roll`.")(roll_command.roll)
app.command()(status_command.status)
app.command(context_settings=psql.PASSES_OPTIONS)(psql.psql)
app.command()(upgrade_command.upgrade)
app.command()(install.install)
app.command()(checklist.check)
app.command()(run.run)
app.command()(pooler.pooler)
app.command()(restore_to.restore)
app.command()(repair.repair)
app.command()(risk.refresh_risk)
app.command()(analytics.refresh_analytics)
app.command()(export.export)
app.command()(token.token)
app.command()(reference.reference)
providers_job.guard(app)
target.guard(app, reads=READS, own=OWN)


def _show_version(is_asked: bool) -> None:
    if is_asked:
        typer.echo(f"saferoute {version_of('safe-route')}")
        raise typer.Exit


@app.callback()
def saferoute(
    context: typer.Context,
    on: Annotated[
        str | None,
        typer.Option(
            metavar="local|server|cluster|host|FILE",
            help="The platform to act on: the local profile, the public server, the simulated "
            "cluster (`make ha-up`), the cluster of this host, or the one with settings in FILE.",
        ),
    ] = None,
    version: Annotated[
        bool,
        typer.Option("--version", callback=_show_version, is_eager=True, help="Print the version."),
    ] = False,
) -> None:
    """Operate a Safe Route platform: its servers, its maps, its crimes, its partitions.

    Without --on, a command uses the settings in SAFEROUTE_ENV_FILE or the environment, or else the
    only platform on this machine. If there are several, commands that change something ask you to
    name one.
    """
    if on is None:
        return
    if context.invoked_subcommand == "ha":
        raise OperatorError("`saferoute ha` acts on the cluster of its --inventory: omit --on")
    target.name(on, is_new=context.invoked_subcommand in ("stack", "install"))


def main() -> None:
    """Run the command. Expected errors print one line to standard error and exit with 2."""
    try:
        app()
    except (OperatorError, TlsError) as error:
        _exit_with_error(str(error))
    except psycopg.Error as error:
        # psycopg counts a table's unfit state, such as a missing replica identity, as operational.
        if isinstance(error, psycopg.OperationalError) and error.sqlstate != "55000":
            _exit_with_error(logins.explain_failure(error))
        if error.sqlstate is None:
            raise
        # A DBA's own constraint, trigger or view can make PostgreSQL refuse any statement.
        _exit_with_error(
            f"PostgreSQL refused a statement: {upkeep.explain(error)}. See `saferoute check`"
        )


def _exit_with_error(message: str) -> NoReturn:
    print(f"saferoute: {printable(message)}", file=sys.stderr)
    sys.exit(2)
