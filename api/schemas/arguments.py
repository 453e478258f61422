"""Schemas for arguments that their SQL type does not describe well enough.

Examples are JSON values, enumerations, and arguments for which null means "off". The `ARGUMENTS` of
an `_answers` module take precedence over these.
"""

from api.schemas.shapes import (
    FLAG,
    ID,
    LAT,
    LON,
    NUMBER,
    TEXT,
    TIME,
    about,
    geometry,
    list_of,
    one_of,
    record,
    ref,
    with_more,
)
from api.schemas.types import Schema, nullable, schema_of

_ROUTE = {
    "anyOf": [ref("LineString"), {**TEXT, "description": "An encoded polyline, or GeoJSON text."}]
}
_CHANNEL = one_of("sms", "email")
_PAGE = {"limit": {"type": "integer", "minimum": 1, "maximum": 100}}
_POINTS = {"points": {**list_of(ref("Point")), "minItems": 1, "maxItems": 5000}}
_POSITION = {**list_of(NUMBER), "minItems": 2, "maxItems": 2, "description": "[lon, lat]"}
_REPORT_ROUTES = list_of(with_more(record(route=_ROUTE), at=TIME))
_PACE = {
    "walking_speed_mps": about(
        {**NUMBER, "minimum": 0.3, "maximum": 2.5},
        "By default 1.33. It sets the durations, and so which ways are still open.",
    )
}
_NEEDS = {
    **_PACE,
    "step_free": about(FLAG, "Use no steps, stiles, escalators, raised kerbs or unfit ways."),
    "keep_away": about(
        {**list_of(ref("KeepAway")), "maxItems": 10},
        "A walk enters one of these circles only if it begins, stops or ends there, and then says "
        "so. They are neither stored nor logged, so send them with every search.",
    ),
}

COMPONENTS: dict[str, Schema] = {
    "KeepAway": record(lon=LON, lat=LAT, radius_m={**NUMBER, "minimum": 10, "maximum": 1000}),
    "LineString": geometry("LineString"),
    "Polygon": geometry("Polygon"),
    "Point": with_more(
        record(recorded_at=TIME, lon=LON, lat=LAT),
        speed_mps=nullable(NUMBER),
        accuracy_m=nullable(NUMBER),
        battery_pct=nullable(NUMBER),
    ),
}

ARGUMENTS: dict[str, dict[str, Schema]] = {
    "add_contact": {"channel": _CHANNEL},
    "add_geofence": {
        "kind": one_of("arrive", "leave", "enter", "risk"),
        "area": {"anyOf": [ref("Polygon"), {**TEXT, "description": "GeoJSON text."}]},
    },
    "analyze_route": {"route": _ROUTE},
    "check_in_by_link": {"answer": one_of("ok", "home", "more_time", "help")},
    "decide_incidents": {"state": one_of("accepted", "refused", "waiting")},
    "extend_watch": {"expected_at": nullable(TIME)},
    "help_nearby": _NEEDS,
    "my_alerts": _PAGE,
    "my_journeys": _PAGE,
    "reachable_safely": {"minutes": {**NUMBER, "minimum": 1, "maximum": 60}, **_NEEDS},
    "record_alert_points": _POINTS,
    "record_points": _POINTS,
    "record_points_by_link": _POINTS,
    "reorder_contacts": {"contact_ids": {**list_of(ID), "maxItems": 10}},
    "replace_route": {"route": _ROUTE},
    "report_incident": {
        "kind": one_of(
            *("harassment", "followed", "threatened", "attacked", "robbed"),
            *("lights_out", "way_blocked", "way_unsafe", "loose_dog"),
        )
    },
    "request_report": {
        "kind": one_of("journey_report", "gpx", "export", "route_safety"),
        "parameters": {
            "type": "object",
            "description": "journey_id for journey_report and gpx, routes for route_safety.",
            "properties": {
                "journey_id": ID,
                "routes": {**_REPORT_ROUTES, "minItems": 1, "maxItems": 500},
                "with_walks": FLAG,
            },
            "additionalProperties": False,
        },
    },
    "route_safety": {"route": _ROUTE, **_PACE},
    "safe_routes": {
        "depart_at": about(TIME, "By default now. It decides risk, darkness and closed gates."),
        "aversions": about(
            {**list_of(NUMBER), "minItems": 1, "maxItems": 5},
            "1 to 5 weights of risk, from 0 to 100: a street costs length * (1 + aversion * risk). "
            "You get the best walk for each, however long, unless you also set max_detour. By "
            "default, we choose among the walks for 0, 3 and 12.",
        ),
        "max_detour": about(
            schema_of("double precision"),
            "How much longer than the shortest a walk may be. Without aversions, the default is "
            "0.5, which means 50 %.",
        ),
        "via": about({**list_of(_POSITION), "maxItems": 8}, "Places to pass through, in order."),
        "avoid": about(
            {**list_of(TEXT), "maxItems": 20},
            'Names of streets. "unlit streets" means all that the map marks as not lit.',
        ),
        **_NEEDS,
    },
    "safest_departure": _NEEDS,
    "set_walk_note": {"note": nullable(TEXT)},
    "share_journey": {"precision": one_of("exact", "street", "area")},
    "update_contact": {"channel": _CHANNEL},
    "watch_journey": {"route": _ROUTE, "deviation_m": NUMBER, "battery_floor": NUMBER, **_PACE},
}
