"""ETags and 304 responses."""

from hashlib import sha256

from api.shared.errors import Headers

_HEADERS_OF_304 = ("cache-control", "content-location", "date", "etag", "expires", "vary")
"""The headers that a 304 response repeats (RFC 9110, 15.4.5)."""


def tag_of(body: bytes) -> bytes:
    """Return a strong ETag, made from a hash of the body."""
    return b'"%b"' % sha256(body).hexdigest()[:32].encode()


def is_known(tag: bytes, if_none_match: bytes | None) -> bool:
    """Return whether `If-None-Match` matches this ETag."""
    if if_none_match is None:
        return False
    client_tags = [part.strip().removeprefix(b"W/") for part in if_none_match.split(b",")]
    return tag in client_tags or client_tags == [b"*"]


def revalidated(
    if_none_match: bytes | None, status: int, headers: Headers, body: bytes
) -> tuple[int, Headers, bytes]:
    """Add an ETag to a cacheable response, or turn it into 304 if the client's copy is current."""
    control = dict(headers).get(b"cache-control", b"no-store")
    if status != 200 or b"no-store" in control:
        return status, headers, body
    headers = [*headers, (b"etag", tag_of(body))]
    if not is_known(headers[-1][1], if_none_match):
        return status, headers, body
    return 304, [header for header in headers if header[0].decode() in _HEADERS_OF_304], b""
