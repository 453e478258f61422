"""A migration must not change rows while it holds a table lock that blocks readers."""

import re

from ops.database.schema.migrations import known

LOCKED = re.compile(r"(?:alter|drop) table (?:if exists )?(?:only )?(\S+)", re.IGNORECASE)
CHANGED = re.compile(r"(?:with\b.*?)?(?:update|delete from|merge into)\s+(\S+)", re.IGNORECASE)
FEW_ROWS = {"core.message_templates"}
SLOW = re.compile(r"crime_data|road_edges|journey_points[^']|core\.cities|city_risk|_crimes\(")
URGENT = re.compile(
    r"(?:update|insert into|delete from) core\."
    r"(?:alerts|alert_(?:deliveries|links|recipients|settings)|owed_messages|watches"
    r"|contact_links|check_in_links|journey_shares|access_notices|reply_phrases)\b"
)


def test_calls_wait_for_the_rows_of_alarms_but_not_for_maps_or_crimes() -> None:
    for migration in (each for each in known() if each.phase == "data"):
        misplaced = URGENT if migration.is_deferred else SLOW
        for statement in migration.statements:
            assert not misplaced.search(statement.text), f"{migration.name} line {statement.line}"


def test_no_migration_changes_rows_after_locking_a_table() -> None:
    """Slow changes to rows belong in a deferred `data` migration.

    The `pre` migrations may share one transaction, so a slow one would keep readers waiting for the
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
