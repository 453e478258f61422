"""OpenAPI schemas for turn-by-turn guidance: `/route/v1`, and `guidance` in `safe_routes`."""

from typing import Any

from api.schemas import route_answers
from api.schemas.operations import in_path
from api.schemas.shapes import (
    FLAG,
    METRES,
    NUMBER,
    SECONDS,
    SHARE,
    TEXT,
    TIME,
    WHOLE,
    by_name,
    geometry,
    list_of,
    one_of,
    record,
    ref,
    with_more,
)
from api.schemas.types import Schema, nullable

_POSITION = {**list_of(NUMBER), "minItems": 2, "maxItems": 2, "description": "[lon, lat]"}
_LINE = {"anyOf": [TEXT, geometry("LineString")], "description": "Format: see `geometries`."}
_COSTS = {"distance": METRES, "duration": SECONDS, "weight": SECONDS}
_TYPE = one_of("depart", "turn", "continue", "fork", "new name", "notification", "arrive")
_MANEUVER = record(
    type=_TYPE, location=_POSITION, bearing_before=WHOLE, bearing_after=WHOLE, instruction=TEXT
)
_INTERSECTION = record(location=_POSITION, bearings=list_of(WHOLE), entry=list_of(FLAG))
_BANNER = record(text=TEXT, type=_TYPE, components=list_of(record(type=TEXT, text=TEXT)))
_STEP = with_more(
    record(
        **_COSTS,
        name=TEXT,
        mode=TEXT,
        driving_side=TEXT,
        risk=nullable(SHARE),
        risk_level=one_of("unknown", "low", "some", "high"),
        isolated_m=METRES,
        fast_road_m=nullable(METRES),
        unmarked_crossings=nullable(WHOLE),
        geometry=_LINE,
        maneuver=with_more(_MANEUVER, modifier=TEXT, roundabout_side=one_of("left", "right")),
        intersections=list_of(with_more(_INTERSECTION, **{"in": WHOLE, "out": WHOLE})),
    ),
    bannerInstructions=list_of(
        record(distanceAlongGeometry=METRES, primary=with_more(_BANNER, modifier=TEXT))
    ),
    voiceInstructions=list_of(
        record(distanceAlongGeometry=METRES, announcement=TEXT, ssmlAnnouncement=TEXT)
    ),
)
_LEG = with_more(
    record(**_COSTS, summary=TEXT, steps=list_of(_STEP)),
    annotation=by_name(list_of({"type": ["number", "string", "null"]})),
)
_OPTIONS: dict[str, Schema] = {
    "alternatives": {"type": ["boolean", "integer"], "minimum": 0, "maximum": 999},
    "steps": FLAG,
    "annotations": {"type": ["boolean", "string"], "examples": ["risk,isolation"]},
    "geometries": one_of("polyline", "polyline6", "geojson"),
    "overview": one_of("simplified", "full", "false"),
    "language": {"type": "string", "examples": ["en", "es", "fr", "de", "pt", "hi"]},
    "voice_units": one_of("metric", "imperial"),
    "voice_instructions": FLAG,
    "banner_instructions": FLAG,
    "details": FLAG,
    "waypoints": {"type": "string", "examples": ["0;2"]},
}
_PROFILES = ("safest", "balanced", "shortest")

# `/route/v1` adds these fields of `safe_routes` to OSRM's.
RESPONSE_FIELDS = ("city", "local_time", "is_dark", "data_until", "notice", "much_safer_walk")
WALK_FIELDS = (
    *("label", "warning", "risk", "exposure", "covered_share"),
    *("isolated_m", "isolated_stretches", "fast_road_m", "unmarked_crossings"),
    *("step_free_unknown_m", "keep_away_m"),
)
_ROUTES = route_answers.COMPONENTS["Routes"]["properties"]
_FIGURES = route_answers.COMPONENTS["Route"]["properties"]["properties"]["properties"]
_WALK = {"allOf": [ref("OsrmRoute"), record(**{name: _FIGURES[name] for name in WALK_FIELDS})]}


def _response(description: str, schema: Schema) -> dict[str, Any]:
    return {"description": description, "content": {"application/json": {"schema": schema}}}


COMPONENTS: dict[str, Schema] = {
    "OsrmRoute": with_more(
        record(**_COSTS, weight_name=TEXT, voiceLocale=TEXT, legs=list_of(_LEG)), geometry=_LINE
    ),
    "OsrmWaypoint": record(name=TEXT, location=_POSITION, distance=METRES, hint=TEXT),
}
ARGUMENTS: dict[str, dict[str, Schema]] = {
    "safe_routes": {
        "guidance": {
            "type": ["boolean", "object", "null"],
            "description": "True, or options: adds turn-by-turn guidance in OSRM's format.",
            "properties": {
                "profile": one_of(*_PROFILES),
                "guided": one_of("all", "safest"),
                **_OPTIONS,
            },
            "additionalProperties": False,
        }
    }
}
PATHS: dict[str, dict[str, Any]] = {
    "/route/v1/{profile}/{coordinates}": {
        "get": {
            "operationId": "osrm_route",
            "tags": ["Routes and risk"],
            "summary": "Return walks with turn-by-turn guidance, as OSRM's route service does.",
            "parameters": [
                in_path("profile", one_of(*_PROFILES, "foot", "walking")),
                in_path("coordinates", {**TEXT, "examples": ["-1.991,51.213;-1.972,51.226"]}),
                *(
                    {"name": name, "in": "query", "schema": schema}
                    for name, schema in (
                        _OPTIONS
                        | {
                            "depart_at": TIME,
                            "max_detour": NUMBER,
                            "avoid": TEXT,
                            "walking_speed_mps": NUMBER,
                            "step_free": FLAG,
                            "keep_away": TEXT,
                        }
                    ).items()
                ),
            ],
            "responses": {
                "200": _response(
                    "The walk of the profile, then its alternatives.",
                    with_more(
                        record(code={"const": "Ok"}, routes=list_of(_WALK)),
                        waypoints=list_of(ref("OsrmWaypoint")),
                        **{name: _ROUTES[name] for name in RESPONSE_FIELDS},
                    ),
                ),
                "400": _response("One of OSRM's errors.", record(code=TEXT, message=TEXT)),
                "default": {"$ref": "#/components/responses/Error"},
            },
        }
    }
}
