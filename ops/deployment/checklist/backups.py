"""The check of the backups, and of the copies that restores have left."""

from contextlib import suppress

import psycopg

from common.settings import Settings
from common.system.findings import Level
from ops.database.backups import beside, pgbackrest, recovery, unrepaired
from ops.database.backups import health as backup_health
from ops.deployment.checklist.context import (
    FOR_GOING_LIVE,
    Verdicts,
    connect,
    own_profile,
)

_LEVELS: dict[str, Level] = {"green": "ok", "red": "problem"}


def backups(values: Settings) -> Verdicts:
    """Check that backups are recent and kept elsewhere, and that the next one fits."""
    if values.own_servers:
        yield "warning", "backups are your provider's job: turn them on there, and test a restore"
        return
    if copy := beside.find():
        text = f"a copy of {copy.moment} is in {copy.server.data}, and erasures do not reach it"
        yield "warning", f"{text}: {_advice_on(copy)}"
    if values.backup_config is None and values.patroni_port is not None:
        # Only `postgres` can read a cluster's repository. The primary's host notes what it finds.
        with connect() as connection:
            ((state, says),) = connection.execute("select state, says from ops.backups")
        yield _LEVELS.get(state, "warning"), says
        return
    if values.backup_config is None and own_profile():
        text = "this trial makes no backups: install pgBackRest, and run `saferoute stack up`"
        yield "problem", text, FOR_GOING_LIVE
        return
    health = backup_health.read(pgbackrest.open_repository())
    level: Level = "problem" if health.state == "red" else "warning"
    yield from ((level, sentence) for sentence in health.problems)
    if damaged := health.facts["damaged files"]:
        text = f"the last verification found damage in backups or WAL files ({damaged:,})"
        yield "warning", f"{text}: check their disk, and see `saferoute backup list`"
    if beside.has_old_data():
        text = "the data from before a restore are still kept, and erasures do not reach them"
        advice = "settle any refused rows, and then run `saferoute restore --discard-old`"
        yield "warning", f"{text}: {advice}"
    profile = own_profile()
    if profile and profile.destination.url == "local":
        yield (
            "problem",
            (
                "the backups are on this machine, and would be lost with it: run `saferoute stack "
                "up --backup-to URL`"
            ),
            FOR_GOING_LIVE,
        )
    elif not health.problems:
        newest = health.facts["newest backup ended"]
        place = f", at {profile.destination.url}" if profile else ""
        yield "ok", f"the newest backup is from {newest:%Y-%m-%d %H:%M} UTC{place}"


def _advice_on(copy: beside.Copy) -> str:
    removal = f"remove it with `{beside.DISCARD}`"
    if copy.moment != recovery.LATEST:
        with suppress(psycopg.OperationalError), connect() as connection:
            if names := ", ".join(unrepaired.tables(connection, copy.moment)):
                return f"first look at the unrepaired manual changes of {names}, and then {removal}"
    return removal
