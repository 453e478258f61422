"""Records the installed schema in `core.installed_objects`, and compares the database with it.

After the first record, a migration updates only the objects that it changed itself. Recording the
whole schema again would hide the damage that was done in between.
"""

import json
import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import NamedTuple

import psycopg

from ops.database.schema.statements import all_made

SCHEMAS = ("api", "auth", "live", "tasks", "routing", "tiles", "core", "analytics", "ops")
_SHOWN = 12
_UNFINISHED = "an unrecorded migration"
"""The name of a row that says how the schema differed from its record when a migration began."""
_GENERATED_NAME = re.compile(r"constraint \w+_(pkey|key|fkey|check|excl)\d* ")
# These settings affect how PostgreSQL prints a definition.
_SETTINGS = """
set local search_path = pg_catalog, public; set local quote_all_identifiers = off;
set local timezone = 'UTC'; set local datestyle = iso; set local intervalstyle = postgres;
set local extra_float_digits = 1; set local bytea_output = hex; set local jit = off
"""
# Definitions are pretty-printed, because a dump and restore changes redundant parentheses. A
# column's type, default and NOT NULL are separate objects, so that a migration of one of them does
# not hide damage to another.
_OBJECTS = """
with schemas as (select oid from pg_namespace where nspname = any(%s)),
relations as (
    select *, oid::regclass::text as name,
        case relkind when 'v' then 'view ' else 'table ' end || oid::regclass as label
    from pg_class
    where relnamespace in (table schemas) and relkind in ('r', 'p', 'v') and not relispartition
), tables as (select * from relations where relkind in ('r', 'p')),
columns as (
    select attrelid, attnum, atttypid, atttypmod, attidentity, attgenerated, attnotnull, label,
        name || '.' || attname as name
    from tables inner join pg_attribute on attrelid = oid and attnum > 0 and not attisdropped
), objects (name, parent, definition, varies_by_version, is_enabled) as (
    select label, null, concat(relkind, relpersistence), false, true from tables
    union all
    select 'row security of ' || name, label, '', false, true from tables where relrowsecurity
    union all
    select 'column ' || name, label,
        concat(format_type(atttypid, atttypmod), attidentity, attgenerated), false, true
    from columns
    union all
    select 'not null on ' || name, 'column ' || name, '', false, true from columns where attnotnull
    union all
    select 'default of ' || name, 'column ' || name, pg_get_expr(adbin, adrelid, true), true, true
    from columns inner join pg_attrdef on (adrelid, adnum) = (attrelid, attnum)
    union all
    select 'constraint ' || conname || ' on ' || name, label, pg_get_constraintdef(c.oid, true),
        true, c.oid not in (select tgconstraint from pg_trigger where tgenabled in ('D', 'R'))
    from tables as t inner join pg_constraint as c on conrelid = t.oid
    where conparentid = 0 and contype not in ('n', 't')
    union all
    select 'index ' || i.relname, label, pg_get_indexdef(i.oid, 0, true), true, indisvalid
    from tables as t inner join pg_index on indrelid = t.oid
    inner join pg_class as i on i.oid = indexrelid
    where i.oid not in (select conindid from pg_constraint where contype <> 'f')
    union all
    select 'trigger ' || tgname || ' on ' || name, label, pg_get_triggerdef(g.oid, true), true,
        tgenabled in ('O', 'A')
    from relations as r inner join pg_trigger as g on tgrelid = r.oid and not tgisinternal
    union all
    select 'policy ' || polname || ' on ' || name, label, row(
        polcmd, polpermissive, array(select unnest(polroles)::regrole::text collate "C" order by 1),
        pg_get_expr(polqual, polrelid, true), pg_get_expr(polwithcheck, polrelid, true)
    )::text, true, true
    from tables as t inner join pg_policy on polrelid = t.oid
    union all
    select label, null, concat(pg_get_viewdef(oid, true), reloptions), true, true
    from relations where relkind = 'v'
    union all
    select concat(
        case prokind when 'p' then 'procedure ' else 'function ' end,
        pronamespace::regnamespace, '.', proname
    ), null, concat(prosrc, row(
        pg_get_function_arguments(oid), pg_get_function_result(oid), provolatile, proisstrict,
        prosecdef, proconfig
    )), false, true
    from pg_proc where pronamespace in (table schemas)
)
select name, min(parent),
    array_agg(encode(sha256(convert_to(definition, 'UTF8')), 'hex') order by definition),
    min(current_setting('server_version_num')::int / 10000) filter (where varies_by_version),
    bool_and(is_enabled)
from objects group by name
"""


class _Object(NamedTuple):
    parent: str | None
    digests: list[str]
    major: int | None
    is_enabled: bool = True


Objects = dict[str, _Object]
"""The schema's objects, by name."""


def differences(connection: psycopg.Connection) -> list[str]:
    """Return a phrase for each installed object that is missing, altered or disabled.

    Tables come first. The parts of a missing table or column are not listed.
    """
    recorded, present = _recorded(connection), _present(connection)
    if not recorded:
        name = "table core.installed_objects"
        return [f"{name} is {'empty' if name in present else 'missing'}"]
    found = []
    for name, wanted in recorded.items():
        if (actual := present.get(name)) is None:
            if wanted.parent is None or wanted.parent in present:
                found.append(f"{name} is missing")
        elif not actual.is_enabled:
            found.append(f"{name} is {'invalid' if name.startswith('index ') else 'disabled'}")
        elif actual.major == wanted.major and not set(wanted.digests) <= set(actual.digests):
            found.append(f"{name} is altered")
    return sorted(found, key=lambda text: (not text.startswith("table "), text))


def missing_tables(connection: psycopg.Connection) -> list[str]:
    """Return a phrase for each installed table that is missing. This waits for no table's lock."""
    if not has_record(connection):
        return []
    query = (
        "select name from core.installed_objects where name ^@ 'table '"
        " except select format('table %s.%s', schemaname, tablename) from pg_tables order by 1"
    )
    return [f"{name} is missing" for (name,) in connection.execute(query)]


def summary(found: Sequence[str]) -> str:
    """Return the first differences and their remedy, in one line."""
    more = f", and {len(found) - _SHOWN:,} more" if found[_SHOWN:] else ""
    return f"{', '.join(found[:_SHOWN])}{more}. See docs/how-to/back-up-and-restore.md"


def has_record(connection: psycopg.Connection) -> bool:
    """Return whether the schema has been recorded, which earlier releases did not do."""
    query = "select from core.installed_objects limit 1"
    return _has_table(connection) and bool(connection.execute(query).rowcount)


def ensure_record(connection: psycopg.Connection, scripts: Iterable[str]) -> None:
    """Make the first record, or renew the definitions that another major version has printed.

    `scripts` are the files of `sql/`. The first record has only what they name, even if it is
    missing, because an older database may have a DBA's additions, detached partitions or damage.
    """
    if recorded := _recorded(connection):
        current = (None, connection.info.server_version // 10000)
        if old := {name for name, each in recorded.items() if each.major not in current}:
            present = _present(connection)
            _write(connection, old & present.keys(), present)
    elif _has_table(connection):
        texts, present = list(scripts), _present(connection)
        words = set(re.findall(r"\w+", " ".join(texts)))
        ours = {
            f"{kind} {name}": _Object(None, [], None)
            for text in texts
            for kind, name in all_made(text)
            if kind in ("table", "view", "function", "procedure", "index", "trigger", "policy")
        }
        # The order puts a column before its default and its NOT NULL.
        for name, each in sorted(present.items()):
            own_name = name.split()[1].rpartition(".")[2]
            is_named = own_name in words or _GENERATED_NAME.match(name)
            if name in ours or (each.parent in ours and is_named):
                ours[name] = each
        _write(connection, ours, ours)


def begin_recording(connection: psycopg.Connection, present: Objects | None) -> None:
    """Store the state with which `finish_recording` compares the schema after a migration.

    The record is not written in the migration's transaction, because calls would wait for that.
    `present` is the result of a `finish_recording` that has just run, which saves reading it again.
    """
    if recorded := _recorded(connection):
        present = present or _present(connection)
        odd = {n: present.get(n) for n in recorded | present if recorded.get(n) != present.get(n)}
        row = _Object(None, [json.dumps(odd)], None)
        _write(connection, [_UNFINISHED], {_UNFINISHED: row})


def finish_recording(
    connection: psycopg.Connection, replaced: Collection[str] = ()
) -> Objects | None:
    """Record what has changed since `begin_recording`, also in a run that was killed.

    `replaced` names the objects that the migration has defined in full or dropped. They are
    recorded even if nothing changed, because a DBA may have made the same change before.
    Return the present objects, or None if there was nothing to finish.
    """
    query = "select digests[1]::json from core.installed_objects where name = %s"
    if not _has_table(connection) or not (
        row := connection.execute(query, [_UNFINISHED]).fetchone()
    ):
        return None
    recorded, after = _recorded(connection), _present(connection)
    before = {name: each for name, each in recorded.items() if name not in row[0]}
    before |= {name: _Object(*each) for name, each in row[0].items() if each}
    changed = {name for name in recorded if before.get(name) != after.get(name)}
    # An index that an interrupted migration left invalid counts as new.
    new = {name for name, each in after.items() if each.is_enabled} - {
        name for name, each in before.items() if each.is_enabled
    }
    _write(connection, {*changed, *new, *replaced, _UNFINISHED}, after)
    return after


def _has_table(connection: psycopg.Connection) -> bool:
    return connection.execute("select to_regclass('core.installed_objects')").fetchone() != (None,)


def _recorded(connection: psycopg.Connection) -> Objects:
    if not _has_table(connection):
        return {}
    rows = connection.execute("select name, parent, digests, major from core.installed_objects")
    return {name: _Object(*rest) for name, *rest in rows.fetchall() if name != _UNFINISHED}


def _present(connection: psycopg.Connection) -> Objects:
    # The rollback restores the settings, and releases the shared locks that printing takes.
    with connection.transaction(force_rollback=True):
        connection.execute(_SETTINGS)
        rows = connection.execute(_OBJECTS, [list(SCHEMAS)]).fetchall()
    return {name: _Object(*rest) for name, *rest in rows}


def _write(
    connection: psycopg.Connection, names: Collection[str], objects: Mapping[str, _Object]
) -> None:
    """Replace the records of `names`. Those that `objects` lacks are deleted."""
    with connection.transaction(), connection.cursor() as cursor:
        cursor.execute("delete from core.installed_objects where name = any(%s)", [list(names)])
        with cursor.copy(
            "copy core.installed_objects (name, parent, digests, major) from stdin"
        ) as copy:
            for name in sorted(objects.keys() & names):
                copy.write_row((name, *objects[name][:3]))
