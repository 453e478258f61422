"""The first stage of a request: parse its arguments and options."""

import base64
import codecs
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qsl

import orjson
from starlette.types import Receive

from api.catalogue.cache import Contents
from api.catalogue.functions import Endpoint
from api.rpc.body import (
    FORM,
    JSON_HINT,
    JSON_TYPE,
    content_type,
    given_anyhow,
    is_too_deep,
    mended,
    no_arguments,
    parsed,
    unacceptable,
    whole_body,
)
from api.rpc.query import is_filter, names
from api.rpc.shape import WHOLE, Shape, is_of_shape, shape
from api.shared.errors import RequestError

_WHOLE_TYPES = (b"text/plain", b"text/xml", b"application/octet-stream")
"""Content types whose whole body is passed to a function's single unnamed parameter."""

Pairs = list[tuple[str, str]]


@dataclass(slots=True)
class Asked:
    """A parsed request."""

    named: Mapping[str, Any]
    """The arguments by name. Values from a query string or a form are strings, or lists of strings
    for a variadic parameter.
    """
    body: str | None
    """The body as JSON text. None if the arguments come from a query string or a form."""
    content_type: bytes | None = None
    """The body's content type, if the body could be passed to an unnamed parameter."""
    shape: Shape = WHOLE
    hint: str | None = None
    """Advice for the caller if no function matches: the body looks like mislabelled JSON."""


async def read(
    method: str,
    received: dict[bytes, bytes],
    receive: Receive,
    query: bytes,
    endpoint: Endpoint | None,
    contents: Contents,
) -> Asked:
    """Parse a request. `endpoint` is None if no function has the requested name."""
    if endpoint is not None and endpoint.leaves_out and method == "POST":
        return await _read_leniently(received, receive, query, endpoint, contents)
    arguments, choices = _split(query, endpoint, method) if query else ([], [])
    wanted = shape(method, received, choices)
    if endpoint is not None and endpoint.is_paged_list and not wanted.is_whole:
        # If a request filters, orders or counts a paged list, do not pass `limit` to the function.
        # Apply it to the result instead, so that it takes effect after the filters and the
        # ordering.
        choices += [pair for pair in arguments if pair[0] == "limit" and pair[1].isdecimal()]
        arguments = [pair for pair in arguments if pair not in choices]
        wanted = shape(method, received, choices)
    if method != "POST":
        return Asked(_named(arguments, endpoint), None, shape=wanted)
    for name, _ in arguments:
        # Reject arguments in the query string of a POST, because they belong in the body. Any name
        # that starts with `_` is ignored instead, because web pages add such parameters to bypass
        # caches. (SOS functions do accept query arguments, but their requests went to
        # `_read_leniently` above.)
        if not name.startswith("_"):
            raise contents.error("SR102", name)
    kind = content_type(received)
    limit = None if endpoint is None else endpoint.body_limit
    if kind == JSON_TYPE:
        body = await whole_body(received, receive, contents, limit)
        if is_too_deep(body):
            raise contents.error("SR033")
        if endpoint is not None and endpoint.endpoint_class in contents.priority_classes:
            body = mended(body)
        value = parsed(body) if body else {}
        keys = next((text for name, text in choices if name == "columns"), None)
        if keys is not None and (endpoint is None or endpoint.taking_body(JSON_TYPE) is None):
            return _from_columns(value, names(keys), wanted)
        if isinstance(value, dict):
            return Asked(value, body.decode() or "{}", kind, wanted)
        return _from_non_object(value, body, endpoint, wanted)
    if kind != FORM and kind not in _WHOLE_TYPES:
        raise unacceptable(kind)
    body = await whole_body(received, receive, contents, limit)
    hint = JSON_HINT if body.lstrip().startswith((b"{", b"[")) else None
    if kind == FORM:
        return Asked(_named(_pairs(body, hint), endpoint), None, shape=wanted, hint=hint)
    return Asked({}, _json_of(body, kind), kind, wanted, hint)


def in_address(query: bytes, endpoint: Endpoint | None) -> dict[str, Any]:
    """Return the arguments in a query string, ignoring filters and other options."""
    return _named(_split(query, endpoint, "GET")[0], endpoint)


async def _read_leniently(
    received: dict[bytes, bytes],
    receive: Receive,
    query: bytes,
    endpoint: Endpoint,
    contents: Contents,
) -> Asked:
    """Parse a POST leniently, so that a request such as an SOS does not fail because of its format.

    Unlike in other POSTs, the function's arguments may also be in the query string. If a name is in
    both places, the value in the body is used.
    """
    body = await whole_body(received, receive, contents)
    if is_too_deep(body):
        raise contents.error("SR033")
    try:
        given = given_anyhow(received, mended(body.removeprefix(codecs.BOM_UTF8)))
    except ValueError:
        given = None
    if not isinstance(given, dict):
        raise no_arguments()
    in_address = parse_qsl(query.decode("latin-1"))
    named = {name: text for name, text in in_address if name in endpoint.names} | given
    return Asked(named, mended(orjson.dumps(named)).decode())


def _split(query: bytes, endpoint: Endpoint | None, method: str) -> tuple[Pairs, Pairs]:
    """Split a query string into the function's arguments and the options for its result.

    A name that the function has as a parameter is an argument, even if it is also the name of an
    option, such as `order`. There are two exceptions. First, a value that starts with an operator
    filters the result's column of that name, so `id=4&id=gt.2` is an argument and a filter. Second,
    in a POST to a function that returns rows or a list, names such as `limit` are always options.
    """
    arguments: Pairs = []
    choices: Pairs = []
    for name, text in _pairs(query):
        if endpoint is not None and name in endpoint.names:
            is_column = endpoint.returns_rows or name in endpoint.list_columns
            has_rows = endpoint.returns_rows or bool(endpoint.list_columns)
            is_page = has_rows and method == "POST" and is_of_shape(name)
            is_argument = not (is_page or (is_column and is_filter(text)))
        else:
            is_argument = not (is_of_shape(name) or is_filter(text))
        (arguments if is_argument else choices).append((name, text))
    return arguments, choices


def _pairs(query: bytes, hint: str | None = None) -> Pairs:
    try:
        return parse_qsl(query.decode("ascii"), True, errors="strict")
    except ValueError:
        raise RequestError(400, "PGRST102", "The query string is not in UTF-8", hint=hint) from None


def _named(pairs: Iterable[tuple[str, str]], endpoint: Endpoint | None) -> dict[str, Any]:
    """Collect arguments by name. If a name is repeated, keep its last value. A variadic parameter
    gets all values as a list.
    """
    variadic = endpoint.variadic if endpoint is not None else ()
    named: dict[str, Any] = {}
    for name, text in pairs:
        if name in variadic:
            named.setdefault(name, []).append(text)
        else:
            named[name] = text
    return named


def _from_non_object(value: Any, body: bytes, endpoint: Endpoint | None, wanted: Shape) -> Asked:
    """Read a JSON body that is not an object.

    If the body is an array of objects, they must all have the same keys. If the function has an
    unnamed JSON parameter, that parameter receives the whole body. Otherwise the body must be an
    array of objects, and its first object holds the arguments.
    """
    are_objects = isinstance(value, list) and all(isinstance(entry, dict) for entry in value)
    if are_objects and any(entry.keys() != value[0].keys() for entry in value):
        raise RequestError(400, "PGRST102", "All object keys must match")
    if endpoint is not None and endpoint.taking_body(JSON_TYPE) is not None:
        return Asked({}, body.decode(), JSON_TYPE, wanted)
    if not are_objects:
        raise no_arguments()
    first = value[0] if value else {}
    return Asked(first, orjson.dumps(first).decode(), shape=wanted)


def _from_columns(value: Any, keys: list[str], wanted: Shape) -> Asked:
    """Apply the `columns` query parameter: take only the listed `keys` of the body as arguments. A
    key that the body lacks becomes a null argument.
    """
    if isinstance(value, list):
        value = value[0] if value else {}
    if not isinstance(value, dict):
        raise no_arguments()
    named = {key: value.get(key) for key in keys}
    return Asked(named, orjson.dumps(named).decode(), shape=wanted)


def _json_of(body: bytes, kind: bytes) -> str:
    """Encode a non-JSON body as a JSON string. Binary data is encoded in base64."""
    if kind == b"application/octet-stream":
        return orjson.dumps(base64.b64encode(body).decode()).decode()
    try:
        return orjson.dumps(body.decode()).decode()
    except ValueError:
        raise RequestError(400, "PGRST102", "The body is not in UTF-8") from None
