"""Finish erasing the accounts and walks that people have deleted through the API.

The API removes their rows from the tables. This module does what the API cannot: it rewrites the
archives, and verifies the erasure on the standbys.
"""

import math
import time
from collections import deque
from functools import partial
from uuid import UUID

import psycopg

from ops.people import archives, erasure
from ops.shared import maintenance
from ops.shared.errors import OperatorError
from ops.shared.progress import bar, step

TURN = 50
"""The number of accounts, or of walks, that are finished together."""
_REPLICA_WAIT_S = 60
_ACCOUNTS = """
select person_id from core.deleted_accounts
where erased_at is null and not core.alerts_need_person(person_id) order by deleted_at
"""
_JOURNEYS = """
select journey_id from core.removed_journeys
where erased_at is null and not core.alerts_need_journey(journey_id)
"""


def due(connection: psycopg.Connection) -> tuple[list[UUID], list[UUID]]:
    """Return the ids of the deleted accounts, and of the deleted journeys, still to be erased.

    Accounts and journeys that an open alert still needs are left out.
    """
    accounts, journeys = (
        [found for (found,) in connection.execute(query)] for query in (_ACCOUNTS, _JOURNEYS)
    )
    return accounts, journeys


def finish(connection: psycopg.Connection, seconds: float = math.inf) -> None:
    """Run the erasures that are due, oldest first, and begin no further turn after `seconds`.

    `connection` must come from `maintenance.exclusive()`. Raises OperatorError at the end if an
    erasure failed or had no turn. The next run continues with those.
    """
    deadline = time.monotonic() + seconds
    problems: list[str] = []
    with maintenance.noting_failure(problems):
        connection.execute("select core.close_other_erased()")
    accounts, journeys = due(connection)
    if journeys:
        with maintenance.noting_failure(problems):
            _finish_journeys(connection, journeys)
    turns = deque(_turns(accounts))
    while turns:
        people = turns.popleft()
        try:
            problems += erasure.erase_together(connection, people, _REPLICA_WAIT_S)[1]
        except erasure.UnverifiedError as error:
            # Every further turn would wait for the same standby or for Redis.
            problems.append(str(error))
            break
        except (OperatorError, psycopg.Error) as error:
            if len(people) == 1:
                problems.append(maintenance.explain(error))
            else:
                # Take them one by one, so that one person's fault does not hold up the others.
                turns.extendleft([user_id] for user_id in reversed(people))
        if turns and time.monotonic() > deadline:
            problems.append(
                f"deleted accounts that are left for the next run: {sum(map(len, turns)):,}. "
                "`saferoute users finish-deletions` finishes them now"
            )
            break
    if problems:
        raise OperatorError("; ".join(dict.fromkeys(problems)))


def finish_after_restore() -> None:
    """Finish the erasures that a restore has replayed. Raises OperatorError if some remain."""
    # The workers have just started, and may hold the lock for their own maintenance.
    with maintenance.exclusive("restore") as connection, step("Finishing erasures"):
        try:
            finish(connection)
        except OperatorError as error:
            raise OperatorError(
                f"The database is restored, but erasures are not finished: {error}. Correct that, "
                "and run `saferoute users finish-deletions`."
            ) from error


def _finish_journeys(connection: psycopg.Connection, journeys: list[UUID]) -> None:
    with bar("Searching archives (rows read)") as advance:
        archives.remove_journeys(connection, journeys, advance)
    for turn in _turns(journeys):
        erase = partial(connection.execute, "select core.finish_removed_journeys(%s)", [turn])
        maintenance.with_lock_retries(connection, "deleted walks could not be erased", erase)


def _turns(ids: list[UUID]) -> list[list[UUID]]:
    return [ids[first : first + TURN] for first in range(0, len(ids), TURN)]
