"""Stand-ins for the routing engines OSRM, Valhalla and Google, based on their documentation.

- OSRM: project-osrm.org/docs, "HTTP server"; an error is status 400 with a `code`.
- Valhalla: "Valhalla routing service API reference"; an error is status 400 with an `error_code`.
- Google: "Method: computeRoutes"; a response has only the fields in the mask, and omits zeros.
"""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler
from threading import Event
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from tests.support.http_server import respond, serve_http

GOOGLE_KEY = "AIza-the-key-of-the-tests-0123456789"
_OSRM = re.compile(r"/route/v1/\w+/([-\d.]+),([-\d.]+);([-\d.]+),([-\d.]+)")
_OSRM_OPTIONS = {
    "alternatives": r"true|false",
    "geometries": r"polyline|polyline6|geojson",
    "overview": r"simplified|full|false",
}

Answer = tuple[int, dict[str, str], bytes]


@dataclass(frozen=True)
class KnownWalk:
    """A fixed route that the stand-ins return for any request within `StandIn.bounds`."""

    polyline6: str
    coordinates: list[list[float]]
    duration_s: float
    length_m: float


@dataclass
class StandIn:
    """Simulates OSRM, Valhalla and Google at one URL. The request's path selects the engine."""

    url: str = ""
    walks: list[KnownWalk] = field(default_factory=list)
    bounds: tuple[float, float, float, float] = (-180, -90, 180, 90)
    """The bounds of the map: west, south, east, north."""
    instead: Answer | None = None
    """If set, this is the response to every request."""
    hangs: bool = False
    requests: list[str] = field(default_factory=list)
    """Paths of the requests so far."""
    ended: Event = field(default_factory=Event)

    def answer(self, method: str, address: str, headers: Any, body: bytes) -> Answer:
        path = urlsplit(address).path
        self.requests.append(path)
        if self.hangs:
            self.ended.wait()
        if self.instead is not None:
            return self.instead
        if path == "/directions/v2:computeRoutes" and method == "POST":
            return self._google(headers, json.loads(body))
        if path == "/route" and method == "POST":
            return self._valhalla(json.loads(body))
        return self._osrm(address)

    def _is_within_bounds(self, *places: tuple[float, float]) -> bool:
        west, south, east, north = self.bounds
        return all(west <= lon <= east and south <= lat <= north for lon, lat in places)

    def _osrm(self, address: str) -> Answer:
        parts = urlsplit(address)
        found = _OSRM.fullmatch(parts.path)
        if found is None:
            return _json(400, {"code": "InvalidUrl", "message": "URL string malformed"})
        options = dict(parse_qsl(parts.query))
        for name, value in options.items():
            if not re.fullmatch(_OSRM_OPTIONS.get(name, ""), value):
                return _json(400, {"code": "InvalidQuery", "message": "Query string malformed"})
        a, b, c, d = map(float, found.groups())
        if not self._is_within_bounds((a, b), (c, d)):
            refusal = f"Could not find a matching segment for coordinate {a},{b}"
            return _json(400, {"code": "NoSegment", "message": refusal})
        assert options["geometries"] == "polyline6"
        routes = [
            {
                "geometry": walk.polyline6,
                "legs": [{"steps": [], "summary": "", "distance": walk.length_m}],
                "weight_name": "duration",
                "weight": walk.duration_s,
                "duration": walk.duration_s,
                "distance": walk.length_m,
            }
            for walk in self.walks[: 2 if options.get("alternatives") == "true" else 1]
        ]
        return _json(200, {"code": "Ok", "routes": routes, "waypoints": []})

    def _valhalla(self, request: dict[str, Any]) -> Answer:
        def refusal(code: int, error: str) -> Answer:
            error_body = {
                "error_code": code,
                "error": error,
                "status_code": 400,
                "status": "Bad Request",
            }
            return _json(400, error_body)

        if request.get("costing") != "pedestrian":
            return refusal(124, "No edge/node costing provided")
        if not self._is_within_bounds(
            *((place["lon"], place["lat"]) for place in request["locations"])
        ):
            return refusal(171, "No suitable edges near location")
        trips = [
            {
                "trip": {
                    "locations": request["locations"],
                    "legs": [{"summary": {"time": walk.duration_s}, "shape": walk.polyline6}],
                    "summary": {"time": walk.duration_s, "length": walk.length_m / 1000},
                    "status_message": "Found route between points",
                    "status": 0,
                    "units": "kilometers",
                }
            }
            for walk in self.walks[: 1 + request.get("alternates", 0)]
        ]
        others = {"alternates": trips[1:]} if trips[1:] else {}
        return _json(200, {**trips[0], **others})

    def _google(self, headers: Any, request: dict[str, Any]) -> Answer:
        def refusal(status: int, word: str, message: str) -> Answer:
            return _json(status, {"error": {"code": status, "message": message, "status": word}})

        if headers.get("X-Goog-Api-Key") != GOOGLE_KEY:
            return refusal(400, "INVALID_ARGUMENT", "API key not valid.")
        mask = headers.get("X-Goog-FieldMask", "").split(",")
        if mask == [""]:
            return refusal(400, "INVALID_ARGUMENT", "FieldMask is a required parameter.")
        assert request["travelMode"] == "WALK"
        assert request["polylineEncoding"] == "GEO_JSON_LINESTRING"
        places = [request[end]["location"]["latLng"] for end in ("origin", "destination")]
        if not self.walks or any(not -90 <= place["latitude"] <= 90 for place in places):
            return _json(200, {})
        walk = self.walks[0]
        line = {"type": "LineString", "coordinates": walk.coordinates}
        known: dict[str, dict[str, Any]] = {
            "routes.duration": {"duration": f"{walk.duration_s:.0f}s"},
            "routes.distanceMeters": {"distanceMeters": round(walk.length_m)},
            "routes.polyline.geoJsonLinestring": {"polyline": {"geoJsonLinestring": line}},
        }
        return _json(200, {"routes": [{k: v for name in mask for k, v in known[name].items()}]})


def _json(status: int, answer: dict[str, Any]) -> Answer:
    return status, {"Content-Type": "application/json"}, json.dumps(answer).encode()


@contextmanager
def standing_in() -> Iterator[StandIn]:
    """Run the engines on a free port until the block ends."""
    engines = StandIn()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            status, headers, answer = engines.answer(self.command, self.path, self.headers, body)
            with suppress(ConnectionError):  # Some tests disconnect on purpose.
                respond(self, status, answer, {**headers, "Content-Length": len(answer)})

        do_POST = do_GET  # noqa: N815

    with serve_http(Handler) as url:
        engines.url = url
        try:
            yield engines
        finally:
            engines.ended.set()
