"""Erase a person: rewrite the archives, delete rows in small batches, and verify the result.

Journeys are hidden first and deleted last, because they lead to the positions.
"""

from functools import partial
from itertools import product
from typing import Any
from uuid import UUID

import psycopg
from psycopg import sql
from psycopg.types.json import Jsonb

from common.redis.client import RedisUnavailableError
from ops.database.partitions import archive, repartition
from ops.people import archives as person_archives
from ops.people import proof, sessions
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

STEP_ROWS = 5000
"""The most rows deleted per transaction. One that holds the walker's lock may end earlier."""
_STEP_WALKS = 100
_ROUNDS = 3
_NOT_DELETED = "this person's rows could not be deleted"
_STEP = "select leaf::text, removed from core.erase_user(%s, %s, core.upkeep_turn())"

Receipt = dict[str, Any]


class UnverifiedError(OperatorError):
    """The rows are gone from the primary, but a standby or Redis has not confirmed the erasure."""


def erase(
    connection: psycopg.Connection, user_id: UUID, seconds: float
) -> tuple[Receipt, list[str]]:
    """Erase a person. Return the receipt, and an error message for each unreadable archive.

    `connection` must come from `maintenance.exclusive()`, and `seconds` is how long to wait for
    replicas. Raise OperatorError if the erasure cannot be verified on every server, or if the
    person's sessions cannot be deleted from Redis. The erasure then stays unfinished, and the next
    run resumes it.
    """
    (finished,), out_of_reach = erase_together(connection, [user_id], seconds)
    return finished, out_of_reach


def erase_together(
    connection: psycopg.Connection, user_ids: list[UUID], seconds: float
) -> tuple[list[Receipt], list[str]]:
    """Erase several people as `erase` does, with one vacuum and one proof for all of them.

    The proof scans today's positions, which have no index on the walker yet.
    """
    # First remove the unfinished archive files and partition copies that killed commands left
    # behind, because they may also hold these people's data.
    archive.tidy(connection)
    repartition.abandon_unfinished(connection)
    out_of_reach: list[str] = []
    query = "select journey_id from core.live_positions where user_id = %s"
    watched = {one: [walk for (walk,) in connection.execute(query, [one])] for one in user_ids}
    for _ in range(_ROUNDS):
        erasures = {user_id: _begin(connection, user_id) for user_id in user_ids}
        with bar("Searching archives (rows read)") as advance:
            for user_id, erasure_id in erasures.items():
                out_of_reach += person_archives.settle(connection, erasure_id, user_id, advance)
        with bar("Rows removed") as advance:
            touched = {leaf for one in user_ids for leaf in _remove(connection, one, advance)}
            _vacuum(connection, touched)
        if not _remove_leftovers(connection, user_ids):
            break
    else:
        raise OperatorError(
            "the erasure is not finished, because new rows of this person keep arriving: run "
            "`saferoute users sign-out`, then erase them again"
        )
    (lsn,) = connection.execute("select pg_current_wal_flush_lsn()::text").fetchone()  # type: ignore[misc]
    proven, problems = proof.replicas(connection, user_ids, lsn, seconds)
    if problems:
        raise UnverifiedError(
            f"the person is erased on the primary, but {'; '.join(problems)}: check "
            "`saferoute replicas status`, then run the command again"
        )
    receipts: list[Receipt] = []
    for user_id, erasure_id in erasures.items():
        _clear_redis(user_id, watched[user_id])
        values = [erasure_id, lsn, Jsonb({"primary": 0, **proven})]
        [(finished,)] = connection.execute("select core.finish_erasure(%s, %s, %s)", values)
        receipts.append(finished)
    return receipts, out_of_reach


def count(connection: psycopg.Connection, user_id: UUID) -> list[dict[str, Any]]:
    """Count the rows that an erasure would remove, by table and by archive."""
    found: dict[str, int] = {}
    with bar("Tables read", len(proof.tables(connection))) as advance:
        for relation, rows in proof.count(connection, [user_id], lambda: advance(1)).values():
            found[relation] = found.get(relation, 0) + rows
    with bar("Searching archives (rows read)") as advance:
        for entry in person_archives.candidates(connection, user_id):
            rows = sum(1 for _ in person_archives.rows(connection, entry, user_id, advance))
            found[entry.file_name] = rows
    return [{"from": name, "rows": rows} for name, rows in found.items()]


def receipt(connection: psycopg.Connection, erasure_id: UUID) -> Receipt:
    """Return a stored receipt. Raises OperatorError if it is missing, unfinished or altered."""
    row = connection.execute(
        "select r, r ->> 'digest', core.receipt_digest(r) from core.erasure_receipt(%s) as r",
        [erasure_id],
    ).fetchone()
    if row is None or row[0] is None:
        raise OperatorError(
            "there is no receipt with this id: use the id that `saferoute users erase` printed"
        )
    if row[1] is None:
        raise OperatorError(
            f"the erasure {erasure_id} is not finished: run `saferoute users erase` again"
        )
    if row[1] != row[2]:
        raise OperatorError(
            f"the receipt {erasure_id} was altered in the database, so it does not prove the "
            "erasure: run `saferoute users erase` again"
        )
    return dict(row[0])


def check(connection: psycopg.Connection, copy: Receipt) -> Receipt:
    """Return the stored receipt that matches this copy. Raises OperatorError if they differ."""
    try:
        genuine = receipt(connection, UUID(str(copy.get("erasure_id"))))
    except ValueError as error:
        raise OperatorError(
            "the file is not a receipt of an erasure: it has no erasure_id"
        ) from error
    row = connection.execute("select core.receipt_digest(%s)", [Jsonb(copy)]).fetchone()
    if row != (genuine["digest"],):
        raise OperatorError(
            "the file differs from the stored receipt: print the genuine one with `saferoute "
            f"users receipt {genuine['erasure_id']}`"
        )
    return genuine


def find(connection: psycopg.Connection, user_digest: str) -> UUID | None:
    """Return the id of an erased person whose data a database restore brought back, or None.

    `user_digest` is the hash that identifies the person in the erasure's receipt.
    """
    row = connection.execute("select core.find_erased(%s)", [user_digest]).fetchone()
    assert row is not None
    found: UUID | None = row[0]
    return found


def _begin(connection: psycopg.Connection, user_id: UUID) -> UUID:
    """Open the receipt, and hide the person's walks in turns, because that takes their lock."""
    query = "select count(*) from core.journeys where user_id = %s and erasing_since is null"
    [(walks,)] = connection.execute(query, [user_id])
    step = partial(connection.execute, "select core.begin_erasure(%s, %s)", [user_id, _STEP_WALKS])
    for _ in range(walks // _STEP_WALKS + 1):
        [(erasure_id,)] = maintenance.with_lock_retries(
            connection, "the erasure could not start during this person's upload", step
        )
    return UUID(str(erasure_id))


def _remove(connection: psycopg.Connection, user_id: UUID, advance: archive.Watch) -> set[str]:
    """Delete the person's rows in short transactions, and return the tables that had any."""
    touched: set[str] = set()
    while removed := maintenance.with_lock_retries(
        connection,
        _NOT_DELETED,
        lambda: connection.execute(_STEP, [user_id, STEP_ROWS]).fetchall(),
    ):
        touched.update(leaf for leaf, _ in removed)
        advance(sum(rows for _, rows in removed))
    return touched


def _remove_leftovers(connection: psycopg.Connection, user_ids: list[UUID]) -> bool:
    """Search every table, and remove these people's rows. Return whether there were any."""
    with bar("Tables read", len(proof.tables(connection))) as advance:
        found = proof.count(connection, user_ids, lambda: advance(1))
    statement = "select core.erase_leftovers(%s, %s::regclass, %s)"
    for user_id, leaf in product(user_ids, found):
        step = partial(connection.execute, statement, [user_id, leaf, STEP_ROWS])
        while maintenance.with_lock_retries(connection, _NOT_DELETED, step).fetchone() != (0,):
            pass
    _vacuum(connection, set(found))
    return bool(found)


def _clear_redis(user_id: UUID, journey_ids: list[UUID]) -> None:
    try:
        sessions.end_all(user_id, journey_ids)
    except RedisUnavailableError as error:
        raise UnverifiedError(
            "the person is erased from the database, but their sessions remain, because Redis "
            f"failed: {error}. Check `saferoute status`, then run the command again"
        ) from error


def _vacuum(connection: psycopg.Connection, leaves: set[str]) -> None:
    """Vacuum these tables now, so that the deleted rows do not remain in them as dead tuples.

    Autovacuum might never process an old partition that no longer changes.
    """
    for leaf in sorted(leaves):
        name = sql.SQL(leaf)
        connection.execute(sql.SQL("vacuum (skip_locked, truncate false) {}").format(name))
