"""Group commit: store small `record_points` calls of many callers in one statement."""

import re
from typing import NamedTuple

import asyncpg

from api.catalogue.functions import Function
from api.database.batches import BODY_LIMIT, Batches
from api.database.servers import Servers
from api.rpc.publications import Publications
from api.shared.caller import Caller

RECORD_POINTS = "record_points"
"""The function whose small calls are batched."""
_STORE = """
select answers, '[' || nullif(current_setting('response.publications', true), '') || ']'
from core.record_points_together($1, $2) as answers
"""
_ARGUMENTS = {"journey_id", "points"}
_UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE)


class _Call(NamedTuple):
    user_id: str | None
    body: str
    timeout: float


class GroupCommit:
    """Collects small calls and stores them in batches."""

    def __init__(self, servers: Servers, publications: Publications) -> None:
        self._servers = servers
        self._publications = publications
        self._batches = Batches(self._store)
        self.gate = self._batches.gate

    @staticmethod
    def takes(function: Function, caller: Caller, body: str) -> bool:
        """Return whether this call can be batched."""
        return (
            function.name == RECORD_POINTS
            and len(body) <= BODY_LIMIT
            and caller.role == "authenticated"
            and caller.user_id is not None
            and _UUID.fullmatch(caller.user_id) is not None
            and function.types.keys() == _ARGUMENTS
        )

    async def record(self, caller: Caller, body: str, timeout: float) -> str | None:
        """Store the call in a batch, and return its JSON result.

        Returns None if the call was not stored. It must then be run alone, which reports the
        reason. Raises RequestError (503) if the queue is full or the database is unavailable.
        """
        return await self._batches.add(_Call(caller.user_id, body, timeout))

    async def close(self) -> None:
        """Store the calls that are still waiting in the current batch."""
        await self._batches.close()

    async def _store(self, calls: list[_Call]) -> list[str | None]:
        arguments = [call.user_id for call in calls], f"[{','.join([call.body for call in calls])}]"
        try:
            # A retry is safe: points that were already stored count as duplicates.
            [[answers, publications]] = await self._servers.write(
                _STORE, arguments, calls[0].timeout, is_repeatable=True, is_upload=True
            )
        except asyncpg.PostgresError:
            # The error may concern only one of the calls. Return None for all of them, so that each
            # call is then run on its own.
            return [None] * len(calls)
        if publications is not None:
            self._publications.publish_all(publications)
        stored: list[str | None] = answers
        return stored
