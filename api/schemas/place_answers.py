"""Response schemas for place search, reverse geocoding and help nearby."""

from api.schemas.shapes import (
    FLAG,
    LAT,
    LOCAL,
    LON,
    METRES,
    SECONDS,
    TEXT,
    list_of,
    nullables,
    one_of,
    record,
    ref,
    with_more,
)
from api.schemas.types import Schema, nullable

_HELP_PLACE: dict[str, Schema] = {
    "kind": one_of(
        *("police", "hospital", "pharmacy", "station", "shop", "bar"),
        *("restaurant", "hotel", "help_point"),
    ),
    "lon": LON,
    "lat": LAT,
    "status": one_of("open", "unknown"),
    "open_until": nullable(LOCAL),
    **nullables(TEXT, "name", "address", "opening_hours"),
}

COMPONENTS: dict[str, Schema] = {
    "FoundPlace": record(
        name=TEXT,
        kind={
            "type": "string",
            "description": "address, street, crossing, postcode, coordinates, or an OSM value.",
        },
        lon=LON,
        lat=LAT,
        distance_m=nullable(METRES),
        **nullables(TEXT, "address", "city", "city_name", "missing_house_number", "notice"),
    ),
    "PlaceInWords": record(
        text=TEXT,
        city=TEXT,
        city_name=TEXT,
        address=nullable(TEXT),
        **nullables(TEXT, "street", "cross_street", "park", "area", "country", "emergency_number"),
    ),
    "HelpNearby": record(
        city=TEXT,
        local_time=LOCAL,
        **nullables(TEXT, "emergency_number", "notice"),
        places=list_of(
            with_more(
                record(
                    **_HELP_PLACE,
                    length_m=METRES,
                    duration_s=SECONDS,
                    start_distance_m=METRES,
                    end_distance_m=METRES,
                    **nullables(TEXT, "start_obstacle", "end_obstacle"),
                    walk=ref("Route"),
                ),
                wheelchair=one_of("yes", "limited", "no", "unknown"),
            )
        ),
        places_without_walk=list_of(record(**_HELP_PLACE, distance_m=METRES)),
    ),
}
SUBJECTS: dict[str, dict[str, Schema]] = {
    "Places": {
        "search_places": list_of(ref("FoundPlace")),
        "place_at": ref("PlaceInWords"),
        "help_nearby": ref("HelpNearby"),
        "local_facts": record(
            **nullables(TEXT, "time_zone", "country", "emergency_number"), is_mapped=FLAG
        ),
    }
}
ARGUMENTS: dict[str, dict[str, Schema]] = {
    "search_places": {"query": {"type": "string", "maxLength": 200, "examples": ["12 candle ln"]}},
    "place_at": {"precision": one_of("exact", "street", "area")},
}
