"""The backups are still good after the faults. This file's name makes it the last of the suite."""

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial

import pytest

from ops.database.backups import beside
from ops.deployment.ha.inventory import Host
from tests.ha.scene import WHOLE_S, Scene
from tests.support.waiting import wait_for

pytestmark = pytest.mark.servers

BULK = "create table faults.bulk as select repeat('x', 900), generate_series(1, 50000)"
"""About three segments of WAL."""
ALERTS = "select alert_id::text from core.alerts"
STATE = "select state = %s, says from ops.backups"
ARCHIVED = "select last_archived_wal >= %s, last_archived_wal from pg_stat_archiver"
ARCHIVE_DELAY_S = 60 + 30
"""The manual promises a minute. The rest is for the copy into the repository on a busy machine."""


def saferoute(scene: Scene, host: Host, *words: str) -> subprocess.CompletedProcess[str]:
    """Run a command on a database host. Only `check` lacks backup.env, as it does in a worker."""
    shell = 'set -a; [ "$4" = check ] || . "$0/backup.env"; SAFEROUTE_ENV_FILE=$0/saferoute.env'
    command = [sys.executable, "-c", "from ops.command import main; main()", *words]
    line = ["sh", "-c", f'{shell}; exec "$@"', scene.cluster.place(host).etc, *command]
    return subprocess.run([*scene.cluster.inside(host), *line], capture_output=True, text=True)


def checked(scene: Scene, host: Host) -> list[str]:
    """Return the levels of what `check` says of the backups, as Prometheus and e-mails get it."""
    found = json.loads(saferoute(scene, host, "check", "--json").stdout)
    return [each["level"] for each in found if each["subject"] == "backups"]


def wait_until(scene: Scene, query: str, seconds: float, *values: object) -> None:
    """Wait until the first column of a query on the primary is true."""
    with scene.primary() as db:
        row = partial(db.execute, query, values)
        wait_for(lambda: row().fetchone()[0], lambda: str(row().fetchone()), seconds, pause_s=1)


@contextmanager
def repository_away(scene: Scene) -> Iterator[None]:
    folder = scene.cluster.operator.backups
    folder.chmod(0)
    try:
        yield
    finally:
        folder.chmod(0o700)


def restored_alerts(scene: Scene, host: Host) -> set[str]:
    """Restore `latest` beside a host's database, and return the alerts in that copy."""
    done = saferoute(scene, host, "restore", "--to", "latest", "--beside")
    assert done.returncode == 0, done.stderr
    copy = beside.find(scene.cluster.place(host).data / "patroni")
    try:
        query = ("psql", "copy", "-At", "-c", ALERTS)
        return set(saferoute(scene, host, *query).stdout.split())
    finally:
        copy.remove()


def test_a_restore_holds_every_sos_after_a_failover_that_lost_unarchived_wal(scene: Scene) -> None:
    """The old primary loses its disk. Patroni would otherwise archive its WAL when it returns."""
    wait_until(scene, STATE, WHOLE_S, "green")
    old = scene.faults.primary()
    with scene.load("primary's disk lost while the backup repository is away") as load:
        with repository_away(scene):
            with scene.primary() as db:
                db.execute(BULK)
            load.goes_on()
            with scene.faults.dead(old):
                shutil.rmtree(scene.cluster.place(old).data / "patroni" / "pgdata")
                load.until_written_elsewhere(old)
                wait_until(scene, STATE, WHOLE_S, "red")
                assert "problem" in checked(scene, scene.faults.primary())
        wait_until(scene, STATE, WHOLE_S, "green")
        load.goes_on()  # These calls are newer than the backup, so only the WAL has them.
    with scene.primary() as db:
        stored = {key for (key,) in db.execute(ALERTS)}
        ((segment,),) = db.execute("select pg_walfile_name(pg_current_wal_lsn())")
    confirmed = {call.key for call in load.history().acknowledged("sos")}
    wait_until(scene, ARCHIVED, ARCHIVE_DELAY_S, segment)

    assert checked(scene, old) == ["ok"]
    assert " between " in saferoute(scene, old, "backup", "list").stdout, "the fault left no gap"
    # `stored` also has the calls of all earlier scenarios, which those have checked.
    assert confirmed <= stored <= restored_alerts(scene, old)
