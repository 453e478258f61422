"""The last lines of `saferoute stack up`."""

import psycopg
import typer

from common import browser_libraries
from common.settings import settings
from ops.database.backups import health as backup_health
from ops.database.partitions import health
from ops.deployment import checklist
from ops.deployment.local.profile import Profile
from ops.loading import first_route
from ops.loading.first_route import City
from ops.servers.processes import PLAYGROUND
from ops.shared import public_address
from ops.shared.errors import OperatorError
from ops.shared.trial import is_reached_by_others

_NO_BACKUPS = "This trial makes no backups, because pgBackRest is not installed."


def show(profile: Profile, city: City | None) -> None:
    """Print the state of partitions and backups, a sample walk and the address to open."""
    typer.echo(health.summary())
    typer.echo(backup_health.summary() if profile.makes_backups else _NO_BACKUPS)
    if sentence := public_address.warning(("127.0.0.1", profile.primary.server.port)):
        typer.echo(sentence)
    url = settings().public_url or profile.url
    if city:
        try:
            first_route.show(url, *first_route.ask(profile.url, settings().owner_conninfo, city))
        except (OperatorError, psycopg.Error) as error:
            typer.echo(f"\nThe platform is up, but the sample walk failed: {error}")
    for problem in browser_libraries.problems():
        typer.echo(f"Warning: {problem}. To try the download again, repeat this command.")
    if port := profile.ports.get(PLAYGROUND):
        typer.echo(f"Open http://127.0.0.1:{port} to play a walk.")
    else:
        typer.echo(f"Console: {url}/walk")
    if is_public(profile):
        typer.echo(
            "\nResolve these findings of `saferoute check` before people rely on the platform:"
        )
        checklist.show([each for each in checklist.findings() if each.level != "ok"])


def is_public(profile: Profile) -> bool:
    """Return whether other people can reach the installation."""
    return profile.public is not None or is_reached_by_others(settings().public_url)
