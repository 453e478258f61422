"""Renders a walk as a printable page or a GPX file, from the result of `tasks.report_facts`."""

from datetime import UTC, datetime
from html import escape
from math import hypot
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from gpxpy.gpx import GPX, GPXTrack, GPXTrackPoint, GPXTrackSegment, GPXWaypoint
from jinja2 import Environment, FileSystemLoader, StrictUndefined

Facts = dict[str, Any]

_BARS = (5000, 2000, 1000, 500, 200, 100, 50)  # Lengths of the scale bar, in metres.
_RISKY = (0.33, 0.67)
_CAUSES = {
    "sos": "SOS",
    "overdue": "not arrived in time",
    "check_in": "no check-in",
    "silence": "no positions",
    "deviation": "off the planned way",
    "geofence": "left or entered a marked area",
}
_HAPPENED = {
    "start": "Start",
    "end": "End",
    "check_in": "Check-in: all is well",
    "check_in_due": "Reminded to check in",
    "battery_low": "Battery low",
    "battery_ok": "Battery charged",
    "geofence": "Marked area",
    "settings": "Watch set",
}
_CHANNELS = {
    "live": "app",
    "sms": "SMS",
    "voice": "call",
    "email": "e-mail",
    "web_push": "browser",
    "fcm": "push",
    "webhook": "program",
}


def page(facts: Facts) -> str:
    """Render the report as a self-contained HTML page, for the screen and for printing."""
    drawn = facts["map"]
    size = max(drawn["width_m"], drawn["height_m"]) / 100
    return _template.render(
        facts,
        zone=ZoneInfo(facts["time_zone"]),
        took=_took(facts["first_point_at"], facts["last_point_at"]),
        size=size,
        marks=_marks(facts["happenings"], drawn["width_m"], 4 * size),
        bar=next((bar for bar in _BARS if bar <= drawn["width_m"] / 3), _BARS[-1]),
        risk=_risk(drawn["pieces"]),
    )


def gpx(facts: Facts) -> str:
    """Render the track as GPX 1.1, with the walk's events as waypoints.

    Times are in UTC, whatever the database's time zone. The track's name has the city's local date.
    """
    file = GPX()
    file.creator = escape(facts["service"])  # gpxpy does not escape attributes.
    file.time = _utc(facts["first_point_at"])
    day = _local(facts["first_point_at"], ZoneInfo(facts["time_zone"]), "%Y-%m-%d")
    track = GPXTrack(name=f"Walk of {day}")
    segment = GPXTrackSegment()
    segment.points = [
        GPXTrackPoint(latitude=lat, longitude=lon, time=_utc(at))
        for lon, lat, at in facts["positions"]
    ]
    track.segments.append(segment)
    file.tracks.append(track)
    file.waypoints = [
        GPXWaypoint(
            latitude=each["lat"],
            longitude=each["lon"],
            time=_utc(each["at"]),
            name=_happened(each),
        )
        for each in facts["happenings"]
        if each["lat"] is not None
    ]
    xml: str = file.to_xml(version="1.1")
    return xml


def _happened(each: dict[str, Any]) -> str:
    """Describe an event of the walk in words."""
    what = each["what"]
    if what in ("stay", "gap"):
        words = "Stood still" if what == "stay" else "No positions"
        return f"{words} for {_took(each['at'], each['until'])}"
    cause = _CAUSES.get(each["reason"], each["reason"])
    if what == "alert":
        words = f"Alert: {cause}{' (drill)' if each['is_drill'] else ''}"
        if each["until"] is None:
            return words
        return f"{words}, reached us only {_took(each['at'], each['until'])} later"
    if what == "state":
        return f"Watch: {each['state']}{f' ({cause})' if cause else ''}"
    return _HAPPENED.get(what) or str(what).replace("_", " ").capitalize()


def _marks(happenings: list[dict[str, Any]], width: float, apart: float) -> list[dict[str, Any]]:
    """Place the numbered event markers on the map.

    A marker that would overlap another is moved sideways, towards the middle of the map.
    """
    marks: list[dict[str, Any]] = []
    for number, each in enumerate(happenings, 1):
        if each["x"] is None:
            continue
        x, y = each["x"], each["y"]
        step = apart / 4 if x < width / 2 else -apart / 4
        while 0 <= x <= width and any(hypot(x - m["x"], y - m["y"]) < apart for m in marks):
            x += step
        marks.append({"number": number, "what": each["what"], "x": round(x, 1), "y": y})
    return marks


def _risk(pieces: list[dict[str, Any]]) -> dict[str, float] | None:
    """Return the walk's length-weighted mean risk, and the share of it that crime data cover.

    Return None if there are no crime data for any part of the walk.
    """
    length = sum(piece["length_m"] for piece in pieces)
    covered = sum(piece["length_m"] * piece["covered_share"] for piece in pieces)
    if not covered:
        return None
    mean = sum(piece["length_m"] * piece["risk"] for piece in pieces) / length
    return {"mean": mean, "covered_share": covered / length}


def _local(text: str | None, zone: ZoneInfo, pattern: str = "%H:%M:%S") -> str:
    return "" if text is None else datetime.fromisoformat(text).astimezone(zone).strftime(pattern)


def _utc(text: str) -> datetime:
    return datetime.fromisoformat(text).astimezone(UTC)


def _took(since: str, until: str) -> str:
    """Format the time between two timestamps in hours and minutes."""
    seconds = (datetime.fromisoformat(until) - datetime.fromisoformat(since)).total_seconds()
    hours, minutes = divmod(round(seconds / 60), 60)
    return f"{hours} h {minutes:02} min" if hours else f"{minutes} min"


def _colour(piece: dict[str, Any]) -> str:
    """Return the CSS class that colours a section of the track by its risk."""
    if not piece["covered_share"]:
        return "unknown"
    low, high = _RISKY
    return "low" if piece["risk"] < low else "high" if piece["risk"] >= high else "middle"


_environment = Environment(
    loader=FileSystemLoader(Path(__file__).parent / "templates"),
    autoescape=True,  # Escape HTML, because messages and names are user input.
    undefined=StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
)
_environment.filters |= {
    "local": _local,
    "happened": _happened,
    "colour": _colour,
    "cause": lambda cause: _CAUSES.get(cause, cause),
    "channel": lambda channel: _CHANNELS.get(channel, channel),
}
_template = _environment.get_template("journey.html")
