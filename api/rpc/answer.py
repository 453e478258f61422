"""The last stage of a request: build the HTTP response from the call's result."""

from api.catalogue.functions import Function
from api.catalogue.overrides import own_headers, own_status
from api.rpc.call import Result
from api.rpc.shape import Shape
from api.shared.errors import NOSNIFF, PRIVATE, Headers, RequestError
from api.shared.metrics import REPLAYS

_VARY = (b"vary", b"Accept, Prefer, Range")
_ONE_VALUE = (b"content-range", b"0-0/*")


def answer(
    function: Function, shape: Shape, result: Result, more: Headers
) -> tuple[int, Headers, bytes]:
    """Return the response's status, headers and body. `more` holds additional headers."""
    status, headers = 200, [shape.media.header, PRIVATE, NOSNIFF, _VARY, _ONE_VALUE]
    if result.row_count is not None:
        status, headers[-1] = _range(shape.offset, result.row_count, result.total_count)
    if shape.preferences.applied:
        headers.append((b"preference-applied", shape.preferences.applied))
    if result.headers is not None:
        own = own_headers(result.headers)
        names = {name for name, _ in own}
        headers = [header for header in headers if header[0] not in names]
        if b"idempotency-replayed" in names:
            REPLAYS.inc()
        headers += own
    headers += more
    if function.is_void:
        status, headers = 204, [header for header in headers if header[0] != b"content-type"]
    if result.status is not None:
        status = own_status(result.status)
    if function.is_void:
        return status, headers, b""
    return status, headers, b"null" if result.body is None else result.body.encode()


def _range(offset: int, found: int, total: int | None) -> tuple[int, tuple[bytes, bytes]]:
    """Return the status (206 for a partial result) and the `Content-Range` header.

    Raises PGRST103 if the offset is past the last row.
    """
    rows = f"{offset}-{offset + found - 1}" if found else "*"
    content_range = f"{rows}/{'*' if total is None else total}"
    if total is not None and offset > total:
        raise RequestError(
            416,
            "PGRST103",
            "Requested range not satisfiable",
            f"An offset of {offset} was requested, but there are only {total} rows.",
            headers={"content-range": content_range},
        )
    return 200 if total is None or found >= total else 206, (
        b"content-range",
        content_range.encode(),
    )
