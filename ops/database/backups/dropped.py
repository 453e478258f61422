"""Find the objects that a copy has and the live database lacks, with pg_dump and pg_restore."""

import os
import re
import tempfile
from dataclasses import dataclass
from pathlib import Path

from psycopg.conninfo import conninfo_to_dict, make_conninfo

from ops.database.partitions import client_programs
from ops.database.schema.drift import SCHEMAS
from ops.servers import programs

_ENTRY = re.compile(r"^\d+; \d+ \d+ (.*)$", re.MULTILINE)
_NEEDS_ROWS = re.compile(r"FK CONSTRAINT |TRIGGER |COMMENT \w+ (CONSTRAINT|TRIGGER) ")
_SESSION = re.compile(r"^(\\(un)?restrict |SET \w+_timeout ).*$", re.MULTILINE)


@dataclass(frozen=True)
class Dropped:
    """The missing tables of schema core, and the SQL that recreates all missing objects."""

    tables: tuple[str, ...] = ()
    before_rows: str = ""
    after_rows: str = ""


def find(copy: str, live: str) -> Dropped:
    """Compare the schemas behind two connection strings. Partitions are left out."""
    with tempfile.TemporaryDirectory() as folder:
        archive, listing = Path(folder, "schema"), Path(folder, "list")
        present = _entries(live, archive)
        missing = {k: v for k, v in _entries(copy, archive).items() if k not in present}

        def script(*, is_late: bool) -> str:
            lines = [v for k, v in missing.items() if bool(_NEEDS_ROWS.match(k)) == is_late]
            listing.write_text("\n".join(lines))
            text = _run("pg_restore", f"--use-list={listing}", "--file=-", archive)
            # The script empties the search path and turns row security off.
            return f"{_SESSION.sub('', text)}\nreset search_path; reset row_security;"

        tables = tuple(name.split()[2] for name in missing if name.startswith("TABLE core "))
        return Dropped(tables, script(is_late=False), script(is_late=True))


def _entries(conninfo: str, archive: Path) -> dict[str, str]:
    """Dump a schema, and map each object's description to its line in the table of contents."""
    parts = conninfo_to_dict(conninfo)
    password = str(parts.pop("password", ""))
    _run(
        *("pg_dump", "--schema-only", "--format=custom", "--lock-wait-timeout=5s"),
        *(f"--schema={'|'.join(SCHEMAS)}", "--exclude-table=core.*_p[0-9]{4}_*"),
        *(f"--file={archive}", make_conninfo("", **parts)),
        PGPASSWORD=password,
    )
    return {found[1]: found[0] for found in _ENTRY.finditer(_run("pg_restore", "-l", archive))}


def _run(program: str, *arguments: str | Path, **variables: str) -> str:
    command = [client_programs.newest().folder / program, *arguments]
    return programs.run(command, f"{program} failed", env=os.environ | variables)
