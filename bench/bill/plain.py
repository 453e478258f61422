"""The baseline: write the rows of each step again, with plain statements, in a copy of the data.

Logical decoding says which rows the product wrote, so the baseline follows changes of the schema.
"""

import re
import time
from collections import Counter, defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache

import psycopg

from bench.bill.meter import Costs, Meter
from bench.harness.processes import exact_cpu_seconds

PLAIN_CPU = "plain CPU ms"
Row = dict[str, str | None]
_CHANGE = re.compile(r"table (\S+): (INSERT|UPDATE|DELETE): (.*)", re.DOTALL)
_VALUE = re.compile(r"(\S+?)\[.+?\]:(?:'([^']*(?:''[^']*)*)'|(\S+))")
_CHANGES = "select data from pg_logical_slot_get_changes('bill', null, null)"
_COLUMNS = """
select quote_ident(attname), format_type(atttypid, atttypmod), attnum = any(indkey)
from pg_attribute left join pg_index on indrelid = attrelid and indisprimary
where attrelid = %s::regclass and attnum > 0 and not attisdropped and attgenerated = ''
"""
# Triggers would write their rows twice. Each statement is planned once, and finds rows by key.
_SETTINGS = """
set session_replication_role = replica; set plan_cache_mode = force_generic_plan; set jit = off;
set enable_seqscan = off; set enable_hashjoin = off; set enable_mergejoin = off
"""


@dataclass(frozen=True)
class Statement:
    """A plain write, and the number of rows that it must change."""

    text: str
    values: list[object]
    rows: int


class PlainWrites:
    """Repeats the writes of the database `source` in `copy`. Both connections are a superuser's."""

    def __init__(self, source: psycopg.Connection, copy: psycopg.Connection) -> None:
        self._source, self._copy = source, copy
        self._written: dict[tuple[str | None, ...], Row] = defaultdict(dict)
        self._columns = cache(self._read_columns)
        source.execute("select pg_create_logical_replication_slot('bill', 'test_decoding', true)")
        copy.execute(_SETTINGS)
        copy.prepared_max = None

    def mark(self) -> None:
        """Mark the start or end of a step. The commit also flushes the WAL for decoding."""
        self._source.execute("select pg_logical_emit_message(true, 'bill', '')")

    def repeat(self) -> float:
        """Repeat all new transactions. Return the CPU ms of those between the two marks."""
        parts: list[list[list[Statement]]] = [[]]
        changes: list[tuple[str, ...]] = []
        for [line] in self._source.execute(_CHANGES).fetchall():
            if change := _CHANGE.match(line):
                changes.append(change.groups())
            elif line.startswith("message: transactional: 1 prefix: bill,"):
                parts.append([])
            elif line.startswith("COMMIT") and changes:
                parts[-1].append(list(self._statements(changes)))
                changes = []
        _, cpu_ms, _ = map(self._write, parts)
        return cpu_ms

    def _write(self, transactions: list[list[Statement]]) -> float:
        before = exact_cpu_seconds(self._copy.info.backend_pid)
        for statements in transactions:
            with self._copy.pipeline():  # A pipeline is one transaction.
                cursors = [
                    self._copy.execute(each.text.encode(), each.values, prepare=True)
                    for each in statements
                ]
            for statement, cursor in zip(statements, cursors, strict=True):
                assert cursor.rowcount == statement.rows, statement.text
        time.sleep(0.002)  # The kernel adds a process's last time slice when it sleeps.
        return (exact_cpu_seconds(self._copy.info.backend_pid) - before) * 1000

    def _read_columns(self, table: str) -> tuple[dict[str, str], list[str]]:
        """Return the type of each writable column, and the primary key."""
        found = self._source.execute(_COLUMNS, [table]).fetchall()
        return {name: kind for name, kind, _ in found}, [name for name, _, key in found if key]

    def _statements(self, changes: list[tuple[str, ...]]) -> Iterator[Statement]:
        """Batch a transaction by table and verb. A row's next change goes into a later batch."""
        batches: dict[tuple[int, str, str], list[Row]] = defaultdict(list)
        changed: dict[tuple[int, str, str], set[str]] = defaultdict(set)
        times: Counter[object] = Counter()
        for table, verb, text in changes:
            row, (_, key) = _row(text), self._columns(table)
            identity = (table, *(row[name] for name in key or row))
            times[identity] += 1
            batch, known = (times[identity], table, verb), self._written[identity]
            news = row.items() - known.items() if verb == "UPDATE" else row.items()
            changed[batch].update(name for name, _ in news)
            known.update(row)
            batches[batch].append(dict(known))
        for batch in sorted(batches, key=lambda batch: batch[0]):
            yield self._statement(*batch[1:], changed[batch], batches[batch])

    def _statement(self, table: str, verb: str, changed: set[str], rows: list[Row]) -> Statement:
        types, key = self._columns(table)
        new = {name: f"v.{name}::{types[name]}" for name in types if name in {*changed, *key}}
        names = ", ".join(new)
        values: list[object]
        if len(rows) == 1:
            values = [rows[0][name] for name in new]
            given = f"(values ({', '.join(['%s::text'] * len(new))})) v ({names})"
        else:
            values = [[row[name] for row in rows] for name in new]
            given = f"unnest({', '.join(['%s::text[]'] * len(new))}) v ({names})"
        found = " and ".join(f"t.{name} = {new[name]}" for name in key)
        assigned = [name for name in new if name not in key] or key
        text = {
            "INSERT": f"insert into {table} ({names}) overriding system value "
            f"select {', '.join(new.values())} from {given}",
            "UPDATE": f"update {table} t set {', '.join(f'{n} = {new[n]}' for n in assigned)} "
            f"from {given} where {found}",
            "DELETE": f"delete from {table} t using {given} where {found}",
        }[verb]
        return Statement(text, values, len(rows))


class ComparingMeter(Meter):
    """A meter that follows each step with its plain writes."""

    def __init__(self, db: psycopg.Connection, plain: PlainWrites) -> None:
        super().__init__(db)
        self._plain = plain

    @contextmanager
    def step(self, name: str, count: int) -> Iterator[Costs]:
        """Add the costs of the block, and the CPU time of its plain writes."""
        self._plain.mark()
        with super().step(name, count) as costs:
            yield costs
        self._plain.mark()
        costs[PLAIN_CPU] += self._plain.repeat() / count


def _row(text: str) -> Row:
    """Parse a row of test_decoding, such as `id[integer]:1 name[text]:'Zoe'`."""
    return {
        name: None if bare == "null" else bare or quoted.replace("''", "'")
        for name, quoted, bare in _VALUE.findall(text)
        if bare != "unchanged-toast-datum"
    }
