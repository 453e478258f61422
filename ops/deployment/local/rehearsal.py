"""Rehearse the restore of a lost server, without waking anybody.

Only PostgreSQL is started, in a temporary folder. A worker would send the alarms that were open in
the backup, also to the webhooks and browsers that the database itself names, so leaving out some
settings would not be enough.
"""

import tempfile
from pathlib import Path

import psycopg
import typer

from ops.database.backups import archiving, beside, destination, recovery, timelines
from ops.database.backups.pgbackrest import Repository
from ops.deployment.local import environment
from ops.deployment.local.choices import Choices
from ops.servers.postgres import Server
from ops.shared import settings_file
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_CONTENTS = """
select
    (select count(*) from core.users where user_id <> core.self_test_user()),
    (select count(*) from ops.open_alerts),
    (select count(*) from core.watches where ended_at is null)
"""


def rehearse(choices: Choices) -> None:
    """Restore the latest data with the old server's settings, report on them, and delete them."""
    if choices.from_backup is None:
        raise OperatorError("--rehearse needs --from-backup, with the server's saferoute.env.")
    source = destination.read(environment.read(choices.from_backup) | choices.backup_settings)
    if source.url == "local":
        raise OperatorError(
            "These backups are on the server's own disk. Name their folder with --backup-to, or "
            "run `saferoute restore --to latest --beside` there."
        )
    settings_file.read_from(choices.from_backup)
    typer.echo("This is a rehearsal. It sends no message and no heartbeat, and changes no backup.")
    # /tmp may be in memory.
    with tempfile.TemporaryDirectory(prefix="saferoute-rehearsal-", dir="/var/tmp") as folder:
        servers = Path(folder)
        servers.chmod(0o755)
        archiving.configure(servers, Server(servers / "primary", 5432), source)
        repository = Repository(archiving.configuration(servers))
        if source.is_mirrored:
            with step(f"Fetching the backups from {source.url}"):
                mirror = destination.Mirror(repository.config.parent)
                mirror.connect(source.url, choices.ssh_key, fetch=True)
        way = recovery.find_way(repository, None)
        copy = beside.start(repository, way)
        try:
            with psycopg.connect(copy.conninfo) as connection:
                [(accounts, alerts, walks)] = connection.execute(_CONTENTS)
        finally:
            copy.remove()
    if way.gap or copy.lacks_wal:
        typer.echo(
            "The rehearsal FAILED, because the restore does not reach the latest data. On the "
            "server, run `saferoute backup verify` and `saferoute backup --full`. Nobody was told, "
            "and the restored data are deleted again.",
            err=True,
        )
        raise typer.Exit(1)
    until = timelines.shown(way.archived_until or way.backup.ended)
    typer.echo(
        f"The restore works, and reaches {until}. Accounts: {accounts:,}. Open alerts: {alerts:,}. "
        f"Watched walks: {walks:,}. Nobody was told, and the restored data are deleted again."
    )
