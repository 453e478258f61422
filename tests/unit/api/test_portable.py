"""The OpenAPI document avoids what breaks OpenAPI Generator. tests/contract/native runs it."""

import json
from collections.abc import Iterator
from typing import Any

import pytest

from api.openapi.__main__ import FILE
from api.openapi.portable import portable
from api.schemas.shapes import FLAG, TEXT, one_of, record, with_more
from api.schemas.types import Schema, nullable

FAULTS = {
    "a union in a response": lambda schema, place: (
        "requestBody" not in place
        and sum(one != {"type": "null"} for one in schema.get("anyOf", schema.get("oneOf", ()))) > 1
    ),
    "several simple types": lambda schema, _: (
        isinstance(schema.get("type"), list) and len({*schema["type"]} - {"null", "object"}) > 1
    ),
    "an optional list that must not be empty": lambda schema, place: (
        "requestBody" in place and schema.get("type") == ["array", "null"] and "minItems" in schema
    ),
    "an enum with a default": lambda schema, _: {"enum", "default"} <= schema.keys(),
    "an object with a default": lambda schema, _: {"properties", "default"} <= schema.keys(),
    "a list of times": lambda schema, _: "date" in schema.get("items", {}).get("format", ""),
    "three levels of lists": lambda _, place: place.endswith("/items" * 3),
}


def objects(part: Any, place: str = "") -> Iterator[tuple[Schema, str]]:
    """Yield every object that a generator reads, with its path."""
    if isinstance(part, dict):
        yield part, place
        for key in part.keys() - {"x-exact"}:
            yield from objects(part[key], f"{place}/{key}")
    elif isinstance(part, list):
        for one in part:
            yield from objects(one, place)


@pytest.mark.parametrize("fault", FAULTS)
def test_the_document_avoids(fault: str) -> None:
    found = objects(json.loads(FILE.read_text()))
    assert [place for schema, place in found if FAULTS[fault](schema, place)] == []


def test_a_union_requires_only_what_all_its_variants_have() -> None:
    first = record(kind={"const": "a"}, name=TEXT, value=TEXT, own=FLAG)
    second = record(kind={"const": "b"}, name=nullable(TEXT), value=FLAG)
    union = {"anyOf": [first, second]}
    shared = record(kind=one_of("a", "b"), name=nullable(TEXT), value={})
    assert portable(union) == {**with_more(shared, own=FLAG), "x-exact": union}
