"""Queries the configured third-party routing engines for a trip.

An engine is left out if its response is invalid or takes longer than `WITHIN_S` seconds.
"""

import logging
from collections.abc import Sequence

import asyncpg
import orjson

from api.database.servers import Servers
from api.endpoints.outside.breakers import NoAnswerError, Outbound
from api.endpoints.outside.formats import Engine, Trip
from api.endpoints.outside.google_routes import GoogleRoutes, GoogleWalk
from api.endpoints.outside.http import Json, Outgoing
from api.shared.errors import RequestError
from common.settings import Settings

WITHIN_S = 2.5
_RATING_TIMEOUT = 5.0
"""Timeout in seconds for rating the other engine's walks in our database."""
_RATE = "select tasks.outside_routes($1, $2, $3, $4)::text as answer"
_UNANSWERED: Json = {
    "features": [],
    "notice": "Another routing engine was asked too, but did not answer.",
}

logger = logging.getLogger("saferoute.api")


class Outside:
    """The client of all configured third-party engines."""

    def __init__(self, settings: Settings, servers: Servers) -> None:
        """Read the settings. An engine that is not configured is never contacted."""
        self._servers = servers
        self._outbound = Outbound(servers)
        self._outgoing = Outgoing()
        self._attribution = settings.routes_attribution
        engine, url = settings.routes_engine, settings.routes_url
        if (engine is None) != (url is None):
            logger.error(
                "[engine.not_configured] The external routing engine is not used. Set both "
                "SAFEROUTE_ROUTES_ENGINE and SAFEROUTE_ROUTES_URL, or neither."
            )
        self._engine = Engine(engine, url) if engine and url else None
        key = settings.google_routes_key
        self._google = GoogleRoutes(settings.google_routes_url, key) if key else None
        self.has_google = self._google is not None

    def close(self) -> None:
        """Stop recording the outcomes of requests."""
        self._outbound.close()

    async def walks(self, trip: Trip) -> Sequence[Json] | None:
        """Return the third-party engine's routes, not yet rated for risk. The result is empty if no
        engine is configured, and None if the engine gives no usable response.
        """
        if self._engine is None:
            return ()
        try:
            return await self._engine.walks(trip, self._outbound, self._outgoing, WITHIN_S)
        except NoAnswerError:
            return None

    async def google_walk(self, trip: Trip) -> GoogleWalk | None:
        """Return the walk that Google recommends, or None if there is none or the call fails."""
        if self._google is None:
            return None
        try:
            return await self._google.walk(trip, self._outbound, self._outgoing, WITHIN_S)
        except NoAnswerError:
            return None

    async def rated(self, ours: str, walks: Sequence[Json] | None) -> Json:
        """Rate the risk of the third-party engine's `walks` in SQL. `ours` is the JSON response of
        our own search.

        Return a dict with `features`, the routes that are worth offering beside ours, and a
        `notice` for the user. `walks` is None if the engine did not respond.
        """
        if walks is None:
            return _UNANSWERED
        if not walks or self._engine is None:
            return {"features": [], "notice": None}
        given = (ours, orjson.dumps(walks).decode(), self._engine.name, self._attribution)
        try:
            [row] = await self._servers.read(_RATE, given, _RATING_TIMEOUT)
        except RequestError, asyncpg.PostgresError:
            return _UNANSWERED
        rated: Json = orjson.loads(row["answer"])
        return rated
