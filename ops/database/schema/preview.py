"""Lists the statements of a migration in the order in which they would run, for a DBA's review.

The decisions are those of the real run. Only functions are really created, in a transaction that is
rolled back, because only PostgreSQL knows whether one can be replaced in place. No call waits.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any

import psycopg

from ops.database.schema import installed, locks, ordering, pieces, sources, upgrade
from ops.database.schema.pieces import Piece
from ops.database.schema.rerun import CANNOT_REPLACE, Rerun
from ops.database.schema.session import Session
from ops.database.schema.switch import Switch, concurrently

_MISSING = re.compile(r"\w+\.\w+")
"""Matches the name in an error such as `type core.trip does not exist`."""


@dataclass(frozen=True)
class Planned:
    """A statement, or a whole file of functions. Those with one `transaction` commit together."""

    transaction: int
    is_behind_gate: bool
    piece: Piece


Transaction = list[tuple[bool, Piece]]
"""Pieces, each with whether it runs behind the gate."""


def statements(
    connection: psycopg.Connection, state: upgrade.State, phase: str | None
) -> list[Planned]:
    """Return what migrating this database would run."""
    found: list[Transaction] = []
    for steps in upgrade.group_by_transaction(upgrade.due(state, phase)):
        if steps[0].joins:
            session = Session(connection, upgrade.DEFAULT_RETRY_POLICY, lambda _: None)
            found += _of_switch(upgrade.switch_of(session, steps, state))
        else:
            found += _of_step(steps[0], state)
    return [
        Planned(number, is_behind_gate, piece)
        for number, transaction in enumerate(filter(None, found), 1)
        for is_behind_gate, piece in transaction
    ]


def _of_step(step: upgrade.Step, state: upgrade.State) -> list[Transaction]:
    if step.migration is None:
        found = [Piece(0, 1, step.name, "none", text) for text in installed.drops(state.obsolete)]
    else:
        found = list(pieces.of_migration(step.migration))
        if not step.migration.in_transaction:
            return [[(False, piece)] for piece in found]
    is_post = step.migration is None or step.migration.phase == "post"
    return [_all(found, is_post and any(locks.is_blocking(piece.text) for piece in found))]


def _of_switch(switch: Switch) -> Iterator[Transaction]:
    connection, is_gate_first = switch.session.connection, switch.is_gate_first()
    tables = [] if is_gate_first else switch.new_tables()
    early = [] if is_gate_first else [p for p in switch.pre if ordering.only_adds(p.text)]
    yield from ([(True, piece)] for piece in early)
    yield from ([(locks.is_blocking(piece.text), piece)] for piece in tables)
    with connection.transaction(force_rollback=True):
        sources.prepare(connection)
        old = {oid for (oid,) in connection.execute("select oid from pg_class")}
        rerun = _DryRerun(connection, switch.every, old, switch.deferred)
        rerun.assumed += tables
        for piece in [] if is_gate_first else (p for p in switch.pre if p not in early):
            rerun.postpone(piece)
        before = rerun.listed([p for p in switch.files if p not in tables], has_gate=is_gate_first)
        behind = rerun.listed(rerun.postponed, has_gate=True)
    advice = [piece for piece in switch.data if ordering.only_warns(piece.text)]
    yield [
        *_all(switch.pre if is_gate_first else [], True),
        *_all(before, is_gate_first),
        *_all([*behind, *(piece for piece in switch.data if piece not in advice)], True),
    ]
    for index, piece in rerun.indexes.items():
        yield from ([(False, replace(piece, text=text))] for text in concurrently(index, piece))
    yield from ([(False, piece)] for piece in advice)


def _all(found: Iterable[Piece], is_behind_gate: bool) -> Transaction:
    return [(is_behind_gate, piece) for piece in found]


class _DryRerun(Rerun):
    """Notes the pieces instead of running them."""

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.assumed: list[Piece] = []
        """The pieces that would have run by now."""
        self._removed: set[str] = set()
        self._has_gate = False

    def listed(self, found: Iterable[Piece], *, has_gate: bool) -> Sequence[Piece]:
        """Return what `run` would execute."""
        begin, self._has_gate = len(self.assumed), has_gate
        self.run(found, has_gate=has_gate)
        return [each for each in self.assumed[begin:] if has_gate or each not in self.postponed]

    def _execute(self, piece: Piece) -> None:
        kind, name = piece.makes
        if kind in ("function", "procedure") and name not in self._removed:
            try:
                super()._execute(piece)
            except CANNOT_REPLACE:
                raise
            except psycopg.ProgrammingError as error:
                if not (self._has_gate or self._would_exist(error)):
                    raise
        self.assumed.append(piece)

    def _would_exist(self, error: psycopg.Error) -> bool:
        """Return whether a piece that would have run by now creates what the error misses."""
        missing = _MISSING.search(error.diag.message_primary or "")
        creation = rf"create [a-z ]*{re.escape(missing[0])}\b" if missing else None
        return bool(creation and any(re.search(creation, each.text) for each in self.assumed))

    def _remove(self, kind: str, name: str) -> None:
        self._removed.add(name)
        self.assumed.append(
            Piece(0, 1, "a changed signature", "none", f"drop {kind} {name} cascade;")
        )

    def _refuse_missing_columns(self, table: str, text: str) -> None:
        """Accept every table, because the migrations have not added its columns yet."""
