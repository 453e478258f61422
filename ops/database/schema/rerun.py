"""Runs the changed files of `sql/` again, and postpones what would block calls until the gate.

Functions, rows and new objects block nobody, and stay invisible until the commit. A statement waits
for the gate if it locks something that calls use, or needs an object that is itself waiting.

Existing tables are changed only by migrations. `create or replace` cannot change a function's
arguments or result, or a view's columns. In those cases the old object is dropped first, and our
views, policies and triggers that depend on it are recreated. If an object that `sql/` does not
define depends on it, nothing is changed and the error names that object.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

import psycopg

from ops.database.schema import installed, locks, pieces
from ops.database.schema.drift import SCHEMAS
from ops.database.schema.pieces import Piece
from ops.database.schema.sources import Source
from ops.database.schema.statements import all_made, is_column, parts
from ops.shared.errors import OperatorError

_FUNCTIONS = """
select format('%%s.%%s', pronamespace::regnamespace, proname),
    array_agg(oid order by proowner::regrole::text like 'saferoute%%' desc, oid)
from pg_proc where pronamespace::regnamespace::text = any(%s) group by 1
"""
"""The overloads of each function. If a DBA has overloaded a name, ours comes first."""
_OVERLOADED = """
select p.oid::regprocedure::text from pg_proc as p
inner join pg_proc as n using (proname, pronamespace)
where p.oid = (%(before)s::oid[])[1] and n.oid <> all(%(before)s::oid[])
"""
_PUBLIC_FUNCTIONS = """
select oid::regprocedure::text from pg_proc
where format('function %%s.%%s', pronamespace::regnamespace, proname) = any(%s)
    and has_function_privilege('public', oid, 'execute')
"""
_COLUMNS = """
select attname from pg_attribute where attrelid = %s::regclass and attnum > 0 and not attisdropped
"""
# Lists the objects that DROP ... CASCADE would remove. In pg_depend, it is a view's rewrite rule
# that depends on other objects, not the view itself. The query therefore also follows the internal
# dependency (deptype 'i') from each rule to its view.
_DEPENDENTS = """
with recursive used_by (classid, objid) as (
    select %(classid)s::regclass::oid, %(objid)s::oid
    union
    select x.classid, x.objid
    from used_by as u
    cross join lateral (
        select d.classid, d.objid from pg_depend as d
        where d.refclassid = u.classid and d.refobjid = u.objid
        union all
        select d.refclassid, d.refobjid from pg_depend as d
        where d.classid = u.classid and d.objid = u.objid and d.deptype = 'i'
    ) as x
)
select
    u.classid::regclass::text,
    pg_describe_object(u.classid, u.objid, 0),
    case
        when c.relkind = 'v'
            then format('view %%s.%%s', c.relnamespace::regnamespace, c.relname)
        when p.oid is not null
            then format('function %%s.%%s', p.pronamespace::regnamespace, p.proname)
        when u.classid in ('pg_policy'::regclass, 'pg_trigger'::regclass)
            then (select type || ' ' || identity from pg_identify_object(u.classid, u.objid, 0))
    end
from used_by as u
left join pg_class as c on u.classid = 'pg_class'::regclass and c.oid = u.objid
left join pg_proc as p on u.classid = 'pg_proc'::regclass and p.oid = u.objid
where (u.classid, u.objid) <> (%(classid)s::regclass, %(objid)s::oid)
"""
_ON_TABLE = re.compile(r"\bon (?:only )?((\w+)\.\w+)")
_DROPS = re.compile(r"drop (?:view|index) (?:if exists )?([\w.]+)")
_CALLS_OUR_FUNCTION = re.compile(r"\bcore\.\w+\(")
_USED_BY_CALLS = re.compile(r"policy |trigger |view (?!analytics\.|ops\.)")
"""Matches the objects that may only be dropped or replaced behind the gate."""
_PARTS = ("pg_rewrite", "pg_type")
CANNOT_REPLACE = (
    psycopg.errors.InvalidFunctionDefinition,
    psycopg.errors.InvalidTableDefinition,
)


class _NeedsGateError(Exception):
    """A piece cannot run yet."""


class Rerun:
    """One attempt to run files, in a transaction that the caller has opened."""

    def __init__(
        self,
        connection: psycopg.Connection,
        every: Sequence[Source],
        old_relations: Collection[int],
        deferred: Collection[str],
    ) -> None:
        """`old_relations` are the OIDs of the tables and views that the running release knows.

        The indexes in `deferred` are left to a migration.
        """
        self._connection, self._every = connection, every
        self._old_relations, self._deferred = old_relations, deferred
        self._ours = installed.ours(connection, every)
        self._functions: dict[str, list[int]] = dict(
            connection.execute(_FUNCTIONS, [list(SCHEMAS)]).fetchall()
        )
        self._waiting: set[str] = set()
        self.postponed: set[Piece] = set()
        self.indexes: dict[str, Piece] = {}
        """The indexes that the caller must build concurrently after the commit, by name."""

    def postpone(self, piece: Piece) -> None:
        """Leave a piece, and all that name its object, to `run_postponed`."""
        kind, name = piece.makes
        self.postponed.add(piece)
        self._waiting.update([name] if kind in ("view", "table") else _DROPS.findall(piece.text))

    def run(self, found: Iterable[Piece], *, has_gate: bool) -> None:
        """Run pieces in install order. Without the gate, postpone those that need it."""
        queue = sorted(found, reverse=True)
        while queue:
            piece = queue.pop()
            try:
                dropped = self._run(piece, has_gate)
            except _NeedsGateError, psycopg.ProgrammingError:
                # The piece may lack a postponed object. If not, it fails again behind the gate.
                if has_gate:
                    raise
                self.postpone(piece)
            else:
                if dropped:
                    queue = sorted({*queue, *self._pieces_naming(dropped)}, reverse=True)
        # The default privileges of saferoute_owner keep PUBLIC from executing our functions. They
        # do not cover a function that another role created first, and a DBA may have reset them.
        for (name,) in self._connection.execute(_PUBLIC_FUNCTIONS, [list(self._ours)]).fetchall():
            revoke = f"revoke all on function {name} from public"
            self._connection.execute(
                f"set local role saferoute_owner; {revoke}; reset role".encode()
            )

    def run_postponed(self) -> None:
        """Take the gate and run the postponed pieces, in one round trip if possible."""
        found = sorted(self.postponed)
        script = "".join(piece.script for piece in found)
        is_plain = all(piece.makes[0] not in ("function", "procedure") for piece in found)
        locks.take(self._connection, (piece.text for piece in found))
        if is_plain:
            # One by one, the pieces can drop what is in their way, and an error has its line.
            with (
                suppress(psycopg.ProgrammingError, psycopg.DataError, psycopg.InternalError),
                self._connection.transaction(),
            ):
                self._connection.execute(script.encode())
                return
        self.run(found, has_gate=True)

    def _run(self, piece: Piece, has_gate: bool) -> set[str]:
        """Run a piece. Return the objects that had to be dropped, such as `view core.backlog`."""
        kind, name = piece.makes
        if self._is_settled(piece, kind, name):
            return set()
        if not has_gate and self._needs_gate(piece, kind, name):
            raise _NeedsGateError
        dropped: set[str] = set()
        try:
            self._execute(piece)
        except CANNOT_REPLACE:
            for each in all_made(piece.text):
                dropped |= self._drop(*each, has_gate)
            self._execute(piece)
        # If the arguments differ, `create or replace` adds an overload and keeps the old function.
        for _, function in all_made(piece.text):
            if before := self._functions.get(function):
                for (old,) in self._connection.execute(_OVERLOADED, {"before": before}).fetchall():
                    dropped |= self._drop("function", old, has_gate)
        return dropped

    def _execute(self, piece: Piece) -> None:
        # The savepoint shares the piece's round trip, because there are thousands of pieces.
        try:
            piece.execute(self._connection, f"savepoint piece; {piece.script} release piece")
        except psycopg.ProgrammingError as error:
            # A syntax error stops the whole script, so there is no savepoint to return to.
            if isinstance(error, psycopg.errors.SyntaxError):
                raise OperatorError(
                    f"{error.__notes__[0]}: {error.diag.message_primary}"
                ) from error
            self._connection.execute("rollback to piece; release piece")
            raise

    def _is_settled(self, piece: Piece, kind: str, name: str) -> bool:
        """Deal with an existing table, or an index that would block calls. Return whether it did.

        Existing objects are skipped because even `create ... if not exists` can wait for locks.
        Raise OperatorError if an existing table lacks a column that the piece defines.
        """
        if kind == "table" and piece.role != "none" and self._oid(name):
            self._refuse_missing_columns(name, piece.text)
            return True
        if kind != "index" or not (on := _ON_TABLE.search(piece.text)):
            return False
        index, is_unique = f"{on[2]}.{name}", piece.text.startswith("create unique")
        if name in self._deferred or (index not in self._waiting and self._is_valid(index)):
            return True
        if index in self._waiting and _CALLS_OUR_FUNCTION.search(piece.text):
            # Without this index, each query would call the function for every row: a reply took
            # 37 s. So it is built now under another name, and replaces the old one behind the gate.
            self._execute(replace(piece, text=piece.text.replace(name, f"{name}_next", 1)))
            self.postpone(replace(piece, text=f"alter index {index}_next rename to {name};"))
            return True
        query = "select from pg_class where oid = to_regclass(%s) and relkind = 'r'"
        # New functions may rely on a unique index, and a partitioned one cannot be concurrent.
        if is_unique or not self._is_old(on[1]) or not self._has(query, on[1]):
            return False
        self.indexes[index] = piece
        return True

    def _needs_gate(self, piece: Piece, kind: str, name: str) -> bool:
        if piece.role == "none" or kind in ("function", "procedure"):
            return False
        if self._waiting and _pattern(self._waiting).search(piece.text):
            return True
        if kind == "view":
            return self._is_old(name) and bool(_USED_BY_CALLS.match(f"view {name}"))
        if kind == "index" and (on := _ON_TABLE.search(piece.text)):
            return self._is_old(on[1])
        return locks.is_blocking(piece.text)

    def _drop(self, kind: str, name: str, has_gate: bool) -> set[str]:
        """Drop a function or view and the objects from `sql/` that depend on it, and return them.

        If any other object depends on it, raise OperatorError and drop nothing. Policies and
        triggers in our schemas are assumed to come from `sql/`.
        """
        catalogue, find = (
            ("pg_class", "to_regclass")
            if kind == "view"
            else ("pg_proc", "to_regprocedure" if "(" in name else "to_regproc")
        )
        if kind not in ("function", "procedure", "view") or not (oid := self._oid(name, find)):
            return set()
        dropped = {f"view {name}"} if kind == "view" else set()
        found = self._connection.execute(_DEPENDENTS, {"classid": catalogue, "objid": oid})
        for users_catalogue, description, user in found.fetchall():
            table = _ON_TABLE.search(user or "")
            if user in self._ours or (table and table[2] in SCHEMAS):
                dropped.add(user)
            elif users_catalogue not in _PARTS:
                raise OperatorError(
                    f"the migration must replace {kind} {name}, but {description} uses it: drop "
                    "that first, and create it again afterwards"
                )
        if not has_gate and any(map(_USED_BY_CALLS.match, dropped)):
            raise _NeedsGateError
        self._remove(kind, name)
        return dropped

    def _remove(self, kind: str, name: str) -> None:
        self._connection.execute(f"drop {kind} {name} cascade".encode())

    def _refuse_missing_columns(self, table: str, text: str) -> None:
        there = {name for (name,) in self._connection.execute(_COLUMNS, [table]).fetchall()}
        missing = [name for name in parts(text) if is_column(name) and name not in there]
        if missing:
            raise OperatorError(
                f"{table} has no column {missing[0]}, and no migration adds it: "
                "`make migration NAME=add_a_thing` writes one"
            )

    def _pieces_naming(self, dropped: set[str]) -> Iterator[Piece]:
        """Yield the pieces that restore these objects, with their comments and grants."""
        named = _pattern({each.split()[1] for each in dropped})
        for rank, source in enumerate(self._every):
            if not (source.has_tables or source.is_last):
                if dropped.intersection(source.makes):
                    yield from pieces.of_source(source, rank)
            elif named.search(source.text):
                yield from (p for p in pieces.of_source(source, rank) if named.search(p.text))

    def _is_old(self, relation: str) -> bool:
        return self._oid(relation) in self._old_relations

    def _is_valid(self, index: str) -> bool:
        query = "select from pg_index where indexrelid = to_regclass(%s) and indisvalid"
        return self._has(query, index)

    def _has(self, query: str, name: str) -> bool:
        return bool(self._connection.execute(query.encode(), [name]).rowcount)

    def _oid(self, name: str, find: str = "to_regclass") -> int:
        [(oid,)] = self._connection.execute(f"select {find}(%s)::oid".encode(), [name])
        return int(oid or 0)


def _pattern(names: set[str]) -> re.Pattern[str]:
    return re.compile(rf"\b(?:{'|'.join(map(re.escape, sorted(names)))})\b")
