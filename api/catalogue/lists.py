"""JSON lists: functions of schema `api` that return one JSON array of objects.

PostgreSQL only knows that these functions return JSON. We take their columns from the OpenAPI
response schemas, so that their results can be filtered, ordered, counted and written as CSV like
rows. If a request uses none of those options, the function's JSON is passed through unchanged.
"""

from api.schemas.answers import COMPONENTS, SUBJECTS
from api.schemas.shapes import SCHEMAS
from api.schemas.types import Schema

PAGE_ARGUMENTS = frozenset({"before", "limit"})
"""A list function with both of these arguments returns one page by default. It returns all rows if
the request filters, orders or counts them.
"""

_FORMATS = {"uuid": "uuid", "date-time": "timestamptz", "date": "date"}
_TYPES = {"string": "text", "integer": "bigint", "number": "numeric", "boolean": "boolean"}


def columns_of(name: str) -> dict[str, str]:
    """Return the SQL type of each column of the JSON list that this function returns. Return an
    empty dict if its response is not an array.
    """
    answer = next((found[name] for found in SUBJECTS.values() if name in found), {})
    if answer.get("type") != "array":
        return {}
    return {column: _sql_type(schema) for column, schema in _members(answer["items"]).items()}


def _members(schema: Schema) -> dict[str, Schema]:
    if "$ref" in schema:
        return _members(COMPONENTS[schema["$ref"].removeprefix(SCHEMAS)])
    members = dict(schema.get("properties", {}))
    for part in (*schema.get("allOf", ()), *schema.get("anyOf", ())):
        members |= _members(part)
    return members


def _sql_type(schema: Schema) -> str:
    kind = schema.get("type", "")
    if isinstance(kind, list):  # A nullable type is written [type, "null"].
        kind = kind[0]
    named = schema.get("x-sql-type") or _FORMATS.get(schema.get("format", ""))
    return named or _TYPES.get(kind, "jsonb")
