"""The command `saferoute check` and its output."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Annotated

import typer
from rich.console import Console
from rich.markup import escape

from common.settings import settings
from ops.deployment.checklist.runner import findings
from ops.deployment.install.findings import Finding
from ops.shared import console
from ops.shared.trial import is_trial

_MARKS = {"ok": "[green]ok     [/]", "warning": "[yellow]warning[/]", "problem": "[red]PROBLEM[/]"}
_STEP_MARKS = {"warning": "advised", "problem": "needed "}
_DETAILS = """
For details:
  saferoute status             running programs, and stalled work
  saferoute stack status       the same with ports, on one machine
  saferoute ha status          the hosts of a simulated cluster
  saferoute replicas status    each database server and its lag
  saferoute partitions health  missing and expired partitions
  saferoute backup health      backups and the WAL archive"""


def check(
    as_json: console.AsJson = False,
    skip: Annotated[list[str] | None, typer.Option(hidden=True)] = None,  # for the workers
) -> None:
    """Check that people can rely on this installation, and exit with 1 if there is a problem.

    It logs in to each provider, and checks the public address, programs, workers, failed messages,
    replicas, partitions, Redis, disks, backups, settings, and the age of crimes and maps. It warns
    a month before certificates, transaction ids or sequences run out. It changes nothing and sends
    no message. On a trial, the steps to going live are listed apart, but also cause exit code 1.

    For details, use `status`, `stack status`, `ha status`, `replicas status`, `partitions health`
    and `backup health`.
    """
    found = findings(skip or ())
    if as_json:
        console.show([asdict(finding) for finding in found], as_json)
    else:
        _report(found)
    if any(finding.level == "problem" for finding in found):
        raise typer.Exit(1)


def _report(found: Sequence[Finding]) -> None:
    """Print the findings. On a trial, the steps to going live must not bury a real problem."""
    later = [each for each in found if each.is_for_going_live] if is_trial(settings()) else []
    now = [each for each in found if each not in later]
    # Without a primary, a dozen checks repeat the database's line, and would bury its cause.
    repeated = {each.text for each in now if each.subject == "database"}
    now = [each for each in now if each.subject == "database" or each.text not in repeated]
    show(now)
    summary = f"Problems: {sum(each.level == 'problem' for each in now) or 'none'}."
    if later:
        typer.echo("\nThis is a trial. Before going live:")
        show(later, _STEP_MARKS)
        summary += f" Needed before going live: {sum(each.level == 'problem' for each in later)}."
    typer.echo(f"{_DETAILS}\n\n{summary}")


def show(found: Sequence[Finding], marks: Mapping[str, str] = _MARKS) -> None:
    """Print one line for each finding."""
    output = Console(soft_wrap=True, highlight=False, emoji=False)
    for finding in found:
        output.print(f"{marks[finding.level]}  {finding.subject:<15}  {escape(finding.text)}")
