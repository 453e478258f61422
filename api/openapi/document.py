"""The OpenAPI document."""

from collections.abc import Iterable, Mapping
from typing import Any

from api.catalogue.lists import columns_of
from api.openapi.portable import portable, portable_paths
from api.schemas.answers import ARGUMENTS, COMPONENTS, ERRORS, PATHS, SUBJECTS
from api.schemas.functions import Column, Described, Parameter
from api.schemas.shapes import SCHEMAS, ref
from api.schemas.types import Schema, default_of, nullable, schema_of

VERSION = "3.1.1"
_ABOUT = """
Each path below /rpc is an SQL function, called as in PostgREST: with arguments by name, in the
query string or as one JSON object. Functions that return a list also take select, filters, order,
limit and offset.
"""
_SECURITY: list[dict[str, list[str]]] = [{"token": []}, {"key": []}]
_HEADERS = {
    "key": {
        "name": "Idempotency-Key",
        "in": "header",
        "description": "Makes a write safe to retry: a repeat returns the first response.",
        "schema": {"type": "string", "minLength": 1, "maxLength": 200, "pattern": "^[ -~]+$"},
    },
    "prefer": {
        "name": "Prefer",
        "in": "header",
        "description": "`count=exact`, `tx=rollback` (a dry run), `timezone=Asia/Kolkata`, "
        "`max-affected=10`.",
        "schema": {"type": "string"},
    },
    "after": {
        "name": "X-Consistency-Token",
        "in": "header",
        "description": "The token from a write's response. The read will include that write.",
        "schema": {"type": "string", "pattern": "^[0-9A-Fa-f/.:-]+$"},
    },
}
_ROWS = ("select", "order", "limit", "offset")


def document(
    functions: Iterable[Described], *, role: str, version: str, url: str = "/"
) -> dict[str, Any]:
    """Build the OpenAPI document for the functions and views that `role` may call. `url` is the
    API's base URL.
    """
    found = list(functions)
    known = {name: subject for subject, answers in SUBJECTS.items() for name in answers}
    subjects = {one.name: "Views" if one.is_view else known.get(one.name, "Other") for one in found}
    paths = {function.path: _path(function, subjects[function.name]) for function in found}
    if search := paths.get("/rpc/safe_routes"):
        paths["/outside-routes"] = {"post": _outside_routes(search["post"])}
    paths |= PATHS
    tags = [tag for ways in paths.values() for way in ways.values() for tag in way.get("tags", ())]
    headings = dict.fromkeys((*SUBJECTS, *tags))
    return {
        "openapi": VERSION,
        "info": {
            "title": "Safe Route",
            "version": version,
            "summary": "The walk home that is safest at this hour.",
            "description": " ".join(_ABOUT.split()),
            "license": {"name": "Apache-2.0", "identifier": "Apache-2.0"},
            "x-role": role,
        },
        "servers": [{"url": url}],
        "security": [{}, *_SECURITY],
        "tags": [{"name": heading} for heading in headings if heading in tags],
        "paths": portable_paths(paths),
        "components": {
            "schemas": {name: portable(one) for name, one in used_schemas(paths).items()},
            "responses": {
                "Error": {
                    "description": "The request was rejected or failed.",
                    "headers": {
                        "Proxy-Status": {
                            "description": "The error code, for HEAD requests.",
                            "schema": {"type": "string"},
                        },
                        "Retry-After": {
                            "description": "With 429 and 503: seconds to wait before retrying.",
                            "schema": {"type": "integer"},
                        },
                    },
                    "content": _json(ERRORS),
                }
            },
            "parameters": _HEADERS,
            "securitySchemes": {
                "token": {"type": "http", "scheme": "bearer", "bearerFormat": "JWT"},
                "key": {"type": "apiKey", "in": "header", "name": "X-API-Key"},
            },
        },
    }


def used_schemas(paths: Mapping[str, Any]) -> dict[str, Schema]:
    """Return the schemas that these paths reference, directly or indirectly."""
    names = {"Error"}
    parts: list[Any] = [paths]
    while parts:
        part = parts.pop()
        if isinstance(part, Mapping):
            name = part.get("$ref", "")
            if isinstance(name, str) and name.startswith(SCHEMAS):
                name = name.removeprefix(SCHEMAS)
                if name not in names:
                    names.add(name)
                    parts.append(COMPONENTS[name])
            else:
                parts += part.values()
        elif isinstance(part, list):
            parts += part
    return {name: schema for name, schema in COMPONENTS.items() if name in names}


def _path(function: Described, subject: str) -> dict[str, Any]:
    """Return the path item: POST, plus GET if the function is read-only. Views have only GET."""
    headers = ["prefer", "key" if function.is_volatile else "after"]
    if function.is_view:
        return {"get": _get_operation(function, subject, headers)}
    ways = {"post": _operation(function, subject, function.name)}
    ways["post"]["parameters"] = [_header(name) for name in headers]
    body = _body(function)
    if body is not None:
        ways["post"]["requestBody"] = body
    if not function.is_volatile and all(parameter.name for parameter in function.parameters):
        ways["get"] = _get_operation(function, subject, headers)
    return ways


def _outside_routes(search: Mapping[str, Any]) -> dict[str, Any]:
    """Describe `/outside-routes`, which takes the arguments of the operation `safe_routes`."""
    answer = {"description": "The result.", "content": _json(ref("OutsideRoutes"))}
    return {
        "operationId": "outside_routes",
        "tags": search["tags"],
        "summary": "Return the walks of safe_routes, and those of other routing engines.",
        "requestBody": search["requestBody"],
        "responses": {**search["responses"], "200": answer},
    }


def _get_operation(function: Described, subject: str, headers: Iterable[str]) -> dict[str, Any]:
    """Return the GET operation, with all arguments in the query string."""
    names = {parameter.name for parameter in function.parameters}
    choices = [_choice(name) for name in _ROWS if function.is_set and name not in names]
    if function.is_set:
        choices += [_filter(column) for column in function.columns if column.name not in names]
    elif listed := columns_of(function.name):
        # The `select` parameter works here too, but is left out of the document, because a response
        # with only some columns would not match the response schema.
        choices = [_choice(name) for name in _ROWS if name != "select" and name not in names]
        choices += [_filter(Column(*column)) for column in listed.items() if column[0] not in names]
    return {
        **_operation(function, subject, f"get_{function.name.removeprefix('/')}"),
        "parameters": [
            *(_query_parameter(function, parameter) for parameter in function.parameters),
            *choices,
            *(_header(name) for name in headers),
        ],
    }


def _operation(function: Described, subject: str, name: str) -> dict[str, Any]:
    summary, _, rest = function.comment.partition(". ")
    answer = _answer(function)
    if function.returns == "void":
        answers: dict[str, Any] = {"204": {"description": "Success, without a body."}}
    else:
        answers = {"200": {"description": "The result.", "content": _json(answer)}}
        if function.is_set or columns_of(function.name):
            answers["206"] = {"description": "A partial list of rows.", "content": _json(answer)}
    return {
        "operationId": name,
        "tags": [subject],
        "summary": summary.rstrip(".") + "." if summary else function.name,
        **({"description": rest} if rest else {}),
        "responses": {**answers, "default": {"$ref": "#/components/responses/Error"}},
        "x-endpoint-class": function.endpoint_class,
    }


def _answer(function: Described) -> Schema:
    """Return the schema of a function's result."""
    known = next(
        (found[function.name] for found in SUBJECTS.values() if function.name in found), None
    )
    if known is not None:
        return known
    one = nullable(schema_of(function.returns, function.columns))
    return {"type": "array", "items": one} if function.is_set else one


def _body(function: Described) -> dict[str, Any] | None:
    """Describe the request body: an object of named arguments, or one unnamed parameter."""
    # Hide the `left_out` parameter, which is not for clients. The API itself sets it to the names
    # of the invalid arguments that it dropped.
    parameters = [one for one in function.parameters if one.name != "left_out"]
    if not parameters:
        return None
    if not parameters[0].name:
        return {"required": True, "content": _json(schema_of(parameters[0].type))}
    required = [parameter.name for parameter in parameters if parameter.is_required]
    schema = {
        "type": "object",
        "properties": {parameter.name: _argument(function, parameter) for parameter in parameters},
        "additionalProperties": False,
        **({"required": required} if required else {}),
    }
    return {"required": bool(required), "content": _json(schema)}


def _schema(function: Described, parameter: Parameter) -> Schema:
    known = ARGUMENTS.get(function.name, {}).get(parameter.name)
    return known or schema_of(parameter.type, parameter.columns)


def _argument(function: Described, parameter: Parameter) -> Schema:
    schema = _schema(function, parameter)
    default = default_of(parameter.default, parameter.type)
    if default is not None:
        schema = {**schema, "default": default}
    return schema if parameter.is_required else nullable(schema)


def _query_parameter(function: Described, parameter: Parameter) -> dict[str, Any]:
    schema = _schema(function, parameter)
    if schema.get("type") not in ("string", "integer", "number", "boolean"):
        kind = "An array as `{1,2}`." if parameter.type.endswith("[]") else "JSON."
        is_json = parameter.type != "text"
        kind = f"{schema.get('description', '')} {kind}".lstrip()
        schema = {"type": "string", "description": kind} if is_json else schema_of("text")
    return {
        "name": parameter.name,
        "in": "query",
        "required": parameter.is_required,
        "schema": schema,
    }


def _choice(name: str) -> dict[str, Any]:
    kind = {"type": "integer", "minimum": 0} if name in ("limit", "offset") else {"type": "string"}
    return {"name": name, "in": "query", "schema": kind}


def _filter(column: Column) -> dict[str, Any]:
    return {
        "name": column.name,
        "in": "query",
        "description": "A condition, such as `eq.5`, `not.in.(5,6)` or `is.null`.",
        "schema": {"type": "string"},
    }


def _header(name: str) -> dict[str, str]:
    return {"$ref": f"#/components/parameters/{name}"}


def _json(schema: Mapping[str, Any]) -> dict[str, Any]:
    return {"application/json": {"schema": schema}}
