"""The response schema of `/outside-routes`."""

from api.schemas import route_answers
from api.schemas.shapes import NUMBER, SECONDS, TEXT, feature, geometry, list_of, with_more
from api.schemas.types import Schema, nullable

_OURS = route_answers.COMPONENTS

# Another engine's walk has only some of our fields, and outside our map it has no exposure.
_PROPERTIES = with_more(
    _OURS["Route"]["properties"]["properties"] | {"required": ["label", "length_m", "duration_s"]},
    exposure=nullable(NUMBER),
    source=TEXT,
    attribution=TEXT,
    show_on=TEXT,
)

COMPONENTS: dict[str, Schema] = {
    "OutsideRoutes": with_more(
        _OURS["Routes"] | {"required": ["type", "notice", "features"]},
        features=list_of(feature(geometry("LineString"), _PROPERTIES)),
        google_duration_s=nullable(SECONDS),
        google_attribution=TEXT,
        google_warning=TEXT,
    )
}
