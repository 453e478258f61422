"""A copy of token issuers' public keys in the database. A process uses it if it cannot fetch the
keys from the issuer.
"""

import logging
from typing import Any

import asyncpg
import orjson

from api.database.servers import Servers
from api.shared.errors import RequestError

_TIMEOUT_S = 2.0

logger = logging.getLogger("saferoute.api")


class StoredKeys:
    """Reads and writes `core.issuer_keys`. A database failure is logged and never raised."""

    def __init__(self, servers: Servers) -> None:
        """Use the process's database connections."""
        self._servers = servers

    async def save(self, source: str, key_set: dict[str, Any]) -> None:
        """Store a key set that has just been fetched."""
        arguments = (source, orjson.dumps(key_set).decode())
        try:
            await self._servers.write("select auth.keep_issuer_keys($1, $2)", arguments, _TIMEOUT_S)
        except (RequestError, asyncpg.PostgresError) as error:
            logger.warning(
                "[issuer.store_failed] Could not cache the keys of the token issuer %s in "
                "PostgreSQL (%s). Its tokens still work.",
                source,
                type(error).__name__,
            )

    async def load(self, source: str) -> tuple[dict[str, Any], float] | None:
        """Return the stored key set and its age in seconds, or None."""
        statement = "select key_set, age_s from auth.kept_issuer_keys($1)"
        try:
            rows = await self._servers.read(statement, (source,), _TIMEOUT_S, is_priority=True)
        except (RequestError, asyncpg.PostgresError) as error:
            logger.warning(
                "[issuer.load_failed] Could not read the cached keys of the token issuer %s from "
                "PostgreSQL (%s). Its tokens work once the issuer responds.",
                source,
                type(error).__name__,
            )
            return None
        return (orjson.loads(rows[0]["key_set"]), rows[0]["age_s"]) if rows else None
