"""Set the passwords and logins of a stopped PostgreSQL server, whose own may be old or unknown."""

import json
import re
from collections.abc import Collection, Mapping
from contextlib import suppress

import psycopg

from common.settings import sessions, settings
from ops.servers.postgres import Server

Passwords = Mapping[str, str | None]
"""Each role's password or its hash. None removes the password."""
# Names and passwords travel as hexadecimal JSON, because single-user mode reads and prints lines.
_ALTER = (
    "do $$ declare r record; begin for r in select key, value from"
    " json_each_text(convert_from(decode('{}', 'hex'), 'UTF8')::json)"
    " inner join pg_roles on rolname = key"
    " loop execute format('alter role %I {}', r.key, r.value); end loop; end $$"
)
_LOGINS = (
    "select rolname, rolpassword from pg_authid"
    " where rolcanlogin and rolconnlimit <> 0 and (rolvaliduntil < now()) is not true"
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


def of_logins() -> Passwords | None:
    """Return the hash of each role that may log in now, or None if the primary does not answer."""
    options = sessions.options(statement_timeout="5s")
    with (
        suppress(psycopg.Error),
        psycopg.connect(settings().admin_conninfo, dbname="postgres", options=options) as admin,
    ):
        return dict(admin.execute(_LOGINS).fetchall())
    return None


def logins_offline(server: Server) -> set[str]:
    """Return the roles that may log in to a stopped primary."""
    query = _LOGINS.replace("rolname, rolpassword", "encode(textsend(rolname), 'hex') as login")
    said = server.execute_offline([query], "Could not read the database's logins")
    return {bytes.fromhex(name).decode() for name in re.findall(r'login = "(\w+)"', said)}


def set_offline(server: Server, passwords: Passwords, disabled: Collection[str] = ()) -> None:
    """Set passwords and disable logins on a stopped primary. Roles that it lacks are skipped."""
    changes = {"password %L": dict(passwords), "nologin": dict.fromkeys(disabled)}
    statements = [_ALTER.format(json.dumps(v).encode().hex(), k) for k, v in changes.items()]
    server.execute_offline(statements, "Could not set the database's passwords")
