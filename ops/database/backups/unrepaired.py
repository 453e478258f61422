"""Find the manual changes that no repair has undone, so that nobody forgets a damaged table."""

from datetime import datetime

import psycopg

from ops.database.backups.repair_tables import exists

_TABLES = """
select distinct table_name from core.manual_changes as c
where changed_at >= %s::timestamptz and operation <> 'repair' and not exists (
    select from core.manual_changes as r
    where (r.table_name, r.operation) = (c.table_name, 'repair') and r.changed_at > c.changed_at
) and (not has_keys or exists (
    select from core.manual_rows as m where m.table_name = c.table_name and noted_at >= changed_at
)) order by 1
"""
_ALARMS = """
select table_name, count(distinct row_key) from core.manual_rows
where table_name in ('alerts', 'watches') and noted_at > now() - interval '1 day'
    and migration is null and (deleted_row is not null or fields #> '{ended_at,0}' = 'null')
group by 1 order by 1
"""


def tables(live: psycopg.Connection, since: datetime | str) -> list[str]:
    """Return the tables with a manual change since that time, and no complete repair after it."""
    if not (exists(live, "manual_changes") and exists(live, "manual_rows")):
        return []
    return [name for (name,) in live.execute(_TABLES, [since])]


def alarms(live: psycopg.Connection) -> dict[str, int]:
    """Count the open alerts and watches that were closed or deleted by hand in the last day."""
    return dict(live.execute(_ALARMS).fetchall()) if exists(live, "manual_rows") else {}
