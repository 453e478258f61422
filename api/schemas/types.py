"""JSON Schemas for PostgreSQL types in requests and responses."""

import re
from collections.abc import Iterable
from typing import Any

import orjson

from api.schemas.functions import Column

Schema = dict[str, Any]

_TYPES: dict[str, Schema] = {
    "smallint": {"type": "integer", "minimum": -(2**15), "maximum": 2**15 - 1},
    "integer": {"type": "integer", "format": "int32"},
    "bigint": {"type": "integer", "format": "int64"},
    "real": {"type": "number", "format": "float"},
    "double precision": {"type": "number", "format": "double"},
    "numeric": {"type": "number"},
    "boolean": {"type": "boolean"},
    "uuid": {"type": "string", "format": "uuid"},
    "date": {"type": "string", "format": "date"},
    "timestamp with time zone": {"type": "string", "format": "date-time"},
    "interval": {
        "type": "string",
        "x-sql-type": "interval",
        "description": "A time span, as `8 hours` or `PT8H`.",
    },
    "json": {},
    "jsonb": {},
}
_CONSTANT = re.compile(r"'((?:[^']|'')*)'(?:::.+)?|(-?\d+(?:\.\d+)?)|(true|false)")


def schema_of(name: str, columns: Iterable[Column] = ()) -> Schema:
    """Return the schema of an SQL type. Pass `columns` for a composite type."""
    if name.endswith("[]"):
        return {"type": "array", "items": schema_of(name[:-2])}
    columns = tuple(columns)
    if columns:
        return {
            "type": "object",
            "properties": {column.name: _column_schema(column) for column in columns},
        }
    return dict(_TYPES.get(name, {"type": "string"}))


def _column_schema(column: Column) -> Schema:
    """Return a column's schema. PostGIS returns geometries as GeoJSON objects."""
    schema = {"type": "object"} if column.type == "geometry" else schema_of(column.type)
    description = {"description": column.comment} if column.comment else {}
    return {**nullable(schema), **description}


def nullable(schema: Schema) -> Schema:
    """Return a schema that also allows null."""
    if "anyOf" in schema:
        others = [part for part in schema["anyOf"] if part != {"type": "null"}]
        return {**schema, "anyOf": [*others, {"type": "null"}]}
    if isinstance(schema.get("type"), list):
        return schema
    if "type" not in schema:
        return (
            schema if not schema or "$ref" not in schema else {"anyOf": [schema, {"type": "null"}]}
        )
    words = {"enum": [*schema["enum"], None]} if "enum" in schema else {}
    return {**schema, **words, "type": [schema["type"], "null"]}


def default_of(expression: str | None, type_name: str) -> Any:
    """Return the value of a constant default, or None if it is NULL or an expression."""
    found = _CONSTANT.fullmatch(expression or "")
    if found is None:
        return None
    if found[2] is not None:
        return float(found[2]) if "." in found[2] else int(found[2])
    if found[3] is not None:
        return found[3] == "true"
    text = found[1].replace("''", "'")
    if type_name in ("json", "jsonb"):
        return orjson.loads(text)
    schema = schema_of(type_name)
    # PostgreSQL prints a negative default as a quoted string, so convert it to a number.
    if schema.get("type") in ("integer", "number"):
        return float(text) if "." in text else int(text)
    if schema.get("type") != "array":
        return text
    items = [item for item in text.strip("{}").split(",") if item]
    is_number = schema["items"].get("type") in ("integer", "number")
    return [float(item) if is_number else item for item in items]
