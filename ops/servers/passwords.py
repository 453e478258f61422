"""Set the passwords of a stopped PostgreSQL server, whose own may be old or unknown."""

import json
from collections.abc import Mapping
from contextlib import suppress

import psycopg

from common.settings import sessions, settings
from ops.servers.postgres import Server

Passwords = Mapping[str, str | None]
"""Each role's password or its hash. None removes the password."""
_SET = (
    "do $$ declare r record; begin for r in select key, value from"
    " json_each_text(convert_from(decode('{}', 'hex'), 'UTF8')::json)"
    " inner join pg_roles on rolname = key"
    " loop execute format('alter role %I password %L', r.key, r.value); end loop; end $$"
)


def configured() -> dict[str, str]:
    """Return the passwords that the settings have."""
    values = settings()
    known = {
        values.admin_user: values.admin_password,
        "saferoute_owner": values.owner_password,
        "authenticator": values.authenticator_password,
        "replicator": values.replicator_password,
        "worker": values.worker_password,
        "analyst": values.analyst_password,
    }
    return {role: secret.get_secret_value() for role, secret in known.items() if secret}


def current() -> Passwords:
    """Return the configured passwords, and the other logins' hashes if the primary answers."""
    options = sessions.options(statement_timeout="5s")
    with (
        suppress(psycopg.Error),
        psycopg.connect(settings().admin_conninfo, dbname="postgres", options=options) as admin,
    ):
        query = "select rolname, rolpassword from pg_authid where rolcanlogin"
        return {**dict(admin.execute(query).fetchall()), **configured()}
    return configured()


def set_offline(server: Server, passwords: Passwords) -> None:
    """Give a stopped primary these passwords. Roles that it lacks are skipped."""
    statement = _SET.format(json.dumps(dict(passwords)).encode().hex())
    server.execute_offline([statement], "Could not set the database's passwords")
