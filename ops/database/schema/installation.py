"""Updates the configured database: schema, migrations, passwords and partitions."""

from contextlib import suppress

import psycopg

from common.settings import settings
from ops.database.schema import command as migrate
from ops.database.schema import migrations, older_programs, sources, upgrade
from ops.shared import logins
from ops.shared.progress import step


def refuse_older_programs() -> None:
    """Raise OperatorError if programs are connected that cannot serve during a migration."""
    # If the database is down, the migration checks this once it has started.
    with (
        suppress(psycopg.OperationalError),
        psycopg.connect(settings().admin_conninfo, autocommit=True) as connection,
    ):
        older_programs.refuse(connection, upgrade.state_of(connection, migrations.known()).pending)


def install(phase: str | None = None) -> bool:
    """Install the schema, or apply the pending migrations of `phase`, by default of all phases.

    Return whether anything changed.
    """
    values = settings()
    sources.create_database(values.admin_conninfo, values.database)
    changed = bool(list(migrate.apply(values.admin_conninfo, phase)))
    with step("Setting up roles and partitions"):
        roles = {
            "saferoute_owner": "owner_password",
            "authenticator": "authenticator_password",
            "replicator": "replicator_password",
            "worker": "worker_password",
        }
        passwords = {role: logins.password(name) for role, name in roles.items()}
        if changed or not all(logins.signs_in(role, secret) for role, secret in passwords.items()):
            sources.set_passwords(values.admin_conninfo, passwords)
        with psycopg.connect(values.admin_conninfo) as connection:
            # Create pg_stat_statements here rather than in sql/. It needs a library in
            # shared_preload_libraries, and we can rely on that only on servers that we configure.
            connection.execute("create extension if not exists pg_stat_statements schema public")
        with psycopg.connect(values.owner_conninfo) as connection:
            # Create missing partitions: the platform may have been down for days, and new positions
            # need today's partition.
            connection.execute("select core.ensure_partitions()")
    return changed


def finish() -> None:
    """Apply the migrations that had to wait until no process runs the previous code."""
    list(migrate.apply(settings().admin_conninfo, "post"))
