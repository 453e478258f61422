"""`saferoute restore --to`: point-in-time recovery of the whole database."""

import shlex
from contextlib import suppress
from datetime import UTC, datetime
from typing import Annotated

import psycopg
import typer

from common.settings import settings
from ops.database.backups import pgbackrest, recovery
from ops.database.backups.pgbackrest import STANZA
from ops.database.backups.recovery import EXAMPLE, Way
from ops.deployment import target
from ops.deployment.local import recovery as local_recovery
from ops.deployment.local.profile import find_profile
from ops.shared import console, upkeep
from ops.shared.errors import OperatorError

_LOST = """
select t.what, t.number
from (
    select 'walks' as what, count(*) as number from core.journeys where started_at > %(moment)s
    union all select 'alerts', count(*) from core.alerts where raised_at > %(moment)s
        and user_id is distinct from core.self_test_user()
    union all select 'accounts', count(*) from core.users where created_at > %(moment)s
    union all select 'contacts', count(*) from core.contacts where added_at > %(moment)s
        and user_id <> core.self_test_user()
) as t where t.number > 0
"""
_KEPT = """
select
    jsonb_array_length(jsonb_path_query_array(s, '$.tables.alerts[*].ended_at ? (@ == null)')),
    jsonb_array_length(jsonb_path_query_array(s, '$.tables.watches[*].ended_at ? (@ == null)'))
from core.save_alarms(%s) as s where s is not null
"""


def restore(
    to: Annotated[
        str | None,
        typer.Option(
            metavar="TIME",
            help=f"The time with its zone, such as {EXAMPLE}, or `latest` for all archived WAL.",
        ),
    ] = None,
    yes: Annotated[
        bool, typer.Option("--yes", help="Restore. Without it, only show the plan.")
    ] = False,
    discard_old: Annotated[
        bool,
        typer.Option("--discard-old", help="Delete the old data that earlier restores have kept."),
    ] = False,
) -> None:
    """Restore the whole database to a point in time. Without --yes, only show the plan.

    Everything written after that time is lost, with these exceptions: open alerts and watches go
    on, ended ones stay ended, erased people are erased again, contacts who declined stay declined,
    and revoked keys and links stay revoked. The platform is down during the restore. The old data
    are kept until you run this command with --discard-old. If a restore is interrupted, run it
    again.

    To bring back a single archived time partition, use `saferoute partitions restore` instead.
    """
    if discard_old:
        if to is not None:
            raise OperatorError(
                "Use --discard-old without --to, after you have checked the restored data."
            )
        local_recovery.discard(find_profile(), yes=yes)
        return
    if to is None:
        raise OperatorError(f"Missing --to. Give a time, such as {EXAMPLE}, or `latest`.")
    way = recovery.find_way(pgbackrest.open_repository(), recovery.parse(to, datetime.now(UTC)))
    if target.current().kind not in (target.Kind.LOCAL, target.Kind.SERVER):
        _show(way, "not kept automatically")
        _show_command(way)
        if yes:
            raise OperatorError(
                "A cluster cannot be restored with --yes, so nothing was changed. Follow "
                "docs/how-to/back-up-and-restore.md, which uses the command above after stopping "
                "Patroni on all hosts."
            )
        return
    profile = find_profile()
    local_recovery.check(profile, way)
    _show(way, "kept as primary.before-<time of the restore>")
    if not yes:
        typer.echo("Nothing was changed. Add --yes to restore.")
        return
    local_recovery.restore(profile, way)


def _show(way: Way, old: str) -> None:
    backup = way.backup
    until = f"{way.archived_until:%Y-%m-%d %H:%M:%S}" if way.archived_until else "never"
    facts = {
        "to": f"{way.moment:%Y-%m-%d %H:%M:%S.%f} UTC" if way.moment else "all that is archived",
        "from backup": f"{backup.label} ({backup.kind}), {backup.database_bytes / 1e6:,.1f} MB",
        "with WAL": f"timeline {way.timeline}, from {backup.first_segment}, last archived {until}",
        "is lost": _lost(way.moment) if way.moment else "what was not archived",
        "goes on": _kept(way),
        "old data": f"are {old}",
    }
    console.show([{"restore": key, "plan": value} for key, value in facts.items()], as_json=False)


def _kept(way: Way) -> str:
    """Describe the alerts and watches that go on after the restore."""
    with suppress(psycopg.Error), upkeep.connect() as connection:
        connection.add_notice_handler(recovery.show_warning)
        if row := connection.execute(_KEPT, [way.since]).fetchone():
            return f"open alerts: {row[0]:,}, watched walks: {row[1]:,}"
    return "unknown, because the primary's alerts and watches could not be read"


def _show_command(way: Way) -> None:
    """Print the pgBackRest command with which the operator restores a server of an HA cluster."""
    config = settings().backup_config
    words = ["pgbackrest", f"--config={config}", f"--stanza={STANZA}", "restore", *way.options]
    typer.echo(shlex.join(words))


def _lost(moment: datetime) -> str:
    """Describe the data written since `moment`, with counts if the database is reachable."""
    try:
        with upkeep.connect() as connection:
            rows = connection.execute(_LOST, {"moment": moment}).fetchall()
    except psycopg.Error:
        return (
            "everything written after that time (not counted, because the database does not answer)"
        )
    counts = ", ".join(f"{n:,} {what}" for what, n in rows)
    return f"later data, at most {counts}" if counts else "later data; no walks or alerts found"
