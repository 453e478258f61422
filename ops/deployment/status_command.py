"""`saferoute status`: show which programs of the selected platform are running."""

import typer

from common.settings import environment_file, settings
from ops.deployment import cluster_state, concerns, target
from ops.deployment import stack_command as stack
from ops.servers.supervision import Supervisor
from ops.servers.systemd import Systemd
from ops.shared import console, logins, settings_file


def status() -> None:
    """Show which programs are running, and exit with 1 if one is down or stalled.

    For the local profile and a public server, this is `saferoute stack status`. `saferoute check`
    looks deeper. Both also fail for a bad setting.
    """
    match target.current().kind:
        case target.Kind.LOCAL | target.Kind.SERVER:
            stack.status()
            return
        case target.Kind.HOST | target.Kind.CLUSTER:
            states = {member.name: is_up for member, is_up in cluster_state.readiness()}
        case None:
            states = _programs_here()
    has_primary = logins.answers(settings().owner_conninfo)
    states = {"PostgreSQL's primary": has_primary, **states}
    rows = [{"program": name, "state": "up" if is_up else "down"} for name, is_up in states.items()]
    console.show(rows, False)
    if len(states) == 1:
        typer.echo("No program of this platform is installed here: run this command on its hosts.")
    has_faults = settings_file.show_faults()
    if (has_primary and concerns.show()) or not all(states.values()) or has_faults:
        raise typer.Exit(1)


def _programs_here() -> dict[str, bool]:
    """Return whether each program that serves your own database from this machine is running."""
    supervisor = Supervisor(environment_file().with_name("run"))
    if supervisor.configuration is None:
        return {name: Systemd().is_working(name) for name in Systemd().enabled()}
    if not supervisor.runs:
        return {"saferoute run all": False}
    return {each.name: supervisor.is_working(each.name) for each in supervisor.processes()}
