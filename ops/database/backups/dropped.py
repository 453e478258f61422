"""Find the objects that a copy has and the live database lacks, with pg_dump and pg_restore."""

import os
import re
import tempfile
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

import psycopg
import typer
from psycopg import sql
from psycopg.conninfo import conninfo_to_dict, make_conninfo

from common.settings import settings
from ops.database.partitions import client_programs
from ops.database.schema.drift import SCHEMAS
from ops.servers import programs
from ops.shared import maintenance
from ops.shared.errors import OperatorError

_ENTRY = re.compile(r"^\d+; \d+ \d+ (.*)$", re.MULTILINE)
_NEEDS_ROWS = re.compile(r"FK CONSTRAINT |TRIGGER |COMMENT \w+ (CONSTRAINT|TRIGGER) ")
_OBJECT = re.compile(r"(?:[A-Z]+ )+(\S+) ([^ (.]+)")
_ABOUT = re.compile(r"(?:ACL|COMMENT) (\S+) (?:[A-Z]+ )+([^ (.]+)")
_SESSION = re.compile(r"^(\\(un)?restrict |SET \w+_timeout ).*$", re.MULTILINE)
_OUR_ROLES = "select rolname::text from pg_roles where pg_has_role(oid, 'member')"
# A view depends on a table through its rule.
_DEPENDENTS = r"""
with recursive tree (class, object) as (
    select tableoid, oid from pg_class
    where relnamespace = 'core'::regnamespace and relname = any(%s)
    union
    select case when r.oid is null then classid else 'pg_class'::regclass::oid end,
        coalesce(ev_class, objid)
    from tree inner join pg_depend on (refclassid, refobjid) = (class, object) and objsubid = 0
    left join pg_rewrite as r on (r.tableoid, r.oid, rulename) = (classid, objid, '_RETURN')
)
select object, schema, type || ' ' || identity from tree, pg_identify_object(class, object, 0)
where type <> 'type' and identity !~ 'RI_ConstraintTrigger|pg_toast|pg_temp|_p\d{4}_'
"""


@dataclass(frozen=True)
class Dropped:
    """The missing tables of schema core, and the SQL that recreates all missing objects."""

    tables: tuple[str, ...] = ()
    before_rows: str = ""
    after_rows: str = ""
    own: str = ""
    """The DBA's own objects, which only the administrator can create."""


def find(copy: str, live: str) -> Dropped:
    """Compare the schemas behind the owner's two connection strings. Partitions are left out."""
    with tempfile.TemporaryDirectory() as folder, psycopg.connect(copy) as connection:
        archive, listing = Path(folder, "schema"), Path(folder, "list")
        logins = _as_admin(copy, live)
        copy, live = logins or (copy, live)

        def compare(schemas: Iterable[str]) -> dict[str, str]:
            present = _entries(live, archive, schemas)
            return {k: v for k, v in _entries(copy, archive, schemas).items() if k not in present}

        def script(lines: Iterable[str]) -> str:
            listing.write_text("\n".join(lines))
            text = _run("pg_restore", f"--use-list={listing}", "--file=-", archive)
            # The script empties the search path and turns row security off.
            return f"{_SESSION.sub('', text)}\nreset search_path; reset row_security;"

        missing = compare(SCHEMAS)
        roles = tuple(f" {role}" for (role,) in connection.execute(_OUR_ROLES))
        ours = {k: v for k, v in missing.items() if k.endswith(roles)}
        tables = tuple(name.split()[2] for name in ours if name.startswith("TABLE core "))
        before = script(v for k, v in ours.items() if not _NEEDS_ROWS.match(k))
        after = script(v for k, v in ours.items() if _NEEDS_ROWS.match(k))
        if not logins:
            return Dropped(tables, before, after)
        dependents = connection.execute(_DEPENDENTS, [list(tables)]).fetchall()
        if others := {schema for _, schema, _ in dependents} - {None, *SCHEMAS}:
            missing = compare([*SCHEMAS, *others])
        rest = {k: v for k, v in missing.items() if k not in ours}
        own = _lines_of({oid for oid, _, _ in dependents}, rest)
        return Dropped(tables, before, after, script(own) if own else "")


def recreate_own(lost: Dropped) -> None:
    """Recreate the DBA's objects. A failure is only printed, because the tables are mended."""
    if not lost.own:
        return
    try:
        with psycopg.connect(settings().admin_conninfo, autocommit=True) as admin:
            maintenance.with_lock_retries(
                admin, "They were skipped", lambda: admin.execute(lost.own)
            )
    except (OperatorError, psycopg.Error) as error:
        typer.echo(f"Could not recreate your own objects: {maintenance.explain(error)}.", err=True)


def still_missing(copy: psycopg.Connection, live: psycopg.Connection, lost: Dropped) -> list[str]:
    """Name the objects of any schema that went with the dropped tables and have not come back."""
    earlier, present = (
        {name for _, _, name in each.execute(_DEPENDENTS, [list(lost.tables)])}
        for each in (copy, live)
    )
    return sorted(earlier - present)


def _as_admin(*servers: str) -> list[str]:
    """Return the administrator's connection strings, or none if a server rejects that login."""
    login = conninfo_to_dict(settings().admin_conninfo)
    user, password = login["user"], login.get("password", "")
    found = [make_conninfo(each, user=user, password=password) for each in servers]
    try:
        for each in found:
            psycopg.connect(each).close()
    except psycopg.OperationalError:
        return []
    return found


def _lines_of(oids: set[int], entries: dict[str, str]) -> list[str]:
    """Return the lines of these objects, and of their grants and comments, which have no OID."""
    chosen = {k for k, line in entries.items() if int(line.split()[2]) in oids}
    names = {found.groups() for k in chosen if (found := _OBJECT.match(k))}
    return [
        line
        for k, line in entries.items()
        if k in chosen or ((found := _ABOUT.match(k.replace('"', ""))) and found.groups() in names)
    ]


def _entries(conninfo: str, archive: Path, schemas: Iterable[str]) -> dict[str, str]:
    """Dump a schema, and map each object's description to its line in the table of contents."""
    parts = conninfo_to_dict(conninfo)
    password = str(parts.pop("password", ""))
    _run(
        *("pg_dump", "--schema-only", "--format=custom", "--lock-wait-timeout=5s"),
        *(f"--schema={sql.Identifier(each).as_string()}" for each in schemas),
        "--exclude-table=core.*_p[0-9]{4}_*",
        *(f"--file={archive}", make_conninfo("", **parts)),
        PGPASSWORD=password,
    )
    return {found[1]: found[0] for found in _ENTRY.finditer(_run("pg_restore", "-l", archive))}


def _run(program: str, *arguments: str | Path, **variables: str) -> str:
    command = [client_programs.newest().folder / program, *arguments]
    return programs.run(command, f"{program} failed", env=os.environ | variables)
