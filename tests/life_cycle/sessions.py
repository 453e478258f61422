"""Runs two calls in two sessions, so that they overlap at a chosen lock.

A third session, the gate, holds a lock at which the first call stops. The second call then runs
until it finishes or waits, and only then does the gate open. Nothing depends on timing.
"""

import json
import select
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from time import monotonic

import psycopg
from psycopg import pq

from tests.life_cycle.town import Town
from tests.support.postgres import conninfo
from tests.support.waiting import MAX_WAIT_S

DEADLOCK = "error 40P01"
BEFORE_A_WRITE = "select pg_advisory_xact_lock(1)"
"""The gate at which the trigger of harness.sql stops a call."""
_HOLDS_A_LOCK = """
select exists (
    select from pg_locks where pid = %s and granted and locktype in ('transactionid', 'advisory')
)
"""
_ADVISORY_LOCKS = """
select format('select pg_advisory_xact_lock(%%s)', case objsubid
    when 1 then (classid::bigint << 32 | objid::bigint)::text
    else classid::int || ', ' || objid::int end)
from pg_locks where pid = %s and locktype = 'advisory'
"""


class Session:
    """A connection whose statement can be left running."""

    def __init__(self, connection: psycopg.Connection, town: Town) -> None:
        self._connection, self._town = connection.pgconn, town
        self.pid = connection.info.backend_pid
        self.answer: str | None = None

    def start(self, statement: str) -> None:
        self._connection.send_query(statement.encode())
        self._is_running, self.answer = True, "ok"

    def run(self, statement: str) -> str:
        self.start(statement)
        return self.finish()

    def finish(self) -> str:
        """Wait for the statement, and return `ok` or the code of its error or refusal."""
        assert self._has_finished(MAX_WAIT_S), "A statement waits for a lock that nobody releases."
        return self.answer

    def waits(self) -> bool:
        """Return true once the statement waits for a lock, or false once it has finished."""
        deadline = monotonic() + MAX_WAIT_S
        while not self._has_finished(0.002):
            if self._town.column("select pg_blocking_pids(%s)", self.pid) != [[]]:
                return True
            assert monotonic() < deadline
        return False

    def _has_finished(self, seconds: float) -> bool:
        while self._is_running:
            if self._connection.is_busy():
                if not select.select([self._connection.socket], [], [], seconds)[0]:
                    return False
                self._connection.consume_input()
            elif (result := self._connection.get_result()) is None:
                self._is_running = False
            elif result.status == pq.ExecStatus.FATAL_ERROR:
                self.answer = f"error {result.error_field(pq.DiagnosticField.SQLSTATE).decode()}"
            elif result.ntuples and (value := result.get_value(0, 0)) and b'"SR' in value[:20]:
                self.answer = f"refused {json.loads(value)['code']}"
        return True


@dataclass(frozen=True)
class Footprint:
    """What a call does if it runs alone."""

    writes: int
    """The number of its writing statements."""
    tables: frozenset[str]
    advisory_locks: frozenset[str]
    """The statements that take the same advisory locks."""


@dataclass(frozen=True)
class Result:
    answers: tuple[str | None, str | None]
    rows: tuple[str, ...]


class Sessions:
    """Two sessions and a gate. Every run starts from the rows of the town's last `save`."""

    def __init__(self, town: Town, first: Session, second: Session, gate: Session) -> None:
        self._town, self._first, self._second, self._gate = town, first, second, gate

    def footprint(self, statement: str) -> Footprint:
        self._first.run(f"begin; {statement}")
        locks = self._town.column(_ADVISORY_LOCKS, self._first.pid)
        self._first.run("commit")
        tables = self._town.column("select name from life_cycle.written")
        self._town.restore()
        return Footprint(len(tables), frozenset(tables), frozenset(locks))

    def at_gate(self, statement: str, gate: str) -> tuple[bool, bool]:
        """Return whether a call stops at this gate, and whether it holds another lock there."""
        self._gate.run(f"begin; {gate}")
        self._first.start(f"begin; {statement}")
        stops = self._first.waits()
        [holds] = self._town.column(_HOLDS_A_LOCK, self._first.pid)
        self._gate.run("rollback")
        self._first.finish()
        self._first.run("rollback")
        return stops, stops and holds

    def in_turn(self, first: str | None, second: str | None) -> Result:
        return self._result(*(one and self._first.run(one) for one in (first, second)))

    def before_write(self, first: str, second: str, number: int) -> tuple[Result, bool]:
        """Stop the first call before its nth write. Also return whether the second had to wait."""
        stopping = f"select set_config('life_cycle.stop_at', '{number}', true); {first}"
        return self.through(BEFORE_A_WRITE, stopping, second)

    def before_commit(self, first: str, second: str) -> tuple[Result, bool]:
        return self.through(
            BEFORE_A_WRITE, f"{first}; select pg_advisory_xact_lock_shared(1)", second
        )

    def through(self, gate: str, first: str, second: str) -> tuple[Result, bool]:
        """Start both calls while the gate is closed. They pass it in the order of arrival."""
        self._gate.run(f"begin; {gate}")
        self._first.start(first)
        self._first.waits()
        self._second.start(second)
        has_waited = self._second.waits()
        self._gate.run("rollback")
        return self._result(self._first.finish(), self._second.finish()), has_waited

    def _result(self, first: str | None, second: str | None) -> Result:
        [rows] = self._town.column("select life_cycle.outcome()")
        self._town.restore()
        return Result((first, second), tuple(rows))


@contextmanager
def sessions(town: Town) -> Iterator[Sessions]:
    where = f"{conninfo(town.database)} options='-c deadlock_timeout=20ms'"
    with ExitStack() as stack:
        connections = [
            stack.enter_context(psycopg.connect(where, autocommit=True)) for _ in range(3)
        ]
        yield Sessions(town, *(Session(connection, town) for connection in connections))
