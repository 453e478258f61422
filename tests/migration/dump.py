"""Normalized pg_dump output, for comparing two databases."""

import re
import subprocess
from itertools import groupby
from pathlib import Path

import psycopg

from ops.servers.postgres import run

# A pg_dump pattern for the time partitions, which are excluded because they depend on the current
# date. It starts with `*.` to match any schema, because pg_dump runs with an empty search path.
PERIODS = "*.*_p(19|20)*"
# Exclude the schema `pgmq`, because it is installed from a third-party package and not from sql/.
WITHOUT_QUEUES = ("--exclude-schema", "pgmq")


def dump(connection: psycopg.Connection, *options: str) -> str:
    """Return pg_dump's output for the connection's database."""
    where = (*_address(connection), "-d", connection.info.dbname)
    return run("pg_dump", *options, *where, env=_password(connection))


def roles(connection: psycopg.Connection) -> str:
    """Return the server's roles with their settings and memberships, as sorted lines.

    The order of a role's settings depends on when each was added, and means nothing.
    """
    options = ("--roles-only", "--no-role-passwords")
    where = (*_address(connection), "-l", connection.info.dbname)
    text = _normal(run("pg_dumpall", *options, *where, env=_password(connection)))
    return "\n".join(sorted(text.splitlines()))


def schema_text(connection: psycopg.Connection, *options: str) -> str:
    """Return every object except time partitions and queues, with owners, comments and privileges.

    The option `--create` adds the database's own privileges, which a copied database lacks.
    """
    return _normal(
        dump(connection, "--schema-only", "--exclude-table", PERIODS, *WITHOUT_QUEUES, *options)
    )


def rows(connection: psycopg.Connection, *more: str) -> str:
    """Return the tables' rows, except for time partitions, queues and installation records."""
    options = ("--data-only", "--inserts", "--exclude-table", PERIODS, *WITHOUT_QUEUES, *more)
    noted = ("core.migrations", "core.installed_files", "core.self_test")
    text = dump(connection, *options, *(f"--exclude-table-data={table}" for table in noted))
    return "\n".join(sorted(_normal(text).splitlines()))


def psql(
    connection: psycopg.Connection, path: Path, stops: bool = True
) -> subprocess.CompletedProcess[str]:
    """Run a file with psql in the connection's database, output unaligned."""
    info = connection.info
    return subprocess.run(
        ["psql", "-X", "-q", "-A", "-t", "-v", f"ON_ERROR_STOP={int(stops)}", "-f", str(path)],
        capture_output=True,
        text=True,
        check=False,
        env={
            "PATH": "/usr/bin:/bin",
            "PGHOST": info.host,
            "PGPORT": str(info.port),
            "PGUSER": info.user,
            "PGPASSWORD": info.password,
            "PGDATABASE": info.dbname,
            "PGOPTIONS": "-c client_min_messages=warning",
        },
    )


def _normal(text: str) -> str:
    lines = [
        line
        for line in text.splitlines()
        if line and not re.match(r"--|\\(un)?restrict |\\connect ", line)
    ]
    # Sort privileges, because pg_dump lists them in the order in which they were granted.
    grouped = groupby(lines, key=lambda line: line.startswith(("GRANT ", "REVOKE ")))
    return "\n".join(
        line for are_rights, found in grouped for line in (sorted(found) if are_rights else found)
    )


def _address(connection: psycopg.Connection) -> tuple[str, ...]:
    info = connection.info
    return ("-h", info.host, "-p", str(info.port), "-U", info.user)


def _password(connection: psycopg.Connection) -> dict[str, str]:
    return {"PGPASSWORD": connection.info.password}
