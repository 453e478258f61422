"""Turn the errors that an operator can correct into one line."""

import psycopg

from common.security.tls import TlsError
from common.settings.file import SettingsFileError
from ops.shared import logins, maintenance
from ops.shared.errors import OperatorError


def explain(error: Exception) -> str | None:
    """Return the message for an expected error, or None for a bug, which needs its traceback."""
    if isinstance(error, OperatorError | SettingsFileError | TlsError):
        return str(error)
    # psycopg counts a table's unfit state, such as a missing replica identity, as operational.
    if isinstance(error, psycopg.OperationalError) and error.sqlstate != "55000":
        return logins.explain_failure(error)
    # A DBA's own constraint, trigger or view can make PostgreSQL refuse any statement.
    if isinstance(error, psycopg.Error) and error.sqlstate is not None:
        return (
            f"PostgreSQL refused a statement: {maintenance.explain(error)}. See `saferoute check`"
        )
    return None
