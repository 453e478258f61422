"""Building blocks for response schemas."""

from api.schemas.types import Schema, nullable, schema_of

TEXT, FLAG, ID = schema_of("text"), schema_of("boolean"), schema_of("uuid")
WHOLE, TIME, SPAN = (
    schema_of("bigint"),
    schema_of("timestamp with time zone"),
    schema_of("interval"),
)
METRES, SECONDS = ({"type": "number", "description": unit} for unit in ("m", "s"))
NUMBER = {"type": "number"}
SHARE = {"type": "number", "minimum": 0, "maximum": 1}
LOCAL = {
    "type": "string",
    "description": "The city's local time, without a time zone.",
    "examples": ["2026-12-31T23:30"],
}
LON = {"type": "number", "minimum": -180, "maximum": 180}
LAT = {"type": "number", "minimum": -90, "maximum": 90}
BOUNDS = {
    "type": "array",
    "items": NUMBER,
    "minItems": 4,
    "maxItems": 4,
    "description": "West, south, east, north.",
}

_DEPTHS = {"Point": 0, "LineString": 1, "MultiLineString": 2, "Polygon": 2, "MultiPolygon": 3}
"""For each GeoJSON geometry type, how many levels of arrays enclose a position in `coordinates`."""

SCHEMAS = "#/components/schemas/"


def ref(name: str) -> Schema:
    """Return a reference to a named schema."""
    return {"$ref": f"{SCHEMAS}{name}"}


def about(schema: Schema, description: str) -> Schema:
    """Return the schema with this description."""
    return {**schema, "description": description}


def record(**members: Schema) -> Schema:
    """Return the schema of an object that always has these members."""
    return {"type": "object", "properties": members, "required": [*members]}


def with_more(schema: Schema, **members: Schema) -> Schema:
    """Add optional members to an object schema."""
    return {**schema, "properties": {**schema["properties"], **members}}


def by_name(schema: Schema) -> Schema:
    """Return the schema of an object with arbitrary keys, whose values match `schema`."""
    return {"type": "object", "additionalProperties": schema}


def list_of(schema: Schema) -> Schema:
    """Return the schema of an array whose items match `schema`."""
    return {"type": "array", "items": schema}


def one_of(*words: str) -> Schema:
    """Return the schema of a string that is one of these words."""
    return {"type": "string", "enum": [*words]}


def geometry(kind: str) -> Schema:
    """Return the schema of a GeoJSON geometry of this type."""
    position = {"type": "array", "items": NUMBER, "minItems": 2}
    for _ in range(_DEPTHS[kind]):
        position = list_of(position)
    return record(type={"const": kind}, coordinates=position)


def feature(geometry: Schema, properties: Schema) -> Schema:
    """Return the schema of a GeoJSON feature."""
    return record(type={"const": "Feature"}, geometry=geometry, properties=properties)


def nullables(schema: Schema, *names: str) -> dict[str, Schema]:
    """Return a dict that maps each of `names` to a nullable version of `schema`, for use as members
    of a `record`.
    """
    return {name: nullable(schema) for name in names}
