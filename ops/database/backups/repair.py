"""`saferoute repair`: mend tables of the live database from a copy of an earlier moment."""

from dataclasses import dataclass
from typing import Annotated, Any

import psycopg
import typer
from psycopg import sql
from psycopg.conninfo import make_conninfo
from tenacity import retry, retry_if_exception_type, stop_after_attempt, wait_random

from common.settings import settings
from common.settings.addresses import host_and_port
from ops.database.backups import beside, carry_over, dropped
from ops.shared import console, upkeep
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_WHOLE = "Restore the whole database instead: see docs/how-to/back-up-and-restore.md."
# A deletion cascades to the tables that refer to its table, so those are repaired after it.
_TABLES = """
with recursive tree (relation, depth) as (
    select oid, 0 from pg_class
    where relnamespace = 'core'::regnamespace and relkind in ('r', 'p') and relname = any(%s)
    union
    select conrelid, depth + 1 from tree inner join pg_constraint on confrelid = relation
    where confdeltype = 'c' and conrelid <> relation and conparentid = 0
)
select relname as name, oid, relkind = 'p' or relispartition as is_partitioned,
    exists (select from core.same_key(oid, 'p')) as has_key,
    exists (
        select from core.carried_tables where table_name = relname and recorded ~ '^(all|insert)'
    ) as is_recorded,
    array(
        select attname::text from pg_attribute
        where attrelid = oid and attnum > 0 and not attisdropped and attgenerated = ''
    ) as columns
from tree inner join pg_class on oid = relation
group by oid order by max(depth), oid
"""
_MANUAL = "select table_name, column_name, changed_at from core.manual_changes"
_NOTE = "insert into core.manual_changes (table_name, operation) values (%s, 'repair')"
_VERSION = "select digest from core.installed_files"
_ERASED = """
select erasure_id, user_digest from core.erasures
union select (row_key ->> 'erasure_id')::uuid, fields #>> '{user_digest,1}' from core.decisions
where table_name = 'erasures' and action = 'add'
"""
# These tables name a table by its OID, which changes when it is created again.
_REGISTER = """
with erased as (update core.user_data set relation = %(new)s::regclass where relation = %(old)s)
update core.retentions
set relations = array_replace(relations, %(old)s::oid::regclass, %(new)s::regclass)
"""
_BUSY = (
    psycopg.errors.SerializationFailure,
    psycopg.errors.LockNotAvailable,
    psycopg.errors.DeadlockDetected,
)


@dataclass(frozen=True)
class Table:
    """A table of schema core, as the copy has it."""

    name: str
    oid: int
    is_partitioned: bool
    has_key: bool
    is_recorded: bool
    columns: list[str]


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

    It recreates a dropped table with all that depended on it, brings back deleted rows, and
    corrects overwritten columns. It deletes no row. What people have erased, withdrawn, removed or
    changed since the copy's moment stays so.
    """
    names = [name.lower().removeprefix("core.") for name in tables]
    earlier = _providers_copy(source) if source else beside.running().conninfo
    try:
        with psycopg.connect(earlier, autocommit=True) as copy, upkeep.exclusive() as live:
            gone = dropped.Dropped()
            if not all(_exists(live, each.name) for each in _tables(copy, names)):
                with step("Finding what was dropped"):
                    gone = dropped.find(earlier, settings().owner_conninfo)
            found = _tables(copy, [*names, *gone.tables])
            _refuse_unfit(copy, live, found, column or [])
            manual = _later(copy, live, "manual_changes", _MANUAL)
            if yes and (not _exists(live, "decisions") or any(m[0] == "decisions" for m in manual)):
                carry_over.confirm_lost_decisions("Answer yes to repair without them.")
            columns = {t.name: column or [m[1] for m in manual if m[0] == t.name] for t in found}
            with step("Repairing" if yes else "Trying the repair"):
                rows = _repair(copy, live, found, columns, gone, commits=yes)
            _show(found, rows, is_done=yes)
            if yes:
                with carry_over.warnings_shown(live):
                    resume = "select core.resume_alarms()"
                    upkeep.patiently(live, "Open alerts were skipped", lambda: live.execute(resume))
    except KeyboardInterrupt:
        raise OperatorError("The repair was interrupted. Run it again.") from None
    except psycopg.Error as error:
        reason = str(error).partition("\n")[0]
        advice = "Run it again." if isinstance(error, _BUSY) else "See `saferoute check`."
        raise OperatorError(f"The repair did not finish: {reason}. {advice}") from error


def _providers_copy(address: str) -> str:
    try:
        host, port = host_and_port(address)
    except ValueError as error:
        raise OperatorError("--from takes HOST:PORT, such as copy.example:5432.") from error
    owner = settings().owner_conninfo
    return make_conninfo(owner, host=host, port=port, target_session_attrs="any")


def _exists(connection: psycopg.Connection, table: str) -> bool:
    query = "select to_regclass('core.' || quote_ident(%s))"
    return connection.execute(query, [table]).fetchone() != (None,)


def _later(
    copy: psycopg.Connection, live: psycopg.Connection, table: str, query: str
) -> set[tuple[Any, ...]]:
    """Return the rows of a query that only the live database has."""
    return set(live.execute(query)) - set(copy.execute(query)) if _exists(live, table) else set()


def _tables(copy: psycopg.Connection, names: list[str]) -> list[Table]:
    if not _exists(copy, "carried_tables"):
        raise OperatorError(f"The copy is from before an upgrade. {_WHOLE}")
    found = [Table(**row) for row in upkeep.rows(copy, _TABLES, [names])]
    if unknown := set(names) - {each.name for each in found}:
        raise OperatorError(
            f"The copy has no table core.{min(unknown)}. Check its name, and that the copy's "
            "moment is before the mistake."
        )
    return found


def _refuse_unfit(
    copy: psycopg.Connection, live: psycopg.Connection, tables: list[Table], columns: list[str]
) -> None:
    if _later(copy, live, "installed_files", _VERSION):
        raise OperatorError(f"The copy is from before an upgrade. {_WHOLE}")
    if unknown := set(columns).difference(*(each.columns for each in tables)):
        raise OperatorError(f"core.{tables[0].name} has no column {min(unknown)}. Check --column.")
    for table in tables:
        if not table.has_key:
            raise OperatorError(f"core.{table.name} has no primary key to match rows by. {_WHOLE}")
        if not _exists(live, table.name):
            if table.is_partitioned:
                raise OperatorError(f"A repair cannot recreate partitions. {_WHOLE}")
        elif lost := set(table.columns) - set(_tables(live, [table.name])[0].columns):
            raise OperatorError(f"A repair cannot recreate the column {min(lost)}. {_WHOLE}")


@retry(
    retry=retry_if_exception_type(_BUSY),
    stop=stop_after_attempt(10),
    wait=wait_random(0.1, 0.5),
    reraise=True,
)
def _repair(
    copy: psycopg.Connection,
    live: psycopg.Connection,
    tables: list[Table],
    columns: dict[str, list[str]],
    gone: dropped.Dropped,
    *,
    commits: bool,
) -> list[dict[str, Any]]:
    """Repair all tables in one transaction, and return a row of counts for each."""
    rows = []
    with live.transaction(force_rollback=not commits):
        # One snapshot keeps the repair from overwriting a decision that is made meanwhile. The
        # short timeout makes the repair give way, and never a call.
        live.execute("set transaction isolation level repeatable read")
        live.execute("set local lock_timeout = 200")
        live.execute(gone.before_rows)
        done = set(copy.execute("select erasure_id from core.erasures where digest is not null"))
        erased = [digest for key, digest in live.execute(_ERASED) if (key,) not in done]
        (decisions,) = _tables(copy, ["decisions"])
        _fetch(copy, live, decisions, "known", sql.SQL("table_name = any({})").format([*columns]))
        for table in tables:
            _fetch(copy, live, table, "earlier", sql.SQL("true"))
            name = sql.Identifier("core", table.name).as_string(live)
            wrong = [each for each in table.columns if each in columns[table.name]]
            query = "select * from core.repair_table(%s, 'earlier', 'known', %s, %s)"
            (counts,) = upkeep.rows(live, query, [name, erased, wrong])
            live.execute("drop table pg_temp.earlier")
            if is_new := table.name in gone.tables:
                _register(live, table, name)
            if is_new or counts["brought_back"] or counts["corrected"]:
                live.execute(_NOTE, [table.name])
            rows.append({"table": table.name, "recreated": is_new, **counts, "columns": wrong})
        live.execute(gone.after_rows)
    return rows


def _fetch(
    copy: psycopg.Connection, live: psycopg.Connection, table: Table, to: str, where: sql.Composable
) -> None:
    """Load a table's rows from the copy into a temporary table."""
    names = {
        "table": sql.Identifier("core", table.name),
        "to": sql.Identifier(to),
        "columns": sql.SQL(", ").join(map(sql.Identifier, table.columns)),
        "where": where,
    }
    create, read, write, analyze = (
        sql.SQL(text).format(**names)
        for text in (
            "create temporary table {to} (like {table} including all) on commit drop",
            "copy (select {columns} from {table} where {where}) to stdout",
            "copy {to} ({columns}) from stdin",
            "analyze {to}",
        )
    )
    live.execute(create)
    with copy.cursor().copy(read) as source, live.cursor().copy(write) as target:
        for block in source:
            target.write(block)
    live.execute(analyze)


def _register(live: psycopg.Connection, table: Table, name: str) -> None:
    """Have a recreated table erased and expired again, and advance its sequences."""
    live.execute(_REGISTER, {"old": table.oid, "new": name})
    for column in table.columns:
        ((sequence,),) = live.execute("select pg_get_serial_sequence(%s, %s)", [name, column])
        if sequence:
            advance = sql.SQL("select setval(%s, max({})) from {}")
            live.execute(advance.format(sql.Identifier(column), sql.SQL(name)), [sequence])


def _show(tables: list[Table], rows: list[dict[str, Any]], *, is_done: bool) -> None:
    problems = [row.pop("problem") for row in rows]
    console.show([{k.replace("_", " "): v for k, v in row.items()} for row in rows], as_json=False)
    for table, row, problem in zip(tables, rows, problems, strict=True):
        if problem:
            typer.echo(f"core.{table.name} refused rows: {problem}.")
        if not table.is_recorded and row["brought_back"] + row["corrected"]:
            typer.echo(f"These rows of core.{table.name} are as they were at the copy's moment.")
    if not any(row["recreated"] or row["brought_back"] or row["corrected"] for row in rows):
        typer.echo(
            "There is nothing to repair. Check that the copy's moment is before the mistake, or "
            "name an overwritten column with --column."
        )
    elif is_done:
        typer.echo(f"Repaired. In two minutes, run `saferoute check`, and then `{beside.DISCARD}`.")
    else:
        typer.echo("Nothing was changed. Add --yes to repair.")
