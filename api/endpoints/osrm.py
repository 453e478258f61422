"""`/route/v1/{profile}/{coordinates}`: the route service of OSRM's HTTP API.

A request is translated into a call of `safe_routes` with the `guidance` argument. That SQL function
checks the options and builds OSRM's Route objects. This module wraps those objects, or the error,
in OSRM's response format.
"""

import math
import re
from collections import Counter
from itertools import accumulate
from typing import Any

import orjson
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from api.callers.admission import Admission
from api.catalogue.cache import Catalogue
from api.http.responses import response
from api.rpc.call import Dispatcher
from api.rpc.route_engine import OSRM_PATH
from api.schemas.osrm_answers import RESPONSE_FIELDS, WALK_FIELDS
from api.shared.caller import Caller
from api.shared.errors import JSON, NOSNIFF, PRIVATE, RequestError

Position = tuple[float, float]
"""A longitude and a latitude."""

PATH = OSRM_PATH
_MOST_POSITIONS = 10
_PROFILES = {
    "safest": "safest",
    "balanced": "balanced",
    "shortest": "shortest",
    "foot": "balanced",
    "walking": "balanced",
}
_OSRM_DEFAULTS = {
    "alternatives": "false",
    "steps": "false",
    "annotations": "false",
    "geometries": "polyline",
    "overview": "simplified",
}
_IGNORED = (
    *("hints", "generate_hints", "bearings", "approaches", "continue_straight", "snapping"),
    *("roundabout_exits", "access_token"),
)
"""Options that are accepted but have no effect. OSRM clients send them by default, so we must not
reject them. Most concern vehicles and do not apply to a walker, who can turn anywhere.
"""
_CODES = {
    "SR010": "InvalidValue",
    "SR011": "NoSegment",
    "SR012": "NoRoute",
    "SR013": "TooBig",
    "SR014": "NoSegment",
    "SR179": "InvalidQuery",
}
_NUMBER = r"-?[0-9]{1,9}(?:\.[0-9]{0,30})?(?:[eE]-?[0-9]{1,2})?"
_PAIR = re.compile(f"({_NUMBER}),({_NUMBER})")
_CIRCLE = re.compile(f"(?P<lon>{_NUMBER}),(?P<lat>{_NUMBER}),(?P<radius_m>{_NUMBER})")
_POLYLINE = re.compile(r"polyline(6?)\(((?:[_-~]{0,6}[?-^])*)\)")
_POLYLINE_NUMBER = re.compile(r"[_-~]*[?-^]")


class Osrm:
    """The handler of `/route/v1`."""

    def __init__(self, catalogue: Catalogue, admission: Admission, dispatcher: Dispatcher) -> None:
        """Callers are authenticated and rate-limited as for `safe_routes`."""
        self._catalogue = catalogue
        self._admission = admission
        self._dispatcher = dispatcher

    def route(self) -> Route:
        """Return the Starlette route.

        It matches every path under `/route/`, so that a malformed URL gets an error in OSRM's
        format instead of our 404.
        """
        return Route("/route/{address:path}", self._answer)

    async def _answer(self, request: Request) -> Response:
        endpoint_class = self._catalogue.contents.path_classes.get(PATH, "routes")
        caller, admitted = await self._admission.let_in(request, endpoint_class)
        try:
            status, answer = 200, await self._routes(request, caller)
        except RequestError as refusal:
            # Only 400 and 422 become OSRM errors. Others, such as rate limits and outages, keep our
            # status and format.
            if refusal.status not in (400, 422):
                raise
            status, answer = 400, _osrm_error(refusal)
        return response(status, [JSON, PRIVATE, NOSNIFF, *admitted], orjson.dumps(answer))

    async def _routes(self, request: Request, caller: Caller) -> dict[str, Any]:
        profile, positions = _address(request.path_params["address"])
        options = _options(request)
        radiuses = _radiuses(options.pop("radiuses", ""), len(positions))
        skips_waypoints = _flag("skip_waypoints", options.pop("skip_waypoints", "false"))
        walks = orjson.loads(
            await self._dispatcher.call_by_name(
                "safe_routes",
                _arguments(profile, positions, options),
                caller,
                request.state.call.trace,
                path=PATH,
            )
        )
        numbers = (
            options["waypoints"].split(";") if "waypoints" in options else range(len(radiuses))
        )
        for number, waypoint in zip(map(int, numbers), walks["waypoints"], strict=True):
            if waypoint["distance"] > radiuses[number]:
                raise _refusal(
                    "NoSegment", f"No walkable way within the radius of position {number}."
                )
        routes = [
            walk["guidance"] | {name: walk[name] for name in WALK_FIELDS}
            for walk in (feature["properties"] for feature in walks["features"])
        ]
        answer = {"code": "Ok", "routes": routes} | {name: walks[name] for name in RESPONSE_FIELDS}
        return answer if skips_waypoints else answer | {"waypoints": walks["waypoints"]}


def _refusal(code: str, message: str) -> RequestError:
    """Return a 400 error with one of OSRM's codes."""
    return RequestError(400, code, message)


def _osrm_error(refusal: RequestError) -> dict[str, str]:
    """Convert an error to OSRM's error body.

    A code that has only letters, such as `NoRoute`, is already an OSRM code. Any other code is
    translated.
    """
    code = refusal.code if refusal.code.isalpha() else _CODES.get(refusal.code, "InvalidOptions")
    message, details, hint = (refusal.body[key] or "" for key in ("message", "details", "hint"))
    # The details are often only a name or a value, which cannot stand as a sentence.
    parts = filter(None, (f"{message.removesuffix('.')}: {details}" if details else message, hint))
    sentences = (part if part.endswith((".", "?")) else f"{part}." for part in parts)
    return {"code": code, "message": " ".join(sentences)}


def _address(address: str) -> tuple[str, list[Position]]:
    """Read `v1/{profile}/{coordinates}[.json]`. Raises RequestError."""
    parts = address.removesuffix(".json").split("/")
    if len(parts) != 3:
        raise _refusal(
            "InvalidUrl", f"The path must be {PATH}/{{profile}}/{{lon}},{{lat}};{{lon}},{{lat}}"
        )
    version, profile, coordinates = parts
    if version != "v1":
        raise _refusal("InvalidVersion", "The version in the path must be v1.")
    if profile not in _PROFILES:
        raise _refusal("InvalidValue", f"The profile must be one of {', '.join(_PROFILES)}.")
    positions = _positions(coordinates)
    if len(positions) < 2:
        raise _refusal("InvalidOptions", "A route needs at least two positions.")
    if len(positions) > _MOST_POSITIONS:
        raise _refusal("TooBig", f"Send at most {_MOST_POSITIONS} positions for a route.")
    return _PROFILES[profile], positions


def _positions(coordinates: str) -> list[Position]:
    """Read `lon,lat;lon,lat`, `polyline(...)` or `polyline6(...)`. Raises RequestError."""
    if encoded := _POLYLINE.fullmatch(coordinates):
        unit = 1e6 if encoded[1] else 1e5
        steps = [_polyline_number(text) for text in _POLYLINE_NUMBER.findall(encoded[2])]
        if len(steps) % 2 == 0:
            lats, lons = accumulate(steps[::2]), accumulate(steps[1::2])
            return [(lon / unit, lat / unit) for lon, lat in zip(lons, lats, strict=True)]
    pairs = [_PAIR.fullmatch(pair) for pair in coordinates.split(";")]
    if not all(pairs):
        raise _refusal("InvalidQuery", "Send the positions as lon,lat;lon,lat or as polyline(...).")
    return [(float(pair[1]), float(pair[2])) for pair in pairs if pair]


def _polyline_number(text: str) -> int:
    """Decode one number of a polyline: five bits per character, with the sign in the lowest bit."""
    bits = sum((ord(character) - 63 & 31) << 5 * n for n, character in enumerate(text))
    return ~(bits >> 1) if bits & 1 else bits >> 1


def _options(request: Request) -> dict[str, str]:
    """Return the query options that are not ignored. Raises RequestError if one is repeated."""
    given = request.query_params.multi_items()
    if any("\0" in name + value for name, value in given):
        raise _refusal("InvalidQuery", "The query contains a NUL character.")
    for name, count in Counter(name for name, _ in given).items():
        if count > 1:
            raise _refusal("InvalidQuery", f"The option {name[:50]} is given more than once.")
    if "profile" in request.query_params:
        raise _refusal("InvalidQuery", "Put the profile in the path, not in the query string.")
    if "guided" in request.query_params:
        raise _refusal("InvalidQuery", "Only safe_routes has the option guided.")
    return {name: value for name, value in given if name not in _IGNORED}


def _flag(name: str, value: str) -> bool:
    if value not in ("true", "false"):
        raise _refusal("InvalidQuery", f"{name}: send true or false.")
    return value == "true"


def _radiuses(text: str, count: int) -> list[float]:
    """Parse the `radiuses` option: for each of the `count` positions, the maximum distance in
    metres between it and the route. Raises RequestError.
    """
    radiuses = text.split(";") if text else [""] * count
    if not all(re.fullmatch(f"|unlimited|(?!-){_NUMBER}", radius) for radius in radiuses):
        raise _refusal(
            "InvalidQuery", "radiuses: send metres or unlimited, separated by semicolons."
        )
    if len(radiuses) != count:
        raise _refusal("InvalidOptions", "radiuses: send as many as there are positions.")
    return [math.inf if radius in ("", "unlimited") else float(radius) for radius in radiuses]


def _circles(text: str) -> list[dict[str, float]]:
    """Parse the `keep_away` option. Raises RequestError, which does not quote it."""
    circles = []
    for part in filter(None, text.split(";")):
        if not (circle := _CIRCLE.fullmatch(part)):
            raise _refusal("InvalidQuery", "keep_away: send lon,lat,radius;lon,lat,radius.")
        circles.append({name: float(value) for name, value in circle.groupdict().items()})
    return circles


def _arguments(profile: str, positions: list[Position], options: dict[str, str]) -> dict[str, Any]:
    """Build the arguments of `safe_routes`. Unknown options are passed on in `guidance`, and the
    SQL function rejects them.
    """
    (from_lon, from_lat), *via, (to_lon, to_lat) = positions
    guidance = _OSRM_DEFAULTS | options | {"profile": profile}
    named: dict[str, Any] = {
        "from_lon": from_lon,
        "from_lat": from_lat,
        "to_lon": to_lon,
        "to_lat": to_lat,
        "via": via or None,
        "guidance": guidance,
    }
    if "depart_at" in guidance:
        # A plus sign that the client did not encode arrives as a space.
        named["depart_at"] = re.sub(r"(:[0-9.]+) ([0-9:]+)$", r"\1+\2", guidance.pop("depart_at"))
    for name in ("max_detour", "walking_speed_mps"):
        if name in guidance:
            named[name] = guidance.pop(name)
    if "step_free" in guidance:
        named["step_free"] = _flag("step_free", guidance.pop("step_free"))
    if "keep_away" in guidance:
        named["keep_away"] = _circles(guidance.pop("keep_away"))
    if "avoid" in guidance:
        named["avoid"] = [street for street in guidance.pop("avoid").split(";") if street]
    return named
