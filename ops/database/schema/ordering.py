"""Decides which statements of a migration leave their place in the file. See `switch` for why."""

import re
from collections.abc import Sequence

from ops.database.schema.drift import SCHEMAS
from ops.database.schema.migrations import Migration
from ops.database.schema.statements import Statement
from ops.shared.errors import OperatorError

_ONLY_ADDS = re.compile(
    r"alter table (?!.*\b(?:rename|set not null|alter (?:column )?\w+ (?:set data )?type"
    r"|drop (?!not null|constraint (?:if exists )?\w+_check\b)))",
    re.DOTALL,
)
_CAN_FOLLOW_FILES = re.compile(
    r"drop (?:view|index) |(?:do\b.*)?alter type "
    r"|alter table (?!.*\b(?:rename|add (?!constraint)))",
    re.DOTALL,
)
_ONLY_WARNS = re.compile(
    r"do\b(?=.*\braise warning)(?!.*\b(?:insert|update|delete|perform|execute|exception)\b)",
    re.DOTALL,
)
"""Matches a block that only advises the operator. Calls need not wait for it."""
_NAME = re.compile(r"\b[a-z_]\w*\.\w+")


def only_adds(statement: str) -> bool:
    """Return whether a statement of phase `pre` commits by itself, before all others."""
    return _ONLY_ADDS.match(statement) is not None


def only_warns(statement: str) -> bool:
    """Return whether a statement of phase `data` runs after the commit, behind all others."""
    return _ONLY_WARNS.match(statement) is not None


def holds_calls_throughout(migration: Migration) -> bool:
    """Return whether the migration makes a switch take the gate at its start."""
    return migration.phase == "pre" and not all(
        only_adds(each.text) or _CAN_FOLLOW_FILES.match(each.text) for each in migration.statements
    )


def overtaking(found: Sequence[Migration], phase: str) -> tuple[Statement, Statement] | None:
    """Return two statements of a phase that would swap places, although they name one object."""
    delayed: list[Statement] = []
    for statement in (s for each in found if each.phase == phase for s in each.statements):
        if only_warns(statement.text) if phase == "data" else not only_adds(statement.text):
            delayed.append(statement)
        elif phase == "data" and only_adds(statement.text):
            continue  # It changes no row that a warning could be about.
        elif first := next((each for each in delayed if _names_same(each, statement)), None):
            return first, statement
    return None


def refuse_reordered(migration: Migration) -> None:
    """Raise OperatorError if running a migration in a switch could change its meaning."""
    if not holds_calls_throughout(migration) and (pair := overtaking([migration], migration.phase)):
        first, second = pair
        raise OperatorError(
            f"migrations/{migration.name}.sql line {second.line} would run before line "
            f"{first.line}, which names the same object, so nothing was applied: swap them if "
            "their order does not matter, or else use a new name or a later phase"
        )


def _names_same(first: Statement, second: Statement) -> bool:
    """Return whether the second statement names a table, type, view or index of the first."""
    names = {name for name in _NAME.findall(first.text) if name.partition(".")[0] in SCHEMAS}
    if first.text.startswith("drop index"):  # A constraint takes an index's name without a schema.
        names |= {name.partition(".")[2] for name in names}
    return any(re.search(rf"\b{re.escape(name)}\b", second.text) for name in names)
