"""Ask before a restart interrupts a platform on which people rely at this moment."""

import sys

import psycopg
import typer

from common.settings import sessions, settings
from ops.deployment.local.profile import Profile

RESTART_NOW = "saferoute stack up --restart"
_COUNT = """
select (select count(*) from core.alerts where ended_at is null and not is_drill),
    (select count(*) from core.watches where state <> 'ended')
"""
"""This query also runs before a migration, so it must work on the schema of every release."""


def at_stake(profile: Profile) -> str | None:
    """Return a sentence that counts the open alerts and watched walks, or None if there are none.

    If a running database does not give the numbers, the sentence says so: there may be some.
    """
    supervisor = profile.supervisor
    running = {each.name for each in supervisor.processes() if each.runs} if supervisor.runs else ()
    if profile.primary.name not in running:
        return None
    try:
        with psycopg.connect(
            settings().admin_conninfo, options=sessions.options(statement_timeout="5s")
        ) as admin:
            alerts, walks = admin.execute(_COUNT).fetchone() or (0, 0)
    except psycopg.errors.UndefinedTable:
        return None
    except psycopg.Error:
        return "Could not ask the database whether alerts are open or walks are watched."
    return f"Open alerts: {alerts}. Watched walks: {walks}." if alerts or walks else None


def is_allowed(profile: Profile, what: str, restart: bool | None) -> bool:
    """Announce a restart with the sentence `what`, and return whether it may happen now.

    `restart` is the operator's answer in advance, from --restart or --no-restart. Without one, a
    terminal is asked, unless this is a local profile that nobody uses. Without a terminal, the
    restart is allowed only if no alert is open and no walk is watched.
    """
    stake = at_stake(profile)
    typer.echo(f"{what} {stake or 'No alert is open, and no walk is watched.'}", err=True)
    if restart is not None:
        return restart
    if sys.stdin is not None and sys.stdin.isatty() and (stake or profile.public):
        return typer.confirm("Restart now?", default=False, err=True)
    if stake:
        typer.echo(
            "The restart was postponed, because there is no terminal on which to confirm it.",
            err=True,
        )
    return stake is None
