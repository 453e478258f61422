"""Add region subpartitions to the time partitions that pg_partman created without them.

If somebody runs pg_partman's maintenance by hand before we have created the next time partitions,
pg_partman creates them as plain (unpartitioned) tables. These accept every row, but are not
partitioned by region, and their names and bounds follow the session's time zone. This module
converts them without data loss, in transactions that last milliseconds.
"""

import psycopg

from ops.shared import maintenance
from ops.shared.errors import OperatorError

_PLAIN = """
select p.period::oid, p.period::text, pg_get_userbyid(c.relowner), pg_get_userbyid(s.relowner)
from core.periods(%(parent)s::regclass) as p
inner join pg_class as c on c.oid = p.period
inner join pg_class as s on s.oid = %(parent)s::regclass
where c.relkind = 'r' order by p.lower_bound
"""


def adopt(connection: psycopg.Connection, entry: maintenance.PartitionSet) -> int:
    """Subpartition each plain time partition by region, and return how many were converted.

    Rows are copied only if a partition's time bounds are misaligned, or if another role created
    it. Such a partition is replaced.
    """
    plain = connection.execute(_PLAIN, {"parent": entry.parent}).fetchall()
    if not plain:
        return 0
    maintenance.with_lock_retries(
        connection,
        f"partitions of {entry.name} that pg_partman created could not be replaced",
        lambda: connection.execute("select core.realign_periods(%s)", [entry.parent]),
    )
    # Rename all plain tables before converting any of them, because a table may currently have the
    # name that another table needs after its conversion.
    remaining = _plain(connection, entry)
    for period in remaining:
        _step(connection, entry, "core.prepare_adoption", period)
    for period in remaining:
        for (name,) in connection.execute("select %s::oid::regclass::text", [period]).fetchall():
            connection.execute(f"alter table {name} validate constraint adoption")
        _step(connection, entry, "core.adopt_period", period)
    return len(plain)


def _plain(connection: psycopg.Connection, entry: maintenance.PartitionSet) -> list[int]:
    rows = connection.execute(_PLAIN, {"parent": entry.parent}).fetchall()
    for _, name, owner, wanted in rows:
        if owner != wanted:
            raise OperatorError(
                f"the partition {name} has the wrong owner, {owner}: as a superuser, run `alter "
                f"table {name} owner to {wanted}`"
            )
    return [oid for oid, *_ in rows]


def _step(
    connection: psycopg.Connection, entry: maintenance.PartitionSet, function: str, period: int
) -> None:
    maintenance.with_lock_retries(
        connection,
        f"a partition of {entry.name} could not be divided into regions",
        lambda: connection.execute(f"select {function}(%s, %s::oid)", [entry.parent, period]),
    )
