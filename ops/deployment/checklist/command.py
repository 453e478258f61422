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
_DETAILS = """
For details:
  saferoute status             running programs, and stalled work
  saferoute stack status       the same with ports, on one machine
  saferoute ha status          the hosts of a simulated cluster
  saferoute replicas status    each database server and its lag
  saferoute partitions health  missing and expired partitions
  saferoute backup health      backups and the WAL archive"""


def check(as_json: console.AsJson = False) -> None:
    """Check that people can rely on this installation, and exit with 1 if there is a problem.

    It logs in to each provider, and checks the public address, programs, workers, failed messages,
    replicas, partitions, Redis, disks, backups, settings, and the age of crimes and maps. It warns
    a month before certificates, transaction ids or sequences run out. It changes nothing and sends
    no message.

    For details, use `status`, `stack status`, `ha status`, `replicas status`, `partitions health`
    and `backup health`.
    """
    found = findings()
    problems = sum(finding.level == "problem" for finding in found)
    if as_json:
        console.show([asdict(finding) for finding in found], as_json)
    else:
        show(found)
        typer.echo(_DETAILS)
        typer.echo(f"\nProblems: {problems or 'none'}.")
    if problems:
        raise typer.Exit(1)


def show(found: Sequence[Finding]) -> None:
    """Print one line for each finding."""
    output = Console(soft_wrap=True, highlight=False, emoji=False)
    for finding in found:
        output.print(f"{_MARKS[finding.level]}  {finding.subject:<15}  {escape(finding.text)}")
