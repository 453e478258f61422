"""Read, decompress and parse request bodies, within limits on size and nesting."""

import asyncio
import zlib
from collections.abc import Callable
from typing import Any

import orjson
from starlette.types import Receive

from api.catalogue.cache import Contents
from api.shared.errors import RequestError
from common.json_depth import is_too_deep
from common.repair import parsed_json

BODY_LIMIT = 2 * 1024 * 1024
"""The maximum body size in bytes, compressed or not. 5,000 points take about 0.6 MB."""
# Read and discard an oversized body up to this many bytes before responding. If we closed the
# connection while the client was still sending, it would see a connection reset instead of our
# error.
_DRAIN_LIMIT = 32 * 1024 * 1024
_GZIP = 16 + zlib.MAX_WBITS
_LARGE = 64 * 1024
"""The size in bytes from which a body is parsed in a thread."""
JSON_TYPE = b"application/json"
FORM = b"application/x-www-form-urlencoded"
JSON_HINT = "To send JSON, set the header Content-Type: application/json."


async def json_body(received: dict[bytes, bytes], receive: Receive, contents: Contents) -> bytes:
    """Return the decompressed JSON body.

    Raises PGRST102 for another content type, SR033 if the JSON is nested too deeply, and the errors
    of `whole_body`.
    """
    kind = content_type(received)
    if kind != JSON_TYPE:
        raise unacceptable(kind)
    body = await whole_body(received, receive, contents)
    if is_too_deep(body):
        raise contents.error("SR033")
    return body


async def whole_body(
    received: dict[bytes, bytes], receive: Receive, contents: Contents, limit: int | None = None
) -> bytes:
    """Read and decompress the body. `limit` is the endpoint's own limit in bytes, if it has one.

    Raises SR030 if the body is over the limit, SR031 if it cannot be decompressed, SR032 if its
    encoding is not gzip, and SR035 if it is truncated.
    """
    body = await _read(receive, contents)
    if len(body) > BODY_LIMIT:
        raise contents.error("SR030")
    encoding = received.get(b"content-encoding")
    if encoding is not None and (limit is None or len(body) <= limit):
        body = _decoded(body, encoding.strip().lower(), contents)
    if limit is not None and len(body) > limit:
        refusal = contents.error("SR030")
        refusal.body["hint"] = f"Send at most {limit:,} bytes to this endpoint."
        raise refusal
    return body


def unacceptable(kind: bytes) -> RequestError:
    """Return the error for an unsupported content type."""
    name = kind.decode("latin-1")
    # curl and fetch() send the first two types if the caller names none.
    hint = JSON_HINT if kind in (FORM, b"text/plain", b"") else None
    return RequestError(400, "PGRST102", f"Content-Type not acceptable: {name}", hint=hint)


def parsed(text: bytes) -> Any:
    """Parse JSON. Raises PGRST102 if it is invalid."""
    try:
        return orjson.loads(text)
    except ValueError:
        raise _invalid_json() from None


def json_value(body: bytes, contents: Contents) -> tuple[Any, bytes]:
    """Parse and repair a JSON body. Return its value and its text.

    Raises PGRST102 if it is invalid, and SR033 if it is nested too deeply.
    """
    if is_too_deep(body):
        raise contents.error("SR033")
    try:
        value, text = parsed_json(body)
    except ValueError:
        raise _invalid_json() from None
    if text is not body and is_too_deep(text):  # Another encoding may have hidden the depth.
        raise contents.error("SR033")
    return value, text


async def parse_aside[Parsed](parse: Callable[..., Parsed], body: bytes, *more: object) -> Parsed:
    """Return `parse(body, *more)`, from a thread if the body is large.

    Two megabytes of tiny values can take a second, for which a call for help must not wait.
    """
    if len(body) < _LARGE:
        return parse(body, *more)
    return await asyncio.to_thread(parse, body, *more)


def _invalid_json() -> RequestError:
    return RequestError(400, "PGRST102", "Empty or invalid json")


def named_arguments(body: bytes) -> dict[str, Any]:
    """Parse a body of named arguments. Raises PGRST102 if it is not a JSON object."""
    named = parsed(body)
    if not isinstance(named, dict):
        raise no_arguments()
    return named


def no_arguments() -> RequestError:
    """Return the error for a body that is not an object of named arguments."""
    return RequestError(400, "PGRST102", "The body must be a JSON object of named arguments")


def content_type(received: dict[bytes, bytes]) -> bytes:
    """Return the body's media type without parameters. The default is JSON."""
    kind = received.get(b"content-type", JSON_TYPE)
    if kind == JSON_TYPE:
        return JSON_TYPE
    return kind.partition(b";")[0].strip().lower()


async def _read(receive: Receive, contents: Contents) -> bytes:
    """Read the request body. If it exceeds BODY_LIMIT, return a truncated body that is still over
    the limit, so that the caller rejects it.
    """
    message = await receive()
    if message["type"] == "http.disconnect":
        raise _truncated_error(contents)
    body: bytes = message.get("body", b"")
    if not message.get("more_body"):
        return body
    chunks, size = [body], len(body)
    while message.get("more_body") and size <= _DRAIN_LIMIT:
        message = await receive()
        if message["type"] == "http.disconnect":
            raise _truncated_error(contents)
        chunk = message.get("body", b"")
        if size <= BODY_LIMIT:
            chunks.append(chunk)
        size += len(chunk)
    return b"".join(chunks)


def _truncated_error(contents: Contents) -> RequestError:
    """Return the error for a disconnect or timeout. A partial body must never be processed."""
    return contents.error("SR035")


def _decoded(body: bytes, encoding: bytes, contents: Contents) -> bytes:
    if encoding in (b"", b"identity"):
        return body
    if encoding not in (b"gzip", b"x-gzip"):  # RFC 9110 treats x-gzip as an alias of gzip.
        refusal = contents.error("SR032")
        refusal.extra["accept-encoding"] = "gzip"
        raise refusal
    # Decompress only up to the limit, because 2 MB can expand to 2 GB. Data after the first gzip
    # stream is rejected.
    unpacker = zlib.decompressobj(_GZIP)
    try:
        unpacked = unpacker.decompress(body, BODY_LIMIT + 1)
    except zlib.error:
        raise contents.error("SR031") from None
    if len(unpacked) > BODY_LIMIT:
        raise contents.error("SR030")
    if not unpacker.eof or unpacker.unused_data:
        raise contents.error("SR031")
    return unpacked
