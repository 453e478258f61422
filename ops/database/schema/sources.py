"""Lists the files of `sql/` in install order, and installs them into an empty database.

The order is: the files of `sql/schema` numbered up to 899, `sql/partitions`, `sql/functions`, and
then the files of `sql/schema` numbered from 900 (views, triggers and policies, which refer to
functions). Only the number orders the files of `sql/schema`, whichever topic's folder they are in.
The texts of `languages/` are stored after the functions. Every file is idempotent.
"""

import hashlib
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import psycopg
from psycopg import sql

from common.system import listings
from common.system.paths import FILES
from ops.database.schema import drift, language_rows, migrations, queues
from ops.database.schema.migrations import Migration
from ops.database.schema.statements import all_made
from ops.shared.database_errors import rejected_role
from ops.shared.errors import OperatorError

SQL = FILES / "sql"
_SUPERUSER_FILES = 20
"""Files of `sql/schema` below this number run as the administrator, because they create roles and
extensions.
"""
_LAST_FILES = 900
"""Files of `sql/schema` from this number on refer to functions, so they are installed last."""
_REPLACED = ("function", "procedure", "view", "policy", "trigger")
_MAINTENANCE_DATABASES = ("postgres", "template1", "defaultdb")


@dataclass(frozen=True)
class Source:
    """A file of `sql/`."""

    path: Path

    @cached_property
    def name(self) -> str:
        """The file's path relative to `sql/`."""
        return str(self.path).removeprefix(f"{SQL}/")

    @cached_property
    def text(self) -> str:
        return self.path.read_bytes().decode()

    @cached_property
    def digest(self) -> str:
        """SHA-256 of the file."""
        return hashlib.sha256(self.text.encode()).hexdigest()

    @cached_property
    def makes(self) -> list[str]:
        """The objects that a rerun of the file replaces, such as `function core.geohash_box`."""
        return [f"{kind} {name}" for kind, name in all_made(self.text) if kind in _REPLACED]

    @property
    def role(self) -> str:
        """The argument of `set role` for running this file. `none` keeps the administrator's own
        role.
        """
        is_superusers = self._number is not None and self._number < _SUPERUSER_FILES
        return "none" if is_superusers else "saferoute_owner"

    @property
    def has_tables(self) -> bool:
        """Whether the file is one of the `sql/schema` files that create tables.

        Rerunning such a file does not alter the tables that already exist.
        """
        return self._number is not None and _SUPERUSER_FILES <= self._number < _LAST_FILES

    @property
    def is_last(self) -> bool:
        """Whether the file refers to functions, and so must be installed after them."""
        return self._number is not None and self._number >= _LAST_FILES

    @property
    def _number(self) -> int | None:
        name = self.path.name
        return int(name.partition("_")[0]) if self.name.startswith("schema/") else None


class _LanguageSource(Source):
    """A file of `languages/`, as the SQL that stores its texts."""

    @cached_property
    def name(self) -> str:
        return f"../{self.path.relative_to(SQL.parent).as_posix()}"

    @cached_property
    def text(self) -> str:
        return language_rows.scripts(self.path.parents[1])[self.path]


def _below(folder: str) -> list[Path]:
    """List a folder of `sql/` whole, because a migration drops the objects of missing files."""
    try:
        return listings.below(SQL / folder, "*.sql")
    except OSError as error:
        raise OperatorError(f"Cannot read {error.filename}: {error.strerror}.") from error


def files() -> list[Source]:
    """Return the files of `sql/` in install order."""
    schema = sorted(map(Source, _below("schema")), key=lambda source: source.path.name)
    others = [*_below("partitions"), *_below("functions")]
    languages = SQL.with_name("languages")
    return [
        *(source for source in schema if not source.is_last),
        *(Source(path) for path in others),
        *map(_LanguageSource, language_rows.scripts(languages) if languages.exists() else ()),
        *(source for source in schema if source.is_last),
    ]


def connect_to_server(conninfo: str, name: str) -> psycopg.Connection:
    """Open an autocommit session in the database `name`, or else in a maintenance database.

    The fallback is needed because hosting providers differ in which databases an administrator may
    connect to.
    """
    try:
        return psycopg.connect(conninfo, dbname=name, autocommit=True)
    except psycopg.errors.ConnectionTimeout:
        raise
    except psycopg.OperationalError as error:
        if rejected_role(error):
            raise
        for other in _MAINTENANCE_DATABASES:
            with suppress(psycopg.OperationalError):
                return psycopg.connect(conninfo, dbname=other, autocommit=True)
        raise


def create_database(conninfo: str, name: str) -> bool:
    """Create the database unless it exists. Return whether it was created."""
    with connect_to_server(conninfo, name) as connection:
        connection.execute("select pg_advisory_lock(hashtextextended('saferoute database', 0))")
        if _has_database(connection, name):
            return False
        try:
            connection.execute(sql.SQL("create database {}").format(sql.Identifier(name)))
        except psycopg.errors.InsufficientPrivilege as error:
            raise OperatorError(
                f"{connection.info.user} may not create the database {name}: "
                "`saferoute install --check` lists what is missing"
            ) from error
        return True


def has_database(conninfo: str, name: str) -> bool:
    with connect_to_server(conninfo, name) as connection:
        return _has_database(connection, name)


def install(conninfo: str, found: Iterable[Migration] | None = None) -> None:
    """Install `sql/` into an empty database, and record every migration as applied.

    `conninfo` connects as the admin. For other databases, use `saferoute migrate`.
    """
    with psycopg.connect(conninfo) as connection:
        connection.execute("select pg_advisory_xact_lock(hashtextextended('saferoute schema', 0))")
        prepare(connection)
        installed = files()
        for source in installed:
            connection.execute(f"set local role {source.role}".encode())
            try:
                connection.execute(source.text.encode())
            except psycopg.Error as error:
                error.add_note(f"in {source.name}")
                raise
        connection.execute("reset role")
        note(connection, installed)
        drift.ensure_record(connection, (source.text for source in installed))
        connection.cursor().executemany(
            "insert into core.migrations (number, name, checksum, finished_at)"
            " values (%s, %s, %s, clock_timestamp()) on conflict do nothing",
            [(each.number, each.name, each.checksum) for each in found or migrations.known()],
        )
        queues.install(connection)
        # Make the API reload its list of functions.
        connection.execute("notify saferoute_catalogue")


def note(connection: psycopg.Connection, installed: Iterable[Source]) -> None:
    """Record these files in core.installed_files."""
    connection.cursor().executemany(
        "insert into core.installed_files as f (path, digest, makes) values (%s, %s, %s)"
        # Keep the objects that earlier versions of the file created in the list `makes`. An object
        # that the file no longer creates can then still be found and dropped later.
        " on conflict (path) do update set digest = excluded.digest, installed_at = now(),"
        " makes = array(select distinct unnest(f.makes || excluded.makes))"
        " where f.digest <> excluded.digest",
        [(source.name, source.digest, source.makes) for source in installed],
    )


def prepare(connection: psycopg.Connection) -> None:
    """Apply the settings for a transaction that installs files of `sql/` or runs a migration."""
    # Do not check function bodies, because they may refer to objects that are installed later. The
    # tests check them instead.
    connection.execute("set local check_function_bodies = off")
    connection.execute("set local client_min_messages = warning")
    connection.execute("set local timezone = 'UTC'")


def set_passwords(conninfo: str, passwords: dict[str, str]) -> None:
    """Set the passwords of login roles. Only their hashes reach the server and its log."""
    with psycopg.connect(conninfo) as connection:
        for role, password in passwords.items():
            name = sql.Identifier(role)
            hashed = connection.pgconn.encrypt_password(
                password.encode(), role.encode(), b"scram-sha-256"
            )
            # If we are a member of the role but not a superuser, switch to the role first. A role
            # can change its own password without the CREATEROLE privilege.
            query = "select pg_has_role(%s, 'usage') and current_setting('is_superuser') = 'off'"
            if connection.execute(query, [role]).fetchone() == (True,):
                connection.execute(sql.SQL("set local role {}").format(name))
            connection.execute(sql.SQL("alter role {} password {}").format(name, hashed.decode()))
            connection.execute("set local role none")


def _has_database(connection: psycopg.Connection, name: str) -> bool:
    query = "select from pg_database where datname = %s"
    return connection.execute(query, [name]).fetchone() is not None
