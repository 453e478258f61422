"""A client of Google's Routes API. It supplies Google's duration for a trip, and the whole route if
our map does not cover the trip.

Google's terms require attribution, allow its routes to be drawn only on a Google map, and forbid
storing results. So its response goes only to the caller, and never to the database, a cache or a
log.
"""

from typing import NamedTuple

from pydantic import SecretStr

from api.endpoints.outside.breakers import NoAnswerError, Outbound, Service
from api.endpoints.outside.formats import Trip
from api.endpoints.outside.http import Json, Outgoing
from common.providers.retry_after import seconds

ATTRIBUTION = "Google Maps"
WARNING = "Google's walks are in beta: they may lack pavements and footpaths."
"""Google's terms require this warning wherever one of its walks is shown."""
# Allow 48 requests a second, which is just below Google's quota of 3,000 requests a minute per
# project.
_SERVICE = Service("google_routes", per_second=48, burst=100)
_FIELDS = "routes.duration,routes.distanceMeters,routes.polyline.geoJsonLinestring"


class GoogleWalk(NamedTuple):
    """The walk that Google recommends."""

    duration_s: int
    length_m: int
    line: Json
    """A GeoJSON LineString."""

    def feature(self) -> Json:
        """Return the walk as a GeoJSON feature. Its risk is null, because it lies
        outside our map.
        """
        return {
            "type": "Feature",
            "geometry": self.line,
            "properties": {
                "label": "google",
                "source": "google",
                "attribution": ATTRIBUTION,
                "show_on": "google_maps_only",
                "warning": WARNING,
                "length_m": self.length_m,
                "duration_s": self.duration_s,
                "exposure": None,
                "risk": None,
                "covered_share": 0,
            },
        }


class GoogleRoutes:
    """A client of the Routes API."""

    def __init__(self, url: str, key: SecretStr) -> None:
        """`url` is the base URL of the API."""
        self._url = f"{url.rstrip('/')}/directions/v2:computeRoutes"
        self._key = key

    async def walk(
        self, trip: Trip, outbound: Outbound, outgoing: Outgoing, within_s: float
    ) -> GoogleWalk | None:
        """Return the recommended walk, or None if Google has none. Raises NoAnswerError."""
        request = {
            "origin": _place(trip.from_lon, trip.from_lat),
            "destination": _place(trip.to_lon, trip.to_lat),
            "travelMode": "WALK",
            "polylineQuality": "HIGH_QUALITY",
            "polylineEncoding": "GEO_JSON_LINESTRING",
        }
        headers = {"X-Goog-Api-Key": self._key.get_secret_value(), "X-Goog-FieldMask": _FIELDS}
        async with outbound.turn(_SERVICE, within_s=within_s):
            status, answer = await outgoing.ask("POST", self._url, json=request, headers=headers)
            try:
                if status != 200:
                    # Record only the status word: the message may name our Google project.
                    raise NoAnswerError(
                        f"Google returned HTTP {status}, {answer['error']['status']}"[:60]
                    )
                routes = answer.get("routes", ())
                return _walk(routes[0]) if routes else None
            except LookupError, TypeError, ValueError, AttributeError:
                raise NoAnswerError("Google's response has an unexpected format") from None


def _place(lon: float, lat: float) -> Json:
    return {"location": {"latLng": {"longitude": lon, "latitude": lat}}}


def _walk(route: Json) -> GoogleWalk:
    duration_s, line = seconds(route["duration"]), route["polyline"]["geoJsonLinestring"]
    if duration_s is None or line["type"] != "LineString":
        raise ValueError
    # Google omits fields whose value is 0.
    return GoogleWalk(round(duration_s), int(route.get("distanceMeters", 0)), line)
