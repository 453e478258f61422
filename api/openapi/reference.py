"""The manual's list of endpoints, which has the subjects and the order of the page `/docs`."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

import asyncpg

from api.catalogue.cache import SCHEMA
from api.openapi import examples
from api.openapi.document import document
from api.schemas.functions import QUERY, Described, described
from common.markdown import table

_PAGE = """\
# Endpoints

`python -m api.openapi` generates this page. On a running platform, `/docs` has the same subjects,
with all types and responses. [Live updates](live.md) have a page of their own.

[Call a function](http.md) as `POST /rpc/NAME` with a JSON object, or with `GET` if it only reads.
Arguments in brackets are optional. Each call has a [class](#classes), which sets its rate limit.

## The ten calls of an app

These calls plan a route, sign a walker up, watch her walk and raise an SOS.
[A whole app](http.md#a-whole-app) shows them with their arguments.

{app}
`/auth/codes` and `/auth/sign-up` take either `phone` or `email`. The sign-up returns an
[`access_token`](auth.md#tokens), which the later calls send as `Authorization: Bearer TOKEN`. The
app makes a UUID for each contact, journey and alert. A contact gets alerts only after
[accepting the invitation](contacts.md#calls-of-the-contact). `accept_contact` takes the part of the
invitation's link after `#`.

{subjects}
## Access and repeats

A function needs a walker's token unless this table says otherwise.

{access}
## Classes

[Rate limits](limits.md) and the scopes of [API keys](../how-to/sign-people-in.md#api-keys) apply to
these classes.

{classes}"""
_ROLES = ("web_anon", "integrator", "authenticated", "web_operator")
_OTHER_CLASSES = {"/reports": "reads", "/.well-known": "none"}
"""The classes of the paths that have no row in `core.endpoints`."""


@dataclass(frozen=True)
class _Call:
    """One method of a path, as a row of the page."""

    path: str
    name: str
    subject: str
    needs_token: bool
    row: tuple[str, str, str]


async def page(connection: asyncpg.Connection) -> str:
    """Return endpoints.md for the connection's database."""
    allowed = {role: described(await connection.fetchval(QUERY, SCHEMA, role)) for role in _ROLES}
    endpoints = await connection.fetch(
        "select e.*, r.topic is not null as has_repeat_rule "
        "from core.endpoints as e left join core.repeat_rules as r using (endpoint) "
        "order by endpoint"
    )
    classes = await connection.fetch(
        "select class, description from core.endpoint_classes order by class"
    )
    calls = _calls(
        {function.name: function for functions in allowed.values() for function in functions},
        {row["endpoint"]: row["class"] for row in endpoints} | _OTHER_CLASSES,
    )
    subjects = dict.fromkeys(call.subject for call in calls)
    return _PAGE.format(
        app=_call_table(call for call in calls if call.path in examples.CALLS_OF_AN_APP),
        subjects="\n".join(
            f"## {subject}\n\n{_call_table(call for call in calls if call.subject == subject)}"
            for subject in subjects
        ),
        access=_access_table(allowed, endpoints, calls),
        classes=table(("class", "calls"), ((f"`{name}`", text) for name, text in classes)),
    )


def _calls(functions: Mapping[str, Described], classes: Mapping[str, str]) -> list[_Call]:
    found = document((functions[name] for name in sorted(functions)), role="", version="")
    calls = []
    for path, operations in examples.listed_paths(found["paths"]).items():
        for method, operation in operations.items():
            is_function = path.startswith("/rpc/")
            name = path.removeprefix("/rpc/") if is_function else f"{method.upper()} {path}"
            arguments = _arguments(operation)
            title = f"`{name}({arguments})`" if is_function or arguments else f"`{name}`"
            endpoint_class = operation.get("x-endpoint-class") or _class_of(path, classes)
            row = (title, operation["summary"], endpoint_class)
            calls.append(
                _Call(path, name, operation["tags"][0], bool(operation.get("security")), row)
            )
    return calls


def _arguments(operation: Mapping[str, Any]) -> str:
    """List the members of an operation's JSON body, with the optional ones in brackets."""
    content = operation.get("requestBody", {}).get("content", {})
    schema = content.get("application/json", {}).get("schema", {})
    required = schema.get("required", ())
    names = schema.get("properties", ())
    return ", ".join(name if name in required else f"[{name}]" for name in names)


def _class_of(path: str, classes: Mapping[str, str]) -> str:
    """Return the class of a path, or else of the nearest path above it."""
    while path and path not in classes:
        path = path.rpartition("/")[0]
    return classes[path]


def _access_table(
    allowed: Mapping[str, list[Described]], endpoints: list[asyncpg.Record], calls: list[_Call]
) -> str:
    names = {role: {function.name for function in allowed[role]} for role in allowed}
    judged = {row["endpoint"] for row in endpoints if row["has_repeat_rule"]}
    repeatable = {row["endpoint"] for row in endpoints if row["is_repeatable"]} - judged
    functions = set().union(*names.values())
    groups = {
        "functions that need no token": names["web_anon"],
        "functions that take an API key": names["integrator"],
        "functions for operators": names["web_operator"] - names["authenticated"],
        "other paths that need a token": {call.name for call in calls if call.needs_token},
        "safe to repeat": repeatable & functions,
        "a repeat [undoes nothing newer](http.md#without-a-key)": judged & functions,
    }
    rows = ((use, ", ".join(f"`{name}`" for name in sorted(groups[use]))) for use in groups)
    return table(("use", "calls"), rows)


def _call_table(calls: Iterable[_Call]) -> str:
    return table(("call", "purpose", "class"), (call.row for call in calls))
