"""Request and response formats of the third-party routing engines OSRM and Valhalla.

Both engines return routes as encoded polylines with six decimal places. The SQL function
`tasks.outside_routes` decides which of those routes are usable.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

from api.endpoints.outside.breakers import NoAnswerError, Outbound, Service
from api.endpoints.outside.http import Json, Outgoing

_MOST_WALKS = 3


class Trip(NamedTuple):
    """The start and the destination of a walk, in degrees."""

    from_lon: float
    from_lat: float
    to_lon: float
    to_lat: float


@dataclass(frozen=True, slots=True)
class _Dialect:
    """The request and response format of one kind of engine."""

    request: Callable[[Trip], tuple[str, str, Mapping[str, Any]]]
    """Builds the HTTP method, the path and the httpx arguments for a trip."""
    walks: Callable[[Json], list[Json]]
    """Extracts `polyline` and `duration_s` of each walk from a response."""
    error: str
    """The JSON key that holds the error code."""
    no_walk: tuple[object, ...]
    """Error codes which mean that the engine works but has no walk for this trip."""


@dataclass(frozen=True, slots=True)
class Engine:
    """A third-party routing engine and its base URL."""

    name: str
    url: str

    async def walks(
        self, trip: Trip, outbound: Outbound, outgoing: Outgoing, within_s: float
    ) -> Sequence[Json]:
        """Request walks, each with `polyline` and `duration_s`. Raises NoAnswerError."""
        dialect = _DIALECTS[self.name]
        method, path, content = dialect.request(trip)
        async with outbound.turn(Service(self.name), within_s=within_s):
            status, answer = await outgoing.ask(method, self.url.rstrip("/") + path, **content)
            if status != 200:
                error = answer.get(dialect.error)
                if error in dialect.no_walk:
                    return ()
                # Record only the code, because the message may contain the positions.
                code = f", {error}" if error and str(error).isalnum() else ""
                raise NoAnswerError(f"the routing engine returned HTTP {status}{code[:30]}")
            try:
                return dialect.walks(answer)[:_MOST_WALKS]
            except LookupError, TypeError, ValueError, AttributeError:
                raise NoAnswerError(
                    "the routing engine's response has an unexpected format"
                ) from None


def _osrm_request(trip: Trip) -> tuple[str, str, Mapping[str, Any]]:
    places = f"{trip.from_lon:.6f},{trip.from_lat:.6f};{trip.to_lon:.6f},{trip.to_lat:.6f}"
    # Send "true", because only newer OSRM servers accept a number for `alternatives`.
    options = {"alternatives": "true", "geometries": "polyline6", "overview": "full"}
    return "GET", f"/route/v1/foot/{places}", {"params": options}


def _osrm_walks(answer: Json) -> list[Json]:
    return [_walk(route["geometry"], route["duration"]) for route in answer["routes"]]


def _valhalla_request(trip: Trip) -> tuple[str, str, Mapping[str, Any]]:
    places = [
        {"lon": trip.from_lon, "lat": trip.from_lat},
        {"lon": trip.to_lon, "lat": trip.to_lat},
    ]
    wanted = {"costing": "pedestrian", "alternates": _MOST_WALKS - 1, "directions_type": "none"}
    return "POST", "/route", {"json": {"locations": places, **wanted}}


def _valhalla_walks(answer: Json) -> list[Json]:
    trips = [answer["trip"], *(other["trip"] for other in answer.get("alternates", ()))]
    # A trip with two locations has exactly one leg.
    return [_walk(trip["legs"][0]["shape"], trip["summary"]["time"]) for trip in trips]


def _walk(polyline: object, duration_s: Any) -> Json:
    return {"polyline": polyline, "duration_s": float(duration_s)}


_DIALECTS = {
    "osrm": _Dialect(_osrm_request, _osrm_walks, "code", ("NoRoute", "NoSegment", "TooBig")),
    "valhalla": _Dialect(
        _valhalla_request,
        _valhalla_walks,
        "error_code",
        # Valhalla's codes for: too far, not connected, no street nearby, unreachable, and no path.
        (154, 170, 171, 441, 442),
    ),
}
