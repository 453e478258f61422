"""Prepare an OpenAPI document for the page `/docs`: short titles, an order, and examples."""

import tomllib
from datetime import UTC, datetime, timedelta
from functools import lru_cache
from typing import Any
from uuid import uuid4

import orjson

from common.system.paths import FILES

_PAGE = tomllib.loads((FILES / "web" / "api-page" / "examples.toml").read_text())
CALLS_OF_AN_APP: list[str] = _PAGE["app"]


def listed_paths(paths: dict[str, Any]) -> dict[str, Any]:
    """Return a document's paths in the page's order, without the GET variants of functions."""
    first = {path: paths[path] for path in (*CALLS_OF_AN_APP, *_PAGE["next"]) if path in paths}
    return {
        path: {"post": operations["post"]} if path.startswith("/rpc/") else operations
        for path, operations in (first | paths).items()
    }


@lru_cache(maxsize=4)
def for_page(document: bytes, anonymous_document: bytes) -> bytes:
    """Return the page's document, with placeholders for `filled`."""
    found, public_paths = orjson.loads(document), orjson.loads(anonymous_document)["paths"]
    paths = listed_paths(found["paths"])
    for path, operations in paths.items():
        for operation in operations.values():
            texts = (operation.get("summary", ""), operation.get("description", ""))
            operation.update(summary=path.removeprefix("/rpc/"), description=" ".join(texts))
            operation.pop("operationId", None)
            if words := _PAGE["search_words"].get(path):
                operation["x-search-words"] = words
            if path not in public_paths:
                operation["security"] = [scheme for scheme in found["security"] if scheme]
            _add_examples(operation, _PAGE["paths"].get(path, {}))
    tags = [tag for each in paths.values() for one in each.values() for tag in one.get("tags", ())]
    found["tags"].sort(key=lambda tag: tags.index(tag["name"]))
    found["info"] |= {"description": _PAGE["introduction"], "x-example-id": "$id"}
    return orjson.dumps(found | {"paths": paths})


def filled(document: bytes) -> bytes:
    """Fill in the id and the times. A fixed id would belong to the first reader who used it."""
    now = datetime.now(UTC).replace(microsecond=0)
    for name, value in {"$id": uuid4(), "$now": now, "$soon": now + timedelta(hours=1)}.items():
        document = document.replace(orjson.dumps(name), orjson.dumps(value))
    return document


def _add_examples(operation: dict[str, Any], own: dict[str, Any]) -> None:
    for parameter in operation.get("parameters", ()):
        if not parameter.get("required"):
            # The viewer sends every parameter that has an example.
            parameter.get("schema", {}).pop("examples", None)
        elif value := _value(parameter["name"], parameter["schema"]):
            parameter["example"] = value
    body = operation.get("requestBody", {}).get("content", {}).get("application/json")
    if body and (arguments := body["schema"].get("properties")):
        required = body["schema"].get("required", ())
        example = {name: _value(name, arguments[name]) for name in required} | own
        if None not in example.values():  # Otherwise the viewer makes one up from the types.
            body["example"] = example


def _value(name: str, schema: dict[str, Any]) -> Any:
    if schema.get("format") == "uuid":
        return "$id"
    return _PAGE["required"].get(name, schema.get("examples", [None])[0])
