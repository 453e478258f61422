"""Loosen the schemas from which OpenAPI Generator would make code that fails.

A loosened schema accepts all that the original does, and keeps the original in `x-exact`. The types
of our own clients are generated from that.
"""

from typing import Any

from api.schemas.answers import COMPONENTS
from api.schemas.shapes import SCHEMAS
from api.schemas.types import Schema, nullable


def portable_paths(part: Any, *, is_request: bool = False) -> Any:
    """Apply `portable` to every schema of these paths."""
    if isinstance(part, list):
        return [portable_paths(one) for one in part]
    if not isinstance(part, dict):
        return part
    return {
        key: portable(value, is_request=is_request)
        if key == "schema"
        else portable_paths(value, is_request=is_request or key == "requestBody")
        for key, value in part.items()
    }


def portable(schema: Schema, *, is_request: bool = False) -> Schema:
    """Return the schema, loosened where necessary. A request keeps its unions."""
    loose = _loosened(schema, is_request)
    found = dict(loose)
    for word, part in loose.items():
        if word == "properties":
            found[word] = {name: portable(part[name], is_request=is_request) for name in part}
        elif word in ("allOf", "anyOf"):
            found[word] = [portable(one, is_request=is_request) for one in part]
        elif word in ("items", "additionalProperties") and isinstance(part, dict):
            found[word] = portable(part, is_request=is_request)
    return found if loose is schema else {**found, "x-exact": schema}


def _loosened(schema: Schema, is_request: bool) -> Schema:
    variants, items = schema.get("anyOf") or schema.get("oneOf", []), schema.get("items", {})
    about = {
        word: schema[word] for word in schema if word in ("description", "default", "examples")
    }
    if not is_request and sum(one != {"type": "null"} for one in variants) > 1:
        return about | _merged(variants)  # Else one class would require the fields of all variants.
    if is_request and schema.get("type") == ["array", "null"] and schema.get("minItems"):
        return about  # Dart would send an omitted list as an empty one, which we refuse.
    if isinstance(schema.get("default"), dict):
        del about["default"]  # Kotlin would not compile, and Dart would send all optional members.
        return about
    # For the remaining cases, the generator writes Dart that does not compile.
    kinds = (items or schema).get("type")
    if isinstance(kinds, list) and len({*kinds} - {"null", "object"}) > 1:
        return about
    if "enum" in schema and "default" in schema:
        words = "|".join(filter(None, schema["enum"]))
        return about | {"type": schema["type"], "pattern": f"^({words})$"}
    if items.get("format") in ("date", "date-time"):
        return {**schema, "items": {"type": items["type"]}}
    return {**schema, "items": {}} if "items" in items.get("items", {}) else schema


def _merged(variants: list[Schema]) -> Schema:
    """Return one schema that accepts the values of all variants."""
    if all(one == variants[0] for one in variants):
        return variants[0]
    flat = [one for variant in variants for one in variant.get("anyOf", [variant])]
    parts = [COMPONENTS.get(one.get("$ref", "").removeprefix(SCHEMAS), one) for one in flat]
    if all("const" in one for one in parts):
        return {"type": "string", "enum": [one["const"] for one in parts]}
    if not all(one.get("type") == "object" for one in parts):
        return next((one for one in parts if all(nullable(p) == one for p in parts)), {})
    members: dict[str, list[Schema]] = {}
    for one in parts:
        for name, member in one.get("properties", {}).items():
            members.setdefault(name, []).append(member)
    return {
        "type": "object",
        "properties": {name: _merged(found) for name, found in members.items()},
        "required": [
            key for key in members if all(key in one.get("required", ()) for one in parts)
        ],
    }
