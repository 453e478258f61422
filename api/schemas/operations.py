"""Helpers that build the OpenAPI operations of routes that are not SQL functions."""

from collections.abc import Mapping, Sequence
from typing import Any

from api.schemas.types import Schema

Operation = dict[str, Any]


def operation(
    name: str,
    subject: str,
    text: str,
    answers: Mapping[int, Mapping[str, Schema]],
    *,
    body: Schema | None = None,
    parameters: Sequence[Mapping[str, Any]] = (),
    needs_token: bool = False,
) -> Operation:
    """Describe one method of a path.

    The first sentence of `text` is its summary. `answers` maps each status to its schemas by media
    type. A status with no media types has no body.
    """
    summary, _, rest = text.partition(". ")
    responses: dict[str, Any] = {
        str(status): {
            "description": "The result.",
            "content": {kind: {"schema": schema} for kind, schema in types.items()},
        }
        if types
        else {"description": "Success, without a body."}
        for status, types in answers.items()
    }
    described: Operation = {
        "operationId": name,
        "tags": [subject],
        "summary": summary.rstrip(".") + ".",
        "responses": {**responses, "default": {"$ref": "#/components/responses/Error"}},
    }
    if rest:
        described["description"] = rest
    if parameters:
        described["parameters"] = [*parameters]
    if body is not None:
        content = {"application/json": {"schema": body}}
        described["requestBody"] = {"required": True, "content": content}
    if needs_token:
        described["security"] = [{"token": []}]
    return described


def as_json(schema: Schema) -> dict[str, Schema]:
    """Return the media types of a JSON response."""
    return {"application/json": schema}


def as_file(*media_types: str) -> dict[str, Schema]:
    """Return the media types of a response that is a file.

    `application/octet-stream` comes first so that generated clients return bytes: client generators
    use the first type that they know.
    """
    schema = {"type": "string", "format": "binary"}
    return dict.fromkeys(("application/octet-stream", *media_types), schema)


def in_path(name: str, schema: Schema) -> dict[str, Any]:
    """Describe a parameter that is a part of the path."""
    return {"name": name, "in": "path", "required": True, "schema": schema}


def in_query(name: str, schema: Schema) -> dict[str, Any]:
    """Describe an optional parameter of the query string."""
    return {"name": name, "in": "query", "schema": schema}
