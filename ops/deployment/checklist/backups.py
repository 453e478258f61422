"""The check of the backups, and of the copies that restores have left."""

from contextlib import suppress

import psycopg

from common.settings import Settings
from ops.database.backups import beside, pgbackrest, recovery, unrepaired
from ops.database.backups import health as backup_health
from ops.deployment.checklist.context import (
    FOR_GOING_LIVE,
    Verdicts,
    connect,
    own_profile,
)


def backups(values: Settings) -> Verdicts:
    """Renew the readings that the database judges, and report what only this machine knows."""
    if values.own_servers:
        return
    if copy := beside.find():
        text = f"a copy of {copy.moment} is in {copy.server.data}, and erasures do not reach it"
        yield "warning", f"{text}: {_advice_on(copy)}"
    if values.backup_config is None and values.patroni_port is not None:
        return  # Only `postgres` can read a cluster's repository, so its watcher takes readings.
    profile = own_profile()
    if values.backup_config is None and profile:
        text = "this trial makes no backups: install pgBackRest, and run `saferoute stack up`"
        yield "problem", text, FOR_GOING_LIVE
        return
    if damaged := backup_health.record(pgbackrest.open_repository()).get("damaged files"):
        text = f"the last verification found damage in backups or WAL files ({damaged:,})"
        advice = "check their disk, and see `saferoute backup list`"
        yield "warning", f"{text}: {advice}. This warning ends once those files have expired"
    if beside.has_old_data():
        text = "the data from before a restore are still kept, and erasures do not reach them"
        advice = "settle any refused rows, and then run `saferoute restore --discard-old`"
        yield "warning", f"{text}: {advice}"
    if profile and profile.destination.url == "local":
        text = "the backups are on this machine, and would be lost with it"
        yield "problem", f"{text}: run `saferoute stack up --backup-to URL`", FOR_GOING_LIVE


def _advice_on(copy: beside.Copy) -> str:
    removal = f"remove it with `{beside.DISCARD}`"
    if copy.moment != recovery.LATEST:
        with suppress(psycopg.OperationalError), connect() as connection:
            if names := ", ".join(unrepaired.tables(connection, copy.moment)):
                return f"first look at the unrepaired manual changes of {names}, and then {removal}"
    return removal
