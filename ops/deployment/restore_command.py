"""`saferoute restore`: point-in-time recovery, of the whole database or into a copy beside it."""

import shlex
import tempfile
from datetime import UTC, datetime
from pathlib import Path
from typing import Annotated

import typer
from psycopg.conninfo import make_conninfo

from common.settings import settings
from ops.database.backups import beside, carry_over, pgbackrest, recovery
from ops.database.backups.carry_over import Plan
from ops.database.backups.pgbackrest import STANZA
from ops.database.backups.recovery import EXAMPLE, Way
from ops.deployment import target
from ops.deployment.local import recovery as local_recovery
from ops.deployment.local.profile import find_profile
from ops.people import deletions
from ops.servers import heartbeats
from ops.shared import console, maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_UNREADABLE = (
    "If the old database does not start, first run `saferoute restore --to latest --beside`. "
    "Decisions and alarms are then read from that copy."
)
_WITHOUT = "To go on without them, add `--without decisions`."


def restore(
    to: Annotated[
        str | None,
        typer.Option(
            metavar="TIME",
            help=f"The time with its zone, such as {EXAMPLE}, or `latest` for all archived WAL.",
        ),
    ] = None,
    is_beside: Annotated[
        bool,
        typer.Option("--beside", help="Start a read-only copy, while the platform goes on."),
    ] = False,
    yes: Annotated[
        bool,
        typer.Option(
            "--yes",
            help="Restore, or discard without asking. Without it, --to only shows the plan.",
        ),
    ] = False,
    without: Annotated[
        list[str] | None,
        typer.Option(
            metavar="PART",
            help="Do not carry over `decisions`, `alarms`, `bookkeeping` or a table of the plan.",
        ),
    ] = None,
    save: Annotated[
        Path | None,
        typer.Option(
            metavar="FILE",
            help="Before a restore of a cluster or your own database: save what is carried over.",
        ),
    ] = None,
    apply: Annotated[
        Path | None, typer.Option(metavar="FILE", help="After such a restore: apply that file.")
    ] = None,
    discard_copy: Annotated[
        bool, typer.Option("--discard-copy", help="Delete the copy that --beside has made.")
    ] = False,
    discard_old: Annotated[
        bool,
        typer.Option("--discard-old", help="Delete the old data that earlier restores have kept."),
    ] = False,
) -> None:
    """Restore the database to a point in time, beside the live one or in its place.

    After a mistaken statement, use --beside and then `saferoute repair`, which need no downtime.

    Otherwise the platform is down, and later data are lost, except that people's decisions are
    replayed and open alerts and watches go on. The plan lists them. The old data are kept until
    --discard-old. If a restore is interrupted, run it again.

    To bring back a single archived time partition, use `saferoute partitions restore` instead.
    """
    parts = [p.strip().removeprefix("core.") for each in without or () for p in each.split(",")]
    if sum(map(bool, (to or is_beside or save, apply, discard_copy, discard_old))) > 1:
        raise OperatorError("Use only one of --to, --apply, --discard-copy and --discard-old.")
    if sum(map(bool, (is_beside, save, parts))) > 1:
        raise OperatorError("Use only one of --beside, --save and --without.")
    try:
        if discard_old:
            local_recovery.discard(find_profile(), yes=yes)
        elif discard_copy:
            _discard_copy(yes)
        elif apply:
            _apply(apply, parts)
        elif to is None:
            raise OperatorError(f"Missing --to. Give a time, such as {EXAMPLE}, or `latest`.")
        elif is_beside:
            _start_copy(_way(to))
        elif save:
            _save(to, save)
        else:
            with tempfile.TemporaryDirectory() as folder:
                _restore(_way(to), Path(folder, "changes"), parts, yes=yes)
    except KeyboardInterrupt:
        down = " The platform may be DOWN until it has finished." if yes and not is_beside else ""
        raise OperatorError(f"The command was interrupted. Run it again.{down}") from None


def _way(to: str) -> Way:
    return recovery.find_way(pgbackrest.open_repository(), recovery.parse(to, datetime.now(UTC)))


def _start_copy(way: Way) -> None:
    recovery.archive_up_to(pgbackrest.open_repository(), way)
    copy = beside.start(pgbackrest.open_repository(), way)
    typer.echo(
        f"A read-only copy of {copy.moment} runs on 127.0.0.1:{copy.server.port}.\n"
        "  Connect:       saferoute psql copy\n"
        "  Mend a table:  saferoute repair TABLE\n"
        f"  Remove it:     {beside.DISCARD}"
    )


def _discard_copy(yes: bool) -> None:
    if copy := beside.find():
        console.confirm(f"Delete the copy of {copy.moment}?", yes)
        copy.remove()
    typer.echo(f"Deleted the copy of {copy.moment}." if copy else "There is no copy to delete.")


def _servers() -> list[str]:
    """Return the connection strings from which changes can be read, the primary's first."""
    values = settings()
    primary = values.owner_conninfo if values.owner_password else values.admin_conninfo
    found = [primary] + [
        make_conninfo(primary, host=host, port=port, target_session_attrs="any")
        for host, port in values.hosts
    ]
    if values.owner_password and values.admin_password:
        found.insert(1, values.admin_conninfo)  # The owner's new password may not be applied yet.
    copy = beside.find()
    return [*found, copy.conninfo] if copy and copy.moment == recovery.LATEST else found


def _restore(way: Way, changes: Path, without: list[str], *, yes: bool) -> None:
    if not yes:  # Only the next WAL file shows whether the archive lacks its end.
        recovery.archive_up_to(pgbackrest.open_repository(), way)
    if target.current().kind not in (target.Kind.LOCAL, target.Kind.SERVER):
        carry_over.save(_servers(), way.since, changes)
        _show_for_cluster(way, carry_over.plan(changes, without))
        if yes:
            raise OperatorError(
                "A cluster cannot be restored with --yes, so nothing was changed. Follow "
                "deploy/README.md, which uses the command above after stopping Patroni."
            )
        return
    profile = find_profile()
    local_recovery.save_changes(profile, way, _servers(), changes, may_start=yes)
    plan = carry_over.plan(changes, without)
    plan.compare_with_archive(way.archived_until)
    _show(way, plan, "kept as primary.before-<time of the restore>")
    if not yes:
        typer.echo("Nothing was changed. Add --yes to restore, or --beside for a copy.")
        return
    if plan.lacks_decisions and way.moment:
        carry_over.confirm_lost_decisions(_WITHOUT)
    local_recovery.restore(profile, way, _servers(), changes, without)


def _save(to: str, file: Path) -> None:
    if file.exists():
        raise OperatorError(f"{file} exists, and may be needed. Name another file.")
    if settings().own_servers:
        now = datetime.now(UTC)
        carry_over.save(_servers(), recovery.parse(to, now) or now, file)
        carry_over.plan(file, ()).show()
    else:
        recovery.archive_up_to(pgbackrest.open_repository(), way := _way(to))
        carry_over.save(_servers(), way.since, file)
        _show_for_cluster(way, carry_over.plan(file, ()))
    typer.echo(f"After the restore, run `saferoute restore --apply {file}`.")


def _apply(file: Path, without: list[str]) -> None:
    plan = carry_over.plan(file, without)
    plan.show()
    if plan.lacks_decisions:
        carry_over.confirm_lost_decisions(_WITHOUT)
    with step("Replaying decisions and alarms"), maintenance.exclusive() as connection:
        refused = carry_over.replay(connection, file, without)
        heartbeats.forget_all(connection)
    deletions.finish_after_restore()
    carry_over.exit_if_refused(refused, file)
    typer.echo(f"Applied. {file} holds personal data, so delete it with `shred -u`.")


def _show(way: Way, plan: Plan, old: str) -> None:
    backup = way.backup
    is_unread = way.archived_until and not plan.rows  # A running primary archives the rest first.
    until = f", last archived {way.archived_until:%F %T}" if is_unread else ""
    facts = {
        "to": way.label,
        "from backup": f"{backup.label} ({backup.kind}), {backup.database_bytes / 1e6:,.1f} MB",
        "with WAL": f"timeline {way.timeline}, from {backup.first_segment}{until}",
        "is lost": "later data that are not listed below, such as finished walks and imports",
        "goes on": f"open alerts: {plan.open['alerts']:,}, watched walks: {plan.open['watches']:,}",
        "old data": f"are {old}",
    }
    if not plan.open and plan.problems:
        facts["goes on"] = "no later alert or watch, because none could be read"
    console.show([{"restore": key, "plan": value} for key, value in facts.items()], as_json=False)
    plan.show()
    if plan.lacks_decisions and way.moment and not plan.rows:
        typer.echo(_UNREADABLE)


def _show_for_cluster(way: Way, plan: Plan) -> None:
    """Print the plan, and the pgBackRest command with which the operator restores the primary."""
    plan.compare_with_archive(way.archived_until)
    _show(way, plan, "not kept automatically")
    config = settings().backup_config
    words = ["pgbackrest", f"--config={config}", f"--stanza={STANZA}", "restore", *way.options]
    typer.echo(shlex.join(words))
