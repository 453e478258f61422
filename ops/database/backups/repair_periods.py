"""Mend positions or crimes from a copy, period by period and in short transactions.

Periods that are archived, detached or past their retention are left out. The rows of a dropped leaf
partition go into the default leaf of their period.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial
from typing import Any

import psycopg
from psycopg import sql

from ops.database import risk
from ops.database.backups import repair_tables
from ops.database.backups.repair_tables import Damage, Outcome
from ops.shared import maintenance
from ops.shared.progress import bar

BATCH_ROWS = 50_000
_EARLIER = """
select core.qualified_name(period), lower_bound, upper_bound,
    array(select lower_cell from core.leaves(period) where lower_cell is not null)
from core.periods(%(set)s)
where %(oid)s::oid = %(set)s::regclass
    or period in (select relid from pg_partition_ancestors(%(oid)s::oid))
"""
_PRESENT = """
select core.qualified_name(p.period), case
    when p.state <> 'attached' then 'it is ' || p.state || ' (see `saferoute partitions restore`)'
    when coalesce(p.is_due, %(upper)s <= now() - c.retention)
        and not core.needs_archive(s.parent, %(lower)s, %(upper)s)
        then 'its retention has ended'
end, not exists (
    select from pg_partitioned_table where partrelid = p.period and partdefid = 0
) and p.period is not null
from core.partition_sets as s
left join ops.part_config() as c on c.parent = s.parent
left join ops.partition_periods as p on p.parent = s.parent and p.lower_bound = %(lower)s
where s.parent = %(set)s::regclass
"""
_CRIMES = "core.crime_data"
_IMPORTED = "select distinct source from core.crime_key"
_REOPEN = "select core.reopen_period(%s, %s, %s)::text"
_REPAIR = "select * from core.repair_period(%s, %s, 'batch', %s, %s, %s, %s)"
_SCRATCH = """create temporary table batch
(like {} including all excluding constraints excluding indexes)"""


@dataclass(frozen=True)
class PeriodRepair:
    """The repair of a partition set, or of the one period that the operator has named."""

    copy: psycopg.Connection
    live: psycopg.Connection
    damage: Damage
    commits: bool

    def run(self) -> list[Outcome]:
        """Mend each period that is still to be kept. An interrupted run can be repeated."""
        self.live.execute(sql.SQL(_SCRATCH).format(sql.SQL(self._set)))
        outcomes = [
            each for each in self._periods() if each.has_changed or each.refusals or each.remark
        ]
        self.live.execute("drop table pg_temp.batch")
        if self.commits and any(each.has_changed for each in outcomes):
            self.live.execute(repair_tables.NOTE, [self._set.removeprefix("core.")])
            if self._set == _CRIMES:
                risk.refresh(self.live)
        return outcomes

    @property
    def _set(self) -> str:
        return str(self.damage.table.partition_set)

    @property
    def _key(self) -> list[str]:
        return str(self.damage.table.key).partition("(")[2].partition(")")[0].split(", ")

    def _periods(self) -> Iterator[Outcome]:
        named = {"set": self._set, "oid": self.damage.table.oid}
        for earlier, lower, upper, prefixes in self.copy.execute(_EARLIER, named).fetchall():
            bounds = {"set": self._set, "lower": lower, "upper": upper}
            ((period, reason, is_whole),) = self.live.execute(_PRESENT, bounds)
            name = earlier.removeprefix("core.")
            if reason:
                yield Outcome(name, [], recreated=False, remark=f"is left out, because {reason}")
                continue
            if self.commits and not is_whole:
                reopen = partial(self.live.execute, _REOPEN, [self._set, lower, prefixes])
                ((period,),) = maintenance.with_lock_retries(
                    self.live, f"{name} was not recreated", reopen
                )
            outcome = Outcome(name, self.damage.everywhere, recreated=not is_whole)
            if groups := self._summary(self.copy, earlier) - self._summary(self.live, period):
                self._fill(earlier, period, sorted(groups), outcome)
            yield outcome

    def _summary(self, connection: psycopg.Connection, period: str | None) -> set[tuple[Any, ...]]:
        """Count and hash the rows of each walk or cell, so that only those that differ are read."""
        if period is None:
            return set()
        values = [sql.SQL("{}::text").format(sql.Identifier(c)) for c in self.damage.everywhere]
        group, *rest = map(sql.SQL, self._key)
        query = sql.SQL(
            "select {0}::text, count(*), sum(hash_record(row({1}))) from {2} as t group by t.{0}"
        ).format(group, sql.SQL(", ").join([*rest, *values]), sql.SQL(period))
        return set(connection.execute(query))

    def _fill(
        self, earlier: str, period: str | None, groups: list[tuple[Any, ...]], outcome: Outcome
    ) -> None:
        erased = repair_tables.erased_since(self.copy, self.live)
        imported = (
            [name for (name,) in self.copy.execute(_IMPORTED)] if self._set == _CRIMES else []
        )
        values = [self._set, period, erased, imported, self.damage.everywhere, self.commits]
        write = partial(maintenance.rows, self.live, _REPAIR, values)
        with bar(outcome.name, sum(rows for _, rows, _ in groups)) as advance:
            for keys, rows in _batches(groups):
                source = sql.SQL("{} where {} = any({})").format(
                    sql.SQL(earlier), sql.SQL(self._key[0]), keys
                )
                self.live.execute("truncate pg_temp.batch")
                repair_tables.transfer(
                    self.copy, self.live, self.damage.table.columns, source, "batch"
                )
                (counts,) = maintenance.with_lock_retries(
                    self.live, f"{outcome.name} is incomplete", write
                )
                outcome.add(**counts)
                advance(rows)
        if self.commits and outcome.brought_back:
            # A walker may have deleted her walk while its batch was not committed yet.
            self.live.execute("select core.leave_out_erased(%s, %s, '{}')", [self._set, period])


def _batches(groups: list[tuple[Any, ...]]) -> Iterator[tuple[list[str], int]]:
    keys, total = [], 0
    for key, rows, _ in groups:
        keys.append(key)
        total += rows
        if total >= BATCH_ROWS:
            yield keys, total
            keys, total = [], 0
    if keys:
        yield keys, total
