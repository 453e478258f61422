"""The `saferoute` command. ops/cli/command_groups.py lists its subcommands.

Most imports are late, so that `--version`, `--help` and shell completion need only Typer.
"""

import sys
from importlib.metadata import version as version_of
from typing import Annotated

import typer

from ops.cli.root import Root
from ops.shared.errors import OperatorError

app = typer.Typer(
    name="saferoute",
    cls=Root,
    no_args_is_help=True,
    pretty_exceptions_enable=False,
    rich_markup_mode="markdown",  # Markdown mode rewraps the paragraphs of help texts.
)


def _show_version(is_requested: bool) -> None:
    if is_requested:
        typer.echo(f"saferoute {version_of('safe-route')}")
        raise typer.Exit


@app.callback()
def saferoute(
    context: typer.Context,
    on: Annotated[
        str | None,
        typer.Option(
            metavar="PLATFORM",
            autocompletion=lambda: ["local", "server", "cluster", "host"],
            help="The platform to act on: `local` (the local profile), `server` (the public "
            "server), `cluster` (that of `make ha-up`), `host` (this host's cluster), or the path "
            "of a settings file.",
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
    from ops.deployment import target

    target.name(on, is_new=context.invoked_subcommand in ("stack", "install"))


def main() -> None:
    """Run the command. Expected errors print one line to standard error and exit with 2."""
    try:
        app()
    except Exception as error:
        from ops.cli.failures import explain
        from ops.shared.console import printable

        if (message := explain(error)) is None:
            raise
        print(f"saferoute: {printable(message)}", file=sys.stderr)
        sys.exit(2)
