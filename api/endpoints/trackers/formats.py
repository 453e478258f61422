"""Translate the requests of tracker apps into points in the format of `record_points`.

The format is recognised by the content, never by the app's name or the Content-Type, because
Traccar Client has changed its format twice. This module only converts names and units. The SQL
functions decide which points are stored.
"""

import binascii
import re
from base64 import b64decode
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, Literal
from urllib.parse import unquote_plus

from common.repair import is_json, parsed_json

Format = Literal["osmand", "traccar_json", "owntracks", "overland"]
Point = dict[str, Any]

_KEY = re.compile(r"[A-Za-z0-9_-]{43}")
# These find an SOS and its key in a message that is cut off, or whose form we do not know.
_SOS_IN_JSON = re.compile(rb'"alarm"\s*:\s*"sos\b', re.IGNORECASE)
_SOS_IN_FORM = re.compile(rb'(?:^|[&?])alarm(?:%00)?=sos\b|name="alarm"\s+sos\b', re.IGNORECASE)
_KEY_IN_JSON = re.compile(rb'"device_id"\s*:\s*"([\w-]{43})"')
_KNOT_MPS = 1852 / 3600
_KMH_MPS = 1 / 3.6
_MOST_FIELDS = 200
# As in Traccar, a numeric timestamp below this value is in seconds, and a larger one is in
# milliseconds.
_FIRST_MILLISECOND = 2**31 - 1
# Numbers this large are treated as invalid. Even a timestamp in milliseconds is smaller.
_LARGEST = 1e15
# OsmAnd sends metres as `hdop`, and other apps a true HDOP, which is usually below this value. A
# larger true HDOP means an error of at least as many metres, so it too can be read as metres.
_LEAST_HDOP_M = 5
_ADDRESS_FIELDS = {"id", "deviceid", "configure"}
# A message is a heartbeat if it has only these fields. Any other field may hold a position in a
# form that we do not know.
_HEARTBEAT_FIELDS = _ADDRESS_FIELDS | {
    *("timestamp", "alarm", "event", "valid", "batt", "battery", "charge", "notificationToken"),
    *("accuracy", "hdop", "speed", "speed_mps", "bearing", "heading", "altitude", "mock"),
    *("activity", "is_moving", "odometer", "extras", "uuid", "_", "_type", "tst", "tid", "topic"),
}
_OWNTRACKS_EVENTS = (
    *("lwt", "status", "transition", "waypoint", "waypoints", "beacon", "steps", "card", "cmd"),
    *("configuration", "dump", "request"),
)


@dataclass(slots=True)
class Report:
    """One request of a tracker app."""

    format: Format | None = None
    """The recognised message format, or None if the body is empty or cannot be read."""
    key: str | None = field(default=None, repr=False)
    points: list[Point] = field(default_factory=list, repr=False)
    is_unreadable: bool = False
    """Whether the body, or a position in it, could not be read."""
    is_sos: bool = False
    sos_at: datetime | None = None
    """The timestamp of an SOS message. It stays the same when the app repeats the message."""
    wants_settings: bool = False
    """Whether the URL has the `configure` parameter, which our set-up link for Overland adds.

    That link cannot carry the app's settings, so we send them in the response to the app's first
    message.
    """

    def add(
        self,
        recorded_at: datetime | None,
        lon: object,
        lat: object,
        *,
        speed_mps: float | None,
        accuracy_m: float | None,
        battery_pct: float | None,
    ) -> None:
        """Add a position, or set `is_unreadable` if its coordinates or its time are invalid."""
        lon, lat = _number(lon), _number(lat)
        if recorded_at is None or lon is None or lat is None:
            self.is_unreadable = True
            return
        self.points.append(
            {
                "recorded_at": recorded_at,
                "lon": lon,
                "lat": lat,
                "speed_mps": None if speed_mps is None else round(speed_mps, 2),
                # The apps send 0 for an unknown accuracy.
                "accuracy_m": round(accuracy_m, 2) if accuracy_m else None,
                "battery_pct": None if battery_pct is None else round(battery_pct),
            }
        )

    def add_sos(self, at: datetime | None) -> datetime:
        """Note an SOS, and return the time of its position, which is now if `at` is None.

        Of several in one message the newest counts, because an older one may have been cancelled.
        """
        self.is_sos = True
        self.sos_at = max(filter(None, (self.sos_at, at)), default=None)
        return at or datetime.now(UTC)


def read(query: bytes, authorization: bytes | None, body: bytes) -> Report:
    """Translate a request. Never raises: input that cannot be read sets `is_unreadable`."""
    fields = _form_fields(query)
    report = Report(wants_settings="configure" in fields)
    keys = _keys_outside_body(fields, authorization)
    if is_json(body):
        try:
            parsed, body = parsed_json(body)
        except ValueError:
            parsed, body = {}, _narrowed(body)
            keys += [key.decode() for key in _KEY_IN_JSON.findall(body)]
        for message in parsed if parsed and isinstance(parsed, list) else [parsed]:
            keys.append(_read_json(report, _object(message)))
        sos_in_body = _SOS_IN_JSON
    else:
        is_empty, body = not body.strip(), _narrowed(body).strip()
        form = _form_fields(body)
        keys += form.get("id"), form.get("deviceid")
        report.is_unreadable = not (is_empty or form)
        _read_osmand(report, fields | form)
        sos_in_body = _SOS_IN_FORM
    # Every readable key gets 200, after which the app never sends this message again.
    report.is_sos = report.is_sos or bool(_SOS_IN_FORM.search(query) or sos_in_body.search(body))
    report.key = _first_key(keys)
    return report


def _narrowed(body: bytes) -> bytes:
    """Drop byte order marks and NULs, which leaves the ASCII of any Unicode encoding."""
    return body.replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xfe\xff")


def key_outside_body(query: bytes, authorization: bytes | None) -> str | None:
    """Return the tracker key from the Authorization header or the query, or None."""
    return _first_key(_keys_outside_body(_form_fields(query), authorization))


def _keys_outside_body(fields: Mapping[str, str], authorization: bytes | None) -> list[object]:
    return [_credential(authorization), fields.get("id"), fields.get("deviceid")]


def _first_key(candidates: Iterable[object]) -> str | None:
    """Return the first value that has the form of a tracker key, or None.

    The other candidates may hold something else, such as the app's own device id.
    """
    for candidate in candidates:
        if isinstance(candidate, str) and _KEY.fullmatch(key := candidate.strip()):
            return key
    return None


def _form_fields(encoded: bytes) -> dict[str, str]:
    """Return the non-empty fields of a query string or form.

    We do not use `parse_qsl`: it takes three times as long, and rejects some malformed input from
    which an SOS can still be read.
    """
    fields = {}
    for pair in encoded.decode("latin-1").split("&", _MOST_FIELDS)[:_MOST_FIELDS]:
        name, _, value = pair.partition("=")
        if value:
            fields[name] = unquote_plus(value) if "%" in value or "+" in value else value
    return fields


def _credential(authorization: bytes | None) -> str | None:
    """Return the bearer token, or the password of Basic authentication."""
    if authorization is None:
        return None
    scheme, _, value = authorization.partition(b" ")
    if scheme.lower() == b"basic":
        try:
            value = b64decode(value).rpartition(b":")[2]
        except binascii.Error:
            return None
    return value.decode("latin-1")


def _read_osmand(report: Report, fields: Mapping[str, str]) -> None:
    """Read a query (Traccar Client 7, OsmAnd) or a form (Traccar Client 10, GPSLogger)."""
    if fields.keys() <= _ADDRESS_FIELDS:
        return
    report.format = "osmand"
    timestamp = fields.get("timestamp")
    at = _time(timestamp)
    if _is_sos(fields.get("alarm")):
        at = report.add_sos(at)
    valid = fields.get("valid", "true").lower()
    if valid not in ("true", "1") or _is_heartbeat(fields):
        report.is_unreadable |= valid not in ("true", "1", "false", "0")
        return
    lat, lon = fields.get("lat"), fields.get("lon")
    if lat is None and lon is None and "location" in fields:
        lat, _, lon = fields["location"].partition(",")
    accuracy_m = _number(fields.get("accuracy", fields.get("acc")))
    hdop = _number(fields.get("hdop"))
    speed_mps = _measure(fields.get("speed_mps"))
    if speed_mps is None:
        # The OsmAnd app, known by its `hdop` and milliseconds, sends m/s instead of knots.
        is_mps = hdop is not None and (_number(timestamp) or 0) >= _FIRST_MILLISECOND
        speed_mps = _measure(fields.get("speed"), 1 if is_mps else _KNOT_MPS)
    report.add(
        at if timestamp else datetime.now(UTC),
        lon,
        lat,
        speed_mps=speed_mps,
        accuracy_m=accuracy_m or (hdop if hdop and hdop >= _LEAST_HDOP_M else None),
        battery_pct=_measure(fields.get("batt")),
    )


def _read_json(report: Report, message: Mapping[str, Any]) -> object:
    """Read one of the three JSON formats. Returns the device id in the body, if there is one."""
    if "_type" in message:
        _read_owntracks(report, message)
    elif "locations" in message:
        _read_overland(report, message)
    elif "location" in message:
        report.format, batch = "traccar_json", message["location"]
        for location in batch if isinstance(batch, list) else [batch]:
            _read_traccar(report, _object(location))
    else:
        report.is_unreadable = True
    return message.get("device_id")


def _read_traccar(report: Report, location: Mapping[str, Any]) -> None:
    """Read one location of Traccar Client 9, in which a negative value means unknown."""
    at = _time(location.get("timestamp"))
    if _is_sos(location.get("alarm")) or _is_sos(_object(location.get("extras")).get("alarm")):
        at = report.add_sos(at)
    if _is_heartbeat(location):
        return
    coords = _object(location.get("coords"))
    report.add(
        at,
        coords.get("longitude"),
        coords.get("latitude"),
        speed_mps=_measure(coords.get("speed")),
        accuracy_m=_measure(coords.get("accuracy")),
        battery_pct=_measure(_object(location.get("battery")).get("level"), 100),
    )


def _read_owntracks(report: Report, message: Mapping[str, Any]) -> None:
    report.format = "owntracks"
    # Skip pings (t=p): they repeat an old position with the current time.
    if message["_type"] == "location" and message.get("t") != "p" and not _is_heartbeat(message):
        report.add(
            _time(message.get("tst")),
            message.get("lon"),
            message.get("lat"),
            speed_mps=_measure(message.get("vel"), _KMH_MPS),
            accuracy_m=_number(message.get("acc")),
            battery_pct=_measure(message.get("batt")),
        )
    elif message["_type"] not in ("location", *_OWNTRACKS_EVENTS):
        report.is_unreadable = True


def _read_overland(report: Report, message: Mapping[str, Any]) -> None:
    report.format = "overland"
    features = message["locations"]
    if not isinstance(features, list):
        report.is_unreadable, features = True, []
    # Also read the `current` member. While the app uploads a backlog, its newest position is in
    # `current` but not in `locations`.
    current = message.get("current")
    for feature in map(_object, [*features, current] if current else features):
        geometry, properties = _object(feature.get("geometry")), _object(feature.get("properties"))
        # Skip Overland's "visit" and "trip" events. Their coordinates are of an earlier place but
        # their timestamp is that of the event, so they would give a false position.
        if properties.get("action") == "visit" or properties.get("type") == "trip":
            continue
        match geometry:
            case {"type": "Point", "coordinates": [lon, lat, *_]}:
                report.add(
                    _time(properties.get("timestamp")),
                    lon,
                    lat,
                    speed_mps=_measure(properties.get("speed")),
                    accuracy_m=_number(properties.get("horizontal_accuracy")),
                    battery_pct=_measure(properties.get("battery_level"), 100),
                )
            case _:  # Only the app's other events, such as a pause, may lack a position.
                report.is_unreadable |= "action" not in properties


def _is_heartbeat(message: Mapping[str, Any]) -> bool:
    others = message.keys() - _HEARTBEAT_FIELDS
    return bool(message) and all(message[name] in (None, {}) for name in others)


def _is_sos(alarm: object) -> bool:
    return isinstance(alarm, str) and alarm.lower() == "sos"


def _object(value: object) -> Mapping[str, Any]:
    return value if isinstance(value, dict) else {}


def _number(value: Any) -> float | None:
    """Parse a finite number, given as a number or as text. Return None for anything else."""
    if value is None or isinstance(value, bool):
        return None
    try:
        number = float(value)
    except ValueError, TypeError:
        return None
    return number if -_LARGEST < number < _LARGEST else None


def _measure(value: object, factor: float = 1) -> float | None:
    """Parse a number and multiply it by `factor`. Return None if it is negative (unknown)."""
    number = _number(value)
    return None if number is None or number < 0 else number * factor


def _time(value: object) -> datetime | None:
    """Read epoch seconds, epoch milliseconds or ISO 8601. A time without a zone is UTC."""
    number = _number(value)
    try:
        if number is not None:
            seconds = number if number < _FIRST_MILLISECOND else number / 1000
            return datetime.fromtimestamp(seconds, UTC)
        if not isinstance(value, str):
            return None
        # Restore the + of an offset, which arrives as a space if the app did not escape it.
        at = datetime.fromisoformat(re.sub(r"(?<=:\d\d) (?=\d)|(?<=\.\d{3}) (?=\d)", "+", value))
        return at.replace(tzinfo=UTC) if at.tzinfo is None else at.astimezone(UTC)
    except ValueError, OverflowError, OSError:
        return None
