"""Keeps the backup of a quiet server current after PostgreSQL has restarted."""

from contextlib import suppress

import psycopg

from common.settings import settings
from worker.app import app

# If segments wait already, the archive is failing, and further ones would only fill the disk.
_SWITCH_IF_OVERDUE = """
select pg_switch_wal()
from pg_stat_archiver
where
    clock_timestamp() - coalesce(last_archived_time, stats_reset)
    not between '0' and current_setting('archive_timeout')::interval
    and current_setting('archive_timeout') <> '0'
    and not exists (select from pg_ls_archive_statusdir() where name like '%.ready')
"""


@app.task(name="archive_wal")
def archive_wal() -> None:
    """Close the current WAL segment if PostgreSQL has missed its `archive_timeout`.

    After a start or a crash, its checkpointer can sleep for a whole `checkpoint_timeout`, and
    closes no segment meanwhile. Up to 15 minutes of writes would then exist on one disk only. It
    also closes none after the clock was set back.
    """
    if settings().backup_config is None:
        return
    # An outage is logged by the other tasks, and a wrong password by the nightly backup.
    with (
        suppress(psycopg.OperationalError),
        psycopg.connect(settings().admin_conninfo, autocommit=True) as connection,
    ):
        connection.execute(_SWITCH_IF_OVERDUE)
