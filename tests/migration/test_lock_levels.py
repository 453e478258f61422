"""PostgreSQL's own locks show that no schema file blocks a call before the gate."""

import psycopg
import pytest

from ops.database.schema.migrations import known
from ops.database.schema.upgrade import RetryPolicy, bring_up_to_date
from tests.support.postgres import conninfo

BLOCKED = """
select distinct l.relation::regclass::text
from pg_locks as l
inner join pg_stat_activity as a using (pid)
inner join pg_class as c on c.oid = l.relation
where a.application_name = 'saferoute migrate' and a.datname = current_database()
    and c.relkind in ('r', 'p', 'v', 'S', 'm')
    and l.mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')
"""


class AtTheGate(BaseException):
    """Ends the migration."""


def test_rerunning_every_schema_file_locks_only_ops_and_analytics(db: psycopg.Connection) -> None:
    db.autocommit = True
    db.execute("update core.installed_files set digest = '' where path ^@ 'schema/'")
    blocked: list[str] = []

    def look(message: str) -> None:
        if "calls wait" in message:
            blocked.extend(name for (name,) in db.execute(BLOCKED))
            raise AtTheGate

    with pytest.raises(AtTheGate):
        list(bring_up_to_date(conninfo(db), known(), "pre", RetryPolicy(30, 2), look))
    assert {name.partition(".")[0] for name in blocked} == {"ops", "analytics"}
