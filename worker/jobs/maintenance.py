"""The long periodic tasks, each of which runs a `saferoute` command."""

import logging
import signal
from contextlib import suppress

import psycopg

from common.settings import settings
from worker.app import app
from worker.runtime import command, database

_LOG = logging.getLogger("saferoute.worker")


@app.task(name="refresh_risk", time_limit=3600)
def refresh_risk() -> None:
    """Recompute the risk of streets from the current crimes."""
    _saferoute("refresh-risk", timeout_s=3500)


@app.task(name="show_new_crimes", time_limit=3600)
def show_new_crimes() -> None:
    """Recompute the risk of streets if there are new crimes. This runs every minute."""
    if database.call("has_new_crimes"):
        _saferoute("refresh-risk", timeout_s=3500)


@app.task(name="maintain", time_limit=6600)
def maintain() -> None:
    """Create the upcoming partitions, and retire the expired ones."""
    _saferoute("partitions", "maintain", timeout_s=6500)


@app.task(name="refresh_feeds", time_limit=6600)
def refresh_feeds() -> None:
    """Download the crimes and maps of the cities where it is night."""
    _saferoute("feeds", "refresh", "--due", timeout_s=6500)


@app.task(name="refresh_analytics", time_limit=6600)
def refresh_analytics() -> None:
    """Aggregate the walks of completed days for analysts."""
    _saferoute("refresh-analytics", timeout_s=6500)


@app.task(name="backup", time_limit=6600)
def backup() -> None:
    """Back up the database, if backups are configured on this machine."""
    if settings().backup_config is not None:
        _saferoute("backup", timeout_s=6500)


@app.task(name="backup_if_due", time_limit=6600)
def backup_if_due() -> None:
    """Examine the backups if it is time, and make one after a promotion, a gap or a failure."""
    if settings().backup_config is None:
        return
    is_due = False
    # An outage is logged by the other tasks, and a wrong password by the nightly backup.
    with suppress(psycopg.Error), psycopg.connect(settings().admin_conninfo) as connection:
        ((is_due,),) = connection.execute("select is_due from ops.backups")
    if is_due:
        _saferoute("backup", "--due", timeout_s=6500)


def _saferoute(*words: str, timeout_s: float) -> None:
    """Run the `saferoute` command, and log the end of its error output if it fails."""
    done = command.saferoute(*words, timeout_s=timeout_s)
    if done.returncode:
        is_killed = done.returncode == -signal.SIGKILL
        _LOG.error(
            "[command.failed] The scheduled command `saferoute %s` failed. Fix the cause, and run "
            "it again: %s",
            " ".join(words),
            "it was killed, probably for lack of memory"
            if is_killed
            else done.stderr.strip()[-500:],
        )
