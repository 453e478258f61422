"""The command `saferoute check` and its output."""

from collections.abc import Sequence
from dataclasses import asdict

import typer
from rich.console import Console
from rich.markup import escape

from ops.deployment.checklist.runner import findings
from ops.deployment.install.findings import Finding
from ops.shared import console

_MARKS = {"ok": "[green]ok     [/]", "warning": "[yellow]warning[/]", "problem": "[red]PROBLEM[/]"}


def check(as_json: console.AsJson = False) -> None:
    """Check that people can rely on this installation, and exit with 1 if there is a problem.

    It logs in to each provider, and checks the public address and its certificate, the workers,
    failed messages, Redis, disks, backups, settings, and the age of crimes and maps. It changes
    nothing and sends no message. A warning points out a limitation that you may choose to accept.
    """
    found = findings()
    problems = sum(finding.level == "problem" for finding in found)
    if as_json:
        console.show([asdict(finding) for finding in found], as_json)
    else:
        show(found)
        typer.echo(f"\nProblems: {problems or 'none'}.")
    if problems:
        raise typer.Exit(1)


def show(found: Sequence[Finding]) -> None:
    """Print one line for each finding."""
    output = Console(soft_wrap=True, highlight=False, emoji=False)
    for finding in found:
        output.print(f"{_MARKS[finding.level]}  {finding.subject:<14}  {escape(finding.text)}")
