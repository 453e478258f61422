"""Counts what a piece of work reads of each table, with its indexes and partitions."""

from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

import psycopg

from tests.support.waiting import wait_for

_TABLES = """
select c.oid,
    case
        when leaf in (
            select l.leaf from core.periods('core.journey_points') as p, core.leaves(p.period) as l
            where p.upper_bound > now() - interval '6 hours'
        ) then 'todays_points'
        else t.relname::text
    end,
    -- A lookup reads one buffer while an index has a single leaf, and two for a long time after.
    case when c.relkind = 'i' and pg_relation_size(c.oid) <= 2 * 8192 then 2 else 1 end
from pg_class as c
left join pg_index as i on i.indexrelid = c.oid
left join pg_class as o on o.reltoastrelid = coalesce(i.indrelid, c.oid)
cross join coalesce(o.oid, i.indrelid, c.oid) as leaf
inner join pg_class as t on t.oid = coalesce(pg_partition_root(leaf), leaf)
where c.oid >= 16384 and c.relkind in ('r', 'i', 't', 'm', 'S')
"""
_COUNTERS = """
select oid, {0}_blocks_fetched(oid), {0}_tuples_returned(oid),
    {0}_tuples_inserted(oid) + {0}_tuples_updated(oid) + {0}_tuples_deleted(oid)
from pg_class where oid >= 16384 and {0}_blocks_fetched(oid) > 0
"""
_OTHER_SESSIONS = """
select from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()
"""


@dataclass
class Cost:
    """The counts of one piece of work, by table."""

    buffers: Counter[str] = field(default_factory=Counter)
    rows: Counter[str] = field(default_factory=Counter)
    """Rows and index entries. They reveal the scan of a table that still fits into a few pages."""
    written: Counter[str] = field(default_factory=Counter)


class Meter:
    """Reads PostgreSQL's statistics before and after a block."""

    def __init__(self, database: psycopg.Connection) -> None:
        self._database = database
        self._tables: dict[int, tuple[str, int]] = {}

    @contextmanager
    def transaction(self, *, is_kept: bool) -> Iterator[Cost]:
        """Run the block in a transaction of this session, and count its work."""
        cost = Cost()
        with self._database.transaction(force_rollback=not is_kept):
            self._add(cost, "pg_stat_get_xact", -1)
            yield cost
            self._add(cost, "pg_stat_get_xact", 1)

    @contextmanager
    def other_sessions(self) -> Iterator[Cost]:
        """Count the work of the sessions that the block opens. They report it when they end."""
        cost = Cost()
        self.settle()
        self._add(cost, "pg_stat_get", -1)
        yield cost
        self.settle()
        self._add(cost, "pg_stat_get", 1)

    def settle(self) -> None:
        """Wait until the statistics include all that has been done."""
        wait_for(lambda: not self._database.execute(_OTHER_SESSIONS).rowcount, "no other session")
        self._database.execute("select pg_stat_force_next_flush()")

    def _add(self, cost: Cost, prefix: str, sign: int) -> None:
        for oid, buffers, rows, written in self._database.execute(_COUNTERS.format(prefix)):
            if oid not in self._tables:
                found = {
                    key: (name, weight) for key, name, weight in self._database.execute(_TABLES)
                }
                self._tables = found | self._tables
            table, weight = self._tables[oid]
            cost.buffers[table] += sign * buffers * weight
            cost.rows[table] += sign * rows
            cost.written[table] += sign * written
