"""`/outside-routes`: our own walks together with those of third-party routing engines.

Our search runs as for `safe_routes`, and the other engines are queried concurrently.
"""

import asyncio
from collections.abc import Awaitable, Callable

import orjson
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from api.callers.admission import Admission
from api.catalogue.cache import SCHEMA, Catalogue
from api.endpoints.outside import google_routes
from api.endpoints.outside.engines import Outside
from api.endpoints.outside.formats import Trip
from api.endpoints.outside.google_routes import GoogleWalk
from api.endpoints.outside.http import Json
from api.http.responses import response
from api.rpc.body import json_body, named_arguments
from api.rpc.call import Dispatcher
from api.rpc.read import in_address
from api.shared.errors import JSON, NOSNIFF, PRIVATE, RequestError

PATH = "/outside-routes"
_NO_STREETS = ("SR011", "SR014")
_GOOGLE_ALONE = "There are no streets of ours: the walk is Google's, and its risk is unknown."
_OURS_ALONE = "No other routing engine was asked, because it would ignore step_free and keep_away."


class OutsideRoutes:
    """The handler of `/outside-routes`."""

    def __init__(
        self,
        catalogue: Catalogue,
        admission: Admission,
        dispatcher: Dispatcher,
        outside: Outside,
    ) -> None:
        """Callers are authenticated and rate-limited as for `safe_routes`."""
        self._catalogue = catalogue
        self._admission = admission
        self._dispatcher = dispatcher
        self._outside = outside

    def route(self) -> Route:
        """Return the Starlette route."""
        return Route(PATH, self._answer, methods=["GET", "POST"])

    async def _answer(self, request: Request) -> Response:
        endpoint_class = self._catalogue.contents.path_classes.get(PATH, "routes")
        caller, admitted = await self._admission.let_in(request, endpoint_class)
        named = await self._arguments(request)

        async def ours() -> str:
            """Call `safe_routes` as this caller."""
            return await self._dispatcher.call_by_name(
                "safe_routes", named, caller, request.state.call.trace, path=PATH
            )

        answer = await self._walks(ours, named)
        return response(200, [JSON, PRIVATE, NOSNIFF, *admitted], orjson.dumps(answer))

    async def _arguments(self, request: Request) -> Json:
        """Read the arguments of `safe_routes`."""
        contents = self._catalogue.contents
        if request.method == "POST":
            body = await json_body(dict(request.headers.raw), request.receive, contents)
            return named_arguments(body or b"{}")
        endpoint = await self._catalogue.endpoint(SCHEMA, "safe_routes")
        return in_address(request.scope["query_string"], endpoint)

    async def _walks(self, search: Callable[[], Awaitable[str]], named: Json) -> Json:
        """Return our routes together with those of the third-party engine.

        If our map does not cover the trip, return only Google's route. If Google has no route
        either, raise the error of our own search.
        """
        if named.get("step_free") not in (None, False, "false") or named.get("keep_away"):
            return _merge(_parsed(await search()), {"notice": _OURS_ALONE, "features": []})
        trip = _trip(named)
        # The coordinates are invalid. Run only our own search, which reports the error.
        if trip is None:
            return _parsed(await search())
        theirs = asyncio.create_task(self._outside.walks(trip))
        google = asyncio.create_task(self._outside.google_walk(trip))
        try:
            ours = await search()
            answer = _merge(_parsed(ours), await self._outside.rated(ours, await theirs))
            if self._outside.has_google:
                answer |= _google_fields(await google)
            return answer
        except RequestError as refusal:
            walk = await google if refusal.code in _NO_STREETS else None
            if walk is None:
                raise
            return {
                "type": "FeatureCollection",
                "notice": _GOOGLE_ALONE,
                "features": [walk.feature()],
            }
        finally:
            theirs.cancel()
            google.cancel()


def _trip(named: Json) -> Trip | None:
    """Return the trip, or None if its coordinates are missing or out of range."""
    try:
        trip = Trip(*(float(named[name]) for name in Trip._fields))
    except KeyError, TypeError, ValueError:
        return None
    limits = Trip(180, 90, 180, 90)
    return trip if all(abs(a) <= limit for a, limit in zip(trip, limits, strict=True)) else None


def _parsed(answer: str) -> Json:
    found: Json = orjson.loads(answer)
    return found


def _merge(ours: Json, theirs: Json) -> Json:
    """Merge two responses, with our walks first."""
    notices = [found["notice"] for found in (ours, theirs) if found["notice"]]
    return ours | {
        "notice": " ".join(notices) or None,
        "features": ours["features"] + theirs["features"],
    }


def _google_fields(walk: GoogleWalk | None) -> Json:
    """Return Google's duration, and the attribution and warning that its terms require."""
    return {
        "google_duration_s": None if walk is None else walk.duration_s,
        "google_attribution": google_routes.ATTRIBUTION,
        "google_warning": google_routes.WARNING,
    }
