"""Passwords and connection strings for the PostgreSQL servers of a local installation."""

import psycopg

from common.settings import sessions, settings
from ops.shared import database_errors
from ops.shared.errors import OperatorError


def password(name: str) -> str:
    """Return the secret setting with this name. Raises OperatorError if it is not set."""
    secret = getattr(settings(), name)
    if not secret:
        raise OperatorError(f"SAFEROUTE_{name.upper()} is not set: add it to the settings file")
    return str(secret.get_secret_value())


def server_conninfo(port: int) -> str:
    """Return the superuser's connection string for the server on this port."""
    return psycopg.conninfo.make_conninfo(
        host="127.0.0.1",
        port=port,
        user="postgres",
        password=password("admin_password"),
        dbname="postgres",
        connect_timeout=5,
        options=sessions.options(),
        **settings().libpq_tls,
    )


def explain_failure(error: psycopg.OperationalError) -> str:
    """Return one line for the operator, which names the setting if a password was rejected."""
    if role := database_errors.rejected_role(error):
        name = "admin" if role == settings().admin_user else role.removeprefix("saferoute_")
        setting = f"SAFEROUTE_{name.upper()}_PASSWORD"
        return (
            f"PostgreSQL rejected the password of {role}: check {setting}, or finish its change "
            "(docs/how-to/change-secrets.md)"
        )
    return f"cannot use PostgreSQL: {database_errors.reason(error)}. See `saferoute status`"


def answers(conninfo: str) -> bool:
    """Return whether the server is up, even if it has no connection left.

    A wrong password raises an error.
    """
    try:
        psycopg.connect(conninfo).close()
    except psycopg.OperationalError as error:
        if database_errors.rejected_role(error):
            raise
        return database_errors.has_no_connection_left(error)
    return True


def signs_in(role: str, secret: str, conninfo: str | None = None) -> bool:
    """Return whether this role can log in, on the primary or at `conninfo`."""
    where = conninfo or psycopg.conninfo.make_conninfo(settings().admin_conninfo, dbname="postgres")
    try:
        psycopg.connect(where, user=role, password=secret).close()
    except psycopg.OperationalError:
        return False
    return True
