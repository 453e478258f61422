"""`saferoute demo` and its subcommands."""

import typer

from ops.cli.demo import analyze, walk
from ops.loading.demo import command as city

app = typer.Typer(help="A made-up city, and people who walk in it.")
app.callback(invoke_without_command=True)(city.command)
app.command("walk")(walk.walk)
app.command("analyze")(analyze.analyze)
