"""Compares the files of `sql/` with those that a database has, and drops what is obsolete."""

from collections.abc import Sequence

import psycopg

from ops.database.schema import locks, sources
from ops.database.schema.drift import SCHEMAS
from ops.database.schema.sources import Source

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
_DROPPED = ("policy", "trigger", "view", "function", "procedure")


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


def ours(connection: psycopg.Connection, found: Sequence[Source]) -> set[str]:
    """Return the objects that these files create, or that their earlier versions have created."""
    return _recorded_objects(connection) | _created_objects(found)


def drop(connection: psycopg.Connection, obsolete: Sequence[str]) -> None:
    """Drop the obsolete objects, and delete the records of files that no longer exist."""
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
    statements = drops(obsolete)
    if any(map(locks.is_blocking, statements)):
        locks.take(connection, statements)
    connection.execute("".join(statements).encode())


def drops(obsolete: Sequence[str]) -> list[str]:
    """Return the statements that drop the obsolete objects."""
    found = []
    for kind in _DROPPED:
        names = [name for each, name in map(_kind_and_name, obsolete) if each == kind]
        # Drop all views in a single statement, because they may depend on each other, and do the
        # same for functions. DROP POLICY and DROP TRIGGER accept only one name at a time.
        several = kind not in ("policy", "trigger")
        for some in filter(None, [names] if several else [[name] for name in names]):
            found.append(f"drop {kind} if exists {', '.join(some)};")
    return found


def _recorded_objects(connection: psycopg.Connection) -> set[str]:
    rows = connection.execute("select makes from core.installed_files").fetchall()
    return {each for (makes,) in rows for each in makes}


def _created_objects(found: Sequence[Source]) -> set[str]:
    return {each for source in found for each in source.makes}


def _kind_and_name(made: str) -> tuple[str, str]:
    kind, _, name = made.partition(" ")
    return kind, name
