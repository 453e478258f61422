"""Refuses to migrate under the programs of a release before the previous one.

Only the previous release's programs are tested against the new schema. Older ones may call
functions that are gone, and lose an SOS or a reply.
"""

from collections.abc import Iterable

import psycopg

from ops.database.schema.migrations import Migration
from ops.shared.errors import OperatorError

PREVIOUS_VERSION = "1.6"
PREVIOUS_LAST_MIGRATION = 131
_CONNECTED = """
select string_agg(distinct usename::text, ' and ') from pg_stat_activity
where datname = current_database() and usename in ('authenticator', 'worker')
"""


def refuse(connection: psycopg.Connection, pending: Iterable[Migration]) -> None:
    """Raise OperatorError if the database is older than the previous release, and is in use."""
    # The previous release already serves while its phase `post` is pending.
    if all(each.number > PREVIOUS_LAST_MIGRATION or each.phase == "post" for each in pending):
        return
    [(logins,)] = connection.execute(_CONNECTED)
    if logins:
        raise OperatorError(
            f"Nothing was changed, because the database is older than version {PREVIOUS_VERSION}, "
            f"and its programs are connected (as {logins}). Stop the platform, upgrade, and start "
            "it again: see docs/how-to/upgrade.md#from-an-older-version"
        )
