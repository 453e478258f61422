"""Updates the objects that `sql/` defines, by rerunning the files that have changed.

Existing tables are changed only by migrations. `create or replace` cannot change a function's
arguments or result, or a view's columns. In those cases the old object is dropped first, and our
views, policies and triggers that depend on it are recreated. If an object that `sql/` does not
define depends on it, nothing is changed and the error names that object.
"""

import re
from collections.abc import Sequence

import psycopg

from ops.database.schema import sources
from ops.database.schema.drift import SCHEMAS
from ops.database.schema.sources import Source
from ops.database.schema.statements import Statement, is_column, made, parts, statements
from ops.shared.errors import OperatorError

EARLIER = "an earlier release"
"""The value of `core.installed_files.path` for objects whose source file is unknown, because the
release that installed them did not record its files.
"""
_RECORD_EXISTING_OBJECTS = """
insert into core.installed_files (path, digest, makes)
select %(path)s, '', array(
    select format('function %%s.%%s', pronamespace::regnamespace, proname) from pg_proc
    where pronamespace::regnamespace::text = any(%(schemas)s)
        and proowner::regrole::text like 'saferoute%%'
) || array(
    select format('view %%s.%%s', relnamespace::regnamespace, relname) from pg_class
    where relkind = 'v' and relnamespace::regnamespace::text = any(%(schemas)s)
        and relowner::regrole::text like 'saferoute%%'
)
"""
_FUNCTIONS = """
select format('%%s.%%s', pronamespace::regnamespace, proname), oid
from pg_proc where pronamespace::regnamespace::text = any(%s)
order by proowner::regrole::text like 'saferoute%%', oid desc
"""
_PUBLIC_FUNCTIONS = """
select oid::regprocedure::text from pg_proc
where format('function %%s.%%s', pronamespace::regnamespace, proname) = any(%s)
    and has_function_privilege('public', oid, 'execute')
"""
_COLUMNS = """
select attname from pg_attribute where attrelid = %s::regclass and attnum > 0 and not attisdropped
"""
# Lists the objects that DROP ... CASCADE would remove. In pg_depend, it is a view's rewrite rule
# that depends on other objects, not the view itself. The query therefore also follows the internal
# dependency (deptype 'i') from each rule to its view.
_DEPENDENTS = """
with recursive used_by (classid, objid) as (
    select %(classid)s::regclass::oid, %(objid)s::oid
    union
    select x.classid, x.objid
    from used_by as u
    cross join lateral (
        select d.classid, d.objid from pg_depend as d
        where d.refclassid = u.classid and d.refobjid = u.objid
        union all
        select d.refclassid, d.refobjid from pg_depend as d
        where d.classid = u.classid and d.objid = u.objid and d.deptype = 'i'
    ) as x
)
select
    u.classid::regclass::text,
    pg_describe_object(u.classid, u.objid, 0),
    case
        when c.relkind = 'v'
            then format('view %%s.%%s', c.relnamespace::regnamespace, c.relname)
        when p.oid is not null
            then format('function %%s.%%s', p.pronamespace::regnamespace, p.proname)
        when u.classid in ('pg_policy'::regclass, 'pg_trigger'::regclass)
            then (select type || ' ' || identity from pg_identify_object(u.classid, u.objid, 0))
    end
from used_by as u
left join pg_class as c on u.classid = 'pg_class'::regclass and c.oid = u.objid
left join pg_proc as p on u.classid = 'pg_proc'::regclass and p.oid = u.objid
where (u.classid, u.objid) <> (%(classid)s::regclass, %(objid)s::oid)
"""
_DROPPED = ("policy", "trigger", "view", "function", "procedure")
_INDEX = re.compile(r"^create index if not exists (\w+)[^;]*;", re.MULTILINE)
_ON_TABLE = re.compile(r"\bon (?:only )?(\w+)\.")
_PARTS = ("pg_rewrite", "pg_type")
_CANNOT_REPLACE = (
    psycopg.errors.InvalidFunctionDefinition,
    psycopg.errors.InvalidTableDefinition,
)


def begin_notes(connection: psycopg.Connection) -> None:
    """Create `core.installed_files` in a database that predates that table, and record the
    functions and views that the database already has.
    """
    found = next(each for each in sources.files() if each.name == "schema/040_migrations.sql")
    with connection.transaction():
        sources.prepare(connection)
        connection.execute("set local role saferoute_owner")
        connection.execute(found.text.encode())
        connection.execute(_RECORD_EXISTING_OBJECTS, {"path": EARLIER, "schemas": list(SCHEMAS)})


def outdated(connection: psycopg.Connection, found: Sequence[Source]) -> list[Source]:
    """Return the files that are new or have changed since they were installed.

    A file that has only been moved or renamed is recognised by its digest, and is not returned.
    """
    noted: dict[str, str] = dict(
        connection.execute("select path, digest from core.installed_files").fetchall()
    )
    moved = {noted[path] for path in noted.keys() - {source.name for source in found}}
    return [
        source
        for source in found
        if source.digest not in ({noted[source.name]} if source.name in noted else moved)
    ]


def obsolete(connection: psycopg.Connection, found: Sequence[Source]) -> list[str]:
    """Return the installed objects that none of the files in `found` creates any more.

    The installed objects are those recorded in `core.installed_files`.
    """
    return sorted(_recorded_objects(connection) - _created_objects(found))


def run(
    connection: psycopg.Connection,
    changed: Sequence[Source],
    every: Sequence[Source],
    deferred: set[str],
) -> None:
    """Rerun the files that have changed. The caller must have opened a transaction.

    The indexes in `deferred` are left to a migration, which builds them without blocking writers.
    """
    before: list[tuple[str, int]] = connection.execute(_FUNCTIONS, [list(SCHEMAS)]).fetchall()
    ours = _recorded_objects(connection) | _created_objects(every)
    found = changed
    # Make up to three passes. Dropping an object may cascade to other objects from `sql/`, which
    # the next pass recreates, and recreating them may require further drops. Such a pass locks
    # every table that has a policy or trigger.
    for _ in range(3):
        if not _run_all(connection, found, before, ours, deferred):
            break
        there = {name for name, _ in connection.execute(_FUNCTIONS, [list(SCHEMAS)]).fetchall()}
        found = [
            source for source in every if source.is_last or _has_missing_function(source, there)
        ]
    # The default privileges of saferoute_owner keep PUBLIC from executing our functions. They do
    # not cover a function that another role created first, and a DBA may have reset them.
    for (name,) in connection.execute(_PUBLIC_FUNCTIONS, [list(ours)]).fetchall():
        revoke = f"revoke all on function {name} from public"
        connection.execute(f"set local role saferoute_owner; {revoke}; reset role".encode())
    sources.note(connection, changed)


def drop(connection: psycopg.Connection, obsolete: Sequence[str]) -> None:
    """Drop the obsolete objects, and delete the records of files that no longer exist."""
    for kind in _DROPPED:
        names = [name for each, name in map(_kind_and_name, obsolete) if each == kind]
        # Drop all views in a single statement, because they may depend on each other, and do the
        # same for functions. DROP POLICY and DROP TRIGGER accept only one name at a time.
        several = kind not in ("policy", "trigger")
        for some in filter(None, [names] if several else [[name] for name in names]):
            connection.execute(f"drop {kind} if exists {', '.join(some)}".encode())
    connection.execute(
        "update core.installed_files set makes = array("
        "select x from unnest(makes) as x where x <> all(%(gone)s)) where makes && %(gone)s",
        {"gone": list(obsolete)},
    )
    # Record moved files under their new paths first, or the next migration would rerun them.
    found = sources.files()
    sources.note(connection, found)
    names = [source.name for source in found]
    connection.execute("delete from core.installed_files where path <> all(%s)", [names])


def _without(script: str, indexes: set[str]) -> str:
    """Return a script without the statements that create these indexes. Line numbers stay."""

    def blank(statement: re.Match[str]) -> str:
        return "\n" * statement[0].count("\n") if statement[1] in indexes else statement[0]

    return _INDEX.sub(blank, script)


def _has_missing_function(source: Source, functions: set[str]) -> bool:
    """Return whether one of the file's functions is missing from the database."""
    made = map(_kind_and_name, source.makes)
    return any(kind == "function" and name not in functions for kind, name in made)


def _run_all(
    connection: psycopg.Connection,
    found: Sequence[Source],
    before: list[tuple[str, int]],
    ours: set[str],
    deferred: set[str],
) -> bool:
    """Run the files. Return whether another pass is needed."""
    first = [_run(connection, source, ours, deferred) for source in found if not source.is_last]
    old = _drop_old_functions(connection, before, ours)
    last = [_run(connection, source, ours, deferred) for source in found if source.is_last]
    return any((*first, old, *last, _drop_old_functions(connection, before, ours)))


def _run(
    connection: psycopg.Connection, source: Source, ours: set[str], deferred: set[str]
) -> bool:
    """Run one file, and drop what it cannot replace. Return whether another pass is needed."""
    role = f"set local role {source.role}"
    script = _without(source.text, deferred)
    if source.has_tables:
        connection.execute(role.encode())
        _run_what_is_new(connection, source, script)
        connection.execute("reset role")
        return False
    # Send the file together with the savepoint and role commands in one round trip, because there
    # are hundreds of files. The commands are put on the file's first line, so that line numbers in
    # errors still match the file.
    text = Statement(1, f"savepoint file; {role}; {script}; reset role; release file")
    try:
        _execute(connection, source, text)
        return False
    except _CANNOT_REPLACE:
        connection.execute("rollback to file")
    needs_pass = False
    for kind, name in map(_kind_and_name, source.makes):
        if kind in ("function", "procedure", "view"):
            needs_pass |= _drop_old(connection, kind, name, ours)
    _execute(connection, source, text)
    return needs_pass


def _run_what_is_new(connection: psycopg.Connection, source: Source, script: str) -> None:
    """Run a file's statements, except those that create a table or index that already exists.

    Those statements are skipped because even `create ... if not exists` can wait for locks. Raise
    OperatorError if an existing table lacks a column that the file defines.
    """
    for statement in statements(script):
        kind, name = made(statement.text) or ("", "")
        if kind == "index":
            on = _ON_TABLE.search(statement.text)
            name = f"{on[1]}.{name}" if on else name
        if kind not in ("table", "index") or not _exists(connection, name):
            _execute(connection, source, statement)
        elif kind == "table":
            _refuse_missing_columns(connection, name, statement.text)


def _execute(connection: psycopg.Connection, source: Source, statement: Statement) -> None:
    try:
        connection.execute(statement.text.encode())
    except psycopg.Error as error:
        position = int(error.diag.statement_position or 1) - 1
        line = statement.line + statement.text.count("\n", 0, position)
        error.add_note(f"sql/{source.name} line {line}")
        raise


def _refuse_missing_columns(connection: psycopg.Connection, table: str, text: str) -> None:
    there = {name for (name,) in connection.execute(_COLUMNS, [table]).fetchall()}
    missing = [name for name in parts(text) if is_column(name) and name not in there]
    if missing:
        raise OperatorError(
            f"{table} has no column {missing[0]}, and no migration adds it: "
            "`make migration NAME=add_a_thing` writes one"
        )


def _drop_old_functions(
    connection: psycopg.Connection, before: list[tuple[str, int]], ours: set[str]
) -> bool:
    """Drop the old version of each function whose arguments changed.

    Return whether another pass is needed.

    If the arguments differ, `create or replace` adds an overload and keeps the old function.
    `before` has the name and OID of each function before the files were run. If a DBA has
    overloaded a name, ours comes last. Their overloads stay.
    """
    now = set(connection.execute(_FUNCTIONS, [list(SCHEMAS)]).fetchall())
    renewed = {name for name, _ in now.difference(before)}
    old = [oid for name, oid in dict(before).items() if name in renewed and (name, oid) in now]
    needs_pass = False
    for oid in old:
        row = connection.execute("select %s::regprocedure::text", [oid]).fetchone()
        assert row is not None
        needs_pass |= _drop_old(connection, "function", row[0], ours)
    return needs_pass


def _drop_old(connection: psycopg.Connection, kind: str, name: str, ours: set[str]) -> bool:
    """Drop a function or view, together with the objects from `sql/` that depend on it.

    Return whether another pass is needed, to restore those objects or the grants on a view.

    `ours` lists the objects from `sql/`. If any other object depends on the function or view, raise
    OperatorError and drop nothing. Policies and triggers in our schemas are assumed to come from
    `sql/`.
    """
    catalogue, find = (
        ("pg_class", "to_regclass")
        if kind == "view"
        else ("pg_proc", "to_regprocedure" if "(" in name else "to_regproc")
    )
    row = connection.execute(f"select {find}(%s)::oid".encode(), [name]).fetchone()
    if row is None or row[0] is None:
        return False
    found = connection.execute(_DEPENDENTS, {"classid": catalogue, "objid": row[0]}).fetchall()
    for users_catalogue, description, user in found:
        table = _ON_TABLE.search(user or "")
        if not (users_catalogue in _PARTS or user in ours or (table and table[1] in SCHEMAS)):
            raise OperatorError(
                f"the migration must replace {kind} {name}, but {description} uses it: drop that "
                "first, and create it again afterwards"
            )
    connection.execute(f"drop {kind} {name} cascade".encode())
    return kind == "view" or bool(found)


def _recorded_objects(connection: psycopg.Connection) -> set[str]:
    rows = connection.execute("select makes from core.installed_files").fetchall()
    return {each for (makes,) in rows for each in makes}


def _created_objects(found: Sequence[Source]) -> set[str]:
    return {each for source in found for each in source.makes}


def _exists(connection: psycopg.Connection, relation: str) -> bool:
    return connection.execute("select to_regclass(%s)", [relation]).fetchone() != (None,)


def _kind_and_name(made: str) -> tuple[str, str]:
    kind, _, name = made.partition(" ")
    return kind, name
