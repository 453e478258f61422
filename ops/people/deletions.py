"""Finish erasing the accounts and walks that people have deleted through the API.

The API removes their rows from the tables. This module does what the API cannot: it rewrites the
archives, and verifies the erasure on the standbys.
"""

from uuid import UUID

import psycopg

from ops.people import archives, erasure
from ops.shared.errors import OperatorError
from ops.shared.progress import bar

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


def finish(connection: psycopg.Connection) -> None:
    """Run all erasures that are due. `connection` must come from `upkeep.exclusive()`.

    Raises OperatorError at the end if an erasure failed. The next run retries it.
    """
    accounts, journeys = due(connection)
    problems: list[str] = []
    if journeys:
        try:
            with bar("Searching archives (rows read)") as advance:
                archives.remove_journeys(connection, journeys, advance)
            connection.execute("select core.finish_removed_journeys(%s)", [journeys])
        except OperatorError as error:
            problems.append(str(error))
    for user_id in accounts:
        try:
            problems += erasure.erase(connection, user_id, _REPLICA_WAIT_S)[1]
        except OperatorError as error:
            # Skip the remaining accounts. The likely cause is a standby or Redis that does not
            # respond, and every further erasure would wait for the same timeout.
            problems.append(str(error))
            break
    if problems:
        raise OperatorError("; ".join(dict.fromkeys(problems)))
