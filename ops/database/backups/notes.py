"""The notes in `core.last_backup`, through which hosts without the repository see its state."""

from contextlib import suppress
from typing import Any

import psycopg
from psycopg import sql

from common.settings import settings


def write(**columns: object) -> None:
    """Set these columns on the primary."""
    pairs = [sql.SQL("{} = {}").format(sql.Identifier(k), v) for k, v in columns.items()]
    _ask(sql.SQL("update core.last_backup set {} returning true").format(sql.SQL(", ").join(pairs)))


def note_failed_verification(reason: str) -> None:
    """Record that a verification broke off, which makes the backups red."""
    statement = sql.SQL(
        "update core.last_backup set verification_failure = {}, verification_failed_at = now(), "
        "verification_failing_since = coalesce(verification_failing_since, now()) returning true"
    )
    _ask(statement.format(reason))


def has_verification_failed() -> bool:
    """Return whether the last verification broke off."""
    return bool(_ask(sql.SQL("select verification_failure is not null from core.last_backup")))


def needed_backup() -> str | None:
    """Return the kind of backup that the last readings call for: "full", "any" or None."""
    return str(_ask(sql.SQL("select needed_backup from ops.backups")) or "") or None


def needs_verification() -> bool:
    """Return whether the last readings call for a verification."""
    return bool(_ask(sql.SQL("select needs_verification from ops.backups")))


def is_due() -> bool:
    """Return whether it is time to examine the backups."""
    return bool(_ask(sql.SQL("select is_due from ops.backups")))


def has_clock_leapt() -> bool:
    """Return whether the date has only just leapt ahead, so that nothing may expire by it."""
    return bool(_ask(sql.SQL("select ops.clock_leap() > '0'")))


def _ask(statement: sql.SQL | sql.Composed) -> Any:
    """Return a statement's value, or None if there is no primary or its schema is too old."""
    with suppress(psycopg.Error), psycopg.connect(settings().admin_conninfo) as connection:
        # A lost standby must not make the backup hang.
        connection.execute("set local synchronous_commit = local; set local lock_timeout = '5s'")
        return (connection.execute(statement).fetchone() or [None])[0]
    return None
