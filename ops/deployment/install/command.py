"""`saferoute install`: check, then install on the operator's own PostgreSQL and Redis."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Annotated

import psycopg
import typer
from psycopg import sql

from common.security import signing_keys, tls
from common.settings import Settings, environment_file, settings
from common.system.findings import Finding
from common.system.paths import HOME
from ops.database.schema import command as migrate
from ops.database.schema import sources
from ops.deployment.install import addresses, checks, configuration, needs, server
from ops.shared.errors import OperatorError
from ops.shared.progress import step

_MARKS = {"ok": "✓", "warning": "!", "problem": "✗"}


def install(
    database_url: Annotated[
        str | None,
        typer.Option(
            envvar="SAFEROUTE_ADMIN_URL",
            metavar="URL",
            help="postgresql://admin:secret@host/saferoute, with `?sslmode=verify-full` and "
            "`&sslrootcert=FILE` for TLS. Replicas follow the primary, separated by commas.",
        ),
    ] = None,
    redis_url: Annotated[
        str | None,
        typer.Option(
            envvar="SAFEROUTE_REDIS_URL",
            metavar="URL",
            help="redis://:password@host:6379, or rediss://... for TLS, with or without cluster "
            "mode.",
        ),
    ] = None,
    public_url: Annotated[
        str | None,
        typer.Option(
            envvar="SAFEROUTE_PUBLIC_URL",
            metavar="URL",
            help="The address that people use, as https://walks.example.",
        ),
    ] = None,
    check: Annotated[
        bool,
        typer.Option(
            "--check", help="List what is missing and change nothing. Exits with 1 if any."
        ),
    ] = False,
    print_sql: Annotated[
        bool,
        typer.Option("--sql", help="Print the part that needs a superuser, as a script for psql."),
    ] = False,
) -> None:
    """Install on a PostgreSQL and a Redis that you or a provider run.

    The command needs no superuser. It checks everything first, then creates one database and the
    roles, sets their passwords, and writes the settings file. To choose that file, run `saferoute
    --on FILE install`. You can run the command again, also after an interruption; it then takes the
    URLs from the settings file.

    Prefer the environment variables to the options: other users can see a command's arguments.
    """
    if check and print_sql:
        raise OperatorError("Use either --check or --sql, not both.")
    file = environment_file()
    chosen = configuration.choose(file, database_url, redis_url, public_url)
    wanted = configuration.as_settings(file, chosen)
    if print_sql:
        typer.echo(needs.script(wanted.admin_user, wanted.database), nl=False)
        return
    findings, shares_roles = _examine(wanted, file)
    problems = [finding for finding in findings if finding.level == "problem"]
    if check:
        _show(findings)
        raise typer.Exit(1 if problems else 0)
    if problems:
        lines = "\nsaferoute: ".join(f"{each.subject}: {each.text}" for each in problems)
        raise OperatorError(f"{lines}; nothing was changed")
    try:
        with _database(wanted, file, chosen):
            list(migrate.apply(wanted.admin_conninfo))
        with step("Creating passwords, partitions and the signing key"):
            _finish(wanted, sets_passwords=not shares_roles)
        findings += _missing_guards(wanted)
    except psycopg.Error as error:
        raise OperatorError(
            f"The installation failed: {addresses.reason(error)}. Correct the cause, and run "
            "`saferoute install` again."
        ) from error
    except OSError as error:
        raise OperatorError(f"{error.filename} cannot be written: {error.strerror}") from error
    _show([finding for finding in findings if finding.level == "warning"])
    typer.echo(
        f"Safe Route is installed in {wanted.database}. Its settings and passwords are in {file}.\n"
        f"Next: `saferoute --on {file} import osm MAP`, then `run all` and `check` in the same way."
    )


def _examine(wanted: Settings, file: Path) -> tuple[list[Finding], bool]:
    """Run all checks. Return the findings, and whether the database roles are shared.

    They are shared if Safe Route is also installed in another database of the same server.
    """
    shares_roles = False
    try:
        tls.for_database(wanted)
        found = list(addresses.check(wanted))
    except tls.TlsError as error:
        found = [Finding("PostgreSQL", "problem", str(error))]
    if all(finding.level != "problem" for finding in found):
        try:
            with server.connect(wanted) as connection:
                primary = server.Primary(wanted, connection)
                found += primary.check()
        except psycopg.Error as error:
            found.append(Finding("PostgreSQL", "problem", addresses.reason(error)))
        else:
            shares_roles = primary.other_installation is not None
            if not primary.is_installed:
                found += _is_another_database(wanted, file)
    if wanted.redis_url is None and "redis_hosts" not in wanted.model_fields_set:
        text = "set SAFEROUTE_REDIS_URL or --redis-url, as in redis://:password@host:6379"
        found.append(Finding("Redis", "problem", text))
    else:
        found += checks.redis(wanted)
    if wanted.public_url is None:
        text = (
            "none is set, so the links in alerts may lead to 127.0.0.1: add --public-url "
            "https://walks.example"
        )
        found.append(Finding("public address", "warning", text))
    folders = (file.parent, HOME / wanted.signing_keys_directory, HOME / wanted.archive_directory)
    found += [
        Finding(
            "files",
            "problem",
            f"this user cannot write to {folder}: change its permissions, or name another "
            "settings file with --on",
        )
        for folder in folders
        if not configuration.is_writable(folder)
    ]
    return found + checks.route_engine(), shares_roles


def _is_another_database(wanted: Settings, file: Path) -> list[Finding]:
    """Return a problem if the settings file already points to a different database than `wanted`.

    Call this if Safe Route is not installed in the wanted database. Without this check, a typing
    mistake in the URL could switch a working platform to an empty database.
    """
    known = settings()
    is_same = known.database == wanted.database and set(known.hosts) & set(wanted.hosts)
    if is_same or not (file.exists() and known.own_servers):
        return []
    text = (
        f"{file} is for {known.database} at {known.database_hosts}, and the URL names another "
        "database without Safe Route: correct the URL, or name a new file with --on"
    )
    return [Finding("settings", "problem", text)]


@contextmanager
def _database(wanted: Settings, file: Path, chosen: dict[str, str]) -> Iterator[None]:
    """Write the settings file and create the database. The `with` body then installs the schema.

    If the body fails before the schema is installed, remove the file and the database, unless they
    existed before. The settings are written first, so that the generated passwords are not lost if
    the command is killed.
    """
    is_new_file, is_new_database = not file.exists(), False
    configuration.write(file, chosen)
    try:
        is_new_database = sources.create_database(wanted.admin_conninfo, wanted.database)
        yield
    except OperatorError, psycopg.Error, KeyboardInterrupt:
        with suppress(psycopg.Error):
            with server.connect(wanted) as connection:
                is_installed = server.Primary(wanted, connection).is_installed
            if is_new_file and not is_installed:
                file.unlink()
            if is_new_database and not is_installed:
                with sources.connect_to_server(wanted.admin_conninfo, "postgres") as connection:
                    name = sql.Identifier(wanted.database)
                    connection.execute(sql.SQL("drop database {}").format(name))
        raise


def _finish(wanted: Settings, *, sets_passwords: bool) -> None:
    passwords = {
        role: getattr(wanted, name).get_secret_value() for role, name in needs.PASSWORDS.items()
    }
    if sets_passwords:
        sources.set_passwords(wanted.admin_conninfo, passwords)
    with psycopg.connect(wanted.admin_conninfo, autocommit=True) as connection:
        # Turn JIT off, because compiling a route search takes longer than running it.
        name = sql.Identifier(wanted.database)
        connection.execute(sql.SQL("alter database {} set jit = off").format(name))
    for role in ("authenticator", "worker", needs.OWNER):
        try:
            psycopg.connect(wanted.admin_conninfo, user=role, password=passwords[role]).close()
        except psycopg.OperationalError as error:
            raise OperatorError(
                f"The schema is installed, but the role {role} cannot sign in: "
                f"{addresses.reason(error)}. Allow it in pg_hba.conf, and run `saferoute install` "
                "again."
            ) from error
    with psycopg.connect(wanted.owner_conninfo) as connection:
        connection.execute("select core.ensure_partitions()")
    if not signing_keys.read(wanted.signing_keys_directory):
        signing_keys.add(wanted.signing_keys_directory)


def _missing_guards(wanted: Settings) -> list[Finding]:
    with psycopg.connect(wanted.owner_conninfo) as connection:
        found = connection.execute("select level, says from core.open_doors()")
        return [Finding("guards", level, says) for level, says in found]


def _show(findings: list[Finding]) -> None:
    width = max((len(finding.subject) for finding in findings), default=0)
    for finding in findings:
        typer.echo(f"{_MARKS[finding.level]} {finding.subject:{width}}  {finding.text}")
