"""Mend unpartitioned tables from a copy of an earlier moment, in one transaction."""

from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, field
from itertools import islice
from typing import Any

import psycopg
from psycopg import sql
from tenacity import retry, retry_if_exception_type, stop_after_attempt, wait_random

from ops.database.backups.dropped import Dropped
from ops.shared import maintenance

# A deletion cascades to the tables that refer to its table, so those are repaired after it.
_TABLES = """
with recursive tree (relation, depth) as (
    select oid, 0 from pg_class
    where relnamespace = 'core'::regnamespace and relkind in ('r', 'p') and relname = any(%s)
    union
    select conrelid, depth + 1 from tree inner join pg_constraint on confrelid = relation
    where confdeltype = 'c' and conrelid <> relation and conparentid = 0
        and connamespace = 'core'::regnamespace
)
select relname as name, oid, min(depth) = 0 as is_named,
    (
        select core.qualified_name(parent) from core.partition_sets
        where parent = pg_partition_root(oid)
    ) as partition_set,
    (
        select pg_get_constraintdef(k.oid) from pg_constraint as k
        where conrelid = pg_class.oid and contype = 'p'
    ) as key,
    count(table_name) > 0 as is_carried,
    bool_or('insert' = any(events)) is true as is_recorded,
    array(
        select attname::text from pg_attribute
        where attrelid = oid and attnum > 0 and not attisdropped and attgenerated = ''
    ) as columns
from tree inner join pg_class on oid = relation
left join core.carried_tables on table_name = relname
group by oid order by max(depth), oid
"""
_MANUAL = """select table_name, operation, column_name, has_keys, changed_at
from core.manual_changes where operation <> 'repair'"""
_NOTED = "select distinct noted_at from core.manual_rows"
_NEW_KEYS = """select from core.manual_rows
where table_name = %s and noted_at = any(%s) and operation = 'insert' limit 1"""
_REPAIR = "select * from core.repair_table(%s, 'earlier', 'known', %s, %s, %s, %s, %s)"
NOTE = "insert into core.manual_changes (table_name, operation) values (%s, 'repair')"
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
BUSY = (
    psycopg.errors.SerializationFailure,
    psycopg.errors.LockNotAvailable,
    psycopg.errors.DeadlockDetected,
)


@dataclass(frozen=True)
class Table:
    """A table of schema core, as the copy has it."""

    name: str
    oid: int
    is_named: bool
    partition_set: str | None
    key: str | None
    is_carried: bool
    is_recorded: bool
    columns: list[str]


@dataclass(frozen=True)
class Damage:
    """The columns to correct in a table, and how far to go beyond the rows in core.manual_rows."""

    table: Table
    columns: list[str]
    everywhere: list[str]
    """The columns whose damaged rows are unknown, so that all rows get the copy's values."""
    refills: bool
    """Whether the deleted rows are unknown, so that all missing rows come back."""
    is_noted: bool


@dataclass
class Outcome:
    """The counts of a repaired table or period. `refusals` counts rows by person and reason."""

    name: str
    columns: list[str]
    recreated: bool
    brought_back: int = 0
    corrected: int = 0
    refusals: Counter[str] = field(default_factory=Counter)
    remark: str = ""

    def add(self, brought_back: int, corrected: int, refusals: list[str]) -> None:
        """Count the result of `core.repair_table` or `core.repair_period`."""
        self.brought_back += brought_back
        self.corrected += corrected
        self.refusals.update(refusals)

    @property
    def has_changed(self) -> bool:
        """Whether anything was mended."""
        return bool(self.recreated or self.brought_back or self.corrected)


def find(connection: psycopg.Connection, names: list[str]) -> list[Table]:
    """Return these tables and those to which their deletions cascade, parents first."""
    return [Table(**row) for row in maintenance.rows(connection, _TABLES, [names])]


def exists(connection: psycopg.Connection, table: str) -> bool:
    """Return whether schema core has this table or view."""
    query = "select to_regclass('core.' || quote_ident(%s))"
    return connection.execute(query, [table]).fetchone() != (None,)


def later(
    copy: psycopg.Connection, live: psycopg.Connection, table: str, query: str
) -> set[tuple[Any, ...]]:
    """Return the rows of a query that only the live database has."""
    return set(live.execute(query)) - set(copy.execute(query)) if exists(live, table) else set()


def manual_changes(copy: psycopg.Connection, live: psycopg.Connection) -> set[tuple[Any, ...]]:
    """Return the table, operation, column, `has_keys` and time of each later manual change."""
    return later(copy, live, "manual_changes", _MANUAL)


def erased_since(copy: psycopg.Connection, live: psycopg.Connection) -> list[str]:
    """Return the digests of the people whose erasure the copy has not finished."""
    done = set(copy.execute("select erasure_id from core.erasures where digest is not null"))
    return [digest for key, digest in live.execute(_ERASED) if (key,) not in done]


def assess(
    tables: list[Table], manual: Collection[tuple[Any, ...]], requested: list[str], lost: Dropped
) -> list[Damage]:
    """Decide what to mend in each table. `requested` has the columns that the operator named."""
    # Without any trace, the statement may have run with triggers off.
    has_trace = bool(lost.tables or {m[0] for m in manual} & {table.name for table in tables})
    of_named = {column for table in tables if table.is_named for column in table.columns}
    found = []
    for table in tables:
        own = [m[1:4] for m in manual if m[0] == table.name]
        noted = {column for operation, column, _ in own if operation == "update"}
        keyless = {operation for operation, _, has_keys in own if not has_keys}
        wanted = requested or (table.columns if table.partition_set and noted else noted)
        columns = [each for each in table.columns if each in wanted]
        # The copy's values would rewind other people's walks and alerts.
        is_exact = table.is_carried and has_trace
        if is_exact and not (table.is_recorded or table.partition_set or "update" in keyless):
            everywhere = []
        else:
            meant = [each for each in columns if table.is_named or each not in of_named]
            everywhere = [each for each in meant if each not in noted]
        refills = not is_exact or table.name in lost.tables or bool(keyless - {"update"})
        found.append(Damage(table, columns, everywhere, refills, is_noted=bool(own)))
    return found


@retry(
    retry=retry_if_exception_type(BUSY),
    stop=stop_after_attempt(10),
    wait=wait_random(0.1, 0.5),
    reraise=True,
)
def repair(
    copy: psycopg.Connection,
    live: psycopg.Connection,
    damages: list[Damage],
    lost: Dropped,
    *,
    commits: bool,
) -> list[Outcome]:
    """Recreate what is gone and mend the tables, in a transaction that gives way to calls."""
    with live.transaction(force_rollback=not commits):
        # One snapshot keeps the repair from overwriting a decision that is made meanwhile. The
        # short timeout makes the repair give way, and never a call.
        live.execute("set transaction isolation level repeatable read")
        live.execute("set local lock_timeout = 200")
        live.execute(lost.before_rows)
        outcomes = mend(copy, live, damages, lost.tables)
        live.execute(lost.after_rows)
    return outcomes


def mend(
    copy: psycopg.Connection,
    live: psycopg.Connection,
    damages: list[Damage],
    recreated: Collection[str],
) -> list[Outcome]:
    """Mend the rows of existing tables, in the caller's transaction."""
    erased = erased_since(copy, live)
    noted = [at for (at,) in later(copy, live, "manual_rows", _NOTED)]
    (decisions,) = find(copy, ["decisions"])
    names = [each.table.name for each in damages]
    _fetch(copy, live, decisions, "known", sql.SQL("table_name = any({})").format(names))
    outcomes: list[Outcome] = []
    for damage in damages:
        table, is_wide = damage.table, damage.everywhere or damage.refills
        outcomes.append(outcome := Outcome(table.name, damage.columns, table.name in recreated))
        if not table.key and any(each.brought_back for each in outcomes):
            outcome.remark = "has no primary key, so compare it with the copy yourself"
        if not (table.key and (is_wide or damage.is_noted)):
            continue
        _fetch(copy, live, table, "earlier", sql.SQL("true"))
        name = sql.Identifier("core", table.name).as_string(live)
        values = [name, erased, noted, damage.columns, damage.everywhere, damage.refills]
        outcome.add(**maintenance.rows(live, _REPAIR, values)[0])
        live.execute("drop table pg_temp.earlier")
        if outcome.recreated:
            _register(live, table, name)
        if outcome.has_changed and not outcome.refusals:
            live.execute(NOTE, [table.name])
        is_rewound = outcome.brought_back or (damage.everywhere and outcome.corrected)
        if outcome.brought_back and live.execute(_NEW_KEYS, [table.name, noted]).rowcount:
            outcome.remark = (
                "keeps the rows with overwritten keys too. Delete them: core.manual_rows lists "
                "each as an insert"
            )
        elif is_rewound and not table.is_recorded:
            outcome.remark = "has rows back as they were at the copy's moment"
            if "ended_at" in table.columns and not (outcome.recreated or damage.everywhere):
                outcome.remark += ", and open ones as they were deleted"
    return outcomes


def transfer(
    copy: psycopg.Connection,
    live: psycopg.Connection,
    columns: list[str],
    source: sql.Composable,
    to: str,
) -> None:
    """Stream the rows that follow `from` in a query on the copy into a scratch table."""
    names = sql.SQL(", ").join(map(sql.Identifier, columns))
    read = sql.SQL("copy (select {} from {}) to stdout").format(names, source)
    write = sql.SQL("copy {} ({}) from stdin").format(sql.Identifier(to), names)
    with copy.cursor().copy(read) as rows, live.cursor().copy(write) as target:
        lines = iter(rows)
        while block := b"".join(islice(lines, 1000)):
            target.write(block)


def _fetch(
    copy: psycopg.Connection, live: psycopg.Connection, table: Table, to: str, where: sql.Composable
) -> None:
    """Load a table's rows from the copy into a temporary table."""
    name = sql.Identifier("core", table.name)
    # Only the live table may refuse a row, so this one has no constraint but its key.
    create = sql.SQL(
        "create temporary table {} (like {} including all excluding constraints excluding indexes,"
        " {}) on commit drop"
    )
    live.execute(create.format(sql.Identifier(to), name, sql.SQL(table.key or "")))
    transfer(copy, live, table.columns, sql.SQL("{} where {}").format(name, where), to)
    live.execute(sql.SQL("analyze {}").format(sql.Identifier(to)))


def _register(live: psycopg.Connection, table: Table, name: str) -> None:
    """Have a recreated table erased and expired again, and advance its sequences."""
    live.execute(_REGISTER, {"old": table.oid, "new": name})
    for column in table.columns:
        ((sequence,),) = live.execute("select pg_get_serial_sequence(%s, %s)", [name, column])
        if sequence:
            advance = sql.SQL("select setval(%s, max({})) from {}")
            live.execute(advance.format(sql.Identifier(column), sql.SQL(name)), [sequence])
