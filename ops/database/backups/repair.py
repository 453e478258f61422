"""`saferoute repair`: mend tables of the live database from a copy of an earlier moment."""

from typing import Annotated

import psycopg
import typer
from psycopg.conninfo import make_conninfo

from common.settings import settings
from common.settings.addresses import host_and_port
from ops.database.backups import beside, carry_over, dropped, repair_tables, unrepaired
from ops.database.backups.repair_periods import PeriodRepair
from ops.database.backups.repair_tables import BUSY, Outcome, Table, exists
from ops.shared import console, database_errors, maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_PUBLISHED_FROM = (
    "cities",
    "crime_data",
    "crime_precision",
    "precision_levels",
    "public_crime_names",
    "published_",
)
"""How the names of the tables begin whose repair can outdate the analysts' copy of the crimes."""
_WHOLE = "Restore the whole database instead: see docs/how-to/back-up-and-restore.md."
_VERSION = "select digest from core.installed_files"


def repair(
    tables: Annotated[list[str], typer.Argument(help="Tables of schema core, such as contacts.")],
    column: Annotated[
        list[str] | None,
        typer.Option(
            metavar="NAME",
            help="A column to correct. Default: those in core.manual_changes since the moment.",
        ),
    ] = None,
    source: Annotated[
        str | None,
        typer.Option("--from", metavar="HOST:PORT", help="A copy that your provider has restored."),
    ] = None,
    yes: Annotated[
        bool, typer.Option("--yes", help="Repair. Without it, only show what would change.")
    ] = False,
) -> None:
    """Mend tables from the copy of `saferoute restore --beside`, while the platform goes on.

    It recreates a dropped table or partition with all that depended on it, brings back deleted
    rows, and corrects overwritten values. It deletes no row. What people have erased, withdrawn,
    removed or changed since the copy's moment stays so.

    If a row is refused, it names the person, mends the other rows, and exits with 1.
    """
    names = [name.lower().removeprefix("core.") for name in tables]
    earlier = _providers_copy(source) if source else beside.running().conninfo
    try:
        with (
            psycopg.connect(earlier, autocommit=True, options=maintenance.OPTIONS) as copy,
            maintenance.exclusive() as live,
        ):
            if not exists(copy, "manual_rows") or repair_tables.later(
                copy, live, "installed_files", _VERSION
            ):
                raise OperatorError(f"The copy is from before an upgrade. {_WHOLE}")
            lost = dropped.Dropped()
            if not all(t.partition_set or exists(live, t.name) for t in _tables(copy, names)):
                with step("Finding what was dropped"):
                    lost = dropped.find(earlier, settings().owner_conninfo)
            found = _tables(copy, [*names, *lost.tables])
            _refuse_unfit(live, found, column or [])
            outcomes = _repair(copy, live, found, column or [], lost, commits=yes)
            missing = dropped.still_missing(copy, live, lost) if yes else []
            others = _other_damage(copy, live, found)
    except KeyboardInterrupt:
        raise OperatorError("The repair was interrupted. Run it again.") from None
    except psycopg.errors.ForeignKeyViolation as error:
        raise OperatorError(
            f"Nothing was changed, because {error.diag.table_name} refers to rows that the copy "
            "lacks. Make a copy of a later moment before the mistake, and repair again."
        ) from error
    except psycopg.Error as error:
        reason = database_errors.reason(error)
        advice = "Run it again." if isinstance(error, BUSY) else "See `saferoute check`."
        raise OperatorError(f"The repair did not finish: {reason}. {advice}") from error
    _show(outcomes, missing, others, is_done=yes)


def _providers_copy(address: str) -> str:
    try:
        host, port = host_and_port(address)
    except ValueError as error:
        raise OperatorError("--from takes HOST:PORT, such as copy.example:5432.") from error
    owner = settings().owner_conninfo
    return make_conninfo(owner, host=host, port=port, target_session_attrs="any")


def _tables(copy: psycopg.Connection, names: list[str]) -> list[Table]:
    found = repair_tables.find(copy, names)
    if unknown := set(names) - {each.name for each in found}:
        raise OperatorError(
            f"The copy has no table core.{min(unknown)}. Check its name, and that the copy's "
            "moment is before the mistake."
        )
    return found


def _refuse_unfit(live: psycopg.Connection, tables: list[Table], columns: list[str]) -> None:
    if unknown := set(columns).difference(*(each.columns for each in tables)):
        raise OperatorError(f"core.{tables[0].name} has no column {min(unknown)}. Check --column.")
    for table in tables:
        if table.is_named and not table.key:
            raise OperatorError(f"core.{table.name} has no primary key to match rows by. {_WHOLE}")
        name = (table.partition_set or table.name).removeprefix("core.")
        if not exists(live, name):
            if table.partition_set:
                raise OperatorError(f"A repair cannot recreate all of core.{name}. {_WHOLE}")
        elif lost := set(table.columns) - set(_tables(live, [name])[0].columns):
            raise OperatorError(f"A repair cannot recreate the column {min(lost)}. {_WHOLE}")


def _repair(
    copy: psycopg.Connection,
    live: psycopg.Connection,
    tables: list[Table],
    columns: list[str],
    lost: dropped.Dropped,
    *,
    commits: bool,
) -> list[Outcome]:
    """Mend the unpartitioned tables first, because open alerts may be waiting for them."""
    manual = repair_tables.manual_changes(copy, live)
    if commits and (not exists(live, "decisions") or any(m[0] == "decisions" for m in manual)):
        carry_over.confirm_lost_decisions("Answer yes to repair without them.")
    damages = repair_tables.assess(tables, manual, columns, lost)
    outcomes = []
    if plain := [each for each in damages if not each.table.partition_set]:
        with step("Repairing" if commits else "Trying the repair"):
            outcomes = repair_tables.repair(copy, live, plain, lost, commits=commits)
        if commits:
            with carry_over.warnings_shown(live):
                resume = "select core.resume_alarms()"
                maintenance.with_lock_retries(
                    live, "Open alerts were skipped", lambda: live.execute(resume)
                )
            dropped.recreate_own(lost)
    for damage in damages:
        if damage.table.partition_set:
            outcomes += PeriodRepair(copy, live, damage, commits).run()
    if commits and any(each.name.startswith(_PUBLISHED_FROM) for each in tables):
        live.execute("select core.publish_crimes()")
    return outcomes


def _other_damage(
    copy: psycopg.Connection, live: psycopg.Connection, tables: list[Table]
) -> list[str]:
    times = [changed_at for *_, changed_at in repair_tables.manual_changes(copy, live)]
    damaged = unrepaired.tables(live, min(times)) if times else []
    return sorted(set(damaged) - {each.name for each in tables})


def _show(outcomes: list[Outcome], missing: list[str], others: list[str], *, is_done: bool) -> None:
    """Print the counts and the verdict. Exit with 1 if a row or an object has not come back."""
    rows = [
        {
            "table": each.name,
            "recreated": each.recreated,
            "brought back": each.brought_back,
            "corrected": each.corrected,
            "refused": each.refusals.total(),
            "columns": each.columns,
        }
        for each in outcomes
    ]
    if rows:
        console.show(rows, as_json=False)
    for each in outcomes:
        if each.remark:
            typer.echo(f"core.{each.name} {each.remark}.")
        for text, count in sorted(each.refusals.items()):
            typer.echo(f"Refused {count:,} {'row' if count == 1 else 'rows'} of {text}.")
    for name in missing:
        typer.echo(f"Not recreated: {name}. Create it again as the copy has it.")
    if any(each.recreated for each in outcomes):
        typer.echo(
            "Apart from people's decisions, rows that were written between the copy's moment and "
            "the drop come back only from a later copy."
        )
    if others:
        typer.echo(f"Also changed by hand since the moment, and not repaired: {', '.join(others)}.")
    has_changed = any(each.has_changed for each in outcomes)
    if has_changed and not is_done:
        typer.echo("Nothing was changed. Add --yes to repair.")
    if missing or any(each.refusals for each in outcomes):
        typer.echo(
            f"The repair {'is' if is_done else 'would be'} incomplete. Keep the copy, and see "
            f"{carry_over.REFUSED_ROWS}."
        )
        raise typer.Exit(1)
    if not has_changed:
        typer.echo(
            "There is nothing to repair. Check that the copy's moment is before the mistake, or "
            "name an overwritten column with --column."
        )
    elif is_done and others:
        typer.echo("Repaired. Keep the copy until you have looked at those other tables.")
    elif is_done:
        typer.echo(f"Repaired. In two minutes, run `saferoute check`, and then `{beside.DISCARD}`.")
