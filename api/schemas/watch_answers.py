"""Response schemas for journeys, watched walks and share links."""

from typing import Any

from api.schemas.shapes import (
    FLAG,
    ID,
    LAT,
    LON,
    METRES,
    NUMBER,
    SECONDS,
    SHARE,
    SPAN,
    TEXT,
    TIME,
    WHOLE,
    feature,
    geometry,
    list_of,
    one_of,
    record,
    ref,
    with_more,
)
from api.schemas.types import Schema, nullable

_JOURNEY: dict[str, Any] = {
    "journey_id": ID,
    "started_at": TIME,
    "ended_at": nullable(TIME),
    "from_lon": LON,
    "from_lat": LAT,
    "to_lon": nullable(LON),
    "to_lat": nullable(LAT),
}
_STATE = one_of("planned", "active", "late", "overdue", "alarm", "ended")
_AREA = one_of("arrive", "leave", "enter", "risk")
_WATCH: dict[str, Any] = {
    "journey_id": ID,
    "state": _STATE,
    "reason": nullable(TEXT),
    "state_since": TIME,
    "starts_at": TIME,
    "expected_at": nullable(TIME),
    "eta": nullable(TIME),
    "check_in_every": nullable(SPAN),
    "checked_in_at": nullable(TIME),
    "arrival_due_at": nullable(TIME),
    "next_check_in_at": nullable(TIME),
    "silence_after": nullable(SPAN),
    "still_after": nullable(SPAN),
    "heard_at": nullable(TIME),
    "grace": SPAN,
    "route": nullable(geometry("LineString")),
    "deviation_m": nullable(METRES),
    "is_off_route": FLAG,
    "battery_floor": nullable(NUMBER),
    "battery_pct": nullable(NUMBER),
    "is_battery_low": FLAG,
    "alert_id": nullable(ID),
    "ended_at": nullable(TIME),
    "located_at": nullable(TIME),
    "is_at_destination": FLAG,
    "tell_arrival": FLAG,
    "was_late": FLAG,
    "is_riding": FLAG,
    "note": nullable(TEXT),
    "to_lon": nullable(LON),
    "to_lat": nullable(LAT),
    "unreachable": list_of(ref("UnreachableAddress")),
    "would_tell": list_of(record(contact_id=ID, name=TEXT, channel=TEXT)),
    "notice": nullable(TEXT),
}
_SHARED: dict[str, Any] = {
    "share_id": ID,
    "journey_id": ID,
    "precision": one_of("exact", "street", "area"),
    "show_route": FLAG,
    "created_at": TIME,
    "expires_at": TIME,
    "revoked_at": nullable(TIME),
    "is_open": FLAG,
}
_TOLD = one_of(
    *("nothing", "arrived", "last_seen_at_destination"),
    *("ended_away", "ended_without_code", "all_clear"),
)
_WATCH_EVENT = with_more(
    record(),
    alert_id=ID,
    battery_pct=NUMBER,
    device_id=ID,
    geofence_id=ID,
    kind=_AREA,
    name=nullable(TEXT),
    is_inside=FLAG,
    recorded_at=TIME,
)

COMPONENTS: dict[str, Schema] = {
    "Journey": record(**_JOURNEY),
    "Track": feature(
        geometry("LineString"),
        record(
            points=WHOLE,
            length_m=METRES,
            first_point_at=TIME,
            last_point_at=TIME,
            duration_s=SECONDS,
            times=list_of(TIME),
            left_out=list_of(TIME),
            **_JOURNEY,
        ),
    ),
    "Recorded": record(
        accepted=WHOLE,
        duplicates=WHOLE,
        quarantined=list_of(record(index=WHOLE, reason=TEXT)),
    ),
    "Watch": record(**_WATCH),
    "WatchEvent": record(
        seq=WHOLE,
        event=TEXT,
        from_state=nullable(_STATE),
        state=nullable(_STATE),
        reason=nullable(TEXT),
        eta=nullable(TIME),
        content=nullable(_WATCH_EVENT),
        at=TIME,
    ),
    "Geofence": record(
        geofence_id=ID,
        kind=_AREA,
        name=nullable(TEXT),
        area=nullable(geometry("Polygon")),
        min_risk=nullable(SHARE),
        is_inside=nullable(FLAG),
        crossed_at=nullable(TIME),
    ),
    "Share": record(**_SHARED),
}

SUBJECTS: dict[str, dict[str, Schema]] = {
    "Journeys": {
        "start_journey": ref("Journey"),
        "record_points": ref("Recorded"),
        "end_journey": ref("Journey"),
        "my_journeys": list_of(ref("Journey")),
        "journey_track": ref("Track"),
    },
    "Watched walks": {
        "watch_journey": ref("Watch"),
        "check_in": ref("Watch"),
        "extend_watch": ref("Watch"),
        "replace_route": ref("Watch"),
        "continue_walk": ref("Watch"),
        "set_ride": ref("Watch"),
        "set_walk_note": ref("Watch"),
        "my_watch": {
            "allOf": [
                ref("Watch"),
                record(
                    geofences=list_of(ref("Geofence")),
                    device_id=nullable(ID),
                    is_far=FLAG,
                    needs_code=FLAG,
                    told=nullable(_TOLD),
                    events=nullable(list_of(ref("WatchEvent"))),
                ),
            ]
        },
        "my_watches": list_of(
            {"allOf": [ref("Watch"), record(geofences=list_of(ref("Geofence")))]}
        ),
        "add_geofence": list_of(ref("Geofence")),
        "remove_geofence": list_of(ref("Geofence")),
        "share_journey": {"allOf": [ref("Share"), record(link=nullable(TEXT))]},
        "revoke_share": ref("Share"),
        "my_shares": list_of(ref("Share")),
    },
}
