"""OpenAPI schemas for `/track`, to which GPS tracker apps send positions, and for the functions
that add, list and remove trackers.
"""

from typing import Any

from api.schemas.shapes import (
    ID,
    LAT,
    LON,
    NUMBER,
    TEXT,
    TIME,
    feature,
    geometry,
    list_of,
    nullables,
    one_of,
    record,
    ref,
    with_more,
)
from api.schemas.types import Schema, nullable

_SUBJECT = "Tracker apps"


def _number(description: str) -> Schema:
    return {**NUMBER, "description": description}


def _object(**members: Schema) -> Schema:
    """Return the schema of an object whose members are all optional."""
    return {"type": "object", "properties": members}


def _error(description: str) -> dict[str, Any]:
    return {"description": description, "content": {"application/json": {"schema": ref("Error")}}}


_TRACKER = record(
    tracker_id=ID,
    name=TEXT,
    added_at=TIME,
    **nullables(TIME, "last_heard_at", "last_position_at"),
    last_result=nullable(
        one_of("walk", "no_walk", "before_walk", "no_position", "unreadable", "alert", "elsewhere")
    ),
    format=nullable(one_of("osmand", "traccar_json", "owntracks", "overland")),
)
_LINKS = (
    *("traccar", "traccar_qr", "traccar_start", "traccar_stop"),
    *("owntracks", "overland", "gpslogger", "osmand"),
)
_KEY = {**TEXT, "description": "The tracker's key, unless it is in the Authorization header."}
_METRES, _MPS = _number("m"), _number("m/s; negative is unknown")
_PERCENT, _FRACTION = _number("0 to 100"), _number("0 to 1")
_ALARM = {**TEXT, "description": "`sos` raises an alert. Other values are ignored."}
_OSMAND: dict[str, Schema] = {
    "id": _KEY,
    "lat": LAT,
    "lon": LON,
    "timestamp": {
        **TEXT,
        "description": "Seconds or milliseconds since 1970, or ISO 8601. The default is now.",
    },
    "accuracy": _METRES,
    "speed": _number("knots"),
    "speed_mps": _MPS,
    "batt": _PERCENT,
    "alarm": _ALARM,
}

COMPONENTS: dict[str, Schema] = {
    "Tracker": _TRACKER,
    "NewTracker": with_more(
        _TRACKER, key=TEXT, url=TEXT, links=record(**dict.fromkeys(_LINKS, TEXT))
    ),
    "TraccarMessage": with_more(
        record(
            location=_object(
                timestamp=TIME,
                coords=_object(latitude=LAT, longitude=LON, accuracy=_METRES, speed=_MPS),
                battery=_object(level=_FRACTION),
                alarm=_ALARM,
                extras=_object(alarm=_ALARM),
            )
        ),
        device_id=_KEY,
    ),
    "OwnTracksMessage": with_more(
        record(_type={**TEXT, "description": "Only `location` adds a position."}),
        lat=LAT,
        lon=LON,
        tst=_number("Seconds since 1970."),
        acc=_METRES,
        vel=_number("km/h"),
        batt=_PERCENT,
    ),
    "OverlandLocation": feature(
        geometry("Point"),
        _object(timestamp=TIME, horizontal_accuracy=_METRES, speed=_MPS, battery_level=_FRACTION),
    ),
    "OverlandBatch": with_more(
        record(locations={**list_of(ref("OverlandLocation")), "maxItems": 5000}),
        current=ref("OverlandLocation"),
    ),
}

SUBJECTS: dict[str, dict[str, Schema]] = {
    _SUBJECT: {
        "add_tracker": ref("NewTracker"),
        "my_trackers": list_of(ref("Tracker")),
        "remove_tracker": {},
    },
}

_OPERATION: dict[str, Any] = {
    "tags": [_SUBJECT],
    "description": "Add positions to the open walk of the key's owner, or raise an SOS. The key "
    "from `add_tracker` is the `id`, the `device_id`, a bearer token or the password of Basic "
    "authentication. While no walk is open, only an SOS is stored.",
    "security": [],
    "parameters": [
        {"name": name, "in": "query", "required": False, "schema": schema}
        for name, schema in _OSMAND.items()
    ],
    "responses": {
        "200": {
            "description": "Do not send the message again. `my_trackers` says what became of it. "
            "Overland gets an object, and all other apps an empty array.",
            "content": {
                "application/json": {
                    "schema": {
                        "oneOf": [
                            {**list_of({"type": "object"}), "maxItems": 0},
                            with_more(record(result=one_of("ok")), set={"type": "object"}),
                        ]
                    }
                }
            },
        },
        "401": _error("The key is missing, unknown or revoked."),
        "413": _error("The body has more than 2 MiB or 5,000 positions."),
        "503": _error("Send the message again later."),
    },
}
_JSON_FORMATS = ("TraccarMessage", "OwnTracksMessage", "OverlandBatch")

PATHS: dict[str, dict[str, Any]] = {
    "/track": {
        "get": {"operationId": "track_by_query", "summary": "Send a position.", **_OPERATION},
        "post": {
            "operationId": "track",
            "summary": "Send positions in the format of a tracker app.",
            **_OPERATION,
            "requestBody": {
                "required": False,
                "content": {
                    "application/json": {"schema": {"anyOf": [*map(ref, _JSON_FORMATS)]}},
                    "application/x-www-form-urlencoded": {"schema": _object(**_OSMAND)},
                },
            },
        },
    },
    "/track/gpslogger.properties": {
        "get": {
            "operationId": "gpslogger_profile",
            "summary": "Download the settings for GPSLogger. Its set-up link does this.",
            "tags": [_SUBJECT],
            "security": [],
            "parameters": [{"name": "id", "in": "query", "required": True, "schema": TEXT}],
            "responses": {
                "200": {
                    "description": "A Java properties file.",
                    "content": {"text/plain": {"schema": TEXT}},
                },
                "401": _OPERATION["responses"]["401"],
            },
        }
    },
}
