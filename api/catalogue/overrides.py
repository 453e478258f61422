"""Parse the settings `response.headers` and `response.status`. As in PostgREST, an SQL function can
set them to change its HTTP response.
"""

import re

import orjson

from api.shared.errors import Headers, RequestError

_NAME = re.compile(r"[A-Za-z0-9!#$%&'*+.^_`|~-]+")
# A header value must not contain line breaks, because they would allow header injection.
_VALUE = re.compile(r"[^\x00-\x08\x0a-\x1f\x7f]*")


def own_headers(text: str) -> Headers:
    """Parse `response.headers`: a JSON array of objects with one key each."""
    try:
        return [header(*pair) for entry in orjson.loads(text) for pair in entry.items()]
    except ValueError, AttributeError, TypeError:
        raise RequestError(
            500,
            "PGRST111",
            "response.headers guc must be a JSON array composed of objects with a single key and "
            "a string value",
        ) from None


def own_status(text: str) -> int:
    """Parse `response.status`."""
    if text.isdecimal() and 200 <= int(text) <= 599:
        return int(text)
    raise RequestError(500, "PGRST112", "response.status guc must be a valid status code")


def header(name: str, value: str) -> tuple[bytes, bytes]:
    """Encode a header. Raises ValueError if its name or value has an illegal character."""
    if not _NAME.fullmatch(name) or not _VALUE.fullmatch(value):
        raise ValueError(name)
    return name.lower().encode(), value.encode("latin-1")
