"""A migration must not change rows while it holds a table lock that blocks readers."""

import re

from ops.database.schema.migrations import known

LOCKED = re.compile(r"(?:alter|drop) table (?:if exists )?(?:only )?(\S+)", re.IGNORECASE)
CHANGED = re.compile(r"(?:with\b.*?)?(?:update|delete from|merge into)\s+(\S+)", re.IGNORECASE)
FEW_ROWS = {"core.message_templates"}


def test_no_migration_changes_rows_after_locking_a_table() -> None:
    """Slow changes to rows belong in the phase `data`.

    All `pre` migrations share one transaction, so a slow one would keep readers waiting for the
    locks that earlier migrations in that transaction took.
    """
    groups = [[each] for each in known() if each.phase != "pre"]
    groups.append([each for each in known() if each.phase == "pre"])
    for group in groups:
        locked: set[str] = set()
        for migration in (each for each in group if each.in_transaction):
            for statement in migration.statements:
                if found := LOCKED.match(statement.text):
                    locked.add(found[1])
                elif (found := CHANGED.match(statement.text)) and found[1] not in FEW_ROWS:
                    where = f"{migration.name} line {statement.line}: {found[1]} changes"
                    assert not locked, f"{where} while {locked} are locked"
