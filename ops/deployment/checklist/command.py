"""The command `saferoute check` and its output."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Annotated

import typer
from rich.console import Console
from rich.markup import escape

from common.settings import settings
from common.system.findings import Finding
from ops.deployment.checklist.runner import findings, take_readings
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
    skip: Annotated[
        list[str] | None,
        typer.Option(metavar="PROBE", help="Do not run this probe, such as `public address`."),
    ] = None,
    scheduled: Annotated[bool, typer.Option(hidden=True)] = False,  # for worker-beat
) -> None:
    """Check that people can rely on this installation, and exit with 1 if there is a problem.

    It logs in to each provider, and tries the public address, Redis, disks, backups and settings.
    It reports these readings to the database, and prints its verdict on them and on the programs,
    alerts, replicas, partitions, crimes and maps. It changes nothing else, and sends no message.
    On a trial, the steps to going live are listed apart, but also cause exit code 1.

    For details, use `status`, `stack status`, `ha status`, `replicas status`, `partitions health`
    and `backup health`.
    """
    if scheduled:
        take_readings()
        return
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
